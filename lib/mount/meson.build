# SPDX-License-Identifier: GPL-2.0-or-later
if not has_service
  subdir_done()
endif
cluster_mount_dep = declare_dependency(
  link_with: static_library('cluster-mount', 'mount-binlog.c', 'mount-durability.c', 'mount-nesting.c', 'mount-note.c', 'mount-options.c',
    'mount-repair.c', 'mount-scope.c', 'mount-sockets.c', 'mount-source.c', 'mount-stop.c', 'mount-survey.c', 'mount-table.c', 'mount-tool.c', 'mount-users.c',
    include_directories: root_inc, dependencies: [cluster_command_dep, cluster_multipath_dep, cluster_text_dep, mount_dep], gnu_symbol_visibility: 'hidden', pic: true),
  include_directories: include_directories('.'),
  dependencies: [cluster_command_dep, cluster_multipath_dep, cluster_text_dep, mount_dep],
)
