# SPDX-License-Identifier: GPL-2.0-or-later
bus_test_dep = declare_dependency(
  link_with: static_library('bus-test', files(
    'bus-check.c',
    'bus-fixture.c',
    'fake-polkit.c',
    'private-bus.c',
    'signal-log.c',
    'variant-maker.c',
  ), include_directories: root_inc, dependencies: [bus_dep, check_dep]),
  dependencies: [bus_dep, check_dep],
)

bus_test_args = {'many': get_option('b_sanitize') == 'none' ? [] : ['-DN_RESOURCES=1000']}
foreach name : ['calls', 'caller', 'fuzz', 'gate', 'introspection', 'limits', 'many', 'objects', 'pace', 'rules', 'signals', 'table']
  test('bus-' + name, executable('test-bus-' + name, 'test-bus-' + name + '.c',
      c_args: bus_test_args.get(name, []),
      include_directories: root_inc, dependencies: bus_test_dep),
    suite: 'bus',
    timeout: 120,
  )
endforeach

test('bus-largest', executable('test-bus-largest', 'test-bus-largest.c', include_directories: root_inc, dependencies: bus_test_dep),
  suite: ['bus', 'slow'], timeout: 1200)

test('method-table', executable('test-method-table', 'test-method-table.c', include_directories: root_inc, dependencies: [bus_dep, check_dep]),
  env: {'CLUSTER_INTROSPECTION_DIR': meson.project_source_root() / 'introspection'}, suite: 'bus')

test('bus-arguments', bash, args: [files('test-arguments.sh'), interface_files], suite: 'bus')

# The service as it is built, when it is.
executable('rubbish-caller', 'rubbish-caller.c', 'extreme-values.c', include_directories: root_inc, dependencies: bus_test_dep)
foreach road : ['busctl', 'gdbus', 'rubbish']
  test('road-' + road, bash, args: files('road-' + road + '.sh'), suite: 'bus', timeout: 120)
endforeach
