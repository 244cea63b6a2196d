# SPDX-License-Identifier: GPL-2.0-or-later
module_sources = files('generic-service.c', 'service-bus.c', 'service-choices.c', 'service-order.c', 'service-start.c', 'service-unit.c')
module_sources += files('service-application.c', 'service-compose-review.c', 'service-compose-stray.c', 'service-compose.c', 'service-context.c', 'service-wrapper.c')
module_sources += files('service-gate.c', 'service-job-review.c', 'service-runs.c', 'service-schedule.c', 'service-timer.c')
module_sources += files('service-claim.c', 'service-follow.c', 'service-probe.c', 'service-reload.c', 'service-review.c')
module_sources += files('service-family.c', 'service-hand-back.c', 'service-job.c', 'service-launch.c', 'service-limit.c', 'service-member.c', 'service-stop.c')
module_sources += files('service-command.c', 'service-progress.c', 'service-properties.c')
module_sources += files('service-inspect.c', 'service-inspect-configuration.c', 'service-inspect-data.c', 'service-inspect-mounts.c')
module_sources += files('service-inspect-packages.c', 'service-inspect-processes.c', 'service-inspect-role.c', 'service-inspect-sockets.c', 'service-inspect-test.c', 'service-survey.c')
module_sources += files('service-enable.c', 'service-guard-files.c', 'service-guard.c')
module_sources += files('service-inspect-learned.c', 'service-inspect-links.c', 'service-inspect-observer.c', 'service-places.c')
module_sources += files('service-cron.c', 'service-cron-clues.c')
service_cron_dep = declare_dependency(
  link_with: static_library('service-cron', files('service-cron-choice.c', 'service-cron-disk.c', 'service-cron-files.c', 'service-cron-merge.c',
      'service-cron-operands.c', 'service-cron-packages.c', 'service-cron-record.c', 'service-cron-store.c', 'service-crontab.c'),
    c_args: '-DCLUSTER_BIN_DIR="@0@"'.format(bindir), include_directories: [root_inc, include_directories('../../lib/resource')], dependencies: gio_unix_dep, pic: true, gnu_symbol_visibility: 'hidden'),
  include_directories: include_directories('.'), dependencies: gio_unix_dep,
)
executable('cluster-release-cron', 'service-cron-release.c', include_directories: root_inc, dependencies: [service_cron_dep, cluster_run_dep], install: true, install_dir: libexecdir)
module_dependencies = [service_cron_dep, cluster_bounded_call_dep, cluster_command_dep, cluster_mount_table_dep, cluster_text_dep, cluster_udp_dep, gio_unix_dep, json_glib_dep]

observer_sources = files('service-observer.c', 'service-observer-packages.c', 'service-observer-queue.c', 'service-observer-record.c', 'service-places.c', 'service-survey.c')
executable('cluster-observer', 'cluster-observer.c', observer_sources,
  include_directories: root_inc,
  dependencies: gio_unix_dep,
  install: true,
  install_dir: libexecdir,
)
