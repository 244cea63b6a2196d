# SPDX-License-Identifier: GPL-2.0-or-later
# The Cluster Network Driver: who is together, and messages in one order.
network_deps = [trigger_dep, replication_dep, gio_dep, gio_unix_dep, threads_dep, corosync_deps]
corosync_sources = []
if has_service
  corosync_sources += files(
    'cs-corosync-configuration.c',
    'cs-corosync-device.c',
    'cs-corosync-driver.c',
    'cs-corosync-event.c',
    'cs-corosync-facts.c',
    'cs-corosync-group.c',
    'cs-corosync-inbox.c',
    'cs-corosync-outbox.c',
    'cs-corosync-port.c',
    'cs-corosync-problem.c',
    'cs-corosync-round.c',
    'cs-corosync-thread.c',
    'cs-corosync-votes.c',
  )
endif
network_dep = declare_dependency(
  link_with: static_library('cluster-network', corosync_sources, files(
      'cs-absence.c',
      'cs-boot-time.c',
      'cs-bundle.c',
      'cs-corosync-conf-text.c',
      'cs-corosync-conf.c',
      'cs-corosync-names.c',
      'cs-driver-facts.c',
      'cs-driver.c',
      'cs-host-name.c',
      'cs-pieces.c',
      'cs-process-group.c',
      'cs-send-window.c',
      'cs-setup-client.c',
      'cs-setup-token.c',
      'cs-setup-wire.c',
      'cs-stall.c',
      'cs-standalone-driver.c',
      'cs-view-builder.c',
      'cs-witness-client.c',
      'cs-witness-wire.c',
    ),
    include_directories: root_inc, dependencies: network_deps),
  include_directories: include_directories('.'), dependencies: network_deps,
)

# The witness that a disk is; the demo plays it.
witness_dep = declare_dependency(
  link_with: static_library('cluster-witness', files('cs-witness-disk.c', 'cs-witness-server.c'), include_directories: root_inc, dependencies: network_dep),
  include_directories: include_directories('.'), dependencies: network_dep,
)

if not has_service
  subdir_done()
endif

# What needs root when a machine becomes a node, in a program of its own.
setup_deps = [network_dep, gio_unix_dep, systemd_dep]
setup_dep = declare_dependency(
  link_with: static_library('cluster-setup', files(
      'cs-setup-checks-network.c',
      'cs-setup-checks.c',
      'cs-setup-corosync.c',
      'cs-setup-file.c',
      'cs-setup-findings.c',
      'cs-setup-operations.c',
      'cs-setup-places.c',
    ),
    include_directories: root_inc, dependencies: setup_deps),
  include_directories: include_directories('.'), dependencies: setup_deps,
)

cluster_setup = executable('cluster-setup', 'cs-setup-program.c',
  include_directories: root_inc,
  dependencies: setup_dep,
  install: true,
  install_dir: libexecdir,
)

# What needs root, and may hang, because of the witness, is a program of its own.
cluster_witness = executable('cluster-witness', 'cs-witness-program.c',
  include_directories: root_inc,
  dependencies: [witness_dep, systemd_dep],
  install: true,
  install_dir: libexecdir,
)
