/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include "cluster-transaction-private.h"

/**
 * ClusterTransaction:
 *
 * A set of changes to the cluster database that are made atomically, and the conditions for making them.
 *
 * Add conditions and changes, then pass the transaction to [method@Cluster.Database.transact_async]. It can be
 * reused.
 */
struct _ClusterTransaction
{
  GObject parent_instance;

  GPtrArray *conditions;   /* (owned) (element-type GVariant): (sa{sv}) */
  GPtrArray *changes;      /* (owned) (element-type GVariant): (ssv) */
};

G_DEFINE_FINAL_TYPE (ClusterTransaction, cluster_transaction, G_TYPE_OBJECT)

static void
cluster_transaction_finalize (GObject *object)
{
  ClusterTransaction *self = CLUSTER_TRANSACTION (object);

  g_ptr_array_unref (self->conditions);
  g_ptr_array_unref (self->changes);
  G_OBJECT_CLASS (cluster_transaction_parent_class)->finalize (object);
}

static void
cluster_transaction_class_init (ClusterTransactionClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = cluster_transaction_finalize;
}

static void
cluster_transaction_init (ClusterTransaction *self)
{
  self->conditions = g_ptr_array_new_with_free_func ((GDestroyNotify) g_variant_unref);
  self->changes = g_ptr_array_new_with_free_func ((GDestroyNotify) g_variant_unref);
}

/*
 * cluster_transaction_build:
 *
 * Returns: (transfer floating): (a(sa{sv})a(ssv)), the arguments of Transact
 */
GVariant *
cluster_transaction_build (ClusterTransaction *self)
{
  return g_variant_new ("(@a(sa{sv})@a(ssv))",
                        g_variant_new_array (G_VARIANT_TYPE ("(sa{sv})"), (GVariant **) self->conditions->pdata, self->conditions->len),
                        g_variant_new_array (G_VARIANT_TYPE ("(ssv)"), (GVariant **) self->changes->pdata, self->changes->len));
}

/* @field: (nullable): what else the condition needs beside the key */
static void
add_condition (ClusterTransaction *self,
               const char         *kind,
               const char         *key,
               const char         *field,
               GVariant           *value)
{
  GVariantDict needs;

  g_variant_dict_init (&needs, NULL);
  g_variant_dict_insert (&needs, "key", "s", key);
  if (field != NULL)
    g_variant_dict_insert_value (&needs, field, value);
  g_ptr_array_add (self->conditions, g_variant_ref_sink (g_variant_new ("(s@a{sv})", kind, g_variant_dict_end (&needs))));
}

static void
add_change (ClusterTransaction *self,
            const char         *kind,
            const char         *key,
            GVariant           *value)
{
  g_ptr_array_add (self->changes, g_variant_ref_sink (g_variant_new ("(ssv)", kind, key, value)));
}

/**
 * cluster_transaction_new:
 *
 * Creates an empty transaction.
 *
 * Returns: (transfer full): the transaction
 */
ClusterTransaction *
cluster_transaction_new (void)
{
  return g_object_new (CLUSTER_TYPE_TRANSACTION, NULL);
}

/**
 * cluster_transaction_require_exists:
 * @self: a transaction
 * @key: a key
 *
 * Adds the condition that the key has a value.
 */
void
cluster_transaction_require_exists (ClusterTransaction *self,
                                    const char         *key)
{
  g_return_if_fail (CLUSTER_IS_TRANSACTION (self));
  g_return_if_fail (key != NULL);
  add_condition (self, "exists", key, NULL, NULL);
}

/**
 * cluster_transaction_require_absent:
 * @self: a transaction
 * @key: a key
 *
 * Adds the condition that the key has no value.
 */
void
cluster_transaction_require_absent (ClusterTransaction *self,
                                    const char         *key)
{
  g_return_if_fail (CLUSTER_IS_TRANSACTION (self));
  g_return_if_fail (key != NULL);
  add_condition (self, "absent", key, NULL, NULL);
}

/**
 * cluster_transaction_require_equal:
 * @self: a transaction
 * @key: a key
 * @value: a value; consumed if it is floating
 *
 * Adds the condition that the key has this value and type.
 */
void
cluster_transaction_require_equal (ClusterTransaction *self,
                                   const char         *key,
                                   GVariant           *value)
{
  g_return_if_fail (CLUSTER_IS_TRANSACTION (self));
  g_return_if_fail (key != NULL);
  add_condition (self, "equal", key, "value", value);
}

/**
 * cluster_transaction_require_not_equal:
 * @self: a transaction
 * @key: a key
 * @value: a value; consumed if it is floating
 *
 * Adds the condition that the key has a different value, or none.
 */
void
cluster_transaction_require_not_equal (ClusterTransaction *self,
                                       const char         *key,
                                       GVariant           *value)
{
  g_return_if_fail (CLUSTER_IS_TRANSACTION (self));
  g_return_if_fail (key != NULL);
  add_condition (self, "not-equal", key, "value", value);
}

/**
 * cluster_transaction_require_revision:
 * @self: a transaction
 * @key: a key
 * @revision: a revision of the cluster database
 *
 * Adds the condition that the key was last changed in this revision.
 */
void
cluster_transaction_require_revision (ClusterTransaction *self,
                                      const char         *key,
                                      guint64             revision)
{
  g_return_if_fail (CLUSTER_IS_TRANSACTION (self));
  g_return_if_fail (key != NULL);
  add_condition (self, "revision", key, "revision", g_variant_new_uint64 (revision));
}

/**
 * cluster_transaction_require_unchanged_since:
 * @self: a transaction
 * @key: a key
 * @revision: a revision of the cluster database
 *
 * Adds the condition that neither the key nor a descendant was changed after this revision.
 */
void
cluster_transaction_require_unchanged_since (ClusterTransaction *self,
                                             const char         *key,
                                             guint64             revision)
{
  g_return_if_fail (CLUSTER_IS_TRANSACTION (self));
  g_return_if_fail (key != NULL);
  add_condition (self, "unchanged-since", key, "revision", g_variant_new_uint64 (revision));
}

/**
 * cluster_transaction_set:
 * @self: a transaction
 * @key: a key
 * @value: a value; consumed if it is floating
 *
 * Adds a change that sets the value of the key.
 */
void
cluster_transaction_set (ClusterTransaction *self,
                         const char         *key,
                         GVariant           *value)
{
  g_return_if_fail (CLUSTER_IS_TRANSACTION (self));
  g_return_if_fail (key != NULL);
  add_change (self, "set", key, value);
}

/**
 * cluster_transaction_delete:
 * @self: a transaction
 * @key: a key
 *
 * Adds a change that deletes the value of the key.
 */
void
cluster_transaction_delete (ClusterTransaction *self,
                            const char         *key)
{
  g_return_if_fail (CLUSTER_IS_TRANSACTION (self));
  g_return_if_fail (key != NULL);
  add_change (self, "delete", key, g_variant_new_boolean (FALSE));
}

/**
 * cluster_transaction_delete_tree:
 * @self: a transaction
 * @key: a key
 *
 * Adds a change that deletes the key and all its descendants.
 */
void
cluster_transaction_delete_tree (ClusterTransaction *self,
                                 const char         *key)
{
  g_return_if_fail (CLUSTER_IS_TRANSACTION (self));
  g_return_if_fail (key != NULL);
  add_change (self, "delete-tree", key, g_variant_new_boolean (FALSE));
}
