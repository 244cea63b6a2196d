/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-choice-group.h"
#include "admin-plan-view.h"
#include "admin-plan-window.h"
#include "admin-settings.h"

/**
 * AdminPlanWindow:
 *
 * What stands between a click and an act that has consequences: what is to be chosen, what will happen, the command that does the same. Nothing waits for
 * it. What was typed stays while the connection is away, and when the service refuses.
 */
struct _AdminPlanWindow
{
  AdwWindow parent_instance;

  AdminRequest *request;          /* (owned) */
  AdminConnection *connection;    /* (owned) */
  GCancellable *planning;         /* (owned) (nullable): of the question under way */
  gboolean is_sending;
  gboolean is_possible;           /* as the last plan said; not before there is one */

  GtkWidget *act;
  GtkWidget *error;
  GtkWidget *plan;
  GtkWidget *command;
};

enum
{
  SIGNAL_CHOSEN,
  SIGNAL_SENT,
  N_SIGNALS
};

static guint signals[N_SIGNALS];

G_DEFINE_FINAL_TYPE (AdminPlanWindow, admin_plan_window, ADW_TYPE_WINDOW)

static void
admin_plan_window_dispose (GObject *object)
{
  AdminPlanWindow *self = ADMIN_PLAN_WINDOW (object);

  if (self->planning != NULL)
    g_cancellable_cancel (self->planning);
  g_clear_object (&self->planning);
  g_clear_object (&self->connection);
  G_OBJECT_CLASS (admin_plan_window_parent_class)->dispose (object);
}

static void
admin_plan_window_finalize (GObject *object)
{
  g_clear_object (&ADMIN_PLAN_WINDOW (object)->request);
  G_OBJECT_CLASS (admin_plan_window_parent_class)->finalize (object);
}

static void
admin_plan_window_class_init (AdminPlanWindowClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = admin_plan_window_dispose;
  G_OBJECT_CLASS (klass)->finalize = admin_plan_window_finalize;
  gtk_widget_class_add_binding_action (widget_class, GDK_KEY_Escape, 0, "window.close", NULL);

  /**
   * AdminPlanWindow::chosen:
   *
   * The user typed or chose something.
   */
  signals[SIGNAL_CHOSEN] = g_signal_new ("chosen", ADMIN_TYPE_PLAN_WINDOW, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
  /**
   * AdminPlanWindow::sent:
   * @outcomes: (element-type ClusterOutcome): what was decided
   *
   * The service does it. The window closes.
   */
  signals[SIGNAL_SENT] = g_signal_new ("sent", ADMIN_TYPE_PLAN_WINDOW, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 1, G_TYPE_PTR_ARRAY);
}

static void
admin_plan_window_init (AdminPlanWindow *self)
{
}

static void
update_act (AdminPlanWindow *self)
{
  gboolean is_connected = admin_connection_get_state (self->connection) == ADMIN_CONNECTION_CONNECTED;

  gtk_widget_set_sensitive (self->act, is_connected && !self->is_sending && self->is_possible && admin_request_can_send (self->request));
}

static void
planned_cb (GObject      *source,
            GAsyncResult *result,
            gpointer      user_data)
{
  g_autoptr(AdminPlanWindow) self = user_data;
  g_autoptr(GError) error = NULL;
  g_autoptr(AdminPlan) plan = admin_request_plan_finish (ADMIN_REQUEST (source), result, &error);

  if (g_error_matches (error, G_IO_ERROR, G_IO_ERROR_CANCELLED) || self->connection == NULL)
    return;
  self->is_possible = plan != NULL || g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_UNSUPPORTED);
  if (plan != NULL)
    admin_plan_view_show_plan (ADMIN_PLAN_VIEW (self->plan), plan);
  else if (!self->is_possible)
    admin_plan_view_show_refusal (ADMIN_PLAN_VIEW (self->plan), error->message);
  update_act (self);
}

/* Things have changed, here or in the cluster. The last answer stays until the next one is there. */
static void
refresh (AdminPlanWindow *self)
{
  g_autofree char *command = admin_request_get_command (self->request);

  gtk_label_set_text (GTK_LABEL (self->command), command);
  if (self->planning != NULL)
    g_cancellable_cancel (self->planning);
  g_clear_object (&self->planning);
  if (admin_request_get_action (self->request)->has_no_plan)
    self->is_possible = TRUE;
  else if (!admin_request_can_plan (self->request))
    admin_plan_view_clear (ADMIN_PLAN_VIEW (self->plan));
  else if (admin_connection_get_state (self->connection) == ADMIN_CONNECTION_CONNECTED && !self->is_sending)
    {
      self->planning = g_cancellable_new ();
      admin_request_plan_async (self->request, self->planning, planned_cb, g_object_ref (self));
    }
  update_act (self);
}

static void
chosen_cb (AdminPlanWindow *self)
{
  gtk_widget_set_visible (self->error, FALSE);
  self->is_possible = FALSE;
  g_signal_emit (self, signals[SIGNAL_CHOSEN], 0);
  refresh (self);
}

/* What was refused may become possible, and what is planned may come to nothing. */
static void
follow (AdminPlanWindow *self)
{
  ClusterObject *object = admin_request_get_object (self->request);

  g_signal_handlers_disconnect_by_func (object, refresh, self);
  g_signal_connect_object (object, "changed", G_CALLBACK (refresh), self, G_CONNECT_SWAPPED);
  refresh (self);
}

static void
connection_changed_cb (AdminPlanWindow *self)
{
  ClusterClient *client = admin_connection_get_live_client (self->connection);

  if (admin_connection_get_state (self->connection) == ADMIN_CONNECTION_CONNECTED && client != NULL && !admin_request_find_again (self->request, client))
    gtk_window_close (GTK_WINDOW (self));
  else
    follow (self);
}

static void
sent_cb (GObject      *source,
         GAsyncResult *result,
         gpointer      user_data)
{
  g_autoptr(AdminPlanWindow) self = user_data;
  g_autoptr(GError) error = NULL;
  g_autoptr(GPtrArray) outcomes = admin_request_send_finish (ADMIN_REQUEST (source), result, &error);

  self->is_sending = FALSE;
  if (outcomes != NULL)
    {
      g_signal_emit (self, signals[SIGNAL_SENT], 0, outcomes);
      gtk_window_destroy (GTK_WINDOW (self));
    }
  else if (self->connection != NULL)
    {
      admin_plan_window_show_error (self, error);
      update_act (self);
    }
}

static void
act_cb (AdminPlanWindow *self)
{
  self->is_sending = TRUE;
  if (self->planning != NULL)
    g_cancellable_cancel (self->planning);
  update_act (self);
  admin_request_send_async (self->request, sent_cb, g_object_ref (self));
}

static void
copy_cb (AdminPlanWindow *self)
{
  gdk_clipboard_set_text (gtk_widget_get_clipboard (GTK_WIDGET (self)), gtk_label_get_text (GTK_LABEL (self->command)));
}

/* ---- widgets ---- */

static GtkWidget *
new_text (const char *text)
{
  GtkWidget *label = gtk_label_new (text);

  gtk_label_set_wrap (GTK_LABEL (label), TRUE);
  gtk_label_set_wrap_mode (GTK_LABEL (label), PANGO_WRAP_WORD_CHAR);
  gtk_label_set_xalign (GTK_LABEL (label), 0);
  return label;
}

static GtkWidget *
build_header (AdminPlanWindow   *self,
              const AdminAction *action)
{
  GtkWidget *header = adw_header_bar_new ();
  GtkWidget *title = adw_window_title_new (gtk_window_get_title (GTK_WINDOW (self)), admin_connection_get_title (self->connection));
  GtkWidget *cancel = admin_text_button_new (_("_Cancel"));
  gboolean is_destructive = action->fuss == ADMIN_FUSS_GUARD || g_strcmp0 (action->option, "destroy") == 0;

  self->act = gtk_button_new_with_label (_(action->verb));
  gtk_widget_add_css_class (self->act, is_destructive ? "destructive-action" : "suggested-action");
  gtk_actionable_set_action_name (GTK_ACTIONABLE (cancel), "window.close");
  g_signal_connect_object (self->act, "clicked", G_CALLBACK (act_cb), self, G_CONNECT_SWAPPED);
  adw_header_bar_set_show_start_title_buttons (ADW_HEADER_BAR (header), FALSE);
  adw_header_bar_set_show_end_title_buttons (ADW_HEADER_BAR (header), FALSE);
  adw_header_bar_set_title_widget (ADW_HEADER_BAR (header), title);
  adw_header_bar_pack_start (ADW_HEADER_BAR (header), cancel);
  adw_header_bar_pack_end (ADW_HEADER_BAR (header), self->act);
  return header;
}

static GtkWidget *
build_error (AdminPlanWindow *self)
{
  self->error = new_text ("");
  gtk_label_set_selectable (GTK_LABEL (self->error), TRUE);
  gtk_widget_add_css_class (self->error, "error");
  gtk_widget_set_visible (self->error, FALSE);
  return self->error;
}

static GtkWidget *
build_command (AdminPlanWindow *self)
{
  GtkWidget *group = adw_preferences_group_new ();
  GtkWidget *row = adw_preferences_row_new ();
  GtkWidget *line = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 12);
  GtkWidget *copy = admin_text_button_new (_("C_opy"));

  adw_preferences_group_set_title (ADW_PREFERENCES_GROUP (group), _("Equivalent Command"));
  self->command = new_text ("");
  gtk_label_set_selectable (GTK_LABEL (self->command), TRUE);
  gtk_label_set_lines (GTK_LABEL (self->command), 6);
  gtk_label_set_ellipsize (GTK_LABEL (self->command), PANGO_ELLIPSIZE_END);
  gtk_widget_add_css_class (self->command, "monospace");
  gtk_widget_set_hexpand (self->command, TRUE);
  gtk_widget_set_valign (copy, GTK_ALIGN_CENTER);
  g_signal_connect_object (copy, "clicked", G_CALLBACK (copy_cb), self, G_CONNECT_SWAPPED);
  gtk_widget_set_margin_start (line, 12);
  gtk_widget_set_margin_end (line, 12);
  gtk_widget_set_margin_top (line, 9);
  gtk_widget_set_margin_bottom (line, 9);
  gtk_box_append (GTK_BOX (line), self->command);
  gtk_box_append (GTK_BOX (line), copy);
  gtk_list_box_row_set_child (GTK_LIST_BOX_ROW (row), line);
  gtk_list_box_row_set_activatable (GTK_LIST_BOX_ROW (row), FALSE);
  gtk_widget_set_focusable (row, FALSE);
  adw_preferences_group_add (ADW_PREFERENCES_GROUP (group), row);
  gtk_widget_set_visible (group, admin_settings_get_on ("show-commands", TRUE));
  return group;
}

static GtkWidget *
build_body (AdminPlanWindow   *self,
            const AdminAction *action)
{
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 18);
  GtkWidget *clamp = adw_clamp_new (), *scrolled = gtk_scrolled_window_new ();
  GtkWidget *choices = admin_choice_group_new (self->request);

  g_signal_connect_object (choices, "changed", G_CALLBACK (chosen_cb), self, G_CONNECT_SWAPPED);
  self->plan = admin_plan_view_new ();
  gtk_box_append (GTK_BOX (box), new_text (_(action->description)));
  gtk_box_append (GTK_BOX (box), build_error (self));
  gtk_box_append (GTK_BOX (box), choices);
  gtk_box_append (GTK_BOX (box), self->plan);
  gtk_box_append (GTK_BOX (box), build_command (self));
  gtk_widget_set_margin_start (box, 18);
  gtk_widget_set_margin_end (box, 18);
  gtk_widget_set_margin_top (box, 18);
  gtk_widget_set_margin_bottom (box, 18);
  adw_clamp_set_child (ADW_CLAMP (clamp), box);
  admin_accessible_set_name (scrolled, gtk_window_get_title (GTK_WINDOW (self)));
  gtk_scrolled_window_set_child (GTK_SCROLLED_WINDOW (scrolled), clamp);
  gtk_scrolled_window_set_policy (GTK_SCROLLED_WINDOW (scrolled), GTK_POLICY_NEVER, GTK_POLICY_AUTOMATIC);
  gtk_widget_set_vexpand (scrolled, TRUE);
  return scrolled;
}

/**
 * admin_plan_window_new:
 * @request: what is meant
 * @connection: its cluster
 * @parent: (nullable): above which it stands
 *
 * Returns: (transfer none): the window, not shown yet
 */
GtkWidget *
admin_plan_window_new (AdminRequest    *request,
                       AdminConnection *connection,
                       GtkWindow       *parent)
{
  const AdminAction *action = admin_request_get_action (request);
  g_autofree char *subject = admin_request_get_subject (request);
  /* Translators: what is done, and to what: “Move: SQL” */
  g_autofree char *title = g_strdup_printf (_("%s: %s"), _(action->verb), subject);
  AdminPlanWindow *self = g_object_new (ADMIN_TYPE_PLAN_WINDOW, "title", title, "transient-for", parent, "default-width", 520, "default-height", 620, NULL);
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0);

  self->request = g_object_ref (request);
  self->connection = g_object_ref (connection);
  gtk_box_append (GTK_BOX (box), build_header (self, action));
  gtk_box_append (GTK_BOX (box), build_body (self, action));
  adw_window_set_content (ADW_WINDOW (self), box);
  gtk_window_set_default_widget (GTK_WINDOW (self), self->act);
  g_signal_connect_object (connection, "notify::state", G_CALLBACK (connection_changed_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (connection, "notify::live-client", G_CALLBACK (connection_changed_cb), self, G_CONNECT_SWAPPED);
  follow (self);
  return GTK_WIDGET (self);
}

AdminRequest *
admin_plan_window_get_request (AdminPlanWindow *self)
{
  return self->request;
}

AdminConnection *
admin_plan_window_get_connection (AdminPlanWindow *self)
{
  return self->connection;
}

/**
 * admin_plan_window_show_error:
 * @self: a window
 * @error: why it was not done
 *
 * Says so; everything chosen stays, to be tried again.
 */
void
admin_plan_window_show_error (AdminPlanWindow *self,
                              const GError    *error)
{
  gtk_label_set_text (GTK_LABEL (self->error), error->message);
  gtk_widget_set_visible (self->error, TRUE);
}
