# SPDX-License-Identifier: GPL-2.0-or-later
install_data('../administrator-extensions.md', install_dir: datadir / 'doc' / 'cluster-server')
install_subdir('administrator-extension', install_dir: datadir / 'doc' / 'cluster-server' / 'examples')
if not has_service
  subdir_done()
endif

install_data('../resource-api.md', install_dir: datadir / 'doc' / 'cluster-server')
install_subdir('promotable-type', install_dir: datadir / 'doc' / 'cluster-server' / 'examples')
install_subdir('resource-type', install_dir: datadir / 'doc' / 'cluster-server' / 'examples')
