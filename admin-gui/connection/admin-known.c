/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-known.h"
#include "admin-settings.h"

/* The name and the node addresses of each cluster that was opened by a host name. Saved connections have their own. */

#define SETTING "known-clusters"

/* Stores what @client knows under the @key of its route. */
void
admin_known_remember (const char *key, ClusterClient *client)
{
  ClusterRemote *remote = cluster_client_get_remote (client);
  ClusterObject *cluster = CLUSTER_OBJECT (cluster_client_get_cluster (client));
  g_autoptr (GVariant) all = NULL, old = NULL, new = NULL;
  GVariantDict dict;

  if (remote == NULL || cluster == NULL || cluster_remote_get_name (remote) != NULL || admin_settings_get () == NULL)
    return;
  all = g_settings_get_value (admin_settings_get (), SETTING);
  old = g_variant_lookup_value (all, key, NULL);
  new = g_variant_ref_sink (
    g_variant_new ("(s^as)", cluster_object_get_name (cluster), cluster_remote_get_addresses (remote)));
  if (old != NULL && g_variant_equal (old, new))
    return;
  g_variant_dict_init (&dict, all);
  g_variant_dict_insert_value (&dict, key, new);
  g_settings_set_value (admin_settings_get (), SETTING, g_variant_dict_end (&dict));
}

/* Gives @remote the addresses that are stored under @key. Returns: (transfer full) (nullable): the cluster's name */
char *
admin_known_recall (const char *key, ClusterRemote *remote)
{
  g_autoptr (GVariant) all =
    admin_settings_get () != NULL ? g_settings_get_value (admin_settings_get (), SETTING) : NULL;
  g_auto (GStrv) addresses = NULL;
  char *name;

  if (all == NULL || !g_variant_lookup (all, key, "(s^as)", &name, &addresses))
    return NULL;
  cluster_remote_learn_addresses (remote, (const char *const *) addresses, NULL);
  return name;
}
