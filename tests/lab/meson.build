# SPDX-License-Identifier: GPL-2.0-or-later
# Booted machines wait most of the time: these run first, beside each other, and what needs a processor after them.
foreach cgroups : ['hybrid', 'unified']
  test('lab-' + cgroups, bash, args: [files('test-lab.sh'), cgroups], suite: 'lab', timeout: 300, priority: 10)
  test('service-' + cgroups, bash, args: [files('test-service.sh'), cgroups, meson.project_build_root()], suite: 'lab',
    timeout: 600, priority: 10)
endforeach
test('install-packages', bash, args: files('test-install-packages.sh'), suite: 'lab', timeout: 120, priority: 10)
test('access', bash, args: [files('test-access.sh'), meson.project_build_root()], suite: 'lab', timeout: 300, priority: 10)
test('setup', bash, args: [files('test-setup.sh'), meson.project_build_root()], suite: 'lab', timeout: 600, priority: 10)
test('fence-agents', bash, args: [files('test-fence-agents.sh'), meson.project_build_root()], suite: 'lab', timeout: 300, priority: 10)
test('unit-stops', bash, args: [files('test-unit-stops.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 600)
test('units', bash, args: [files('test-units.sh'), meson.project_build_root()], suite: 'lab', timeout: 600, priority: 10)
test('demo-group', bash, args: [files('test-demo-group.sh'), meson.project_build_root()], suite: 'lab', timeout: 300, priority: 10)
test('applications', bash, args: [files('test-applications.sh'), meson.project_build_root()], suite: 'lab', timeout: 600, priority: 10)
test('application-container', bash, args: [files('test-one-application.sh'), meson.project_build_root()], suite: 'lab', timeout: 600, priority: 10)
foreach name : ['generic-templates', 'lost-storage', 'guest-capacity', 'guest-definition', 'guest-health', 'guest-state', 'checkpoints', 'upgrade-checkpoints', 'upgrade-guests']
  test(name, bash, args: [files('test-' + name + '.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 900)
endforeach
foreach name : ['virtual-machine', 'redis-replicated']
  test(name, bash, args: [files('test-' + name + '.sh'), meson.project_build_root()], suite: 'lab', timeout: 900, priority: 10)
endforeach
test('guest-waits', bash, args: [files('test-guest-waits.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 1200)
test('guest-blind-spots', bash, args: [files('test-guest-blind-spots.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 1200)
real_guest = [files('test-real-guest.sh'), meson.project_build_root()]
test('real-guest', bash, args: real_guest, suite: ['lab', 'long'], timeout: 2400)
test('real-guest-debian-13', bash, args: [real_guest, 'trixie'], suite: ['lab', 'long'], timeout: 2400)
test('from-pacemaker', bash, args: [files('test-from-pacemaker.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 900)
test('migration-transports', bash, args: [files('test-migration-transports.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 900)
test('office-servers', bash, args: [files('test-office-servers.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 600)
test('cluster', bash, args: [files('test-cluster.sh'), meson.project_build_root()], suite: ['lab', 'tier1'], timeout: 600, priority: 20)
foreach name : ['readme', 'postgresql-replicated', 'postgresql-unfenced']
  test(name, bash, args: [files('test-' + name + '.sh'), meson.project_build_root()], suite: ['lab', 'tier1'], timeout: 900, priority: 10)
endforeach
# These guard data.
foreach name : ['guest-disks', 'live-migration', 'postgresql-by-hand']
  test(name, bash, args: [files('test-' + name + '.sh'), meson.project_build_root()], suite: ['lab', 'tier2'], timeout: 1500, priority: 20)
endforeach
foreach name : ['redis-by-hand', 'database-exposure', 'postgresql-access-rules', 'postgresql-recovery', 'postgresql-site', 'postgresql-kept', 'postgresql-backup', 'postgresql-logical', 'databases-alike', 'postgresql-catch-up', 'postgresql-switchover', 'redis-script', 'postgresql-major', 'database-packages', 'reports', 'hidden-faults', 'reviews', 'drift', 'update-load']
  test(name, bash, args: [files('test-' + name + '.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 1500)
endforeach
# These download packages.
test('postgresql-logical-newer', bash, args: [files('test-postgresql-logical.sh'), meson.project_build_root(), '--newer'], suite: ['lab', 'long'], timeout: 1900)
foreach name : ['cloud-image', 'patroni-takeover', 'postgresql-takeover']
  test(name, bash, args: [files('test-' + name + '.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 1900)
endforeach
foreach name : ['redis', 'valkey']
  test(name + '-takeover', bash, args: [files('test-redis-takeover.sh'), meson.project_build_root(), name], suite: ['lab', 'long'], timeout: 1900)
endforeach
test('ways', bash, args: [files('test-ways.sh'), meson.project_build_root()], suite: ['lab', 'tier2'], timeout: 900, priority: 10)
test('probes', bash, args: [files('test-probes.sh'), meson.project_build_root()], suite: 'lab', timeout: 600, priority: 10)
foreach name : ['hand-back', 'guest-places']
  test(name, bash, args: [files('test-' + name + '.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 900)
endforeach
test('site', bash, args: [files('test-site.sh'), meson.project_build_root()], suite: 'lab', timeout: 600, priority: 10)
test('site-outages', bash, args: [files('test-site-outages.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 900)
test('group-dependencies', bash, args: [files('test-group-dependencies.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 600)
test('connectivity', bash, args: [files('test-connectivity.sh'), meson.project_build_root()], suite: 'lab', timeout: 600, priority: 10)
test('outside', bash, args: [files('test-outside.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 900)
test('without-fencing', bash, args: [files('test-without-fencing.sh'), meson.project_build_root()], suite: ['lab', 'tier1'], timeout: 600)
test('without-quorum', bash, args: [files('test-without-quorum.sh'), meson.project_build_root()], suite: ['lab', 'tier2'], timeout: 600)
test('clones', bash, args: [files('test-clones.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 600)
test('fencing', bash, args: [files('test-fencing.sh'), meson.project_build_root()], suite: ['lab', 'tier1'], timeout: 600, priority: 20)
test('stop-failure', bash, args: [files('test-stop-failure.sh'), meson.project_build_root()], suite: 'lab', timeout: 600)
test('drill', bash, args: [files('test-drill.sh'), meson.project_build_root()], suite: 'lab', timeout: 600, priority: 10)
test('drill-faults', bash, args: [files('test-drill-faults.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 1500)
test('operating-system', bash, args: [files('test-operating-system.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 900)
test('service-check', bash, args: [files('test-service-check.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 600)
test('evidence', bash, args: [files('test-evidence.sh'), meson.project_build_root()], suite: 'lab', timeout: 600)
test('wedged-corosync', bash, args: [files('test-wedged-corosync.sh'), meson.project_build_root()], suite: 'lab', timeout: 300, priority: 10)
test('watchdogs', bash, args: [files('test-watchdog.sh'), meson.project_build_root()], suite: ['lab', 'tier1'], timeout: 600, priority: 10)
test('watchdog-drill', bash, args: [files('test-watchdog.sh'), meson.project_build_root(), '--drill'], suite: ['lab', 'long'], timeout: 600)
test('detection', bash, args: [files('test-detection.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 600, is_parallel: false)
test('cloud', bash, args: [files('test-cloud.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 600)
test('late-message', bash, args: [files('test-late-message.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 300, is_parallel: false)
test('detection-load', bash, args: [files('test-detection-load.sh'), meson.project_build_root(), '30'], suite: ['lab', 'long'], timeout: 2400,
  is_parallel: false)
test('upgrade', bash, args: [files('test-upgrade.sh'), meson.project_build_root()], suite: 'lab', timeout: 600, priority: 10)
test('upgrade-postgresql', bash, args: [files('test-upgrade-postgresql.sh'), meson.project_build_root()], suite: 'lab', timeout: 900, priority: 10)
test('upgrade-site', bash, args: [files('test-upgrade-site.sh'), meson.project_build_root()], suite: 'lab', timeout: 900, priority: 10)
test('own-servers', bash, args: [files('test-own-servers.sh'), meson.project_build_root()], suite: 'lab', timeout: 900)
test('upgrade-newest', bash, args: [files('test-upgrade-newest.sh'), meson.project_build_root()], suite: ['lab', 'tier2'], timeout: 900, priority: 10)
test('update', bash, args: [files('test-update.sh'), meson.project_build_root()], suite: 'lab', timeout: 600, priority: 10)
test('update-apt', bash, args: [files('test-update-apt.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 900)
test('update-faults', bash, args: [files('test-update-faults.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 1200)
foreach name : ['adopt-command', 'adopt-guests']
  test(name, bash, args: [files('test-' + name + '.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 900)
endforeach
test('observation', bash, args: [files('test-observation.sh'), meson.project_build_root()], suite: 'lab', timeout: 900, priority: 10)
test('durability', bash, args: [files('test-durability.sh'), meson.project_build_root()], suite: 'lab', timeout: 900)
test('witness', bash, args: [files('test-witness.sh'), meson.project_build_root()], suite: 'lab', timeout: 600, priority: 10)
test('witness-server', bash, args: [files('test-witness-server.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 900)
# The most important steps of these long tests.
foreach name : ['guest-capacity', 'postgresql-recovery', 'update-faults', 'witness-server']
  test(name + '-short', bash, args: [files('test-' + name + '.sh'), meson.project_build_root(), '--short'],
    suite: name == 'witness-server' ? ['lab', 'tier1'] : 'lab', timeout: 600, priority: 10)
endforeach
test('cron-jobs', bash, args: [files('test-cron-jobs.sh'), meson.project_build_root()], suite: 'lab', timeout: 1200)
test('scheduled-jobs', bash, args: [files('test-scheduled-jobs.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 1200)
test('guest-ceph', bash, args: [files('test-guest-ceph.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 2400)
test('adoption', bash, args: [files('test-adoption.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 3600)
test('whole-application', bash, args: [files('test-whole-application.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 3600)
test('remote', bash, args: [files('test-remote.sh'), meson.project_build_root()], suite: 'lab', timeout: 600, priority: 10)
test('quorum', bash, args: [files('test-quorum.sh'), meson.project_build_root()], suite: ['lab', 'tier1'], timeout: 600, priority: 20)
test('replace-node', bash, args: [files('test-replace-node.sh'), meson.project_build_root()], suite: 'lab', timeout: 600, priority: 10)
test('qdevice', bash, args: [files('test-qdevice.sh'), meson.project_build_root()], suite: 'lab', timeout: 300, priority: 10)
wrong_clock = shared_module('wrong-clock', 'wrong-clock.c', include_directories: root_inc)
test('bad-nodes', bash, args: [files('test-bad-nodes.sh'), meson.project_build_root()], depends: wrong_clock, suite: 'lab', timeout: 400, priority: 10)
test('healing', bash, args: [files('test-healing.sh'), meson.project_build_root()], depends: falsify_database, suite: 'lab', timeout: 300, priority: 10)
foreach name : ['restored-site', 'restored-pair']
  test(name, bash, args: [files('test-' + name + '.sh'), meson.project_build_root()], suite: 'lab', timeout: 900)
endforeach
getting_started = [files('test-getting-started.sh'), meson.project_build_root()]
test('getting-started', bash, args: [getting_started, '3'], suite: 'lab', timeout: 600, priority: 10)
test('getting-started-two-nodes', bash, args: [getting_started, '2'], suite: ['lab', 'long'], timeout: 600)
test('getting-started-witness', bash, args: [files('test-getting-started-witness.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 600)
test('stateful', bash, args: [files('test-stateful.sh'), meson.project_build_root()], suite: 'lab', timeout: 600, priority: 10)
foreach agent : ['redis', 'galera', 'drbd']
  test('agent-' + agent, bash, args: [files('test-agent-' + agent + '.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 900)
endforeach
foreach agent : ['pgsql', 'pgsqlms']
  test('agent-' + agent, bash, args: [files('test-agent-postgresql.sh'), meson.project_build_root(), agent], suite: ['lab', 'long'], timeout: 900)
endforeach
