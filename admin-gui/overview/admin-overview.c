/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-action-state.h"
#include "admin-board.h"
#include "admin-exclusions.h"
#include "admin-failovers.h"
#include "admin-health.h"
#include "admin-load-bars.h"
#include "admin-overview.h"
#include "admin-problem-row.h"
#include "admin-remark-list.h"
#include "admin-summary.h"

/* As wide as the board needs, and no wider than eyes like to go. */
#define MAX_WIDTH 1400
#define BOARD_WIDTH 480

/**
 * AdminOverview:
 *
 * A cluster at a glance: what is not well, who runs what, the votes and the networks. However much changes, it is brought up to date once a frame.
 */
struct _AdminOverview
{
  AdwBin parent_instance;

  ClusterClient *client;   /* (owned) */
  AdminExclusions *exclusions; /* (owned) */
  GtkWidget *box;
  GtkWidget *board;
  GtkWidget *list;
  GtkWidget *load;
  GListStore *problems;    /* (owned) (element-type AdminRemark) */
  GListStore *failovers;   /* (owned) (element-type AdminRemark) */
  GListStore *quorum;      /* (owned) (element-type AdminRemark) */
  GListStore *networks;    /* (owned) (element-type AdminRemark) */
  guint tick_id;           /* while something has changed since the last frame */
  GHashTable *touched;     /* (owned) (element-type ClusterGroup): whose rows of the board changed since then */
  gboolean is_all_touched; /* whether all rows did */
};

G_DEFINE_FINAL_TYPE (AdminOverview, admin_overview, ADW_TYPE_BIN)

static void
fill (GListStore *store,
      GPtrArray  *remarks)
{
  admin_remark_fill (store, remarks);
  g_ptr_array_unref (remarks);
}

static void
update (AdminOverview *self)
{
  admin_problem_list_fill (self->problems, admin_health_get_problems (admin_health_of (self->client)));
  fill (self->quorum, admin_summary_of_quorum (self->client));
  fill (self->networks, admin_summary_of_networks (self->client));
  admin_board_update (ADMIN_BOARD (self->board), self->is_all_touched ? NULL : self->touched);
  admin_board_update (ADMIN_BOARD (self->list), self->is_all_touched ? NULL : self->touched);
  gtk_widget_set_visible (self->load, admin_action_has_load (self->client));
  self->is_all_touched = FALSE;
  g_hash_table_remove_all (self->touched);
}

static gboolean
tick_cb (GtkWidget     *widget,
         GdkFrameClock *clock,
         gpointer       user_data)
{
  AdminOverview *self = ADMIN_OVERVIEW (widget);

  self->tick_id = 0;
  update (self);
  return G_SOURCE_REMOVE;
}

static void
queue_update (AdminOverview *self)
{
  if (self->tick_id == 0)
    self->tick_id = gtk_widget_add_tick_callback (GTK_WIDGET (self), tick_cb, NULL, NULL);
}

static void
object_changed_cb (AdminOverview      *self,
                   ClusterObject      *object,
                   const char * const *properties)
{
  static const char *const of_columns[] = { "Name", "CanHost", "State", "Drain", "Load", "PossibleOwners" };
  ClusterGroup *group = CLUSTER_IS_GROUP (object) ? CLUSTER_GROUP (object) : NULL;

  if (CLUSTER_IS_RESOURCE_OBJECT (object) && g_strv_contains (properties, "PossibleOwners"))
    group = cluster_resource_object_get_group (CLUSTER_RESOURCE_OBJECT (object));
  self->is_all_touched |= g_strv_contains (properties, "Problems") || g_strv_contains (properties, "ProtocolLevel");
  if (group != NULL)
    g_hash_table_add (self->touched, g_object_ref (group));
  for (guint i = 0; i < G_N_ELEMENTS (of_columns); i++)
    self->is_all_touched |= (CLUSTER_IS_NODE (object) || CLUSTER_IS_RESOURCE_TYPE (object)) && g_strv_contains (properties, of_columns[i]);
  queue_update (self);
}

static void
objects_changed_cb (AdminOverview *self)
{
  self->is_all_touched = TRUE;
  queue_update (self);
}

static void
admin_overview_dispose (GObject *object)
{
  AdminOverview *self = ADMIN_OVERVIEW (object);

  g_clear_object (&self->problems);
  g_clear_object (&self->failovers);
  g_clear_object (&self->quorum);
  g_clear_object (&self->networks);
  g_clear_object (&self->exclusions);
  g_clear_object (&self->client);
  G_OBJECT_CLASS (admin_overview_parent_class)->dispose (object);
}

static void
admin_overview_finalize (GObject *object)
{
  g_hash_table_unref (ADMIN_OVERVIEW (object)->touched);
  G_OBJECT_CLASS (admin_overview_parent_class)->finalize (object);
}

static void
admin_overview_class_init (AdminOverviewClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = admin_overview_dispose;
  G_OBJECT_CLASS (klass)->finalize = admin_overview_finalize;
}

/* A title without anything below it says nothing. */
static void
show_when_filled_cb (GListModel *remarks,
                     guint       position,
                     guint       n_removed,
                     guint       n_added,
                     GtkWidget  *part)
{
  gtk_widget_set_visible (part, g_list_model_get_n_items (remarks) > 0);
}

static GtkWidget *
add_part (AdminOverview *self,
          const char    *title,
          GtkWidget     *child)
{
  GtkWidget *part = gtk_box_new (GTK_ORIENTATION_VERTICAL, 12), *label = gtk_label_new (title);

  gtk_label_set_xalign (GTK_LABEL (label), 0);
  gtk_widget_add_css_class (label, "heading");
  gtk_box_append (GTK_BOX (part), label);
  gtk_box_append (GTK_BOX (part), child);
  gtk_box_append (GTK_BOX (self->box), part);
  return part;
}

static GListStore *
add_remarks (AdminOverview *self,
             const char    *title,
             gboolean       are_problems)
{
  GListStore *remarks = g_list_store_new (ADMIN_TYPE_REMARK);
  GtkWidget *part = add_part (self, title, are_problems ? admin_problem_list_new (remarks) : admin_remark_list_new (remarks, title));

  g_signal_connect_object (remarks, "items-changed", G_CALLBACK (show_when_filled_cb), part, 0);
  gtk_widget_set_visible (part, FALSE);
  return remarks;
}

/* The first that there is room for is shown. */
static void
add_boards (AdminOverview *self)
{
  GtkWidget *squeezer = adw_squeezer_new ();

  self->board = admin_board_new (self->client, FALSE);
  self->list = admin_board_new (self->client, TRUE);
  gtk_widget_set_size_request (self->board, BOARD_WIDTH, -1);
  adw_squeezer_set_homogeneous (ADW_SQUEEZER (squeezer), FALSE);
  adw_squeezer_add (ADW_SQUEEZER (squeezer), self->board);
  adw_squeezer_add (ADW_SQUEEZER (squeezer), self->list);
  add_part (self, _("Group Placement"), squeezer);
}

static void
admin_overview_init (AdminOverview *self)
{
  GtkWidget *scrolled = gtk_scrolled_window_new (), *clamp = adw_clamp_new ();

  self->touched = g_hash_table_new_full (NULL, NULL, g_object_unref, NULL);
  self->box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 24);
  gtk_widget_add_css_class (self->box, "admin-overview");
  adw_clamp_set_maximum_size (ADW_CLAMP (clamp), MAX_WIDTH);
  adw_clamp_set_tightening_threshold (ADW_CLAMP (clamp), MAX_WIDTH);
  adw_clamp_set_child (ADW_CLAMP (clamp), self->box);
  gtk_scrolled_window_set_policy (GTK_SCROLLED_WINDOW (scrolled), GTK_POLICY_NEVER, GTK_POLICY_AUTOMATIC);
  gtk_scrolled_window_set_child (GTK_SCROLLED_WINDOW (scrolled), clamp);
  gtk_scrollable_set_vscroll_policy (GTK_SCROLLABLE (gtk_scrolled_window_get_child (GTK_SCROLLED_WINDOW (scrolled))), GTK_SCROLL_NATURAL);
  admin_accessible_set_name (scrolled, _("Overview"));
  adw_bin_set_child (ADW_BIN (self), scrolled);
}

/**
 * admin_overview_new:
 * @page: the page of a cluster
 *
 * Returns: (transfer floating): the view
 */
GtkWidget *
admin_overview_new (AdminPage *page)
{
  AdminOverview *self = g_object_new (ADMIN_TYPE_OVERVIEW, NULL);
  static const char *const signals[] = { "object-added", "object-removed", "ready" };

  self->client = g_object_ref (admin_page_get_client (page));
  self->problems = add_remarks (self, _("Problems"), TRUE);
  self->failovers = add_remarks (self, _("Recent Failovers"), FALSE);
  admin_failovers_follow (self->failovers, self->client);
  self->exclusions = admin_exclusions_follow (self->client);
  g_signal_connect_object (self->exclusions, "changed", G_CALLBACK (objects_changed_cb), self, G_CONNECT_SWAPPED);
  add_boards (self);
  self->load = add_part (self, _("Node Load"), admin_load_bars_new_for_cluster (self->client));
  self->quorum = add_remarks (self, _("Quorum"), FALSE);
  self->networks = add_remarks (self, _("Networks"), FALSE);
  for (guint i = 0; i < G_N_ELEMENTS (signals); i++)
    g_signal_connect_object (self->client, signals[i], G_CALLBACK (objects_changed_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (self->client, "object-changed", G_CALLBACK (object_changed_cb), self, G_CONNECT_SWAPPED);
  update (self);
  return GTK_WIDGET (self);
}
