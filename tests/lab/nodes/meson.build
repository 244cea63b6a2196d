# SPDX-License-Identifier: GPL-2.0-or-later
test('setup', bash, args: [files('test-setup.sh'), meson.project_build_root()], suite: 'lab', timeout: 600, priority: 10)
test('fence-agents', bash, args: [files('test-fence-agents.sh'), meson.project_build_root()], suite: 'lab', timeout: 300, priority: 10)
test('cluster', bash, args: [files('test-cluster.sh'), meson.project_build_root()], suite: ['lab', 'tier1'], timeout: 600, priority: 20)
test('cloud-image', bash, args: [files('test-cloud-image.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 1900)
test('without-fencing', bash, args: [files('test-without-fencing.sh'), meson.project_build_root()], suite: ['lab', 'tier1'], timeout: 600)
test('without-quorum', bash, args: [files('test-without-quorum.sh'), meson.project_build_root()], suite: ['lab', 'tier2'], timeout: 600)
test('fencing', bash, args: [files('test-fencing.sh'), meson.project_build_root()], suite: ['lab', 'tier1'], timeout: 600, priority: 20)
test('wedged-corosync', bash, args: [files('test-wedged-corosync.sh'), meson.project_build_root()], suite: 'lab', timeout: 300, priority: 10)
test('watchdogs', bash, args: [files('test-watchdog.sh'), meson.project_build_root()], suite: ['lab', 'tier1'], timeout: 600, priority: 10)
test('watchdog-drill', bash, args: [files('test-watchdog.sh'), meson.project_build_root(), '--drill'], suite: ['lab', 'long'], timeout: 600)
test('detection', bash, args: [files('test-detection.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 600, is_parallel: false)
test('cloud', bash, args: [files('test-cloud.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 600)
test('late-message', bash, args: [files('test-late-message.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 300, is_parallel: false)
test('detection-load', bash, args: [files('test-detection-load.sh'), meson.project_build_root(), '30'], suite: ['lab', 'long'], timeout: 2400,
  is_parallel: false)
test('witness', bash, args: [files('test-witness.sh'), meson.project_build_root()], suite: 'lab', timeout: 600, priority: 10)
test('witness-server', bash, args: [files('test-witness-server.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 900)
# The most important steps of these long tests.
test('witness-server-short', bash, args: [files('test-witness-server.sh'), meson.project_build_root(), '--short'],
  suite: ['lab', 'tier1'], timeout: 600, priority: 10)
test('quorum', bash, args: [files('test-quorum.sh'), meson.project_build_root()], suite: ['lab', 'tier1'], timeout: 600, priority: 20)
test('replace-node', bash, args: [files('test-replace-node.sh'), meson.project_build_root()], suite: 'lab', timeout: 600, priority: 10)
test('qdevice', bash, args: [files('test-qdevice.sh'), meson.project_build_root()], suite: 'lab', timeout: 300, priority: 10)
test('bad-nodes', bash, args: [files('test-bad-nodes.sh'), meson.project_build_root()], depends: wrong_clock, suite: 'lab', timeout: 400, priority: 10)
test('healing', bash, args: [files('test-healing.sh'), meson.project_build_root()], depends: falsify_database, suite: 'lab', timeout: 300, priority: 10)
foreach name : ['restored-site', 'restored-pair']
  test(name, bash, args: [files('test-' + name + '.sh'), meson.project_build_root()], suite: 'lab', timeout: 900)
endforeach
getting_started = [files('test-getting-started.sh'), meson.project_build_root()]
test('getting-started', bash, args: [getting_started, '3'], suite: 'lab', timeout: 600, priority: 10)
test('getting-started-two-nodes', bash, args: [getting_started, '2'], suite: ['lab', 'long'], timeout: 600)
test('getting-started-witness', bash, args: [files('test-getting-started-witness.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 600)
