# SPDX-License-Identifier: GPL-2.0-or-later
module_sources = files('generic-script.c', 'script-action.c')
module_sources += files('script-probe.c')
