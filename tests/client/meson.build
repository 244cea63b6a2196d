# SPDX-License-Identifier: GPL-2.0-or-later
test('client-protocol', executable('test-client-protocol', 'test-client-protocol.c',
    include_directories: root_inc, dependencies: [cluster_protocol_dep, check_dep]),
  suite: 'client',
)

fake_cluster = executable('fake-cluster', 'fake-answers.c', 'fake-cluster.c', 'fake-database.c', 'fake-events.c', 'fake-model.c',
  include_directories: root_inc,
  dependencies: [gio_dep, introspection_dep],
)
# GLib's slices hide what is freed from those who count.
client_env = ['FAKE_CLUSTER=' + fake_cluster.full_path(), 'G_SLICE=always-malloc']
# What stands for ssh, and where the far side finds cluster-bridge.
client_env += ['FAKE_SSH=' + meson.current_source_dir() / 'fake-ssh.sh', 'FAKE_SSH_PATH=' + meson.project_build_root() / 'cli']

client_fixture = static_library('client-fixture', 'client-fixture.c', include_directories: root_inc, dependencies: [gio_dep, check_dep, cluster_dep])

foreach name : ['client-connect', 'client-objects', 'client-calls', 'client-database', 'client-memory', 'client-record'] + (polkit_agent_dep.found() ? ['client-remote'] : [])
  test(name,
    executable('test-' + name, 'test-' + name + '.c',
      link_with: client_fixture,
      include_directories: root_inc,
      dependencies: [gio_dep, check_dep, cluster_dep],
    ),
    suite: name == 'client-memory' ? ['client', 'measure'] : ['client'],
    env: client_env,
    depends: [fake_cluster, cluster_bridge],
    timeout: 120,
  )
endforeach

with_named_locale = files('with-named-locale.sh')
test('client-translate', bash,
  args: [with_named_locale,
    executable('test-client-translate', 'test-client-translate.c',
      link_with: client_fixture,
      include_directories: root_inc,
      dependencies: [gio_dep, check_dep, cluster_dep, cluster_protocol_dep],
    )],
  suite: 'client',
  env: client_env + ['TINY_CATALOG=' + meson.current_source_dir() / 'tiny-catalog.txt'],
  depends: fake_cluster,
  timeout: 120,
)

test('client-volume-change', executable('test-client-volume-change', 'test-client-volume-change.c',
    include_directories: root_inc, dependencies: [cluster_template_dep, check_dep]),
  suite: 'client',
)

test('client-snapshot', executable('test-client-snapshot', 'test-client-snapshot.c', include_directories: root_inc, dependencies: [cluster_snapshot_dep, check_dep]),
  suite: 'client')

example_programs = []
foreach name : ['list-groups', 'online-group']
  example_programs += executable(name, '../../docs/examples/client/' + name + '.c', dependencies: [cluster_dep])
endforeach

if get_option('gir')
  introspection_env = client_env + [
    'EXAMPLES_DIR=' + meson.current_build_dir(),
    'GI_TYPELIB_PATH=' + meson.project_build_root() / 'lib' / 'client',
    'LD_LIBRARY_PATH=' + meson.project_build_root() / 'lib' / 'client',
    'PYTHONDONTWRITEBYTECODE=1',
  ]
  test('client-examples', python3,
    args: files('test-examples.py'),
    suite: 'client',
    env: introspection_env,
    depends: [fake_cluster, example_programs, cluster_gir],
    timeout: 120,
  )

  test('client-road', bash, args: files('road-library.sh'), suite: 'client', depends: [example_programs, cluster_gir], timeout: 120)

  gi_docgen = find_program('gi-docgen', required: false)
  if gi_docgen.found()
    # Every link and name in the doc comments leads somewhere.
    test('client-reference', gi_docgen,
      args: ['generate', '--quiet', '--fatal-warnings', '--no-namespace-dir',
        '--add-include-path=' + meson.project_build_root() / 'lib' / 'client',
        '--config=' + meson.project_source_root() / 'docs' / 'libcluster.toml',
        '--output-dir=' + meson.current_build_dir() / 'reference',
        cluster_gir[0]],
      suite: ['client', 'tier2'],
      timeout: 120,
    )
  endif
endif

test('client-original-api', python3,
  args: [files('check-original-api.py'), meson.project_source_root()],
  suite: 'client',
)

# The sanitizers' library is not one that an outsider links to.
if get_option('b_sanitize') == 'none'
  test('client-installed', bash,
    args: [files('installed.sh'), meson.project_build_root(), meson.project_source_root(), libdir],
    suite: 'client',
    timeout: 120,
  )
endif
