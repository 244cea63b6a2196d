# SPDX-License-Identifier: GPL-2.0-or-later
compared = [cluster_command, cluster_from_pacemaker]
test('same-as-pacemaker', python3, args: [files('test-same-meaning.py'), '--seeds=0:30'], depends: compared,
  suite: 'slow', timeout: 300)
test('same-as-pacemaker-long', python3, args: [files('test-same-meaning.py'), '--seeds=30:300'], depends: compared,
  suite: 'long', timeout: 1800)
