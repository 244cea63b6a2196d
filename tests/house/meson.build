# SPDX-License-Identifier: GPL-2.0-or-later
test('checks', python3, args: files('test-checks.py'), suite: 'house', timeout: 60)
test('house-calls', python3, args: files('test-calls.py'), suite: 'house', timeout: 60)
test('owners', python3, args: files('test-owners.py'), suite: 'house')
test('summary', python3, args: files('test-summary.py'), suite: 'house')
foreach check : ['access-keys', 'contract', 'files', 'includes', 'links', 'messages', 'owners', 'potfiles', 'reference', 'spawns', 'translations', 'type-names']
  test('check-' + check, python3, args: [files('check-' + check + '.py'), meson.project_source_root()], suite: 'house')
endforeach
if get_option('b_sanitize') == 'none' and not get_option('b_coverage')
  test('check-calls', python3,
    args: [files('check-calls.py'), meson.project_source_root(), meson.project_build_root()], suite: 'house')
  test('check-statics', python3, args: [files('check-statics.py'), meson.project_build_root()], suite: 'house')
endif
test('check-template-tests', python3,
  args: [files('check-template-tests.py'), meson.project_source_root(), meson.project_build_root()], suite: 'house')
test('template-tests', python3, args: files('test-template-tests.py'), suite: 'house')
test('check-data', bash, args: [files('check-data.sh'), meson.project_build_root(), meson.project_source_root()],
  suite: 'house')
test('polkit-rules', python3,
  args: [files('test-polkit-rules.py'), meson.project_build_root(), meson.project_source_root()], suite: 'house')
