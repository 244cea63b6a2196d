# SPDX-License-Identifier: GPL-2.0-or-later
# clusterd: everything below, put together.
service_dep = declare_dependency(
  link_with: static_library('cluster-service', files(
    'cs-add-node.c',
    'cs-agent-calls.c',
    'cs-checkpoint-keeper.c',
    'cs-clocks.c',
    'cs-cluster.c',
    'cs-copies.c',
    'cs-device-monitor.c',
    'cs-exposure.c',
    'cs-fences.c',
    'cs-first-start.c',
    'cs-forward.c',
    'cs-identity.c',
    'cs-journal.c',
    'cs-link-news.c',
    'cs-links.c',
    'cs-machine.c',
    'cs-members.c',
    'cs-node-candidate.c',
    'cs-node-list.c',
    'cs-outer-calls.c',
    'cs-peers.c',
    'cs-raise-level.c',
    'cs-roll-call.c',
    'cs-rotate-key.c',
    'cs-service-cluster.c',
    'cs-service-events.c',
    'cs-service-fences.c',
    'cs-service-network.c',
    'cs-service-ready.c',
    'cs-service-setup.c',
    'cs-service-turn.c',
    'cs-service-watchdog.c',
    'cs-service.c',
    'cs-setup-calls.c',
    'cs-unconfigured.c',
    'cs-unit-checks.c',
    'cs-variant-types.c',
    'cs-witness-calls.c',
    'cs-witness.c',
  ), include_directories: root_inc, dependencies: [bus_dep, database_dep, engine_dep, fencing_dep, monitor_dep, network_dep, systemd_dep]),
  include_directories: include_directories('.'),
  dependencies: [bus_dep, database_dep, engine_dep, fencing_dep, monitor_dep, network_dep, systemd_dep],
)

if not has_service
  subdir_done()
endif

clusterd = executable('clusterd', 'main.c',
  include_directories: root_inc,
  dependencies: [service_dep, gio_unix_dep],
  install: true,
  install_dir: libexecdir,
)
