/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-action-state.h"
#include "admin-nodes.h"
#include "admin-quorum-page.h"
#include "admin-remark-list.h"
#include "admin-standing.h"
#include "admin-summary.h"
#include "admin-votes.h"
#include "admin-what-if.h"

/**
 * AdminQuorumPage:
 *
 * Who votes, which losses the cluster survives, and the witness. However much changes, it is brought up to date once a frame.
 */
struct _AdminQuorumPage
{
  AdminPage parent_instance;

  ClusterClient *client;   /* (owned) */
  GListStore *remarks;     /* (owned) (element-type AdminRemark) */
  GtkWidget *box;
  GtkWidget *advice;
  GtkWidget *what_if;
  GtkWidget *voters;       /* the list of the nodes */
  GtkWidget *witness;      /* its row */
  GtkWidget *remove;
  GtkWidget *force;
  guint tick_id;           /* while something has changed since the last frame */
};

G_DEFINE_FINAL_TYPE (AdminQuorumPage, admin_quorum_page, ADMIN_TYPE_PAGE)

/* ---- rows ---- */

static void
vote_cb (GtkWidget *button)
{
  ClusterObject *node = g_object_get_data (G_OBJECT (button), "node");
  guint votes = admin_votes_get (node);

  gtk_widget_activate_action (button, "win.act-on", "(ss)", votes > 1 ? "set-votes" : votes == 1 ? "take-vote" : "give-vote", cluster_object_get_path (node));
}

static GtkWidget *
create_voter_cb (gpointer item,
                 gpointer user_data)
{
  GtkWidget *row = adw_action_row_new (), *button = gtk_button_new ();

  adw_preferences_row_set_use_markup (ADW_PREFERENCES_ROW (row), FALSE);
  gtk_widget_set_valign (button, GTK_ALIGN_CENTER);
  g_object_set_data_full (G_OBJECT (button), "node", g_object_ref (item), g_object_unref);
  g_object_set_data (G_OBJECT (row), "button", button);
  g_signal_connect (button, "clicked", G_CALLBACK (vote_cb), NULL);
  adw_action_row_add_suffix (ADW_ACTION_ROW (row), button);
  return row;
}

static void
update_voters (AdminQuorumPage *self)
{
  gboolean are_several = g_list_model_get_n_items (admin_nodes_by_name (self->client)) > 1;

  for (GtkWidget *row = gtk_widget_get_first_child (self->voters); row != NULL; row = gtk_widget_get_next_sibling (row))
    {
      GtkWidget *button = g_object_get_data (G_OBJECT (row), "button");
      ClusterObject *node = g_object_get_data (G_OBJECT (button), "node");
      guint votes = admin_votes_get (node);
      g_autofree char *count = admin_votes_describe (votes);
      const char *verb = votes > 1 ? _("Set Votes…") : votes == 1 ? _("Remove Vote…") : _("Add Vote…");
      /* Translators: what is done, and to which node: “Remove Vote…: alpha” */
      g_autofree char *spoken = g_strdup_printf (_("%s: %s"), verb, cluster_object_get_name (node));
      g_autofree char *state = g_strjoin (" · ", count, admin_state_get_word (admin_state_of (node)), NULL);

      adw_preferences_row_set_title (ADW_PREFERENCES_ROW (row), cluster_object_get_name (node));
      adw_action_row_set_subtitle (ADW_ACTION_ROW (row), state);
      gtk_button_set_label (GTK_BUTTON (button), verb);
      gtk_widget_set_sensitive (button, (are_several || votes == 0) && admin_standing_can_change (self->client));
      admin_accessible_set_name (button, spoken);
    }
}

/* ---- the page ---- */

static void
update (AdminQuorumPage *self)
{
  g_autoptr(GPtrArray) remarks = admin_summary_of_quorum (self->client);
  g_autofree char *advice = admin_votes_dup_advice (self->client), *witness = admin_votes_dup_witness (self->client);
  g_autofree char *kind = admin_votes_dup_witness_field (self->client, "kind");
  ClusterObject *cluster = CLUSTER_OBJECT (cluster_client_get_cluster (self->client));

  admin_remark_fill (self->remarks, remarks);
  gtk_label_set_text (GTK_LABEL (self->advice), advice != NULL ? advice : "");
  gtk_widget_set_visible (gtk_widget_get_parent (self->advice), advice != NULL);
  admin_what_if_update (ADMIN_WHAT_IF (self->what_if));
  update_voters (self);
  adw_preferences_row_set_title (ADW_PREFERENCES_ROW (self->witness), g_strcmp0 (kind, "server") == 0 ? _("Witness Server")
                                 : g_strcmp0 (kind, "disk") == 0 ? _("Witness Disk or File") : _("Witness Server or Disk"));
  adw_action_row_set_subtitle (ADW_ACTION_ROW (self->witness), witness);
  gtk_widget_set_visible (self->remove, cluster != NULL && admin_action_can_lose_witness (cluster));
  gtk_widget_set_visible (self->force, cluster != NULL && admin_action_can_force_quorum (cluster));
}

static gboolean
tick_cb (GtkWidget     *widget,
         GdkFrameClock *clock,
         gpointer       user_data)
{
  AdminQuorumPage *self = ADMIN_QUORUM_PAGE (widget);

  self->tick_id = 0;
  update (self);
  return G_SOURCE_REMOVE;
}

static void
queue_update (AdminQuorumPage *self)
{
  if (self->tick_id == 0)
    self->tick_id = gtk_widget_add_tick_callback (GTK_WIDGET (self), tick_cb, NULL, NULL);
}

static void
object_changed_cb (AdminQuorumPage *self,
                   ClusterObject   *object)
{
  if (CLUSTER_IS_NODE (object) || CLUSTER_IS_QUORUM (object) || CLUSTER_IS_CLUSTER (object))
    queue_update (self);
}

static void
admin_quorum_page_dispose (GObject *object)
{
  AdminQuorumPage *self = ADMIN_QUORUM_PAGE (object);

  g_clear_object (&self->remarks);
  g_clear_object (&self->client);
  G_OBJECT_CLASS (admin_quorum_page_parent_class)->dispose (object);
}

/* ---- widgets ---- */

static void
add_part (AdminQuorumPage *self,
          const char      *title,
          GtkWidget       *child)
{
  GtkWidget *part = gtk_box_new (GTK_ORIENTATION_VERTICAL, 12), *label = gtk_label_new (title);

  gtk_label_set_xalign (GTK_LABEL (label), 0);
  gtk_widget_add_css_class (label, "heading");
  gtk_box_append (GTK_BOX (part), label);
  gtk_box_append (GTK_BOX (part), child);
  gtk_box_append (GTK_BOX (self->box), part);
}

static GtkWidget *
new_list (const char *name)
{
  GtkWidget *list = gtk_list_box_new ();

  gtk_list_box_set_selection_mode (GTK_LIST_BOX (list), GTK_SELECTION_NONE);
  gtk_widget_add_css_class (list, "boxed-list");
  admin_accessible_set_name (list, name);
  return list;
}

static void
add_advice (AdminQuorumPage *self)
{
  GtkWidget *line = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 12), *image = gtk_image_new_from_icon_name ("admin-state-warns-symbolic");

  self->advice = gtk_label_new (NULL);
  gtk_label_set_xalign (GTK_LABEL (self->advice), 0);
  gtk_label_set_wrap (GTK_LABEL (self->advice), TRUE);
  gtk_label_set_wrap_mode (GTK_LABEL (self->advice), PANGO_WRAP_WORD_CHAR);
  gtk_widget_set_valign (image, GTK_ALIGN_START);
  gtk_widget_add_css_class (image, "warning");
  gtk_box_append (GTK_BOX (line), image);
  gtk_box_append (GTK_BOX (line), self->advice);
  gtk_box_append (GTK_BOX (self->box), line);
}

static GtkWidget *
new_act_button (const char *label,
                const char *action)
{
  GtkWidget *button = admin_text_button_new (label);

  gtk_actionable_set_action_name (GTK_ACTIONABLE (button), action);
  gtk_widget_set_valign (button, GTK_ALIGN_CENTER);
  return button;
}

static void
add_witness (AdminQuorumPage *self)
{
  GtkWidget *list = new_list (_("Witness"));

  self->witness = adw_action_row_new ();
  self->remove = new_act_button (_("_Remove…"), "win.remove-witness");
  adw_preferences_row_set_use_markup (ADW_PREFERENCES_ROW (self->witness), FALSE);
  adw_action_row_add_suffix (ADW_ACTION_ROW (self->witness), self->remove);
  adw_action_row_add_suffix (ADW_ACTION_ROW (self->witness), new_act_button (_("_Set…"), "win.set-witness"));
  gtk_list_box_append (GTK_LIST_BOX (list), self->witness);
  add_part (self, _("Witness"), list);
}

static void
admin_quorum_page_init (AdminQuorumPage *self)
{
  GtkWidget *scrolled = gtk_scrolled_window_new (), *clamp = adw_clamp_new ();

  self->box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 24);
  gtk_widget_add_css_class (self->box, "admin-overview");
  adw_clamp_set_child (ADW_CLAMP (clamp), self->box);
  gtk_scrolled_window_set_policy (GTK_SCROLLED_WINDOW (scrolled), GTK_POLICY_NEVER, GTK_POLICY_AUTOMATIC);
  gtk_scrolled_window_set_child (GTK_SCROLLED_WINDOW (scrolled), clamp);
  gtk_scrollable_set_vscroll_policy (GTK_SCROLLABLE (gtk_scrolled_window_get_child (GTK_SCROLLED_WINDOW (scrolled))), GTK_SCROLL_NATURAL);
  admin_accessible_set_name (scrolled, _("Quorum"));
  adw_bin_set_child (ADW_BIN (self), scrolled);
}

static void
admin_quorum_page_constructed (GObject *object)
{
  static const char *const signals[] = { "object-added", "object-removed", "ready" };
  AdminQuorumPage *self = ADMIN_QUORUM_PAGE (object);

  G_OBJECT_CLASS (admin_quorum_page_parent_class)->constructed (object);
  self->client = g_object_ref (admin_page_get_client (ADMIN_PAGE (self)));
  self->remarks = g_list_store_new (ADMIN_TYPE_REMARK);
  gtk_box_append (GTK_BOX (self->box), admin_remark_list_new (self->remarks, _("Quorum")));
  self->force = new_act_button (_("_Force Quorum…"), "win.force-quorum");
  gtk_widget_add_css_class (self->force, "destructive-action");
  gtk_widget_set_halign (self->force, GTK_ALIGN_START);
  gtk_box_append (GTK_BOX (self->box), self->force);
  add_advice (self);
  self->what_if = admin_what_if_new (self->client);
  add_part (self, _("Simulate Node Failures"), self->what_if);
  self->voters = new_list (_("Votes"));
  gtk_list_box_bind_model (GTK_LIST_BOX (self->voters), admin_nodes_by_name (self->client), create_voter_cb, NULL, NULL);
  add_part (self, _("Votes"), self->voters);
  add_witness (self);
  for (guint i = 0; i < G_N_ELEMENTS (signals); i++)
    g_signal_connect_object (self->client, signals[i], G_CALLBACK (queue_update), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (self->client, "object-changed", G_CALLBACK (object_changed_cb), self, G_CONNECT_SWAPPED);
  update (self);
}

static void
admin_quorum_page_class_init (AdminQuorumPageClass *klass)
{
  G_OBJECT_CLASS (klass)->constructed = admin_quorum_page_constructed;
  G_OBJECT_CLASS (klass)->dispose = admin_quorum_page_dispose;
}
