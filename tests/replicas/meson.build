# SPDX-License-Identifier: GPL-2.0-or-later
# The control loop of replicated databases, on simulated machines. fake-system.c replaces the files that use the disk
# and /proc. The others are compiled from copies that differ only in the mutants, which are off by default.
loop_sources = []
loop_copies = []
foreach source : replicated_database_sources
  name = fs.name(source)
  if name.startswith('replica-') and name not in ['replica-file.c', 'replica-storage.c', 'replica-stray.c']
    loop_sources += source
    loop_copies += 'mutated-' + name
  endif
endforeach
loop_mutants = custom_target('replica-mutants', input: loop_sources, output: ['mutants.c'] + loop_copies,
  depend_files: '../simulate/mutants.py', command: [python3, '-B', files('replica_mutants.py'), '@OUTDIR@', '@INPUT@'])

wraps = []
foreach name : ['g_cancellable_get_fd', 'g_cancellable_release_fd', 'g_cond_broadcast', 'g_cond_wait', 'g_cond_wait_until',
                'g_get_monotonic_time', 'g_get_real_time', 'g_mutex_lock', 'g_socket_condition_check', 'g_socket_connect',
                'g_socket_new', 'g_socket_set_blocking', 'g_thread_join', 'g_thread_new', 'g_usleep', 'poll',
                'replica_server_locate']
  wraps += '-Wl,--wrap=' + name
endforeach

simulate_replicas = executable('simulate-replicas',
  'fake-attributes.c',
  'fake-coordinator.c',
  'fake-data.c',
  'fake-driver.c',
  'fake-monitor.c',
  'fake-redis.c',
  'fake-resource.c',
  'fake-system.c',
  'fake-threads.c',
  'fake-world.c',
  'replica-drains.c',
  'replica-faults.c',
  'replica-restarts.c',
  'replica-story.c',
  'simulate-replicas.c',
  loop_mutants,
  include_directories: [root_inc, include_directories('../../lib/resource', '../../plugins/replicated-database', '../simulate')],
  link_args: wraps,
  dependencies: [gio_dep, cluster_error_dep, cluster_text_dep],
)

# The suite measure runs without sanitizers, which do not support swapcontext().
test('simulate-replicas', simulate_replicas, suite: ['simulation', 'measure'], env: test_env, timeout: 120)
test('simulate-replicas-mutants', simulate_replicas, args: ['--mutants', '--seeds', '2000'], suite: ['simulation', 'measure'],
  env: test_env, timeout: 480)
test('simulate-replicas-long', simulate_replicas, args: ['--seeds', '5000'], suite: ['simulation', 'measure', 'long'], env: test_env,
  timeout: 1200)
