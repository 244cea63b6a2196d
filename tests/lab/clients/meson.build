# SPDX-License-Identifier: GPL-2.0-or-later
test('access', bash, args: [files('test-access.sh'), meson.project_build_root()], suite: 'lab', timeout: 300, priority: 10)
test('from-pacemaker', bash, args: [files('test-from-pacemaker.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 900)
test('reports', bash, args: [files('test-reports.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 1500)
test('remote', bash, args: [files('test-remote.sh'), meson.project_build_root()], suite: 'lab', timeout: 600, priority: 10)
