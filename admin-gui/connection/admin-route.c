/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "admin-aim.h"
#include "admin-known.h"
#include "admin-route.h"
#include "admin-snapshot.h"
#include "cluster-demo-address.h"

/**
 * AdminRoute:
 *
 * How a cluster is reached: over the bus of this machine, over ssh, or as the demo that is started for it.
 */
struct _AdminRoute
{
  char *id;                /* (owned) */
  char *address;           /* (owned) (nullable): of a bus; %NULL: as libcluster chooses */
  ClusterRemote *remote;   /* (owned) (nullable) */
  char *known_name;        /* (owned) (nullable): the name that the cluster behind @remote had last time */
  gboolean is_demo;
  char *snapshot;          /* (owned) (nullable): name of a file that holds a cluster as it was */
};

/**
 * admin_route_new_bus:
 * @address: (nullable): address of a message bus; %NULL: the cluster of this machine
 *
 * Returns: (transfer full): the way there
 */
AdminRoute *
admin_route_new_bus (const char *address)
{
  AdminRoute *self = g_new0 (AdminRoute, 1);

  self->address = g_strdup (address);
  self->id = g_strdup (address != NULL ? address : "local");
  return self;
}

/**
 * admin_route_new_demo:
 *
 * Returns: (transfer full): the way to the demo cluster of this user
 */
AdminRoute *
admin_route_new_demo (void)
{
  AdminRoute *self = g_new0 (AdminRoute, 1);

  self->is_demo = TRUE;
  self->id = g_strdup ("demo");
  return self;
}

/**
 * admin_route_new_remote:
 * @remote: a cluster on other machines
 *
 * Returns: (transfer full): the way there
 */
AdminRoute *
admin_route_new_remote (ClusterRemote *remote)
{
  AdminRoute *self = g_new0 (AdminRoute, 1);
  const char *name = cluster_remote_get_name (remote);
  g_autofree char *escaped = g_uri_escape_string (name != NULL ? name : cluster_remote_get_hosts (remote)[0], NULL, TRUE);
  g_autofree char *key = NULL;

  self->remote = g_object_ref (remote);
  key = admin_route_dup_key (self);
  self->known_name = admin_known_recall (key, remote);
  self->id = g_strconcat (name != NULL ? "saved:" : "ssh:", escaped, NULL);
  return self;
}

/**
 * admin_route_new_snapshot:
 * @path: name of a file
 *
 * Returns: (transfer full): the way to a cluster as it was
 */
AdminRoute *
admin_route_new_snapshot (const char *path)
{
  AdminRoute *self = g_new0 (AdminRoute, 1);
  g_autofree char *escaped = g_uri_escape_string (path, NULL, TRUE);

  self->snapshot = g_strdup (path);
  self->id = g_strconcat ("snapshot:", escaped, NULL);
  return self;
}

/**
 * admin_route_free:
 * @self: (transfer full): a way
 */
void
admin_route_free (AdminRoute *self)
{
  g_clear_object (&self->remote);
  g_free (self->known_name);
  g_free (self->address);
  g_free (self->snapshot);
  g_free (self->id);
  g_free (self);
}

/**
 * admin_route_get_id:
 * @self: a way
 *
 * Returns: (transfer none): what tells it from others; without spaces
 */
const char *
admin_route_get_id (AdminRoute *self)
{
  return self->id;
}

/**
 * admin_route_is_snapshot:
 * @self: a way
 *
 * Returns: whether it leads to a file, in which nothing changes any more
 */
gboolean
admin_route_is_snapshot (AdminRoute *self)
{
  return self->snapshot != NULL;
}

/**
 * admin_route_get_snapshot:
 * @self: a way
 *
 * Returns: (transfer none) (nullable): name of the file that it leads to
 */
const char *
admin_route_get_snapshot (AdminRoute *self)
{
  return self->snapshot;
}

/**
 * admin_route_get_title:
 * @self: a way
 *
 * Returns: (transfer none): what to call the cluster as long as it has not told its name
 */
const char *
admin_route_get_title (AdminRoute *self)
{
  if (self->known_name != NULL)
    return self->known_name;
  if (self->remote != NULL)
    return cluster_remote_get_name (self->remote) != NULL ? cluster_remote_get_name (self->remote) : cluster_remote_get_hosts (self->remote)[0];
  if (self->snapshot != NULL)
    return strrchr (self->snapshot, G_DIR_SEPARATOR) != NULL ? strrchr (self->snapshot, G_DIR_SEPARATOR) + 1 : self->snapshot;
  return self->is_demo ? _("Demo") : _("This Computer");
}

/**
 * admin_route_get_remote:
 * @self: a way
 *
 * Returns: (transfer none) (nullable): of a cluster on other machines
 */
ClusterRemote *
admin_route_get_remote (AdminRoute *self)
{
  return self->remote;
}

/* Whether the nodes are real machines that SSH may reach. Those of the demo, or of a bus that the environment names, are not. */
gboolean
admin_route_has_machines (AdminRoute *self)
{
  return self->remote != NULL
         || (g_str_equal (self->id, "local") && g_getenv ("CLUSTER_BUS_ADDRESS") == NULL && g_getenv ("DBUS_SYSTEM_BUS_ADDRESS") == NULL);
}

/**
 * admin_route_was_cancelled:
 * @self: a route
 *
 * Returns: whether the user cancelled the last login
 */
gboolean
admin_route_was_cancelled (AdminRoute *self)
{
  return self->remote != NULL && g_strcmp0 (cluster_remote_get_step (self->remote), "cancelled") == 0;
}

/**
 * admin_route_describe_absence:
 * @self: a way
 *
 * Returns: (transfer full): what it means that the bus is there and the service is not, and what to do
 */
char *
admin_route_describe_absence (AdminRoute *self)
{
  if (self->remote != NULL)
    return g_strdup_printf (_("The cluster service is not running on %s. Run “systemctl start clusterd” on that node, or connect to another node."),
                            cluster_remote_get_host (self->remote));
  if (self->is_demo)
    return g_strdup (_("The demo cluster is not ready yet."));
  return g_strdup (_("The cluster service is not running on this computer. Start it with “systemctl start clusterd”."));
}

/**
 * admin_route_describe_loss:
 * @self: a way
 *
 * Returns: (transfer full): what it means that the bus is gone
 */
char *
admin_route_describe_loss (AdminRoute *self)
{
  if (self->remote != NULL)
    return g_strdup_printf (_("The connection to %s was lost. Trying to reconnect to it or to another node."), cluster_remote_get_host (self->remote));
  if (self->is_demo)
    return g_strdup (_("The demo cluster stopped and is restarting."));
  return g_strdup (_("The connection to this computer’s message bus was lost."));
}

/**
 * admin_route_describe_failure:
 * @error: why admin_route_connect_finish() gave no client
 *
 * Errors begin small, as they stand behind the name of a command.
 *
 * Returns: (transfer full): the same as a sentence
 */
char *
admin_route_describe_failure (const GError *error)
{
  char first[7] = "";

  g_unichar_to_utf8 (g_unichar_totitle (g_utf8_get_char (error->message)), first);
  return g_strconcat (first, g_utf8_next_char (error->message), NULL);
}

static void
made_cb (GObject      *source,
         GAsyncResult *result,
         gpointer      user_data)
{
  g_autoptr(GTask) task = user_data;
  GError *error = NULL;
  ClusterClient *client = cluster_client_new_finish (result, &error);

  if (client != NULL && g_task_get_source_tag (task) == admin_route_new_demo)
    admin_aim_mark_demo (client);
  if (client != NULL)
    g_task_return_pointer (task, client, g_object_unref);
  else
    g_task_return_error (task, error);
}

/* Takes @task. */
static void
make_client (GTask         *task,
             const char    *address,
             ClusterRemote *remote)
{
  g_async_initable_new_async (CLUSTER_TYPE_CLIENT, G_PRIORITY_DEFAULT, g_task_get_cancellable (task), made_cb, task,
                              "address", address, "remote", remote, "interactive", TRUE, "require-service", FALSE, NULL);
}

static void
read_cb (GObject      *source,
         GAsyncResult *result,
         gpointer      user_data)
{
  g_autoptr(GTask) task = user_data;
  GError *error = NULL;
  ClusterClient *client = admin_snapshot_open_finish (result, &error);

  if (client != NULL)
    g_task_return_pointer (task, client, g_object_unref);
  else
    g_task_return_error (task, error);
}

/* It may have to be started, which takes some seconds. */
static void
find_demo (GTask        *task,
           gpointer      source,
           gpointer      task_data,
           GCancellable *cancellable)
{
  GError *error = NULL;
  char *address = cluster_demo_find_address (&error);

  if (address != NULL)
    g_task_return_pointer (task, address, g_free);
  else
    g_task_return_error (task, error);
}

static void
demo_found_cb (GObject      *source,
               GAsyncResult *result,
               gpointer      user_data)
{
  g_autoptr(GTask) task = user_data;
  GError *error = NULL;
  g_autofree char *address = g_task_propagate_pointer (G_TASK (result), &error);

  if (address != NULL)
    make_client (g_steal_pointer (&task), address, NULL);
  else
    g_task_return_error (task, error);
}

/**
 * admin_route_connect_async:
 * @self: a way; must live until @callback
 * @cancellable: (nullable): ends the attempt
 * @callback: called when there is a client
 * @user_data: for @callback
 *
 * Goes there. The demo is started when it does not run.
 */
void
admin_route_connect_async (AdminRoute          *self,
                           GCancellable        *cancellable,
                           GAsyncReadyCallback  callback,
                           gpointer             user_data)
{
  GTask *task = g_task_new (NULL, cancellable, callback, user_data);

  if (self->snapshot != NULL)
    admin_snapshot_open_async (self->snapshot, cancellable, read_cb, task);
  else if (self->is_demo)
    {
      g_autoptr(GTask) finding = g_task_new (NULL, cancellable, demo_found_cb, task);

      g_task_set_source_tag (task, admin_route_new_demo);
      g_task_run_in_thread (finding, find_demo);
    }
  else
    make_client (task, self->address, self->remote);
}

/**
 * admin_route_connect_finish:
 * @result: the result
 * @error: as of [ctor@Cluster.Client.new_finish]; the demo is not installed or does not start
 *
 * Returns: (transfer full) (nullable): a client, which may still wait for the service
 */
ClusterClient *
admin_route_connect_finish (GAsyncResult  *result,
                            GError       **error)
{
  return g_task_propagate_pointer (G_TASK (result), error);
}

/**
 * admin_route_new_from_key:
 * @key: what admin_route_dup_key() gave, now or in an earlier run
 * @error: there is no such saved connection any more
 *
 * Returns: (transfer full) (nullable): the way
 */
AdminRoute *
admin_route_new_from_key (const char  *key,
                          GError     **error)
{
  const char *behind = strchr (key, ':') != NULL ? strchr (key, ':') + 1 : "";
  g_autoptr(ClusterRemote) remote = NULL;

  if (g_str_equal (key, "demo"))
    return admin_route_new_demo ();
  if (g_str_has_prefix (key, "snapshot:"))
    return admin_route_new_snapshot (behind);
  if (g_str_has_prefix (key, "saved:"))
    remote = cluster_remote_new_saved (behind, error);
  else if (g_str_has_prefix (key, "ssh:"))
    remote = cluster_remote_new ((const char *[]) { behind, NULL });
  else
    return admin_route_new_bus (NULL);
  return remote != NULL ? admin_route_new_remote (remote) : NULL;
}

/**
 * admin_route_dup_key:
 * @self: a way
 *
 * Returns: (transfer full): what it can be found again by in another run
 */
char *
admin_route_dup_key (AdminRoute *self)
{
  const char *name = self->remote != NULL ? cluster_remote_get_name (self->remote) : NULL;

  if (self->snapshot != NULL)
    return g_strconcat ("snapshot:", self->snapshot, NULL);
  if (self->remote == NULL)
    return g_strdup (self->is_demo ? "demo" : "local");
  return name != NULL ? g_strconcat ("saved:", name, NULL) : g_strconcat ("ssh:", cluster_remote_get_hosts (self->remote)[0], NULL);
}
