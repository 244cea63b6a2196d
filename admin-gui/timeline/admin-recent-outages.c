/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-outages.h"
#include "admin-page.h"
#include "admin-recent-outages.h"

/* A drain causes a planned outage for each group, and the failures before it must still be among these. */
#define N_FETCHED 200

struct _AdminRecentOutages
{
  AdwBin parent_instance;

  ClusterClient *client;
  AdminOutages *outages;
  GtkListBox *list;
  guint max_rows;
};

G_DEFINE_FINAL_TYPE (AdminRecentOutages, admin_recent_outages, ADW_TYPE_BIN)

/* Rows are reused, so that the focus stays. @path is nullable. */
static void
show_row (AdminRecentOutages *self, guint index, const char *title, const char *details, const char *path)
{
  GtkListBoxRow *row = gtk_list_box_get_row_at_index (self->list, (int) index);

  if (row == NULL)
    {
      row = g_object_new (ADW_TYPE_ACTION_ROW, "use-markup", FALSE, "subtitle-lines", 2, NULL);
      gtk_list_box_append (self->list, GTK_WIDGET (row));
    }
  g_object_set (row, "title", title, "subtitle", details, "activatable", path != NULL, NULL);
  admin_accessible_set_name (GTK_WIDGET (row), title);
  g_object_set_data_full (G_OBJECT (row), "path", g_strdup (path), g_free);
}

static void
update (AdminRecentOutages *self)
{
  GPtrArray *all = admin_outages_get_list (self->outages);
  g_autoptr (GPtrArray) list = all != NULL ? admin_outages_choose (all, self->max_rows) : NULL;
  const char *problem = admin_outages_get_problem (self->outages);
  guint n = list != NULL ? list->len : 0;
  GtkListBoxRow *row;

  if (problem != NULL && !cluster_client_get_connected (self->client))
    problem = _ ("Connecting…");
  for (guint i = 0; i < n; i++)
    {
      g_autofree char *title = admin_outage_dup_title (list->pdata[i]);
      g_autofree char *details = admin_outage_dup_details (list->pdata[i]);

      show_row (self, i, title, details, cluster_outage_get_group_path (list->pdata[i]));
    }
  if (n == 0)
    show_row (self, n++,
              problem != NULL ? problem
              : list != NULL  ? _ ("No outages were recorded.")
                              : _ ("Loading…"),
              "", NULL);
  while ((row = gtk_list_box_get_row_at_index (self->list, (int) n)) != NULL)
    gtk_list_box_remove (self->list, GTK_WIDGET (row));
}

static void
activated_cb (AdminRecentOutages *self, GtkListBoxRow *row)
{
  const char *path = g_object_get_data (G_OBJECT (row), "path");
  ClusterObject *group = path != NULL ? cluster_client_get_object (self->client, path) : NULL;

  if (group != NULL)
    admin_page_show_object (GTK_WIDGET (self), group);
}

static void
mapped_cb (AdminRecentOutages *self)
{
  if (self->outages != NULL)
    admin_outages_set_watched (self->outages, gtk_widget_get_mapped (GTK_WIDGET (self)));
}

static void
admin_recent_outages_dispose (GObject *object)
{
  g_clear_object (&ADMIN_RECENT_OUTAGES (object)->outages);
  g_clear_object (&ADMIN_RECENT_OUTAGES (object)->client);
  G_OBJECT_CLASS (admin_recent_outages_parent_class)->dispose (object);
}

static void
admin_recent_outages_class_init (AdminRecentOutagesClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = admin_recent_outages_dispose;
  gtk_widget_class_set_template_from_resource (widget_class,
                                               "/org/cluster/Administrator/timeline/admin-recent-outages.ui");
  gtk_widget_class_bind_template_child (widget_class, AdminRecentOutages, list);
  gtk_widget_class_bind_template_callback (widget_class, activated_cb);
  gtk_widget_class_bind_template_callback (widget_class, mapped_cb);
}

static void
admin_recent_outages_init (AdminRecentOutages *self)
{
  gtk_widget_init_template (GTK_WIDGET (self));
}

GtkWidget *
admin_recent_outages_new (ClusterClient *client, guint max_rows)
{
  AdminRecentOutages *self = g_object_new (ADMIN_TYPE_RECENT_OUTAGES, NULL);

  self->client = g_object_ref (client);
  self->outages = admin_outages_new (client, N_FETCHED, FALSE);
  self->max_rows = max_rows;
  g_signal_connect_object (self->outages, "changed", G_CALLBACK (update), self, G_CONNECT_SWAPPED);
  update (self);
  return GTK_WIDGET (self);
}
