/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-sequence-page.h"
#include "admin-sequence-view.h"

/* The last drill and the last update of a cluster, the newer one first. */
struct _AdminSequencePage
{
  AdminPage parent_instance;
  GtkWidget *start;
  GtkWidget *hint;
  AdminSequenceView *views[2];
};

G_DEFINE_FINAL_TYPE (AdminSequencePage, admin_sequence_page, ADMIN_TYPE_PAGE)

static const char *
get_hint (ClusterClient *client)
{
  if (client != NULL && cluster_client_get_record_time (client) != 0)
    return _ ("For past drills and updates, see the events.");
  return _ ("To start a drill, select groups or a node, and open More Actions.");
}

static void
refresh (AdminSequencePage *self)
{
  ClusterClient *client = admin_page_get_client (ADMIN_PAGE (self));
  g_autoptr (AdminSequence) drill = admin_sequence_read (client, "LastDrill");
  g_autoptr (AdminSequence) update = admin_sequence_read (client, "LastUpdate");
  gboolean is_drill_first = drill != NULL && (update == NULL || drill->started_us > update->started_us);
  gboolean is_idle = (drill == NULL || !drill->is_active) && (update == NULL || !update->is_active);

  gtk_label_set_text (GTK_LABEL (self->hint), get_hint (client));
  gtk_widget_set_visible (self->start, is_idle);
  admin_sequence_view_show (self->views[0], is_drill_first ? drill : update, client);
  admin_sequence_view_show (self->views[1], is_drill_first ? update : drill, client);
}

static void
object_changed_cb (AdminSequencePage *self, ClusterObject *object)
{
  if (CLUSTER_IS_CLUSTER (object))
    refresh (self);
}

static void
admin_sequence_page_constructed (GObject *object)
{
  AdminSequencePage *self = ADMIN_SEQUENCE_PAGE (object);
  AdminConnection *connection = admin_page_get_connection (ADMIN_PAGE (self));

  G_OBJECT_CLASS (admin_sequence_page_parent_class)->constructed (object);
  g_signal_connect_object (admin_connection_get_client (connection), "object-changed", G_CALLBACK (object_changed_cb),
                           self, G_CONNECT_SWAPPED);
  g_signal_connect_object (connection, "notify::state", G_CALLBACK (refresh), self, G_CONNECT_SWAPPED);
  refresh (self);
}

static void
admin_sequence_page_class_init (AdminSequencePageClass *klass)
{
  G_OBJECT_CLASS (klass)->constructed = admin_sequence_page_constructed;
}

static void
admin_sequence_page_init (AdminSequencePage *self)
{
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 24), *button = admin_text_button_new (_ ("_Update Nodes…"));
  GtkWidget *clamp = g_object_new (ADW_TYPE_CLAMP, "child", box, "maximum-size", 800, NULL);
  GtkWidget *scrolled =
    g_object_new (GTK_TYPE_SCROLLED_WINDOW, "child", clamp, "hscrollbar-policy", GTK_POLICY_NEVER, NULL);

  self->start = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 12);
  self->hint = g_object_new (GTK_TYPE_LABEL, "wrap", TRUE, "wrap-mode", PANGO_WRAP_WORD_CHAR, "xalign", 0.0, "hexpand",
                             TRUE, NULL);
  g_object_set (button, "action-name", "win.update", "valign", GTK_ALIGN_CENTER, NULL);
  gtk_box_append (GTK_BOX (self->start), self->hint);
  gtk_box_append (GTK_BOX (self->start), button);
  gtk_box_append (GTK_BOX (box), self->start);
  for (guint i = 0; i < G_N_ELEMENTS (self->views); i++)
    {
      self->views[i] = g_object_new (ADMIN_TYPE_SEQUENCE_VIEW, NULL);
      gtk_box_append (GTK_BOX (box), GTK_WIDGET (self->views[i]));
    }
  gtk_widget_add_css_class (box, "admin-overview");
  admin_accessible_set_name (scrolled, _ ("Drills and Updates"));
  adw_bin_set_child (ADW_BIN (self), scrolled);
}
