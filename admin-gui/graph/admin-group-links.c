/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-group-links.h"
#include "admin-group-web.h"
#include "admin-health.h"
#include "admin-page.h"
#include "admin-remark.h"
#include "admin-request-draft.h"
#include "admin-sketch.h"
#include "admin-standing.h"

/* The dependencies between a group and other groups: a diagram, a row for each direct one, and buttons that change
 * them. */
struct _AdminGroupLinks
{
  AdwPreferencesGroup parent_instance;
  ClusterObject *group; /* (owned) */
  GListStore *links;    /* (owned) (element-type AdminRemark) */
  char *drawn;          /* (owned) (nullable): the diagram in words */
  GtkWidget *diagram;
  GtkWidget *sketch;
  GtkWidget *list;
  GtkWidget *add;
};

G_DEFINE_FINAL_TYPE (AdminGroupLinks, admin_group_links, ADW_TYPE_PREFERENCES_GROUP)

static void
add_cb (AdminGroupLinks *self)
{
  gtk_widget_activate_action (GTK_WIDGET (self), "win.act-on", "(ss)", "depend", cluster_object_get_path (self->group));
}

static void
remove_cb (GtkWidget *button, AdminRemark *link)
{
  g_autoptr (GPtrArray) targets = g_ptr_array_new ();
  g_autoptr (AdminRequest) request = NULL;
  ClusterObject *dependent;
  const char *action = admin_remark_get_remedy (link, &dependent);

  g_ptr_array_add (targets, dependent);
  request = admin_request_new (admin_action_find (action), targets);
  admin_request_set (request, ADMIN_CHOICE_NODE, cluster_object_get_path (admin_remark_get_object (link)));
  gtk_widget_activate_action_variant (button, "win.ask-again", admin_request_save (request));
}

static void
activated_cb (GtkWidget *row, AdminRemark *link)
{
  admin_page_show_object (row, admin_remark_get_object (link));
}

static GtkWidget *
create_row_cb (gpointer link, gpointer add)
{
  GtkWidget *row = g_object_new (ADW_TYPE_ACTION_ROW, "use-markup", FALSE, "activatable", TRUE, NULL);
  ClusterObject *dependent;

  g_object_set (row, "title", admin_remark_get_title (link), "subtitle", admin_remark_get_text (link), NULL);
  admin_accessible_set_name (row, admin_remark_get_title (link));
  g_signal_connect_object (row, "activated", G_CALLBACK (activated_cb), link, 0);
  if (admin_remark_get_remedy (link, &dependent) != NULL)
    {
      GtkWidget *button = admin_text_button_new (_ ("Remove…"));

      gtk_widget_set_valign (button, GTK_ALIGN_CENTER);
      g_object_bind_property (add, "sensitive", button, "sensitive", G_BINDING_SYNC_CREATE);
      g_signal_connect_object (button, "clicked", G_CALLBACK (remove_cb), link, 0);
      adw_action_row_add_suffix (ADW_ACTION_ROW (row), button);
    }
  return row;
}

static void
draw (AdminGroupLinks *self)
{
  g_autoptr (AdminGroupWeb) web = admin_group_web_new (self->group);

  gtk_widget_set_visible (self->diagram, web != NULL);
  if (web == NULL || g_strcmp0 (web->spoken, self->drawn) == 0)
    return;
  g_free (self->drawn);
  self->drawn = g_strdup (web->spoken);
  admin_sketch_set_cards (ADMIN_SKETCH (self->sketch), web->names, web->states, web->needs);
  admin_accessible_set_name (self->sketch, web->spoken);
}

static void
update (AdminGroupLinks *self)
{
  ClusterClient *client = cluster_object_get_client (self->group);
  g_autoptr (GPtrArray) links = admin_group_web_list_links (self->group);

  admin_remark_fill (self->links, links);
  gtk_widget_set_visible (self->list, links->len > 0);
  gtk_widget_set_sensitive (self->add, admin_standing_can_change (client)
                                         && g_list_model_get_n_items (cluster_client_get_groups (client)) > 1);
  draw (self);
}

static void
admin_group_links_finalize (GObject *object)
{
  AdminGroupLinks *self = ADMIN_GROUP_LINKS (object);

  g_clear_object (&self->group);
  g_clear_object (&self->links);
  g_free (self->drawn);
  G_OBJECT_CLASS (admin_group_links_parent_class)->finalize (object);
}

static void
admin_group_links_class_init (AdminGroupLinksClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->finalize = admin_group_links_finalize;
  g_type_ensure (ADMIN_TYPE_SKETCH);
  gtk_widget_class_set_template_from_resource (widget_class, "/org/cluster/Administrator/graph/admin-group-links.ui");
  gtk_widget_class_bind_template_child (widget_class, AdminGroupLinks, diagram);
  gtk_widget_class_bind_template_child (widget_class, AdminGroupLinks, sketch);
  gtk_widget_class_bind_template_child (widget_class, AdminGroupLinks, list);
  gtk_widget_class_bind_template_child (widget_class, AdminGroupLinks, add);
  gtk_widget_class_bind_template_callback (widget_class, add_cb);
}

static void
admin_group_links_init (AdminGroupLinks *self)
{
  gtk_widget_init_template (GTK_WIDGET (self));
  self->links = g_list_store_new (ADMIN_TYPE_REMARK);
  admin_accessible_set_name (self->diagram, _ ("Diagram of Groups"));
  admin_accessible_set_name (self->list, _ ("Dependencies Between Groups"));
  gtk_list_box_bind_model (GTK_LIST_BOX (self->list), G_LIST_MODEL (self->links), create_row_cb, self->add, NULL);
}

GtkWidget *
admin_group_links_new (ClusterObject *group)
{
  AdminGroupLinks *self = g_object_new (ADMIN_TYPE_GROUP_LINKS, NULL);
  ClusterClient *client = cluster_object_get_client (group);

  self->group = g_object_ref (group);
  if (client != NULL)
    {
      /* The health gathers the changes of all objects into one signal. */
      g_signal_connect_object (admin_health_of (client), "changed", G_CALLBACK (update), self, G_CONNECT_SWAPPED);
      g_signal_connect_object (client, "notify::connected", G_CALLBACK (update), self, G_CONNECT_SWAPPED);
    }
  update (self);
  return GTK_WIDGET (self);
}
