# SPDX-License-Identifier: GPL-2.0-or-later
test('trigger', executable('test-trigger', 'test-trigger.c', include_directories: root_inc, dependencies: [trigger_dep, model_test_dep]), suite: 'model')
