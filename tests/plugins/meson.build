# SPDX-License-Identifier: GPL-2.0-or-later
# Each resource type against the real thing: processes, addresses, agents. module-host.c is the monitor's stand-in.
stray = executable('stray', 'stray.c', include_directories: root_inc, dependencies: glib_dep)

module_host_dep = declare_dependency(
  link_with: static_library('module-host', 'memory-attributes.c', 'module-host.c',
    include_directories: root_inc,
    dependencies: [cluster_resource_dep, check_dep],
  ),
  include_directories: include_directories('.'),
  dependencies: [cluster_resource_dep, check_dep],
)

process_test = executable('test-process', 'test-process.c', include_directories: root_inc, dependencies: module_host_dep)
races_test = executable('test-process-races', 'test-process-races.c', include_directories: root_inc, dependencies: module_host_dep)
run_test = executable('test-run', 'test-run.c', include_directories: root_inc, dependencies: module_host_dep)
foreach tree : ['cgroup', 'cgroup-v1', 'session']
  tree_env = test_env
  tree_env.set('CLUSTER_PROCESS_TREE', tree)
  test('process-in-' + tree, process_test, suite: 'plugins', env: tree_env, depends: stray, timeout: 120)
  test('run-in-' + tree, run_test, suite: 'plugins', env: tree_env, timeout: 120)
  test('process-races-in-' + tree, races_test, suite: 'plugins', env: tree_env, timeout: 120)
endforeach

test('process-containers', executable('test-process-containers', 'test-process-containers.c', include_directories: root_inc,
  dependencies: module_host_dep), suite: 'plugins', env: test_env)

test('process-many', executable('test-process-many', 'test-process-many.c', include_directories: root_inc, dependencies: module_host_dep),
  suite: 'plugins', env: test_env, timeout: 120)

test('share-definition', executable('test-share-definition', 'test-share-definition.c', '../../plugins/file-share/share-definition.c',
  include_directories: [root_inc, include_directories('../../plugins/file-share')], dependencies: [glib_dep, check_dep]), suite: 'plugins')

test('site-confinement', executable('test-site-confinement', 'test-site-confinement.c',
  files('../../plugins/replicated-database/site-network.c', '../../plugins/replicated-database/site-notes.c', '../../plugins/replicated-database/site-sandbox.c'),
  include_directories: [root_inc, include_directories('../../plugins/replicated-database')], dependencies: [cluster_resource_dep, cluster_text_dep, check_dep]),
  suite: 'plugins', env: test_env)

test('postgresql-files', executable('test-postgresql-files', 'test-postgresql-files.c',
  files('../../plugins/replicated-database/postgresql-bundle.c', '../../plugins/replicated-database/postgresql-files.c',
    '../../plugins/replicated-database/postgresql-rules.c', '../../plugins/replicated-database/replica-file.c', '../../plugins/replicated-database/site-file.c'),
  include_directories: [root_inc, include_directories('../../plugins/replicated-database')], dependencies: [cluster_node_lines_dep, cluster_resource_dep, cluster_text_dep, check_dep]),
  suite: 'plugins', env: test_env)

foreach module : modules
  if module.name() == 'replicated-database'
    test('replica-storage', executable('test-replica-storage', 'test-replica-storage.c', objects: module.extract_all_objects(recursive: false),
      include_directories: [root_inc, include_directories('../../plugins/replicated-database')],
      dependencies: [cluster_certificate_dep, cluster_node_lines_dep, cluster_resource_dep, cluster_text_dep, cluster_tunnel_dep, dependency('libpq'), check_dep]), suite: 'plugins', env: test_env)
  endif
endforeach

test('multipath-map', executable('test-multipath-map', 'test-multipath-map.c', include_directories: root_inc, dependencies: [check_dep, cluster_multipath_dep]),
  suite: 'plugins', env: test_env)

test('nfs-daemons', find_program('test-nfs-daemons.sh'), args: files('../../plugins/ocf-agent/agents/nfs-server'), suite: 'plugins', timeout: 120)

inspection_sources = ['test-service-inspection.c']
foreach part : ['inspection/service-inspect-configuration', 'inspection/service-inspect-data', 'inspection/service-inspect-learned', 'inspection/service-inspect-links', 'inspection/service-inspect-mounts', 'inspection/service-inspect-packages', 'inspection/service-inspect-test', 'places/service-places', 'places/service-survey']
  inspection_sources += '../../plugins/generic-service/@0@.c'.format(part)
endforeach
test('service-inspection',
  executable('test-service-inspection', inspection_sources,
    include_directories: [root_inc, generic_service_inc],
    dependencies: [cluster_mount_table_dep, cluster_text_dep, check_dep],
  ),
  suite: 'plugins',
  env: test_env,
)

test('service-cron',
  executable('test-service-cron', 'test-service-cron.c', include_directories: root_inc, dependencies: [service_cron_dep, cluster_run_dep, check_dep]),
  suite: 'plugins',
  env: test_env,
)

test('service-observer',
  executable('test-service-observer', 'test-service-observer.c', observer_sources,
    include_directories: [root_inc, generic_service_inc],
    dependencies: [gio_unix_dep, check_dep],
  ),
  suite: 'plugins',
  env: test_env,
  timeout: 120,
)

test('service-runs',
  executable('test-service-runs', 'test-service-runs.c', '../../plugins/generic-service/timers/service-runs.c',
    include_directories: [root_inc, generic_service_inc],
    dependencies: [glib_dep, check_dep],
  ),
  suite: 'plugins',
  env: test_env,
)

test('service-wrapper',
  executable('test-service-wrapper', 'test-service-wrapper.c', '../../plugins/generic-service/compose/service-wrapper.c',
    include_directories: [root_inc, generic_service_inc],
    dependencies: [glib_dep, check_dep],
  ),
  suite: 'plugins',
  env: test_env,
)

type_env = test_env
type_env.set('CLUSTER_OCF_COMPAT_DIR', meson.project_build_root() / 'plugins' / 'ocf-agent' / 'ocf-compat')
foreach name : ['disk-reservation', 'file-system', 'file-system-users', 'generic-application', 'generic-script', 'generic-service', 'ip-address',
              'ip-address-path', 'ip-address-reset', 'ip-address-takeover', 'network-name', 'network-name-kerberos', 'network-name-mdns', 'ocf-advice', 'ocf-agent', 'ocf-control', 'ocf-roles', 'ocf-shells', 'physical-disk']
  if fs.exists('test-' + name + '.c')
    extra = []
    if name.startswith('generic-service')
      extra += files('forged-signal.c', 'systemd-stand-in.c')
    elif name == 'network-name-mdns'
      extra += files('forged-signal.c')
    elif name.startswith('ip-address')
      extra += files('cable-fixture.c')
    elif name.startswith('ocf-')
      extra += files('agent-fixture.c')
    elif name.startswith('file-system') or name.contains('disk')
      extra += files('mount-fixture.c')
    elif name == 'network-name' or name == 'network-name-kerberos'
      extra += files('dns-fixture.c')
    endif
    type_test = executable('test-' + name, 'test-' + name + '.c', extra, include_directories: root_inc, dependencies: module_host_dep,
      export_dynamic: name == 'ocf-advice')
    test(name, type_test, suite: name.startswith('network-name') ? ['plugins', 'tier2'] : 'plugins',
      env: type_env, depends: [stray, modules, ocf_compat], timeout: 120)
  endif
endforeach

test('file-system-durability', executable('test-file-system-durability', 'test-file-system-durability.c', 'mount-fixture.c',
  include_directories: root_inc, dependencies: module_host_dep), suite: ['plugins', 'tier2'], env: type_env, depends: modules, timeout: 300)
test('tunnel', executable('test-tunnel', 'test-tunnel.c', include_directories: root_inc, dependencies: [cluster_tunnel_dep, check_dep]),
  suite: 'plugins', env: test_env)
test('tunnel-device', executable('test-tunnel-device', 'test-tunnel-device.c', include_directories: root_inc, dependencies: [cluster_tunnel_dep, check_dep]),
  suite: 'plugins', env: test_env, timeout: 120)
test('volume-port', executable('test-volume-port', 'test-volume-port.c', include_directories: root_inc,
  dependencies: [module_host_dep, volume_storage_dep]), suite: 'plugins', env: test_env)
test('volume-pool-file', executable('test-volume-pool-file', 'test-volume-pool-file.c', 'mount-fixture.c', include_directories: root_inc,
  dependencies: [module_host_dep, volume_storage_dep]), suite: 'plugins', env: test_env, timeout: 120)
test('volume-storage', executable('test-volume-storage', 'test-volume-storage.c', 'mount-fixture.c', include_directories: root_inc,
  dependencies: [module_host_dep, volume_storage_dep]), suite: ['plugins', 'tier2'], env: test_env, timeout: 300)
test('volume-standby', executable('test-volume-standby', 'test-volume-standby.c', 'mount-fixture.c', include_directories: root_inc,
  dependencies: [module_host_dep, volume_storage_dep]), suite: ['plugins', 'tier2'], env: test_env, timeout: 300)
test('type-probes', executable('test-type-probes', 'test-type-probes.c', 'cable-fixture.c', 'mount-fixture.c', include_directories: root_inc,
  dependencies: module_host_dep), suite: 'plugins', env: type_env, depends: [stray, modules], timeout: 120)
test('ocf-probe', executable('test-ocf-probe', 'test-ocf-probe.c', 'agent-fixture.c', include_directories: root_inc,
  dependencies: module_host_dep), suite: 'plugins', env: type_env, depends: [modules, ocf_compat], timeout: 120)
test('ocf-run-options', executable('test-ocf-run-options', 'test-ocf-run-options.c', '../../plugins/ocf-agent/ocf-run-options.c',
  include_directories: [root_inc, include_directories('../../plugins/ocf-agent')], dependencies: [glib_dep, check_dep]), suite: 'plugins')
test('ocf-exports', executable('test-ocf-exports', 'test-ocf-exports.c', '../../plugins/ocf-agent/ocf-exports.c', ocf_storage_sources,
  include_directories: [root_inc, include_directories('../../plugins/ocf-agent')], dependencies: module_host_dep), suite: 'plugins', env: test_env)
test('ocf-storage', executable('test-ocf-storage', 'test-ocf-storage.c', ocf_storage_sources,
  include_directories: [root_inc, include_directories('../../plugins/ocf-agent')], dependencies: module_host_dep), suite: 'plugins', env: test_env, timeout: 120)

if libvirt_dep.found() and get_option('test-build')
  test('plugins-guest-disks', executable('test-guest-disks', 'test-guest-disks.c', include_directories: root_inc,
    dependencies: [module_host_dep, libvirt_dep]), suite: 'plugins', env: test_env, depends: modules, timeout: 120)
  test('plugins-guest-definition', executable('test-guest-definition', 'test-guest-definition.c', include_directories: root_inc,
    dependencies: [module_host_dep, libvirt_dep]), suite: 'plugins', env: test_env, depends: modules, timeout: 120)
  test('guest-identity', executable('test-guest-identity', 'test-guest-identity.c', files('../../plugins/virtual-machine/vm-identity.c'),
    files('../../plugins/virtual-machine/vm-likeness.c'),
    include_directories: [root_inc, include_directories('../../plugins/virtual-machine')], dependencies: [cluster_resource_dep, check_dep]),
    suite: 'plugins', env: test_env, timeout: 120)
  guest_inc = [root_inc, include_directories('../../plugins/virtual-machine')]
  test('guest-sockets', executable('test-guest-sockets', 'test-guest-sockets.c', include_directories: guest_inc,
    dependencies: [cluster_resource_dep, check_dep, libvirt_dep, nl_route_dep]), suite: 'plugins', env: test_env)
  test('guest-pings', executable('test-guest-pings', 'test-guest-pings.c', files('../../plugins/virtual-machine/vm-health.c'),
    files('../../plugins/virtual-machine/vm-ping.c', '../../plugins/virtual-machine/vm-xml.c'),
    c_args: '-Dg_get_monotonic_time=read_simulated_clock', include_directories: guest_inc,
    dependencies: [cluster_resource_dep, check_dep, libvirt_dep, dependency('libxml-2.0')]), suite: 'plugins', env: test_env, timeout: 120)
  test('virtual-machine-type', executable('test-virtual-machine', 'test-virtual-machine.c', include_directories: root_inc,
    dependencies: [module_host_dep, libvirt_dep]), suite: 'plugins', env: test_env, depends: modules, timeout: 120)
endif

test('service-grace', executable('test-service-grace', 'test-service-grace.c', 'systemd-stand-in.c', include_directories: root_inc,
  dependencies: module_host_dep), suite: 'plugins', env: test_env, depends: modules, timeout: 60)

test('file-server', executable('test-file-server', 'test-file-server.c', files('../../plugins/file-system/mount-server.c'),
  include_directories: [root_inc, include_directories('../../plugins/file-system')],
  dependencies: [module_host_dep, cluster_mount_dep, cluster_reach_dep]), suite: 'plugins', env: test_env)

election_test = executable('test-replica-election', 'test-replica-election.c', replica_election_sources,
  include_directories: [root_inc, include_directories('../../plugins/replicated-database')], dependencies: [cluster_text_dep, check_dep])
test('replica-election', election_test, suite: 'plugins', env: test_env, timeout: 120)
test('replica-relay', executable('test-replica-relay', 'test-replica-relay.c', files('../../plugins/replicated-database/replica-relay.c'),
  include_directories: [root_inc, include_directories('../../plugins/replicated-database', '../../lib/resource')], dependencies: [gio_dep, check_dep]),
  suite: 'plugins', env: test_env)
if host_machine.endian() == 'little'
  test('postgresql-slot-state', executable('test-postgresql-slot-state', 'test-postgresql-slot-state.c', files('../../plugins/replicated-database/postgresql-slot-state.c'),
    include_directories: [root_inc, include_directories('../../plugins/replicated-database')], dependencies: [glib_dep, check_dep]),
    suite: 'plugins', env: test_env)
endif
test('postgresql-migrate', executable('test-postgresql-migrate', 'test-postgresql-migrate.c',
  files('../../plugins/replicated-database/postgresql-migrate.c', '../../plugins/replicated-database/replica-file.c'),
  include_directories: [root_inc, include_directories('../../plugins/replicated-database')],
  dependencies: [cluster_resource_dep, cluster_certificate_dep, cluster_text_dep, dependency('libpq'), check_dep]), suite: 'plugins', env: test_env)
test('postgresql-segment', executable('test-postgresql-segment', 'test-postgresql-segment.c', files('../../plugins/replicated-database/postgresql-segment.c'),
  include_directories: [root_inc, include_directories('../../plugins/replicated-database')], dependencies: [glib_dep, check_dep]),
  suite: 'plugins', env: test_env)

test('ip-address-unmarked', executable('test-ip-address-unmarked', 'test-ip-address-unmarked.c', include_directories: root_inc,
  dependencies: module_host_dep, export_dynamic: true), suite: 'plugins', env: type_env, depends: modules)

test('ocf-compat', find_program('test-ocf-compat.sh'), args: [meson.project_build_root() / 'plugins' / 'ocf-agent' / 'ocf-compat'],
  suite: 'plugins', env: test_env, depends: [modules, ocf_compat])
test('plugins-road', find_program('road-plugins.sh'), suite: 'plugins', env: test_env, depends: [stray, modules, ocf_compat], timeout: 180)
