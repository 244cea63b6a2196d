# SPDX-License-Identifier: GPL-2.0-or-later
if not has_service
  subdir_done()
endif
cluster_tunnel_dep = declare_dependency(
  link_with: static_library('cluster-tunnel', 'cluster-tunnel.c', 'tunnel-checks.c', 'tunnel-device.c', 'tunnel-rules.c',
    include_directories: root_inc, dependencies: cluster_resource_dep, gnu_symbol_visibility: 'hidden', pic: true),
  include_directories: include_directories('.'),
  dependencies: cluster_resource_dep,
)
