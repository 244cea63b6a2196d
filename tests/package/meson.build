# SPDX-License-Identifier: GPL-2.0-or-later
# The first four share one build of the packages (build-once.sh). It takes minutes, so they start after the other labs.
test('package-contents', bash, args: [files('test-package-contents.sh'), meson.project_build_root(), meson.project_version()],
  suite: ['package', 'lab', 'tier2'], timeout: 1200)
test('package-lifecycle', bash, args: [files('test-package-lifecycle.sh'), meson.project_build_root()],
  suite: ['package', 'lab', 'tier2'], timeout: 1200, priority: 5)
test('self-upgrade', bash, args: [files('test-self-upgrade.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 1800)
test('release-upgrade', bash, args: [files('test-release-upgrade.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 3000)
test('apt-repository', bash, args: files('test-apt-repository.sh'), suite: ['house', 'tier2'], timeout: 120)
test('upgrade-gate', bash, args: [files('test-upgrade-gate.sh'), resource_monitor, meson.project_version()], suite: 'house')
test('package-names', bash, args: files('test-package-names.sh'), suite: 'house')
test('ansible', bash, args: [files('test-ansible.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 1200)
test('ansible-syntax', bash, args: files('test-ansible-syntax.sh'), suite: ['house', 'tier2'], timeout: 60)
# These download Debian or build with optimization.
test('package-minimal', bash, args: [files('test-package-minimal.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 2400)
test('readme-debian-13', bash, args: [files('test-readme-debian-13.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 2400)
test('distribution-upgrade', bash, args: [files('test-distribution-upgrade.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 3600)
test('package-clone', bash, args: files('test-package-clone.sh'), suite: 'long', timeout: 2400)
# It runs the quick tests, which use every core.
test('debian-13', bash, args: files('test-debian-13.sh'), suite: 'long', timeout: 7200, is_parallel: false)
