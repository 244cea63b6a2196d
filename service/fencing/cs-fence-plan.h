/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/**
 * CsFenceCall:
 * @operation: `off`, `on`, `status` or `monitor`
 * @device: of %CS_FENCE_LEVELS_TYPE
 * @user_data: as given
 * @error: why not
 *
 * Asks one device. Waits.
 *
 * Returns: whether it did it
 */
typedef gboolean (*CsFenceCall) (const char *operation, GVariant *device, gpointer user_data, GError **error);

int   cs_fence_plan_run       (const char *verb, GVariant *levels, CsFenceCall call, gpointer user_data, GPtrArray *obeyed, GPtrArray *failed,
                               char **device, char **message);
char *cs_fence_plan_switch_on (GPtrArray *devices, CsFenceCall call, gpointer user_data);

G_END_DECLS
