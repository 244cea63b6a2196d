# SPDX-License-Identifier: GPL-2.0-or-later
foreach who : ['root', 'user']
  test('run-as-' + who, bash, args: [files('test-run.sh'), meson.project_build_root(), who], suite: ['lab', 'tier1'], timeout: 120)
endforeach
