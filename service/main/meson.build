# SPDX-License-Identifier: GPL-2.0-or-later
# clusterd: everything below, put together.
service_deps = [adoption_dep, alerts_dep, checkpoints_dep, diagnostics_dep, loop_dep, node_setup_dep, validation_dep, witness_calls_dep]
service_dep = declare_dependency(
  link_with: static_library('cluster-service', files(
    'cs-guard-sync.c',
    'cs-probe-ports.c',
    'cs-runs-here.c',
    'cs-service-attributes.c',
    'cs-service-cluster.c',
    'cs-service-events.c',
    'cs-service-exit.c',
    'cs-service-fences.c',
    'cs-service-methods.c',
    'cs-service-network.c',
    'cs-service-observe.c',
    'cs-service-outages.c',
    'cs-service-ready.c',
    'cs-service-reviews.c',
    'cs-service-setup.c',
    'cs-service-standalone.c',
    'cs-service-turn.c',
    'cs-service-watchdog.c',
    'cs-service.c',
    'cs-variant-types.c',
  ), include_directories: root_inc, dependencies: service_deps),
  include_directories: include_directories('.'),
  dependencies: service_deps,
)

if not has_service
  subdir_done()
endif

# The sanitizers bring their own allocator.
allocator_dep = get_option('b_sanitize') == 'none' ? dependency('jemalloc') : []

clusterd = executable('clusterd', 'main.c', 'cs-allocator.c',
  include_directories: root_inc,
  dependencies: [allocator_dep, service_dep, gio_unix_dep],
  install: true,
  install_dir: libexecdir,
)
