# SPDX-License-Identifier: GPL-2.0-or-later
# The protocol as a model: everything that can happen in it is looked at.
test('models', python3, args: files('test-models.py'), suite: ['house', 'simulation', 'long'], timeout: 900)
