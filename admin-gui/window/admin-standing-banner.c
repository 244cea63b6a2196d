/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-access.h"
#include "admin-majority.h"
#include "admin-standing-banner.h"
#include "admin-standing.h"

/**
 * AdminStandingBanner:
 *
 * Says above every page that the window shows the view of a node without quorum, or that it is read-only.
 */
struct _AdminStandingBanner
{
  GtkBox parent_instance;

  AdminConnection *connection;    /* (owned) (nullable) */
  GSignalGroup *majority_signals; /* (owned) */
  GSignalGroup *client_signals;   /* (owned) */

  GtkWidget *minority;
  GtkWidget *read_only;
};

G_DEFINE_FINAL_TYPE (AdminStandingBanner, admin_standing_banner, GTK_TYPE_BOX)

static void
update_minority (AdminStandingBanner *self)
{
  gboolean is_connected =
    self->connection != NULL && admin_connection_get_state (self->connection) == ADMIN_CONNECTION_CONNECTED;
  g_autofree char *notice = is_connected ? admin_majority_dup_notice (admin_majority_of (self->connection)) : NULL;

  if (notice != NULL && !g_str_equal (notice, gtk_label_get_text (GTK_LABEL (self->minority))))
    gtk_label_set_text (GTK_LABEL (self->minority), notice);
  gtk_widget_set_visible (self->minority, notice != NULL);
}

static void
update_read_only (AdminStandingBanner *self)
{
  ClusterClient *client = self->connection != NULL ? admin_connection_get_live_client (self->connection) : NULL;

  gtk_widget_set_visible (self->read_only, admin_standing_has (client, ADMIN_STANDING_READ_ONLY));
}

static void
unlock_cb (AdminStandingBanner *self)
{
  admin_access_unlock (self->connection);
}

static void
admin_standing_banner_dispose (GObject *object)
{
  AdminStandingBanner *self = ADMIN_STANDING_BANNER (object);

  g_clear_object (&self->majority_signals);
  g_clear_object (&self->client_signals);
  g_clear_object (&self->connection);
  G_OBJECT_CLASS (admin_standing_banner_parent_class)->dispose (object);
}

static void
admin_standing_banner_class_init (AdminStandingBannerClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = admin_standing_banner_dispose;
  gtk_widget_class_set_template_from_resource (widget_class,
                                               "/org/cluster/Administrator/window/admin-standing-banner.ui");
  gtk_widget_class_bind_template_child (widget_class, AdminStandingBanner, minority);
  gtk_widget_class_bind_template_child (widget_class, AdminStandingBanner, read_only);
  gtk_widget_class_bind_template_callback (widget_class, unlock_cb);
}

static void
admin_standing_banner_init (AdminStandingBanner *self)
{
  gtk_widget_init_template (GTK_WIDGET (self));
  self->majority_signals = g_signal_group_new (ADMIN_TYPE_MAJORITY);
  g_signal_group_connect_swapped (self->majority_signals, "changed", G_CALLBACK (update_minority), self);
  self->client_signals = g_signal_group_new (CLUSTER_TYPE_CLIENT);
  g_signal_group_connect_swapped (self->client_signals, "object-changed", G_CALLBACK (update_read_only), self);
}

/* Call it again whenever the state or the client of @connection changes. */
void
admin_standing_banner_set_connection (AdminStandingBanner *self, AdminConnection *connection)
{
  g_set_object (&self->connection, connection);
  g_signal_group_set_target (self->majority_signals, connection != NULL ? admin_majority_of (connection) : NULL);
  g_signal_group_set_target (self->client_signals,
                             connection != NULL ? admin_connection_get_live_client (connection) : NULL);
  update_minority (self);
  update_read_only (self);
}
