/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gio/gio.h>

#include "cs-model.h"

/* Reads what a resource's module, processes and systemd units have written to this node's journal. */

typedef struct
{
  GPtrArray *texts;
  guint64 unknown_until; /* up to this time, the resource also had a secret in a file, which only root can read */
} CsLogSecrets;

/* @former (nullable) is from cs_former_values_read_finish(). The caller owns the texts. */
CsLogSecrets cs_resource_journal_list_secrets (CsModel *model, CsResource *resource, GVariant *former);

/* Takes the texts of @secrets. @options is an `a{sv}` with `since`, `until`, `limit` and `cursor` as in
 * Resource.ReadLog. It may also have `after` (u), a number of further lines beyond `until`. */
void cs_resource_journal_read_async (CsResource *resource,
                                     CsLogSecrets secrets,
                                     GVariant *options,
                                     GCancellable *cancellable,
                                     GAsyncReadyCallback callback,
                                     gpointer user_data);
/* Returns the lines without secrets, oldest first. @cursor is set to "" if nothing has been read yet, and
 * @is_truncated to whether a limit has left out earlier lines. Both may be NULL. */
char **cs_resource_journal_read_finish (GAsyncResult *result, char **cursor, gboolean *is_truncated, GError **error);
