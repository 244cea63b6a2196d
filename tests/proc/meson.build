# SPDX-License-Identifier: GPL-2.0-or-later
test('proc-tables', executable('test-proc-tables', 'test-proc-tables.c', include_directories: root_inc,
    dependencies: [cluster_resource_dep, gio_unix_dep, check_dep]),
  suite: 'proc',
)
