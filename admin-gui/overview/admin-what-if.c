/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-nodes.h"
#include "admin-state.h"
#include "admin-votes.h"
#include "admin-what-if.h"

/* How many nodes stand beside each other at most. */
#define MAX_COLUMNS 8

/**
 * AdminWhatIf:
 *
 * A picture of the nodes: those that are clicked are thought of as failed, and the service tells at once what would become of the cluster.
 */
struct _AdminWhatIf
{
  GtkBox parent_instance;

  ClusterClient *client;    /* (owned) */
  GCancellable *asking;     /* (owned) (nullable) */
  GtkWidget *nodes;
  GtkWidget *image;
  GtkWidget *answer;
};

G_DEFINE_FINAL_TYPE (AdminWhatIf, admin_what_if, GTK_TYPE_BOX)

static void
stop_asking (AdminWhatIf *self)
{
  if (self->asking != NULL)
    g_cancellable_cancel (self->asking);
  g_clear_object (&self->asking);
}

static void
admin_what_if_dispose (GObject *object)
{
  AdminWhatIf *self = ADMIN_WHAT_IF (object);

  stop_asking (self);
  g_clear_object (&self->client);
  G_OBJECT_CLASS (admin_what_if_parent_class)->dispose (object);
}

static void
admin_what_if_class_init (AdminWhatIfClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = admin_what_if_dispose;
}

static void
admin_what_if_init (AdminWhatIf *self)
{
  GtkWidget *line = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 12);

  gtk_orientable_set_orientation (GTK_ORIENTABLE (self), GTK_ORIENTATION_VERTICAL);
  gtk_box_set_spacing (GTK_BOX (self), 12);
  self->nodes = gtk_flow_box_new ();
  gtk_flow_box_set_selection_mode (GTK_FLOW_BOX (self->nodes), GTK_SELECTION_NONE);
  gtk_flow_box_set_max_children_per_line (GTK_FLOW_BOX (self->nodes), MAX_COLUMNS);
  gtk_flow_box_set_homogeneous (GTK_FLOW_BOX (self->nodes), TRUE);
  admin_accessible_set_name (self->nodes, _("Nodes to simulate as failed"));
  self->image = gtk_image_new ();
  gtk_widget_set_valign (self->image, GTK_ALIGN_START);
  self->answer = gtk_label_new (NULL);
  gtk_label_set_xalign (GTK_LABEL (self->answer), 0);
  gtk_label_set_wrap (GTK_LABEL (self->answer), TRUE);
  gtk_label_set_wrap_mode (GTK_LABEL (self->answer), PANGO_WRAP_WORD_CHAR);
  gtk_box_append (GTK_BOX (line), self->image);
  gtk_box_append (GTK_BOX (line), self->answer);
  gtk_box_append (GTK_BOX (self), self->nodes);
  gtk_box_append (GTK_BOX (self), line);
}

/* ---- the answer ---- */

static void
show_answer (AdminWhatIf *self,
             const char  *state,
             const char  *text)
{
  const AdminState *shown = admin_state_find (state);
  const char *classes[] = { shown->style, NULL };

  gtk_image_set_from_icon_name (GTK_IMAGE (self->image), shown->icon_name);
  gtk_widget_set_css_classes (self->image, classes);
  gtk_label_set_text (GTK_LABEL (self->answer), text);
}

static void
answered_cb (GObject      *source,
             GAsyncResult *result,
             gpointer      user_data)
{
  g_autoptr(AdminWhatIf) self = user_data;
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) reply = cluster_object_query_finish (CLUSTER_OBJECT (source), result, &error);
  g_autoptr(GVariant) answer = reply != NULL ? g_variant_get_child_value (reply, 0) : NULL;
  const char *text = "";
  gboolean is_quorate = FALSE;

  if (g_error_matches (error, G_IO_ERROR, G_IO_ERROR_CANCELLED))
    return;
  g_clear_object (&self->asking);
  if (answer == NULL)
    {
      show_answer (self, "unknown", error->message);
      return;
    }
  g_variant_lookup (answer, "quorate", "b", &is_quorate);
  g_variant_lookup (answer, "text", "&s", &text);
  show_answer (self, is_quorate ? "quorate" : "inquorate", text);
}

/* Everything that is clicked is asked together. */
static void
ask (AdminWhatIf *self)
{
  ClusterQuorum *quorum = cluster_client_get_quorum (self->client);
  guint n_down = 0;
  GVariantBuilder paths;

  stop_asking (self);
  g_variant_builder_init (&paths, G_VARIANT_TYPE_OBJECT_PATH_ARRAY);
  for (GtkWidget *child = gtk_widget_get_first_child (self->nodes); child != NULL; child = gtk_widget_get_next_sibling (child))
    {
      GtkWidget *button = gtk_flow_box_child_get_child (GTK_FLOW_BOX_CHILD (child));

      if (!gtk_toggle_button_get_active (GTK_TOGGLE_BUTTON (button)))
        continue;
      g_variant_builder_add (&paths, "o", gtk_widget_get_name (button));
      n_down++;
    }
  if (n_down == 0 || quorum == NULL)
    {
      g_variant_builder_clear (&paths);
      show_answer (self, "info", _("Select nodes to see what would happen if they failed. The nodes are not affected."));
      return;
    }
  self->asking = g_cancellable_new ();
  cluster_object_query_async (CLUSTER_OBJECT (quorum), "WhatIfDown", g_variant_new ("(ao)", &paths), NULL, self->asking, answered_cb, g_object_ref (self));
}

/* ---- the nodes ---- */

static void
update_button (ClusterClient *client,
               GtkWidget     *button)
{
  ClusterObject *node = cluster_client_get_object (client, gtk_widget_get_name (button));
  GtkWidget *box = gtk_button_get_child (GTK_BUTTON (button)), *image = gtk_widget_get_first_child (box);
  GtkWidget *name = gtk_widget_get_next_sibling (image), *votes = gtk_widget_get_next_sibling (name);
  gboolean is_down = gtk_toggle_button_get_active (GTK_TOGGLE_BUTTON (button));
  const AdminState *state = node != NULL ? admin_state_of (node) : admin_state_find ("unknown");
  const AdminState *shown = is_down ? admin_state_find ("down") : state;
  const char *classes[] = { shown->style, NULL };
  g_autofree char *vote = admin_votes_describe (node != NULL ? admin_votes_get (node) : 0);
  const char *word = is_down ? _("Simulated Failure") : admin_state_get_word (state);
  g_autofree char *spoken = NULL;

  if (node == NULL)
    return;
  spoken = g_strjoin (", ", cluster_object_get_name (node), word, vote, NULL);
  gtk_image_set_from_icon_name (GTK_IMAGE (image), shown->icon_name);
  gtk_widget_set_css_classes (image, classes);
  gtk_label_set_text (GTK_LABEL (name), cluster_object_get_name (node));
  gtk_label_set_text (GTK_LABEL (votes), vote);
  gtk_widget_set_tooltip_text (button, word);
  admin_accessible_set_name (button, spoken);
}

static void
toggled_cb (AdminWhatIf *self,
            GtkWidget   *button)
{
  update_button (self->client, button);
  ask (self);
}

static void
add_node (AdminWhatIf   *self,
          ClusterObject *node)
{
  GtkWidget *button = gtk_toggle_button_new (), *box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 6);
  GtkWidget *image = gtk_image_new (), *name = gtk_label_new (NULL), *votes = gtk_label_new (NULL);

  gtk_image_set_icon_size (GTK_IMAGE (image), GTK_ICON_SIZE_LARGE);
  gtk_label_set_ellipsize (GTK_LABEL (name), PANGO_ELLIPSIZE_MIDDLE);
  gtk_label_set_max_width_chars (GTK_LABEL (name), 14);
  gtk_widget_add_css_class (votes, "caption");
  gtk_box_append (GTK_BOX (box), image);
  gtk_box_append (GTK_BOX (box), name);
  gtk_box_append (GTK_BOX (box), votes);
  gtk_button_set_child (GTK_BUTTON (button), box);
  gtk_widget_set_name (button, cluster_object_get_path (node));
  gtk_widget_add_css_class (button, "admin-voter");
  g_signal_connect_object (button, "toggled", G_CALLBACK (toggled_cb), self, G_CONNECT_SWAPPED);
  gtk_flow_box_append (GTK_FLOW_BOX (self->nodes), button);
  gtk_widget_set_focusable (gtk_widget_get_parent (button), FALSE);
  update_button (self->client, button);
}

/* Whether there is a button for each node, and for no others. */
static gboolean
has_same_nodes (AdminWhatIf *self,
                GListModel  *nodes)
{
  GtkWidget *child = gtk_widget_get_first_child (self->nodes);

  for (guint i = 0; i < g_list_model_get_n_items (nodes); i++, child = gtk_widget_get_next_sibling (child))
    {
      g_autoptr(ClusterObject) node = g_list_model_get_item (nodes, i);

      if (child == NULL || !g_str_equal (gtk_widget_get_name (gtk_flow_box_child_get_child (GTK_FLOW_BOX_CHILD (child))), cluster_object_get_path (node)))
        return FALSE;
    }
  return child == NULL;
}

/**
 * admin_what_if_update:
 * @self: a picture
 *
 * Shows the nodes as they are now, and asks again when something was asked.
 */
void
admin_what_if_update (AdminWhatIf *self)
{
  GListModel *nodes = admin_nodes_by_name (self->client);
  GtkWidget *child;

  if (!has_same_nodes (self, nodes))
    {
      while ((child = gtk_widget_get_first_child (self->nodes)) != NULL)
        gtk_flow_box_remove (GTK_FLOW_BOX (self->nodes), child);
      for (guint i = 0; i < g_list_model_get_n_items (nodes); i++)
        {
          g_autoptr(ClusterObject) node = g_list_model_get_item (nodes, i);

          add_node (self, node);
        }
    }
  for (child = gtk_widget_get_first_child (self->nodes); child != NULL; child = gtk_widget_get_next_sibling (child))
    update_button (self->client, gtk_flow_box_child_get_child (GTK_FLOW_BOX_CHILD (child)));
  ask (self);
}

/**
 * admin_what_if_new:
 * @client: a client
 *
 * Returns: (transfer floating): the picture
 */
GtkWidget *
admin_what_if_new (ClusterClient *client)
{
  AdminWhatIf *self = g_object_new (ADMIN_TYPE_WHAT_IF, NULL);

  self->client = g_object_ref (client);
  admin_what_if_update (self);
  return GTK_WIDGET (self);
}
