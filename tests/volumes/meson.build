# SPDX-License-Identifier: GPL-2.0-or-later
# The control loop of replicated volumes, compiled from copies that differ only in the mutants, which are off by default.
volume_copies = ['mutants.c']
foreach source : volume_loop_sources
  volume_copies += 'mutated-' + fs.name(source)
endforeach
simulate_volumes = executable('simulate-volumes', 'fake-drbd.c', 'fake-majority.c', 'fake-storage.c', 'simulate-volumes.c', 'volume-world.c',
  custom_target('volume-mutants', input: volume_loop_sources, output: volume_copies, depend_files: '../simulate/mutants.py',
    command: [python3, '-B', files('volume_mutants.py'), '@OUTDIR@', '@INPUT@']),
  include_directories: [root_inc, include_directories('../../lib/resource', '../../lib/tunnel', '../../plugins/replicated-volume',
    '../../plugins/replicated-volume/storage', '../simulate')],
  link_args: '-Wl,--wrap=g_get_monotonic_time',
  dependencies: [gio_dep, cluster_error_dep, cluster_text_dep],
)

volume_fixture = files('volume-record-1.txt')
test('simulate-volumes', simulate_volumes, args: volume_fixture, suite: 'simulation', env: test_env, timeout: 300)
test('simulate-volumes-mutants', simulate_volumes, args: [volume_fixture, '--mutants'], suite: 'simulation',
  env: test_env, timeout: 1200)
test('simulate-volumes-long', simulate_volumes, args: [volume_fixture, '--seeds=3000'], suite: ['simulation', 'long'], env: test_env,
  timeout: 1200)

test('volume-netlink', executable('test-volume-netlink', 'test-volume-netlink.c',
    files('../../plugins/replicated-volume/volume-drbd.c', '../../plugins/replicated-volume/volume-netlink.c'),
    include_directories: [root_inc, include_directories('../../plugins/replicated-volume')],
    link_args: '-Wl,--wrap=g_file_test',
    dependencies: [cluster_resource_dep, nl_dep, volume_storage_dep, check_dep]),
  suite: 'plugins', env: test_env)
