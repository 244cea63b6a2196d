# SPDX-License-Identifier: GPL-2.0-or-later
trigger_dep = declare_dependency(
  link_with: static_library('cluster-trigger', 'cs-trigger.c', include_directories: root_inc, dependencies: glib_dep),
  include_directories: include_directories('.'),
  dependencies: glib_dep,
)
