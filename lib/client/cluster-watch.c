/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <string.h>

#include "cluster-database.h"
#include "cluster-watch.h"

/**
 * ClusterWatch:
 *
 * Watches a key of the cluster database and its descendants for changes.
 *
 * To avoid missing a change, create the watch before you read the keys. The watch is active as long as you hold a
 * reference.
 */
struct _ClusterWatch
{
  GObject parent_instance;

  ClusterClient *client;       /* (owned) */
  ClusterDatabase *database;   /* (owned) (nullable): whose signal is connected */
  gulong keys_changed_id;
  char *key;                   /* (owned) */
};

enum
{
  SIGNAL_CHANGED,
  N_SIGNALS
};

static guint signals[N_SIGNALS];

G_DEFINE_FINAL_TYPE (ClusterWatch, cluster_watch, G_TYPE_OBJECT)

static gboolean
is_at_or_below (const char *key,
                const char *watched)
{
  size_t length = strlen (watched);

  if (strcmp (watched, "/") == 0)
    return TRUE;
  return strncmp (key, watched, length) == 0 && (key[length] == '\0' || key[length] == '/');
}

static void
keys_changed_cb (ClusterDatabase  *database,
                 guint64           revision,
                 char            **keys,
                 ClusterWatch     *self)
{
  g_autoptr(GPtrArray) mine = g_ptr_array_new ();

  for (guint i = 0; keys[i] != NULL; i++)
    if (is_at_or_below (keys[i], self->key))
      g_ptr_array_add (mine, keys[i]);
  if (keys[0] == NULL) /* too many to be named: read everything again */
    g_ptr_array_add (mine, self->key);
  if (mine->len == 0)
    return;
  g_ptr_array_add (mine, NULL);
  g_signal_emit (self, signals[SIGNAL_CHANGED], 0, revision, mine->pdata);
}

static void
connect_database (ClusterWatch *self)
{
  ClusterDatabase *database = cluster_client_get_database (self->client);

  if (database == self->database)
    return;
  g_clear_signal_handler (&self->keys_changed_id, self->database);
  g_set_object (&self->database, database);
  if (database != NULL)
    self->keys_changed_id = g_signal_connect (database, "keys-changed", G_CALLBACK (keys_changed_cb), self);
}

/* What changed while the service was away nobody tells. */
static void
ready_cb (ClusterClient *client,
          ClusterWatch  *self)
{
  const char *keys[] = { self->key, NULL };
  guint64 revision = 0;

  connect_database (self);
  if (self->database != NULL)
    g_object_get (self->database, "revision", &revision, NULL);
  g_signal_emit (self, signals[SIGNAL_CHANGED], 0, revision, keys);
}

static void
cluster_watch_dispose (GObject *object)
{
  ClusterWatch *self = CLUSTER_WATCH (object);

  g_clear_signal_handler (&self->keys_changed_id, self->database);
  g_clear_object (&self->database);
  g_clear_object (&self->client);
  G_OBJECT_CLASS (cluster_watch_parent_class)->dispose (object);
}

static void
cluster_watch_finalize (GObject *object)
{
  g_free (CLUSTER_WATCH (object)->key);
  G_OBJECT_CLASS (cluster_watch_parent_class)->finalize (object);
}

static void
cluster_watch_class_init (ClusterWatchClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = cluster_watch_dispose;
  G_OBJECT_CLASS (klass)->finalize = cluster_watch_finalize;

  /**
   * ClusterWatch::changed:
   * @self: a watch
   * @revision: the last revision that changed any of the keys
   * @keys: the changed keys at or below the watched key. After a reconnection, or if more than 10,000 keys changed
   *   at once, this is only the watched key; read everything again
   *
   * Emitted when a watched key has changed.
   */
  signals[SIGNAL_CHANGED] = g_signal_new ("changed", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL,
                                          G_TYPE_NONE, 2, G_TYPE_UINT64, G_TYPE_STRV);
}

static void
cluster_watch_init (ClusterWatch *self)
{
}

/**
 * cluster_watch_new:
 * @client: a client
 * @key: a key of the cluster database, which need not exist
 *
 * Starts watching a key. This makes no call, because the service signals every change to every client.
 *
 * Returns: (transfer full): the watch
 */
ClusterWatch *
cluster_watch_new (ClusterClient *client,
                   const char    *key)
{
  ClusterWatch *self;

  g_return_val_if_fail (CLUSTER_IS_CLIENT (client), NULL);
  g_return_val_if_fail (key != NULL, NULL);

  self = g_object_new (CLUSTER_TYPE_WATCH, NULL);
  self->client = g_object_ref (client);
  self->key = g_strdup (key);
  g_signal_connect_object (client, "ready", G_CALLBACK (ready_cb), self, 0);
  connect_database (self);
  return self;
}

/**
 * cluster_watch_get_key:
 * @self: a watch
 *
 * Gets the watched key.
 *
 * Returns: (transfer none): the key
 */
const char *
cluster_watch_get_key (ClusterWatch *self)
{
  g_return_val_if_fail (CLUSTER_IS_WATCH (self), NULL);
  return self->key;
}
