# SPDX-License-Identifier: GPL-2.0-or-later
test('adoption-source', executable('test-adoption-source', 'test-adoption-source.c',
  include_directories: root_inc, dependencies: [adoption_dep, check_dep]), suite: 'unit')
