# SPDX-License-Identifier: GPL-2.0-or-later
test('lost-storage', bash, args: [files('test-lost-storage.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 900)
foreach name : ['hidden-faults', 'reviews']
  test(name, bash, args: [files('test-' + name + '.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 1500)
endforeach
test('probes', bash, args: [files('test-probes.sh'), meson.project_build_root()], suite: 'lab', timeout: 600, priority: 10)
test('site', bash, args: [files('test-site.sh'), meson.project_build_root()], suite: 'lab', timeout: 600, priority: 10)
test('site-outages', bash, args: [files('test-site-outages.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 900)
test('group-dependencies', bash, args: [files('test-group-dependencies.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 600)
test('connectivity', bash, args: [files('test-connectivity.sh'), meson.project_build_root()], suite: 'lab', timeout: 600, priority: 10)
test('outside', bash, args: [files('test-outside.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 900)
test('clones', bash, args: [files('test-clones.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 600)
test('stop-failure', bash, args: [files('test-stop-failure.sh'), meson.project_build_root()], suite: 'lab', timeout: 600)
test('drill', bash, args: [files('test-drill.sh'), meson.project_build_root()], suite: 'lab', timeout: 600, priority: 10)
test('drill-faults', bash, args: [files('test-drill-faults.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 1500)
test('operating-system', bash, args: [files('test-operating-system.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 900)
test('evidence', bash, args: [files('test-evidence.sh'), meson.project_build_root()], suite: 'lab', timeout: 600)
