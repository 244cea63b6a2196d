/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-events-page.h"
#include "admin-history-page.h"
#include "admin-list-page.h"
#include "admin-object-page.h"
#include "admin-outages-page.h"
#include "admin-pages.h"
#include "admin-quorum-page.h"
#include "admin-section.h"
#include "admin-sequence-page.h"

/* Which class of page shows what: an object, by its interface on the bus, or a section of the tree, by its name. */
static const struct
{
  const char *shows;
  GType (*get_type) (void);
} pages[] = {
  { "org.cluster.Cluster", admin_object_page_get_type },
  { "org.cluster.Node", admin_object_page_get_type },
  { "org.cluster.Group", admin_object_page_get_type },
  { "org.cluster.Resource", admin_object_page_get_type },
  { "org.cluster.ResourceType", admin_object_page_get_type },
  { "org.cluster.Network", admin_object_page_get_type },
  { "org.cluster.NetworkInterface", admin_object_page_get_type },
  { "org.cluster.FenceDevice", admin_object_page_get_type },
  { "org.cluster.Alert", admin_object_page_get_type },
  { "nodes", admin_list_page_get_type },
  { "groups", admin_list_page_get_type },
  { "resources", admin_list_page_get_type },
  { "resource-types", admin_list_page_get_type },
  { "networks", admin_list_page_get_type },
  { "network-interfaces", admin_list_page_get_type },
  { "fence-devices", admin_list_page_get_type },
  { "alerts", admin_list_page_get_type },
  { "outages", admin_outages_page_get_type },
  { "events", admin_events_page_get_type },
  { "history", admin_history_page_get_type },
  { "quorum", admin_quorum_page_get_type },
  { "sequences", admin_sequence_page_get_type },
};

/**
 * admin_pages_make:
 * @connection: the cluster
 * @item: an #AdminSection or a #ClusterObject
 *
 * Returns: (transfer floating) (nullable): its page; %NULL when nothing is shown of such an item
 */
AdminPage *
admin_pages_make (AdminConnection *connection,
                  GObject         *item)
{
  const char *name = ADMIN_IS_SECTION (item) ? admin_section_get_name (ADMIN_SECTION (item)) : cluster_object_get_interface (CLUSTER_OBJECT (item));

  for (guint i = 0; i < G_N_ELEMENTS (pages); i++)
    if (g_str_equal (pages[i].shows, name))
      return g_object_new (pages[i].get_type (), "connection", connection, "item", item, NULL);
  return NULL;
}
