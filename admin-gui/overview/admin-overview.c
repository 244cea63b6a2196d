/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-action-state.h"
#include "admin-action.h"
#include "admin-application-groups.h"
#include "admin-card-drag.h"
#include "admin-card-grid.h"
#include "admin-clone.h"
#include "admin-health.h"
#include "admin-migration.h"
#include "admin-node-card.h"
#include "admin-nodes.h"
#include "admin-overview.h"
#include "admin-problem-row.h"
#include "admin-recent-outages.h"
#include "admin-remark-list.h"
#include "admin-summary.h"

#define MAX_OUTAGES 5
/* Every row makes the font of the wall display smaller. */
#define MAX_OUTAGES_ON_WALL 3
#define CARD_EMS 15
#define SUMMARY_EMS 30
/* More cards need several rows, and would push the problems off the screen. */
#define FEW_NODES 5
#define GROUPS_OF_FEW 12
#define GROUPS_OF_MANY 4

/* The page of a cluster, and the wall display: a card for each node, the problems, recent outages, and the quorum. */
struct _AdminOverview
{
  AdwBin parent_instance;

  ClusterClient *client; /* (owned) */
  GListStore *votes;     /* (owned) (element-type AdminRemark) */
  gboolean is_on_wall;
  GtkScrolledWindow *scrolled;
  GtkBox *box;
  GtkWidget *nodes;
  GtkWidget *cards;
  GtkWidget *rebalance;
  GtkWidget *problems_part;
  GtkWidget *problems;
  GtkWidget *summaries;
  GtkBox *outages_part;
  GtkBox *votes_part;
};

G_DEFINE_FINAL_TYPE (AdminOverview, admin_overview, ADW_TYPE_BIN)

static GPtrArray *
get_groups (GHashTable *by_node, gpointer node)
{
  if (!g_hash_table_contains (by_node, node))
    g_hash_table_insert (by_node, node, g_ptr_array_new ());
  return g_hash_table_lookup (by_node, node);
}

/* Returns: (element-type ClusterNode GPtrArray): the applications on each node. Those without a node have the key NULL. */
static GHashTable *
place_groups (ClusterClient *client)
{
  GHashTable *by_node = g_hash_table_new_full (NULL, NULL, NULL, (GDestroyNotify) g_ptr_array_unref);
  GListModel *groups = cluster_client_get_groups (client);

  for (guint i = 0; i < g_list_model_get_n_items (groups); i++)
    {
      g_autoptr(ClusterObject) group = g_list_model_get_item (groups, i);
      g_autoptr(GPtrArray) instances = admin_clone_list_instances (group);
      gpointer owner = cluster_group_get_owner (CLUSTER_GROUP (group)), target = admin_migration_get_target (group);

      if (admin_application_groups_is_part (CLUSTER_GROUP (group)))
        continue;
      for (guint j = 0; j < instances->len; j++)
        g_ptr_array_add (get_groups (by_node, ((AdminInstance *) instances->pdata[j])->node), group);
      if (instances->len == 0)
        g_ptr_array_add (get_groups (by_node, owner), group);
      if (target != NULL && target != owner)
        g_ptr_array_add (get_groups (by_node, target), group);
    }
  return by_node;
}

/* Returns the card of @node, moved or inserted after @previous. */
static GtkWidget *
place_card (AdminOverview *self, ClusterNode *node, GtkWidget *previous)
{
  GtkWidget *card = gtk_widget_get_first_child (self->cards);

  while (card != NULL && admin_node_card_get_node (ADMIN_NODE_CARD (card)) != node)
    card = gtk_widget_get_next_sibling (card);
  if (card == NULL)
    gtk_box_insert_child_after (GTK_BOX (self->cards), card = admin_node_card_new (node), previous);
  else if (gtk_widget_get_prev_sibling (card) != previous)
    gtk_box_reorder_child_after (GTK_BOX (self->cards), card, previous);
  return card;
}

static void
show_nodes (AdminOverview *self)
{
  GListModel *nodes = admin_nodes_by_name (self->client);
  g_autoptr(GHashTable) by_node = place_groups (self->client);
  gboolean are_few = g_list_model_get_n_items (nodes) <= FEW_NODES;
  GtkWidget *card = NULL, *first = are_few ? self->nodes : self->problems_part;

  /* The turn after the last node is for the groups without a node. */
  for (guint i = 0; i <= g_list_model_get_n_items (nodes); i++)
    {
      g_autoptr(ClusterNode) node = g_list_model_get_item (nodes, i);

      card = place_card (self, node, card);
      admin_node_card_update (ADMIN_NODE_CARD (card), get_groups (by_node, node),
                              are_few ? GROUPS_OF_FEW : GROUPS_OF_MANY);
    }
  while (gtk_widget_get_last_child (self->cards) != card)
    gtk_box_remove (GTK_BOX (self->cards), gtk_widget_get_last_child (self->cards));
  if (gtk_widget_get_prev_sibling (first) != NULL)
    gtk_box_reorder_child_after (self->box, first, NULL);
  gtk_widget_set_visible (self->rebalance, !self->is_on_wall && admin_action_has_load (self->client));
}

static void
update (AdminOverview *self)
{
  g_autoptr(GPtrArray) problems = admin_incident_list (admin_health_get_problems (admin_health_of (self->client)));
  g_autoptr(GPtrArray) votes = admin_summary_of_quorum (self->client);

  admin_problem_list_show (self->problems, problems);
  gtk_widget_set_visible (self->problems_part, problems->len > 0);
  show_nodes (self);
  g_ptr_array_extend_and_steal (votes, admin_summary_of_networks (self->client));
  admin_remark_fill (self->votes, votes);
}

static void
admin_overview_dispose (GObject *object)
{
  AdminOverview *self = ADMIN_OVERVIEW (object);

  if (self->client != NULL)
    g_signal_handlers_disconnect_by_data (admin_health_of (self->client), self);
  g_clear_object (&self->votes);
  g_clear_object (&self->client);
  G_OBJECT_CLASS (admin_overview_parent_class)->dispose (object);
}

static void
admin_overview_class_init (AdminOverviewClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = admin_overview_dispose;
  gtk_widget_class_set_template_from_resource (widget_class, "/org/cluster/Administrator/overview/admin-overview.ui");
  gtk_widget_class_bind_template_child (widget_class, AdminOverview, scrolled);
  gtk_widget_class_bind_template_child (widget_class, AdminOverview, box);
  gtk_widget_class_bind_template_child (widget_class, AdminOverview, nodes);
  gtk_widget_class_bind_template_child (widget_class, AdminOverview, cards);
  gtk_widget_class_bind_template_child (widget_class, AdminOverview, problems_part);
  gtk_widget_class_bind_template_child (widget_class, AdminOverview, summaries);
  gtk_widget_class_bind_template_child (widget_class, AdminOverview, outages_part);
  gtk_widget_class_bind_template_child (widget_class, AdminOverview, votes_part);
}

static void
admin_overview_init (AdminOverview *self)
{
  const AdminAction *rebalance = admin_action_find ("rebalance");

  gtk_widget_init_template (GTK_WIDGET (self));
  admin_card_grid_attach (self->cards, CARD_EMS);
  admin_card_grid_attach (self->summaries, SUMMARY_EMS);
  self->rebalance = admin_page_button_new (NULL, _(rebalance->label), FALSE);
  g_object_set (self->rebalance, "action-name", "win.rebalance", "halign", GTK_ALIGN_END, "has-frame", FALSE, NULL);
  gtk_box_append (GTK_BOX (self->nodes), self->rebalance);
  gtk_widget_set_tooltip_text (self->rebalance, _(rebalance->description));
  self->votes = g_list_store_new (ADMIN_TYPE_REMARK);
  gtk_box_append (self->votes_part, admin_remark_list_new (self->votes, _("Quorum and Networks")));
}

static GtkWidget *
follow (AdminOverview *self, ClusterClient *client)
{
  self->client = g_object_ref (client);
  self->problems = admin_problem_list_new (!self->is_on_wall);
  gtk_box_append (GTK_BOX (self->problems_part), self->problems);
  gtk_box_append (self->outages_part, admin_recent_outages_new (client, self->is_on_wall ? MAX_OUTAGES_ON_WALL : MAX_OUTAGES));
  g_signal_connect_swapped (admin_health_of (client), "changed", G_CALLBACK (update), self);
  update (self);
  return GTK_WIDGET (self);
}

/* Returns: (transfer floating): the view for the page of a cluster */
GtkWidget *
admin_overview_new (AdminPage *page)
{
  AdminOverview *self = g_object_new (ADMIN_TYPE_OVERVIEW, NULL);
  g_autoptr(GtkWidget) scrolled = g_object_ref (GTK_WIDGET (self->scrolled));

  adw_bin_set_child (ADW_BIN (self), NULL);
  adw_bin_set_child (ADW_BIN (self), admin_card_drag_new (self->cards, scrolled));
  return follow (self, admin_page_get_client (page));
}

/* Returns: (transfer floating): the same view without its buttons. It only scrolls. */
GtkWidget *
admin_overview_new_for_wall (ClusterClient *client)
{
  AdminOverview *self = g_object_new (ADMIN_TYPE_OVERVIEW, NULL);

  self->is_on_wall = TRUE;
  g_object_set (self->box, "can-target", FALSE, "can-focus", FALSE, NULL);
  return follow (self, client);
}

GtkAdjustment *
admin_overview_get_scroll (AdminOverview *self)
{
  return gtk_scrolled_window_get_vadjustment (self->scrolled);
}
