/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-database-calls-private.h"
#include "cs-object-key.h"
#include "cs-secret.h"
#include "cs-value.h"

/* Reading calls of org.cluster.Database, of what is here. With the option `linearizable` they come when all that was done elsewhere is. */

/* What a reading call collects. */
typedef struct
{
  CsDatabaseCalls *calls;
  const char *top;        /* "" is above all */
  gboolean is_recursive;
  gboolean has_values;
  GVariantBuilder keys;   /* as */
  GVariantBuilder values; /* a{sv} */
  char *last;             /* the key listed last */
  gsize size;
} Collection;

static void
collection_init (Collection      *self,
                 CsDatabaseCalls *calls,
                 const char      *top)
{
  *self = (Collection) { .calls = calls, .top = g_str_equal (top, "/") ? "" : top };
  g_variant_builder_init (&self->keys, G_VARIANT_TYPE_STRING_ARRAY);
  g_variant_builder_init (&self->values, G_VARIANT_TYPE_VARDICT);
}

static gboolean
collection_add (Collection *self,
                const char *key,
                GVariant   *value)
{
  g_autoptr(GVariant) shown = cs_secret_show (cs_database_get_tree (self->calls->database), key, value, FALSE);

  self->size += strlen (key) + 16 + g_variant_get_size (value);
  if (self->size <= CS_DATABASE_CALLS_REPLY_MAX && shown != NULL && cs_database_calls_is_visible (self->calls, key))
    g_variant_builder_add (&self->values, "{sv}", key, shown);
  return self->size <= CS_DATABASE_CALLS_REPLY_MAX;
}

/* Answers that the reply would be too large; frees what was collected. */
static void
collection_refuse (Collection *self,
                   CsRequest  *request)
{
  g_variant_builder_clear (&self->keys);
  g_variant_builder_clear (&self->values);
  cs_request_return_new_error (request, CLUSTER_ERROR_INVALID_ARGUMENT, _("The reply would be larger than %d MiB. Request a smaller part of the database by giving a key"),
                               CS_DATABASE_CALLS_REPLY_MAX / 1024 / 1024);
}

static gboolean
check_top (CsRequest  *request,
           const char *key)
{
  g_autoptr(GError) error = NULL;

  if (g_str_equal (key, "/") || cs_tree_key_check (key, &error))
    return TRUE;
  cs_request_return_error (request, error);
  return FALSE;
}

void
cs_database_calls_get (CsDatabaseCalls *self,
                       CsRequest       *request)
{
  g_autoptr(GVariant) shown = NULL;
  const char *key;
  GVariant *value;

  g_variant_get_child (request->parameters, 0, "&s", &key);
  if (!check_top (request, key))
    return;
  value = cs_tree_lookup (cs_database_get_tree (self->database), key, NULL);
  shown = value != NULL ? cs_secret_show (cs_database_get_tree (self->database), key, value, FALSE) : NULL;
  if (value == NULL)
    cs_request_return_new_error (request, CLUSTER_ERROR_NOT_FOUND, _("Database key %s does not exist. To list the keys, run: cluster database list"), key);
  else if (!cs_value_is_sendable (value))
    cs_request_return_new_error (request, CLUSTER_ERROR_INVALID_STATE, _("The stored value of %s cannot be sent over D-Bus. To see how to remove it, run: cluster validate"), key);
  else if (shown == NULL || !cs_database_calls_is_visible (self, key))
    cs_request_return_new_error (request, CLUSTER_ERROR_NOT_AUTHORIZED, _("%s is a secret and cannot be read back. If you have lost the value, set a new one"), key);
  else
    cs_request_return (request, g_variant_new ("(vt)", shown, cs_database_get_revision (self->database)));
}

void
cs_database_calls_get_many (CsDatabaseCalls *self,
                            CsRequest       *request)
{
  g_autoptr(GVariant) keys = g_variant_get_child_value (request->parameters, 0);
  g_autoptr(GHashTable) seen = g_hash_table_new (g_str_hash, g_str_equal);
  CsTree *tree = cs_database_get_tree (self->database);
  Collection collection;

  collection_init (&collection, self, "/");
  for (gsize i = 0; i < g_variant_n_children (keys); i++)
    {
      GVariant *value;
      const char *key;

      g_variant_get_child (keys, i, "&s", &key);
      value = cs_tree_lookup (tree, key, NULL);
      if (value == NULL || !g_hash_table_add (seen, (gpointer) key))
        continue;
      if (!collection_add (&collection, key, value))
        {
          collection_refuse (&collection, request);
          return;
        }
    }
  g_variant_builder_clear (&collection.keys);
  cs_request_return (request, g_variant_new ("(a{sv}t)", &collection.values, cs_database_get_revision (self->database)));
}

static gboolean
list_key (const char *key,
          GVariant   *value,
          guint64     revision,
          gpointer    user_data)
{
  Collection *collection = user_data;
  const char *end = strchr (key + strlen (collection->top) + 1, '/');
  g_autofree char *listed = end == NULL || collection->is_recursive ? g_strdup (key) : g_strndup (key, end - key);

  if (g_strcmp0 (listed, collection->last) != 0)
    {
      g_variant_builder_add (&collection->keys, "s", listed);
      collection->size += strlen (listed) + 8;
    }
  if (collection->has_values && g_str_equal (listed, key) && !collection_add (collection, key, value))
    return FALSE;
  g_free (collection->last);
  collection->last = g_steal_pointer (&listed);
  return collection->size <= CS_DATABASE_CALLS_REPLY_MAX;
}

void
cs_database_calls_list (CsDatabaseCalls *self,
                        CsRequest       *request)
{
  g_autofree char *below = NULL;
  Collection collection;
  const char *key;

  g_variant_get_child (request->parameters, 0, "&s", &key);
  if (!check_top (request, key))
    return;
  collection_init (&collection, self, key);
  g_variant_lookup (request->options, "recursive", "b", &collection.is_recursive);
  g_variant_lookup (request->options, "values", "b", &collection.has_values);
  below = g_strconcat (collection.top, "/", NULL);
  cs_tree_visit (cs_database_get_tree (self->database), below, list_key, &collection);
  g_free (collection.last);
  if (collection.size > CS_DATABASE_CALLS_REPLY_MAX)
    collection_refuse (&collection, request);
  else
    cs_request_return (request, g_variant_new ("(asa{sv}t)", &collection.keys, &collection.values, cs_database_get_revision (self->database)));
}

static gboolean
snapshot_key (const char *key,
              GVariant   *value,
              guint64     revision,
              gpointer    user_data)
{
  Collection *collection = user_data;

  return !cs_object_key_is_below (key, collection->top) || collection_add (collection, key, value);
}

void
cs_database_calls_snapshot (CsDatabaseCalls *self,
                            CsRequest       *request)
{
  const char *key = "/";
  Collection collection;

  g_variant_lookup (request->options, "key", "&s", &key);
  if (!check_top (request, key))
    return;
  collection_init (&collection, self, key);
  cs_tree_visit (cs_database_get_tree (self->database), collection.top, snapshot_key, &collection);
  if (collection.size > CS_DATABASE_CALLS_REPLY_MAX)
    {
      collection_refuse (&collection, request);
      return;
    }
  g_variant_builder_clear (&collection.keys);
  cs_request_return (request, g_variant_new ("(a{sv}t)", &collection.values, cs_database_get_revision (self->database)));
}

/* As a linearizable read it comes when all that was done is in force here. */
void
cs_database_calls_flush (CsDatabaseCalls *self,
                         CsRequest       *request)
{
  cs_request_return (request, g_variant_new ("(t)", cs_database_get_revision (self->database)));
}

static void
changes_cb (GObject      *source,
            GAsyncResult *result,
            gpointer      user_data)
{
  CsDatabaseCall *call = user_data;
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) changes = cs_database_changes_since_finish (CS_DATABASE (source), result, &error);

  if (changes == NULL)
    cs_request_return_error (call->request, error);
  else
    cs_request_return (call->request, g_variant_new ("(@a(tas))", changes));
  cs_database_call_free (call);
}

void
cs_database_calls_changes (CsDatabaseCalls *self,
                           CsRequest       *request)
{
  const char *key = "/";
  guint64 revision;
  guint limit = 0;

  g_variant_get_child (request->parameters, 0, "t", &revision);
  g_variant_lookup (request->options, "key", "&s", &key);
  g_variant_lookup (request->options, "limit", "u", &limit);
  if (check_top (request, key))
    cs_database_changes_since_async (self->database, revision, g_str_equal (key, "/") ? NULL : key, limit, changes_cb,
                                     cs_database_call_new (self, request));
}

void
cs_database_calls_get_request (CsDatabaseCalls *self,
                               CsRequest       *request)
{
  static const char *const words[] = {
    [CS_REQUEST_STATE_UNKNOWN] = "unknown",
    [CS_REQUEST_STATE_PENDING] = "pending",
    [CS_REQUEST_STATE_COMMITTED] = "committed",
    [CS_REQUEST_STATE_REFUSED] = "refused",
    [CS_REQUEST_STATE_CANCELLED] = "cancelled",
  };
  CsRequestState state;
  const char *request_id;
  guint64 revision;

  g_variant_get_child (request->parameters, 0, "&s", &request_id);
  state = cs_database_get_request (self->database, request_id, &revision);
  cs_request_return (request, g_variant_new ("(st)", words[state], revision));
}
