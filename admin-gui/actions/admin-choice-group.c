/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-answer-row.h"
#include "admin-choice-group.h"
#include "admin-clone.h"
#include "admin-file-row.h"
#include "admin-level-row.h"
#include "admin-migration.h"
#include "admin-nodes.h"
#include "admin-provider-rows.h"
#include "admin-request-private.h"
#include "admin-timing-rows.h"
#include "admin-update-rows.h"
#include "admin-witness-rows.h"

/**
 * AdminChoiceGroup:
 *
 * The rows in which is chosen and typed what an act needs: they go to its request at once.
 */
struct _AdminChoiceGroup
{
  AdwPreferencesGroup parent_instance;

  GtkWidget *guard;   /* (nullable): the row for the name of the cluster */
  AdminRequest *request;   /* (owned) */
  GPtrArray *values;       /* (owned) (element-type GObject): behind the entries of the list that is chosen from; NULL: none */
};

enum
{
  SIGNAL_CHANGED,
  N_SIGNALS
};

static guint signals[N_SIGNALS];

G_DEFINE_FINAL_TYPE (AdminChoiceGroup, admin_choice_group, ADW_TYPE_PREFERENCES_GROUP)

static void
unref_value (gpointer value)
{
  if (value != NULL)
    g_object_unref (value);
}

static void
admin_choice_group_finalize (GObject *object)
{
  AdminChoiceGroup *self = ADMIN_CHOICE_GROUP (object);

  g_clear_object (&self->request);
  g_ptr_array_unref (self->values);
  G_OBJECT_CLASS (admin_choice_group_parent_class)->finalize (object);
}

static void
admin_choice_group_class_init (AdminChoiceGroupClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = admin_choice_group_finalize;

  /**
   * AdminChoiceGroup::changed:
   *
   * The request was changed by the user.
   */
  signals[SIGNAL_CHANGED] = g_signal_new ("changed", ADMIN_TYPE_CHOICE_GROUP, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
}

static void
admin_choice_group_init (AdminChoiceGroup *self)
{
  self->values = g_ptr_array_new_with_free_func (unref_value);
}

static void
text_changed_cb (AdminChoiceGroup *self,
                 GtkEditable      *row)
{
  AdminChoice choice = GPOINTER_TO_UINT (g_object_get_data (G_OBJECT (row), "choice"));

  admin_request_set (self->request, choice, gtk_editable_get_text (row));
  g_signal_emit (self, signals[SIGNAL_CHANGED], 0);
}

static GtkWidget *
add_entry (AdminChoiceGroup *self,
           const char       *title,
           const char       *text,
           AdminChoice       choice)
{
  const char *known = admin_request_get (self->request, choice);
  GtkWidget *row = adw_entry_row_new ();

  adw_preferences_row_set_use_markup (ADW_PREFERENCES_ROW (row), FALSE);
  adw_preferences_row_set_title (ADW_PREFERENCES_ROW (row), title);
  adw_entry_row_set_activates_default (ADW_ENTRY_ROW (row), TRUE);
  gtk_editable_set_text (GTK_EDITABLE (row), known != NULL ? known : text);
  g_object_set_data (G_OBJECT (row), "choice", GUINT_TO_POINTER (choice));
  g_signal_connect_object (row, "changed", G_CALLBACK (text_changed_cb), self, G_CONNECT_SWAPPED);
  adw_preferences_group_add (ADW_PREFERENCES_GROUP (self), row);
  return row;
}

static GtkWidget *
add_list (AdminChoiceGroup *self,
          const char       *title,
          GtkStringList    *texts,
          GCallback         chosen_cb)
{
  GtkWidget *row = adw_combo_row_new ();

  adw_preferences_row_set_title (ADW_PREFERENCES_ROW (row), title);
  adw_combo_row_set_model (ADW_COMBO_ROW (row), G_LIST_MODEL (texts));
  g_signal_connect_object (row, "notify::selected", chosen_cb, self, G_CONNECT_SWAPPED);
  adw_preferences_group_add (ADW_PREFERENCES_GROUP (self), row);
  return row;
}

/* What the chosen entry of a list stands for. */
static ClusterObject *
get_value (AdminChoiceGroup *self,
           AdwComboRow      *row)
{
  guint position = adw_combo_row_get_selected (row);

  return position < self->values->len ? self->values->pdata[position] : NULL;
}

static void
node_chosen_cb (AdminChoiceGroup *self,
                GParamSpec       *pspec,
                AdwComboRow      *row)
{
  ClusterObject *node = get_value (self, row);

  admin_request_set (self->request, ADMIN_CHOICE_NODE, node != NULL ? cluster_object_get_path (node) : NULL);
  g_signal_emit (self, signals[SIGNAL_CHANGED], 0);
}

/* The best node, and all but the one it is on: the plan tells why one is not possible. */
static void
add_nodes (AdminChoiceGroup *self)
{
  ClusterObject *object = admin_request_get_object (self->request);
  GListModel *nodes = admin_nodes_by_name (cluster_object_get_client (object));
  g_autoptr(GtkStringList) texts = gtk_string_list_new (NULL);
  guint chosen = 0;

  gtk_string_list_append (texts, _("Best Node"));
  g_ptr_array_add (self->values, NULL);
  for (guint i = 0; i < g_list_model_get_n_items (nodes); i++)
    {
      g_autoptr(ClusterNode) node = g_list_model_get_item (nodes, i);

      if (!admin_clone_is_destination (CLUSTER_GROUP (object), node))
        continue;
      if (g_strcmp0 (cluster_object_get_path (CLUSTER_OBJECT (node)), admin_request_get (self->request, ADMIN_CHOICE_NODE)) == 0)
        chosen = self->values->len;
      gtk_string_list_append (texts, cluster_object_get_name (CLUSTER_OBJECT (node)));
      g_ptr_array_add (self->values, g_steal_pointer (&node));
    }
  adw_combo_row_set_selected (ADW_COMBO_ROW (add_list (self, admin_clone_is_promotable (object) ? _("New primary") : _("Destination"), texts, G_CALLBACK (node_chosen_cb))), chosen);
}

/* One of several, of which there is always one. */
static void
add_objects (AdminChoiceGroup *self,
             const char       *title,
             GListModel       *objects,
             gpointer          without)
{
  const char *known = admin_request_get (self->request, ADMIN_CHOICE_NODE);
  g_autoptr(GtkStringList) texts = gtk_string_list_new (NULL);
  guint chosen = 0;

  for (guint i = 0; i < g_list_model_get_n_items (objects); i++)
    {
      g_autoptr(ClusterObject) object = g_list_model_get_item (objects, i);

      if ((gpointer) object == without)
        continue;
      if (g_strcmp0 (cluster_object_get_path (object), known) == 0)
        chosen = self->values->len;
      gtk_string_list_append (texts, cluster_object_get_name (object));
      g_ptr_array_add (self->values, g_steal_pointer (&object));
    }
  if (chosen < self->values->len)
    admin_request_set (self->request, ADMIN_CHOICE_NODE, cluster_object_get_path (self->values->pdata[chosen]));
  adw_combo_row_set_selected (ADW_COMBO_ROW (add_list (self, title, texts, G_CALLBACK (node_chosen_cb))), chosen);
}

static void
add_other_groups (AdminChoiceGroup *self)
{
  ClusterResourceObject *resource = CLUSTER_RESOURCE_OBJECT (admin_request_get_object (self->request));

  add_objects (self, _("Destination"), cluster_client_get_groups (cluster_object_get_client (CLUSTER_OBJECT (resource))), cluster_resource_object_get_group (resource));
}

static void
checkpoint_chosen_cb (AdminChoiceGroup *self,
                      GParamSpec       *pspec,
                      AdwComboRow      *row)
{
  GtkStringObject *path = adw_combo_row_get_selected_item (row);

  admin_request_set (self->request, ADMIN_CHOICE_TEXT, path != NULL ? gtk_string_object_get_string (path) : NULL);
  g_signal_emit (self, signals[SIGNAL_CHANGED], 0);
}

static void
add_checkpoints (AdminChoiceGroup *self)
{
  g_autoptr(GVariant) checkpoints = cluster_object_get_value (admin_request_get_object (self->request), "Checkpoints");
  g_autofree const char **paths = checkpoints != NULL ? g_variant_get_strv (checkpoints, NULL) : g_new0 (const char *, 1);
  g_autoptr(GtkStringList) texts = gtk_string_list_new (paths);
  GtkWidget *row = add_list (self, _("File or folder"), texts, G_CALLBACK (checkpoint_chosen_cb));
  const char *known = admin_request_get (self->request, ADMIN_CHOICE_TEXT);
  guint chosen = 0;

  for (guint i = 0; paths[i] != NULL; i++)
    if (g_strcmp0 (paths[i], known) == 0)
      chosen = i;
  adw_combo_row_set_selected (ADW_COMBO_ROW (row), chosen);
  checkpoint_chosen_cb (self, NULL, ADW_COMBO_ROW (row));
}

/* ---- the configuration ---- */

static void
answer_chosen_cb (AdminChoiceGroup *self,
                  AdminAnswerRow   *row)
{
  admin_request_set (self->request, ADMIN_CHOICE_TEXT, admin_answer_row_get_value (row));
  g_signal_emit (self, signals[SIGNAL_CHANGED], 0);
}

static void
folder_chosen_cb (AdminAnswerRow *row,
                  GtkEditable    *folder)
{
  admin_answer_row_ask (row, gtk_editable_get_text (folder));
}

/* Whoever comes from the history has chosen. */
static void
add_answers (AdminChoiceGroup *self,
             AdminArgument     argument)
{
  GtkWidget *row;

  if (admin_request_get (self->request, ADMIN_CHOICE_TEXT) != NULL)
    return;
  row = admin_answer_row_new (argument, admin_request_get_object (self->request));
  g_signal_connect_object (row, "chosen", G_CALLBACK (answer_chosen_cb), self, G_CONNECT_SWAPPED);
  adw_preferences_group_add (ADW_PREFERENCES_GROUP (self), row);
  if (argument == ADMIN_ARGUMENT_BACKUP)
    {
      GtkWidget *folder = adw_entry_row_new ();

      adw_preferences_row_set_title (ADW_PREFERENCES_ROW (folder), _("Other backup folder on the node"));
      adw_entry_row_set_show_apply_button (ADW_ENTRY_ROW (folder), TRUE);
      g_signal_connect_object (folder, "apply", G_CALLBACK (folder_chosen_cb), row, G_CONNECT_SWAPPED);
      adw_preferences_group_add (ADW_PREFERENCES_GROUP (self), folder);
    }
}

static void
file_read_cb (AdminChoiceGroup *self,
              AdminFileRow     *row)
{
  admin_request_set (self->request, ADMIN_CHOICE_TEXT, admin_file_row_get_path (row));
  admin_request_set (self->request, ADMIN_CHOICE_CONTENT, admin_file_row_get_content (row));
  g_signal_emit (self, signals[SIGNAL_CHANGED], 0);
}

static void
merge_chosen_cb (AdminChoiceGroup *self,
                 GParamSpec       *pspec,
                 GtkSwitch        *merge)
{
  admin_request_set (self->request, ADMIN_CHOICE_MERGE, gtk_switch_get_active (merge) ? "yes" : NULL);
  g_signal_emit (self, signals[SIGNAL_CHANGED], 0);
}

static GtkWidget *
add_switch (AdminChoiceGroup *self,
            const char       *title,
            const char       *subtitle)
{
  GtkWidget *row = adw_action_row_new (), *toggle = gtk_switch_new ();

  gtk_widget_set_valign (toggle, GTK_ALIGN_CENTER);
  adw_preferences_row_set_use_markup (ADW_PREFERENCES_ROW (row), FALSE);
  adw_preferences_row_set_title (ADW_PREFERENCES_ROW (row), title);
  adw_action_row_set_subtitle (ADW_ACTION_ROW (row), subtitle);
  adw_action_row_add_suffix (ADW_ACTION_ROW (row), toggle);
  adw_action_row_set_activatable_widget (ADW_ACTION_ROW (row), toggle);
  admin_accessible_set_name (toggle, title);
  adw_preferences_group_add (ADW_PREFERENCES_GROUP (self), row);
  return toggle;
}

static void
add_file (AdminChoiceGroup *self)
{
  GtkWidget *row = admin_file_row_new ();

  g_signal_connect_object (row, "read", G_CALLBACK (file_read_cb), self, G_CONNECT_SWAPPED);
  adw_preferences_group_add (ADW_PREFERENCES_GROUP (self), row);
  g_signal_connect_object (add_switch (self, _("Keep unlisted objects"), _("If off, objects that are not in the file are deleted.")), "notify::active",
                           G_CALLBACK (merge_chosen_cb), self, G_CONNECT_SWAPPED);
}

/* ---- live migration ---- */

static void
cold_chosen_cb (AdminChoiceGroup *self,
                GParamSpec       *pspec,
                GtkSwitch        *cold)
{
  admin_request_set (self->request, ADMIN_CHOICE_FLAGS, gtk_switch_get_active (cold) ? "cold" : NULL);
  g_signal_emit (self, signals[SIGNAL_CHANGED], 0);
}

/* A plan for several groups takes no options, so it could not show their downtime. */
static void
add_cold (AdminChoiceGroup *self)
{
  gboolean is_cold = admin_request_get (self->request, ADMIN_CHOICE_FLAGS) != NULL;
  GtkWidget *toggle;

  if (!is_cold && (self->request->objects->len > 1 || !admin_migration_is_possible (admin_request_get_object (self->request))))
    return;
  toggle = add_switch (self, _("Cold move"), _("Stop and start instead of migrating live. Virtual machines reboot."));
  gtk_switch_set_active (GTK_SWITCH (toggle), is_cold);
  g_signal_connect_object (toggle, "notify::active", G_CALLBACK (cold_chosen_cb), self, G_CONNECT_SWAPPED);
}

/* ---- the majority ---- */

static void
survivor_chosen_cb (AdminChoiceGroup *self)
{
  GString *nodes = g_string_new (NULL);

  for (guint i = 0; i < self->values->len; i++)
    if (gtk_switch_get_active (self->values->pdata[i]))
      g_string_append_printf (nodes, "%s%s", nodes->len > 0 ? " " : "", (const char *) g_object_get_data (self->values->pdata[i], "path"));
  admin_request_set (self->request, ADMIN_CHOICE_NODES, nodes->str);
  g_string_free (nodes, TRUE);
  g_signal_emit (self, signals[SIGNAL_CHANGED], 0);
}

/* Those that are there go on in any case. */
static void
add_survivors (AdminChoiceGroup *self)
{
  ClusterClient *client = cluster_object_get_client (admin_request_get_object (self->request));
  g_autoptr(GVariant) members = cluster_object_get_value (CLUSTER_OBJECT (cluster_client_get_quorum (client)), "Members");
  g_autofree const char **paths = members != NULL ? g_variant_get_objv (members, NULL) : g_new0 (const char *, 1);
  GListModel *nodes = admin_nodes_by_name (client);

  for (guint i = 0; i < g_list_model_get_n_items (nodes); i++)
    {
      g_autoptr(ClusterObject) node = g_list_model_get_item (nodes, i);
      gboolean is_there = g_strv_contains (paths, cluster_object_get_path (node));
      GtkWidget *toggle = add_switch (self, cluster_object_get_name (node), is_there ? _("Reachable. Stays in the cluster.") : _("Unreachable. Leave off to confirm that the node is powered off. Turn on if it keeps running in this cluster."));

      gtk_switch_set_active (GTK_SWITCH (toggle), is_there);
      gtk_widget_set_sensitive (toggle, !is_there);
      g_object_set_data_full (G_OBJECT (toggle), "path", g_strdup (cluster_object_get_path (node)), g_free);
      g_ptr_array_add (self->values, g_object_ref (toggle));
    }
  for (guint i = 0; i < self->values->len; i++)
    g_signal_connect_object (self->values->pdata[i], "notify::active", G_CALLBACK (survivor_chosen_cb), self, G_CONNECT_SWAPPED);
  survivor_chosen_cb (self);
}

/* ---- fencing ---- */

static void
level_chosen_cb (AdminChoiceGroup *self)
{
  g_autofree char *levels = admin_level_row_collect (self->values);

  admin_request_set (self->request, ADMIN_CHOICE_LEVELS, levels);
  g_signal_emit (self, signals[SIGNAL_CHANGED], 0);
}

static void
add_levels (AdminChoiceGroup *self)
{
  ClusterObject *node = admin_request_get_object (self->request);
  GListModel *devices = cluster_client_get_fence_devices (cluster_object_get_client (node));
  const char *known = admin_request_get (self->request, ADMIN_CHOICE_LEVELS);
  g_autoptr(GVariant) levels = known != NULL ? admin_choices_parse_levels (known) : cluster_object_get_value (node, "FenceLevels");

  for (guint i = 0; levels != NULL && i < g_list_model_get_n_items (devices); i++)
    {
      g_autoptr(ClusterObject) device = g_list_model_get_item (devices, i);
      GtkWidget *row = admin_level_row_new (device, levels, g_list_model_get_n_items (devices));

      g_signal_connect_object (row, "notify::selected", G_CALLBACK (level_chosen_cb), self, G_CONNECT_SWAPPED);
      adw_preferences_group_add (ADW_PREFERENCES_GROUP (self), row);
      g_ptr_array_add (self->values, g_object_ref (row));
    }
  level_chosen_cb (self);
}

/* What is only typed. */
static const struct { AdminArgument argument; AdminChoice choice; const char *title; } entries[] = {
  { ADMIN_ARGUMENT_FOLDER, ADMIN_CHOICE_TEXT, N_("Backup folder on the node (optional)") },
  { ADMIN_ARGUMENT_FILE, ADMIN_CHOICE_TEXT, N_("File or folder on the nodes") },
  { ADMIN_ARGUMENT_ADDRESSES, ADMIN_CHOICE_TEXT, N_("Addresses (n1=10.1.0.1, n2=10.1.0.2)") },
  { ADMIN_ARGUMENT_VOTES, ADMIN_CHOICE_TEXT, N_("Number of votes") },
  { ADMIN_ARGUMENT_RESOURCE_TYPE, ADMIN_CHOICE_TEXT, N_("Name") },
  { ADMIN_ARGUMENT_RESOURCE_TYPE, ADMIN_CHOICE_TYPE, N_("Module (for example, acme-sql.so)") },
};

/* Adds the row for the name of the cluster once the request needs it. For an undo, only the plan may tell. */
void
admin_choice_group_update_guard (AdminChoiceGroup *self)
{
  ClusterClient *client = cluster_object_get_client (admin_request_get_object (self->request));
  g_autofree char *title = NULL;

  if (self->guard != NULL || client == NULL || admin_request_get_fuss (self->request) != ADMIN_FUSS_GUARD)
    return;
  title = g_strdup_printf (_("To confirm, type the cluster name: %s"), cluster_object_get_name (CLUSTER_OBJECT (cluster_client_get_cluster (client))));
  admin_request_set (self->request, ADMIN_CHOICE_CONFIRM, NULL);
  self->guard = add_entry (self, title, "", ADMIN_CHOICE_CONFIRM);
}

/**
 * admin_choice_group_new:
 * @request: a request
 *
 * Returns: (transfer floating): the rows that it needs
 */
GtkWidget *
admin_choice_group_new (AdminRequest *request)
{
  AdminChoiceGroup *self = g_object_new (ADMIN_TYPE_CHOICE_GROUP, NULL);
  const AdminAction *action = admin_request_get_action (request);

  self->request = g_object_ref (request);
  if (action->argument == ADMIN_ARGUMENT_NODE)
    add_nodes (self);
  else if (action->argument == ADMIN_ARGUMENT_NEW_NAME)
    add_entry (self, _("New name"), cluster_object_get_name (admin_request_get_object (request)), ADMIN_CHOICE_TEXT);
  else if (action->argument == ADMIN_ARGUMENT_BACKUP || action->argument == ADMIN_ARGUMENT_CHANGE)
    add_answers (self, action->argument);
  else if (action->argument == ADMIN_ARGUMENT_CONFIGURATION)
    add_file (self);
  else if (action->argument == ADMIN_ARGUMENT_WITNESS)
    admin_witness_rows_add (ADW_PREFERENCES_GROUP (self), request);
  else if (action->argument == ADMIN_ARGUMENT_UPDATE)
    admin_update_rows_add (ADW_PREFERENCES_GROUP (self), request);
  else if (action->argument == ADMIN_ARGUMENT_SURVIVORS)
    add_survivors (self);
  else if (action->argument == ADMIN_ARGUMENT_OTHER_GROUP)
    add_other_groups (self);
  else if (action->argument == ADMIN_ARGUMENT_CHECKPOINT)
    add_checkpoints (self);
  else if (action->argument == ADMIN_ARGUMENT_ASKED_NODE)
    add_objects (self, _("Node"), admin_nodes_by_name (cluster_object_get_client (admin_request_get_object (request))), NULL);
  else if (action->argument == ADMIN_ARGUMENT_FENCE_LEVELS)
    add_levels (self);
  else if (action->argument == ADMIN_ARGUMENT_NEW_PROVIDER || action->argument == ADMIN_ARGUMENT_PROVIDER)
    admin_provider_rows_add (ADW_PREFERENCES_GROUP (self), request);
  for (guint i = 0; i < G_N_ELEMENTS (entries); i++)
    if (entries[i].argument == action->argument)
      add_entry (self, _(entries[i].title), "", entries[i].choice);
  if (g_str_equal (action->method, "Move") || g_str_equal (action->name, "drain"))
    add_cold (self);
  admin_timing_rows_add (ADW_PREFERENCES_GROUP (self), request);
  if (action->argument == ADMIN_ARGUMENT_ACKNOWLEDGMENT)
    add_entry (self, _("Reason"), "", ADMIN_CHOICE_REASON);
  else if (action->argument != ADMIN_ARGUMENT_ASKED_NODE && action->argument != ADMIN_ARGUMENT_FOLDER && action->argument != ADMIN_ARGUMENT_CONTROL
           && action->argument != ADMIN_ARGUMENT_VERSION && action->scope != ADMIN_SCOPE_ALERT)
    add_entry (self, _("Reason (optional)"), "", ADMIN_CHOICE_REASON);
  admin_choice_group_update_guard (self);
  admin_accessible_name_lists (GTK_WIDGET (self), _("Options"));
  return GTK_WIDGET (self);
}
