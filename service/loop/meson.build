# SPDX-License-Identifier: GPL-2.0-or-later
# Pure: one turn of the engine, for the service and for the simulators.
loop_deps = [engine_dep]
loop_dep = declare_dependency(
  link_with: static_library('cluster-service-loop', files(
    'cs-loop.c',
  ), include_directories: root_inc, dependencies: loop_deps),
  include_directories: include_directories('.'),
  dependencies: loop_deps,
)
