/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-application-groups.h"
#include "admin-backup.h"
#include "admin-card-grid.h"
#include "admin-group-summary.h"
#include "admin-group-view.h"
#include "admin-health.h"
#include "admin-outages.h"
#include "admin-remark-list.h"
#include "admin-standing.h"

#define PART_EMS 22
#define VIEW "org.cluster.view"

enum
{
  SERVICE,
  ADDRESSES,
  AVAILABILITY,
  CHECKS,
  STANDBYS,
  DATA,
  N_PARTS
};

/* The summary of the application that a group belongs to. While it is shown, it has the service plan a move to each
 * standby, because only the service knows all rules. It asks again only after a change that can alter the answers. */
struct _AdminGroupView
{
  AdwBin parent_instance;

  ClusterObject *group;  /* (owned) */
  ClusterObject *front;  /* (owned) (nullable): the group that @outages and @refusals are about */
  AdminOutages *outages; /* (owned) (nullable) */
  GListStore *rows[N_PARTS];
  GHashTable *refusals; /* (owned): see admin_group_summary_of_standbys() */
  GPtrArray *unasked;   /* (owned) (element-type utf8): the paths of the nodes that are still to be planned */
  GCancellable *asking; /* (owned) (nullable) */
  gboolean are_plans_old;
  gboolean is_locked; /* a plan would need a password */
  GtkWidget *parts;
};

G_DEFINE_FINAL_TYPE (AdminGroupView, admin_group_view, ADW_TYPE_BIN)

static void update (AdminGroupView *self);

static ClusterObject *
get_main (AdminGroupView *self)
{
  return CLUSTER_OBJECT (admin_application_groups_get_main (CLUSTER_GROUP (self->group)));
}

/* Takes @remarks. */
static void
fill (AdminGroupView *self, guint part, GPtrArray *remarks)
{
  ClusterObject *cluster = CLUSTER_OBJECT (cluster_client_get_cluster (cluster_object_get_client (self->group)));

  /* A row about the cluster leads nowhere, and that suits a row about the group of this page. */
  for (guint i = 0; i < remarks->len; i++)
    if (admin_remark_get_object (remarks->pdata[i]) == self->group)
      {
        g_autoptr (AdminRemark) old = remarks->pdata[i];

        remarks->pdata[i] = admin_remark_new (cluster, admin_remark_get_state (old), admin_remark_get_title (old),
                                              admin_remark_get_text (old));
      }
  admin_remark_fill (self->rows[part], remarks);
  g_ptr_array_unref (remarks);
}

static gboolean
is_live (AdminGroupView *self)
{
  ClusterClient *client = cluster_object_get_client (self->group);

  return cluster_client_get_connected (client) && cluster_client_get_record_time (client) == 0;
}

static gboolean
can_plan (AdminGroupView *self)
{
  return is_live (self)
         && (!cluster_group_is_clone (CLUSTER_GROUP (self->front)) || admin_clone_is_promotable (self->front))
         && g_strv_contains ((const char *const[]){ "online", "partial", NULL }, admin_state_of (self->front)->name);
}

static void
planned_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (GVariant) reply = cluster_object_query_finish (CLUSTER_OBJECT (source), result, &error);
  AdminGroupView *self = user_data;

  if (g_error_matches (error, G_IO_ERROR, G_IO_ERROR_CANCELLED)) /* @self may have been freed */
    return;
  g_clear_object (&self->asking);
  g_hash_table_insert (self->refusals, g_ptr_array_steal_index (self->unasked, 0),
                       g_strdup (reply != NULL ? "" : error->message));
  update (self);
}

/* polkit forgets a password after some minutes, and nobody is to be asked for it who has clicked nothing. */
static void
checked_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (GVariant) reply = cluster_object_query_finish (CLUSTER_OBJECT (source), result, &error);
  g_autoptr (GVariant) granted = reply != NULL ? g_variant_get_child_value (reply, 0) : NULL;
  g_autoptr (GPtrArray) standbys = NULL;
  AdminGroupView *self = user_data;
  gboolean may_look = TRUE;

  if (g_error_matches (error, G_IO_ERROR, G_IO_ERROR_CANCELLED)) /* @self may have been freed */
    return;
  g_clear_object (&self->asking);
  if (cluster_object_get_client (self->group) == NULL)
    return;
  if (granted != NULL)
    g_variant_lookup (granted, VIEW, "b", &may_look);
  self->is_locked = !may_look;
  standbys = admin_group_summary_list_standbys (get_main (self));
  for (guint i = 0; may_look && i < standbys->len; i++)
    g_ptr_array_add (self->unasked, g_strdup (cluster_object_get_path (standbys->pdata[i])));
  update (self);
}

static void
plan_next (AdminGroupView *self)
{
  ClusterCluster *cluster = cluster_client_get_cluster (cluster_object_get_client (self->group));

  if (self->asking != NULL || !gtk_widget_get_mapped (GTK_WIDGET (self)) || !can_plan (self)
      || (self->unasked->len == 0 && !self->are_plans_old))
    return;
  self->asking = g_cancellable_new ();
  if (self->unasked->len > 0)
    {
      cluster_object_query_async (self->front, "Plan",
                                  g_variant_new_parsed ("('Move', [<%o>])", self->unasked->pdata[0]), NULL,
                                  self->asking, planned_cb, self);
      return;
    }
  self->are_plans_old = FALSE;
  cluster_object_query_async (CLUSTER_OBJECT (cluster), "CheckAccess", g_variant_new_parsed ("([%s],)", VIEW), NULL,
                              self->asking, checked_cb, self);
}

static void
forget_plans (AdminGroupView *self)
{
  g_cancellable_cancel (self->asking);
  g_clear_object (&self->asking);
  g_ptr_array_set_size (self->unasked, 0);
  g_hash_table_remove_all (self->refusals);
  self->are_plans_old = TRUE;
}

static void
follow_front (AdminGroupView *self, ClusterObject *front)
{
  if (!g_set_object (&self->front, front))
    return;
  forget_plans (self);
  g_clear_object (&self->outages);
  self->outages = admin_outages_new_for_group (front);
  g_signal_connect_object (self->outages, "changed", G_CALLBACK (update), self, G_CONNECT_SWAPPED);
  admin_outages_set_watched (self->outages, gtk_widget_get_mapped (GTK_WIDGET (self)));
}

static GPtrArray *
list_availability (AdminGroupView *self, ClusterObject *main_group)
{
  const char *problem = admin_outages_get_problem (self->outages);
  GPtrArray *rows;

  if (admin_outages_get_list (self->outages) != NULL)
    return admin_group_summary_of_availability (main_group, admin_outages_get_availability (self->outages),
                                                admin_outages_get_list (self->outages));
  rows = g_ptr_array_new_with_free_func (g_object_unref);
  admin_group_summary_add (rows, self->group, "info", problem != NULL ? _ ("Unknown") : _ ("Loading…"), problem);
  return rows;
}

static GPtrArray *
list_data (ClusterObject *main_group)
{
  ClusterClient *client = cluster_object_get_client (main_group);
  GPtrArray *rows = admin_group_summary_of_data (main_group);

  if (admin_backup_find_type (client) == NULL)
    return rows;
  g_ptr_array_add (rows, admin_backup_describe (main_group, FALSE));
  if (admin_standing_can_change (client) && cluster_client_get_record_time (client) == 0)
    admin_remark_set_remedy (rows->pdata[rows->len - 1], "backups", NULL);
  return rows;
}

static void
update (AdminGroupView *self)
{
  ClusterClient *client = self->group != NULL ? cluster_object_get_client (self->group) : NULL;
  ClusterObject *main_group;

  if (client == NULL || cluster_client_get_cluster (client) == NULL)
    return;
  main_group = get_main (self);
  follow_front (self, admin_group_summary_get_front (main_group));
  if (!can_plan (self))
    forget_plans (self);
  plan_next (self);
  fill (self, SERVICE, admin_group_summary_of_service (main_group));
  fill (self, ADDRESSES, admin_group_summary_of_addresses (main_group));
  fill (self, AVAILABILITY, list_availability (self, main_group));
  fill (self, CHECKS, admin_group_summary_of_checks (main_group));
  fill (self, STANDBYS,
        admin_group_summary_of_standbys (main_group, can_plan (self) && !self->is_locked ? self->refusals : NULL));
  fill (self, DATA, list_data (main_group));
}

static void
object_changed_cb (AdminGroupView *self, ClusterObject *object, const char *const *properties)
{
  static const char *const decisive[] = { "State", "OwnerNode", "InstanceStates", "Problems", "Revision", "Migration" };

  for (guint i = 0; i < G_N_ELEMENTS (decisive) && !CLUSTER_IS_RESOURCE_OBJECT (object); i++)
    self->are_plans_old |= g_strv_contains (properties, decisive[i]);
}

static void
mapped_cb (AdminGroupView *self)
{
  if (self->outages != NULL)
    admin_outages_set_watched (self->outages, gtk_widget_get_mapped (GTK_WIDGET (self)));
  if (gtk_widget_get_mapped (GTK_WIDGET (self)))
    update (self);
}

static void
admin_group_view_dispose (GObject *object)
{
  AdminGroupView *self = ADMIN_GROUP_VIEW (object);

  forget_plans (self);
  g_clear_object (&self->outages);
  g_clear_object (&self->front);
  g_clear_object (&self->group);
  G_OBJECT_CLASS (admin_group_view_parent_class)->dispose (object);
}

static void
admin_group_view_finalize (GObject *object)
{
  AdminGroupView *self = ADMIN_GROUP_VIEW (object);

  for (guint i = 0; i < N_PARTS; i++)
    g_object_unref (self->rows[i]);
  g_hash_table_unref (self->refusals);
  g_ptr_array_unref (self->unasked);
  G_OBJECT_CLASS (admin_group_view_parent_class)->finalize (object);
}

static void
admin_group_view_class_init (AdminGroupViewClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = admin_group_view_dispose;
  G_OBJECT_CLASS (klass)->finalize = admin_group_view_finalize;
  gtk_widget_class_set_template_from_resource (widget_class, "/org/cluster/Administrator/overview/admin-group-view.ui");
  gtk_widget_class_bind_template_child (widget_class, AdminGroupView, parts);
  gtk_widget_class_bind_template_callback (widget_class, mapped_cb);
}

/* The builder file has a box with a title for each part, in the order of the enumeration. */
static void
admin_group_view_init (AdminGroupView *self)
{
  GtkWidget *part;

  self->refusals = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  self->unasked = g_ptr_array_new_with_free_func (g_free);
  gtk_widget_init_template (GTK_WIDGET (self));
  admin_card_grid_attach (self->parts, PART_EMS);
  part = gtk_widget_get_first_child (self->parts);
  for (guint i = 0; i < N_PARTS; i++, part = gtk_widget_get_next_sibling (part))
    {
      const char *title = gtk_label_get_text (GTK_LABEL (gtk_widget_get_first_child (part)));

      self->rows[i] = g_list_store_new (ADMIN_TYPE_REMARK);
      gtk_box_append (GTK_BOX (part), admin_remark_list_new (self->rows[i], title));
    }
}

/* Returns: (transfer floating): the first view on the page of a group */
GtkWidget *
admin_group_view_new (AdminPage *page)
{
  AdminGroupView *self = g_object_new (ADMIN_TYPE_GROUP_VIEW, NULL);
  ClusterClient *client = admin_page_get_client (page);

  self->group = g_object_ref (admin_page_get_object (page));
  g_signal_connect_object (client, "object-changed", G_CALLBACK (object_changed_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (client, "notify::connected", G_CALLBACK (update), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (admin_health_of (client), "changed", G_CALLBACK (update), self, G_CONNECT_SWAPPED);
  update (self);
  return GTK_WIDGET (self);
}
