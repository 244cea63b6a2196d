# SPDX-License-Identifier: GPL-2.0-or-later
# The disk that loses power; put under a test with LD_PRELOAD.
fault_lib = shared_module('clfault', 'clfault.c', 'clfault-calls.c', 'clfault-disk.c', dependencies: [threads_dep, cc.find_library('dl')])
fault_inc = include_directories('.')

# A sanitizer's own library wants to be first, where this one is.
if get_option('b_sanitize') == 'none'
  power_cut = executable('test-power-cut', 'test-power-cut.c', 'ledger.c', include_directories: [root_inc, fault_inc],
    dependencies: [database_test_dep, cc.find_library('dl')])
  fault_env = ['LD_PRELOAD=' + fault_lib.full_path()]
  test('power cuts', power_cut, args: ['200', '1'], env: fault_env, suite: 'fault', depends: fault_lib, timeout: 600)
  test('power cuts, long', power_cut, args: ['2200', '1'], env: fault_env, suite: ['fault', 'long'], depends: fault_lib, timeout: 600)
  install_cut = executable('test-install-cut', 'test-install-cut.c', include_directories: [root_inc, fault_inc],
    dependencies: [database_test_dep, cc.find_library('dl')])
  test('power cuts in a snapshot', install_cut, args: ['600', '1'], env: fault_env, suite: 'fault', priority: 5, depends: fault_lib, timeout: 300)
  if get_option('test-build')
    test('power cuts without syncs are noticed', power_cut, args: ['500', '1', 'unsafe'], env: fault_env, suite: 'fault',
      depends: fault_lib, timeout: 120)
  endif
endif

test_kill = executable('test-kill', 'test-kill.c', 'ledger.c', include_directories: root_inc, dependencies: database_test_dep)
test('kills', test_kill, args: ['300', '1'], suite: 'fault', timeout: 600)
test('kills, long', test_kill, args: ['2000', '1'], suite: ['fault', 'long'], timeout: 600)
