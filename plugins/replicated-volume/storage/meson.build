# SPDX-License-Identifier: GPL-2.0-or-later
volume_storage_dep = declare_dependency(
  link_with: static_library('volume-storage', 'volume-accounts.c', 'volume-additions.c', 'volume-directories.c', 'volume-disk.c', 'volume-files.c', 'volume-hand-back.c',
    'volume-import.c', 'volume-installer.c', 'volume-locks.c', 'volume-lvm.c', 'volume-originals.c', 'volume-pool.c', 'volume-port.c', 'volume-preflight.c', 'volume-root.c', 'volume-subnet.c',
    'volume-survey.c', 'volume-tool.c', 'volume-users.c',
    'volume-pool-file.c', 'volume-snapshot.c', 'volume-space.c',
    include_directories: root_inc, dependencies: [cluster_command_dep, cluster_mount_dep, cluster_proc_dep, cluster_text_dep, cluster_tunnel_dep, systemd_dep], gnu_symbol_visibility: 'hidden', pic: true),
  include_directories: include_directories('.'),
  dependencies: [cluster_command_dep, cluster_mount_dep],
)
executable('cluster-volume-locks', 'volume-locks-program.c', include_directories: root_inc, dependencies: volume_storage_dep, install: true, install_dir: libexecdir)
configure_file(input: 'dpkg.cfg.in', output: 'cluster-server', configuration: {'libexecdir': libexecdir}, install_dir: sysconfdir / 'dpkg' / 'dpkg.cfg.d')
