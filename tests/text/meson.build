# SPDX-License-Identifier: GPL-2.0-or-later
test('text-input', executable('test-text-input', 'test-text-input.c', include_directories: root_inc,
    dependencies: [cluster_text_dep, cluster_text_diff_dep, check_dep]),
  suite: 'text',
)
