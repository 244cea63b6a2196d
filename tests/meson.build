# SPDX-License-Identifier: GPL-2.0-or-later
# Every folder beside this file that has a meson.build takes part; a new one needs no line here, only a
# reconfiguration.
python3 = find_program('/usr/bin/python3')
bash = find_program('bash')

# What every test finds in its environment, whatever terminal or desktop it was started from. Time limits are written for
# a machine that is not busy: three times that ends what hangs, and lets what is slow go on.
test_env = environment({
  'CK_TIMEOUT_MULTIPLIER': '3',
  'CLUSTER_BUILD_DIR': meson.project_build_root(),
  'CLUSTER_PACEMAKER_PROGRAM': cluster_from_pacemaker.full_path(),
  'CLUSTER_SOURCE_DIR': meson.project_source_root(),
  'CLUSTER_TEMPLATE_PATH': meson.project_build_root() / 'data' / 'templates',
  'GIO_USE_VFS': 'local',
  'GSETTINGS_BACKEND': 'memory',
  'G_DEBUG': 'fatal-criticals',
  'G_TEST_DBUS_DAEMON': meson.current_source_dir() / 'abstract-bus.sh',
  'LC_ALL': 'C.UTF-8',
  'NO_COLOR': '1',
})

add_test_setup('plain', is_default: true, env: test_env, timeout_multiplier: 3, exclude_suites: ['bench', 'long', 'seeded'])
# For tests that are selected by name, which may be long ones.
add_test_setup('any', env: test_env, timeout_multiplier: 3)

# GLib's slices hide leaks of objects.
sanitizer_env = test_env
sanitizer_env.set('G_SLICE', 'always-malloc')
# The sanitizers' runtimes can misread some of glibc's thread-local blocks, and the leak check then crashes
# (https://github.com/google/sanitizers/issues/1322). It still scans those blocks without the interceptor.
sanitizer_env.set('ASAN_OPTIONS', 'detect_stack_use_after_return=0:abort_on_error=1:quarantine_size_mb=32:intercept_tls_get_addr=0')
sanitizer_env.set('UBSAN_OPTIONS', 'print_stacktrace=1:halt_on_error=1')
sanitizer_env.set('LSAN_OPTIONS', 'print_suppressions=0:suppressions='
  + meson.current_source_dir() / 'leaks.supp')
# Everything takes several times as long: what is measured (suite measure) is measured in the ordinary build only.
sanitizer_env.set('CK_TIMEOUT_MULTIPLIER', '6')
sanitizer_env.set('CLUSTER_TEST_SANITIZED', '1')
add_test_setup('sanitizer', env: sanitizer_env, timeout_multiplier: 6,
  exclude_suites: ['bench', 'fault', 'house', 'lab', 'lint', 'long', 'measure', 'seeded'])

folders = run_command(bash, '-c', 'cd "$1" && for f in */meson.build; do echo "${f%/*}"; done',
  'tests', meson.current_source_dir(), check: true).stdout().strip().split('\n')
# First what others use: its fake of the service.
subdir('client')
foreach folder : folders
  if folder not in ['*', 'client'] and (has_service or folder in ['admin-gui', 'cli', 'demo'])
    subdir(folder)
  endif
endforeach
