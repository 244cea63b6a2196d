# SPDX-License-Identifier: GPL-2.0-or-later
subdir('ansible')
subdir('templates')
if has_administrator
  subdir('administrator')
  subdir('help')
endif
if not has_service
  subdir_done()
endif

systemdunitdir = get_option('systemdunitdir')
if systemdunitdir == ''
  systemdunitdir = dependency('systemd').get_variable('systemdsystemunitdir',
    pkgconfig_define: ['rootprefix', prefix])
endif

clusterd_after = []
foreach line : import('fs').read('clusterd.service.in').split('\n')
  clusterd_after += line.startswith('After=') ? [line] : []
endforeach

places = configuration_data({
  'clusterd_after': '\n'.join(clusterd_after),
  'bindir': prefix / get_option('bindir'),
  'libexecdir': libexecdir,
  'rundir': rundir,
  'statedir': statedir,
  'sysconfdir': sysconfdir,
})

foreach file, folder : {
  'clusterd.service': systemdunitdir,
  'cluster-resource-monitor@.service': systemdunitdir,
  'cluster-mount-order@.target': systemdunitdir,
  'cluster-alert.socket': systemdunitdir,
  'cluster-alert@.service': systemdunitdir,
  'cluster-fence.socket': systemdunitdir,
  'cluster-fence@.service': systemdunitdir,
  'cluster-leave.service': systemdunitdir,
  'cluster-metrics.service': systemdunitdir,
  'cluster-metrics.timer': systemdunitdir,
  'cluster-observer.service': systemdunitdir,
  'cluster-probe.service': systemdunitdir,
  'cluster-probe.socket': systemdunitdir,
  'cluster-setup.service': systemdunitdir,
  'cluster-shutdown.service': systemdunitdir,
  'cluster-update.service': systemdunitdir,
  'cluster-watchdog.service': systemdunitdir,
  'cluster-setup.socket': systemdunitdir,
  'cluster-witness.socket': systemdunitdir,
  'cluster-witness@.service': systemdunitdir,
  'cluster-witness-server.service': systemdunitdir,
  'cluster-witness-server.socket': systemdunitdir,
  'cluster-witness-server.conf': prefix / 'lib' / 'sysusers.d',
  'cluster-sysusers.conf': prefix / 'lib' / 'sysusers.d',
  'cluster-tmpfiles.conf': prefix / 'lib' / 'tmpfiles.d',
}
  configure_file(input: file + '.in', output: file, configuration: places, install: true,
    install_dir: folder, install_mode: 'rw-r--r--')
endforeach

configure_file(input: 'cluster-guard-generator.in', output: 'cluster-guard-generator', configuration: places, install: true,
  install_dir: systemdunitdir + '-generators', install_mode: 'rwxr-xr-x')
install_data('org.cluster.Service.conf', install_dir: datadir / 'dbus-1' / 'system.d')
install_data('corosync-uidgid', rename: 'cluster', install_dir: sysconfdir / 'corosync' / 'uidgid.d', install_mode: 'rw-r--r--')
configure_file(input: 'corosync-restart.conf.in', output: 'cluster-server.conf', configuration: places, install: true,
  install_dir: systemdunitdir / 'corosync.service.d', install_mode: 'rw-r--r--')
foreach unit : ['nfs-idmapd', 'nfs-mountd', 'nfs-server', 'nfsdcld', 'rpc-statd', 'rpc-statd-notify']
  install_data('cluster-nfs.conf', install_dir: systemdunitdir / unit + '.service.d')
endforeach
install_data('cluster-postgresql.conf', install_dir: systemdunitdir / 'postgresql.service.d')
install_data('cluster-check-machine', 'cluster-shutdown', install_dir: libexecdir, install_mode: 'rwxr-xr-x')
install_data('cluster-no-sleep.conf', install_dir: libexecdir, install_mode: 'rw-r--r--')
install_data('org.cluster.rules', install_dir: datadir / 'polkit-1' / 'rules.d')
i18n.merge_file(input: 'org.cluster.policy.in', output: 'org.cluster.policy', po_dir: '../po',
  install: true, install_dir: datadir / 'polkit-1' / 'actions')
install_data('prometheus/cluster-server.rules.yml', install_dir: datadir / 'cluster-server' / 'prometheus')
install_man('man/cluster-alert.8', 'man/cluster-bridge.1', 'man/cluster-fence.8', 'man/cluster-observer.8', 'man/cluster-probe.8', 'man/cluster-resource-monitor.8', 'man/cluster-setup.8', 'man/cluster-watchdog.8',
  'man/cluster-runs-here.1', 'man/cluster-update.8', 'man/cluster-witness.8', 'man/cluster-witness-server.1', 'man/clusterd.8')
