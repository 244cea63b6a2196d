/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-connection-banner.h"
#include "admin-maintenance-banner.h"
#include "admin-moment.h"
#include "admin-sequence-banner.h"
#include "admin-standing-banner.h"

/**
 * AdminConnectionBanner:
 *
 * Says above a page that what it shows may be old, since when, why, and what to do; or that it is a snapshot.
 */
struct _AdminConnectionBanner
{
  AdwBin parent_instance;

  GtkWidget *revealer;
  GtkWidget *label;
  GtkWidget *maintenance;
  GtkWidget *sequence;
  GtkWidget *standing;
  AdminConnection *connection;   /* (owned) (nullable) */
};

G_DEFINE_FINAL_TYPE (AdminConnectionBanner, admin_connection_banner, ADW_TYPE_BIN)

static char *
describe (AdminConnection *connection)
{
  GDateTime *lost_at = admin_connection_get_lost_at (connection);
  const char *problem = admin_connection_get_problem (connection);
  g_autofree char *since = lost_at != NULL ? g_date_time_format (lost_at, "%X") : NULL;
  ClusterClient *client = admin_connection_get_client (connection);
  guint64 snapshot_us = client != NULL ? cluster_client_get_record_time (client) : 0;
  g_autofree char *taken = snapshot_us != 0 ? admin_moment_format (snapshot_us) : NULL;

  if (taken != NULL)
    return g_strdup_printf (_("Snapshot from %s"), taken);
  if (since == NULL)
    return NULL;
  return g_strdup_printf (_("The cluster has been unreachable since %s. Showing its last known state. %s"), since, problem != NULL ? problem : "");
}

static void
update (AdminConnectionBanner *self)
{
  g_autofree char *text = self->connection != NULL ? describe (self->connection) : NULL;
  ClusterClient *client = self->connection != NULL ? admin_connection_get_client (self->connection) : NULL;

  if (text != NULL)
    gtk_label_set_text (GTK_LABEL (self->label), text);
  gtk_revealer_set_reveal_child (GTK_REVEALER (self->revealer), text != NULL);
  admin_maintenance_banner_set_client (ADMIN_MAINTENANCE_BANNER (self->maintenance), client);
  admin_sequence_banner_set_client (ADMIN_SEQUENCE_BANNER (self->sequence), client);
  admin_standing_banner_set_connection (ADMIN_STANDING_BANNER (self->standing), self->connection);
}

static void
admin_connection_banner_dispose (GObject *object)
{
  admin_connection_banner_set_connection (ADMIN_CONNECTION_BANNER (object), NULL);
  G_OBJECT_CLASS (admin_connection_banner_parent_class)->dispose (object);
}

static void
admin_connection_banner_class_init (AdminConnectionBannerClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = admin_connection_banner_dispose;
}

static void
admin_connection_banner_init (AdminConnectionBanner *self)
{
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0);

  self->revealer = gtk_revealer_new ();
  /* Read aloud when it appears. */
  self->label = g_object_new (GTK_TYPE_LABEL, "accessible-role", GTK_ACCESSIBLE_ROLE_ALERT, "wrap", TRUE, NULL);
  gtk_widget_add_css_class (self->label, "admin-banner");
  gtk_revealer_set_child (GTK_REVEALER (self->revealer), self->label);
  self->maintenance = g_object_new (ADMIN_TYPE_MAINTENANCE_BANNER, NULL);
  self->sequence = g_object_new (ADMIN_TYPE_SEQUENCE_BANNER, NULL);
  gtk_box_append (GTK_BOX (box), self->revealer);
  gtk_box_append (GTK_BOX (box), self->maintenance);
  gtk_box_append (GTK_BOX (box), self->sequence);
  self->standing = g_object_new (ADMIN_TYPE_STANDING_BANNER, NULL);
  gtk_box_append (GTK_BOX (box), self->standing);
  adw_bin_set_child (ADW_BIN (self), box);
}

/**
 * admin_connection_banner_new:
 *
 * Returns: (transfer floating): a banner that is not to be seen
 */
GtkWidget *
admin_connection_banner_new (void)
{
  return g_object_new (ADMIN_TYPE_CONNECTION_BANNER, NULL);
}

/**
 * admin_connection_banner_set_connection:
 * @self: a banner
 * @connection: (nullable): what it watches over from now on
 */
void
admin_connection_banner_set_connection (AdminConnectionBanner *self,
                                        AdminConnection       *connection)
{
  if (self->connection == connection)
    return;
  if (self->connection != NULL)
    g_signal_handlers_disconnect_by_data (self->connection, self);
  g_set_object (&self->connection, connection);
  admin_maintenance_banner_set_client (ADMIN_MAINTENANCE_BANNER (self->maintenance), NULL);
  admin_sequence_banner_set_client (ADMIN_SEQUENCE_BANNER (self->sequence), NULL);
  if (connection == NULL)
    return;
  g_signal_connect_swapped (connection, "notify::state", G_CALLBACK (update), self);
  g_signal_connect_swapped (connection, "notify::problem", G_CALLBACK (update), self);
  g_signal_connect_swapped (connection, "notify::client", G_CALLBACK (update), self);
  update (self);
}
