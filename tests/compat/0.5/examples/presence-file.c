/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * A complete resource type that keeps a file in place while the resource is online. It demonstrates properties, an event source, a health
 * check and a control command. Build it with `make` and install it with `make install`. See ../../resource-api.md.
 */

#include <cluster-resource.h>
#include <errno.h>
#include <glib-unix.h>
#include <glib/gstdio.h>
#include <sys/inotify.h>
#include <unistd.h>

typedef struct
{
  char *path; /* the file, while the resource is online */
  int watch;  /* inotify descriptor, or -1 */
} PresenceFile;

static const ClusterPropertySpec properties[] = {
  { "Path", "s", NULL, 0, 0, NULL, NULL, CLUSTER_PROPERTY_REQUIRED | CLUSTER_PROPERTY_RESTART, "The file that exists while the resource is online" },
  { "Content", "s", "''", 0, 0, NULL, NULL, CLUSTER_PROPERTY_RESTART, "The contents of the file; the node name if empty" },
  { NULL }
};

/* Must have no effect outside this process, because the resource may never start on this node. */
static gpointer
presence_file_open (ClusterResource  *resource,
                    GError          **error)
{
  PresenceFile *self = g_new0 (PresenceFile, 1);

  self->watch = -1;
  return self;
}

static void
presence_file_close (ClusterResource *resource)
{
  g_free (cluster_resource_get_instance (resource));
}

static void
forget (PresenceFile *self)
{
  if (self->watch >= 0)
    close (self->watch);
  self->watch = -1;
  g_clear_pointer (&self->path, g_free);
}

/* Runs in the monitor's main loop and must not block. It only reports a suspicion; is_alive makes the decision. */
static gboolean
changed_cb (int          fd,
            GIOCondition condition,
            gpointer     user_data)
{
  char buffer[4096];

  if (read (fd, buffer, sizeof buffer) > 0)
    cluster_resource_suspect (user_data, "the file was touched");
  return G_SOURCE_CONTINUE;
}

/* An event source detects removal immediately. The monitor then stops calling looks_alive, but still calls is_alive. */
static void
watch_file (ClusterResource *resource,
            PresenceFile    *self)
{
  g_autoptr(GSource) source = NULL;

  self->watch = inotify_init1 (IN_NONBLOCK | IN_CLOEXEC);
  if (self->watch < 0 || inotify_add_watch (self->watch, self->path, IN_DELETE_SELF | IN_MOVE_SELF | IN_ATTRIB) < 0)
    return;
  source = g_unix_fd_source_new (self->watch, G_IO_IN);
  g_source_set_callback (source, G_SOURCE_FUNC (changed_cb), resource, NULL);
  cluster_resource_add_source (resource, source);
}

static ClusterResourceResult
presence_file_online (ClusterResource  *resource,
                      GError          **error)
{
  PresenceFile *self = cluster_resource_get_instance (resource);
  g_autofree char *path = cluster_resource_dup_string (resource, "Path");
  g_autofree char *content = cluster_resource_dup_string (resource, "Content");

  if (!g_path_is_absolute (path))
    {
      /* This would fail on every node, so the cluster does not need to try another. */
      g_set_error (error, G_IO_ERROR, G_IO_ERROR_INVALID_ARGUMENT, "Path is '%s'; give a path that begins with /", path);
      return CLUSTER_RESOURCE_NOT_ON_ANY_NODE;
    }
  if (!g_file_set_contents (path, content[0] != '\0' ? content : cluster_resource_get_node_name (resource), -1, error))
    return CLUSTER_RESOURCE_FAILED;
  self->path = g_steal_pointer (&path);
  watch_file (resource, self);
  cluster_resource_log (resource, G_LOG_LEVEL_INFO, "created '%s'", self->path);
  return CLUSTER_RESOURCE_DONE;
}

static ClusterResourceResult
presence_file_offline (ClusterResource  *resource,
                       GError          **error)
{
  PresenceFile *self = cluster_resource_get_instance (resource);

  if (self->path != NULL && g_unlink (self->path) < 0 && errno != ENOENT)
    {
      g_set_error (error, G_IO_ERROR, g_io_error_from_errno (errno), "'%s' cannot be removed: %s", self->path, g_strerror (errno));
      return CLUSTER_RESOURCE_FAILED;
    }
  forget (self);
  return CLUSTER_RESOURCE_DONE;
}

/* Must not fail. A module with slow entry points would also make them return here. */
static void
presence_file_terminate (ClusterResource *resource)
{
  PresenceFile *self = cluster_resource_get_instance (resource);

  if (self->path != NULL)
    g_unlink (self->path);
  forget (self);
}

static gboolean
presence_file_is_alive (ClusterResource  *resource,
                        GError          **error)
{
  PresenceFile *self = cluster_resource_get_instance (resource);

  if (g_file_test (self->path, G_FILE_TEST_IS_REGULAR))
    return TRUE;
  g_set_error (error, G_IO_ERROR, G_IO_ERROR_NOT_FOUND, "'%s' is gone", self->path);
  return FALSE;
}

/* `cluster resource control NAME check`: reports whether the file exists, and changes nothing. */
static ClusterResourceResult
presence_file_control (ClusterResource  *resource,
                       const char       *verb,
                       GVariant         *input,
                       GVariant        **output,
                       GError          **error)
{
  g_autofree char *path = cluster_resource_dup_string (resource, "Path");
  GVariantDict dict;

  if (!g_str_equal (verb, "check"))
    return CLUSTER_RESOURCE_UNKNOWN_VERB;
  g_variant_dict_init (&dict, NULL);
  g_variant_dict_insert (&dict, "exists", "b", path != NULL && g_file_test (path, G_FILE_TEST_EXISTS));
  *output = g_variant_dict_end (&dict);
  return CLUSTER_RESOURCE_DONE;
}

static const ClusterResourceTable table = {
  .abi = CLUSTER_RESOURCE_ABI,
  .size = sizeof (ClusterResourceTable),
  .type_name = "presence-file",
  .display_name = "Presence File",
  .description = "A file that exists on the node that owns the resource",
  .version = "1.0",
  .properties = properties,
  .is_alive_poll_ms = 30000,
  .open = presence_file_open,
  .close = presence_file_close,
  .online = presence_file_online,
  .offline = presence_file_offline,
  .terminate = presence_file_terminate,
  .is_alive = presence_file_is_alive,
  .resource_control = presence_file_control,
};

const ClusterResourceTable *
cluster_resource_startup (const char  *type_name,
                          guint        abi_min,
                          guint        abi_max,
                          GError     **error)
{
  if (g_str_equal (type_name, table.type_name) && table.abi >= abi_min && table.abi <= abi_max)
    return &table;
  g_set_error (error, G_IO_ERROR, G_IO_ERROR_NOT_SUPPORTED, "this module implements '%s' with ABI %u", table.type_name, table.abi);
  return NULL;
}
