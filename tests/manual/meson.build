# SPDX-License-Identifier: GPL-2.0-or-later
test('manual-output', python3, args: files('test-manual-output.py'), suite: 'manual', depends: [cluster_demo, cluster_command], timeout: 60)
test('manual-rights', python3, args: files('test-rights.py'), suite: 'manual')

# The page lists every built-in type, so all modules must be built.
if libvirt_dep.found()
  settings_page = executable('test-settings-page', 'test-settings-page.c',
    include_directories: root_inc,
    dependencies: [cluster_protocol_dep, cluster_text_dep, gmodule_dep, monitor_dep],
  )
  settings_arguments = [meson.project_source_root() / 'docs' / 'settings.md']
  foreach module : modules
    settings_arguments += fs.parent(module.full_path()) / module.name() + '.type'
  endforeach
  test('settings-page', settings_page, args: settings_arguments, suite: 'manual', depends: modules)
  run_target('write-settings-page', command: [settings_page, '--write', settings_arguments], depends: modules)
endif
