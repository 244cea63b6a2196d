/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-aim.h"
#include "admin-command-group.h"
#include "admin-comparison-window.h"
#include "admin-comparison.h"
#include "admin-moment.h"
#include "admin-settings.h"

/**
 * AdminComparisonWindow:
 *
 * What differs between two of the clusters that are open, of which each may be a snapshot, or shown as it was.
 */
struct _AdminComparisonWindow
{
  AdwWindow parent_instance;

  GPtrArray *clients;    /* (owned) (element-type ClusterClient) */
  GPtrArray *files;      /* (owned) (element-type char): those that are snapshots, and an empty one for each of the others */
  GtkStringList *names;  /* (owned): of them, in the same order */
  GtkWidget *before;
  GtkWidget *after;
  GListStore *remarks;   /* (owned) (element-type AdminRemark) */
  GtkWidget *nothing;
  GtkWidget *command;
};

G_DEFINE_FINAL_TYPE (AdminComparisonWindow, admin_comparison_window, ADW_TYPE_WINDOW)

/* The command compares a snapshot with another one, or with the cluster as it is. */
static void
show_command (AdminComparisonWindow *self,
              guint                  before,
              guint                  after)
{
  const char *one = self->files->pdata[before], *other = self->files->pdata[after];
  gboolean is_possible = before != after && *one != '\0' && (*other != '\0' || cluster_client_get_record_time (self->clients->pdata[after]) == 0);
  g_autofree char *quoted = g_shell_quote (one), *quoted_other = *other != '\0' ? g_shell_quote (other) : g_strdup ("");
  g_autofree char *command = g_strdup_printf ("cluster snapshot diff %s%s%s", quoted, *other != '\0' ? " " : "", quoted_other);

  command = admin_aim_commands (self->clients->pdata[after], command);
  admin_command_group_set (ADMIN_COMMAND_GROUP (self->command), command);
  gtk_widget_set_visible (self->command, is_possible && admin_settings_get_on ("show-commands", TRUE));
}

static void
update (AdminComparisonWindow *self)
{
  guint before = adw_combo_row_get_selected (ADW_COMBO_ROW (self->before)), after = adw_combo_row_get_selected (ADW_COMBO_ROW (self->after));
  g_autoptr(GPtrArray) remarks = NULL;

  if (before >= self->clients->len || after >= self->clients->len)
    return;
  remarks = admin_comparison_make (self->clients->pdata[before], self->clients->pdata[after]);
  g_list_store_splice (self->remarks, 0, g_list_model_get_n_items (G_LIST_MODEL (self->remarks)), remarks->pdata, remarks->len);
  gtk_label_set_text (GTK_LABEL (self->nothing), before == after
                                                   ? _("Choose two states to compare. Open a snapshot, "
                                                       "or select a past time in the event timeline.")
                                                   : _("No differences."));
  show_command (self, before, after);
}

static void
add_client (AdminComparisonWindow *self,
            AdminConnection       *connection,
            ClusterClient         *client)
{
  guint64 time_us = client != NULL ? cluster_client_get_record_time (client) : 0;
  g_autofree char *when = time_us != 0 ? admin_moment_format ((guint64) time_us) : g_strdup (_("now"));
  /* Translators: a cluster or a snapshot, and a time or “now”. */
  g_autofree char *name = g_strdup_printf (_("%s, %s"), admin_connection_get_title (connection), when);
  const char *file = admin_route_get_snapshot (admin_connection_get_route (connection));

  if (client == NULL)
    return;
  g_ptr_array_add (self->clients, g_object_ref (client));
  g_ptr_array_add (self->files, g_strdup (file != NULL ? file : ""));
  gtk_string_list_append (self->names, name);
}

static GtkWidget *
create_row_cb (gpointer item,
               gpointer user_data)
{
  AdminRemark *remark = item;
  const AdminState *state = admin_remark_get_state (remark);
  GtkWidget *row = adw_action_row_new (), *image = gtk_image_new_from_icon_name (state->icon_name);

  gtk_widget_add_css_class (image, state->style);
  gtk_widget_set_tooltip_text (image, admin_state_get_word (state));
  admin_accessible_set_name (image, admin_state_get_word (state));
  adw_preferences_row_set_use_markup (ADW_PREFERENCES_ROW (row), FALSE);
  adw_preferences_row_set_title (ADW_PREFERENCES_ROW (row), admin_remark_get_title (remark));
  adw_action_row_set_subtitle (ADW_ACTION_ROW (row), admin_remark_get_text (remark));
  adw_action_row_add_prefix (ADW_ACTION_ROW (row), image);
  return row;
}

static void
admin_comparison_window_finalize (GObject *object)
{
  AdminComparisonWindow *self = ADMIN_COMPARISON_WINDOW (object);

  g_ptr_array_unref (self->clients);
  g_ptr_array_unref (self->files);
  g_object_unref (self->names);
  g_object_unref (self->remarks);
  G_OBJECT_CLASS (admin_comparison_window_parent_class)->finalize (object);
}

static void
admin_comparison_window_class_init (AdminComparisonWindowClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = admin_comparison_window_finalize;
  gtk_widget_class_add_binding_action (GTK_WIDGET_CLASS (klass), GDK_KEY_Escape, 0, "window.close", NULL);
}

static void
admin_comparison_window_init (AdminComparisonWindow *self)
{
  self->clients = g_ptr_array_new_with_free_func (g_object_unref);
  self->files = g_ptr_array_new_with_free_func (g_free);
  self->names = gtk_string_list_new (NULL);
  self->remarks = g_list_store_new (ADMIN_TYPE_REMARK);
}

static GtkWidget *
add_choice (AdminComparisonWindow *self,
            GtkWidget             *group,
            const char            *title,
            guint                  selected)
{
  GtkWidget *row = adw_combo_row_new ();

  adw_preferences_row_set_title (ADW_PREFERENCES_ROW (row), title);
  adw_combo_row_set_model (ADW_COMBO_ROW (row), G_LIST_MODEL (self->names));
  adw_combo_row_set_selected (ADW_COMBO_ROW (row), selected);
  g_signal_connect_object (row, "notify::selected", G_CALLBACK (update), self, G_CONNECT_SWAPPED);
  adw_preferences_group_add (ADW_PREFERENCES_GROUP (group), row);
  return row;
}

static GtkWidget *
build_list (AdminComparisonWindow *self)
{
  GtkWidget *list = gtk_list_box_new ();

  self->nothing = gtk_label_new (NULL);
  gtk_label_set_wrap (GTK_LABEL (self->nothing), TRUE);
  gtk_widget_add_css_class (self->nothing, "admin-hint");
  gtk_list_box_set_selection_mode (GTK_LIST_BOX (list), GTK_SELECTION_NONE);
  gtk_list_box_set_placeholder (GTK_LIST_BOX (list), self->nothing);
  gtk_widget_add_css_class (list, "boxed-list");
  gtk_widget_set_valign (list, GTK_ALIGN_START);
  admin_accessible_set_name (list, _("Differences"));
  gtk_list_box_bind_model (GTK_LIST_BOX (list), G_LIST_MODEL (self->remarks), create_row_cb, NULL, NULL);
  return list;
}

static const char *
get_cluster_name (ClusterClient *client)
{
  ClusterCluster *cluster = cluster_client_get_cluster (client);

  return cluster != NULL ? cluster_object_get_name (CLUSTER_OBJECT (cluster)) : NULL;
}

/* Returns: the position of another state of the first cluster, or 0 */
static guint
find_same_cluster (AdminComparisonWindow *self)
{
  for (guint i = 1; i < self->clients->len; i++)
    if (g_strcmp0 (get_cluster_name (self->clients->pdata[i]), get_cluster_name (self->clients->pdata[0])) == 0)
      return i;
  return 0;
}

static void
build (AdminComparisonWindow *self)
{
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0), *parts = gtk_box_new (GTK_ORIENTATION_VERTICAL, 18);
  GtkWidget *clamp = adw_clamp_new (), *scrolled = gtk_scrolled_window_new (), *choices = adw_preferences_group_new ();

  self->before = add_choice (self, choices, _("Before"), 0);
  self->after = add_choice (self, choices, _("After"), find_same_cluster (self));
  gtk_box_append (GTK_BOX (parts), choices);
  gtk_box_append (GTK_BOX (parts), build_list (self));
  self->command = admin_command_group_new ();
  gtk_box_append (GTK_BOX (parts), self->command);
  gtk_widget_add_css_class (parts, "admin-overview");
  adw_clamp_set_child (ADW_CLAMP (clamp), parts);
  gtk_scrolled_window_set_child (GTK_SCROLLED_WINDOW (scrolled), clamp);
  gtk_scrolled_window_set_policy (GTK_SCROLLED_WINDOW (scrolled), GTK_POLICY_NEVER, GTK_POLICY_AUTOMATIC);
  admin_accessible_set_name (scrolled, _("Differences"));
  gtk_widget_set_vexpand (scrolled, TRUE);
  gtk_box_append (GTK_BOX (box), adw_header_bar_new ());
  gtk_box_append (GTK_BOX (box), scrolled);
  adw_window_set_content (ADW_WINDOW (self), box);
}

/**
 * admin_comparison_window_new:
 * @parent: above which it stands
 * @connections: (element-type AdminConnection): what can be compared
 * @shown: what is looked at: it comes first
 *
 * Returns: (transfer none): the window, not shown yet
 */
GtkWidget *
admin_comparison_window_new (GtkWindow       *parent,
                             GListModel      *connections,
                             AdminConnection *shown)
{
  AdminComparisonWindow *self = g_object_new (ADMIN_TYPE_COMPARISON_WINDOW, "title", _("Compare"), "transient-for", parent, "default-width", 560,
                                              "default-height", 560, NULL);
  ClusterClient *live = admin_connection_get_live_client (shown);

  add_client (self, shown, admin_connection_get_client (shown));
  if (live != admin_connection_get_client (shown))
    add_client (self, shown, live);
  for (guint i = 0; i < g_list_model_get_n_items (connections); i++)
    {
      g_autoptr(AdminConnection) connection = g_list_model_get_item (connections, i);

      if (connection != shown)
        add_client (self, connection, admin_connection_get_client (connection));
    }
  build (self);
  update (self);
  return GTK_WIDGET (self);
}
