# SPDX-License-Identifier: GPL-2.0-or-later
# The help of Cluster Administrator: for the help viewer of the desktop, and the same as plain HTML where there is none.
help_names = ['alerts', 'clones', 'configuration', 'connect', 'create', 'drain', 'drill', 'fencing', 'find', 'group-dependencies', 'guests', 'index', 'inspector',
  'maintenance', 'move', 'new-application', 'node-lost', 'notifications',
  'operations', 'past', 'preferences', 'properties', 'quorum', 'replace-node', 'restored', 'snapshot', 'undo', 'update', 'upkeep', 'validate', 'wall', 'why']
help_pages = []
help_outputs = []
foreach name : help_names
  help_pages += files('C' / name + '.page')
  help_outputs += name + '.html'
endforeach
install_data(help_pages, install_dir: datadir / 'help' / 'C' / 'cluster-administrator')
custom_target('help', command: [find_program('make-html.py'), '@OUTDIR@', help_pages], input: help_pages, output: help_outputs,
  build_by_default: true, install: true, install_dir: datadir / 'doc' / 'cluster-server' / 'help')
