# SPDX-License-Identifier: GPL-2.0-or-later
module_sources = files('name-choices.c', 'name-mdns.c', 'name-options.c', 'name-query.c', 'name-update.c', 'network-name.c')
module_sources += files('name-probe.c')
module_dependencies = [cluster_text_dep]
