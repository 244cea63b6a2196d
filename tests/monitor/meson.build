# SPDX-License-Identifier: GPL-2.0-or-later
# Real monitors with modules that misbehave.
monitor_test_modules = []
foreach name : ['mock-resource', 'mock-roles', 'broken-resource', 'no-symbol']
  monitor_test_modules += shared_module(name, name + '.c',
    include_directories: root_inc,
    dependencies: [cluster_resource_dep, gio_unix_dep],
  )
endforeach

# A vendor's module that serves a type of ours: the same code in another file.
monitor_test_modules += shared_module('vendor-resource', 'mock-resource.c',
  include_directories: root_inc,
  dependencies: [cluster_resource_dep, gio_unix_dep],
)

monitor_test_env = test_env
monitor_test_env.set('MONITOR_TEST_DIR', meson.current_build_dir())
monitor_test_env.set('MONITOR_PROGRAM', resource_monitor.full_path())

monitor_fixture = static_library('monitor-fixture', 'marked-processes.c', 'monitor-fixture.c',
  include_directories: root_inc,
  dependencies: [monitor_dep, check_dep],
)
foreach name : ['monitor-basics', 'monitor-certificates', 'monitor-checks', 'monitor-controls', 'monitor-crowds', 'monitor-faults', 'monitor-lives', 'monitor-migration', 'monitor-remains', 'monitor-roles', 'monitor-slow-service']
  test(name, files('contained.sh'),
    args: executable('test-' + name, 'test-' + name + '.c',
      include_directories: root_inc,
      link_with: monitor_fixture,
      dependencies: [monitor_dep, check_dep],
    ),
    suite: 'monitor',
    env: monitor_test_env,
    depends: [monitor_test_modules, resource_monitor] + (name == 'monitor-checks' ? modules : []),
    timeout: 120,
  )
endforeach

# The monitor, naming another protocol version. 0: it names none, like that of release 0.1.
earlier_monitors = []
foreach version : ['0', '5', '6']
  earlier_monitors += executable('earlier-monitor-' + version, 'earlier-monitor.c',
    objects: resource_monitor.extract_all_objects(recursive: false),
    c_args: '-DEARLIER_VERSION=' + version,
    link_args: '-Wl,--wrap=g_dbus_method_invocation_return_value',
    include_directories: root_inc,
    link_with: monitor_protocol,
    dependencies: resource_monitor_deps,
    build_by_default: false,
  )
endforeach

test('monitor-upgrade', files('contained.sh'),
  args: executable('test-monitor-upgrade', 'test-monitor-upgrade.c',
    include_directories: root_inc,
    link_with: monitor_fixture,
    dependencies: [monitor_dep, check_dep],
  ),
  suite: 'monitor',
  env: monitor_test_env,
  depends: [monitor_test_modules, resource_monitor, earlier_monitors],
  timeout: 120,
)

test('monitor-udp',
  executable('test-udp', 'test-udp.c', include_directories: root_inc, dependencies: [monitor_dep, check_dep]),
  suite: 'monitor',
  env: test_env,
)

test('monitor-diagnosis',
  executable('test-diagnosis', 'test-diagnosis.c',
    '../../service/monitor/host/checks/cs-diagnosis.c',
    '../../service/monitor/host/system/cs-file-servers.c',
    '../../service/monitor/host/system/cs-process-sockets.c',
    '../../service/monitor/host/system/cs-process-work.c',
    include_directories: [root_inc, monitor_host_inc],
    dependencies: [monitor_dep, cluster_reach_dep, check_dep],
  ),
  suite: 'monitor',
)

test('vendor-example', files('contained.sh'),
  args: [files('vendor-example.sh'), meson.project_build_root(), meson.project_source_root(), prefix, libdir,
    executable('test-monitor-vendor', 'test-monitor-vendor.c',
      include_directories: root_inc,
      link_with: monitor_fixture,
      dependencies: [monitor_dep, check_dep],
    )],
  suite: 'monitor',
  env: monitor_test_env,
  depends: [resource_monitor, cluster_resource_lib],
  timeout: 120,
)

checkpoint_host_sources = []
foreach name : ['checkpoints/cs-checkpoint-agent', 'checkpoints/cs-checkpoint-copies', 'checkpoints/cs-checkpoint-files', 'checkpoints/cs-checkpoint-merge', 'checkpoints/cs-checkpoint-pass', 'checkpoints/cs-checkpoint-write',
                'checkpoints/cs-checkpoint-previous', 'checkpoints/cs-checkpoint-version', 'checkpoints/cs-configuration-test', 'output/cs-monitor-ask', 'output/cs-redaction']
  checkpoint_host_sources += files('../../service/monitor/host/' + name + '.c')
endforeach
checkpoint_host = static_library('checkpoint-host', checkpoint_host_sources, include_directories: [root_inc, monitor_host_inc], dependencies: [monitor_dep, cluster_command_dep, cluster_node_lines_dep])

test('monitor-checkpoints', executable('test-checkpoints', 'test-checkpoints.c', link_with: checkpoint_host,
  include_directories: [root_inc, monitor_host_inc], dependencies: [monitor_dep, check_dep]), suite: 'monitor')

test('checkpoint-passes', executable('test-checkpoint-passes', 'test-checkpoint-passes.c', link_with: checkpoint_host,
  include_directories: [root_inc, monitor_host_inc], dependencies: [checkpoints_dep, check_dep]),
  suite: 'monitor')

test('checkpoint-formats', executable('test-checkpoint-formats', 'test-checkpoint-formats.c', link_with: checkpoint_host,
  include_directories: [root_inc, monitor_host_inc], dependencies: [checkpoints_dep, check_dep]),
  args: files('../compat/checkpoint-format.txt'), suite: 'monitor')

test('checkpoint-changes', executable('test-checkpoint-changes', 'test-checkpoint-changes.c', link_with: checkpoint_host,
  include_directories: [root_inc, monitor_host_inc], dependencies: [monitor_dep, check_dep]), suite: 'monitor')

test('start-order', executable('test-start-order', 'test-start-order.c', '../../service/monitor/host/calls/cs-call-board.c', '../../service/monitor/host/calls/cs-call-pool.c',
  include_directories: [root_inc, monitor_host_inc], dependencies: [monitor_dep, check_dep]), suite: 'monitor')

test('outside-request', executable('test-outside-request', 'test-outside-request.c', '../../service/monitor/host/checks/cs-outside-request.c',
  include_directories: [root_inc, monitor_host_inc], dependencies: [monitor_dep, check_dep]), suite: 'monitor')

test('bounded-call', executable('test-bounded-call', 'test-bounded-call.c',
  include_directories: root_inc, dependencies: [monitor_dep, check_dep]), suite: 'monitor', env: test_env, timeout: 120)
test('network-mounts', executable('test-network-mounts', 'test-network-mounts.c',
  include_directories: root_inc, dependencies: [monitor_dep, check_dep]), suite: 'monitor')

configuration_sources = []
foreach name : ['checkpoints/cs-checkpoint-files', 'checkpoints/cs-checkpoint-write', 'review/cs-configuration-copy', 'review/cs-configuration-entry', 'review/cs-file-notes', 'review/cs-configuration-facts', 'review/cs-configuration-files',
                'review/cs-configuration-mentions', 'checkpoints/cs-configuration-test', 'output/cs-redaction', 'system/cs-stamp', 'system/cs-system-facts', 'system/cs-unit-files',
                'review/cs-check-choice', 'review/cs-package-defaults', 'system/cs-process-sockets', 'system/cs-process-work', 'review/cs-unit-inspection']
  configuration_sources += files('../../service/monitor/host/' + name + '.c')
endforeach
test('configuration', executable('test-configuration', 'test-configuration.c', configuration_sources,
  include_directories: [root_inc, monitor_host_inc],
  dependencies: [monitor_dep, cluster_command_dep, cluster_node_lines_dep, check_dep]), suite: 'monitor', timeout: 120)

test('package-defaults', executable('test-package-defaults', 'test-package-defaults.c', configuration_sources,
  include_directories: [root_inc, monitor_host_inc],
  dependencies: [monitor_dep, cluster_command_dep, cluster_node_lines_dep, check_dep]), suite: 'monitor', timeout: 120)

test('loaded-files', executable('test-loaded-files', 'test-loaded-files.c', '../../service/monitor/host/system/cs-loaded-files.c', '../../service/monitor/host/system/cs-stamp.c',
  include_directories: [root_inc, monitor_host_inc], dependencies: [monitor_dep, check_dep]), suite: 'monitor')

test('long-lines', executable('test-long-lines', 'test-long-lines.c', include_directories: root_inc, dependencies: [monitor_dep, check_dep]),
  suite: 'monitor', timeout: 120)
