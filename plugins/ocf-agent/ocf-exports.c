/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <glib/gi18n-lib.h>
#include <glib/gstdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster-resource-health.h"
#include "ocf-exports.h"
#include "ocf-storage.h"

/*
 * `exportfs -r` drops every export that is in no file, and the agent ocf:heartbeat:exportfs writes none. So its exports
 * are listed here while the resource runs. cluster-tmpfiles.conf deletes the files that a power cut leaves.
 */
#define FOLDER "/etc/exports.d"

static char *
build_path (ClusterResource *resource)
{
  return g_strdup_printf (FOLDER "/cluster-resource-%s.exports", cluster_resource_get_id (resource));
}

/* Source: exports(5). */
static void
append_directory (GString *text, const char *directory)
{
  g_autofree char *resolved = realpath (directory, NULL);

  for (const char *p = resolved != NULL ? resolved : directory; *p != '\0'; p++)
    if (g_ascii_isalnum (*p) || strchr ("/._-", *p) != NULL)
      g_string_append_c (text, *p);
    else
      g_string_append_printf (text, "\\%03o", (guchar) *p);
}

/* The agent replaces an fsid among the options by its own. */
static void
append_options (GString *text, const char *options)
{
  g_auto (GStrv) items = g_strsplit (options, ",", -1);

  for (guint i = 0; items[i] != NULL; i++)
    if (*items[i] != '\0' && !g_str_has_prefix (items[i], "fsid="))
      g_string_append_printf (text, "%s,", items[i]);
}

/**
 * ocf_exports_format:
 * @parameters: `a{ss}`, the parameters of ocf:heartbeat:exportfs
 *
 * Returns: (transfer full) (nullable): the agent's exports as lines of exports(5); %NULL if a parameter is missing, or
 *   would mean something else in that file
 */
char *
ocf_exports_format (GVariant *parameters)
{
  const char *clients = ocf_storage_get_parameter (parameters, "clientspec", "");
  const char *options = ocf_storage_get_parameter (parameters, "options", "");
  const char *fsid = ocf_storage_get_parameter (parameters, "fsid", "");
  g_auto (GStrv) directories = g_strsplit_set (ocf_storage_get_parameter (parameters, "directory", ""), " \t\n", -1);
  g_autofree char *words = g_strconcat (clients, options, fsid, NULL);
  g_autoptr (GString) text = g_string_new (NULL), client = g_string_new (clients);
  guint n = 0;

  if (*clients == '\0' || *clients == '-' || *fsid == '\0' || strpbrk (words, " \t\r\n()#\"\\") != NULL)
    return NULL;
  /* An IPv6 address has brackets only on the command line. */
  if (strchr (clients, ':') != NULL)
    {
      g_string_replace (client, "[", "", 0);
      g_string_replace (client, "]", "", 0);
    }
  for (guint i = 0; directories[i] != NULL; i++)
    {
      if (*directories[i] == '\0')
        continue;
      append_directory (text, directories[i]);
      g_string_append_printf (text, " %s(", client->str);
      append_options (text, options);
      /* Each further directory gets the next number. */
      if (n == 0)
        g_string_append_printf (text, "fsid=%s)\n", fsid);
      else
        g_string_append_printf (text, "fsid=%" G_GUINT64_FORMAT ")\n", g_ascii_strtoull (fsid, NULL, 10) + n);
      n++;
    }
  return n > 0 ? g_string_free (g_steal_pointer (&text), FALSE) : NULL;
}

/* Lists the exports of a resource that is about to start. It does nothing for other agents. */
void
ocf_exports_add (ClusterResource *resource, const OcfSetup *setup)
{
  g_autofree char *lines = NULL, *path = NULL, *text = NULL, *message = NULL;
  g_autoptr (GError) error = NULL;

  if (g_str_equal (setup->identity->text, "ocf:heartbeat:exportfs") && setup->parameters != NULL)
    lines = ocf_exports_format (setup->parameters);
  if (lines == NULL)
    return;
  path = build_path (resource);
  text = g_strconcat ("# Written by Cluster Server, which deletes this file when the resource stops.\n", lines, NULL);
  g_mkdir (FOLDER, 0755);
  if (g_file_set_contents_full (path, text, -1, G_FILE_SET_CONTENTS_CONSISTENT, 0644, &error))
    return;
  message = g_strdup_printf (_ ("%s, so “exportfs -r” would remove the export"), error->message);
  cluster_resource_set_degraded (resource, "exports-file", message, NULL);
}

/* Call it before the agent's stop, or `exportfs -r` could export the directory again. */
void
ocf_exports_remove (ClusterResource *resource)
{
  g_autofree char *path = build_path (resource);

  if (g_file_test (path, G_FILE_TEST_EXISTS) && g_unlink (path) != 0)
    cluster_resource_log (resource, G_LOG_LEVEL_WARNING, _ ("cannot delete %s: %s"), path, g_strerror (errno));
}
