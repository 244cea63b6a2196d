# SPDX-License-Identifier: GPL-2.0-or-later
# The Extension API: what an extension of Cluster Administrator links to. Nobody needs it without the program.
extension_gtk_dep = dependency('gtk4', version: '>= 4.8', required: get_option('administrator'))
extension_adw_dep = dependency('libadwaita-1', version: '>= 1.2', required: get_option('administrator'))
extension_source_view_dep = dependency('gtksourceview-5', version: '>= 5.6', required: get_option('administrator'))
if not (extension_gtk_dep.found() and extension_adw_dep.found() and extension_source_view_dep.found())
  subdir_done()
endif

cluster_admin_extension_lib = shared_library('cluster-admin-extension',
  'cluster-admin-check.c',
  'cluster-admin-choice.c',
  'cluster-admin-chooser.c',
  'cluster-admin-file-row.c',
  'cluster-admin-files.c',
  'cluster-admin-form.c',
  'cluster-admin-inquiry.c',
  'cluster-admin-page.c',
  'cluster-admin-request.c',
  version: '1.0.0',
  soversion: '1',
  link_args: '-Wl,--version-script=' + meson.current_source_dir() / 'libcluster-admin-extension.map',
  link_depends: 'libcluster-admin-extension.map',
  gnu_symbol_visibility: 'hidden',
  include_directories: root_inc,
  dependencies: [cluster_dep, cluster_protocol_dep, extension_gtk_dep, extension_adw_dep],
  install: true,
)
cluster_admin_extension_dep = declare_dependency(
  link_with: cluster_admin_extension_lib,
  include_directories: include_directories('.'),
  dependencies: [cluster_dep, extension_gtk_dep],
)

install_headers('cluster-admin-action.h', 'cluster-admin-check.h', 'cluster-admin-chooser.h', 'cluster-admin-extension.h', 'cluster-admin-files.h',
  'cluster-admin-form.h', 'cluster-admin-inquiry.h', 'cluster-admin-page.h', 'cluster-admin-request.h',
  subdir: 'cluster-1.0')
pkgconfig.generate(
  name: 'cluster-admin-extension-1.0',
  filebase: 'cluster-admin-extension-1.0',
  description: 'The Extension API: modules that add support for resource types to Cluster Administrator',
  version: meson.project_version(),
  libraries: '-L${libdir} -lcluster-admin-extension',
  requires: ['cluster-1.0', 'gtk4'],
  subdirs: 'cluster-1.0',
  variables: ['extensiondir=' + admin_extension_dir, 'abi=1'],
)
