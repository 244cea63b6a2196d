/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-news.h"
#include "admin-notifier.h"
#include "admin-settings.h"

/**
 * AdminNotifier:
 *
 * Tells the news of the clusters to the desktop: one notification a cluster, which is taken back when all is well again or when somebody looks at the program.
 */
struct _AdminNotifier
{
  GObject parent_instance;

  GtkApplication *application;   /* not owned: the program has it */
  GListModel *connections;       /* (owned) (element-type AdminConnection) */
  GPtrArray *news;               /* (owned) (element-type AdminNews): in the order of the connections */
};

G_DEFINE_FINAL_TYPE (AdminNotifier, admin_notifier, G_TYPE_OBJECT)

static void
admin_notifier_finalize (GObject *object)
{
  AdminNotifier *self = ADMIN_NOTIFIER (object);

  g_ptr_array_unref (self->news);
  g_object_unref (self->connections);
  G_OBJECT_CLASS (admin_notifier_parent_class)->finalize (object);
}

static void
admin_notifier_class_init (AdminNotifierClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = admin_notifier_finalize;
}

static void
admin_notifier_init (AdminNotifier *self)
{
  self->news = g_ptr_array_new_with_free_func (g_object_unref);
}

static char *
dup_key (AdminNews *news)
{
  return admin_route_dup_key (admin_connection_get_route (admin_news_get_connection (news)));
}

static char *
dup_id (AdminNews  *news,
        const char *what)
{
  return g_strconcat (what, " ", admin_connection_get_id (admin_news_get_connection (news)), NULL);
}

static gboolean
is_wanted (AdminNews  *news,
           const char *setting)
{
  g_autofree char *key = dup_key (news);
  g_auto(GStrv) muted = admin_settings_get () != NULL ? g_settings_get_strv (admin_settings_get (), "muted-clusters") : NULL;

  return admin_settings_get_on (setting, TRUE) && (muted == NULL || !g_strv_contains ((const char *const *) muted, key));
}

/* Over ssh -X there may be no session bus, and GLib takes one for granted. */
static gboolean
has_desktop (AdminNotifier *self)
{
  GApplication *application = G_APPLICATION (self->application);

  return g_application_get_is_registered (application) && g_application_get_dbus_connection (application) != NULL;
}

static void
send (AdminNotifier         *self,
      AdminNews             *news,
      const char            *what,
      GNotificationPriority  priority,
      const char            *title,
      const char            *text,
      const char            *visit)
{
  g_autoptr(GNotification) notification = g_notification_new (title);
  g_autofree char *id = dup_id (news, what), *key = dup_key (news);

  g_notification_set_body (notification, text);
  g_notification_set_priority (notification, priority);
  g_notification_set_default_action_and_target (notification, "app.show-object", "s", visit);
  if (admin_settings_get () != NULL)
    g_notification_add_button_with_target (notification, _("Mute This Cluster"), "app.mute", "s", key);
  if (has_desktop (self))
    g_application_send_notification (G_APPLICATION (self->application), id, notification);
}

static void
withdraw (AdminNotifier *self,
          AdminNews     *news,
          const char    *what)
{
  g_autofree char *id = dup_id (news, what);

  if (has_desktop (self))
    g_application_withdraw_notification (G_APPLICATION (self->application), id);
}

static void
failed_cb (AdminNotifier *self,
           const char    *title,
           const char    *text,
           const char    *visit,
           AdminNews     *news)
{
  if (is_wanted (news, "notify-failures"))
    send (self, news, "failed", G_NOTIFICATION_PRIORITY_HIGH, title, text, visit);
}

static void
recovered_cb (AdminNotifier *self,
              AdminNews     *news)
{
  withdraw (self, news, "failed");
}

static gboolean
is_looked_at (AdminNotifier *self)
{
  GtkWindow *window = gtk_application_get_active_window (self->application);

  return window != NULL && gtk_window_is_active (window);
}

static void
ended_cb (AdminNotifier *self,
          const char    *title,
          const char    *text,
          const char    *visit,
          AdminNews     *news)
{
  if (!is_looked_at (self) && is_wanted (news, "notify-operations"))
    send (self, news, "ended", G_NOTIFICATION_PRIORITY_NORMAL, title, text, visit);
}

static void
connections_changed_cb (AdminNotifier *self,
                        guint          position,
                        guint          n_removed,
                        guint          n_added)
{
  for (guint i = position; i < position + n_removed; i++)
    withdraw (self, self->news->pdata[i], "failed");
  g_ptr_array_remove_range (self->news, position, n_removed);
  for (guint i = position; i < position + n_added; i++)
    {
      g_autoptr(AdminConnection) connection = g_list_model_get_item (self->connections, i);
      AdminNews *news = admin_news_new (connection);

      g_signal_connect_object (news, "failed", G_CALLBACK (failed_cb), self, G_CONNECT_SWAPPED);
      g_signal_connect_object (news, "recovered", G_CALLBACK (recovered_cb), self, G_CONNECT_SWAPPED);
      g_signal_connect_object (news, "ended", G_CALLBACK (ended_cb), self, G_CONNECT_SWAPPED);
      g_ptr_array_insert (self->news, (int) i, news);
    }
}

static void
looked_at_cb (AdminNotifier *self)
{
  if (!is_looked_at (self))
    return;
  for (guint i = 0; i < self->news->len; i++)
    {
      admin_news_set_seen (self->news->pdata[i]);
      withdraw (self, self->news->pdata[i], "failed");
      withdraw (self, self->news->pdata[i], "ended");
    }
}

static void
window_added_cb (AdminNotifier *self,
                 GtkWindow     *window)
{
  g_signal_connect_object (window, "notify::is-active", G_CALLBACK (looked_at_cb), self, G_CONNECT_SWAPPED);
}

static void
mute_cb (GSimpleAction *action,
         GVariant      *parameter,
         gpointer       user_data)
{
  g_auto(GStrv) muted = g_settings_get_strv (admin_settings_get (), "muted-clusters");
  g_autoptr(GStrvBuilder) builder = g_strv_builder_new ();
  const char *key = g_variant_get_string (parameter, NULL);
  g_auto(GStrv) all = NULL;

  if (g_strv_contains ((const char *const *) muted, key))
    return;
  g_strv_builder_addv (builder, (const char **) muted);
  g_strv_builder_add (builder, key);
  all = g_strv_builder_end (builder);
  g_settings_set_strv (admin_settings_get (), "muted-clusters", (const char *const *) all);
}

/**
 * admin_notifier_new:
 * @application: the program, which must live longer; gets the action `app.mute`
 * @connections: (element-type AdminConnection): its clusters
 *
 * Returns: (transfer full): what tells their news
 */
AdminNotifier *
admin_notifier_new (GtkApplication *application,
                    GListModel     *connections)
{
  static const GActionEntry actions[] = { { "mute", mute_cb, "s", NULL, NULL } };
  AdminNotifier *self = g_object_new (ADMIN_TYPE_NOTIFIER, NULL);

  self->application = application;
  self->connections = g_object_ref (connections);
  if (admin_settings_get () != NULL)
    g_action_map_add_action_entries (G_ACTION_MAP (application), actions, G_N_ELEMENTS (actions), NULL);
  g_signal_connect_object (connections, "items-changed", G_CALLBACK (connections_changed_cb), self, G_CONNECT_SWAPPED);
  connections_changed_cb (self, 0, 0, g_list_model_get_n_items (connections));
  g_signal_connect_object (application, "window-added", G_CALLBACK (window_added_cb), self, G_CONNECT_SWAPPED);
  return self;
}
