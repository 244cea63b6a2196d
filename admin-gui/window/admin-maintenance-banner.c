/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-health.h"
#include "admin-maintenance-banner.h"
#include "admin-maintenance.h"
#include "admin-standing.h"

/* Shown above every page of a cluster while the whole cluster is in maintenance mode. */
struct _AdminMaintenanceBanner
{
  GtkBox parent_instance;
  ClusterClient *client; /* (owned) (nullable) */
  GSignalGroup *health_signals;
  GtkWidget *end;
};

G_DEFINE_FINAL_TYPE (AdminMaintenanceBanner, admin_maintenance_banner, GTK_TYPE_BOX)

static ClusterObject *
get_cluster (AdminMaintenanceBanner *self)
{
  return self->client != NULL ? CLUSTER_OBJECT (cluster_client_get_cluster (self->client)) : NULL;
}

static void
update (AdminMaintenanceBanner *self)
{
  g_autofree char *text = get_cluster (self) != NULL ? admin_maintenance_describe (get_cluster (self)) : NULL;

  gtk_widget_set_visible (GTK_WIDGET (self), text != NULL);
  gtk_widget_set_tooltip_text (GTK_WIDGET (self), text);
  gtk_widget_set_sensitive (self->end, text != NULL && admin_standing_can_change (self->client));
}

static void
end_cb (AdminMaintenanceBanner *self)
{
  if (get_cluster (self) != NULL)
    gtk_widget_activate_action (GTK_WIDGET (self), "win.act-on", "(ss)", "end-maintenance-mode",
                                cluster_object_get_path (get_cluster (self)));
}

static void
admin_maintenance_banner_finalize (GObject *object)
{
  AdminMaintenanceBanner *self = ADMIN_MAINTENANCE_BANNER (object);

  g_clear_object (&self->health_signals);
  g_clear_object (&self->client);
  G_OBJECT_CLASS (admin_maintenance_banner_parent_class)->finalize (object);
}

static void
admin_maintenance_banner_class_init (AdminMaintenanceBannerClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->finalize = admin_maintenance_banner_finalize;
  gtk_widget_class_set_template_from_resource (widget_class,
                                               "/org/cluster/Administrator/window/admin-maintenance-banner.ui");
  gtk_widget_class_bind_template_child (widget_class, AdminMaintenanceBanner, end);
  gtk_widget_class_bind_template_callback (widget_class, end_cb);
}

static void
admin_maintenance_banner_init (AdminMaintenanceBanner *self)
{
  gtk_widget_init_template (GTK_WIDGET (self));
  self->health_signals = g_signal_group_new (ADMIN_TYPE_HEALTH);
  g_type_class_unref (g_type_class_ref (ADMIN_TYPE_HEALTH)); /* registers its signal */
  g_signal_group_connect_object (self->health_signals, "changed", G_CALLBACK (update), self, G_CONNECT_SWAPPED);
}

/* @client: (nullable): the cluster to follow. Set it again when its connection is lost or restored. */
void
admin_maintenance_banner_set_client (AdminMaintenanceBanner *self, ClusterClient *client)
{
  g_signal_group_set_target (self->health_signals, client != NULL ? admin_health_of (client) : NULL);
  g_set_object (&self->client, client);
  update (self);
}
