# SPDX-License-Identifier: GPL-2.0-or-later
alerts_deps = [database_dep, gio_unix_dep]
alerts_dep = declare_dependency(
  link_with: static_library('cluster-service-alerts', files(
    'cs-alert-channel.c',
    'cs-alert-class.c',
    'cs-alert-client.c',
    'cs-alert-incident.c',
    'cs-alert-ledger.c',
    'cs-alert-meaning.c',
    'cs-alert-queue.c',
    'cs-alerts.c',
    'cs-incident-list.c',
    'cs-incident-senders.c',
    'cs-migrate-alerts.c',
    'cs-outage.c',
  ), include_directories: root_inc, dependencies: alerts_deps),
  include_directories: include_directories('.'),
  dependencies: alerts_deps,
)

if not has_service
  subdir_done()
endif

cluster_alert = executable('cluster-alert', 'cs-alert-body.c', 'cs-alert-class.c', 'cs-alert-delivery.c', 'cs-alert-http.c',
  'cs-alert-incident.c', 'cs-alert-meaning.c', 'cs-alert-program.c', 'cs-alert-soup.c', 'cs-alert-text.c', 'cs-notice.c',
  include_directories: root_inc,
  dependencies: [monitor_dep, json_glib_dep, soup_dep.partial_dependency(compile_args: true, includes: true)],
  install: true,
  install_dir: libexecdir,
)
