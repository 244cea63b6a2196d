# SPDX-License-Identifier: GPL-2.0-or-later
# For our own programs: what an application is made of, see docs/template-format.md.
cluster_template_dep = declare_dependency(
  link_with: static_library('cluster-template',
    'cluster-adoption-text.c',
    'cluster-answer-form.c',
    'cluster-answers.c',
    'cluster-blueprint-arguments.c',
    'cluster-blueprint.c',
    'cluster-reader.c',
    'cluster-template-checks.c',
    'cluster-template-group.c',
    'cluster-template-list.c',
    'cluster-template-read.c',
    'cluster-template-required.c',
    'cluster-template.c',
    'cluster-text-value.c',
    include_directories: root_inc,
    dependencies: [gio_dep, cluster_error_dep, cluster_protocol_dep, cluster_text_dep],
    c_args: '-DCLUSTER_TEMPLATE_DIR="@0@"'.format(datadir / 'cluster-server' / 'templates'),
    pic: true),
  include_directories: include_directories('.'),
  dependencies: [gio_dep, cluster_error_dep, cluster_protocol_dep, cluster_text_dep],
)
