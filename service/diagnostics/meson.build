# SPDX-License-Identifier: GPL-2.0-or-later
# The journal, and methods that look into a node.
diagnostics_deps = [database_dep, engine_dep, monitor_dep, systemd_dep]
diagnostics_dep = declare_dependency(
  link_with: static_library('cluster-service-diagnostics', files(
    'cs-failure-logs.c',
    'cs-journal.c',
    'cs-meter.c',
    'cs-outage-file.c',
    'cs-outage-log.c',
    'cs-outage-recorder.c',
    'cs-outage-report.c',
    'cs-outage-start.c',
    'cs-outer-calls.c',
    'cs-periods.c',
    'cs-port-status.c',
    'cs-reading.c',
    'cs-resource-journal.c',
    'cs-statistics.c',
  ), include_directories: root_inc, dependencies: diagnostics_deps),
  include_directories: include_directories('.'),
  dependencies: diagnostics_deps,
)
