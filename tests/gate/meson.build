# SPDX-License-Identifier: GPL-2.0-or-later
# Validation, authorization and secrets of changes, across the layers that take part in them.
foreach name : ['gate', 'node-matching', 'secrets']
  test('gate-' + name, executable('test-' + name, 'test-' + name + '.c', 'gate-fixture.c', include_directories: root_inc,
      dependencies: [engine_dep, database_dep, cluster_secret_dep, check_dep]),
    suite: 'gate', timeout: 120)
endforeach

foreach name : ['hidden-passwords', 'validation']
  test('gate-' + name, bash, args: files('test-' + name + '.sh'), suite: 'gate', timeout: 180)
endforeach
