# SPDX-License-Identifier: GPL-2.0-or-later
database_test_lib = static_library('database-fixture', ['fixture.c', 'nodes.c'], include_directories: root_inc,
  dependencies: [database_dep, check_dep])
database_test_dep = declare_dependency(link_with: database_test_lib, include_directories: include_directories('.'),
  dependencies: [database_dep, check_dep])

bench_commit = executable('bench-commit', 'bench-commit.c', include_directories: root_inc, dependencies: database_dep)
benchmark('commit', bench_commit, suite: 'bench', timeout: 300)

falsify_database = executable('falsify-database', 'falsify-database.c', include_directories: root_inc, dependencies: database_test_dep)

test('config-properties', executable('test-config-properties', 'test-config-properties.c', include_directories: root_inc,
  dependencies: [bus_dep, database_dep, check_dep]), suite: 'database', timeout: 240)

foreach name : ['calls', 'damage', 'database', 'large-restore', 'log', 'nodes', 'nodes-damage', 'nodes-full', 'records', 'snapshot', 'sql-insert', 'text']
  extra = name in ['calls', 'large-restore'] ? ['calls-fixture.c'] : []
  program = executable('test-' + name, 'test-' + name + '.c', extra, include_directories: root_inc, dependencies: database_test_dep)
  test(name, program, suite: 'database', timeout: 120)
  if name == 'large-restore'
    test('large-restore-long', program, args: '--long', suite: ['database', 'long'], timeout: 600)
  endif
endforeach
