# SPDX-License-Identifier: GPL-2.0-or-later
# The function reference of each library: its title, and the folders of lib/ that it covers.
reference_pages = {
  'cluster-api': ['Cluster API', ['client', 'error']],
  'extension-api': ['Extension API', ['extension']],
  'resource-api': ['Resource API', ['resource']],
}
foreach name, page : reference_pages
  reference_folders = []
  foreach library : page[1]
    reference_folders += meson.project_source_root() / 'lib' / library
  endforeach
  custom_target(name + '-reference.md',
    input: 'make-reference.py',
    output: name + '-reference.md',
    depfile: name + '-reference.d',
    command: [find_program('/usr/bin/python3'), '@INPUT@', page[0], '@OUTPUT@', '@DEPFILE@', reference_folders],
    install: true,
    install_dir: datadir / 'doc' / 'cluster-server',
  )
endforeach
