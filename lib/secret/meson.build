# SPDX-License-Identifier: GPL-2.0-or-later
# For our own programs: passwords in files.
cluster_secret_dep = declare_dependency(
  link_with: static_library('cluster-secret', 'cluster-secret.c', include_directories: root_inc, dependencies: [gio_dep, cluster_error_dep, cluster_text_dep], pic: true),
  include_directories: include_directories('.'),
  dependencies: [gio_dep, cluster_error_dep],
)
