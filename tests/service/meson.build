# SPDX-License-Identifier: GPL-2.0-or-later
# The service as it is built, on a private bus, treated badly.
foreach name : ['attributes', 'bad-input', 'level', 'module-says', 'remains', 'reviews', 'setup', 'standalone', 'survival']
  test('service-' + name, bash, args: files('test-' + name + '.sh'), suite: 'service', depends: monitor_test_modules, timeout: 180)
endforeach

test('service-pacemaker-tools', bash, args: files('test-pacemaker-tools.sh'), suite: 'service', depends: monitor_test_modules, timeout: 180)

test('service-copies', executable('test-copies', 'test-copies.c', include_directories: root_inc, dependencies: [check_dep, service_dep]), suite: 'service')

test('service-round', executable('test-round', 'test-round.c', include_directories: root_inc, dependencies: [check_dep, peers_dep]), suite: 'service')

test('service-device-monitor', executable('test-device-monitor', 'test-device-monitor.c', include_directories: root_inc, dependencies: [check_dep, service_dep]),
  suite: 'service')

test('service-link-news', executable('test-link-news', 'test-link-news.c', include_directories: root_inc, dependencies: [model_test_dep, service_dep]),
  suite: 'service')

test('service-fences', executable('test-fences', 'test-fences.c', include_directories: root_inc, dependencies: [check_dep, service_dep],
    link_args: '-Wl,--wrap=cs_fence_executor_run_async'),
  suite: 'service', timeout: 90)

test('service-losses', executable('test-losses', 'test-losses.c', '../network/cs-standalone-driver.c',
    include_directories: [root_inc, include_directories('../network')], dependencies: [check_dep, service_dep],
    link_args: '-Wl,--wrap=cs_driver_send_all'),
  suite: 'service', timeout: 60)

test('service-probe-ports', executable('test-probe-ports', 'test-probe-ports.c', include_directories: root_inc, dependencies: [service_dep, team_dep]),
  suite: 'service')

test('service-meter', executable('test-meter', 'test-meter.c', include_directories: root_inc, dependencies: [diagnostics_dep, team_dep]),
  suite: 'service')

test('service-statistics', executable('test-statistics', 'test-statistics.c', include_directories: root_inc, dependencies: [diagnostics_dep, team_dep]),
  suite: 'service')

test('service-serving', executable('test-serving', 'test-serving.c', '../engine/drill-fixture.c', include_directories: root_inc,
  dependencies: [diagnostics_dep, team_dep]), suite: 'service')

test('service-outages', executable('test-outages', 'test-outages.c', 'outage-fixture.c', '../engine/outside-fixture.c', '../engine/drill-fixture.c',
  include_directories: root_inc, dependencies: [diagnostics_dep, team_dep]), suite: 'service')
test('service-served-addresses', executable('test-served-addresses', 'test-served-addresses.c', 'outage-fixture.c', '../engine/outside-fixture.c',
  '../engine/drill-fixture.c', '../engine/update-fixture.c', include_directories: root_inc, dependencies: [diagnostics_dep, team_dep]),
  env: ['CK_TIMEOUT_MULTIPLIER=5'], suite: 'service', timeout: 120)
test('service-outage-log', executable('test-outage-log', 'test-outage-log.c', include_directories: root_inc,
  dependencies: [diagnostics_dep, team_dep]), suite: 'service')

test('service-check-machine', files('test-check-machine.sh'), args: files('../../data/cluster-check-machine'), suite: 'service')
