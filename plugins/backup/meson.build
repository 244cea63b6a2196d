# SPDX-License-Identifier: GPL-2.0-or-later
sqlite_dep = dependency('sqlite3')
backup_dep = declare_dependency(
  link_with: static_library('backup-common', 'backup-job.c', 'backup-machine.c', 'backup-record.c',
    'program/backup-bus.c', 'program/backup-catalog.c', 'program/backup-contents.c', 'program/backup-databases.c',
    'program/backup-definition.c', 'program/backup-files.c', 'program/backup-group.c',
    'program/backup-install.c', 'program/backup-open-files.c', 'program/backup-owners.c', 'program/backup-packaged.c',
    'program/backup-rebuild.c', 'program/backup-rehearsal.c',
    'program/backup-restic.c', 'program/backup-restore.c', 'program/backup-save.c', 'program/backup-setup.c',
    'program/backup-room.c', 'program/backup-task.c', 'program/backup-view.c',
    include_directories: [root_inc, include_directories('.')],
    dependencies: [cluster_resource_dep, cluster_mount_dep, cluster_protocol_dep, cluster_secret_dep, cluster_text_dep, json_glib_dep,
      sqlite_dep],
    gnu_symbol_visibility: 'hidden', pic: true),
  include_directories: include_directories('.', 'program'),
  dependencies: [cluster_resource_dep, cluster_text_dep, json_glib_dep],
)
cluster_backup = executable('cluster-backup', 'program/cluster-backup.c', include_directories: root_inc, dependencies: backup_dep,
  install: true, install_dir: libexecdir)
install_data('program/cluster-backup-database', install_dir: libexecdir, install_mode: 'rwxr-xr-x')
module_sources = files('backup.c', 'backup-schedule.c')
module_dependencies = [backup_dep]
