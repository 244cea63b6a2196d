# SPDX-License-Identifier: GPL-2.0-or-later
if not has_administrator
  subdir_done()
endif

# What needs no display.
foreach name : ['event-list', 'founding', 'jump', 'model', 'news', 'picture', 'report', 'service', 'summary']
  test('administrator-' + name,
    executable('test-administrator-' + name, 'test-administrator-' + name + '.c', link_with: client_fixture,
      include_directories: [root_inc, include_directories('../client')],
      dependencies: [admin_model_dep, check_dep],
    ),
    suite: 'administrator',
    env: client_env,
    depends: fake_cluster,
    timeout: 60,
  )
endforeach

test('administrator-remedies', bash,
  args: [with_named_locale,
    executable('test-administrator-remedies', 'test-administrator-remedies.c', link_with: client_fixture,
      include_directories: [root_inc, include_directories('../client')],
      dependencies: [admin_model_dep, check_dep],
    ),
    meson.project_build_root() / 'po', run_command('grep', '^[a-z]', files('../../po/LINGUAS'), check: true).stdout().split()],
  suite: 'administrator',
  env: client_env,
  depends: [fake_cluster, catalogs],
  timeout: 300,
)

test('administrator-actions',
  executable('test-administrator-actions', 'test-administrator-actions.c',
    include_directories: root_inc,
    dependencies: [admin_model_dep, introspection_dep, check_dep],
  ),
  suite: 'administrator',
)

test('administrator-contract', find_program('/usr/bin/python3'), args: [files('check-abilities.py'), meson.project_source_root()], suite: 'administrator')

window_test_dep = declare_dependency(
  link_with: static_library('window-test', 'name-watch.c', 'window-picture.c', 'window-size.c', include_directories: root_inc,
    dependencies: [admin_dep.partial_dependency(compile_args: true, includes: true), check_dep]),
  dependencies: [admin_dep, check_dep],
)
fixture_arguments = {
  'include_directories': [root_inc, include_directories('../client')],
  'dependencies': [admin_dep.partial_dependency(compile_args: true, includes: true), check_dep],
}
window_fixture = static_library('window-fixture', 'window-fixture.c', kwargs: fixture_arguments)
acting_fixture = static_library('acting-fixture', 'acting-fixture.c', kwargs: fixture_arguments)

# The real windows, in the test's own process, on a display that nobody sees.
foreach name : ['accessibility', 'backups', 'connect', 'create', 'dependencies', 'drawer', 'events', 'glance', 'mishaps', 'outage', 'overview', 'program', 'progress', 'questions', 'session', 'table', 'window']
  test('administrator-' + name, bash,
    args: [files('with-display.sh'),
      executable('test-administrator-' + name, 'test-administrator-' + name + '.c', link_with: [window_fixture, client_fixture],
        include_directories: [root_inc, include_directories('../client')],
        dependencies: window_test_dep,
      )],
    suite: name == 'mishaps' ? ['administrator', 'slow'] : ['administrator'],
    priority: name == 'mishaps' ? 5 : 0,
    env: client_env + ['GSETTINGS_SCHEMA_DIR=' + meson.project_build_root() / 'data' / 'administrator',
                       'TEST_ANIMATIONS=' + (name == 'questions' ? '1' : '')],
    depends: [fake_cluster, cluster_bridge, admin_schemas],
    timeout: 120,
  )
endforeach

# Everything that can be done is done: to the real service, and to the demo where that takes several nodes.
foreach name, fixture : {'administrator-acting': [acting_fixture], 'administrator-application': [acting_fixture],
                         'administrator-history': [acting_fixture], 'administrator-making': [acting_fixture],
                         'administrator-properties': [], 'administrator-validation': [acting_fixture]}
  test(name, bash,
    args: files('with-service.sh'),
    env: [
      'GSETTINGS_SCHEMA_DIR=' + meson.project_build_root() / 'data' / 'administrator',
      'CLUSTER_TEMPLATE_PATH=' + meson.project_build_root() / 'data' / 'templates',
      'TEST_PROGRAM=' + executable('test-' + name, 'test-' + name + '.c', link_with: fixture,
        include_directories: root_inc, dependencies: [window_test_dep, json_glib_dep]).full_path(),
    ],
    suite: ['administrator', 'tier2'],
    depends: [admin_schemas, cluster_templates],
    timeout: 180,
  )
endforeach
foreach name : ['administrator-inspector', 'administrator-linking', 'administrator-moving', 'administrator-quorum', 'administrator-past']
  test(name, bash,
    args: [files('with-display.sh'),
      executable('test-' + name, 'test-' + name + '.c', link_with: acting_fixture, include_directories: root_inc, dependencies: window_test_dep),
      cluster_demo],
    env: ['GSETTINGS_SCHEMA_DIR=' + meson.project_build_root() / 'data' / 'administrator'],
    suite: ['administrator', 'tier2'],
    depends: admin_schemas,
    timeout: 180,
  )
endforeach

guides_test = executable('test-administrator-guides', 'test-administrator-guides.c', 'seeking-fixture.c', link_with: acting_fixture,
  include_directories: root_inc, dependencies: window_test_dep)
test('administrator-german', bash,
  args: [with_named_locale, 'bash', files('with-display.sh'), guides_test, cluster_demo, meson.project_build_root() / 'po'],
  env: ['GSETTINGS_SCHEMA_DIR=' + meson.project_build_root() / 'data' / 'administrator'],
  suite: ['administrator', 'tier2'],
  depends: admin_schemas,
  timeout: 120,
)
test('administrator-guides', bash,
  args: [files('with-display.sh'), guides_test, cluster_demo],
  env: ['GSETTINGS_SCHEMA_DIR=' + meson.project_build_root() / 'data' / 'administrator',
    'CLUSTER_TEMPLATE_PATH=' + meson.project_build_root() / 'data' / 'templates'],
  suite: ['administrator', 'tier2'],
  depends: [admin_schemas, cluster_templates],
  timeout: 240,
)

foreach name : ['clones', 'sequences', 'storage', 'warnings', 'witness']
  test('administrator-' + name, bash,
    args: [files('with-display.sh'),
      executable('test-administrator-' + name, 'test-administrator-' + name + '.c', 'seeking-fixture.c', link_with: acting_fixture,
        include_directories: root_inc, dependencies: window_test_dep),
      cluster_demo],
    env: ['GSETTINGS_SCHEMA_DIR=' + meson.project_build_root() / 'data' / 'administrator'],
    suite: name == 'sequences' ? ['administrator', 'slow'] : ['administrator', 'tier2'],
    depends: [admin_schemas, cluster_templates],
    timeout: 240,
  )
endforeach

# Each row of the table of actions, carried out: needs no display.
test('administrator-trials',
  executable('test-administrator-trials', 'test-administrator-trials.c', include_directories: root_inc, dependencies: [admin_model_dep, check_dep]),
  args: [cluster_demo, cluster_command],
  suite: 'administrator',
  timeout: 400,
)

# The base of all wizards, with one that does nothing.
test('administrator-wizard', bash,
  args: [files('with-display.sh'),
    executable('test-administrator-wizard', 'test-administrator-wizard.c', include_directories: root_inc, dependencies: window_test_dep)],
  suite: 'administrator',
  timeout: 60,
)

test('administrator-help', bash, args: files('check-help.sh'), suite: 'administrator')
test('administrator-extensions', bash,
  args: [files('with-display.sh'),
    executable('test-administrator-extensions', 'test-administrator-extensions.c', link_with: acting_fixture,
      include_directories: root_inc, dependencies: window_test_dep),
    cluster_demo, extensions],
  env: ['GSETTINGS_SCHEMA_DIR=' + meson.project_build_root() / 'data' / 'administrator'],
  suite: 'administrator',
  depends: admin_schemas,
  timeout: 180,
)
test('administrator-guests', bash,
  args: [files('with-display.sh'),
    executable('test-administrator-guests', 'test-administrator-guests.c', 'seeking-fixture.c', link_with: acting_fixture,
      include_directories: root_inc, dependencies: window_test_dep),
    cluster_demo],
  env: ['GSETTINGS_SCHEMA_DIR=' + meson.project_build_root() / 'data' / 'administrator',
    'CLUSTER_ADMIN_EXTENSION_DIR=' + meson.project_build_root() / 'plugins' / 'virtual-machine' / 'administrator'],
  suite: 'administrator',
  depends: [admin_schemas, cluster_templates, extensions],
  timeout: 240,
)
test('administrator-console',
  executable('test-administrator-console', 'test-administrator-console.c', '../../plugins/virtual-machine/administrator/vm-console.c',
    link_with: client_fixture,
    include_directories: [root_inc, include_directories('../client', '../../plugins/virtual-machine/administrator')],
    dependencies: [admin_model_dep, check_dep],
  ),
  suite: 'administrator',
  env: client_env,
  depends: fake_cluster,
  timeout: 60,
)
# On machines of the lab.
if has_service
  test('administrator-jobs', bash,
    args: [files('../lab/clients/test-administrator-jobs.sh'), meson.project_build_root()],
    depends: [admin_schemas, cluster_templates],
    suite: ['lab', 'long'],
    timeout: 900,
  )
  test('founding', bash,
    args: [files('../lab/nodes/test-founding.sh'), meson.project_build_root(),
      executable('found-cluster', 'found-cluster.c', include_directories: root_inc, dependencies: admin_model_dep)],
    suite: 'lab',
    timeout: 600,
    priority: 10,
  )
endif

test('administrator-metainfo', bash, args: [files('check-metainfo.sh'), admin_metainfo], suite: ['administrator', 'tier2'])

foreach name : ['changes', 'form', 'layout', 'timeline']
  test('administrator-' + name,
    executable('test-administrator-' + name, 'test-administrator-' + name + '.c', include_directories: root_inc, dependencies: [admin_model_dep, check_dep]),
    suite: 'administrator',
  )
endforeach

# What the extensions of our own resource types know.
test('administrator-choices',
  executable('test-administrator-choices', 'test-administrator-choices.c',
    '../../plugins/generic-application/administrator/application-command.c',
    '../../plugins/ip-address/administrator/address-subnet.c',
    include_directories: [root_inc, include_directories('../../plugins/generic-application/administrator', '../../plugins/ip-address/administrator')],
    dependencies: [cluster_admin_extension_dep, cluster_text_dep, check_dep],
  ),
  suite: 'administrator',
)

if has_service
  test('administrator-fields',
    executable('test-administrator-fields', 'test-administrator-fields.c', include_directories: root_inc, dependencies: [admin_model_dep, model_dep, check_dep]),
    suite: 'administrator',
  )
endif

# On the real service, with a vendor's modules. The sanitizers' library is not one that an outsider links to.
if has_service and get_option('test-build') and get_option('b_sanitize') == 'none'
  test('admin-extension', bash,
    args: [files('admin-extension.sh'),
      executable('extension-user', 'extension-user.c', include_directories: root_inc, dependencies: admin_dep),
      shared_module('extension-fixture', 'extension-fixture.c',
        include_directories: root_inc,
        dependencies: cluster_admin_extension_dep,
        gnu_symbol_visibility: 'hidden',
      ),
      libdir],
    suite: ['administrator', 'slow'],
    priority: 5,
    timeout: 400,
  )
endif

# Every page, drawn in each way people may have it.
test('administrator-pictures', bash,
  args: [files('pictures.sh'),
    executable('test-administrator-pictures', 'test-administrator-pictures.c', link_with: acting_fixture,
      include_directories: root_inc, dependencies: window_test_dep),
    meson.current_build_dir() / 'pictures'],
  env: ['GSETTINGS_SCHEMA_DIR=' + meson.project_build_root() / 'data' / 'administrator'],
  suite: ['administrator', 'slow'],
  priority: 5,
  depends: [admin_schemas, cluster_demo],
  timeout: 300,
)

# The program as a whole, by what a screen reader sees and by keys.
test('administrator-use', bash,
  args: [files('use-administrator.sh'), administrator, cluster_command],
  env: ['GSETTINGS_SCHEMA_DIR=' + meson.project_build_root() / 'data' / 'administrator'],
  suite: ['administrator', 'slow'],
  priority: 5,
  depends: [admin_schemas, cluster_demo],
  timeout: 240,
)

if has_service
  test('administrator-restic', find_program('test-administrator-restic.sh'), args: meson.project_build_root(),
    depends: admin_schemas, suite: 'lab', timeout: 400)
endif
