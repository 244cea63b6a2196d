# SPDX-License-Identifier: GPL-2.0-or-later
# The client side of the D-Bus API, shared by libcluster, the command and the Administrator. Not installed.
cluster_protocol_dep = declare_dependency(
  link_with: static_library('cluster-protocol',
    'cluster-backup-client.c',
    'cluster-cache.c',
    'cluster-catalog.c',
    'cluster-database-key.c',
    'cluster-compression.c',
    'cluster-endpoint.c',
    'cluster-format.c',
    'cluster-job-result.c',
    'cluster-kind.c',
    'cluster-problem-list.c',
    'cluster-setting.c',
    'cluster-translate.c',
    'cluster-translator.c',
    include_directories: root_inc,
    dependencies: [gio_dep, cluster_text_dep],
    gnu_symbol_visibility: 'hidden',
    pic: true),
  include_directories: include_directories('.'),
  dependencies: gio_dep,
)
