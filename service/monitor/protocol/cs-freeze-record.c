/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <glib/gstdio.h>

#include "cs-freeze-record.h"

/*
 * The deadlines of this node's servers, for the monitors and for the next clusterd. For each resource ID, the file has
 * the token of its primary role and the time at which it is frozen, in microseconds of CLOCK_BOOTTIME.
 */

#define RECORD_FILE "freeze"
#define RECORD_TYPE G_VARIANT_TYPE ("a{s(tx)}")

/* Returns: (transfer full) (nullable): the deadlines, or %NULL if there is a file that cannot be read */
GVariant *
cs_freeze_record_load (const char *run_dir)
{
  g_autofree char *path = g_build_filename (run_dir, RECORD_FILE, NULL), *text = NULL;
  g_autoptr (GError) error = NULL;

  if (!g_file_get_contents (path, &text, NULL, &error) && !g_error_matches (error, G_FILE_ERROR, G_FILE_ERROR_NOENT))
    return NULL;
  return g_variant_parse (RECORD_TYPE, text != NULL ? text : "{}", NULL, NULL, NULL);
}

/* The directory is in memory. Monitors are other users, so the file is readable whatever the umask. */
gboolean
cs_freeze_record_save (const char *run_dir, GVariant *deadlines, GError **error)
{
  g_autofree char *path = g_build_filename (run_dir, RECORD_FILE, NULL), *next = g_strconcat (path, ".new", NULL);
  g_autofree char *text = g_variant_print (deadlines, FALSE);

  if (!g_file_set_contents_full (next, text, -1, G_FILE_SET_CONTENTS_NONE, 0644, error))
    return FALSE;
  if (g_chmod (next, 0644) == 0 && g_rename (next, path) == 0)
    return TRUE;
  g_set_error (error, G_FILE_ERROR, g_file_error_from_errno (errno), "%s: %s", path, g_strerror (errno));
  return FALSE;
}
