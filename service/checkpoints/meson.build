# SPDX-License-Identifier: GPL-2.0-or-later
# Stores the checkpoints that resource monitors save.
checkpoints_deps = [database_dep, monitor_dep]
checkpoints_dep = declare_dependency(
  link_with: static_library('cluster-service-checkpoints', files(
    'cs-checkpoint-answers.c',
    'cs-checkpoint-item.c',
    'cs-checkpoint-reload.c',
    'cs-checkpoint-slot.c',
    'cs-checkpoint-store.c',
    'cs-checkpoint-sync.c',
    'cs-checkpoint-trial.c',
    'cs-guest-list.c',
    'cs-saved-state.c',
  ), include_directories: root_inc, dependencies: checkpoints_deps),
  include_directories: include_directories('.'),
  dependencies: checkpoints_deps,
)
