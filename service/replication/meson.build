# SPDX-License-Identifier: GPL-2.0-or-later
# The commit protocol: pure, no disk and no clock.
replication_dep = declare_dependency(
  link_with: static_library('cluster-replication',
    files('cs-checksum.c', 'cs-dedup.c', 'cs-digest.c', 'cs-entry.c', 'cs-log.c', 'cs-message.c', 'cs-operation.c', 'cs-peer.c',
      'cs-replica-apply.c', 'cs-replica-collect.c', 'cs-replica-elect.c', 'cs-replica-feed.c', 'cs-replica-follow.c',
      'cs-replica-force.c', 'cs-replica-forward.c', 'cs-replica-heartbeat.c', 'cs-replica-install.c', 'cs-replica-log.c',
      'cs-replica-message.c', 'cs-replica-peers.c', 'cs-replica-promise.c', 'cs-replica-read.c', 'cs-replica-request.c',
      'cs-replica-snapshot.c', 'cs-replica-start.c', 'cs-replica-status.c', 'cs-replica-store.c', 'cs-replica-trust.c',
      'cs-replica-departure.c', 'cs-replica-fork.c', 'cs-replica-handover.c', 'cs-replica-invariants.c', 'cs-replica-view.c', 'cs-replica-yield.c',
      'cs-replica-voters.c', 'cs-replica-witness.c', 'cs-replica.c', 'cs-snapshot.c', 'cs-view.c', 'cs-voters.c', 'cs-witness-block.c'),
    include_directories: root_inc, dependencies: [model_dep]),
  include_directories: include_directories('.'), dependencies: [model_dep],
)
