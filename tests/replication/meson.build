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

restore_outputs = ['mutants.c']
restore_originals = files('../simulate/mutants.py')
foreach name : ['cs-replica-fork.c', 'cs-replica-follow.c', 'cs-replica-elect.c']
  restore_outputs += 'mutated-' + name
  restore_originals += files('../../service/replication' / name)
endforeach
restore_mutants = custom_target('restore-mutants', output: restore_outputs, depend_files: restore_originals,
  command: [python3, files('restore_mutants.py'), meson.project_source_root() / 'service/replication', '@OUTDIR@'])
simulate_restore = executable('simulate-restore', 'simulate-restore.c', 'fake-team.c', 'fake-disk.c', 'fake-witness.c', restore_mutants,
  include_directories: [root_inc, include_directories('../simulate')], dependencies: [replication_dep, check_dep])
test('simulate-restore', simulate_restore, suite: 'simulation', timeout: 400)
foreach seed : ['103', '232', '397']
  test('simulate-restore-' + seed, simulate_restore, args: ['--seed=' + seed, '--count=1'], suite: 'simulation', timeout: 400)
endforeach
test('simulate-restore-mutants', simulate_restore, args: '--mutants', suite: ['simulation', 'measure'], timeout: 400)
test('simulate-restore-long', simulate_restore, args: '--count=1000', suite: ['simulation', 'long'], timeout: 1200)
