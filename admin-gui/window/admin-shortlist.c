/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-application-groups.h"
#include "admin-health.h"
#include "admin-place.h"
#include "admin-section.h"
#include "admin-shortlist.h"
#include "admin-tree.h"

#define MAX_GROUPS 20

/* Selects the rows of a cluster in the sidebar. A search shows the rows that match. Otherwise a cluster with more than
 * MAX_GROUPS groups lists only those that have a problem, and the application of the current page. */
struct _AdminShortlist
{
  GtkFilter parent_instance;

  char *search;   /* (owned): case-folded */
  GObject *group; /* (weak) (nullable): of the current page */
};

G_DEFINE_FINAL_TYPE (AdminShortlist, admin_shortlist, GTK_TYPE_FILTER)

/* The addresses of a clone are listed below it. They get a row of their own while only they have a problem. */
static gboolean
lists_group (AdminShortlist *self, ClusterClient *client, gpointer group)
{
  gboolean has_problem = admin_health_has_problem (group, NULL, NULL);
  gpointer main_group;

  if (!has_problem && group != self->group
      && g_list_model_get_n_items (cluster_client_get_groups (client)) > MAX_GROUPS)
    return FALSE;
  main_group = admin_application_groups_get_main (group);
  return main_group == group || (has_problem && !admin_health_has_problem (main_group, NULL, NULL));
}

static gboolean
admin_shortlist_match (GtkFilter *filter, gpointer item)
{
  AdminShortlist *self = ADMIN_SHORTLIST (filter);
  ClusterClient *client = CLUSTER_IS_GROUP (item) ? cluster_object_get_client (item) : NULL;

  if (admin_tree_is_fold (item))
    return *self->search == '\0';
  if (*self->search != '\0')
    {
      g_autofree char *title = admin_place_dup_title (item), *folded = g_utf8_casefold (title, -1);

      return strstr (folded, self->search) != NULL;
    }
  if (ADMIN_IS_SECTION (item))
    return !admin_section_is_rare (item);
  return client == NULL || lists_group (self, client, item);
}

static void
admin_shortlist_finalize (GObject *object)
{
  AdminShortlist *self = ADMIN_SHORTLIST (object);

  g_free (self->search);
  g_clear_weak_pointer (&self->group);
  G_OBJECT_CLASS (admin_shortlist_parent_class)->finalize (object);
}

static void
admin_shortlist_class_init (AdminShortlistClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = admin_shortlist_finalize;
  GTK_FILTER_CLASS (klass)->match = admin_shortlist_match;
}

static void
admin_shortlist_init (AdminShortlist *self)
{
  self->search = g_strdup ("");
}

AdminShortlist *
admin_shortlist_new (void)
{
  return g_object_new (ADMIN_TYPE_SHORTLIST, NULL);
}

void
admin_shortlist_set_search (AdminShortlist *self, const char *text)
{
  g_free (self->search);
  self->search = g_strstrip (g_utf8_casefold (text, -1));
  gtk_filter_changed (GTK_FILTER (self), GTK_FILTER_CHANGE_DIFFERENT);
}

/* @item (nullable) is what the current page shows. */
void
admin_shortlist_set_shown (AdminShortlist *self, GObject *item)
{
  if (CLUSTER_IS_RESOURCE_OBJECT (item))
    item = G_OBJECT (cluster_resource_object_get_group (CLUSTER_RESOURCE_OBJECT (item)));
  if (CLUSTER_IS_GROUP (item)
      && g_set_weak_pointer (&self->group, G_OBJECT (admin_application_groups_get_main (CLUSTER_GROUP (item)))))
    gtk_filter_changed (GTK_FILTER (self), GTK_FILTER_CHANGE_DIFFERENT);
}
