# SPDX-License-Identifier: GPL-2.0-or-later
if not has_service
  subdir_done()
endif
cluster_multipath_dep = declare_dependency(
  link_with: static_library('cluster-multipath', 'cluster-multipath-map.c', 'cluster-multipath.c',
    include_directories: root_inc, dependencies: cluster_resource_dep, gnu_symbol_visibility: 'hidden', pic: true),
  include_directories: include_directories('.'),
  dependencies: [cluster_reach_dep, cluster_resource_dep],
)
