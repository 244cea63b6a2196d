/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cluster-key-file.h"
#include "cluster-remote-private.h"

/*
 * Saved connections: a key file with a group for each. What others have written into a group stays there.
 *
 *   [finance]
 *   Hosts=anna@fin-a;anna@fin-b;
 *   Addresses=192.0.2.1;192.0.2.2;
 *   Last=anna@fin-a
 */

static char *
get_path (void)
{
  return g_build_filename (g_get_user_config_dir (), "cluster", "connections.conf", NULL);
}

/* One that is not there yet is empty. */
static GKeyFile *
read_file (GError **error)
{
  static const char *const keys[] = { "Hosts", "Addresses", "Last", NULL };
  g_autofree char *path = get_path ();
  g_autoptr(GKeyFile) file = g_key_file_new ();
  g_autoptr(GError) fault = NULL;

  if (cluster_key_file_read (file, path, keys, &fault) || g_error_matches (fault, G_FILE_ERROR, G_FILE_ERROR_NOENT))
    return g_steal_pointer (&file);
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("The saved connections are not available. %s"), fault->message);
  return NULL;
}

static gboolean
write_file (GKeyFile  *file,
            GError   **error)
{
  g_autofree char *path = get_path (), *folder = g_path_get_dirname (path);
  g_autoptr(GError) fault = NULL;

  g_mkdir_with_parents (folder, 0700);
  if (g_key_file_save_to_file (file, path, &fault))
    return TRUE;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("Cannot save the connection in %s: %s"), path, fault->message);
  return FALSE;
}

static ClusterRemote *
read_group (GKeyFile   *file,
            const char *name)
{
  g_auto(GStrv) hosts = cluster_key_file_get_list (file, name, "Hosts");
  ClusterRemote *self;

  if (hosts[0] == NULL)
    return NULL;
  self = cluster_remote_new ((const char * const *) hosts);
  cluster_remote_set_saved (self, name, cluster_key_file_get_list (file, name, "Addresses"),
                            g_key_file_get_string (file, name, "Last", NULL));
  return self;
}

static void
write_group (ClusterRemote *self,
             GKeyFile      *file)
{
  g_key_file_set_string_list (file, self->name, "Hosts", (const char * const *) self->hosts, g_strv_length (self->hosts));
  g_key_file_set_string_list (file, self->name, "Addresses", (const char * const *) self->addresses, g_strv_length (self->addresses));
  if (self->host != NULL)
    g_key_file_set_string (file, self->name, "Last", self->host);
}

/**
 * cluster_remote_new_saved:
 * @name: the name of a saved connection
 * @error: %CLUSTER_ERROR_NOT_FOUND if no connection has this name; %CLUSTER_ERROR_FAILED if the file cannot be read
 *
 * Loads a saved connection. Connections are stored in `cluster/connections.conf` in the user's configuration
 * directory, and are shared by the `cluster` command and all other programs.
 *
 * Returns: (transfer full): the remote connection settings
 */
ClusterRemote *
cluster_remote_new_saved (const char  *name,
                          GError     **error)
{
  g_autoptr(GKeyFile) file = NULL;
  ClusterRemote *self;

  g_return_val_if_fail (name != NULL, NULL);
  file = read_file (error);
  if (file == NULL)
    return NULL;
  self = read_group (file, name);
  if (self == NULL)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND,
                 _("The saved connection “%s” does not exist. To list the saved connections, run: cluster connection "
                   "list"), name);
  return self;
}

/**
 * cluster_remote_list_saved:
 * @error: %CLUSTER_ERROR_FAILED if the file cannot be read
 *
 * Loads all saved connections.
 *
 * Returns: (transfer full) (element-type ClusterRemote): the saved connections
 */
GPtrArray *
cluster_remote_list_saved (GError **error)
{
  g_autoptr(GKeyFile) file = read_file (error);
  g_auto(GStrv) names = file != NULL ? g_key_file_get_groups (file, NULL) : NULL;
  GPtrArray *list;

  if (file == NULL)
    return NULL;
  list = g_ptr_array_new_with_free_func (g_object_unref);
  for (guint i = 0; names[i] != NULL; i++)
    {
      ClusterRemote *self = read_group (file, names[i]);

      if (self != NULL)
        g_ptr_array_add (list, self);
    }
  return list;
}

static gboolean
check_name (const char  *name,
            GError     **error)
{
  gboolean is_good = *name != '\0' && g_utf8_validate (name, -1, NULL);

  for (const char *p = name; *p != '\0'; p++)
    is_good = is_good && *p != '[' && *p != ']' && !g_ascii_iscntrl (*p);
  if (!is_good)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_NAME,
                 _("“%s” is not a valid connection name. The name must not be empty or contain brackets or control "
                   "characters"), name);
  return is_good;
}

/**
 * cluster_remote_save:
 * @self: a remote
 * @name: the name to save it under; an existing connection with this name is replaced
 * @error: %CLUSTER_ERROR_INVALID_NAME; %CLUSTER_ERROR_FAILED if the file cannot be written
 *
 * Saves the connection. Addresses that it learns later are saved too.
 *
 * Returns: %TRUE on success
 */
gboolean
cluster_remote_save (ClusterRemote  *self,
                     const char     *name,
                     GError        **error)
{
  g_autoptr(GKeyFile) file = NULL;

  g_return_val_if_fail (CLUSTER_IS_REMOTE (self) && name != NULL, FALSE);
  if (!check_name (name, error) || (file = read_file (error)) == NULL)
    return FALSE;
  if (self->name != name)
    cluster_remote_set_saved (self, name, NULL, NULL);
  write_group (self, file);
  return write_file (file, error);
}

/**
 * cluster_remote_delete_saved:
 * @name: the name of a saved connection
 * @error: %CLUSTER_ERROR_NOT_FOUND; %CLUSTER_ERROR_FAILED if the file cannot be written
 *
 * Deletes a saved connection.
 *
 * Returns: %TRUE on success
 */
gboolean
cluster_remote_delete_saved (const char  *name,
                             GError     **error)
{
  g_autoptr(ClusterRemote) found = cluster_remote_new_saved (name, error);
  g_autoptr(GKeyFile) file = found != NULL ? read_file (error) : NULL;

  return file != NULL && g_key_file_remove_group (file, name, error) && write_file (file, error);
}

/**
 * cluster_remote_learn_addresses:
 * @self: a remote
 * @addresses: (array zero-terminated=1): the IP addresses of all nodes; invalid entries are ignored
 * @error: %CLUSTER_ERROR_FAILED if a saved connection cannot be written
 *
 * Records fallback addresses to try when the configured hosts are unreachable. #ClusterClient calls this
 * automatically.
 *
 * Returns: %TRUE on success
 */
gboolean
cluster_remote_learn_addresses (ClusterRemote       *self,
                                const char * const  *addresses,
                                GError             **error)
{
  g_autoptr(GStrvBuilder) builder = g_strv_builder_new ();
  g_autoptr(ClusterRemote) saved = NULL;

  g_return_val_if_fail (CLUSTER_IS_REMOTE (self) && addresses != NULL, FALSE);
  for (; *addresses != NULL; addresses++)
    if (g_hostname_is_ip_address (*addresses) && strchr (*addresses, '%') == NULL) /* a scope means nothing here, and may be anything */
      g_strv_builder_add (builder, *addresses);
  g_strfreev (self->addresses);
  self->addresses = g_strv_builder_end (builder);
  if (self->name == NULL)
    return TRUE;

  /* Who deleted it meanwhile does not get it back. */
  saved = cluster_remote_new_saved (self->name, NULL);
  if (saved == NULL || (g_strv_equal ((const char * const *) saved->addresses, (const char * const *) self->addresses)
                        && g_strcmp0 (saved->host, self->host) == 0))
    return TRUE;
  return cluster_remote_save (self, self->name, error);
}
