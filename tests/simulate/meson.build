# SPDX-License-Identifier: GPL-2.0-or-later
# Whole clusters in one process. The disk is the one of the tests of the replica; monitors and watchdogs are those of the engine's.
simulate_inc = [include_directories('../replication', '../../service/replication'), monitor_host_inc]
simulate_sources = files(
  'sim-calls.c',
  'sim-capacity.c',
  'sim-checks.c',
  'sim-clones.c',
  'sim-disk.c',
  'sim-driver.c',
  'sim-faults.c',
  'sim-fences.c',
  'sim-force.c',
  'sim-groups.c',
  'sim-guest-faults.c',
  'sim-guests.c',
  'sim-handover.c',
  'sim-harm.c',
  'sim-links.c',
  'sim-machine.c',
  'sim-manual.c',
  'sim-network.c',
  'sim-node.c',
  'sim-operator.c',
  'sim-packet.c',
  'sim-queue.c',
  'sim-rest.c',
  'sim-rings.c',
  'sim-rules.c',
  'sim-runner.c',
  'sim-sectors.c',
  'sim-servers.c',
  'sim-service.c',
  'sim-story.c',
  'sim-suspension.c',
  'sim-system.c',
  'sim-witness-faults.c',
  'sim-witness.c',
  'sim.c',
  '../replication/fake-disk.c',
  '../replication/fake-witness.c',
)

# What a service asks of its machine is answered by the simulated one: see SIM_WRAPS.
simulate_link_args = []
foreach name : ['clock_gettime', 'cs_copies_new', 'cs_lease_record_load', 'cs_lease_record_save', 'cs_machine_dup_boot_id', 'cs_machine_get_start',
                'cs_fence_executor_run_async', 'cs_fence_executor_run_finish', 'g_get_monotonic_time', 'g_get_real_time', 'g_timeout_add_seconds', 'open64',
                'cs_health_request_start', 'cs_health_request_poke', 'cs_health_request_cancel', 'cs_health_spec_has_lost_address', 'g_random_double_range', 'team_health_start']
  simulate_link_args += '-Wl,--wrap=' + name
endforeach
simulate_checker = static_library('simulate-checker',
  '../../service/monitor/host/checks/cs-checker.c', '../../service/monitor/host/checks/cs-diagnosis.c', '../../service/monitor/host/checks/cs-health-spec.c',
  include_directories: [root_inc, monitor_host_inc], dependencies: [monitor_dep, cluster_command_dep])
simulate_dep = declare_dependency(link_args: simulate_link_args, link_with: simulate_checker, dependencies: [team_dep, service_dep, witness_dep])

simulate_cluster = executable('simulate-cluster', 'simulate-cluster.c', simulate_sources, include_directories: [root_inc, simulate_inc],
  dependencies: simulate_dep)
test('simulate-cluster', simulate_cluster, args: '--count=30', suite: 'simulation', timeout: 400)
test('simulate-cluster-engines', simulate_cluster, args: ['--engines', '--count=100'], suite: 'simulation', timeout: 400)
test('simulate-cluster-raise', simulate_cluster, args: ['--raise', '--count=30'], suite: 'simulation', timeout: 400)
test('simulate-cluster-fast', simulate_cluster, args: ['--fast', '--count=30'], suite: 'simulation', timeout: 400)
test('simulate-cluster-operator', simulate_cluster, args: ['--operator', '--count=30'], suite: 'simulation', timeout: 400)
test('simulate-cluster-guests', simulate_cluster, args: '--guests', suite: 'simulation', timeout: 400)
test('simulate-cluster-isolation', simulate_cluster, args: ['--isolation', '--count=20'], suite: 'simulation', timeout: 400)
test('simulate-cluster-isolation-long', simulate_cluster, args: ['--isolation', '--count=300', '--seconds=1200'], suite: ['simulation', 'long'], timeout: 1200)
test('simulate-cluster-isolated-guests', simulate_cluster, args: ['--isolation', '--guests', '--count=10'], suite: 'simulation', timeout: 400)
test('simulate-cluster-unfenced', simulate_cluster, args: ['--unfenced', '--count=20'], suite: 'simulation', timeout: 400)
test('simulate-cluster-handover', simulate_cluster, args: ['--handover', '--count=20'], suite: 'simulation', timeout: 400)
test('simulate-cluster-health', simulate_cluster, args: ['--health', '--count=20'], suite: 'simulation', timeout: 400)
test('simulate-cluster-health-long', simulate_cluster, args: ['--health', '--count=60', '--seconds=1200'], suite: ['simulation', 'long'], timeout: 1200)
test('simulate-cluster-suspension', simulate_cluster, args: ['--suspension', '--count=30'], suite: 'simulation', timeout: 400)
test('simulate-cluster-suspension-long', simulate_cluster, args: ['--suspension', '--count=300', '--seconds=1200'], suite: ['simulation', 'long'], timeout: 1200)
test('simulate-cluster-handover-long', simulate_cluster, args: ['--handover', '--count=300', '--seconds=1200'], suite: ['simulation', 'long'], timeout: 1200)
test('simulate-cluster-unfenced-long', simulate_cluster, args: ['--unfenced', '--count=400', '--seconds=1200'], suite: ['simulation', 'long'], timeout: 1200)
test('simulate-cluster-guests-long', simulate_cluster, args: ['--guests', '--count=2000', '--seconds=1200'], suite: ['simulation', 'long'], timeout: 1200)
test('simulate-cluster-operator-long', simulate_cluster, args: ['--operator', '--count=2000', '--seconds=1200'], suite: ['simulation', 'long'], timeout: 1200)
test('simulate-cluster-fast-long', simulate_cluster, args: ['--fast', '--count=2000', '--seconds=1200'], suite: ['simulation', 'long'], timeout: 1200)
test('simulate-cluster-long', simulate_cluster, args: ['--count=500', '--seconds=1200'], suite: ['simulation', 'long'], timeout: 1200)
test('simulate-cluster-engines-long', simulate_cluster, args: ['--engines', '--count=2000', '--seconds=1200'], suite: ['simulation', 'long'], timeout: 1200)

# The same with a replica that has deliberate faults.
mutated = []
originals = []
foreach name : ['apply', 'elect', 'follow', 'forward', 'heartbeat', 'log', 'promise', 'read', 'store', 'trust', 'witness']
  mutated += 'mutated-cs-replica-' + name + '.c'
  originals += files('../../service/replication/cs-replica-' + name + '.c')
endforeach
mutated += 'mutated-cs-witness-block.c'
originals += files('../../service/replication/cs-witness-block.c')
foreach name : ['state/resources/cs-phase.c', 'reconcile/cs-phase-keeper.c', 'local/cs-providers.c',
                'local/cs-probe-wait.c', 'state/copies/cs-probe-state.c', 'state/copies/cs-doubt.c',
                'state/nodes/cs-lease.c', 'reconcile/cs-roles.c', 'membership/cs-clone-decide.c',
                'migration/cs-migration-steps.c', 'state/resources/cs-migration.c', 'membership/cs-node-loss.c', 'placement/cs-room.c', 'local/cs-room-grant.c',
                'recovery/cs-recovery-policy.c', 'recovery/cs-sick-instance.c', 'recovery/cs-stop-failure.c', 'placement/cs-fitness.c']
  mutated += 'mutated-' + name.split('/')[-1]
  originals += files('../../service/engine' / name)
endforeach
mutants = custom_target('mutants', output: ['mutants.c'] + mutated, depend_files: originals,
  command: [python3, files('mutants.py'), meson.project_source_root() / 'service/replication', '@OUTDIR@'])
simulate_mutants = executable('simulate-mutants', 'simulate-mutants.c', 'sim-no-invariants.c', simulate_sources, mutants, include_directories: [root_inc, simulate_inc],
  dependencies: simulate_dep)
# What the simulation is worth is measured in the ordinary build.
test('simulate-mutants', simulate_mutants, suite: ['simulation', 'measure'], timeout: 480)
test('simulate-mutants-long', simulate_mutants, args: '--search', suite: ['simulation', 'measure', 'long'], timeout: 1200)

# The simulations again, with the seeds that follow from the commit.
seeded = {'suite': ['simulation', 'seeded'], 'timeout': 400}
with_seed = files('../runner/with-seed.sh')
test('simulate-cluster-seeded', bash, args: [with_seed, simulate_cluster, '--count=30'], kwargs: seeded)
foreach mode : ['engines', 'fast', 'operator', 'guests', 'unfenced', 'handover', 'suspension', 'health']
  test('simulate-cluster-' + mode + '-seeded', bash, args: [with_seed, simulate_cluster, '--' + mode, '--count=30'], kwargs: seeded)
endforeach
test('simulate-replicas-seeded', bash, args: [with_seed, simulate_replicas, '--seeds=30'], kwargs: seeded)
test('simulate-engine-seeded', bash, args: [with_seed, simulate_engine], env: ['CLUSTER_SIMULATION_SEEDS=30'], kwargs: seeded)
test('simulate-team-seeded', bash, args: [with_seed, simulate_team, '--once'], kwargs: seeded)
