# SPDX-License-Identifier: GPL-2.0-or-later
test('runner', python3, args: ['-B', files('test-runner.py')], suite: ['house', 'slow'], timeout: 300)
