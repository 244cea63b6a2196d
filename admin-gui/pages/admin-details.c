/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-attribute-group.h"
#include "admin-details.h"
#include "admin-fact-row.h"
#include "admin-figure-group.h"
#include "admin-instance-group.h"
#include "admin-link-group.h"
#include "admin-parameter-group.h"
#include "admin-related.h"

/* The details page of an object: its parameters, figures, related objects and properties. */

/* Lists that may be long are views of their own: admin-views.c. */
static const struct
{
  const char *interface;
  const char *property;
  const char *title;
} links[] = {
  { "org.cluster.Group", "PreferredOwners", N_("Preferred Owners, in Order") },
  { "org.cluster.Resource", "Dependencies", N_("Depends On") },
  { "org.cluster.Resource", "Dependents", N_("Required By") },
  { "org.cluster.Resource", "PossibleOwners", N_("Possible Owners") },
  { "org.cluster.ResourceType", "PossibleOwners", N_("Installed On") },
  { "org.cluster.NetworkInterface", "Peers", N_("Reachable Peers") },
  { "org.cluster.FenceDevice", "Nodes", N_("Can Fence") },
  { "org.cluster.Cluster", "UnprotectedNodes", N_("Nodes Without Fencing") },
};

static void
add_links (AdwPreferencesPage *sheet,
           ClusterObject      *object)
{
  for (guint i = 0; i < G_N_ELEMENTS (links); i++)
    if (g_str_equal (links[i].interface, cluster_object_get_interface (object)))
      adw_preferences_page_add (sheet, ADW_PREFERENCES_GROUP (admin_link_group_new (_(links[i].title), admin_related_new (object, links[i].property))));
}

/* A title without rows says nothing. */
static void
row_visible_cb (GtkWidget  *group,
                GParamSpec *pspec,
                GtkWidget  *row)
{
  gboolean is_visible = FALSE;

  for (GtkWidget *child = gtk_widget_get_first_child (gtk_widget_get_parent (row)); child != NULL; child = gtk_widget_get_next_sibling (child))
    is_visible |= gtk_widget_get_visible (child);
  gtk_widget_set_visible (group, is_visible);
}

static void
add_facts (AdwPreferencesPage *sheet,
           ClusterObject      *object)
{
  const char *interface = cluster_object_get_interface (object);
  const char *title = NULL;
  GtkWidget *group = NULL;

  for (const AdminFact *fact = admin_fact_next (interface, NULL); fact != NULL; fact = admin_fact_next (interface, fact))
    {
      GtkWidget *row = admin_fact_row_new (object, fact);

      if (g_strcmp0 (title, fact->group) != 0)
        {
          title = fact->group;
          group = adw_preferences_group_new ();
          adw_preferences_group_set_title (ADW_PREFERENCES_GROUP (group), admin_fact_get_group (fact));
          adw_preferences_page_add (sheet, ADW_PREFERENCES_GROUP (group));
        }
      adw_preferences_group_add (ADW_PREFERENCES_GROUP (group), row);
      g_signal_connect_object (row, "notify::visible", G_CALLBACK (row_visible_cb), group, G_CONNECT_SWAPPED);
      row_visible_cb (group, NULL, row);
    }
}

/**
 * admin_details_add:
 * @sheet: gets groups of rows, live
 * @object: what they are about
 */
void
admin_details_add (AdwPreferencesPage *sheet,
                   ClusterObject      *object)
{
  adw_preferences_page_add (sheet, ADW_PREFERENCES_GROUP (admin_parameter_group_new (object)));
  if (CLUSTER_IS_RESOURCE_OBJECT (object))
    adw_preferences_page_add (sheet, ADW_PREFERENCES_GROUP (admin_figure_group_new (object)));
  if (CLUSTER_IS_GROUP (object) || CLUSTER_IS_RESOURCE_OBJECT (object))
    adw_preferences_page_add (sheet, ADW_PREFERENCES_GROUP (admin_instance_group_new (object)));
  add_links (sheet, object);
  add_facts (sheet, object);
  if (CLUSTER_IS_NODE (object))
    adw_preferences_page_add (sheet, ADW_PREFERENCES_GROUP (admin_attribute_group_new (object)));
}

/**
 * admin_details_new:
 * @page: the page of an object
 *
 * Returns: (transfer floating): the view
 */
GtkWidget *
admin_details_new (AdminPage *page)
{
  GtkWidget *sheet = adw_preferences_page_new ();

  admin_details_add (ADW_PREFERENCES_PAGE (sheet), admin_page_get_object (page));
  /* What scrolls takes the focus. */
  admin_accessible_set_name (gtk_widget_get_first_child (sheet), _("Details"));
  return sheet;
}
