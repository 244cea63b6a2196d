/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-drift.h"
#include "admin-output-window.h"
#include "admin-value.h"
#include "cluster-problem-list.h"
#include "cluster-text-diff.h"

/* Shows how the configuration of a resource differs between its possible owners. */

/* Returns the name of the node, or the names of the nodes, that @fields has at @key. */
static char *
dup_nodes (ClusterClient *client, GVariant *fields, const char *key)
{
  g_autoptr(GVariant) value = g_variant_lookup_value (fields, key, NULL);

  return value != NULL ? admin_value_format (client, key, value) : g_strdup ("");
}

static void
append_contents (GString *text, ClusterClient *client, GVariant *difference, GVariant *result)
{
  g_autofree char *reference = dup_nodes (client, result, "reference"), *node = dup_nodes (client, difference, "node");
  g_autofree char *lines = NULL;
  g_autoptr(GError) error = NULL;
  const char *withheld, *ours, *label = reference;

  if (g_variant_lookup (difference, "withheld", "&s", &withheld))
    g_string_append_printf (text, "%s\n",
                            g_str_equal (withheld, "permission")
                            ? _("To see the contents, use sudo or join the group cluster-admin.")
                            : _("The contents are secret, binary or too large, and are not shown."));
  if (!g_variant_lookup (difference, "reference-text", "&s", &ours))
    return;
  g_variant_lookup (difference, "reference-label", "&s", &label);
  lines = cluster_text_diff (label, ours, node, cluster_problem_field (difference, "text"), &error);
  if (lines == NULL || (*lines == '\0' && *ours != '\0'))
    g_string_append_printf (text, "%s\n",
                            error != NULL ? error->message : _("Only a secret differs, and secrets are not shown."));
  else
    g_string_append (text, lines);
}

static char *
format (ClusterObject *resource, GVariant *reply)
{
  ClusterClient *client = cluster_object_get_client (resource);
  g_autoptr(GVariant) differences = NULL, result = NULL;
  g_autofree const char **warnings = NULL;
  g_autofree char *nodes = NULL;
  GString *text = g_string_new (NULL);
  gboolean is_incomplete = FALSE;

  g_variant_get (reply, "(@aa{sv}@a{sv})", &differences, &result);
  g_variant_lookup (result, "warnings", "^a&s", &warnings);
  for (guint i = 0; warnings != NULL && warnings[i] != NULL; i++)
    g_string_append_printf (text, "%s\n\n", warnings[i]);
  for (gsize i = 0; i < g_variant_n_children (differences); i++)
    {
      g_autoptr(GVariant) difference = g_variant_get_child_value (differences, i);

      g_string_append_printf (text, "%s\n", cluster_problem_field (difference, "message"));
      append_contents (text, client, difference, result);
      g_string_append_c (text, '\n');
    }
  nodes = dup_nodes (client, result, "nodes");
  g_variant_lookup (result, "incomplete", "b", &is_incomplete);
  if (g_variant_n_children (differences) == 0 && is_incomplete)
    g_string_append (text, _("Not all files were compared. The others do not differ."));
  else if (g_variant_n_children (differences) == 0)
    g_string_append_printf (text, _("No differences on %s."), nodes);
  return g_string_free (text, FALSE);
}

void
admin_drift_show (AdminContext *context, ClusterObject *resource)
{
  g_autofree char *title = g_strdup_printf (_("Configuration Differences of %s"), cluster_object_get_name (resource));

  admin_output_window_open_query (context, title, cluster_object_get_path (resource), "Compare", format);
}
