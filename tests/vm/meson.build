# SPDX-License-Identifier: GPL-2.0-or-later
# One lab of emulated machines can use two cores, so these tests run one at a time.
# The first test may also have to build the packages, the base system and the image.
vm_test = {'suite': ['vm', 'long'], 'timeout': 5400, 'is_parallel': false}

foreach script : run_command(bash, '-c', 'cd "$0" && echo test-vm-*.sh', meson.current_source_dir(), check: true).stdout().split()
  test(script.substring(5, -3), bash, args: [files(script), meson.project_build_root()], kwargs: vm_test)
endforeach

test('vm-replicated-faults-debian-13', bash, args: [files('test-vm-replicated-faults.sh'), meson.project_build_root()],
  env: {'CLUSTER_VM_KERNEL': 'trixie'}, kwargs: vm_test)

test('vm-durability-disk', bash, args: [files('test-vm-durability.sh'), meson.project_build_root(), 'disk'], kwargs: vm_test)

# Shows that a test written for containers also runs on virtual machines.
test('vm-wedged-corosync', bash, args: [files('../lab/nodes/test-wedged-corosync.sh'), meson.project_build_root()],
  env: {'CLUSTER_LAB_VM': '1'}, kwargs: vm_test)
