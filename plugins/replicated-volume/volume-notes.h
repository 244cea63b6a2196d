/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* What a node remembers about its copy of the volume @name, outside the cluster database. */

/* Returns NULL if the note is missing or unreadable. */
char *volume_notes_get (const char *name, const char *key);
/* Returns when the change is on disk. NULL removes the note, which also works on a full disk. */
gboolean volume_notes_set (const char *name, const char *key, const char *value, GError **error);

/* Keeps a second resource away from the volume. Returns a descriptor, or -1. */
int volume_notes_lock (const char *name, GError **error);
void volume_notes_unlock (int fd);
gboolean volume_notes_is_locked (const char *name);

G_END_DECLS
