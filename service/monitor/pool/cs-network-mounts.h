/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

GHashTable *cs_network_mounts_find (GPtrArray *mounts, GPtrArray *fstab);

G_END_DECLS
