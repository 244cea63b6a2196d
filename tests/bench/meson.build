# SPDX-License-Identifier: GPL-2.0-or-later
executable('bench-changes', 'bench-changes.c', dependencies: [glib_dep, systemd_dep])
if has_administrator
  executable('bench-administrator', 'bench-administrator.c', include_directories: root_inc, dependencies: admin_dep)
endif
subdir('watchdog')
test('bench-report', python3, args: files('test-bench-report.py'), suite: 'house')
