/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cli-cluster-settings.h"
#include "cluster-plain-value.h"

/* The entries of the cluster's Settings property, which the introspection XML does not describe. */

/* Returns: (transfer container) (element-type ClusterSetting): the entries that `cluster set` changes */
GPtrArray *
cli_cluster_settings_list (void)
{
  GPtrArray *settings = g_ptr_array_new ();

  /* Description is a property of its own. */
  for (const ClusterSetting *setting = cluster_setting_list (CLUSTER_KIND_CLUSTER); setting->name != NULL; setting++)
    if (setting->access == CLUSTER_ACCESS_WRITABLE && !g_str_equal (setting->name, "Description"))
      g_ptr_array_add (settings, (gpointer) setting);
  return settings;
}

static const char *
get_hint (const ClusterSetting *setting)
{
  if (g_str_equal (setting->name, "Detection"))
    return _ ("--dry-run shows the resulting times and the risk.");
  return g_str_equal (setting->name, "Attributes") ? _ ("See “cluster attribute”.") : NULL;
}

/* Returns: (transfer full): the translated help text */
char *
cli_cluster_settings_describe (const ClusterSetting *setting)
{
  g_autoptr (GVariant) value = cluster_setting_get_default (setting);
  g_autofree char *fallback = cluster_plain_value_format (setting->name, setting->unit, value);
  GString *text = g_string_new (NULL);

  if (setting->choices != NULL)
    g_string_printf (text, _ ("%s. Values: %s. Default: %s."), _ (setting->description), setting->choices, fallback);
  else if (*setting->type != 'a')
    g_string_printf (text, _ ("%s. Default: %s."), _ (setting->description), fallback);
  else
    g_string_printf (text, "%s.", _ (setting->description));
  g_string_replace (text, "|", ", ", 0);
  if (get_hint (setting) != NULL)
    g_string_append_printf (text, " %s", get_hint (setting));
  return g_string_free (text, FALSE);
}
