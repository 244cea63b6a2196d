/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cli-model-private.h"
#include "cluster-error.h"
#include "cluster-problem-list.h"

/* A command that needs more objects than this reads all of them at once. */
#define SINGLE_READS_MAX 100

/* A damaged snapshot can list an object under the path of another kind. */
static gpointer
create_object (gpointer       owner,
               const CliKind *kind,
               const char    *path,
               GVariant      *properties)
{
  const CliKind *expected = cluster_kind_find_for_path (path);

  return expected != NULL && g_str_equal (expected->path, kind->path) ? cli_object_new (path, kind, properties) : NULL;
}

static void
notify (CliModel        *self,
        const CliObject *object,
        GVariant        *before,
        gboolean         removed)
{
  g_clear_pointer (&self->names, g_hash_table_unref);
  if (self->changed != NULL)
    self->changed (self, object, before, removed, self->user_data);
}

static void
update_object (gpointer  owner,
               gpointer  object,
               GVariant *properties,
               gboolean  is_complete)
{
  g_autoptr(GVariant) before = g_variant_ref (((CliObject *) object)->properties);

  cli_object_update (object, properties, is_complete);
  notify (owner, object, before, FALSE);
}

static void
objects_added (gpointer          owner,
               GPtrArray *const *objects)
{
  for (guint kind = 0; kind < CLUSTER_N_KINDS; kind++)
    for (guint i = 0; i < objects[kind]->len; i++)
      notify (owner, objects[kind]->pdata[i], NULL, FALSE);
}

static void
object_removing (gpointer    owner,
                 ClusterKind kind,
                 gpointer    object)
{
  CliModel *self = owner;

  notify (self, object, ((CliObject *) object)->properties, TRUE);
  /* The watcher may have rebuilt the index. */
  g_clear_pointer (&self->names, g_hash_table_unref);
}

static const ClusterCacheFuncs cache_funcs = {
  .create = create_object,
  .update = update_object,
  .added = objects_added,
  .removing = object_removing,
  .ref = cli_object_ref,
  .unref = cli_object_unref,
};

/**
 * cli_model_new:
 *
 * Returns: (transfer full): a model without objects
 */
CliModel *
cli_model_new (void)
{
  CliModel *self = g_new0 (CliModel, 1);

  self->objects = cluster_cache_new (&cache_funcs, self);
  return self;
}

/**
 * cli_model_free:
 * @self: a model
 *
 * Frees it and stops watching.
 */
void
cli_model_free (CliModel *self)
{
  if (self->connection != NULL)
    {
      cli_connection_watch (self->connection, NULL, NULL);
      for (guint i = 0; i < G_N_ELEMENTS (self->subscriptions); i++)
        g_dbus_connection_signal_unsubscribe (self->connection->bus, self->subscriptions[i]);
    }
  cluster_cache_free (self->objects);
  g_slist_free_full (self->brief_types, cli_object_unref);
  g_clear_pointer (&self->names, g_hash_table_unref);
  g_free (self);
}

static gboolean
read_object (CliModel       *self,
             CliConnection  *connection,
             const char     *path,
             const CliKind  *kind,
             GError        **error)
{
  g_autoptr(GVariant) properties = cli_connection_read (connection, path, kind, error);

  if (properties == NULL || (kind->id == CLUSTER_KIND_CLUSTER && !cluster_endpoint_check_version (properties, error)))
    return FALSE;
  cluster_cache_put (self->objects, kind->id, path, properties);
  return TRUE;
}

/**
 * cli_model_new_from_objects:
 * @objects: a{oa{sa{sv}}}: all objects
 *
 * Returns: (transfer full): a model with them
 */
CliModel *
cli_model_new_from_objects (GVariant *objects)
{
  CliModel *self = cli_model_new ();

  cluster_cache_fill (self->objects, objects);
  return self;
}

/**
 * cli_model_open:
 * @connection: a connection, which outlives the model
 * @error: as cli_connection_call()
 *
 * Makes a model that reads each object when it is first needed, so that a command about one object costs the same in a cluster of
 * any size. Reads the cluster object now. Waits.
 *
 * Returns: (transfer full): the model
 */
CliModel *
cli_model_open (CliConnection  *connection,
                GError        **error)
{
  g_autoptr(CliModel) self = cli_model_new ();
  g_autoptr(GError) fault = NULL;
  const CliKind *kind = cluster_kind_find ("cluster");
  gboolean has_cluster = read_object (self, connection, kind->path, kind, &fault);

  self->source = connection;
  if (!has_cluster && fault->domain != G_DBUS_ERROR && !g_error_matches (fault, CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY))
    {
      g_propagate_error (error, g_steal_pointer (&fault));
      return NULL;
    }
  /* A machine that belongs to no cluster has few objects. */
  return has_cluster || cli_model_complete (self, error) ? g_steal_pointer (&self) : NULL;
}

/**
 * cli_model_complete:
 * @self: a model
 * @error: as cli_connection_call()
 *
 * Reads the objects that a model from cli_model_open() does not have yet. Those that it has stay valid. Waits.
 *
 * Returns: whether the model has all objects
 */
gboolean
cli_model_complete (CliModel  *self,
                    GError   **error)
{
  g_autoptr(GVariant) objects = NULL;

  if (self->source == NULL)
    return TRUE;
  objects = cli_connection_list (self->source, error);
  if (objects == NULL)
    return FALSE;
  self->source = NULL;
  cluster_cache_fill (self->objects, objects);
  return TRUE;
}

/**
 * cli_model_load:
 * @connection: a connection
 * @error: as cli_connection_call()
 *
 * Reads all objects. Waits.
 *
 * Returns: (transfer full): the model
 */
CliModel *
cli_model_load (CliConnection  *connection,
                GError        **error)
{
  g_autoptr(GVariant) objects = cli_connection_list (connection, error);

  return objects != NULL ? cli_model_new_from_objects (objects) : NULL;
}

/* Whether a missing object is to be read by itself. After too many of them, reads all instead. */
gboolean
cli_model_read_singly (CliModel *self)
{
  if (self->source != NULL && ++self->n_reads == SINGLE_READS_MAX)
    cli_model_complete (self, NULL);
  return self->source != NULL;
}

/**
 * cli_model_refresh:
 * @self: a model
 * @connection: a connection
 * @path: path of an object
 *
 * Reads one object again after a change, which costs the same however many there are. One that is gone, or cannot be read, is not in the
 * model afterwards: then it is shown by its path. Waits.
 */
void
cli_model_refresh (CliModel      *self,
                   CliConnection *connection,
                   const char    *path)
{
  const CliKind *kind = cluster_kind_find_for_path (path);

  if (kind != NULL && !read_object (self, connection, path, kind, NULL))
    cluster_cache_remove (self->objects, kind->id, path);
}

/**
 * cli_model_load_at:
 * @connection: a connection
 * @time_us: a moment, microseconds UTC
 * @error: as cli_connection_call(); %CLUSTER_ERROR_RESYNC when the log does not reach that far
 *
 * Reads all objects as they were. Waits.
 *
 * Returns: (transfer full): the model
 */
CliModel *
cli_model_load_at (CliConnection  *connection,
                   gint64          time_us,
                   GError        **error)
{
  g_autoptr(GVariant) reply = NULL, objects = NULL;

  reply = cli_connection_call (connection, "/org/cluster/Cluster", "org.cluster.Cluster", "StateAt",
                               g_variant_new ("(ta{sv})", (guint64) time_us, NULL), "(a{oa{sa{sv}}})", error);
  if (reply == NULL)
    return NULL;
  objects = g_variant_get_child_value (reply, 0);
  return cli_model_new_from_objects (objects);
}

static int
compare_pointers (gconstpointer a,
                  gconstpointer b)
{
  return cli_object_compare (*(CliObject *const *) a, *(CliObject *const *) b);
}

/**
 * cli_model_list:
 * @self: a model
 * @kind: a kind
 *
 * Returns: (transfer container) (element-type CliObject): the objects of @kind, sorted by name
 */
GPtrArray *
cli_model_list (CliModel      *self,
                const CliKind *kind)
{
  GPtrArray *list;

  cli_model_complete (self, NULL);
  list = cluster_cache_list (self->objects, kind->id);
  g_ptr_array_sort (list, compare_pointers);
  return list;
}

static const CliObject *
get_object (CliModel      *self,
            const CliKind *kind,
            const char    *path)
{
  if (cluster_cache_lookup (self->objects, kind->id, path) == NULL && cli_model_read_singly (self))
    read_object (self, self->source, path, kind, NULL);
  return cluster_cache_lookup (self->objects, kind->id, path);
}

/**
 * cli_model_get:
 * @self: a model
 * @path: a path
 *
 * Returns: (nullable) (transfer none): the object there
 */
const CliObject *
cli_model_get (CliModel   *self,
               const char *path)
{
  const CliKind *kind = cluster_kind_find_for_path (path);

  return kind != NULL ? get_object (self, kind, path) : NULL;
}

/**
 * cli_model_get_single:
 * @self: a model
 * @noun: a kind of which there is one object
 *
 * Returns: (nullable) (transfer none): that object; %NULL where it is not there, as the cluster's while there is none
 */
const CliObject *
cli_model_get_single (CliModel   *self,
                      const char *noun)
{
  const CliKind *kind = cluster_kind_find (noun);

  return get_object (self, kind, kind->path);
}

/**
 * cli_model_describe:
 * @self: a model
 * @path: path of an object, or `/`
 *
 * Returns: (transfer full): `group/SQL`, the path of an object that is not there any more, or `-` for none
 */
char *
cli_model_describe (CliModel   *self,
                    const char *path)
{
  const CliObject *object = cli_model_get (self, path);

  if (object != NULL)
    return cli_object_get_reference (object);
  return g_strdup (g_str_equal (path, "/") ? "-" : path);
}

static const char *
get_path (gpointer object)
{
  return ((CliObject *) object)->path;
}

static GVariant *
get_value (gpointer    object,
           const char *property)
{
  return cli_object_get (object, property);
}

/* See cluster_problem_list_read(). */
GPtrArray *
cli_model_list_problems (CliModel *self)
{
  return cluster_problem_list_read (&(ClusterProblemSource){ self->objects, get_path, get_value });
}
