# SPDX-License-Identifier: GPL-2.0-or-later
test('backup-decisions', executable('test-backup-decisions', 'test-backup-decisions.c',
  include_directories: root_inc, dependencies: [backup_dep, volume_storage_dep, check_dep]), suite: 'unit')
test('backup-files', executable('test-backup-files', 'test-backup-files.c',
  include_directories: root_inc, dependencies: [backup_dep, check_dep]),
  args: files('../../plugins/backup/program/cluster-backup-database'), suite: 'unit')

test('backups', find_program('test-backups.sh'), args: [meson.project_build_root()], suite: ['lab', 'long'], timeout: 1200)
test('backup-repositories', find_program('test-backup-repositories.sh'), args: [meson.project_build_root()], suite: ['lab', 'long'],
  timeout: 900)
