/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-clone.h"
#include "admin-dependency-view.h"
#include "admin-details.h"
#include "admin-event-view.h"
#include "admin-group-view.h"
#include "admin-history-view.h"
#include "admin-hosted-groups.h"
#include "admin-log-view.h"
#include "admin-overview.h"
#include "admin-related.h"
#include "admin-replication.h"
#include "admin-table.h"
#include "admin-views.h"

static GtkWidget *
new_related_table (AdminPage  *page,
                   const char *property,
                   GType       item_type,
                   const char *title)
{
  return admin_table_new (admin_page_get_client (page), admin_related_new (admin_page_get_object (page), property), item_type, title);
}

static GtkWidget *
make_resources (AdminPage *page)
{
  return new_related_table (page, "Resources", CLUSTER_TYPE_RESOURCE_OBJECT, _("Resources"));
}

static GtkWidget *
make_groups (AdminPage *page)
{
  return admin_table_new (admin_page_get_client (page), admin_hosted_groups_new (CLUSTER_NODE (admin_page_get_object (page))), CLUSTER_TYPE_GROUP, _("Groups"));
}

static GtkWidget *
make_interfaces (AdminPage *page)
{
  return new_related_table (page, "Interfaces", CLUSTER_TYPE_NETWORK_INTERFACE, _("Interfaces"));
}

/* Returns: (nullable): only a promotable clone has this view */
static GtkWidget *
make_replication (AdminPage *page)
{
  GtkWidget *clamp, *scrolled;

  if (!admin_clone_is_promotable (admin_page_get_object (page)))
    return NULL;
  clamp = g_object_new (ADW_TYPE_CLAMP, "child", admin_replication_new (admin_page_get_object (page)), "margin-start", 12, "margin-end", 12, NULL);
  scrolled = g_object_new (GTK_TYPE_SCROLLED_WINDOW, "child", clamp, "hscrollbar-policy", GTK_POLICY_NEVER, NULL);
  admin_accessible_set_name (scrolled, _("Replication"));
  return scrolled;
}

/* The views of the page of an object, by its interface on the bus; the first is shown first. */
static const struct
{
  const char *interface;
  const char *name;
  const char *title;
  const char *icon_name;
  GtkWidget *(*make) (AdminPage *page);
  const char *same;   /* (nullable): a property that all objects of its table share */
} views[] = {
  { "org.cluster.Cluster", "overview", N_("Overview"), "admin-cluster-symbolic", admin_overview_new },
  { "org.cluster.Node", "groups", N_("Groups"), "admin-group-symbolic", make_groups, "OwnerNode" },
  { "org.cluster.Node", "details", N_("Details"), "admin-details-symbolic", admin_details_new },
  { "org.cluster.Node", "interfaces", N_("Interfaces"), "admin-network-symbolic", make_interfaces, "Node" },
  { "org.cluster.Node", "events", N_("Events"), "admin-event-symbolic", admin_event_view_new },
  { "org.cluster.Node", "history", N_("History"), "admin-history-symbolic", admin_history_view_new },
  { "org.cluster.Node", "log", N_("Log"), "admin-log-symbolic", admin_log_view_new },
  { "org.cluster.Group", "summary", N_("Summary"), "admin-group-symbolic", admin_group_view_new },
  { "org.cluster.Group", "resources", N_("Resources"), "admin-resource-symbolic", make_resources, "Group" },
  { "org.cluster.Group", "replication", N_("Replication"), "admin-cluster-symbolic", make_replication },
  { "org.cluster.Group", "details", N_("Details"), "admin-details-symbolic", admin_details_new },
  { "org.cluster.Group", "dependencies", N_("Dependencies"), "admin-dependencies-symbolic", admin_dependency_view_new },
  { "org.cluster.Group", "events", N_("Events"), "admin-event-symbolic", admin_event_view_new },
  { "org.cluster.Group", "history", N_("History"), "admin-history-symbolic", admin_history_view_new },
  { "org.cluster.Resource", "details", N_("Details"), "admin-details-symbolic", admin_details_new },
  { "org.cluster.Resource", "dependencies", N_("Dependencies"), "admin-dependencies-symbolic", admin_dependency_view_new },
  { "org.cluster.Resource", "events", N_("Events"), "admin-event-symbolic", admin_event_view_new },
  { "org.cluster.Resource", "history", N_("History"), "admin-history-symbolic", admin_history_view_new },
  { "org.cluster.Resource", "log", N_("Log"), "admin-log-symbolic", admin_log_view_new },
  { "org.cluster.ResourceType", "resources", N_("Resources"), "admin-resource-symbolic", make_resources, "Type" },
  { "org.cluster.ResourceType", "details", N_("Details"), "admin-details-symbolic", admin_details_new },
  { "org.cluster.ResourceType", "history", N_("History"), "admin-history-symbolic", admin_history_view_new },
  { "org.cluster.Network", "interfaces", N_("Interfaces"), "admin-network-symbolic", make_interfaces },
  { "org.cluster.Network", "details", N_("Details"), "admin-details-symbolic", admin_details_new },
  { "org.cluster.Network", "events", N_("Events"), "admin-event-symbolic", admin_event_view_new },
  { "org.cluster.Network", "history", N_("History"), "admin-history-symbolic", admin_history_view_new },
  { "org.cluster.NetworkInterface", "details", N_("Details"), "admin-details-symbolic", admin_details_new },
  { "org.cluster.NetworkInterface", "events", N_("Events"), "admin-event-symbolic", admin_event_view_new },
  { "org.cluster.FenceDevice", "details", N_("Details"), "admin-details-symbolic", admin_details_new },
  { "org.cluster.FenceDevice", "events", N_("Events"), "admin-event-symbolic", admin_event_view_new },
  { "org.cluster.FenceDevice", "history", N_("History"), "admin-history-symbolic", admin_history_view_new },
  { "org.cluster.Alert", "details", N_("Details"), "admin-details-symbolic", admin_details_new },
  { "org.cluster.Alert", "history", N_("History"), "admin-history-symbolic", admin_history_view_new },
};

/**
 * admin_views_add:
 * @stack: an empty stack
 * @page: the page of an object
 *
 * Puts the views of the object into the stack.
 */
void
admin_views_add (AdwViewStack *stack,
                 AdminPage    *page)
{
  const char *interface = cluster_object_get_interface (admin_page_get_object (page));

  for (guint i = 0; i < G_N_ELEMENTS (views); i++)
    {
      GtkWidget *view;

      if (!g_str_equal (views[i].interface, interface))
        continue;
      view = views[i].make (page);
      if (view == NULL)
        continue;
      if (views[i].same != NULL)
        admin_table_hide (ADMIN_TABLE (view), views[i].same);
      adw_view_stack_page_set_icon_name (adw_view_stack_add_titled (stack, view, views[i].name, _(views[i].title)), views[i].icon_name);
    }
}

/**
 * admin_views_have_details:
 * @object: an object
 *
 * Returns: whether its page opens on its details
 */
gboolean
admin_views_have_details (ClusterObject *object)
{
  for (guint i = 0; i < G_N_ELEMENTS (views); i++)
    if (g_str_equal (views[i].interface, cluster_object_get_interface (object)))
      return views[i].make == admin_details_new;
  return FALSE;
}
