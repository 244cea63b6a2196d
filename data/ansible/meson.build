# SPDX-License-Identifier: GPL-2.0-or-later
install_subdir('roles', install_dir: datadir / 'ansible')
install_data('patch.yml', 'site.yml', install_dir: datadir / 'cluster-server' / 'ansible')
