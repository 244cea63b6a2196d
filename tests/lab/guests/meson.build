# SPDX-License-Identifier: GPL-2.0-or-later
foreach name : ['guest-capacity', 'guest-definition', 'guest-health', 'guest-state']
  test(name, bash, args: [files('test-' + name + '.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 900)
endforeach
test('virtual-machine', bash, args: [files('test-virtual-machine.sh'), meson.project_build_root()], suite: 'lab', timeout: 900, priority: 10)
test('guest-waits', bash, args: [files('test-guest-waits.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 1200)
test('guest-blind-spots', bash, args: [files('test-guest-blind-spots.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 1200)
real_guest = [files('test-real-guest.sh'), meson.project_build_root()]
test('real-guest', bash, args: real_guest, suite: ['lab', 'long'], timeout: 2400)
test('real-guest-debian-13', bash, args: [real_guest, 'trixie'], suite: ['lab', 'long'], timeout: 2400)
test('migration-transports', bash, args: [files('test-migration-transports.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 900)
# These guard data.
foreach name : ['guest-disks', 'live-migration']
  test(name, bash, args: [files('test-' + name + '.sh'), meson.project_build_root()], suite: ['lab', 'tier2'], timeout: 1500, priority: 20)
endforeach
test('guest-places', bash, args: [files('test-guest-places.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 900)
test('adopt-guests', bash, args: [files('test-adopt-guests.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 900)
# The most important steps of these long tests.
test('guest-capacity-short', bash, args: [files('test-guest-capacity.sh'), meson.project_build_root(), '--short'],
  suite: 'lab', timeout: 600, priority: 10)
test('guest-ceph', bash, args: [files('test-guest-ceph.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 2400)
