# SPDX-License-Identifier: GPL-2.0-or-later
test('replica', executable('test-replica', 'test-replica.c', 'fake-disk.c', include_directories: [root_inc, include_directories('../database')],
  dependencies: [replication_dep, check_dep]), suite: 'replication', timeout: 120)
test('message', executable('test-message', 'test-message.c', include_directories: root_inc, dependencies: [replication_dep, check_dep]),
  suite: 'replication')
test('replication-cluster', executable('test-cluster', 'test-cluster.c', 'fake-team.c', 'fake-disk.c', 'fake-witness.c', include_directories: root_inc,
  dependencies: [replication_dep, check_dep]), suite: 'replication', timeout: 120)
test('voters', executable('test-voters', 'test-voters.c', 'fake-team.c', 'fake-disk.c', 'fake-witness.c', include_directories: root_inc,
  dependencies: [replication_dep, check_dep]), suite: 'replication', timeout: 240)
test('storm', executable('test-storm', 'test-storm.c', 'storm.c', 'fake-team.c', 'fake-disk.c', 'fake-witness.c',
  include_directories: [root_inc, include_directories('../database')], dependencies: [replication_dep, check_dep]),
  suite: 'replication', timeout: 300)
test('levels', executable('test-levels', 'test-levels.c', 'fake-team.c', 'fake-disk.c', 'fake-witness.c', include_directories: root_inc,
  dependencies: [replication_dep, check_dep]), suite: 'replication', timeout: 120)
test('replication-witness', executable('test-witness', 'test-witness.c', 'fake-team.c', 'fake-disk.c', 'fake-witness.c', include_directories: root_inc,
  dependencies: [replication_dep, check_dep]), suite: 'replication', timeout: 120)
test('weights', executable('test-weights', 'test-weights.c', 'fake-team.c', 'fake-disk.c', 'fake-witness.c', include_directories: root_inc,
  dependencies: [replication_dep, check_dep]), suite: 'replication', timeout: 120)
test('slow-answers', executable('test-slow-answers', 'test-slow-answers.c', 'fake-team.c', 'fake-disk.c', 'fake-witness.c', include_directories: root_inc,
  dependencies: [replication_dep, check_dep]), suite: 'replication', timeout: 120)
test('replica-invariants', executable('test-invariants', 'test-invariants.c', 'fake-team.c', 'fake-disk.c', 'fake-witness.c',
  include_directories: root_inc, dependencies: [replication_dep, check_dep]), suite: 'replication')
test('departure', executable('test-departure', 'test-departure.c', 'fake-team.c', 'fake-disk.c', 'fake-witness.c',
  include_directories: root_inc, dependencies: [replication_dep, check_dep]), suite: 'replication', timeout: 120)
