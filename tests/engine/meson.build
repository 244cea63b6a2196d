# SPDX-License-Identifier: GPL-2.0-or-later
# one or several nodes in one process
team_dep = declare_dependency(
  link_with: static_library('team-test', files(
    'order-rules.c',
    'team-calls.c',
    'team-check.c',
    'team-clones.c',
    'team-deadlines.c',
    'team-fence.c',
    'team-guest.c',
    'team-health.c',
    'team-hypervisor.c',
    'team-links.c',
    'team-log.c',
    'team-monitor.c',
    'team-nodes.c',
    'team-probe.c',
    'team-problems.c',
    'team-queue.c',
    'team-roles.c',
    'team-room.c',
    'team-single.c',
    'team-watchdog.c',
    'team.c',
  ), include_directories: root_inc, dependencies: [loop_dep, check_dep]),
  include_directories: include_directories('.'),
  dependencies: [loop_dep, check_dep],
)

foreach name : ['application', 'calls', 'explain', 'failure', 'jobs', 'mounts', 'order', 'pipeline', 'plan', 'scale', 'start', 'time']
  test('engine-' + name, executable('test-engine-' + name, 'test-engine-' + name + '.c', include_directories: root_inc, dependencies: team_dep),
    suite: 'engine')
endforeach

simulate_engine = executable('simulate-engine', 'simulate-engine.c', 'simulation.c', 'story.c', 'team-rules.c', include_directories: root_inc, dependencies: team_dep)
test('simulate-engine', simulate_engine, env: ['CLUSTER_SIMULATION_SEEDS=200'], suite: ['engine', 'simulation'], timeout: 120)

foreach name : ['barred', 'conditions', 'definitions', 'failover', 'fencing', 'gathering', 'lies', 'listening', 'maintenance', 'members', 'moves', 'node-loss', 'placement', 'probe', 'probe-summary', 'stray-record', 'proof', 'quorum', 'remains', 'reports', 'reviews', 'self-fencing', 'team-explain', 'weights']
  test('engine-' + name, executable('test-engine-' + name, 'test-engine-' + name + '.c', include_directories: root_inc, dependencies: team_dep),
    suite: name == 'failover' ? ['engine', 'slow'] : ['engine'], timeout: name == 'failover' ? 120 : 30) # it simulates days
endforeach

foreach name : ['abandon', 'capacity', 'cost', 'crowded', 'conflicts', 'depend', 'depend-clones', 'fitness', 'freeze', 'guards', 'inspection', 'layouts', 'live-moves', 'pair', 'priority', 'ties', 'unfenced']
  test('engine-' + name, executable('test-engine-' + name, 'test-engine-' + name + '.c', include_directories: root_inc, dependencies: team_dep),
    suite: 'engine')
endforeach

test('engine-readiness', executable('test-engine-readiness', 'test-engine-readiness.c', 'isolation-fixture.c', include_directories: root_inc,
  dependencies: team_dep), suite: 'engine')
test('engine-isolation', executable('test-engine-isolation', 'test-engine-isolation.c', 'isolation-fixture.c', include_directories: root_inc,
  dependencies: team_dep), env: ['CK_TIMEOUT_MULTIPLIER=5'], suite: 'engine', timeout: 120)
stand_in = executable('test-engine-stand-in', 'test-engine-stand-in.c', 'isolation-fixture.c', include_directories: root_inc, dependencies: team_dep)
test('engine-stand-in', stand_in, env: ['CK_TIMEOUT_MULTIPLIER=10'], suite: 'engine', timeout: 120)
test('engine-stand-in-long', stand_in, env: ['CLUSTER_SIMULATION_SEEDS=300', 'CK_TIMEOUT_MULTIPLIER=100'], suite: ['simulation', 'long'], timeout: 1200)

tied_primaries = executable('test-engine-tied-primaries', 'test-engine-tied-primaries.c', include_directories: root_inc, dependencies: team_dep)
test('engine-tied-primaries', tied_primaries, suite: ['engine', 'slow'], timeout: 300)
test('engine-tied-primaries-long', tied_primaries, env: ['CLUSTER_SIMULATION_SEEDS=250', 'CK_TIMEOUT_MULTIPLIER=20'],
  suite: ['simulation', 'long'], timeout: 1200)

foreach name : ['engine-update', 'engine-small-update', 'engine-quiet']
  test(name, executable('test-' + name, 'test-' + name + '.c', 'update-fixture.c', include_directories: root_inc, dependencies: team_dep),
    env: ['CK_TIMEOUT_MULTIPLIER=5'], suite: name == 'engine-update' ? ['engine', 'slow'] : 'engine', timeout: 300)
endforeach

test('engine-fence-turns', executable('test-engine-fence-turns', 'test-engine-fence-turns.c', include_directories: root_inc, dependencies: team_dep),
  env: ['CK_TIMEOUT_MULTIPLIER=5'], suite: 'engine', timeout: 120)

test('engine-clone-rules', executable('test-engine-clone-rules', 'test-engine-clone-rules.c', include_directories: root_inc, dependencies: team_dep),
  suite: 'engine')

test('engine-attributes', executable('test-engine-attributes', 'test-engine-attributes.c', include_directories: root_inc, dependencies: team_dep),
  suite: 'engine')

test('engine-protection', executable('test-engine-protection', 'test-engine-protection.c', include_directories: root_inc, dependencies: team_dep),
  suite: 'engine')

foreach name : ['by-hand', 'roles-by-hand', 'last-online', 'maintenance-mode', 'retry', 'rolling-restart', 'slow-starts', 'stop-failure', 'transitions']
  test('engine-' + name, executable('test-engine-' + name, 'test-engine-' + name + '.c', include_directories: root_inc, dependencies: team_dep),
    suite: 'engine')
endforeach

test('engine-recovery-policy', executable('test-engine-recovery-policy', 'test-engine-recovery-policy.c', include_directories: root_inc,
  dependencies: team_dep), args: files('recovery-policy.transcript'), env: ['CK_TIMEOUT_MULTIPLIER=20'], suite: 'engine', timeout: 120)

foreach name : ['recovery', 'sickness']
  test('engine-' + name, executable('test-engine-' + name, 'test-engine-' + name + '.c', 'sickness-fixture.c', include_directories: root_inc, dependencies: team_dep),
    suite: ['engine', 'slow'], timeout: 120)
endforeach

foreach name : ['checks', 'old-values', 'problems', 'drift', 'clones', 'clone-reports', 'upgrades', 'primaries']
  test('engine-' + name, executable('test-engine-' + name, 'test-engine-' + name + '.c', include_directories: root_inc, dependencies: team_dep),
    suite: 'engine')
endforeach

engine_drill = executable('test-engine-drill', 'test-engine-drill.c', 'drill-fixture.c', include_directories: root_inc, dependencies: team_dep)
test('engine-drill', engine_drill, suite: ['engine', 'slow'], timeout: 120)
test('engine-outside', executable('test-engine-outside', 'test-engine-outside.c', 'outside-fixture.c', 'drill-fixture.c', include_directories: root_inc,
  dependencies: team_dep), env: ['CK_TIMEOUT_MULTIPLIER=5'], suite: 'engine', timeout: 120)
test('engine-fence-drill', executable('test-engine-fence-drill', 'test-engine-fence-drill.c', 'drill-fixture.c', include_directories: root_inc,
  dependencies: team_dep), suite: ['engine', 'slow'], timeout: 120)
test('engine-drill-long', engine_drill, env: ['CLUSTER_SIMULATION_SEEDS=200', 'CK_TIMEOUT_MULTIPLIER=10'], suite: 'long', timeout: 900)

redundancy = executable('test-engine-redundancy', 'random-cluster.c', 'test-engine-redundancy.c', include_directories: root_inc, dependencies: team_dep)
test('engine-redundancy', redundancy, env: ['CLUSTER_SIMULATION_SEEDS=30', 'CK_TIMEOUT_MULTIPLIER=5'], suite: ['engine', 'simulation'], timeout: 300)
test('engine-redundancy-long', redundancy, env: ['CLUSTER_SIMULATION_SEEDS=1500', 'CK_TIMEOUT_MULTIPLIER=30'], suite: 'long', timeout: 1800)

test('simulate-plans', executable('simulate-plans', 'plan-check.c', 'simulate-plans.c', 'story.c', include_directories: root_inc, dependencies: team_dep),
  env: ['CLUSTER_SIMULATION_SEEDS=8'], suite: ['engine', 'simulation'], timeout: 300)

simulate_layouts = executable('simulate-layouts', 'simulate-layouts.c', 'story.c', include_directories: root_inc, dependencies: team_dep)
test('simulate-layouts', simulate_layouts, env: ['CLUSTER_SIMULATION_SEEDS=3'], suite: ['engine', 'simulation'], timeout: 300)
test('simulate-layouts-long', simulate_layouts, env: ['CLUSTER_SIMULATION_SEEDS=100'], suite: ['simulation', 'long'], timeout: 1200)

test('engine-team-scale', executable('test-engine-team-scale', 'test-engine-team-scale.c', include_directories: root_inc, dependencies: team_dep),
  suite: ['engine', 'measure'], is_parallel: false, priority: -10, env: ['G_SLICE=always-malloc'])

simulate_team = executable('simulate-team', 'simulate-team.c', 'story.c', 'team-rules.c', 'team-simulation.c', include_directories: root_inc, dependencies: team_dep)
test('simulate-team', simulate_team, env: ['CLUSTER_SIMULATION_SEEDS=10'], suite: ['engine', 'simulation'], timeout: 120)

test('engine-invariants', executable('test-engine-invariants', 'test-engine-invariants.c',
  include_directories: [root_inc, include_directories('../replication')], dependencies: team_dep), suite: 'engine')

test('engine-open-problems', executable('test-engine-open-problems', 'test-engine-open-problems.c', include_directories: root_inc,
  dependencies: [team_dep, alerts_dep]), suite: 'engine')
