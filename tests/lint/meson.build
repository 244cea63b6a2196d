# SPDX-License-Identifier: GPL-2.0-or-later
# In parts, so that clang-tidy uses every core.
foreach part : ['1', '2', '3', '4']
  test('lint-' + part, python3, args: [files('lint.py'), '--build', meson.project_build_root(), '--part', part + '/4'],
    workdir: meson.project_source_root(), suite: 'lint', timeout: 300)
endforeach
test('lint-selection', python3, args: files('test-lint.py'), suite: 'lint', timeout: 60)
