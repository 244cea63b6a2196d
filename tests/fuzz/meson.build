# SPDX-License-Identifier: GPL-2.0-or-later
# Fuzzers, built with clang and -Dfuzz=true (./dev test --tier2 does, in build-fuzz). Each is NAME.c with LLVMFuzzerTestOneInput
# and, beside it, NAME.corpus/ with inputs to begin from. One line here makes it a test.
fuzzers = {
  'fuzz-bus-options': [bus_dep],
  'fuzz-cib': [pacemaker_dep],
  'fuzz-config-format': [database_dep],
  'fuzz-corosync-conf': [network_dep, helper_protocol_dep],
  'fuzz-expression': [model_dep],
  'fuzz-import': [database_dep],
  'fuzz-message': [replication_dep],
  'fuzz-model': [engine_dep],
  'fuzz-monitor': [monitor_dep],
  'fuzz-pieces': [network_dep],
  'fuzz-property': [model_dep],
  'fuzz-snapshot': [replication_dep],
  'fuzz-snapshot-file': [cli_dep],
  'fuzz-replica': [replication_dep],
  'fuzz-transaction': [replication_dep],
  'fuzz-witness': [witness_store_dep],
}

if get_option('fuzz')
  fuzzer_programs = []
  foreach name, dependencies : fuzzers
    fuzzer = executable(name, name + '.c', include_directories: root_inc, dependencies: dependencies,
      link_args: '-fsanitize=fuzzer')
    test(name, bash, args: [files('run-fuzzer.sh'), fuzzer, meson.current_source_dir() / name + '.corpus'],
      suite: 'fuzz', timeout: 300)
    fuzzer_programs += fuzzer
  endforeach
  alias_target('fuzzers', fuzzer_programs)
endif
