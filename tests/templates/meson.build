# SPDX-License-Identifier: GPL-2.0-or-later
template_env = ['CLUSTER_TEMPLATE_PATH=' + meson.project_build_root() / 'data' / 'templates']

test('template-file', executable('test-template-file', 'test-template-file.c', include_directories: root_inc, dependencies: [cluster_template_dep, check_dep]),
  suite: 'templates')
test('template-shipped', executable('test-template-shipped', 'test-template-shipped.c', include_directories: root_inc,
  dependencies: [cluster_template_dep, check_dep, gmodule_dep, monitor_dep]), suite: 'templates', depends: [modules, cluster_templates], env: template_env, timeout: 60)
test('template-road', bash, args: files('road-templates.sh'), suite: 'templates', depends: [modules, cluster_templates, cluster_command], env: template_env,
  timeout: 180)
