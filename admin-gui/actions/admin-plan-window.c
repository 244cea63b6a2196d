/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-choice-group.h"
#include "admin-command-group.h"
#include "admin-plan-view.h"
#include "admin-plan-window.h"
#include "admin-request-error.h"
#include "admin-settings.h"

#define WIDTH 520
#define WIDTH_FOR_FILES 900
#define MAX_HEIGHT 680
/* In a narrow window, a longer verb takes two lines. */
#define NARROW_VERB_CHARS 11

/* The service's answer to the present choices. */
typedef enum
{
  VERDICT_NONE,
  VERDICT_POSSIBLE,
  VERDICT_REFUSED,
} Verdict;

/**
 * AdminPlanWindow:
 *
 * Asks for confirmation of a request, and shows its options, its plan and the equivalent command.
 * The input stays while the connection is away, and when the service refuses.
 *
 * A click is never lost: the button stays sensitive while the plan loads, and the request is sent when the plan has arrived.
 */
struct _AdminPlanWindow
{
  AdwWindow parent_instance;

  AdminRequest *request;          /* (owned) */
  AdminConnection *connection;    /* (owned) */
  GSignalGroup *client_signals;   /* (owned) */
  GCancellable *planning;         /* (owned) (nullable): while a plan is on its way */
  gboolean is_plan_old;           /* the cluster has changed since that plan was requested */
  guint plan_serial;              /* of the request, when its verdict was last reset */
  Verdict verdict;
  gboolean is_confirmed;          /* the button was pressed before there was a verdict */
  gboolean is_sending;
  int first_height;               /* before it grew */

  GtkWidget *header;
  GtkWidget *title;
  GtkWidget *act;
  GtkWidget *scrolled;
  GtkWidget *clamp;
  GtkWidget *body;
  GtkWidget *heading;
  GtkWidget *description;
  GtkWidget *error;
  GtkWidget *choices;
  GtkWidget *progress;
  GtkWidget *progress_text;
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

static void refresh (AdminPlanWindow *self);

static gboolean
is_connected (AdminPlanWindow *self)
{
  return admin_connection_get_state (self->connection) == ADMIN_CONNECTION_CONNECTED;
}

static void
stop_planning (AdminPlanWindow *self)
{
  if (self->planning != NULL)
    g_cancellable_cancel (self->planning);
  g_clear_object (&self->planning);
}

/* The window grows with its content and never shrinks, so that nothing moves under the pointer. */
static void
fit_height (AdminPlanWindow *self)
{
  int width, height, least_width, header_height, body_height;

  gtk_window_get_default_size (GTK_WINDOW (self), &width, &height);
  gtk_widget_measure (self->clamp, GTK_ORIENTATION_HORIZONTAL, -1, &least_width, NULL, NULL, NULL);
  gtk_widget_measure (self->clamp, GTK_ORIENTATION_VERTICAL, MAX (width, least_width), NULL, &body_height, NULL, NULL);
  gtk_widget_measure (self->header, GTK_ORIENTATION_VERTICAL, -1, NULL, &header_height, NULL, NULL);
  if (MIN (header_height + body_height, MAX_HEIGHT) <= height)
    return;
  if (self->first_height <= 0)
    self->first_height = height;
  gtk_window_set_default_size (GTK_WINDOW (self), width, MIN (header_height + body_height, MAX_HEIGHT));
}

static gboolean
fit_again_cb (GtkWidget     *widget,
              GdkFrameClock *clock,
              gpointer       user_data)
{
  fit_height (ADMIN_PLAN_WINDOW (widget));
  return G_SOURCE_REMOVE;
}

/* If the plan arrives while the window opens, the display's late report of the first size overwrites the new one. */
static void
height_changed_cb (AdminPlanWindow *self)
{
  int width, height;

  gtk_window_get_default_size (GTK_WINDOW (self), &width, &height);
  if (height > 0 && height == self->first_height)
    gtk_widget_add_tick_callback (GTK_WIDGET (self), fit_again_cb, NULL, NULL);
}

static void
update (AdminPlanWindow *self)
{
  gboolean is_ready = is_connected (self) && self->verdict != VERDICT_REFUSED && admin_request_can_send (self->request);
  gboolean is_busy;

  self->is_confirmed = self->is_confirmed && is_ready;
  is_busy = self->is_confirmed || self->is_sending;
  gtk_widget_set_sensitive (self->act, is_ready && !is_busy);
  gtk_label_set_text (GTK_LABEL (self->progress_text), is_busy ? _("Waiting for the cluster…") : _("Loading the plan…"));
  gtk_widget_set_visible (self->progress, is_busy || admin_plan_window_is_planning (self));
  fit_height (self);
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
    admin_plan_window_show_error (self, error);
}

static void
send_if_confirmed (AdminPlanWindow *self)
{
  update (self);
  if (!self->is_confirmed || self->verdict != VERDICT_POSSIBLE)
    return;
  self->is_confirmed = FALSE;
  self->is_sending = TRUE;
  stop_planning (self);
  admin_request_send_async (self->request, sent_cb, g_object_ref (self));
}

static void
act_cb (AdminPlanWindow *self)
{
  self->is_confirmed = !self->is_sending;
  send_if_confirmed (self);
}

/* The plan of an undo can change its name, and the confirmation that it needs. */
static void
show_request (AdminPlanWindow *self,
              gboolean         deletes)
{
  const AdminAction *action = admin_request_get_action (self->request);
  gboolean is_destructive = deletes || admin_request_get_fuss (self->request) == ADMIN_FUSS_GUARD || g_strcmp0 (action->option, "destroy") == 0;
  g_autofree char *subject = admin_request_get_subject (self->request);
  /* Translators: what is done, and to what: “Move: SQL” */
  g_autofree char *title = g_strdup_printf (_("%s: %s"), _(action->verb), subject);

  gtk_window_set_title (GTK_WINDOW (self), title);
  gtk_label_set_text (GTK_LABEL (self->heading), title);
  admin_accessible_set_name (self->scrolled, title);
  gtk_widget_remove_css_class (self->act, is_destructive ? "suggested-action" : "destructive-action");
  gtk_widget_add_css_class (self->act, is_destructive ? "destructive-action" : "suggested-action");
  admin_choice_group_update_guard (ADMIN_CHOICE_GROUP (self->choices));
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
  g_clear_object (&self->planning);
  if (self->verdict != VERDICT_NONE && g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_AUTHORIZED))
    return;
  self->verdict = plan != NULL || g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_UNSUPPORTED) ? VERDICT_POSSIBLE : VERDICT_REFUSED;
  if (plan != NULL)
    admin_plan_view_show_plan (ADMIN_PLAN_VIEW (self->plan), plan);
  else if (self->verdict == VERDICT_REFUSED)
    admin_plan_view_show_refusal (ADMIN_PLAN_VIEW (self->plan), error->message);
  /* The plan's refusal takes the place of the same error from an attempt to send. */
  if (self->verdict == VERDICT_REFUSED && g_str_equal (gtk_label_get_text (GTK_LABEL (self->error)), error->message))
    gtk_widget_set_visible (self->error, FALSE);
  if (g_str_equal (admin_request_get_action (self->request)->method, "Undo"))
    show_request (self, plan != NULL && plan->deletes);
  send_if_confirmed (self);
  if (self->is_plan_old)
    refresh (self);
}

static void
show_command (AdminPlanWindow *self)
{
  g_autofree char *command = admin_request_get_command (self->request);

  admin_command_group_set (ADMIN_COMMAND_GROUP (self->command), command);
}

/* Requests one plan at a time, so that a busy cluster cannot keep the answer from arriving. The last plan stays until then. */
static void
refresh (AdminPlanWindow *self)
{
  self->is_plan_old = self->planning != NULL;
  if (self->is_plan_old)
    return;
  show_command (self);
  if (admin_request_get_action (self->request)->has_no_plan)
    self->verdict = VERDICT_POSSIBLE;
  else if (!admin_request_can_plan (self->request))
    admin_plan_view_clear (ADMIN_PLAN_VIEW (self->plan));
  else if (is_connected (self) && !self->is_sending)
    {
      ClusterClient *client = admin_connection_get_live_client (self->connection);
      gboolean may_ask = cluster_client_get_interactive (client);

      /* Some methods need a password for every call. Only a new choice is worth a prompt. */
      cluster_client_set_interactive (client, may_ask && self->verdict == VERDICT_NONE);
      self->planning = g_cancellable_new ();
      admin_request_plan_async (self->request, self->planning, planned_cb, g_object_ref (self));
      cluster_client_set_interactive (client, may_ask);
    }
  update (self);
}

static void
plan_again (AdminPlanWindow *self)
{
  stop_planning (self);
  self->plan_serial = admin_request_get_plan_serial (self->request);
  self->verdict = VERDICT_NONE;
  self->is_confirmed = FALSE;
  refresh (self);
}

static void
chosen_cb (AdminPlanWindow *self)
{
  gtk_widget_set_visible (self->error, FALSE);
  g_signal_emit (self, signals[SIGNAL_CHOSEN], 0);
  show_command (self);
  /* A refusal may be about the reason, which otherwise does not affect the plan. */
  if (self->plan_serial != admin_request_get_plan_serial (self->request)
      || (self->verdict == VERDICT_REFUSED && admin_request_get_action (self->request)->argument != ADMIN_ARGUMENT_UPDATE))
    plan_again (self);
  else if (self->verdict == VERDICT_REFUSED)
    refresh (self);
  else
    update (self);
}

static void
object_changed_cb (AdminPlanWindow *self,
                   ClusterObject   *object)
{
  if (object == admin_request_get_object (self->request) || CLUSTER_IS_NODE (object)
      || (CLUSTER_IS_CLUSTER (object) && admin_request_get_fuss (self->request) == ADMIN_FUSS_GUARD)
      || (self->verdict == VERDICT_REFUSED && CLUSTER_IS_GROUP (object)))
    refresh (self);
}

static void
connection_changed_cb (AdminPlanWindow *self)
{
  ClusterClient *client = admin_connection_get_live_client (self->connection);

  if (is_connected (self) && client != NULL && !admin_request_find_again (self->request, client))
    {
      gtk_window_close (GTK_WINDOW (self));
      return;
    }
  g_signal_group_set_target (self->client_signals, client);
  plan_again (self);
}

/* A pending callback keeps a closed window alive. It must not send what was canceled. */
static void
admin_plan_window_unrealize (GtkWidget *widget)
{
  ADMIN_PLAN_WINDOW (widget)->is_confirmed = FALSE;
  GTK_WIDGET_CLASS (admin_plan_window_parent_class)->unrealize (widget);
}

static void
admin_plan_window_dispose (GObject *object)
{
  AdminPlanWindow *self = ADMIN_PLAN_WINDOW (object);

  stop_planning (self);
  g_clear_object (&self->client_signals);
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
  widget_class->unrealize = admin_plan_window_unrealize;
  gtk_widget_class_add_binding_action (widget_class, GDK_KEY_Escape, 0, "window.close", NULL);

  g_type_ensure (ADMIN_TYPE_COMMAND_GROUP);
  g_type_ensure (ADMIN_TYPE_PLAN_VIEW);
  gtk_widget_class_set_template_from_resource (widget_class, "/org/cluster/Administrator/actions/admin-plan-window.ui");
  gtk_widget_class_bind_template_child (widget_class, AdminPlanWindow, header);
  gtk_widget_class_bind_template_child (widget_class, AdminPlanWindow, title);
  gtk_widget_class_bind_template_child (widget_class, AdminPlanWindow, act);
  gtk_widget_class_bind_template_child (widget_class, AdminPlanWindow, scrolled);
  gtk_widget_class_bind_template_child (widget_class, AdminPlanWindow, clamp);
  gtk_widget_class_bind_template_child (widget_class, AdminPlanWindow, body);
  gtk_widget_class_bind_template_child (widget_class, AdminPlanWindow, heading);
  gtk_widget_class_bind_template_child (widget_class, AdminPlanWindow, description);
  gtk_widget_class_bind_template_child (widget_class, AdminPlanWindow, error);
  gtk_widget_class_bind_template_child (widget_class, AdminPlanWindow, progress);
  gtk_widget_class_bind_template_child (widget_class, AdminPlanWindow, progress_text);
  gtk_widget_class_bind_template_child (widget_class, AdminPlanWindow, plan);
  gtk_widget_class_bind_template_child (widget_class, AdminPlanWindow, command);
  gtk_widget_class_bind_template_callback (widget_class, act_cb);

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
   * The service has accepted the request. The window closes.
   */
  signals[SIGNAL_SENT] = g_signal_new ("sent", ADMIN_TYPE_PLAN_WINDOW, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 1, G_TYPE_PTR_ARRAY);
}

static void
admin_plan_window_init (AdminPlanWindow *self)
{
  GtkWidget *cancel = admin_text_button_new (_("_Cancel"));

  gtk_widget_init_template (GTK_WIDGET (self));
  gtk_actionable_set_action_name (GTK_ACTIONABLE (cancel), "window.close");
  adw_header_bar_pack_start (ADW_HEADER_BAR (self->header), cancel);
  gtk_widget_set_visible (self->command, admin_settings_get_on ("show-commands", TRUE));
  g_signal_connect (self, "notify::default-height", G_CALLBACK (height_changed_cb), NULL);
  self->client_signals = g_signal_group_new (CLUSTER_TYPE_CLIENT);
  g_signal_group_connect_swapped (self->client_signals, "object-changed", G_CALLBACK (object_changed_cb), self);
}

/**
 * admin_plan_window_new:
 * @request: the request to confirm
 * @connection: its cluster
 * @parent: (nullable): the main window
 *
 * Returns: (transfer none): the window, not shown yet
 */
GtkWidget *
admin_plan_window_new (AdminRequest    *request,
                       AdminConnection *connection,
                       GtkWindow       *parent)
{
  const AdminAction *action = admin_request_get_action (request);
  int room = parent != NULL ? gtk_widget_get_width (GTK_WIDGET (parent)) : 0;
  int width = g_str_equal (action->method, "Sync") || action->argument == ADMIN_ARGUMENT_VERSION ? WIDTH_FOR_FILES : WIDTH;
  AdminPlanWindow *self = g_object_new (ADMIN_TYPE_PLAN_WINDOW, "transient-for", parent, "default-width", room > 0 ? MIN (room, width) : width, NULL);

  g_object_set (self->clamp, "maximum-size", MAX (width, 600), "tightening-threshold", width > WIDTH ? width : 400, NULL);
  self->choices = admin_choice_group_new (request);
  self->request = g_object_ref (request);
  self->connection = g_object_ref (connection);
  /* The header bar has no room for the object's name. */
  g_object_set (self->title, "title", _(action->verb), "subtitle", admin_connection_get_title (connection), NULL);
  gtk_button_set_label (GTK_BUTTON (self->act), _(action->verb));
  g_object_set (gtk_button_get_child (GTK_BUTTON (self->act)), "wrap", TRUE, "justify", GTK_JUSTIFY_CENTER,
                "width-chars", (int) MIN (g_utf8_strlen (_(action->verb), -1), room > 0 && room < WIDTH ? NARROW_VERB_CHARS : G_MAXINT), NULL);
  show_request (self, FALSE);
  gtk_label_set_text (GTK_LABEL (self->description), _(action->description));
  gtk_box_insert_child_after (GTK_BOX (self->body), self->choices, self->error);

  g_signal_connect_object (self->choices, "changed", G_CALLBACK (chosen_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (connection, "notify::state", G_CALLBACK (connection_changed_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (connection, "notify::live-client", G_CALLBACK (connection_changed_cb), self, G_CONNECT_SWAPPED);
  g_signal_group_set_target (self->client_signals, admin_connection_get_live_client (connection));
  plan_again (self);
  return GTK_WIDGET (self);
}

/**
 * admin_plan_window_find:
 * @request: a request
 *
 * Returns: (transfer none) (nullable): the open window that already asks the same question
 */
AdminPlanWindow *
admin_plan_window_find (AdminRequest *request)
{
  GListModel *windows = gtk_window_get_toplevels ();

  for (guint i = 0; i < g_list_model_get_n_items (windows); i++)
    {
      g_autoptr(GtkWidget) window = g_list_model_get_item (windows, i);

      if (ADMIN_IS_PLAN_WINDOW (window) && admin_request_covers (ADMIN_PLAN_WINDOW (window)->request, request))
        return ADMIN_PLAN_WINDOW (window);
    }
  return NULL;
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
 * admin_plan_window_is_planning:
 * @self: a window
 *
 * Returns: whether it waits for the first plan of the present choices
 */
gboolean
admin_plan_window_is_planning (AdminPlanWindow *self)
{
  return self->verdict == VERDICT_NONE && self->planning != NULL;
}

/**
 * admin_plan_window_show_error:
 * @self: a window
 * @error: why the request failed
 *
 * Shows the error. The choices stay for another attempt.
 */
void
admin_plan_window_show_error (AdminPlanWindow *self,
                              const GError    *error)
{
  admin_request_error_show (self->error, self->request, error);
  update (self);
}
