/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-database.h"

/* The values that the properties of an object had earlier, with their secrets. They must not reach a client. */

/* The time at which the value was replaced, its key, and the value. */
#define CS_FORMER_VALUES_TYPE "a(tsv)"

/* The history is searched only once for each @revision of the object at @path. */
void cs_former_values_read_async (CsDatabase *database,
                                  const char *path,
                                  guint64 revision,
                                  GAsyncReadyCallback callback,
                                  gpointer user_data);
GVariant *cs_former_values_read_finish (GAsyncResult *result, GError **error);
