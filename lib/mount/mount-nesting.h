/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "mount-table.h"

G_BEGIN_DECLS

gboolean mount_nesting_check_hides_nothing (const char *mount_point, GError **error);
gboolean mount_nesting_check_visible (GPtrArray *table, const MountEntry *entry, GError **error);

G_END_DECLS
