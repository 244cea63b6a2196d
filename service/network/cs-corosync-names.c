/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <inttypes.h>
#include <string.h>

#include "cs-corosync-names.h"
#include "cs-host-name.h"

static gboolean
have_same_short_name (const char *one, const char *other)
{
  gsize length = strcspn (one, ".");

  return length == strcspn (other, ".") && g_ascii_strncasecmp (one, other, length) == 0;
}

/**
 * cs_corosync_names_disambiguate:
 * @conf: the configuration for one machine
 * @local_node: the node ID of that machine
 * @host_name: (nullable): its host name; %NULL: that of this machine
 *
 * Corosync looks for its own entry by host name, with and without the domain, before it looks at addresses
 * (find_local_node() in totemconfig.c). Another node that has this machine's host name therefore gets a neutral name in
 * this machine's file.
 */
void
cs_corosync_names_disambiguate (CsCorosyncConf *conf, guint32 local_node, const char *host_name)
{
  CsCorosyncConfNode *local = cs_corosync_conf_get_node (conf, local_node);

  if (host_name == NULL)
    host_name = cs_host_name_get ();
  if (local == NULL || g_str_equal (local->name, host_name))
    return;
  for (guint i = 0; i < conf->nodes->len; i++)
    {
      CsCorosyncConfNode *node = conf->nodes->pdata[i];

      if (node == local || !have_same_short_name (node->name, host_name))
        continue;
      g_free (node->name);
      node->name = g_strdup_printf ("nodeid_%" PRIu32, node->id);
    }
}

/**
 * cs_corosync_names_make_room:
 * @conf: a configuration
 * @name: of a node that must stay in it for now
 * @addresses: of that node
 *
 * Removes the nodes that have the same name or one of the same addresses, as the successor of a replaced node does.
 */
void
cs_corosync_names_make_room (CsCorosyncConf *conf, const char *name, const char *const *addresses)
{
  for (guint i = conf->nodes->len; i-- > 0;)
    {
      CsCorosyncConfNode *node = conf->nodes->pdata[i];
      gboolean collides = g_strcmp0 (node->name, name) == 0;

      for (guint j = 0; !collides && node->addresses[j] != NULL; j++)
        collides = g_strv_contains (addresses, node->addresses[j]);
      if (collides)
        g_ptr_array_remove_index (conf->nodes, i);
    }
}
