# SPDX-License-Identifier: GPL-2.0-or-later
# The benchmarks measure a release build, whose cluster-watchdog has no simulated device. This copy has one.
bench_watchdog_config = configuration_data()
bench_watchdog_config.merge_from(config)
bench_watchdog_config.set('CLUSTER_TEST_BUILD', 1)
configure_file(output: 'config.h', configuration: bench_watchdog_config)

executable('bench-watchdog', watchdog_sources, include_directories: root_inc, dependencies: watchdog_deps)
