# SPDX-License-Identifier: GPL-2.0-or-later
# For our own programs: a whole cluster in a file, and what differs between two.
cluster_snapshot_dep = declare_dependency(
  link_with: static_library('cluster-snapshot',
    'cluster-comparison.c',
    'cluster-snapshot-kind.c',
    'cluster-snapshot-migrate.c',
    'cluster-snapshot.c',
    include_directories: root_inc,
    dependencies: [gio_dep, cluster_error_dep, cluster_protocol_dep, cluster_text_dep, introspection_dep],
    pic: true),
  include_directories: include_directories('.'),
  dependencies: [gio_dep, cluster_error_dep],
)
