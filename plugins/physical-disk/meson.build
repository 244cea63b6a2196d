# SPDX-License-Identifier: GPL-2.0-or-later
module_sources = files('disk-choices.c', 'disk-defense.c', 'disk-image.c', 'disk-options.c', 'disk-persist.c', 'disk-place.c', 'disk-policy.c', 'disk-reservation.c', 'disk-tool.c',
  'disk-topology.c', 'physical-disk.c')
module_sources += files('disk-paths.c', 'disk-probe.c', 'disk-review.c')
module_dependencies = [cluster_multipath_dep, cluster_text_dep]
module_sources += files('disk-verbs.c')
