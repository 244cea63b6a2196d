# SPDX-License-Identifier: GPL-2.0-or-later
# The Resource API: what a module links to, and the process trees of resources.
cluster_process_sources = run_command('sh', '-c', 'cd "$1" && for f in cluster-process*.c; do [ ! -e "$f" ] || echo "$f"; done',
  'resource', meson.current_source_dir(), check: true).stdout().strip().split()

# Private readers of the kernel's tables.
cluster_proc_dep = declare_dependency(
  link_with: static_library('cluster-proc', 'cluster-proc-mounts.c', 'cluster-proc-net.c', 'cluster-proc-stat.c',
    include_directories: root_inc, dependencies: [gio_dep, mount_dep], gnu_symbol_visibility: 'hidden', pic: true),
)

cluster_resource_lib = shared_library('cluster-resource',
  files('cluster-resource-attributes.c', 'cluster-resource-clone.c', 'cluster-resource-files.c', 'cluster-resource-health.c', 'cluster-resource-private.c', 'cluster-resource-state.c', 'cluster-resource.c', 'cluster-review.c', 'cluster-run.c', cluster_process_sources),
  version: '1.0.0',
  soversion: '1',
  link_args: '-Wl,--version-script=' + meson.current_source_dir() / 'libcluster-resource.map',
  link_depends: 'libcluster-resource.map',
  include_directories: root_inc,
  dependencies: [gio_dep, gio_unix_dep, cluster_error_dep, cluster_proc_dep, cluster_text_dep, systemd_dep],
  install: has_service,
)

cluster_resource_dep = declare_dependency(
  link_with: cluster_resource_lib,
  include_directories: include_directories('.'),
  dependencies: [gio_dep, gmodule_dep, cluster_error_dep, cluster_proc_dep],
)

# cluster_run() for programs that are installed without that library.
cluster_run_dep = declare_dependency(
  link_with: static_library('cluster-run', objects: cluster_resource_lib.extract_all_objects(recursive: false)),
  include_directories: include_directories('.'),
  dependencies: [gio_unix_dep, cluster_proc_dep, cluster_text_dep, systemd_dep],
)

cluster_text_diff_dep = declare_dependency(
  link_with: static_library('cluster-text-diff', 'cluster-text-diff.c', include_directories: root_inc,
    dependencies: cluster_run_dep),
  dependencies: cluster_run_dep,
)

cluster_udp_dep = declare_dependency(
  link_with: static_library('cluster-udp', 'cluster-udp.c', include_directories: root_inc,
    dependencies: [gio_dep, cluster_proc_dep], gnu_symbol_visibility: 'hidden', pic: true),
)

cluster_mount_table_dep = declare_dependency(
  link_with: static_library('cluster-mount-table', 'cluster-mount-table.c', include_directories: root_inc,
    dependencies: gio_unix_dep, gnu_symbol_visibility: 'hidden', pic: true),
  include_directories: include_directories('.'),
  dependencies: gio_unix_dep,
)

cluster_certificate_dep = declare_dependency(
  link_with: static_library('cluster-certificate', 'cluster-certificate.c', include_directories: root_inc,
    dependencies: cluster_resource_dep, gnu_symbol_visibility: 'hidden', pic: true),
)

if not has_service
  subdir_done()
endif

cluster_command_dep = declare_dependency(
  link_with: static_library('cluster-command', 'cluster-command.c',
    include_directories: root_inc,
    dependencies: cluster_resource_dep,
    gnu_symbol_visibility: 'hidden',
    pic: true,
  ),
)

cluster_reach_dep = declare_dependency(
  link_with: static_library('cluster-reach', 'cluster-reach.c', include_directories: root_inc,
    dependencies: cluster_resource_dep, gnu_symbol_visibility: 'hidden', pic: true),
)

cluster_node_lines_dep = declare_dependency(
  link_with: static_library('cluster-node-lines', 'cluster-node-lines.c',
    include_directories: root_inc,
    dependencies: glib_dep,
    gnu_symbol_visibility: 'hidden',
    pic: true,
  ),
)

install_headers('cluster-process.h', 'cluster-resource-attributes.h', 'cluster-resource-files.h', 'cluster-resource-health.h', 'cluster-resource-state.h', 'cluster-resource.h', 'cluster-review.h', subdir: 'cluster-1.0')
pkgconfig.generate(
  name: 'cluster-resource-1.0',
  filebase: 'cluster-resource-1.0',
  description: 'The Resource API: modules that add resource types to Cluster Server',
  version: meson.project_version(),
  libraries: '-L${libdir} -lcluster-resource',
  requires: ['gio-2.0'],
  subdirs: 'cluster-1.0',
  variables: ['resourcetypedir=' + resource_type_dir, 'abi=1'],
)
