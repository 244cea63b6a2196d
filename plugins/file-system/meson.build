# SPDX-License-Identifier: GPL-2.0-or-later
module_sources = files('file-system.c', 'mount-choices.c', 'mount-nesting.c', 'mount-note.c', 'mount-options.c', 'mount-repair.c', 'mount-scope.c',
  'mount-sockets.c', 'mount-source.c', 'mount-stop.c', 'mount-table.c', 'mount-tool.c', 'mount-users.c')
module_dependencies = [cluster_multipath_dep, cluster_reach_dep, mount_dep]
module_sources += files('mount-hand-back.c', 'mount-hidden.c', 'mount-paths.c', 'mount-probe.c', 'mount-review.c', 'mount-server.c')
