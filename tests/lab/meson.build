# SPDX-License-Identifier: GPL-2.0-or-later
# Booted machines wait most of the time: these run first, beside each other, and what needs a processor after them.
foreach cgroups : ['hybrid', 'unified']
  test('lab-' + cgroups, bash, args: [files('test-lab.sh'), cgroups], suite: 'lab', timeout: 300, priority: 10)
  test('service-' + cgroups, bash, args: [files('services/test-service.sh'), cgroups, meson.project_build_root()], suite: 'lab',
    timeout: 600, priority: 10)
endforeach
test('install-packages', bash, args: files('test-install-packages.sh'), suite: 'lab', timeout: 120, priority: 10)
wrong_clock = shared_module('wrong-clock', 'wrong-clock.c', include_directories: root_inc)
# Labs compile their own, with their factor.
shared_module('slow-clock', 'slow-clock.c')
foreach subject : ['clients', 'databases', 'guests', 'nodes', 'recovery', 'services', 'upgrades']
  subdir(subject)
endforeach
