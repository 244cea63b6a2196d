# SPDX-License-Identifier: GPL-2.0-or-later
# cluster-demo as it is built, from outside.
foreach name : ['agents', 'cluster', 'language', 'program', 'round-trips', 'shared']
  test('demo-' + name, bash, args: files('test-demo-' + name + '.sh'), suite: 'demo', depends: [cluster_demo, cluster_command], timeout: 60)
endforeach

if has_service
  demo_types_test = executable('test-demo-types', 'test-demo-types.c', files('../../service/demo/cs-demo-types.c'),
    include_directories: [root_inc, include_directories('../../service/demo')],
    c_args: '-DHAS_LIBVIRT=@0@'.format(libvirt_dep.found().to_int()),
    dependencies: [check_dep, gmodule_dep, monitor_dep],
  )
  test('demo-types', demo_types_test, suite: 'demo', depends: modules)
  # It links this build's objects in a build of its own. With sanitizers, that build is the one without GTK.
  with_window = has_administrator and get_option('b_sanitize') == 'none'
  same_options = ['-Dsysconfdir=' + sysconfdir, '-Db_sanitize=' + get_option('b_sanitize')]
  foreach name : ['b_coverage', 'b_lundef', 'test-build']
    same_options += '-D@0@=@1@'.format(name, get_option(name))
  endforeach
  test('without-service', bash, args: [files('test-without-service.sh'), with_window.to_string(), ' '.join(cc.cmd_array()), same_options],
    suite: ['demo', 'slow'], priority: 5, timeout: 1200)
endif
