/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "admin-accessible.h"
#include "admin-fence-agent-page.h"
#include "admin-fence-setup.h"
#include "admin-nodes.h"
#include "admin-plain.h"
#include "admin-value.h"

/**
 * AdminFenceAgentPage:
 *
 * The installed fence agents, with their descriptions. The service has to run an agent to describe it, so the
 * descriptions arrive one at a time while the page is shown: first that of the chosen agent, then those of the search
 * results.
 */
struct _AdminFenceAgentPage
{
  AdminWizardPage parent_instance;

  AdminConnection *connection;
  GCancellable *cancellable;
  GHashTable *descriptions; /* agent name -> a{sv} from DescribeFenceAgent */
  char *chosen;
  AdwActionRow *asked; /* whose description is on its way */

  AdwPreferencesGroup *existing;
  AdwPreferencesGroup *watchdogs;
  GtkEditable *search;
  GtkLabel *status;
  GtkListBox *list;
};

G_DEFINE_FINAL_TYPE (AdminFenceAgentPage, admin_fence_agent_page, ADMIN_TYPE_WIZARD_PAGE)

static void describe_next (AdminFenceAgentPage *self);

/* These are listed first. */
static const char *const common_agents[] = {
  "fence_ipmilan", "fence_redfish", "fence_idrac", "fence_ilo5", "fence_apc_snmp",
  "fence_sbd",     "fence_pve",     "fence_virsh", "fence_xvm",  "fence_vmware_rest",
};

static const struct
{
  const char *states;
  const char *title;
} watchdog_kinds[] = {
  { "hardware", N_ ("Hardware watchdog: in use, with nothing to set up") },
  { "weak virtual",
    N_ ("Software or virtual watchdog: counts only with “Trust weak watchdogs” in the cluster’s properties") },
  { "busy", N_ ("Watchdog in use by another program") },
  { "none", N_ ("No watchdog: a fence device is needed") },
};

static const char *
get_agent (gpointer row)
{
  return adw_preferences_row_get_title (row);
}

static guint
get_rank (GtkListBoxRow *row)
{
  guint rank = 0;

  while (rank < G_N_ELEMENTS (common_agents) && !g_str_equal (common_agents[rank], get_agent (row)))
    rank++;
  return rank;
}

static int
compare_cb (GtkListBoxRow *a, GtkListBoxRow *b, gpointer user_data)
{
  return get_rank (a) != get_rank (b) ? (int) get_rank (a) - (int) get_rank (b) : strcmp (get_agent (a), get_agent (b));
}

static ClusterObject *
get_cluster (AdminFenceAgentPage *self)
{
  ClusterClient *client = admin_connection_get_live_client (self->connection);

  return client != NULL && admin_connection_get_state (self->connection) == ADMIN_CONNECTION_CONNECTED
           ? CLUSTER_OBJECT (cluster_client_get_cluster (client))
           : NULL;
}

static void
set_status (AdminFenceAgentPage *self, const char *text)
{
  gtk_label_set_text (self->status, text);
  gtk_widget_set_visible (GTK_WIDGET (self->status), *text != '\0');
}

static gboolean
matches_cb (GtkListBoxRow *row, gpointer user_data)
{
  AdminFenceAgentPage *self = user_data;
  g_autofree char *text = g_strjoin (" ", get_agent (row), adw_action_row_get_subtitle (ADW_ACTION_ROW (row)), NULL);
  g_autofree char *folded = g_utf8_casefold (text, -1),
                  *wanted = g_utf8_casefold (gtk_editable_get_text (self->search), -1);
  g_auto (GStrv) words = g_strsplit (wanted, " ", -1);

  for (guint i = 0; words[i] != NULL; i++)
    if (strstr (folded, words[i]) == NULL)
      return FALSE;
  return TRUE;
}

static void
update_completeness (AdminFenceAgentPage *self)
{
  g_autoptr (GVariant) parameters = admin_fence_agent_page_dup_parameters (self);

  admin_wizard_page_changed (ADMIN_WIZARD_PAGE (self), parameters != NULL);
}

static void
described_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  g_autoptr (AdminFenceAgentPage) self = user_data;
  g_autoptr (GError) error = NULL;
  g_autoptr (GVariant) reply = cluster_object_query_finish (CLUSTER_OBJECT (source), result, &error);
  AdwActionRow *row = g_steal_pointer (&self->asked);
  GVariant *description;
  const char *text = "";

  if (g_cancellable_is_cancelled (self->cancellable) || (reply == NULL && get_cluster (self) == NULL))
    return;
  description = reply != NULL ? g_variant_get_child_value (reply, 0)
                              : g_variant_ref_sink (g_variant_new_parsed ("{'unusable': <%s>}", error->message));
  g_hash_table_insert (self->descriptions, g_strdup (get_agent (row)), description);
  if (!g_variant_lookup (description, "unusable", "&s", &text))
    g_variant_lookup (description, "description", "&s", &text);
  adw_action_row_set_subtitle (row, text);
  gtk_list_box_row_changed (GTK_LIST_BOX_ROW (row));
  if (g_strcmp0 (get_agent (row), self->chosen) == 0)
    update_completeness (self);
  describe_next (self);
}

static void
describe_next (AdminFenceAgentPage *self)
{
  GtkListBoxRow *row, *best = NULL;
  int best_rank = -1, n_agents = 0;
  g_autofree char *progress = NULL;

  if (self->asked != NULL || get_cluster (self) == NULL || !gtk_widget_get_mapped (GTK_WIDGET (self)))
    return;
  for (; (row = gtk_list_box_get_row_at_index (self->list, n_agents)) != NULL; n_agents++)
    {
      int rank = g_strcmp0 (get_agent (row), self->chosen) == 0 ? 2 : matches_cb (row, self);

      if (rank > best_rank && !g_hash_table_contains (self->descriptions, get_agent (row)))
        {
          best = row;
          best_rank = rank;
        }
    }
  progress = g_strdup_printf (_ ("Reading descriptions: %u of %d"), g_hash_table_size (self->descriptions), n_agents);
  if (n_agents > 0)
    set_status (self, best != NULL ? progress : "");
  if (best == NULL)
    return;
  self->asked = ADW_ACTION_ROW (best);
  cluster_object_query_async (get_cluster (self), "DescribeFenceAgent", g_variant_new ("(s)", get_agent (best)), NULL,
                              self->cancellable, described_cb, g_object_ref (self));
}

static void
select_chosen (AdminFenceAgentPage *self)
{
  GtkListBoxRow *row;

  for (int i = 0; (row = gtk_list_box_get_row_at_index (self->list, i)) != NULL; i++)
    if (g_strcmp0 (get_agent (row), self->chosen) == 0)
      gtk_list_box_select_row (self->list, row);
  describe_next (self);
}

static void
listed_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  g_autoptr (AdminFenceAgentPage) self = user_data;
  g_autoptr (GError) error = NULL;
  g_autoptr (GVariant) reply = cluster_object_query_finish (CLUSTER_OBJECT (source), result, &error);
  g_autofree const char **agents = NULL;

  if (g_cancellable_is_cancelled (self->cancellable) || gtk_list_box_get_row_at_index (self->list, 0) != NULL)
    return;
  if (reply == NULL)
    {
      set_status (self, error->message);
      return;
    }
  g_variant_get (reply, "(^a&s)", &agents);
  if (agents[0] == NULL)
    set_status (self, _ ("No fence agents are installed on this node. Install the fence-agents package on all nodes."));
  for (guint i = 0; agents[i] != NULL; i++)
    {
      GtkWidget *row = admin_plain_row_new (agents[i], NULL);

      gtk_list_box_row_set_activatable (GTK_LIST_BOX_ROW (row), TRUE);
      admin_accessible_set_name (row, agents[i]);
      gtk_list_box_append (self->list, row);
    }
  select_chosen (self);
}

static void
connection_changed_cb (AdminFenceAgentPage *self)
{
  if (get_cluster (self) != NULL && gtk_list_box_get_row_at_index (self->list, 0) == NULL)
    cluster_object_query_async (get_cluster (self), "ListFenceAgents", NULL, NULL, self->cancellable, listed_cb,
                                g_object_ref (self));
  describe_next (self);
}

static void
row_selected_cb (AdminFenceAgentPage *self, GtkListBoxRow *row)
{
  if (row != NULL && g_strcmp0 (get_agent (row), self->chosen) != 0)
    admin_fence_agent_page_choose (self, get_agent (row));
}

static void
row_activated_cb (AdminFenceAgentPage *self, GtkListBoxRow *row)
{
  row_selected_cb (self, row);
  gtk_widget_activate_action (GTK_WIDGET (self), "wizard.next", NULL);
}

static void
search_changed_cb (AdminFenceAgentPage *self)
{
  gtk_list_box_invalidate_filter (self->list);
}

/* Return selects the first result, or continues with the selected one. */
static void
search_activated_cb (AdminFenceAgentPage *self)
{
  GtkListBoxRow *row = gtk_list_box_get_selected_row (self->list);

  if (row != NULL && matches_cb (row, self))
    {
      row_activated_cb (self, row);
      return;
    }
  for (int i = 0; (row = gtk_list_box_get_row_at_index (self->list, i)) != NULL; i++)
    if (matches_cb (row, self))
      {
        gtk_list_box_select_row (self->list, row);
        return;
      }
}

static void
admin_fence_agent_page_map (GtkWidget *widget)
{
  GTK_WIDGET_CLASS (admin_fence_agent_page_parent_class)->map (widget);
  describe_next (ADMIN_FENCE_AGENT_PAGE (widget));
}

static void
admin_fence_agent_page_dispose (GObject *object)
{
  AdminFenceAgentPage *self = ADMIN_FENCE_AGENT_PAGE (object);

  g_cancellable_cancel (self->cancellable);
  G_OBJECT_CLASS (admin_fence_agent_page_parent_class)->dispose (object);
}

static void
admin_fence_agent_page_finalize (GObject *object)
{
  AdminFenceAgentPage *self = ADMIN_FENCE_AGENT_PAGE (object);

  g_clear_object (&self->connection);
  g_object_unref (self->cancellable);
  g_hash_table_unref (self->descriptions);
  g_free (self->chosen);
  G_OBJECT_CLASS (admin_fence_agent_page_parent_class)->finalize (object);
}

static void
admin_fence_agent_page_class_init (AdminFenceAgentPageClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = admin_fence_agent_page_dispose;
  G_OBJECT_CLASS (klass)->finalize = admin_fence_agent_page_finalize;
  widget_class->map = admin_fence_agent_page_map;
  gtk_widget_class_set_template_from_resource (widget_class,
                                               "/org/cluster/Administrator/fencing/admin-fence-agent-page.ui");
  gtk_widget_class_bind_template_child (widget_class, AdminFenceAgentPage, existing);
  gtk_widget_class_bind_template_child (widget_class, AdminFenceAgentPage, watchdogs);
  gtk_widget_class_bind_template_child (widget_class, AdminFenceAgentPage, search);
  gtk_widget_class_bind_template_child (widget_class, AdminFenceAgentPage, status);
  gtk_widget_class_bind_template_child (widget_class, AdminFenceAgentPage, list);
  gtk_widget_class_bind_template_callback (widget_class, search_changed_cb);
  gtk_widget_class_bind_template_callback (widget_class, search_activated_cb);
  gtk_widget_class_bind_template_callback (widget_class, row_selected_cb);
  gtk_widget_class_bind_template_callback (widget_class, row_activated_cb);
}

static void
admin_fence_agent_page_init (AdminFenceAgentPage *self)
{
  self->cancellable = g_cancellable_new ();
  self->descriptions = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) g_variant_unref);
  gtk_widget_init_template (GTK_WIDGET (self));
  gtk_list_box_set_filter_func (self->list, matches_cb, self, NULL);
  gtk_list_box_set_sort_func (self->list, compare_cb, NULL, NULL);
}

static void
extend_cb (GtkWidget *button, ClusterObject *device)
{
  GtkWindow *wizard = GTK_WINDOW (gtk_widget_get_root (button)), *parent = gtk_window_get_transient_for (wizard);

  gtk_window_close (wizard);
  if (parent != NULL)
    gtk_widget_activate_action (GTK_WIDGET (parent), "win.act-on", "(ss)", "extend-fence-device",
                                cluster_object_get_path (device));
}

/* Offers the devices that do not fence every node. */
static void
list_existing (AdminFenceAgentPage *self, ClusterClient *client)
{
  GListModel *devices = cluster_client_get_fence_devices (client);

  for (guint i = 0; i < g_list_model_get_n_items (devices); i++)
    {
      g_autoptr (ClusterObject) device = g_list_model_get_item (devices, i);
      g_auto (GStrv) served = admin_fence_setup_list_served (device);
      g_autofree char *nodes = admin_value_of (device, "Nodes");
      GtkWidget *row, *button;

      if (g_strv_length (served) >= g_list_model_get_n_items (cluster_client_get_nodes (client)))
        continue;
      row = g_object_new (ADW_TYPE_ACTION_ROW, "use-markup", FALSE, NULL);
      g_object_set (row, "title", cluster_object_get_name (device), "subtitle", nodes, NULL);
      button = admin_page_button_new (NULL, _ ("Add Nodes…"), FALSE);
      gtk_widget_set_valign (button, GTK_ALIGN_CENTER);
      g_signal_connect_object (button, "clicked", G_CALLBACK (extend_cb), device, 0);
      adw_action_row_add_suffix (ADW_ACTION_ROW (row), button);
      adw_preferences_group_add (self->existing, row);
      gtk_widget_set_visible (GTK_WIDGET (self->existing), TRUE);
    }
}

static void
list_watchdogs (AdminFenceAgentPage *self, GListModel *nodes)
{
  for (guint i = 0; i < G_N_ELEMENTS (watchdog_kinds); i++)
    {
      g_auto (GStrv) states = g_strsplit (watchdog_kinds[i].states, " ", -1);
      g_autoptr (GString) names = g_string_new (NULL);
      GtkWidget *row;

      for (guint j = 0; j < g_list_model_get_n_items (nodes); j++)
        {
          g_autoptr (ClusterObject) node = g_list_model_get_item (nodes, j);
          g_autoptr (GVariant) state = cluster_object_get_value (node, "Watchdog");

          if (state != NULL && g_strv_contains ((const char *const *) states, g_variant_get_string (state, NULL)))
            g_string_append_printf (names, "%s%s", names->len > 0 ? ", " : "", cluster_object_get_name (node));
        }
      if (names->len == 0)
        continue;
      row = g_object_new (ADW_TYPE_ACTION_ROW, "use-markup", FALSE, "focusable", FALSE, NULL);
      g_object_set (row, "title", _ (watchdog_kinds[i].title), "subtitle", names->str, NULL);
      admin_accessible_set_name (row, _ (watchdog_kinds[i].title));
      adw_preferences_group_add (self->watchdogs, row);
    }
}

AdminFenceAgentPage *
admin_fence_agent_page_new (AdminConnection *connection)
{
  AdminFenceAgentPage *self = g_object_new (ADMIN_TYPE_FENCE_AGENT_PAGE, NULL);

  self->connection = g_object_ref (connection);
  g_signal_connect_object (connection, "notify::state", G_CALLBACK (connection_changed_cb), self, G_CONNECT_SWAPPED);
  list_existing (self, admin_connection_get_live_client (connection));
  list_watchdogs (self, admin_nodes_by_name (admin_connection_get_live_client (connection)));
  connection_changed_cb (self);
  update_completeness (self);
  return self;
}

void
admin_fence_agent_page_choose (AdminFenceAgentPage *self, const char *agent)
{
  g_free (self->chosen);
  self->chosen = g_strdup (agent);
  select_chosen (self);
  update_completeness (self);
}

/* Returns: (nullable): the name of the chosen agent */
const char *
admin_fence_agent_page_get_agent (AdminFenceAgentPage *self)
{
  return self->chosen;
}

/* Returns: (transfer full) (nullable): the parameters of the chosen agent; %NULL while they are unknown, or if the
 * agent cannot fence */
GVariant *
admin_fence_agent_page_dup_parameters (AdminFenceAgentPage *self)
{
  GVariant *description = self->chosen != NULL ? g_hash_table_lookup (self->descriptions, self->chosen) : NULL;

  if (description == NULL || g_variant_lookup (description, "unusable", "&s", NULL))
    return NULL;
  return g_variant_lookup_value (description, "properties", G_VARIANT_TYPE ("aa{sv}"));
}
