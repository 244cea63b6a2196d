/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-event-words.h"
#include "admin-moment.h"
#include "admin-replay-actions.h"
#include "admin-replay-bar.h"
#include "admin-wrap-layout.h"

/**
 * AdminReplayBar:
 *
 * Stands above every page while the past is shown: says what time that is and what happened last, and leads through time and back to now. It is read aloud.
 */
struct _AdminReplayBar
{
  AdwBin parent_instance;

  AdminReplay *replay;       /* (owned) (nullable) */
  gint64 time_us;            /* whose last event is known or asked for */
  GCancellable *asking;      /* (owned) (nullable) */
  char *happened;            /* (owned) (nullable) */
  GtkWidget *revealer;
  GtkWidget *box;
  GtkWidget *title;
  GtkWidget *text;
  GtkWidget *buttons;
  GtkWidget *play;
  GtkWidget *speed;
};

static const guint speeds[] = { 1, 10, 60, 300, 1000 };

/* A minute in a second. */
#define SPEED_DEFAULT 2

G_DEFINE_FINAL_TYPE (AdminReplayBar, admin_replay_bar, ADW_TYPE_BIN)

/* The whole window looks different, too. */
static void
mark_window (AdminReplayBar *self,
             gboolean        is_past)
{
  GtkWidget *window = GTK_WIDGET (gtk_widget_get_root (GTK_WIDGET (self)));

  if (window != NULL && is_past)
    gtk_widget_add_css_class (window, "admin-past");
  else if (window != NULL)
    gtk_widget_remove_css_class (window, "admin-past");
}

static guint64
get_snapshot_time (AdminReplayBar *self)
{
  ClusterClient *client = admin_connection_get_live_client (admin_replay_get_connection (self->replay));

  return client != NULL ? cluster_client_get_record_time (client) : 0;
}

static char *
describe_time (AdminReplayBar *self)
{
  gint64 snapshot_us = (gint64) get_snapshot_time (self);
  g_autofree char *when = snapshot_us != 0 ? admin_moment_format ((guint64) snapshot_us) : NULL;
  char *past = when == NULL ? admin_replay_dup_text (self->replay) : NULL;

  if (when != NULL)
    /* Translators: a date and a time. */
    return g_strdup_printf (_("Snapshot from %s"), when);
  return past != NULL ? past : g_strdup (_("Current state"));
}

static void
update_text (AdminReplayBar *self)
{
  const char *problem = admin_replay_get_problem (self->replay);
  g_autofree char *title = describe_time (self);
  const char *text = problem != NULL ? problem : self->happened != NULL ? self->happened : _("This view is read-only.");

  gtk_label_set_text (GTK_LABEL (self->title), title);
  gtk_widget_set_tooltip_text (self->title, title);
  gtk_label_set_text (GTK_LABEL (self->text), text);
  gtk_widget_set_tooltip_text (self->text, text);
}

/* ---- what happened last ---- */

static void
got_event_cb (GObject      *source,
              GAsyncResult *result,
              gpointer      user_data)
{
  g_autoptr(AdminReplayBar) self = user_data;
  g_autoptr(GError) error = NULL;
  g_autoptr(GPtrArray) events = cluster_client_get_events_finish (CLUSTER_CLIENT (source), result, &error);

  if (g_error_matches (error, G_IO_ERROR, G_IO_ERROR_CANCELLED))
    return;
  g_clear_object (&self->asking);
  g_free (self->happened);
  self->happened = events != NULL && events->len > 0 ? admin_event_dup_text (events->pdata[0]) : NULL;
  if (self->replay != NULL)
    update_text (self);
}

static void
stop_asking (AdminReplayBar *self)
{
  if (self->asking != NULL)
    g_cancellable_cancel (self->asking);
  g_clear_object (&self->asking);
}

static void
ask_for_event (AdminReplayBar  *self,
               AdminConnection *connection)
{
  ClusterClient *client = admin_connection_get_client (connection);
  GVariantDict filter;

  stop_asking (self);
  if (client == NULL || cluster_client_get_record_time (client) == 0)
    return;
  g_variant_dict_init (&filter, NULL);
  g_variant_dict_insert (&filter, "limit", "u", (guint32) 1);
  self->asking = g_cancellable_new ();
  cluster_client_get_events_async (client, g_variant_dict_end (&filter), self->asking, got_event_cb, g_object_ref (self));
}

/* ---- the bar ---- */

static void
update (AdminReplayBar *self)
{
  gboolean is_snapshot = get_snapshot_time (self) != 0, is_past = is_snapshot || admin_replay_get_time (self->replay) != 0;
  gboolean plays = admin_replay_get_speed (self->replay) != 0;
  const char *label = plays ? _("Stop") : _("Play");

  if (self->time_us != admin_replay_get_time (self->replay))
    {
      self->time_us = admin_replay_get_time (self->replay);
      ask_for_event (self, admin_replay_get_connection (self->replay));
    }
  update_text (self);
  gtk_button_set_icon_name (GTK_BUTTON (self->play), plays ? "media-playback-pause-symbolic" : "media-playback-start-symbolic");
  gtk_widget_set_tooltip_text (self->play, label);
  admin_accessible_set_name (self->play, label);
  gtk_revealer_set_reveal_child (GTK_REVEALER (self->revealer), is_past || admin_replay_get_problem (self->replay) != NULL);
  gtk_widget_set_visible (self->buttons, !is_snapshot);
  mark_window (self, is_past);
  admin_replay_actions_update (GTK_WIDGET (self), self->replay);
}

static void
play_cb (AdminReplayBar *self)
{
  gboolean plays = admin_replay_get_speed (self->replay) != 0;

  admin_replay_play (self->replay, plays ? 0 : speeds[gtk_drop_down_get_selected (GTK_DROP_DOWN (self->speed))]);
}

static void
speed_chosen_cb (AdminReplayBar *self)
{
  if (self->replay != NULL && admin_replay_get_speed (self->replay) != 0)
    admin_replay_play (self->replay, speeds[gtk_drop_down_get_selected (GTK_DROP_DOWN (self->speed))]);
}

static GtkWidget *
build_speed (AdminReplayBar *self)
{
  g_autoptr(GtkStringList) names = gtk_string_list_new (NULL);

  for (guint i = 0; i < G_N_ELEMENTS (speeds); i++)
    {
      /* Translators: how many times as fast as it was. */
      g_autofree char *name = g_strdup_printf (_("%u×"), speeds[i]);

      gtk_string_list_append (names, name);
    }
  self->speed = gtk_drop_down_new (G_LIST_MODEL (g_steal_pointer (&names)), NULL);
  gtk_drop_down_set_selected (GTK_DROP_DOWN (self->speed), SPEED_DEFAULT);
  gtk_widget_set_tooltip_text (self->speed, _("Speed"));
  admin_accessible_set_name_of_parts (self->speed, _("Speed"));
  g_signal_connect_swapped (self->speed, "notify::selected", G_CALLBACK (speed_chosen_cb), self);
  return self->speed;
}

static GtkWidget *
build_buttons (AdminReplayBar *self)
{
  GtkWidget *buttons = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 6);
  GtkWidget *now = admin_text_button_new (_("Back to _Now"));

  self->play = admin_icon_button_new ("media-playback-start-symbolic", _("Play"), NULL);
  g_signal_connect_swapped (self->play, "clicked", G_CALLBACK (play_cb), self);
  gtk_label_set_ellipsize (GTK_LABEL (gtk_button_get_child (GTK_BUTTON (now))), PANGO_ELLIPSIZE_END);
  gtk_actionable_set_action_name (GTK_ACTIONABLE (now), "win.timeline-now");
  gtk_box_append (GTK_BOX (buttons), admin_icon_button_new ("media-skip-backward-symbolic", _("Previous Event"), "win.timeline-earlier"));
  gtk_box_append (GTK_BOX (buttons), self->play);
  gtk_box_append (GTK_BOX (buttons), admin_icon_button_new ("media-skip-forward-symbolic", _("Next Event"), "win.timeline-later"));
  gtk_box_append (GTK_BOX (buttons), build_speed (self));
  gtk_box_append (GTK_BOX (buttons), now);
  gtk_widget_set_valign (buttons, GTK_ALIGN_CENTER);
  return buttons;
}

static GtkWidget *
build_words (AdminReplayBar *self)
{
  GtkWidget *words = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0);

  self->title = g_object_new (GTK_TYPE_LABEL, "accessible-role", GTK_ACCESSIBLE_ROLE_STATUS, "xalign", 0.0, "ellipsize", PANGO_ELLIPSIZE_END, NULL);
  self->text = g_object_new (GTK_TYPE_LABEL, "accessible-role", GTK_ACCESSIBLE_ROLE_STATUS, "xalign", 0.0, "ellipsize", PANGO_ELLIPSIZE_END, NULL);
  gtk_widget_add_css_class (self->title, "heading");
  gtk_box_append (GTK_BOX (words), self->title);
  gtk_box_append (GTK_BOX (words), self->text);
  return words;
}

static void
admin_replay_bar_dispose (GObject *object)
{
  AdminReplayBar *self = ADMIN_REPLAY_BAR (object);

  stop_asking (self);
  if (self->replay != NULL)
    g_signal_handlers_disconnect_by_data (self->replay, self);
  g_clear_object (&self->replay);
  G_OBJECT_CLASS (admin_replay_bar_parent_class)->dispose (object);
}

static void
admin_replay_bar_finalize (GObject *object)
{
  g_free (ADMIN_REPLAY_BAR (object)->happened);
  G_OBJECT_CLASS (admin_replay_bar_parent_class)->finalize (object);
}

static void
admin_replay_bar_class_init (AdminReplayBarClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = admin_replay_bar_dispose;
  G_OBJECT_CLASS (klass)->finalize = admin_replay_bar_finalize;
}

static void
admin_replay_bar_init (AdminReplayBar *self)
{
  self->revealer = gtk_revealer_new ();
  self->box = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 6);
  gtk_widget_set_layout_manager (self->box, admin_wrap_layout_new (6));
  gtk_widget_add_css_class (self->box, "admin-replay");
  /* The buttons come first, so that they stay in place while the text changes. */
  self->buttons = build_buttons (self);
  gtk_box_append (GTK_BOX (self->box), self->buttons);
  gtk_box_append (GTK_BOX (self->box), build_words (self));
  gtk_revealer_set_child (GTK_REVEALER (self->revealer), self->box);
  adw_bin_set_child (ADW_BIN (self), self->revealer);
}

/**
 * admin_replay_bar_new:
 *
 * Returns: (transfer floating): a bar that is not to be seen
 */
GtkWidget *
admin_replay_bar_new (void)
{
  return g_object_new (ADMIN_TYPE_REPLAY_BAR, NULL);
}

/**
 * admin_replay_bar_set_connection:
 * @self: a bar
 * @connection: (nullable): whose time it shows from now on
 */
void
admin_replay_bar_set_connection (AdminReplayBar  *self,
                                 AdminConnection *connection)
{
  AdminReplay *replay = connection != NULL ? admin_replay_of (connection) : NULL;

  if (self->replay != NULL)
    g_signal_handlers_disconnect_by_data (self->replay, self);
  g_set_object (&self->replay, replay);
  if (self->replay == NULL)
    return;
  g_signal_connect_swapped (self->replay, "changed", G_CALLBACK (update), self);
  update (self);
}
