# SPDX-License-Identifier: GPL-2.0-or-later
# The messages between clusterd and its helpers.
helper_protocol_dep = declare_dependency(
  link_with: static_library('cluster-helper-protocol', files(
      'protocol/cs-setup-token.c',
      'protocol/cs-setup-wire.c',
      'protocol/cs-witness-protocol.c',
      'protocol/cs-witness-user.c',
      'protocol/cs-witness-wire.c',
    ),
    include_directories: root_inc, dependencies: network_dep),
  include_directories: include_directories('protocol'), dependencies: network_dep,
)

# Access to the witness. The demo and the simulator use it too.
witness_dep = declare_dependency(
  link_with: static_library('cluster-witness', files('witness/cs-witness-disk.c', 'witness/cs-witness-remote.c', 'witness/cs-witness-server.c'),
    include_directories: root_inc, dependencies: helper_protocol_dep),
  include_directories: include_directories('witness'), dependencies: helper_protocol_dep,
)

if not has_service
  subdir_done()
endif

# The steps of creating or joining a cluster that need root.
setup_deps = [cluster_resource_dep, helper_protocol_dep, gio_unix_dep, systemd_dep]
setup_dep = declare_dependency(
  link_with: static_library('cluster-setup', files(
      'setup/cs-apt-script.c',
      'setup/cs-setup-checks-network.c',
      'setup/cs-setup-checks.c',
      'setup/cs-setup-control.c',
      'setup/cs-setup-corosync.c',
      'setup/cs-setup-file.c',
      'setup/cs-setup-findings.c',
      'setup/cs-setup-operations.c',
      'setup/cs-setup-places.c',
      'setup/cs-setup-update.c',
    ),
    include_directories: root_inc, dependencies: setup_deps),
  include_directories: include_directories('setup'), dependencies: setup_deps,
)

cluster_setup = executable('cluster-setup', 'setup/cs-setup-program.c',
  include_directories: root_inc,
  dependencies: setup_dep,
  install: true,
  install_dir: libexecdir,
)

executable('cluster-update', 'update/cs-reboot-reason.c', 'update/cs-update-program.c',
  include_directories: root_inc,
  dependencies: [helper_protocol_dep, cluster_run_dep],
  install: true,
  install_dir: libexecdir,
)

# Scripts run it often, so it links nothing but GLib.
executable('cluster-runs-here', 'runs-here/cs-runs-here-program.c',
  objects: monitor_protocol.extract_objects('protocol/cs-lease-record.c'),
  include_directories: [root_inc, monitor_protocol_inc, include_directories('protocol')],
  dependencies: glib_dep,
  install: true,
)

probe_responder_dep = declare_dependency(
  link_with: static_library('cluster-probe-responder', 'probe/cs-probe-responder.c', include_directories: root_inc, dependencies: helper_protocol_dep),
  include_directories: include_directories('probe'), dependencies: helper_protocol_dep,
)
executable('cluster-probe', 'probe/cs-probe-responder-program.c',
  include_directories: root_inc,
  dependencies: [probe_responder_dep, systemd_dep],
  install: true,
  install_dir: libexecdir,
)

# I/O on the witness disk needs root and can hang.
cluster_witness = executable('cluster-witness', 'witness/cs-witness-program.c',
  include_directories: root_inc,
  dependencies: [witness_dep, systemd_dep],
  install: true,
  install_dir: libexecdir,
)

# The witness server is packaged alone, so it must not use the project's shared libraries.
witness_store_dep = declare_dependency(
  link_with: static_library('cluster-witness-store', files('witness-server/cs-witness-record.c', 'witness-server/cs-witness-store.c'),
    include_directories: root_inc, dependencies: [helper_protocol_dep, cluster_run_dep]),
  include_directories: include_directories('witness-server'), dependencies: [helper_protocol_dep, cluster_run_dep],
)
cluster_witness_server = executable('cluster-witness-server', 'witness-server/cs-witness-listener.c', 'witness-server/cs-witness-server-program.c',
  include_directories: root_inc,
  dependencies: [witness_store_dep, systemd_dep],
  install: true,
)
