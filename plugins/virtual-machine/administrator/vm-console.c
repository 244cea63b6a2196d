/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <unistd.h>

#include "vm-console.h"

/* Starts virt-viewer for a guest. A libvirt URI can name a program to run on this computer, so every part that comes
 * from the cluster is validated. */

static gboolean
matches (const char *pattern, const char *text)
{
  return g_regex_match_simple (pattern, text, G_REGEX_ANCHORED | G_REGEX_DOLLAR_ENDONLY, 0);
}

/* Returns: an empty string if the object or the property is missing */
static char *
dup_text (ClusterObject *object, const char *property)
{
  g_autoptr (GVariant) value = object != NULL ? cluster_object_get_value (object, property) : NULL;

  return value != NULL ? g_variant_dup_string (value, NULL) : g_strdup ("");
}

static ClusterObject *
get_linked (ClusterObject *object, const char *property)
{
  g_autofree char *path = dup_text (object, property);

  return *path != '\0' ? cluster_client_get_object (cluster_object_get_client (object), path) : NULL;
}

/* Returns: (nullable): an IP address of @node, on a network for clients if possible */
static char *
dup_address (ClusterObject *node)
{
  GListModel *interfaces = cluster_client_get_network_interfaces (cluster_object_get_client (node));
  g_autofree char *internal = NULL;

  for (guint i = 0; i < g_list_model_get_n_items (interfaces); i++)
    {
      g_autoptr (ClusterObject) interface = g_list_model_get_item (interfaces, i);
      g_autofree char *address = dup_text (interface, "Address");
      g_autofree char *role = dup_text (get_linked (interface, "Network"), "Role");

      if (get_linked (interface, "Node") != node || !matches ("[[:xdigit:]:.]+$", address))
        continue;
      if (!g_str_equal (role, "internal"))
        return g_steal_pointer (&address);
      if (internal == NULL)
        internal = g_steal_pointer (&address);
    }
  return g_steal_pointer (&internal);
}

/* If the connected node was reached by its name, the user's SSH settings and known hosts probably cover the name of
 * @owner too. Returns: (nullable): the host name or address of @owner */
static char *
dup_host (ClusterObject *owner, ClusterObject *connected, const char *connected_host)
{
  g_autofree char *name = dup_text (connected, "Name");
  const char *domain = *name != '\0' && g_str_has_prefix (connected_host, name) ? connected_host + strlen (name) : NULL;

  if (owner == connected)
    return g_strdup (connected_host);
  if (domain != NULL && (*domain == '\0' || *domain == '.')
      && matches ("[A-Za-z0-9][-.A-Za-z0-9]*$", cluster_object_get_name (owner)))
    return g_strconcat (cluster_object_get_name (owner), domain, NULL);
  return dup_address (owner);
}

/* Splits `[USER@]HOST` or `ssh://[USER@]HOST[:PORT]`. */
static void
split_login (const char *login, char **user, char **host, int *port)
{
  const char *at = strrchr (login, '@');

  if (g_str_has_prefix (login, "ssh://")
      && g_uri_split (login, G_URI_FLAGS_NONE, NULL, user, host, port, NULL, NULL, NULL, NULL))
    return;
  *user = at != NULL ? g_strndup (login, at - login) : NULL;
  *host = g_strdup (at != NULL ? at + 1 : login);
  *port = -1;
}

/* Without a terminal, ssh prompts through SSH_ASKPASS. */
static void
leave_terminal (gpointer user_data)
{
  setsid ();
}

/**
 * vm_console_dup_uri:
 * @guest: a guest that has an owner
 * @login: (nullable): the SSH destination of the connected node, or %NULL if that is this computer
 *
 * Returns: the URI of libvirt on the owner
 */
char *
vm_console_dup_uri (ClusterResourceObject *guest, const char *login, GError **error)
{
  ClusterClient *client = cluster_object_get_client (CLUSTER_OBJECT (guest));
  ClusterObject *owner = CLUSTER_OBJECT (cluster_resource_object_get_owner (guest));
  ClusterObject *connected = get_linked (CLUSTER_OBJECT (cluster_client_get_cluster (client)), "LocalNode");
  g_autoptr (GVariant) values = cluster_object_get_value (CLUSTER_OBJECT (guest), "PrivateProperties");
  g_autofree char *user = NULL, *connected_host = NULL, *host = NULL, *scheme = NULL;
  const char *hypervisor = "qemu:///system";
  int port;

  if (values != NULL)
    g_variant_lookup (values, "Hypervisor", "&s", &hypervisor);
  if (!matches ("[a-z]+:///(system)?$", hypervisor))
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_UNSUPPORTED,
                   _ ("Consoles are not supported for the hypervisor “%s”."), hypervisor);
      return NULL;
    }
  if (login == NULL && owner == connected)
    return g_strdup (hypervisor);
  split_login (login != NULL ? login : "", &user, &connected_host, &port);
  host = dup_host (owner, connected, connected_host);
  if (host == NULL)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND, _ ("The address of node “%s” is unknown."),
                   cluster_object_get_name (owner));
      return NULL;
    }
  scheme = g_strconcat (g_uri_peek_scheme (hypervisor), "+ssh", NULL);
  return g_uri_join (G_URI_FLAGS_NONE, scheme, user, host, port, strrchr (hypervisor, '/'), NULL, NULL);
}

/* The console is also useful while a guest starts or shuts down. */
gboolean
vm_console_is_available (ClusterResourceObject *guest)
{
  static const char *const states[] = { "online", "online-pending", "offline-pending", NULL };
  ClusterClient *client = cluster_object_get_client (CLUSTER_OBJECT (guest));
  g_autofree char *state = dup_text (CLUSTER_OBJECT (guest), "State");

  return client != NULL && cluster_client_get_record_time (client) == 0
         && cluster_resource_object_get_owner (guest) != NULL && g_strv_contains (states, state);
}

/* Does not wait for virt-viewer, which shows connection errors itself and outlives the Administrator. */
gboolean
vm_console_open (ClusterResourceObject *guest, GError **error)
{
  g_autoptr (GSubprocessLauncher) launcher = g_subprocess_launcher_new (G_SUBPROCESS_FLAGS_NONE);
  g_autoptr (GVariant) figures = cluster_resource_object_dup_figures (guest, NULL);
  g_autofree char *program = g_find_program_in_path ("virt-viewer"), *uri = NULL;
  g_autoptr (GSubprocess) viewer = NULL;
  ClusterRemote *remote;
  const char *uuid;

  if (!vm_console_is_available (guest) || !g_variant_lookup (figures, "uuid", "&s", &uuid)
      || !g_uuid_string_is_valid (uuid))
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE,
                   _ ("“%s” has no console because it is not running or is only simulated."),
                   cluster_object_get_name (CLUSTER_OBJECT (guest)));
      return FALSE;
    }
  if (program == NULL)
    {
      g_set_error_literal (
        error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND,
        _ ("virt-viewer is not installed on this computer. Install it with: sudo apt install virt-viewer"));
      return FALSE;
    }
  remote = cluster_client_get_remote (cluster_object_get_client (CLUSTER_OBJECT (guest)));
  uri = vm_console_dup_uri (guest, remote != NULL ? cluster_remote_get_host (remote) : NULL, error);
  if (uri == NULL)
    return FALSE;
  if (remote != NULL && cluster_remote_get_askpass (remote) != NULL)
    g_subprocess_launcher_setenv (launcher, "SSH_ASKPASS", cluster_remote_get_askpass (remote), TRUE);
  g_subprocess_launcher_set_child_setup (launcher, leave_terminal, NULL, NULL);
  viewer = g_subprocess_launcher_spawn (launcher, error, program, "--connect", uri, "--uuid", uuid, NULL);
  return viewer != NULL;
}
