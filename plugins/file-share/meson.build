# SPDX-License-Identifier: GPL-2.0-or-later
module_sources = files('file-share.c', 'share-definition.c', 'share-files.c', 'share-options.c', 'share-samba.c')
module_dependencies = [cluster_mount_dep, json_glib_dep]
