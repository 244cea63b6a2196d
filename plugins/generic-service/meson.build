# SPDX-License-Identifier: GPL-2.0-or-later
module_sources = files('generic-service.c', 'service-bus.c', 'service-choices.c', 'service-order.c', 'service-start.c', 'service-unit.c')
module_sources += files('service-probe.c')
