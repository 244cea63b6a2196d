# SPDX-License-Identifier: GPL-2.0-or-later
catalogs = i18n.gettext('cluster-server', preset: 'glib')[0]
