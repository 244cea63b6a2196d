# SPDX-License-Identifier: GPL-2.0-or-later
foreach name : ['metadata', 'plan', 'proof', 'usage']
  test('fencing-' + name, executable('test-fencing-' + name, 'test-' + name + '.c', include_directories: root_inc, dependencies: [fencing_dep, check_dep]),
    suite: 'fencing')
endforeach

# Agents of this machine, in folders of their own.
if get_option('test-build')
  test('fencing-agents', executable('test-fencing-agents', 'test-agents.c', include_directories: root_inc, dependencies: [fencing_dep, check_dep]),
    args: cluster_fence, suite: 'fencing', timeout: 120)
  test('watchdog', executable('test-watchdog', 'test-watchdog.c', include_directories: root_inc, dependencies: [fencing_dep, check_dep]),
    args: cluster_watchdog, suite: 'fencing', timeout: 120)
endif

# Those of the package fence-agents, when they are there.
test('fencing-real-agents', files('real-agents.sh'), args: executable('read-metadata', 'read-metadata.c', include_directories: root_inc, dependencies: fencing_dep),
  suite: ['fencing', 'tier2'], timeout: 180)

# The linker sends it what it asks the kernel for.
test('watchdog-device', executable('test-watchdog-device', 'test-watchdog-device.c', '../../service/fencing/cs-watchdog-device.c',
    include_directories: root_inc, dependencies: [fencing_dep, check_dep],
    link_args: ['-Wl,--wrap=open', '-Wl,--wrap=open64', '-Wl,--wrap=ioctl', '-Wl,--wrap=reboot']),
  suite: 'fencing')
