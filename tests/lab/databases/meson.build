# SPDX-License-Identifier: GPL-2.0-or-later
test('redis-replicated', bash, args: [files('test-redis-replicated.sh'), meson.project_build_root()], suite: 'lab', timeout: 900, priority: 10)
foreach name : ['readme', 'postgresql-replicated', 'postgresql-unfenced']
  test(name, bash, args: [files('test-' + name + '.sh'), meson.project_build_root()], suite: ['lab', 'tier1'], timeout: 900, priority: 10)
endforeach
# These guard data.
test('postgresql-by-hand', bash, args: [files('test-postgresql-by-hand.sh'), meson.project_build_root()], suite: ['lab', 'tier2'], timeout: 1500, priority: 20)
foreach name : ['redis-by-hand', 'database-exposure', 'postgresql-access-rules', 'postgresql-recovery', 'postgresql-site', 'postgresql-kept', 'postgresql-backup', 'postgresql-logical', 'databases-alike', 'postgresql-catch-up', 'postgresql-switchover', 'redis-script', 'postgresql-major', 'database-packages']
  test(name, bash, args: [files('test-' + name + '.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 1500)
endforeach
# These download packages.
test('postgresql-logical-newer', bash, args: [files('test-postgresql-logical.sh'), meson.project_build_root(), '--newer'], suite: ['lab', 'long'], timeout: 1900)
foreach name : ['patroni-takeover', 'postgresql-takeover']
  test(name, bash, args: [files('test-' + name + '.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 1900)
endforeach
foreach name : ['redis', 'valkey']
  test(name + '-takeover', bash, args: [files('test-redis-takeover.sh'), meson.project_build_root(), name], suite: ['lab', 'long'], timeout: 1900)
endforeach
# The most important steps of these long tests.
test('postgresql-recovery-short', bash, args: [files('test-postgresql-recovery.sh'), meson.project_build_root(), '--short'],
  suite: 'lab', timeout: 600, priority: 10)
test('stateful', bash, args: [files('test-stateful.sh'), meson.project_build_root()], suite: 'lab', timeout: 600, priority: 10)
foreach agent : ['redis', 'galera', 'drbd']
  test('agent-' + agent, bash, args: [files('test-agent-' + agent + '.sh'), meson.project_build_root()], suite: ['lab', 'long'], timeout: 900)
endforeach
foreach agent : ['pgsql', 'pgsqlms']
  test('agent-' + agent, bash, args: [files('test-agent-postgresql.sh'), meson.project_build_root(), agent], suite: ['lab', 'long'], timeout: 900)
endforeach
