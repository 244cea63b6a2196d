# SPDX-License-Identifier: GPL-2.0-or-later
# Messages between the services of the nodes.
peers_deps = [database_dep, engine_dep, monitor_dep, network_dep]
peers_dep = declare_dependency(
  link_with: static_library('cluster-service-peers', files(
    'cs-clocks.c',
    'cs-cluster.c',
    'cs-copies.c',
    'cs-forward.c',
    'cs-identity.c',
    'cs-link-news.c',
    'cs-links.c',
    'cs-machine.c',
    'cs-members.c',
    'cs-peers.c',
    'cs-roll-call.c',
    'cs-round.c',
  ), include_directories: root_inc, dependencies: peers_deps),
  include_directories: include_directories('.'),
  dependencies: peers_deps,
)
