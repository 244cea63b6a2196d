/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <string.h>

#include "cluster-volume-record.h"

/* @record (nullable) consists of words KEY=VALUE. Returns an empty string if it lacks @key. */
char *
cluster_volume_record_get (const char *record, const char *key)
{
  g_auto (GStrv) words = g_strsplit (record != NULL ? record : "", " ", -1);
  char *value = NULL;

  for (guint i = 0; words[i] != NULL && value == NULL; i++)
    if (g_str_has_prefix (words[i], key) && words[i][strlen (key)] == '=')
      value = g_uri_unescape_string (words[i] + strlen (key) + 1, NULL);
  return value != NULL ? value : g_strdup ("");
}
