# SPDX-License-Identifier: GPL-2.0-or-later
# What makes Cluster Administrator at home on a desktop.
i18n.merge_file(type: 'desktop', input: 'org.cluster.Administrator.desktop.in', output: 'org.cluster.Administrator.desktop',
  po_dir: '../../po', install: true, install_dir: datadir / 'applications')
# Software centres fetch the pictures from the web, and refuse other addresses.
pictures_url = get_option('pictures-url')
admin_metainfo_source = configure_file(input: 'org.cluster.Administrator.metainfo.xml.in', output: 'org.cluster.Administrator.metainfo.xml.in',
  configuration: {
    'PICTURES_URL': pictures_url,
    'PICTURES_BEGIN': pictures_url == '' ? '<!--' : '',
    'PICTURES_END': pictures_url == '' ? '-->' : '',
  })
admin_metainfo = i18n.merge_file(input: admin_metainfo_source, output: 'org.cluster.Administrator.metainfo.xml',
  po_dir: '../../po', install: true, install_dir: datadir / 'metainfo')
install_data('org.cluster.Administrator.gschema.xml', install_dir: datadir / 'glib-2.0' / 'schemas')
install_data('org.cluster.Administrator.svg', install_dir: datadir / 'icons' / 'hicolor' / 'scalable' / 'apps')
install_data('org.cluster.Administrator-symbolic.svg', install_dir: datadir / 'icons' / 'hicolor' / 'symbolic' / 'apps')
install_man('../man/cluster-administrator.1')
admin_schemas = gnome.compile_schemas(depend_files: files('org.cluster.Administrator.gschema.xml'))
# Packages of a distribution do this by themselves.
gnome.post_install(
  glib_compile_schemas: true,
  gtk_update_icon_cache: find_program('gtk4-update-icon-cache', 'gtk-update-icon-cache', required: false).found(),
  update_desktop_database: find_program('update-desktop-database', required: false).found(),
)
