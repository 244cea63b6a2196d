# SPDX-License-Identifier: GPL-2.0-or-later
module_sources = files('address-announce.c', 'address-arp.c', 'address-choices.c', 'address-kernel.c', 'address-options.c', 'address-place.c',
  'address-watch.c', 'ip-address.c')
module_dependencies = [nl_route_dep]
module_sources += files('address-keeper.c', 'address-path.c', 'address-probe.c')
module_sources += files('address-check.c', 'address-connections.c', 'address-guard.c', 'address-ndp.c', 'address-packet.c')
