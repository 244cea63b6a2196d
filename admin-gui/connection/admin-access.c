/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-access.h"
#include "admin-standing.h"

/*
 * A user who may look without a password, and change nothing without one, gets a read-only window. It never asks for a
 * password until the user unlocks it. A user who has already given a password to look is not locked out again.
 */

#define UNLOCKED_KEY "admin-is-unlocked"
#define PROMPT_TIMEOUT_MS (3 * 60 * 1000)

typedef struct
{
  ClusterObject *resource;   /* (owned) */
  GCancellable *cancellable; /* (owned) (nullable) */
  GAsyncReadyCallback callback;
  gpointer user_data;
} Comparison;

static void
set_read_only (ClusterClient *client, gboolean is_read_only)
{
  cluster_client_set_interactive (client, !is_read_only);
  admin_standing_set (client, ADMIN_STANDING_READ_ONLY, is_read_only);
}

static gboolean
can_ask_polkit (ClusterClient *client)
{
  GDBusConnection *bus = cluster_client_get_connection (client);

  return bus != NULL && g_dbus_connection_get_unique_name (bus) != NULL;
}

/* Asks the polkit of the node about this connection, as the service does. */
static void
ask_polkit (ClusterClient *client,
            const char *action,
            gboolean may_prompt,
            GCancellable *cancellable,
            GAsyncReadyCallback callback,
            gpointer user_data)
{
  GDBusConnection *bus = cluster_client_get_connection (client);

  g_dbus_connection_call (bus, "org.freedesktop.PolicyKit1", "/org/freedesktop/PolicyKit1/Authority",
                          "org.freedesktop.PolicyKit1.Authority", "CheckAuthorization",
                          g_variant_new_parsed ("(('system-bus-name', {'name': <%s>}), %s, @a{ss} {}, %u, '')",
                                                g_dbus_connection_get_unique_name (bus), action, may_prompt ? 1 : 0),
                          G_VARIANT_TYPE ("((bba{ss}))"), G_DBUS_CALL_FLAGS_NO_AUTO_START,
                          may_prompt ? PROMPT_TIMEOUT_MS : -1, cancellable, callback, user_data);
}

static void
polkit_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  g_autoptr (ClusterClient) client = user_data;
  g_autoptr (GVariant) reply = g_dbus_connection_call_finish (G_DBUS_CONNECTION (source), result, NULL);
  g_autoptr (GVariant) details = NULL;

  if (reply != NULL)
    g_variant_get (reply, "((bb@a{ss}))", NULL, NULL, &details);
  set_read_only (client,
                 details == NULL || !g_variant_lookup (details, "polkit.temporary_authorization_id", "&s", NULL));
}

/* Only polkit knows whether the right to look came from a password. */
static void
lock_unless_authenticated (ClusterClient *client)
{
  if (can_ask_polkit (client))
    ask_polkit (client, "org.cluster.view", FALSE, NULL, polkit_cb, g_object_ref (client));
  else
    set_read_only (client, TRUE);
}

static void
checked_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  g_autoptr (ClusterClient) client = user_data;
  g_autoptr (GVariant) reply = cluster_object_query_finish (CLUSTER_OBJECT (source), result, NULL);
  g_autoptr (GVariantIter) granted = NULL;
  gboolean may_view = FALSE, may_change = FALSE, is_granted;
  const char *action;

  if (reply == NULL)
    return;
  g_variant_get (reply, "(a{sb})", &granted);
  while (g_variant_iter_next (granted, "{&sb}", &action, &is_granted))
    *(g_str_equal (action, "org.cluster.view") ? &may_view : &may_change) |= is_granted;
  if (may_view && !may_change)
    lock_unless_authenticated (client);
  else
    set_read_only (client, FALSE);
}

/* Asks the node of @client what the user may do. Each node has its own groups and rules. */
void
admin_access_check (AdminConnection *connection, ClusterClient *client)
{
  ClusterObject *cluster = CLUSTER_OBJECT (cluster_client_get_cluster (client));

  if (cluster != NULL && g_object_get_data (G_OBJECT (connection), UNLOCKED_KEY) == NULL)
    cluster_object_query_async (cluster, "CheckAccess",
                                g_variant_new_parsed ("(['org.cluster.view', 'org.cluster.operate', "
                                                      "'org.cluster.configure', 'org.cluster.administer'],)"),
                                NULL, NULL, checked_cb, g_object_ref (client));
}

/* Offers all actions for as long as @connection lasts. The node asks for a password when a call needs one. */
void
admin_access_unlock (AdminConnection *connection)
{
  g_object_set_data (G_OBJECT (connection), UNLOCKED_KEY, connection);
  set_read_only (admin_connection_get_live_client (connection), FALSE);
}

/* Whatever polkit has said, the service decides what it shows. */
static void
authorized_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  g_autofree Comparison *self = user_data;
  g_autoptr (GVariant) reply = g_dbus_connection_call_finish (G_DBUS_CONNECTION (source), result, NULL);

  cluster_object_query_async (self->resource, "Compare", NULL, NULL, self->cancellable, self->callback,
                              self->user_data);
  g_object_unref (self->resource);
  g_clear_object (&self->cancellable);
}

/* Calls Compare, which shows the contents of files only with the right to configure, and never prompts for it. So a
 * window that is not read-only asks for that right first. Finish with cluster_object_query_finish(). */
void
admin_access_compare_async (ClusterObject *resource,
                            GCancellable *cancellable,
                            GAsyncReadyCallback callback,
                            gpointer user_data)
{
  ClusterClient *client = cluster_object_get_client (resource);
  Comparison *self;

  if (client == NULL || !cluster_client_get_interactive (client) || !can_ask_polkit (client))
    {
      cluster_object_query_async (resource, "Compare", NULL, NULL, cancellable, callback, user_data);
      return;
    }
  self = g_new (Comparison, 1);
  *self = (Comparison){ g_object_ref (resource), NULL, callback, user_data };
  g_set_object (&self->cancellable, cancellable);
  ask_polkit (client, "org.cluster.configure", TRUE, cancellable, authorized_cb, self);
}
