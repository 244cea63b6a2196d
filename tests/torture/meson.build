# SPDX-License-Identifier: GPL-2.0-or-later
test('torture-checker', python3, args: ['-B', files('test-checker.py')], suite: 'torture')
test('torture', bash, args: [files('test-torture.sh'), meson.project_build_root()], suite: ['lab', 'tier1'], timeout: 400, priority: 10)
test('torture-commits', python3, args: ['-B', files('test-commits.py')], suite: 'torture')
test('torture-database', bash, args: [files('test-torture.sh'), meson.project_build_root(), '--database'], suite: ['lab', 'long'], timeout: 1200)
test('torture-operator', bash, args: [files('test-torture.sh'), meson.project_build_root(), '--operator'], suite: ['lab', 'long'], timeout: 1200)
test('torture-witness', bash, args: [files('test-torture.sh'), meson.project_build_root(), '--witness'], suite: ['lab', 'long'], timeout: 1200)
foreach mode : ['unfenced', 'two-nodes']
  test('torture-' + mode, bash, args: [files('test-torture.sh'), meson.project_build_root(), '--' + mode], suite: ['lab', 'long'], timeout: 1200)
endforeach
test('torture-guest-checker', python3, args: ['-B', files('test-guest-checker.py')], suite: 'torture')
test('torture-guests', bash, args: [files('test-torture.sh'), meson.project_build_root(), '--guests'], suite: ['lab', 'long'], timeout: 1500)
