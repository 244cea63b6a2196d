# SPDX-License-Identifier: GPL-2.0-or-later
test('manual-output', python3, args: files('test-manual-output.py'), suite: 'manual', depends: [cluster_demo, cluster_command], timeout: 60)
test('manual-rights', python3, args: files('test-rights.py'), suite: 'manual')

# The manual lists every built-in type, so all modules must be built.
if libvirt_dep.found()
  generated_pages = executable('test-generated-pages', 'test-generated-pages.c',
    include_directories: root_inc,
    dependencies: [cli_dep, cluster_protocol_dep, cluster_text_dep, engine_dep, gmodule_dep, monitor_dep],
  )
  page_arguments = [meson.project_source_root() / 'docs']
  foreach module : modules
    page_arguments += fs.parent(module.full_path()) / module.name() + '.type'
  endforeach
  test('generated-pages', generated_pages, args: page_arguments, suite: 'manual', depends: modules)
  run_target('write-settings-page', command: [generated_pages, '--write', page_arguments], depends: modules)
endif
