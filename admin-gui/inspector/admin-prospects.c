/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-clone.h"
#include "admin-health.h"
#include "admin-moment.h"
#include "admin-nodes.h"
#include "admin-plan.h"
#include "admin-prospects.h"
#include "admin-sequence.h"

/**
 * AdminProspects:
 *
 * Of each node that a group is not on: how long a move there would take, or what would have to change first. A row leads to that move. The nodes are asked
 * about one after the other, since a plan is work for the service.
 */
struct _AdminProspects
{
  AdwPreferencesGroup parent_instance;

  ClusterGroup *group;   /* (owned) */
  GtkWidget *list;       /* a row for each node, named by its path */
  GtkWidget *asked;      /* (owned) (nullable): the row whose answer is on its way */
  gboolean is_old;       /* what is being asked */
};

G_DEFINE_FINAL_TYPE (AdminProspects, admin_prospects, ADW_TYPE_PREFERENCES_GROUP)

static void ask_from (AdminProspects *self,
                      GtkWidget      *row);

/* Returns: (nullable): whether the group is known to work on the node */
static char *
describe_record (ClusterObject *group,
                 const char    *node_path)
{
  ClusterClient *client = cluster_object_get_client (group);
  ClusterObject *node = client != NULL ? cluster_client_get_object (client, node_path) : NULL;
  g_autoptr(GVariant) times = cluster_object_get_value (group, "LastRan");
  gboolean is_replica = admin_clone_is_promotable (group);
  g_autofree char *time = NULL;
  guint64 time_us;

  if (node != NULL && admin_health_has_problem (group, "standby-failed", cluster_object_get_name (node)))
    return g_strdup (_("Last Start Failed"));
  if (node == NULL || times == NULL || !admin_sequence_is_supported (client))
    return NULL;
  if (!g_variant_lookup (times, node_path, "t", &time_us) || time_us == 0)
    return g_strdup (is_replica ? _("This replica is not known to have been the primary. A drill tests it.")
                                : _("The group is not known to have run here. A drill tests it."));
  time = admin_moment_format (time_us);
  return g_strdup_printf (is_replica ? _("Last primary here: %s") : _("Last ran here: %s"), time);
}

static char *
describe (GVariant   *reply,
          const char *record)
{
  g_autoptr(GVariant) plan = g_variant_get_child_value (reply, 0);
  g_autoptr(AdminPlan) words = admin_plan_new (plan, NULL);
  g_autofree const char **warnings = NULL;
  g_autofree char *time = NULL;
  GString *text = g_string_new (NULL);
  guint duration_ms = 0;

  g_variant_lookup (plan, "duration-ms", "u", &duration_ms);
  g_variant_lookup (plan, "warnings", "^a&s", &warnings);
  time = admin_plan_dup_time (plan, NULL, duration_ms);
  if (words->migrates)
    g_string_assign (text, _("Live migration"));
  else
    g_string_printf (text, _("Estimated move time: %s"), time);
  if (record != NULL)
    g_string_append_printf (text, "\n%s", record);
  for (guint i = 0; warnings != NULL && warnings[i] != NULL; i++)
    g_string_append_printf (text, "\n%s", warnings[i]);
  return g_string_free (text, FALSE);
}

static void
planned_cb (GObject      *source,
            GAsyncResult *result,
            gpointer      user_data)
{
  g_autoptr(AdminProspects) self = user_data;
  g_autoptr(GtkWidget) row = g_steal_pointer (&self->asked);
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) reply = cluster_object_query_finish (CLUSTER_OBJECT (source), result, &error);
  g_autofree char *record = describe_record (CLUSTER_OBJECT (self->group), gtk_widget_get_name (row));
  g_autofree char *text = reply != NULL ? describe (reply, record) : g_strdup (error->message);

  if (gtk_widget_get_root (GTK_WIDGET (self)) == NULL)
    return;
  adw_action_row_set_subtitle (ADW_ACTION_ROW (row), text);
  gtk_list_box_row_set_activatable (GTK_LIST_BOX_ROW (row), reply != NULL);
  if (gtk_widget_get_visible (GTK_WIDGET (self))) /* else the next question might ask for a password */
    ask_from (self, gtk_widget_get_next_sibling (row));
}

static void
ask_from (AdminProspects *self,
          GtkWidget      *row)
{
  while (row != NULL && !gtk_widget_get_visible (row))
    row = gtk_widget_get_next_sibling (row);
  if (row != NULL)
    {
      self->asked = g_object_ref (row);
      /* Unlike the option `plan` of Move, this needs no more than the right to look. */
      cluster_object_query_async (CLUSTER_OBJECT (self->group), "Plan", g_variant_new_parsed ("('Move', [<%o>])", gtk_widget_get_name (row)), NULL, NULL,
                                  planned_cb, g_object_ref (self));
    }
  else if (self->is_old)
    admin_prospects_ask (self);
}

static void
hide_owner (AdminProspects *self)
{
  ClusterClient *client = cluster_object_get_client (CLUSTER_OBJECT (self->group));
  gboolean has_others = FALSE;

  for (GtkWidget *row = gtk_widget_get_first_child (self->list); row != NULL; row = gtk_widget_get_next_sibling (row))
    {
      ClusterObject *node = client != NULL ? cluster_client_get_object (client, gtk_widget_get_name (row)) : NULL;

      gtk_widget_set_visible (row, node != NULL && admin_clone_is_destination (self->group, CLUSTER_NODE (node)));
      has_others |= gtk_widget_get_visible (row);
    }
  gtk_widget_set_visible (GTK_WIDGET (self), has_others);
}

static GtkWidget *
create_row_cb (gpointer node,
               gpointer user_data)
{
  GtkWidget *row = g_object_new (ADW_TYPE_ACTION_ROW, "name", cluster_object_get_path (node), "use-markup", FALSE, "subtitle", _("Loading…"), NULL);
  GtkWidget *arrow = gtk_image_new_from_icon_name ("admin-forward-symbolic");

  g_object_bind_property (node, "name", row, "title", G_BINDING_SYNC_CREATE);
  g_object_bind_property (row, "activatable", arrow, "visible", G_BINDING_SYNC_CREATE);
  adw_action_row_add_suffix (ADW_ACTION_ROW (row), arrow);
  return row;
}

static void
activated_cb (AdminProspects *self,
              GtkWidget      *row)
{
  gtk_widget_activate_action (row, "win.move-to", "(ss)", cluster_object_get_path (CLUSTER_OBJECT (self->group)), gtk_widget_get_name (row));
}

static void
admin_prospects_finalize (GObject *object)
{
  g_clear_object (&ADMIN_PROSPECTS (object)->group);
  G_OBJECT_CLASS (admin_prospects_parent_class)->finalize (object);
}

static void
admin_prospects_class_init (AdminProspectsClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = admin_prospects_finalize;
}

static void
admin_prospects_init (AdminProspects *self)
{
  self->list = g_object_new (GTK_TYPE_LIST_BOX, "selection-mode", GTK_SELECTION_NONE, NULL);
  gtk_widget_add_css_class (self->list, "boxed-list");
  admin_accessible_set_name (self->list, _("Failover Targets"));
  g_signal_connect_swapped (self->list, "row-activated", G_CALLBACK (activated_cb), self);
  adw_preferences_group_set_title (ADW_PREFERENCES_GROUP (self), _("Failover Targets"));
  adw_preferences_group_add (ADW_PREFERENCES_GROUP (self), self->list);
}

/**
 * admin_prospects_new:
 * @group: a group of a cluster as it is
 *
 * Returns: (transfer floating): its prospects, not asked for yet
 */
GtkWidget *
admin_prospects_new (ClusterGroup *group)
{
  AdminProspects *self = g_object_new (ADMIN_TYPE_PROSPECTS, NULL);
  GListModel *nodes = admin_nodes_by_name (cluster_object_get_client (CLUSTER_OBJECT (group)));

  self->group = g_object_ref (group);
  gtk_list_box_bind_model (GTK_LIST_BOX (self->list), nodes, create_row_cb, NULL, NULL);
  hide_owner (self);
  return GTK_WIDGET (self);
}

/**
 * admin_prospects_ask:
 * @self: prospects
 *
 * Asks the service about each node. The last answers stay until the next are there.
 */
void
admin_prospects_ask (AdminProspects *self)
{
  hide_owner (self);
  self->is_old = self->asked != NULL;
  if (self->asked == NULL)
    ask_from (self, gtk_widget_get_first_child (self->list));
}
