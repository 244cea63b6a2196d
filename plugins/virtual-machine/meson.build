# SPDX-License-Identifier: GPL-2.0-or-later
module_sources = files('virtual-machine.c', 'vm-admission.c', 'vm-check.c', 'vm-firmware.c', 'vm-guest.c', 'vm-health.c', 'vm-keeper.c', 'vm-libvirt.c',
  'vm-lifecycle.c', 'vm-process.c', 'vm-record.c', 'vm-state.c', 'vm-xml.c')
module_sources += files('vm-agent.c')
module_sources += files('vm-departure.c', 'vm-migration.c', 'vm-transfer.c')
module_dependencies = [gio_unix_dep, libvirt_dep, dependency('libxml-2.0')]
configure_file(input: 'libvirt-hook.in', output: 'cluster-server', configuration: {'statedir': statedir, 'rundir': rundir},
  install: true, install_dir: sysconfdir / 'libvirt' / 'hooks' / 'qemu.d', install_mode: 'rwxr-xr-x')
install_data('convert-to-virtual-machine', install_dir: libexecdir, install_mode: 'rwxr-xr-x')
install_data('cluster-migration-ssh', install_dir: get_option('sbindir'), install_mode: 'rwxr-xr-x')
