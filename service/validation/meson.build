# SPDX-License-Identifier: GPL-2.0-or-later
# Checks that need a resource module, a fence agent or another node.
validation_deps = [checkpoints_dep, fencing_dep, peers_dep]
validation_dep = declare_dependency(
  link_with: static_library('cluster-service-validation', files(
    'cs-checkpoint-check.c',
    'cs-compare.c',
    'cs-examination.c',
    'cs-first-version.c',
    'cs-guest-checks.c',
    'cs-hand-back.c',
    'cs-inspector.c',
    'cs-node-round.c',
    'cs-open-disks.c',
    'cs-plan-checks.c',
    'cs-port-poll.c',
    'cs-reload.c',
    'cs-resolve.c',
    'cs-round-differences.c',
    'cs-round-steps.c',
    'cs-standby-poll.c',
    'cs-sync-write.c',
    'cs-sync.c',
    'cs-subjects.c',
  ), include_directories: root_inc, dependencies: validation_deps),
  include_directories: include_directories('.'),
  dependencies: validation_deps,
)
