/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-health.h"
#include "admin-overview.h"
#include "admin-wall-window.h"

#define MIN_FONT_PX 10
#define FIT_DELAY_MS 100

/* The overview in full screen, without its buttons. The font is as large as the screen and the content allow. */
struct _AdminWallWindow
{
  AdwWindow parent_instance;

  AdminConnection *connection;   /* (owned) */
  ClusterClient *client;         /* (owned) (nullable) */
  GtkCssProvider *letters;       /* (owned) */
  int font_px;
  int max_font_px;               /* for the size of the window */
  guint n_problems;
  guint fit_id;
  guint minute_id;
  guint inhibition;

  GtkWidget *name;
  GtkWidget *time;
  GtkWidget *image;
  GtkWidget *status;
  GtkWidget *holder;
};

G_DEFINE_FINAL_TYPE (AdminWallWindow, admin_wall_window, ADW_TYPE_WINDOW)

static void
set_font (AdminWallWindow *self,
          int              font_px)
{
  g_autofree char *style = g_strdup_printf (".admin-wall { font-size: %dpx; }", MAX (font_px, MIN_FONT_PX));

  if (MAX (font_px, MIN_FONT_PX) == self->font_px)
    return;
  self->font_px = MAX (font_px, MIN_FONT_PX);
  gtk_css_provider_load_from_data (self->letters, style, -1);
}

static void
fit_cb (gpointer user_data)
{
  AdminWallWindow *self = user_data;
  GtkWidget *overview = adw_bin_get_child (ADW_BIN (self->holder));
  GtkAdjustment *scroll = overview != NULL ? admin_overview_get_scroll (ADMIN_OVERVIEW (overview)) : NULL;

  self->fit_id = 0;
  if (scroll != NULL && gtk_adjustment_get_upper (scroll) > gtk_adjustment_get_page_size (scroll))
    set_font (self, self->font_px - 1);
}

static void
fit_soon (AdminWallWindow *self)
{
  if (self->fit_id == 0 && self->connection != NULL)
    self->fit_id = g_timeout_add_once (FIT_DELAY_MS, fit_cb, self);
}

static void
say (AdminWallWindow  *self,
     const AdminState *state,
     const char       *text)
{
  gtk_image_set_from_icon_name (GTK_IMAGE (self->image), state->icon_name);
  gtk_widget_set_css_classes (self->image, (const char *[]) { "admin-wall-status", state->style, NULL });
  gtk_label_set_text (GTK_LABEL (self->status), text);
}

/* Without a connection, the last known state is dimmed and the headline says since when. */
static void
update (AdminWallWindow *self)
{
  GDateTime *lost_at = admin_connection_get_lost_at (self->connection);
  g_autofree char *time = lost_at != NULL ? g_date_time_format (lost_at, "%H:%M") : NULL, *text = NULL;
  ClusterObject *cluster = self->client != NULL ? CLUSTER_OBJECT (cluster_client_get_cluster (self->client)) : NULL;
  gboolean is_current = admin_connection_get_state (self->connection) == ADMIN_CONNECTION_CONNECTED && cluster != NULL;
  guint n_problems;

  gtk_label_set_text (GTK_LABEL (self->name), admin_connection_get_title (self->connection));
  gtk_widget_set_opacity (self->holder, is_current ? 1 : 0.4);
  if (!is_current)
    {
      /* Translators: a time of the day. */
      text = time != NULL ? g_strdup_printf (_("Unreachable since %s"), time) : g_strdup (_("Connecting…"));
      say (self, admin_state_find (lost_at != NULL ? "unreachable" : "pending"), text);
      return;
    }
  text = admin_health_dup_headline (cluster);
  say (self, admin_health_get_state (cluster), text);
  n_problems = admin_health_get_problems (admin_health_of (self->client))->len;
  if (n_problems == 0 && self->n_problems > 0)
    set_font (self, self->max_font_px);
  self->n_problems = n_problems;
}

static void
set_client (AdminWallWindow *self,
            ClusterClient   *client)
{
  if (self->client != NULL)
    g_signal_handlers_disconnect_by_data (admin_health_of (self->client), self);
  g_set_object (&self->client, client);
  if (client != NULL)
    g_signal_connect_swapped (admin_health_of (client), "changed", G_CALLBACK (update), self);
}

static void
client_changed_cb (AdminWallWindow *self)
{
  set_client (self, admin_connection_get_live_client (self->connection));
  if (self->client != NULL)
    {
      GtkWidget *overview = admin_overview_new_for_wall (self->client);

      adw_bin_set_child (ADW_BIN (self->holder), overview);
      g_signal_connect_object (admin_overview_get_scroll (ADMIN_OVERVIEW (overview)), "changed", G_CALLBACK (fit_soon), self, G_CONNECT_SWAPPED);
    }
  update (self);
}

static gboolean
minute_cb (gpointer user_data)
{
  AdminWallWindow *self = user_data;
  g_autoptr(GDateTime) now = g_date_time_new_now_local ();
  g_autofree char *text = g_date_time_format (now, "%H:%M");

  gtk_label_set_text (GTK_LABEL (self->time), text);
  self->minute_id = g_timeout_add_seconds (60 - (guint) g_date_time_get_second (now), minute_cb, self);
  return G_SOURCE_REMOVE;
}

/* ---- the window ---- */

static void
laid_out_cb (AdminWallWindow *self,
             int              width,
             int              height)
{
  int font_px = MIN (height / 38, width / 64);

  if (font_px == self->max_font_px)
    return;
  self->max_font_px = font_px;
  set_font (self, font_px);
}

static void
admin_wall_window_realize (GtkWidget *widget)
{
  GTK_WIDGET_CLASS (admin_wall_window_parent_class)->realize (widget);
  g_signal_connect_object (gtk_native_get_surface (GTK_NATIVE (widget)), "layout", G_CALLBACK (laid_out_cb), widget, G_CONNECT_SWAPPED);
}

static void
admin_wall_window_dispose (GObject *object)
{
  AdminWallWindow *self = ADMIN_WALL_WINDOW (object);

  if (self->inhibition != 0)
    gtk_application_uninhibit (GTK_APPLICATION (g_application_get_default ()), self->inhibition);
  self->inhibition = 0;
  g_clear_handle_id (&self->fit_id, g_source_remove);
  g_clear_handle_id (&self->minute_id, g_source_remove);
  set_client (self, NULL);
  if (self->connection != NULL)
    g_signal_handlers_disconnect_by_data (self->connection, self);
  g_clear_object (&self->connection);
  if (self->letters != NULL)
    gtk_style_context_remove_provider_for_display (gtk_widget_get_display (GTK_WIDGET (self)), GTK_STYLE_PROVIDER (self->letters));
  g_clear_object (&self->letters);
  G_OBJECT_CLASS (admin_wall_window_parent_class)->dispose (object);
}

static void
admin_wall_window_class_init (AdminWallWindowClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = admin_wall_window_dispose;
  widget_class->realize = admin_wall_window_realize;
  gtk_widget_class_set_template_from_resource (widget_class, "/org/cluster/Administrator/program/admin-wall-window.ui");
  gtk_widget_class_bind_template_child (widget_class, AdminWallWindow, name);
  gtk_widget_class_bind_template_child (widget_class, AdminWallWindow, time);
  gtk_widget_class_bind_template_child (widget_class, AdminWallWindow, image);
  gtk_widget_class_bind_template_child (widget_class, AdminWallWindow, status);
  gtk_widget_class_bind_template_child (widget_class, AdminWallWindow, holder);
  gtk_widget_class_add_binding_action (widget_class, GDK_KEY_Escape, 0, "window.close", NULL);
  gtk_widget_class_add_binding_action (widget_class, GDK_KEY_F11, 0, "window.close", NULL);
}

static void
admin_wall_window_init (AdminWallWindow *self)
{
  gtk_widget_init_template (GTK_WIDGET (self));
  self->letters = gtk_css_provider_new ();
  gtk_style_context_add_provider_for_display (gtk_widget_get_display (GTK_WIDGET (self)), GTK_STYLE_PROVIDER (self->letters),
                                              GTK_STYLE_PROVIDER_PRIORITY_APPLICATION + 1);
  gtk_widget_set_cursor_from_name (GTK_WIDGET (self), "none");
}

/**
 * admin_wall_window_new:
 * @connection: a cluster
 *
 * Returns: (transfer none): the window, not shown yet
 */
GtkWidget *
admin_wall_window_new (AdminConnection *connection)
{
  static const char *const signals[] = { "notify::state", "notify::title" };
  AdminWallWindow *self = g_object_new (ADMIN_TYPE_WALL_WINDOW, "title", admin_connection_get_title (connection), "default-width", 1280,
                                        "default-height", 720, NULL);

  self->connection = g_object_ref (connection);
  for (guint i = 0; i < G_N_ELEMENTS (signals); i++)
    g_signal_connect_object (connection, signals[i], G_CALLBACK (update), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (connection, "notify::live-client", G_CALLBACK (client_changed_cb), self, G_CONNECT_SWAPPED);
  client_changed_cb (self);
  minute_cb (self);
  return GTK_WIDGET (self);
}

/* ---- the action ---- */

static void
wall_cb (GSimpleAction *action,
         GVariant      *parameter,
         gpointer       user_data)
{
  GtkApplication *application = gtk_window_get_application (user_data);
  GtkWidget *window = admin_wall_window_new (admin_window_get_connection (user_data));

  gtk_window_set_application (GTK_WINDOW (window), application);
  gtk_window_fullscreen (GTK_WINDOW (window));
  gtk_window_present (GTK_WINDOW (window));
  /* A screen on the wall has nobody who moves a mouse. */
  ADMIN_WALL_WINDOW (window)->inhibition = gtk_application_inhibit (application, GTK_WINDOW (window), GTK_APPLICATION_INHIBIT_IDLE,
                                                                    _("Showing a cluster in full screen"));
}

static void
window_added_cb (GtkApplication *application,
                 GtkWindow      *window)
{
  static const GActionEntry actions[] = { { "wall", wall_cb, NULL, NULL, NULL } };

  if (ADMIN_IS_WINDOW (window))
    g_action_map_add_action_entries (G_ACTION_MAP (window), actions, G_N_ELEMENTS (actions), window);
}

/**
 * admin_wall_window_add_action:
 * @application: the program
 *
 * Gives each of its windows the action `win.wall`.
 */
void
admin_wall_window_add_action (GtkApplication *application)
{
  g_signal_connect (application, "window-added", G_CALLBACK (window_added_cb), NULL);
}
