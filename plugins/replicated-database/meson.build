# SPDX-License-Identifier: GPL-2.0-or-later
replica_election_sources = files('replica-election.c', 'replica-record.c')
module_sources = replica_election_sources + files(
  'postgresql-config.c',
  'postgresql-data.c',
  'postgresql-driver.c',
  'postgresql-link.c',
  'postgresql-server.c',
  'redis-driver.c',
  'redis-link.c',
  'redis-server.c',
  'replica-ballot.c',
  'replica-control.c',
  'replica-file.c',
  'replica-follower.c',
  'replica-instance.c',
  'replica-keeper.c',
  'replica-leader.c',
  'replica-promotion.c',
  'replica-server.c',
  'replicated-database.c',
)
module_dependencies = [dependency('libpq')]
