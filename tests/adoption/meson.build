# SPDX-License-Identifier: GPL-2.0-or-later
test('adoption-source', executable('test-adoption-source', 'test-adoption-source.c',
  include_directories: root_inc, dependencies: [adoption_dep, check_dep]), suite: 'unit')

mock_volume = shared_module('test-mock-volume', 'mock-volume.c', include_directories: root_inc, dependencies: cluster_resource_dep)
test('volume-adoption', find_program('test-volume-adoption.sh'), args: [meson.project_build_root(), mock_volume],
  suite: ['lab', 'long'], timeout: 900)

if has_administrator
  test('administrator-volumes', find_program('test-administrator-volumes.sh'), args: [meson.project_build_root(), mock_volume],
    depends: [admin_schemas, cluster_templates], suite: ['lab', 'long'], timeout: 900)
endif
