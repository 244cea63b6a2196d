# SPDX-License-Identifier: GPL-2.0-or-later
# The cluster database: the one place that knows libgda.
database_deps = [trigger_dep, model_dep, replication_dep, gio_dep, gda_dep]
if get_option('b_sanitize').contains('address')
  database_deps += declare_dependency(
    link_with: static_library('gda-leaks', files('../../tests/gda-leaks.c'), include_directories: root_inc, dependencies: gda_dep),
    link_args: '-Wl,-u,gda_config_get_provider')
endif

database_dep = declare_dependency(
  link_with: static_library('cluster-database',
    files('cs-aside.c', 'cs-backup.c',
      'cs-config-objects.c', 'cs-config-read.c', 'cs-config-schema.c', 'cs-config-syntax.c', 'cs-config-values.c', 'cs-config-write.c', 'cs-migrate-config.c',
      'cs-database-calls-config.c', 'cs-database-answers.c', 'cs-database-backup.c', 'cs-database-calls-cluster.c', 'cs-database-calls-undo.c',
      'cs-database-calls-read.c', 'cs-database-calls-write.c', 'cs-database-calls.c', 'cs-database-clock.c', 'cs-database-cluster.c',
      'cs-database-file.c', 'cs-database-pump.c', 'cs-database-query.c', 'cs-database-renew.c', 'cs-database-status.c',
 'cs-database-submit.c',
      'cs-database-witness.c', 'cs-database-work.c', 'cs-database.c', 'cs-discarded.c', 'cs-durable.c', 'cs-former-values.c',
      'cs-inverse.c', 'cs-log-table.c', 'cs-mark.c', 'cs-masked-changes.c', 'cs-meta.c',
      'cs-object-key.c', 'cs-opening.c', 'cs-query.c', 'cs-recovery.c', 'cs-reserve.c', 'cs-restore.c',
      'cs-restore-checkpoints.c', 'cs-restore-staging.c', 'cs-rows.c', 'cs-severity.c', 'cs-snapshot-fill.c', 'cs-snapshot-install.c',
      'cs-snapshot-maker.c', 'cs-sql-insert.c', 'cs-sql-table.c', 'cs-sql.c',
      'cs-state-lock.c', 'cs-store.c', 'cs-tables-write.c', 'cs-tables.c', 'cs-text-export.c', 'cs-text-import.c', 'cs-text-resolve.c', 'cs-wake.c'),
    include_directories: root_inc, dependencies: database_deps),
  include_directories: include_directories('.'), dependencies: database_deps,
)
