# SPDX-License-Identifier: GPL-2.0-or-later
# For our own programs: reads the tables of modules that were built against another version of the headers.
cluster_table_dep = declare_dependency(
  link_with: static_library('cluster-table', 'cluster-table.c', include_directories: root_inc, dependencies: glib_dep, pic: true),
  include_directories: include_directories('.'),
  dependencies: glib_dep,
)
