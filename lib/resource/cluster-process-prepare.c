/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <glib/gi18n-lib.h>
#include <grp.h>
#include <pwd.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "cluster-error.h"
#include "cluster-process-prepare.h"
#include "cluster-resource-private.h"

#define DEFAULT_PATH "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"

static gboolean
find_groups (ClusterProcessUser  *user,
             GError             **error)
{
  int n_groups = 64;

  user->groups = g_array_sized_new (FALSE, TRUE, sizeof (gid_t), n_groups);
  g_array_set_size (user->groups, n_groups);
  if (getgrouplist (user->name, user->gid, (gid_t *) (gpointer) user->groups->data, &n_groups) < 0)
    {
      g_array_set_size (user->groups, n_groups);
      if (getgrouplist (user->name, user->gid, (gid_t *) (gpointer) user->groups->data, &n_groups) < 0)
        {
          g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("cannot look up the groups of user '%s'; check /etc/group and nsswitch.conf"),
                       user->name);
          return FALSE;
        }
    }
  g_array_set_size (user->groups, n_groups);
  return TRUE;
}

/**
 * cluster_process_prepare_user: (skip)
 * @name: (nullable): a user; %NULL or empty: the user of this process
 * @error: %CLUSTER_ERROR_NOT_FOUND when there is no such user on this node
 *
 * Looks a user up, which may wait for the network where users are kept there.
 *
 * Returns: (transfer full): whom to run as
 */
ClusterProcessUser *
cluster_process_prepare_user (const char  *name,
                              GError     **error)
{
  g_autoptr(ClusterProcessUser) user = g_new0 (ClusterProcessUser, 1);
  g_autofree char *buffer = NULL;
  struct passwd entry;
  struct passwd *found = NULL;
  const gsize size = 64 * 1024;

  if (name == NULL || *name == '\0')
    return g_steal_pointer (&user);
  buffer = g_malloc (size);
  if (getpwnam_r (name, &entry, buffer, size, &found) != 0 || found == NULL)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND, _("user '%s' does not exist on this node; create the user or choose a different one"), name);
      return NULL;
    }
  user->is_switched = entry.pw_uid != geteuid () || entry.pw_gid != getegid ();
  user->uid = entry.pw_uid;
  user->gid = entry.pw_gid;
  user->name = g_strdup (entry.pw_name);
  user->home = g_strdup (entry.pw_dir);
  user->shell = g_strdup (entry.pw_shell);
  if (user->is_switched && !find_groups (user, error))
    return NULL;
  return g_steal_pointer (&user);
}

/**
 * cluster_process_user_free: (skip)
 * @user: (transfer full): a user
 *
 * Frees @user.
 */
void
cluster_process_user_free (ClusterProcessUser *user)
{
  if (user->groups != NULL)
    g_array_unref (user->groups);
  g_free (user->name);
  g_free (user->home);
  g_free (user->shell);
  g_free (user);
}

static void
add_entry (GPtrArray  *entries,
           const char *name,
           const char *value)
{
  if (value != NULL)
    g_ptr_array_add (entries, g_strconcat (name, "=", value, NULL));
}

/* Entries NAME=VALUE as keys: only the name counts. */
static guint
hash_name (gconstpointer key)
{
  guint hash = 5381;

  for (const char *at = key; *at != '='; at++)
    hash = hash * 33 + (guchar) *at;
  return hash;
}

static gboolean
has_same_name (gconstpointer a,
               gconstpointer b)
{
  const char *left = a;
  const char *right = b;

  while (*left == *right && *left != '=')
    left++, right++;
  return *left == '=' && *right == '=';
}

/* As many are compared one by one: quicker than a table, which must be made first. */
#define FEW_ENTRIES 64

typedef struct
{
  GPtrArray *entries;
  GHashTable *places; /* (nullable): entry -> its place, counted from 1 */
} Merge;

static guint
find_place (const Merge *merge,
            const char  *entry)
{
  if (merge->places != NULL)
    return GPOINTER_TO_UINT (g_hash_table_lookup (merge->places, entry));
  for (guint i = 0; i < merge->entries->len; i++)
    if (has_same_name (g_ptr_array_index (merge->entries, i), entry))
      return i + 1;
  return 0;
}

/* Later entries win. Linear in the number of entries, which may be thousands. */
static gboolean
add_entries (Merge              *merge,
             const char *const  *entries,
             GError            **error)
{
  for (gsize i = 0; entries != NULL && entries[i] != NULL; i++)
    {
      const char *entry = entries[i];
      const char *equals = strchr (entry, '=');
      guint place;

      if (equals == NULL || equals == entry)
        {
          g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                       _("'%.64s' is not a valid environment variable; use NAME=VALUE"), entry);
          return FALSE;
        }
      place = find_place (merge, entry);
      if (place != 0)
        {
          g_ptr_array_index (merge->entries, place - 1) = (gpointer) entry;
          continue;
        }
      g_ptr_array_add (merge->entries, (gpointer) entry);
      if (merge->places != NULL)
        g_hash_table_insert (merge->places, (gpointer) entry, GUINT_TO_POINTER (merge->entries->len));
    }
  return TRUE;
}

/* What is the same for all programs of @resource; names do not change while there is such a handle. */
static const char *const *
get_common (ClusterResource *resource)
{
  GPtrArray *entries;

  g_mutex_lock (&resource->lock);
  if (resource->environment == NULL)
    {
      entries = g_ptr_array_new ();
      add_entry (entries, "CLUSTER_RESOURCE_ID", resource->id);
      add_entry (entries, "CLUSTER_RESOURCE", resource->name);
      add_entry (entries, "CLUSTER_RESOURCE_TYPE", resource->type_name);
      add_entry (entries, "CLUSTER_GROUP", resource->group_name);
      add_entry (entries, "CLUSTER_NODE", resource->node_name);
      add_entry (entries, "CLUSTER_RUN_DIR", resource->run_directory);
      add_entry (entries, "PATH", DEFAULT_PATH);
      add_entry (entries, "LANG", "C.UTF-8");
      g_ptr_array_add (entries, NULL);
      resource->environment = (char **) g_ptr_array_free (entries, FALSE);
    }
  g_mutex_unlock (&resource->lock);
  return (const char *const *) resource->environment;
}

/**
 * cluster_process_prepare_environment: (skip)
 * @environment: (out): what is made, for cluster_process_environment_clear() also when it fails; uses the strings of @resource and @options
 * @resource: whose program
 * @user: whom it runs as
 * @options: what was asked for
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT for an entry that is not NAME=VALUE
 *
 * A clean environment: PATH, LANG, who the resource is (the variable CLUSTER_RESOURCE_ID first and not to be overridden: process trees are found by
 * it), the user, and then what was asked for.
 *
 * Returns: whether it is complete
 */
gboolean
cluster_process_prepare_environment (ClusterProcessEnvironment    *environment,
                                     ClusterResource              *resource,
                                     const ClusterProcessUser     *user,
                                     const ClusterProcessOptions  *options,
                                     GError                      **error)
{
  const char *const *common = get_common (resource);
  gsize n_asked = options->environment != NULL ? g_strv_length ((char **) options->environment) : 0;
  g_autoptr(GHashTable) places = n_asked > FEW_ENTRIES ? g_hash_table_new (hash_name, has_same_name) : NULL;
  Merge merge = { .entries = g_ptr_array_sized_new (n_asked + 16), .places = places };

  environment->entries = merge.entries;
  environment->own = g_ptr_array_new_with_free_func (g_free);
  add_entry (environment->own, "HOME", user->home);
  add_entry (environment->own, "USER", user->name);
  add_entry (environment->own, "LOGNAME", user->name);
  add_entry (environment->own, "SHELL", user->shell);
  g_ptr_array_add (environment->own, NULL);
  if (!add_entries (&merge, common, error) || !add_entries (&merge, (const char *const *) environment->own->pdata, error)
      || !add_entries (&merge, options->environment, error))
    return FALSE;
  g_ptr_array_index (merge.entries, 0) = (gpointer) common[0];
  g_ptr_array_add (merge.entries, NULL);
  return TRUE;
}

/**
 * cluster_process_environment_clear: (skip)
 * @environment: an environment, or zeros
 *
 * Frees what it holds.
 */
void
cluster_process_environment_clear (ClusterProcessEnvironment *environment)
{
  g_clear_pointer (&environment->entries, g_ptr_array_unref);
  g_clear_pointer (&environment->own, g_ptr_array_unref);
}

/**
 * cluster_process_prepare_path: (skip)
 * @program: a path, or a name to look for
 * @environment: where its PATH is searched
 * @error: %CLUSTER_ERROR_NOT_FOUND
 *
 * Returns: (transfer full): the program's path
 */
char *
cluster_process_prepare_path (const char  *program,
                              char       **environment,
                              GError     **error)
{
  const char *path = g_environ_getenv (environment, "PATH");
  g_auto(GStrv) folders = NULL;

  if (strchr (program, '/') != NULL)
    return g_strdup (program);
  folders = g_strsplit (path != NULL ? path : DEFAULT_PATH, ":", -1);
  for (guint i = 0; *program != '\0' && folders[i] != NULL; i++)
    {
      g_autofree char *candidate = g_build_filename (*folders[i] != '\0' ? folders[i] : ".", program, NULL);

      if (g_file_test (candidate, G_FILE_TEST_IS_EXECUTABLE) && !g_file_test (candidate, G_FILE_TEST_IS_DIR))
        return g_steal_pointer (&candidate);
    }
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND,
               _("program '%.256s' was not found in %s on this node; install it or use its absolute path"), program, path != NULL ? path : DEFAULT_PATH);
  return NULL;
}

static gboolean
write_all (int         fd,
           const char *text,
           gsize       left)
{
  while (left > 0)
    {
      gssize size = write (fd, text, left);

      if (size < 0 && errno == EINTR)
        continue;
      if (size <= 0)
        return FALSE;
      text += size;
      left -= size;
    }
  return lseek (fd, 0, SEEK_SET) == 0;
}

static void
set_stream_error (GError **error)
{
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("cannot prepare the program's standard input: %s; check the available memory and the open file limit"),
               g_strerror (errno));
}

/**
 * cluster_process_prepare_null: (skip)
 * @error: %CLUSTER_ERROR_FAILED
 *
 * Returns: (transfer none): a descriptor of /dev/null, close-on-exec, one for all programs; -1 with @error
 */
int
cluster_process_prepare_null (GError **error)
{
  static GMutex lock;
  static int null = -1;
  int fd;

  g_mutex_lock (&lock);
  if (null < 0)
    null = open ("/dev/null", O_RDWR | O_CLOEXEC);
  fd = null;
  if (fd < 0)
    set_stream_error (error);
  g_mutex_unlock (&lock);
  return fd;
}

/**
 * cluster_process_prepare_input: (skip)
 * @input: (nullable): text
 * @size: its bytes, or 0 if it is a string
 * @own: (out): where the descriptor is kept when the caller has to close it
 * @error: %CLUSTER_ERROR_FAILED
 *
 * Returns: a descriptor for standard input, close-on-exec: @input in memory, or /dev/null; -1 with @error
 */
int
cluster_process_prepare_input (const char  *input,
                               gsize        size,
                               int         *own,
                               GError     **error)
{
  if (input == NULL)
    return cluster_process_prepare_null (error);
  *own = memfd_create ("input", MFD_CLOEXEC);
  if (*own >= 0 && write_all (*own, input, size != 0 ? size : strlen (input)))
    return *own;
  set_stream_error (error);
  return -1;
}
