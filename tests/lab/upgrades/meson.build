# SPDX-License-Identifier: GPL-2.0-or-later
foreach name : ['upgrade-checkpoints', 'upgrade-guests']
  test(name, bash, args: [files('test-' + name + '.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 900)
endforeach
test('update-load', bash, args: [files('test-update-load.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 1500)
test('upgrade', bash, args: [files('test-upgrade.sh'), meson.project_build_root()], suite: 'lab', timeout: 600, priority: 10)
test('upgrade-postgresql', bash, args: [files('test-upgrade-postgresql.sh'), meson.project_build_root()], suite: 'lab', timeout: 900, priority: 10)
test('upgrade-site', bash, args: [files('test-upgrade-site.sh'), meson.project_build_root()], suite: 'lab', timeout: 900, priority: 10)
test('upgrade-newest', bash, args: [files('test-upgrade-newest.sh'), meson.project_build_root()], suite: ['lab', 'tier2'], timeout: 900, priority: 10)
test('update', bash, args: [files('test-update.sh'), meson.project_build_root()], suite: 'lab', timeout: 600, priority: 10)
test('update-apt', bash, args: [files('test-update-apt.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 900)
test('update-faults', bash, args: [files('test-update-faults.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 1200)
# The most important steps of these long tests.
test('update-faults-short', bash, args: [files('test-update-faults.sh'), meson.project_build_root(), '--short'],
  suite: 'lab', timeout: 600, priority: 10)
