# SPDX-License-Identifier: GPL-2.0-or-later
if has_service
  test('probe-responder', executable('test-probe-responder', 'test-probe-responder.c', include_directories: root_inc,
    dependencies: [probe_responder_dep, model_test_dep]), suite: 'service')
endif
