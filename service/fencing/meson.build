# SPDX-License-Identifier: GPL-2.0-or-later
# Fence agents, as they are.
fencing_deps = [cluster_resource_dep, cluster_secret_dep, model_dep, gio_dep, gio_unix_dep, threads_dep]
fencing_dep = declare_dependency(
  link_with: static_library('cluster-fencing', files(
      'cs-agent-calls.c',
      'cs-fence-agent.c',
      'cs-fence-check.c',
      'cs-fence-client.c',
      'cs-fence-executor.c',
      'cs-fence-metadata.c',
      'cs-fence-operations.c',
      'cs-fence-plan.c',
      'cs-fence-schema.c',
      'cs-fence-usage.c',
      'cs-fences.c',
      'cs-sbd-daemon.c',
      'cs-watchdog.c',
    ),
    include_directories: root_inc, dependencies: fencing_deps),
  include_directories: include_directories('.'), dependencies: fencing_deps,
)

if not has_service
  subdir_done()
endif

# Root, one process a request.
cluster_fence = executable('cluster-fence', 'cs-fence-program.c',
  include_directories: root_inc,
  dependencies: [fencing_dep, systemd_dep],
  install: true,
  install_dir: libexecdir,
)

# Root, one process, from the boot on.
watchdog_sources = files('cs-watchdog-device.c', 'cs-watchdog-program.c')
watchdog_deps = [glib_dep, systemd_dep, model_dep.partial_dependency(includes: true, compile_args: true)]
cluster_watchdog = executable('cluster-watchdog', watchdog_sources,
  include_directories: root_inc,
  dependencies: watchdog_deps,
  install: true,
  install_dir: libexecdir,
)
