/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cluster-remote-private.h"

/**
 * ClusterRemote:
 *
 * The settings for connecting to a cluster from another machine, over SSH, through any node that responds.
 *
 * The connection is made by ssh, so `~/.ssh/config`, keys, agents and jump hosts all apply. The node needs only its
 * SSH port open. The user does not have to be root: polkit on the node authorizes each call, and any password
 * prompt appears on the local machine.
 *
 * ```c
 * const char *hosts[] = { "anna@fin-a", NULL };
 * g_autoptr(ClusterRemote) remote = cluster_remote_new (hosts);
 * g_autoptr(ClusterClient) client = cluster_client_new_remote_sync (remote, NULL, &error);
 * ```
 *
 * If the node fails, the connection closes within 30 seconds and [property@Cluster.Client:connected] becomes
 * %FALSE. A new client with the same #ClusterRemote then connects to another node. Node addresses are learned from
 * the cluster, and are stored if the connection is saved.
 */
G_DEFINE_FINAL_TYPE (ClusterRemote, cluster_remote, G_TYPE_OBJECT)

static void
cluster_remote_finalize (GObject *object)
{
  ClusterRemote *self = CLUSTER_REMOTE (object);

  g_free (self->name);
  g_strfreev (self->hosts);
  g_strfreev (self->addresses);
  g_free (self->askpass);
  g_free (self->host);
  g_free (self->preferred);
  G_OBJECT_CLASS (cluster_remote_parent_class)->finalize (object);
}

static void
cluster_remote_class_init (ClusterRemoteClass *klass)
{
  (void) cluster_error_quark ();
  G_OBJECT_CLASS (klass)->finalize = cluster_remote_finalize;
}

static void
cluster_remote_init (ClusterRemote *self)
{
  self->addresses = g_new0 (char *, 1);
  self->is_interactive = TRUE;
  self->step = "";
}

/**
 * cluster_remote_new:
 * @hosts: (array zero-terminated=1): the nodes, each as `[USER@]HOST` or any other destination that ssh(1) accepts;
 *   the first one that responds is used
 *
 * Creates a remote without connecting.
 *
 * Returns: (transfer full): the remote
 */
ClusterRemote *
cluster_remote_new (const char * const *hosts)
{
  ClusterRemote *self;

  g_return_val_if_fail (hosts != NULL && hosts[0] != NULL, NULL);
  self = g_object_new (CLUSTER_TYPE_REMOTE, NULL);
  self->hosts = g_strdupv ((char **) hosts);
  return self;
}

/* What cluster-remote-saved.c read; takes @addresses and @host. */
void
cluster_remote_set_saved (ClusterRemote *self,
                          const char    *name,
                          char         **addresses,
                          char          *host)
{
  G_GNUC_UNUSED g_autofree char *old = self->name;

  self->name = g_strdup (name);
  if (addresses != NULL)
    {
      g_strfreev (self->addresses);
      self->addresses = addresses;
    }
  if (host != NULL)
    {
      g_free (self->host);
      self->host = host;
    }
}

/**
 * cluster_remote_get_name:
 * @self: a remote
 *
 * Gets the name of the saved connection.
 *
 * Returns: (nullable) (transfer none): the name
 */
const char *
cluster_remote_get_name (ClusterRemote *self)
{
  g_return_val_if_fail (CLUSTER_IS_REMOTE (self), NULL);
  return self->name;
}

/**
 * cluster_remote_get_hosts:
 * @self: a remote
 *
 * Gets the configured hosts.
 *
 * Returns: (array zero-terminated=1) (transfer none): the hosts
 */
const char * const *
cluster_remote_get_hosts (ClusterRemote *self)
{
  g_return_val_if_fail (CLUSTER_IS_REMOTE (self), NULL);
  return (const char * const *) self->hosts;
}

/**
 * cluster_remote_get_addresses:
 * @self: a remote
 *
 * Gets the node addresses that were learned during the last connection.
 *
 * Returns: (array zero-terminated=1) (transfer none): the addresses
 */
const char * const *
cluster_remote_get_addresses (ClusterRemote *self)
{
  g_return_val_if_fail (CLUSTER_IS_REMOTE (self), NULL);
  return (const char * const *) self->addresses;
}

/**
 * cluster_remote_get_askpass:
 * @self: a remote
 *
 * Gets the program that shows prompts.
 *
 * Returns: (nullable) (transfer none): the program
 */
const char *
cluster_remote_get_askpass (ClusterRemote *self)
{
  g_return_val_if_fail (CLUSTER_IS_REMOTE (self), NULL);
  return self->askpass;
}

/**
 * cluster_remote_set_askpass:
 * @self: a remote
 * @askpass: (nullable): a program that works like `SSH_ASKPASS` in ssh(1): it receives the prompt and prints the
 *   answer
 *
 * Sets the program that shows all ssh and polkit prompts. By default, prompts appear as they do for ssh: on the
 * terminal, or through the program named in the environment.
 */
void
cluster_remote_set_askpass (ClusterRemote *self,
                            const char    *askpass)
{
  g_autofree char *old = NULL;

  g_return_if_fail (CLUSTER_IS_REMOTE (self));
  old = self->askpass;
  self->askpass = g_strdup (askpass);
}

/**
 * cluster_remote_get_interactive:
 * @self: a remote
 *
 * Gets whether prompts are allowed.
 *
 * Returns: %TRUE if prompts are allowed
 */
gboolean
cluster_remote_get_interactive (ClusterRemote *self)
{
  g_return_val_if_fail (CLUSTER_IS_REMOTE (self), FALSE);
  return self->is_interactive;
}

/**
 * cluster_remote_set_interactive:
 * @self: a remote
 * @interactive: whether ssh and polkit may prompt; the default is %TRUE
 *
 * Sets whether prompts are allowed. If they are not, anything that needs a prompt fails.
 */
void
cluster_remote_set_interactive (ClusterRemote *self,
                                gboolean       interactive)
{
  g_return_if_fail (CLUSTER_IS_REMOTE (self));
  self->is_interactive = interactive;
}

/**
 * cluster_remote_prefer_host:
 * @self: a remote
 * @host: a destination that ssh(1) accepts
 *
 * Makes the next connection attempt try @host before the other nodes, for example because only it has quorum.
 *
 * Since: 0.4
 */
void
cluster_remote_prefer_host (ClusterRemote *self,
                            const char    *host)
{
  G_GNUC_UNUSED g_autofree char *old = NULL;

  g_return_if_fail (CLUSTER_IS_REMOTE (self) && host != NULL);
  old = self->preferred;
  self->preferred = g_strdup (host);
}

/**
 * cluster_remote_get_host:
 * @self: a remote
 *
 * Gets the node that responded most recently.
 *
 * Returns: (nullable) (transfer none): the destination that was passed to ssh
 */
const char *
cluster_remote_get_host (ClusterRemote *self)
{
  g_return_val_if_fail (CLUSTER_IS_REMOTE (self), NULL);
  return self->host;
}

/**
 * cluster_remote_get_step:
 * @self: a remote
 *
 * Gets the step at which the last connection attempt ended:
 *
 * - `reach`: ssh cannot reach the node
 *
 * - `host-key`: the host key could not be verified
 *
 * - `login`: authentication failed
 *
 * - `cancelled`: the user cancelled a prompt of cluster-askpass
 *
 * - `bridge`: the program that connects to the node's message bus is missing
 *
 * - `service`: the cluster service is not running on the node
 *
 * - `connected`: the attempt succeeded
 *
 * Returns: (transfer none): the step; empty before the first attempt
 */
const char *
cluster_remote_get_step (ClusterRemote *self)
{
  g_return_val_if_fail (CLUSTER_IS_REMOTE (self), NULL);
  return self->step;
}

/**
 * cluster_remote_get_can_ask:
 * @self: a remote
 *
 * Gets whether polkit on the node can prompt for a password, which requires cluster-bridge. Without it, calls that
 * need a password are refused.
 *
 * Returns: %TRUE if polkit can prompt
 */
gboolean
cluster_remote_get_can_ask (ClusterRemote *self)
{
  g_return_val_if_fail (CLUSTER_IS_REMOTE (self), FALSE);
  return self->can_ask;
}
