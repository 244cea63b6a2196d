# SPDX-License-Identifier: GPL-2.0-or-later
test('alert-channel', executable('test-alert-channel', 'test-alert-channel.c', include_directories: root_inc, dependencies: [alerts_dep, check_dep]),
  suite: 'service')
test('alert-queue', executable('test-alert-queue', 'test-alert-queue.c', include_directories: root_inc, dependencies: [alerts_dep, check_dep]),
  suite: 'service')
test('incident-list', executable('test-incident-list', 'test-incident-list.c', include_directories: root_inc, dependencies: [alerts_dep, check_dep]),
  suite: 'service')
test('event-kinds', python3, args: [files('check-event-kinds.py'), meson.project_source_root()], suite: 'house')
test('prometheus-rules', bash, args: files('test-prometheus-rules.sh'), suite: ['service', 'tier2'], timeout: 120)
if has_service
  test('alerts', bash, args: files('../cli/on-private-bus.sh', 'test-alerts.py'), suite: ['cli', 'slow'], priority: 5, timeout: 400)
  test('incidents', bash, args: files('../cli/on-private-bus.sh', 'test-incidents.py'), suite: ['cli', 'long'], timeout: 600)
endif
