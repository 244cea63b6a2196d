# SPDX-License-Identifier: GPL-2.0-or-later
module_sources = files('file-system.c', 'mount-choices.c', 'mount-hand-back.c', 'mount-hidden.c', 'mount-paths.c', 'mount-probe.c', 'mount-review.c',
  'mount-server.c')
module_dependencies = [cluster_mount_dep, cluster_reach_dep, dependency('blkid')]
