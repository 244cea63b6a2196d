/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-copy-progress.h"
#include "admin-volume.h"

/* A bar for each volume whose data is being copied or compared. It is hidden while there is none.
 * The signal `changed` has the text of the first bar, or an empty string. */
struct _AdminCopyProgress
{
  GtkBox parent_instance;

  AdminConnection *connection;
  GSignalGroup *news; /* of its live client */
};

#define MAX_BARS 4

static const char *const kinds[][2] = {
  /* xgettext:c-format */
  { "import-percent", N_ ("Copying the data of “%s” to its volume: %u%%") },
  /* xgettext:c-format */
  { "resync-percent", N_ ("Updating the second copy of “%s”: %u%%") },
  /* xgettext:c-format */
  { "verify-percent", N_ ("Comparing the copies of “%s”: %u%%") },
};

G_DEFINE_FINAL_TYPE (AdminCopyProgress, admin_copy_progress, GTK_TYPE_BOX)

static guint changed_signal;

static gboolean
is_volume (ClusterObject *object)
{
  return CLUSTER_IS_RESOURCE_OBJECT (object) && admin_volume_find (object) != NULL;
}

/* Returns NULL if no node of @volume reports a progress. */
static char *
describe (ClusterResourceObject *volume, guint *percent)
{
  g_autoptr (GVariant) health = cluster_object_get_value (CLUSTER_OBJECT (volume), "Health");
  ClusterObject *group = CLUSTER_OBJECT (cluster_resource_object_get_group (volume));

  for (guint i = 0; i < G_N_ELEMENTS (kinds) && health != NULL && group != NULL; i++)
    for (gsize j = 0; j < g_variant_n_children (health); j++)
      {
        g_autoptr (GVariant) entry = g_variant_get_child_value (health, j);
        g_autoptr (GVariant) figures = g_variant_lookup_value (entry, "figures", G_VARIANT_TYPE_VARDICT);

        if (figures != NULL && g_variant_lookup (figures, kinds[i][0], "u", percent))
          return g_strdup_printf (_ (kinds[i][1]), cluster_object_get_name (group), *percent);
      }
  return NULL;
}

/* Reuses @bar unless it is NULL. Returns the bar after it. */
static GtkWidget *
show_bar (AdminCopyProgress *self, GtkWidget *bar, const char *text, guint percent)
{
  if (bar == NULL)
    {
      bar = g_object_new (GTK_TYPE_PROGRESS_BAR, "show-text", TRUE, "ellipsize", PANGO_ELLIPSIZE_END, "margin-start",
                          12, "margin-end", 12, "margin-top", 6, "margin-bottom", 6, NULL);
      gtk_box_append (GTK_BOX (self), bar);
    }
  gtk_progress_bar_set_text (GTK_PROGRESS_BAR (bar), text);
  gtk_progress_bar_set_fraction (GTK_PROGRESS_BAR (bar), percent / 100.0);
  admin_accessible_set_name (bar, text);
  return gtk_widget_get_next_sibling (bar);
}

static void
update (AdminCopyProgress *self)
{
  ClusterClient *client = admin_connection_get_live_client (self->connection);
  gboolean is_connected = admin_connection_get_state (self->connection) == ADMIN_CONNECTION_CONNECTED;
  GListModel *resources = client != NULL && is_connected ? cluster_client_get_resources (client) : NULL;
  GtkWidget *bar = gtk_widget_get_first_child (GTK_WIDGET (self));
  guint n_bars = 0, percent = 0;

  g_signal_group_set_target (self->news, client);
  for (guint i = 0; resources != NULL && i < g_list_model_get_n_items (resources) && n_bars < MAX_BARS; i++)
    {
      g_autoptr (ClusterObject) resource = g_list_model_get_item (resources, i);
      g_autofree char *text = is_volume (resource) ? describe (CLUSTER_RESOURCE_OBJECT (resource), &percent) : NULL;

      if (text == NULL)
        continue;
      bar = show_bar (self, bar, text, percent);
      n_bars++;
    }
  for (GtkWidget *next; bar != NULL; bar = next)
    {
      next = gtk_widget_get_next_sibling (bar);
      gtk_box_remove (GTK_BOX (self), bar);
    }
  bar = gtk_widget_get_first_child (GTK_WIDGET (self));
  gtk_widget_set_visible (GTK_WIDGET (self), bar != NULL);
  g_signal_emit (self, changed_signal, 0, bar != NULL ? gtk_progress_bar_get_text (GTK_PROGRESS_BAR (bar)) : "");
}

static void
news_cb (AdminCopyProgress *self, ClusterObject *object)
{
  if (is_volume (object))
    update (self);
}

static void
admin_copy_progress_dispose (GObject *object)
{
  AdminCopyProgress *self = ADMIN_COPY_PROGRESS (object);

  if (self->connection != NULL)
    g_signal_handlers_disconnect_by_data (self->connection, self);
  g_clear_object (&self->news);
  g_clear_object (&self->connection);
  G_OBJECT_CLASS (admin_copy_progress_parent_class)->dispose (object);
}

static void
admin_copy_progress_class_init (AdminCopyProgressClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = admin_copy_progress_dispose;
  changed_signal = g_signal_new ("changed", ADMIN_TYPE_COPY_PROGRESS, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL,
                                 G_TYPE_NONE, 1, G_TYPE_STRING);
}

static void
admin_copy_progress_init (AdminCopyProgress *self)
{
  static const char *const signals[] = { "object-added", "object-changed", "object-removed" };

  self->news = g_signal_group_new (CLUSTER_TYPE_CLIENT);
  for (guint i = 0; i < G_N_ELEMENTS (signals); i++)
    g_signal_group_connect_swapped (self->news, signals[i], G_CALLBACK (news_cb), self);
}

AdminCopyProgress *
admin_copy_progress_new (void)
{
  return g_object_new (ADMIN_TYPE_COPY_PROGRESS, "orientation", GTK_ORIENTATION_VERTICAL, "visible", FALSE, NULL);
}

void
admin_copy_progress_set_connection (AdminCopyProgress *self, AdminConnection *connection)
{
  if (self->connection == connection)
    return;
  if (self->connection != NULL)
    g_signal_handlers_disconnect_by_data (self->connection, self);
  g_set_object (&self->connection, connection);
  g_signal_connect_swapped (connection, "notify::live-client", G_CALLBACK (update), self);
  g_signal_connect_swapped (connection, "notify::state", G_CALLBACK (update), self);
  update (self);
}
