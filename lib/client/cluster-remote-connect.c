/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-client-private.h"
#include "cluster-remote-answer.h"
#include "cluster-remote-private.h"
#include "cluster-ssh-caller.h"
#include "cluster-ssh.h"

/* One node after the other, until one has a cluster service. */

/* How long a node may take to answer; less while there are others. */
#define ONLY_TIMEOUT_S 10
#define TIMEOUT_S 4

typedef struct
{
  GPtrArray *hosts;  /* (owned) (element-type char*) */
  guint next;
  char *askpass;     /* (owned) (nullable): as it was when the attempt began, for the thread */
  gboolean may_ask;
  ClusterSshEnd end;
  const char *step;
  GIOStream *stream; /* (owned) (nullable) */
  GDBusConnection *connection; /* (owned) (nullable) */
  GError *first;     /* (owned) (nullable): what is wrong with the first one */
} Attempt;

static void
attempt_free (gpointer data)
{
  Attempt *self = data;

  g_ptr_array_unref (self->hosts);
  g_free (self->askpass);
  g_clear_object (&self->stream);
  g_clear_object (&self->connection);
  g_clear_error (&self->first);
  g_free (self);
}

static void
add_host (GPtrArray  *list,
          const char *host)
{
  if (!g_ptr_array_find_with_equal_func (list, host, g_str_equal, NULL))
    g_ptr_array_add (list, g_strdup (host));
}

/* The one that answered last comes first; but one that this object was connected to is tried last: it is the one that was lost. */
static GPtrArray *
list_hosts (ClusterRemote *self)
{
  GPtrArray *list = g_ptr_array_new_with_free_func (g_free);
  const char *at = strrchr (self->hosts[0], '@');
  guint place;

  if (self->preferred != NULL)
    add_host (list, self->preferred);
  if (self->host != NULL)
    add_host (list, self->host);
  for (guint i = 0; self->hosts[i] != NULL; i++)
    add_host (list, self->hosts[i]);
  for (guint i = 0; self->addresses[i] != NULL; i++)
    {
      g_autofree char *host = g_strdup_printf ("%.*s%s", at != NULL ? (int) (at + 1 - self->hosts[0]) : 0, self->hosts[0], self->addresses[i]);

      add_host (list, host);
    }
  if (self->was_reached && g_strcmp0 (self->host, self->preferred) != 0 && g_ptr_array_find_with_equal_func (list, self->host, g_str_equal, &place))
    g_ptr_array_add (list, g_ptr_array_steal_index (list, place));
  return list;
}

static Attempt *
attempt_new (ClusterRemote *remote)
{
  Attempt *self = g_new0 (Attempt, 1);

  self->hosts = list_hosts (remote);
  g_clear_pointer (&remote->preferred, g_free);
  self->askpass = g_strdup (remote->askpass);
  self->may_ask = remote->is_interactive;
  self->step = "reach";
  return self;
}

/* Blocks. */
static gboolean
log_in (Attempt       *self,
        GCancellable  *cancellable,
        GError       **error)
{
  ClusterSsh ssh = { self->hosts->pdata[self->next], self->askpass, self->may_ask, self->hosts->len == 1 ? ONLY_TIMEOUT_S : TIMEOUT_S };

  g_clear_object (&self->stream);
  self->stream = cluster_ssh_open (&ssh, &self->end, &self->step, cancellable, error);
  return self->stream != NULL;
}

/* cluster-bridge has logged in to the bus already. */
static GDBusConnectionFlags
get_flags (const Attempt *self)
{
  return G_DBUS_CONNECTION_FLAGS_MESSAGE_BUS_CONNECTION
         | (self->end == CLUSTER_SSH_END_PLAIN ? G_DBUS_CONNECTION_FLAGS_AUTHENTICATION_CLIENT : G_DBUS_CONNECTION_FLAGS_NONE);
}

static void
take_connection (Attempt         *self,
                 GDBusConnection *connection)
{
  self->connection = connection;
  self->step = "service";
  g_dbus_connection_set_exit_on_close (connection, FALSE);
  if (self->end == CLUSTER_SSH_END_OURS)
    cluster_remote_answer (connection, self->hosts->pdata[self->next], self->askpass, self->may_ask);
}

static GDBusConnection *
succeed (ClusterRemote *remote,
         Attempt       *self)
{
  g_free (remote->host);
  remote->host = g_strdup (self->hosts->pdata[self->next]);
  remote->was_reached = TRUE;
  remote->step = "connected";
  remote->can_ask = self->end == CLUSTER_SSH_END_OURS && self->may_ask;
  return g_steal_pointer (&self->connection);
}

static GError *
explain_no_service (Attempt *self,
                    GError  *error)
{
  g_autoptr(GError) owned = error;
  const char *host = self->hosts->pdata[self->next];

  if (g_error_matches (owned, G_DBUS_ERROR, G_DBUS_ERROR_NAME_HAS_NO_OWNER))
    return g_error_new (CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY,
                        _("Logged in to “%s”, but the cluster service is not running. To start it, run there: systemctl "
                          "start clusterd"), host);
  if (owned->domain == CLUSTER_ERROR || g_error_matches (owned, G_IO_ERROR, G_IO_ERROR_CANCELLED))
    return g_steal_pointer (&owned);
  return g_error_new (CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY,
                      _("Logged in to “%s”, but its message bus does not respond (%s). To check it, run there: "
                        "systemctl status dbus"), host, owned->message);
}

/*
 * Whether the next one is worth trying; takes @fault. Who is not let in here is not asked for the same password everywhere.
 *
 * Otherwise @error is what was wrong with the first one, since that is the one a person named.
 */
static gboolean
go_on (ClusterRemote  *remote,
       Attempt        *self,
       GError         *fault,
       GError        **error)
{
  gboolean is_final = g_error_matches (fault, G_IO_ERROR, G_IO_ERROR_CANCELLED) || g_str_equal (self->step, "cancelled")
                      || (g_str_equal (self->step, "login") && self->may_ask);

  if (self->connection != NULL)
    g_dbus_connection_close (self->connection, NULL, NULL, NULL);
  g_clear_object (&self->connection);
  if (self->first == NULL || is_final)
    {
      g_clear_error (&self->first);
      self->first = fault;
      remote->step = self->step;
    }
  else
    g_error_free (fault);
  if (!is_final && ++self->next < self->hosts->len)
    return TRUE;
  if (!is_final && self->hosts->len > 1)
    g_prefix_error (&self->first, _("None of the cluster's %u addresses could be used. First error: "), self->hosts->len);
  g_propagate_error (error, g_steal_pointer (&self->first));
  return FALSE;
}

static void try_next (GTask *owned_task);

static void
failed (GTask  *owned_task,
        GError *fault)
{
  GError *error = NULL;

  if (go_on (g_task_get_source_object (owned_task), g_task_get_task_data (owned_task), fault, &error))
    {
      try_next (owned_task);
      return;
    }
  g_task_return_error (owned_task, error);
  g_object_unref (owned_task);
}

static void
owner_cb (GObject      *source,
          GAsyncResult *result,
          gpointer      user_data)
{
  GTask *task = user_data;
  Attempt *self = g_task_get_task_data (task);
  GError *fault = NULL;
  g_autoptr(GVariant) reply = g_dbus_connection_call_finish (G_DBUS_CONNECTION (source), result, &fault);

  if (reply == NULL)
    {
      failed (task, explain_no_service (self, fault));
      return;
    }
  g_task_return_pointer (task, succeed (g_task_get_source_object (task), self), g_object_unref);
  g_object_unref (task);
}

static void
connected_cb (GObject      *source,
              GAsyncResult *result,
              gpointer      user_data)
{
  GTask *task = user_data;
  Attempt *self = g_task_get_task_data (task);
  GError *fault = NULL;
  GDBusConnection *connection = g_dbus_connection_new_finish (result, &fault);

  if (connection == NULL)
    {
      failed (task, explain_no_service (self, fault));
      return;
    }
  take_connection (self, connection);
  g_dbus_connection_call (connection, "org.freedesktop.DBus", "/org/freedesktop/DBus", "org.freedesktop.DBus", "GetNameOwner",
                          g_variant_new ("(s)", CLUSTER_SERVICE_NAME), G_VARIANT_TYPE ("(s)"), G_DBUS_CALL_FLAGS_NONE,
                          CLUSTER_CALL_TIMEOUT_MS, g_task_get_cancellable (task), owner_cb, task);
}

static void
logged_in_cb (GObject      *source,
              GAsyncResult *result,
              gpointer      user_data)
{
  GTask *task = user_data;
  Attempt *self = g_task_get_task_data (task);
  GError *fault = NULL;

  if (!g_task_propagate_boolean (G_TASK (result), &fault))
    {
      failed (task, fault);
      return;
    }
  g_dbus_connection_new (self->stream, NULL, get_flags (self), NULL, g_task_get_cancellable (task), connected_cb, task);
}

static void
log_in_thread (GTask        *task,
               gpointer      source,
               gpointer      task_data,
               GCancellable *cancellable)
{
  GError *error = NULL;

  if (log_in (task_data, cancellable, &error))
    g_task_return_boolean (task, TRUE);
  else
    g_task_return_error (task, error);
}

static void
try_next (GTask *owned_task)
{
  g_autoptr(GTask) login = g_task_new (NULL, g_task_get_cancellable (owned_task), logged_in_cb, owned_task);

  g_task_set_task_data (login, g_task_get_task_data (owned_task), NULL);
  g_task_run_in_thread (login, log_in_thread);
}

/**
 * cluster_remote_connect_async:
 * @self: a remote
 * @cancellable: (nullable): cancels the connection attempt
 * @callback: called when a node with a cluster service has been reached, or all nodes have been tried
 * @user_data: data for @callback
 *
 * Connects to the message bus of a node, for use without a #ClusterClient. To create a client instead, use
 * [func@Cluster.Client.new_remote_async].
 */
void
cluster_remote_connect_async (ClusterRemote       *self,
                              GCancellable        *cancellable,
                              GAsyncReadyCallback  callback,
                              gpointer             user_data)
{
  GTask *task;

  g_return_if_fail (CLUSTER_IS_REMOTE (self));
  task = g_task_new (self, cancellable, callback, user_data);
  g_task_set_task_data (task, attempt_new (self), attempt_free);
  try_next (task);
}

/**
 * cluster_remote_connect_finish:
 * @self: a remote
 * @result: the result that was passed to the callback
 * @error: %CLUSTER_ERROR_NOT_READY or %CLUSTER_ERROR_NOT_AUTHORIZED, in which case [method@Cluster.Remote.get_step]
 *   returns the step that failed; %G_IO_ERROR_CANCELLED
 *
 * Finishes [method@Cluster.Remote.connect_async].
 *
 * Returns: (transfer full): the connection; closing it terminates ssh
 */
GDBusConnection *
cluster_remote_connect_finish (ClusterRemote  *self,
                               GAsyncResult   *result,
                               GError        **error)
{
  g_return_val_if_fail (g_task_is_valid (result, self), NULL);
  return g_task_propagate_pointer (G_TASK (result), error);
}

static gboolean
try_sync (Attempt       *self,
          GCancellable  *cancellable,
          GError       **error)
{
  g_autoptr(GVariant) reply = NULL;
  GDBusConnection *connection;
  GError *fault = NULL;

  if (!log_in (self, cancellable, error))
    return FALSE;
  connection = g_dbus_connection_new_sync (self->stream, NULL, get_flags (self), NULL, cancellable, &fault);
  if (connection != NULL)
    {
      take_connection (self, connection);
      reply = g_dbus_connection_call_sync (connection, "org.freedesktop.DBus", "/org/freedesktop/DBus", "org.freedesktop.DBus", "GetNameOwner",
                                           g_variant_new ("(s)", CLUSTER_SERVICE_NAME), G_VARIANT_TYPE ("(s)"), G_DBUS_CALL_FLAGS_NONE,
                                           CLUSTER_CALL_TIMEOUT_MS, cancellable, &fault);
    }
  if (reply == NULL)
    g_propagate_error (error, explain_no_service (self, fault));
  return reply != NULL;
}

/**
 * cluster_remote_connect_sync:
 * @self: a remote
 * @cancellable: (nullable): cancels the connection attempt
 * @error: the errors of [method@Cluster.Remote.connect_finish]
 *
 * Connects to the message bus of a node, and blocks until the attempt has finished.
 *
 * Returns: (transfer full): the connection; closing it terminates ssh
 */
GDBusConnection *
cluster_remote_connect_sync (ClusterRemote  *self,
                             GCancellable   *cancellable,
                             GError        **error)
{
  GDBusConnection *connection = NULL;
  GError *fault = NULL;
  Attempt *attempt;

  g_return_val_if_fail (CLUSTER_IS_REMOTE (self), NULL);
  attempt = attempt_new (self);
  while (connection == NULL)
    {
      if (try_sync (attempt, cancellable, &fault))
        connection = succeed (self, attempt);
      else if (!go_on (self, attempt, g_steal_pointer (&fault), error))
        break;
    }
  attempt_free (attempt);
  return connection;
}

/**
 * cluster_remote_enroll_witness:
 * @self: a remote whose first host is a witness server, written as for `SetWitness`: `HOST` or `HOST:PORT`. Since 0.5,
 *   `USER@` may precede it
 * @cancellable: (nullable): a #GCancellable
 * @error: return location for an error
 *
 * Logs in to the witness server with ssh, and creates a record for one cluster. Blocks. The default user is root, and
 * any other needs sudo without a password.
 *
 * Returns: (transfer full): the secret `Token` for `SetWitness`, or %NULL on error
 *
 * Since: 0.3
 */
char *
cluster_remote_enroll_witness (ClusterRemote  *self,
                               GCancellable   *cancellable,
                               GError        **error)
{
  g_autoptr(GSocketConnectable) address = NULL;
  g_autofree char *user = NULL, *login = NULL;
  g_autoptr(GError) cause = NULL;
  const char *host, *at;
  ClusterSsh ssh;
  char *token;

  g_return_val_if_fail (CLUSTER_IS_REMOTE (self), NULL);
  host = cluster_remote_get_hosts (self)[0];
  at = strrchr (host, '@');
  address = g_network_address_parse (at != NULL ? at + 1 : host, 0, error);
  if (address == NULL)
    return NULL;
  user = at != NULL ? g_strndup (host, at - host) : g_strdup ("root");
  login = g_strconcat (user, "@", g_network_address_get_hostname (G_NETWORK_ADDRESS (address)), NULL);
  ssh = (ClusterSsh) { login, cluster_remote_get_askpass (self), cluster_remote_get_interactive (self), ONLY_TIMEOUT_S,
                       cluster_ssh_caller_applies (login) };
  token = cluster_ssh_enroll (&ssh, cancellable, &cause);
  /* The key may be root's. */
  if (ssh.is_for_caller && g_error_matches (cause, CLUSTER_ERROR, CLUSTER_ERROR_NOT_AUTHORIZED))
    {
      ssh.is_for_caller = ssh.may_ask = FALSE;
      token = cluster_ssh_enroll (&ssh, cancellable, NULL);
    }
  if (token == NULL)
    g_propagate_error (error, g_steal_pointer (&cause));
  return token;
}
