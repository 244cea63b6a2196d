# SPDX-License-Identifier: GPL-2.0-or-later
# Takes over running units and guests.
adoption_deps = [checkpoints_dep, cluster_text_dep, peers_dep]
adoption_dep = declare_dependency(
  link_with: static_library('cluster-service-adoption', files(
    'cs-adoption-addresses.c',
    'cs-adoption-application.c',
    'cs-adoption-data.c',
    'cs-adoption-durability.c',
    'cs-adoption-group.c',
    'cs-adoption-guests.c',
    'cs-adoption-import.c',
    'cs-adoption-later.c',
    'cs-adoption-plan.c',
    'cs-adoption-refusals.c',
    'cs-adoption-remains.c',
    'cs-adoption-script.c',
    'cs-adoption-source.c',
    'cs-adoption-standby.c',
    'cs-adoption-takeover.c',
    'cs-adoption-units.c',
    'cs-adoption-volume.c',
    'cs-adoption.c',
  ), include_directories: root_inc, dependencies: adoption_deps),
  include_directories: include_directories('.'),
  dependencies: adoption_deps,
)
