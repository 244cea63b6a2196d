/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cli-listing.h"
#include "cli-model-private.h"
#include "cluster-error.h"

/* A command that needs more objects than this reads all of them at once. */
#define SINGLE_READS_MAX 100

/**
 * cli_model_new:
 *
 * Returns: (transfer full): a model without objects
 */
CliModel *
cli_model_new (void)
{
  CliModel *self = g_new0 (CliModel, 1);

  self->objects = g_hash_table_new_full (g_str_hash, g_str_equal, NULL, (GDestroyNotify) cli_object_free);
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
  g_hash_table_unref (self->objects);
  g_slist_free_full (self->brief_types, (GDestroyNotify) cli_object_free);
  g_clear_pointer (&self->names, g_hash_table_unref);
  g_clear_pointer (&self->quorum, cli_object_free);
  g_free (self);
}

/**
 * cli_model_add:
 * @self: a model
 * @path: path of an object
 * @interfaces: its interfaces and their properties, a{sa{sv}}
 *
 * Adds an object, or replaces it. One of an unknown kind is left out.
 */
void
cli_model_add (CliModel   *self,
               const char *path,
               GVariant   *interfaces)
{
  const CliKind *kind = cli_kind_find_for_path (path);
  g_autofree char *interface = NULL;
  g_autoptr(GVariant) properties = NULL, quorum = NULL;

  if (kind == NULL)
    return;
  g_clear_pointer (&self->names, g_hash_table_unref);
  interface = cli_kind_get_interface (kind);
  properties = g_variant_lookup_value (interfaces, interface, G_VARIANT_TYPE_VARDICT);
  if (properties != NULL)
    {
      CliObject *object = cli_object_new (path, kind, properties);

      g_hash_table_replace (self->objects, object->path, object);
    }
  quorum = g_variant_lookup_value (interfaces, "org.cluster.Quorum", G_VARIANT_TYPE_VARDICT);
  if (quorum != NULL)
    {
      g_clear_pointer (&self->quorum, cli_object_free);
      self->quorum = cli_object_new (path, cli_kind_find ("quorum"), quorum);
    }
}

/* Adds those of @objects, an a{oa{sa{sv}}}, that the model does not have. */
void
cli_model_add_all (CliModel *self,
                   GVariant *objects)
{
  GVariantIter iter;
  const char *path;
  GVariant *interfaces;

  g_variant_iter_init (&iter, objects);
  while (g_variant_iter_loop (&iter, "{&o@a{sa{sv}}}", &path, &interfaces))
    if (!g_hash_table_contains (self->objects, path))
      cli_model_add (self, path, interfaces);
}

static CliObject *
read_object (CliConnection  *connection,
             const char     *path,
             const CliKind  *kind,
             GError        **error)
{
  g_autofree char *interface = cli_kind_get_interface (kind);
  g_autoptr(GVariant) reply = cli_connection_call (connection, path, "org.freedesktop.DBus.Properties", "GetAll",
                                                   g_variant_new ("(s)", interface), "(a{sv})", error);
  g_autoptr(GVariant) properties = reply != NULL ? g_variant_get_child_value (reply, 0) : NULL;

  return properties != NULL ? cli_object_new (path, kind, properties) : NULL;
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

  cli_model_add_all (self, objects);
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
  const CliKind *kind = cli_kind_find ("cluster");
  CliObject *cluster = read_object (connection, kind->path, kind, &fault);

  self->source = connection;
  if (cluster != NULL)
    g_hash_table_replace (self->objects, cluster->path, cluster);
  else if (fault->domain != G_DBUS_ERROR && !g_error_matches (fault, CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY))
    {
      g_propagate_error (error, g_steal_pointer (&fault));
      return NULL;
    }
  /* A machine that belongs to no cluster has few objects. */
  return cluster != NULL || cli_model_complete (self, error) ? g_steal_pointer (&self) : NULL;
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
  objects = cli_listing_read (self->source, error);
  if (objects == NULL)
    return FALSE;
  cli_model_get_single (self, "quorum");
  self->source = NULL;
  cli_model_add_all (self, objects);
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
  g_autoptr(GVariant) objects = cli_listing_read (connection, error);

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
  const CliKind *kind = cli_kind_find_for_path (path);
  CliObject *object = kind != NULL ? read_object (connection, path, kind, NULL) : NULL;

  g_clear_pointer (&self->names, g_hash_table_unref);
  if (object != NULL)
    g_hash_table_replace (self->objects, object->path, object);
  else
    g_hash_table_remove (self->objects, path);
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
  CliModel *self;

  reply = cli_connection_call (connection, "/org/cluster/Cluster", "org.cluster.Cluster", "StateAt",
                               g_variant_new ("(ta{sv})", (guint64) time_us, NULL), "(a{oa{sa{sv}}})", error);
  if (reply == NULL)
    return NULL;
  self = cli_model_new ();
  objects = g_variant_get_child_value (reply, 0);
  cli_model_add_all (self, objects);
  return self;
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
  GPtrArray *list = g_ptr_array_new ();
  GHashTableIter iter;
  CliObject *object;

  cli_model_complete (self, NULL);
  g_hash_table_iter_init (&iter, self->objects);
  while (g_hash_table_iter_next (&iter, NULL, (gpointer *) &object))
    if (object->kind == kind)
      g_ptr_array_add (list, object);
  if (self->quorum != NULL && self->quorum->kind == kind)
    g_ptr_array_add (list, self->quorum);
  g_ptr_array_sort (list, compare_pointers);
  return list;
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
  if (!g_hash_table_contains (self->objects, path) && cli_kind_find_for_path (path) != NULL && cli_model_read_singly (self))
    cli_model_refresh (self, self->source, path);
  return g_hash_table_lookup (self->objects, path);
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
  const CliKind *kind = cli_kind_find (noun);

  if (!g_str_equal (noun, "quorum"))
    return cli_model_get (self, kind->path);
  if (self->quorum == NULL && self->source != NULL)
    self->quorum = read_object (self->source, kind->path, kind, NULL);
  return self->quorum;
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
