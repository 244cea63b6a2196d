# SPDX-License-Identifier: GPL-2.0-or-later
module_sources = files('virtual-machine.c', 'vm-admission.c', 'vm-check.c', 'vm-firmware.c', 'vm-guest.c', 'vm-health.c', 'vm-keeper.c', 'vm-libvirt.c',
  'vm-lifecycle.c', 'vm-process.c', 'vm-record.c', 'vm-state.c', 'vm-xml.c')
module_sources += files('vm-agent.c')
module_sources += files('vm-conflict.c', 'vm-copy.c', 'vm-definition.c')
module_sources += files('vm-departure.c', 'vm-migration.c', 'vm-transfer.c')
module_sources += files('vm-claim.c', 'vm-disks.c', 'vm-identity.c', 'vm-image.c', 'vm-media.c', 'vm-users.c')
module_sources += files('vm-check-network.c', 'vm-check-storage.c', 'vm-cpu.c', 'vm-differences.c', 'vm-finding.c', 'vm-review.c', 'vm-route.c')
module_dependencies = [cluster_command_dep, gio_unix_dep, libvirt_dep, nl_route_dep, dependency('libxml-2.0')]
configure_file(input: 'libvirt-hook.in', output: 'cluster-server', configuration: {'statedir': statedir, 'rundir': rundir},
  install: true, install_dir: sysconfdir / 'libvirt' / 'hooks' / 'qemu.d', install_mode: 'rwxr-xr-x')
install_data('convert-to-virtual-machine', install_dir: libexecdir, install_mode: 'rwxr-xr-x')
install_data('cluster-migration-ssh', install_dir: get_option('sbindir'), install_mode: 'rwxr-xr-x')
