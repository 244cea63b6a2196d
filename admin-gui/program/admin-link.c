/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "admin-link.h"
#include "admin-place.h"

/*
 * A link to something in a cluster, which people can send to each other: `cluster:Finance/group/00000000000000a1`. It names the cluster and not the way
 * there, since everybody has their own. So a link from a stranger makes no connection.
 */

#define SCHEME "cluster:"
#define ROOT "/org/cluster/"

/**
 * admin_link_make:
 * @connection: a cluster
 * @place: a place in it
 *
 * Returns: (transfer full): the link to it
 */
char *
admin_link_make (AdminConnection *connection,
                 const char      *place)
{
  g_autofree char *cluster = g_uri_escape_string (admin_connection_get_title (connection), NULL, FALSE);

  return g_strconcat (SCHEME, cluster, "/", g_str_has_prefix (place, ROOT) ? place + strlen (ROOT) : place, NULL);
}

/**
 * admin_link_parse:
 * @link: what somebody clicked
 * @place: (out): where it leads in its cluster
 *
 * Returns: (transfer full) (nullable): name of the cluster; %NULL when it is no such link
 */
char *
admin_link_parse (const char  *link,
                  char       **place)
{
  const char *start = link + strlen (SCHEME), *slash;
  g_autofree char *cluster = NULL;

  if (g_ascii_strncasecmp (link, SCHEME, strlen (SCHEME)) != 0)
    return NULL;
  /* Some programs write `cluster://`. */
  start += strspn (start, "/");
  slash = start + strcspn (start, "/");
  cluster = g_uri_unescape_segment (start, slash, NULL);
  if (cluster == NULL || *cluster == '\0')
    return NULL;
  if (strchr (slash, '/') == NULL || slash[1] == '\0')
    *place = g_strdup (ADMIN_PLACE_CLUSTER);
  else if (strchr (slash + 1, '/') != NULL || g_str_equal (slash, "/Cluster"))
    *place = g_strconcat (ROOT, slash + 1, NULL);
  else
    *place = g_strdup (slash + 1);
  return g_steal_pointer (&cluster);
}

/**
 * admin_link_find_connection:
 * @connections: (element-type AdminConnection): the clusters
 * @cluster: name of a cluster
 *
 * Returns: (transfer none) (nullable): the one that is called so; %NULL when none is, or is known to be yet
 */
AdminConnection *
admin_link_find_connection (GListModel *connections,
                            const char *cluster)
{
  for (guint i = 0; i < g_list_model_get_n_items (connections); i++)
    {
      g_autoptr(AdminConnection) connection = g_list_model_get_item (connections, i);

      if (g_str_equal (admin_connection_get_title (connection), cluster))
        return connection;
    }
  return NULL;
}
