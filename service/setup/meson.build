# SPDX-License-Identifier: GPL-2.0-or-later
# Creating a cluster and changing its nodes.
node_setup_deps = [bus_dep, helper_protocol_dep, peers_dep]
node_setup_dep = declare_dependency(
  link_with: static_library('cluster-service-setup', files(
    'cs-add-node.c',
    'cs-first-start.c',
    'cs-key-attendance.c',
    'cs-link-priorities.c',
    'cs-node-candidate.c',
    'cs-node-list.c',
    'cs-raise-level.c',
    'cs-readdress.c',
    'cs-removal.c',
    'cs-rotate-key.c',
    'cs-setup-calls.c',
    'cs-setup-client.c',
    'cs-task-runner.c',
    'cs-unconfigured.c',
  ), include_directories: root_inc, dependencies: node_setup_deps),
  include_directories: include_directories('.'),
  dependencies: node_setup_deps,
)
