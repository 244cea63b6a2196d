/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-transaction.h"

static void
change_free (gpointer data)
{
  CsChange *change = data;

  g_free (change->key);
  g_clear_pointer (&change->value, g_variant_unref);
  g_free (change);
}

static void
condition_free (gpointer data)
{
  CsCondition *condition = data;

  g_free (condition->key);
  g_clear_pointer (&condition->value, g_variant_unref);
  g_free (condition);
}

/**
 * cs_transaction_new:
 *
 * Returns: (transfer full): a transaction without changes
 */
CsTransaction *
cs_transaction_new (void)
{
  CsTransaction *self = g_new0 (CsTransaction, 1);

  self->changes = g_ptr_array_new_with_free_func (change_free);
  self->conditions = g_ptr_array_new_with_free_func (condition_free);
  self->events = g_ptr_array_new_with_free_func ((GDestroyNotify) g_variant_unref);
  return self;
}

/**
 * cs_transaction_free:
 * @self: (transfer full): a transaction
 *
 * Frees @self.
 */
void
cs_transaction_free (CsTransaction *self)
{
  g_ptr_array_unref (self->changes);
  g_ptr_array_unref (self->conditions);
  g_ptr_array_unref (self->events);
  g_free (self->author);
  g_free (self->host);
  g_free (self->reason);
  g_free (self->request_id);
  g_free (self->summary);
  g_free (self);
}

static void
add_change (CsTransaction *self,
            CsChangeKind   kind,
            const char    *key,
            GVariant      *value)
{
  CsChange *change = g_new0 (CsChange, 1);

  change->kind = kind;
  change->key = g_strdup (key);
  change->value = value != NULL ? g_variant_ref_sink (value) : NULL;
  g_ptr_array_add (self->changes, change);
}

/**
 * cs_transaction_set:
 * @self: a transaction
 * @key: where
 * @value: what; a floating reference is taken over
 *
 * Adds: write a value.
 */
void
cs_transaction_set (CsTransaction *self,
                    const char    *key,
                    GVariant      *value)
{
  add_change (self, CS_CHANGE_SET, key, value);
}

/**
 * cs_transaction_delete:
 * @self: a transaction
 * @key: where
 *
 * Adds: remove a key.
 */
void
cs_transaction_delete (CsTransaction *self,
                       const char    *key)
{
  add_change (self, CS_CHANGE_DELETE, key, NULL);
}

/**
 * cs_transaction_delete_tree:
 * @self: a transaction
 * @key: where
 *
 * Adds: remove a key and all below it.
 */
void
cs_transaction_delete_tree (CsTransaction *self,
                            const char    *key)
{
  add_change (self, CS_CHANGE_DELETE_TREE, key, NULL);
}

/**
 * cs_transaction_add_condition:
 * @self: a transaction
 * @kind: what must hold
 * @key: where
 * @value: (nullable): for equal and not-equal; a floating reference is taken over
 * @revision: for revision and unchanged-since
 *
 * Adds a condition.
 */
void
cs_transaction_add_condition (CsTransaction   *self,
                              CsConditionKind  kind,
                              const char      *key,
                              GVariant        *value,
                              guint64          revision)
{
  CsCondition *condition = g_new0 (CsCondition, 1);

  condition->kind = kind;
  condition->key = g_strdup (key);
  condition->value = value != NULL ? g_variant_ref_sink (value) : NULL;
  condition->revision = revision;
  g_ptr_array_add (self->conditions, condition);
}

/**
 * cs_transaction_add_event:
 * @self: a transaction
 * @event: see cs_event_new(); a floating reference is taken over
 *
 * Adds a record of what happened or was decided.
 */
void
cs_transaction_add_event (CsTransaction *self,
                          GVariant      *event)
{
  g_ptr_array_add (self->events, g_variant_ref_sink (event));
}

/**
 * cs_transaction_is_empty:
 * @self: a transaction
 *
 * Returns: whether it would change nothing and record nothing
 */
gboolean
cs_transaction_is_empty (CsTransaction *self)
{
  return self->changes->len == 0 && self->events->len == 0;
}

/**
 * cs_transaction_to_variant:
 * @self: a transaction
 *
 * Returns: (transfer floating): the payload of a log entry, of type %CS_TRANSACTION_TYPE
 */
GVariant *
cs_transaction_to_variant (CsTransaction *self)
{
  GVariantBuilder changes, conditions, events;

  g_variant_builder_init (&changes, G_VARIANT_TYPE ("a(usmv)"));
  for (guint i = 0; i < self->changes->len; i++)
    {
      CsChange *change = self->changes->pdata[i];

      g_variant_builder_add (&changes, "(us@mv)", change->kind, change->key,
                             g_variant_new_maybe (G_VARIANT_TYPE_VARIANT, change->value != NULL ? g_variant_new_variant (change->value) : NULL));
    }
  g_variant_builder_init (&conditions, G_VARIANT_TYPE ("a(usmvt)"));
  for (guint i = 0; i < self->conditions->len; i++)
    {
      CsCondition *condition = self->conditions->pdata[i];

      g_variant_builder_add (&conditions, "(us@mvt)", condition->kind, condition->key,
                             g_variant_new_maybe (G_VARIANT_TYPE_VARIANT, condition->value != NULL ? g_variant_new_variant (condition->value) : NULL),
                             condition->revision);
    }
  g_variant_builder_init (&events, G_VARIANT_TYPE ("aa{sv}"));
  for (guint i = 0; i < self->events->len; i++)
    g_variant_builder_add_value (&events, self->events->pdata[i]);
  return g_variant_new ("(a(usmv)a(usmvt)aa{sv}msmsmsmsms)", &changes, &conditions, &events,
                        self->author, self->host, self->reason, self->request_id, self->summary);
}

static char *
read_text (GVariant *payload,
           guint     child)
{
  g_autoptr(GVariant) maybe = g_variant_get_child_value (payload, child);
  g_autoptr(GVariant) text = g_variant_get_maybe (maybe);

  return text != NULL ? g_variant_dup_string (text, NULL) : NULL;
}

static gboolean
read_changes (CsTransaction  *self,
              GVariant       *payload,
              GError        **error)
{
  g_autoptr(GVariant) changes = g_variant_get_child_value (payload, 0);

  for (gsize i = 0; i < g_variant_n_children (changes); i++)
    {
      g_autoptr(GVariant) value = NULL;
      const char *key;
      guint kind;

      g_variant_get_child (changes, i, "(u&smv)", &kind, &key, &value);
      if (kind > CS_CHANGE_DELETE_TREE || (kind == CS_CHANGE_SET) != (value != NULL))
        {
          g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INCOMPATIBLE, _("Change %zu in a log entry has unknown kind %u"), i, kind);
          return FALSE;
        }
      if (!cs_tree_key_check (key, error))
        return FALSE;
      add_change (self, kind, key, value);
    }
  return TRUE;
}

static gboolean
read_conditions (CsTransaction  *self,
                 GVariant       *payload,
                 GError        **error)
{
  g_autoptr(GVariant) conditions = g_variant_get_child_value (payload, 1);

  for (gsize i = 0; i < g_variant_n_children (conditions); i++)
    {
      g_autoptr(GVariant) value = NULL;
      const char *key;
      guint kind;
      guint64 revision;

      g_variant_get_child (conditions, i, "(u&smvt)", &kind, &key, &value, &revision);
      if (kind > CS_CONDITION_UNCHANGED_SINCE || ((kind == CS_CONDITION_EQUAL || kind == CS_CONDITION_NOT_EQUAL) != (value != NULL)))
        {
          g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INCOMPATIBLE, _("Condition %zu in a log entry has unknown kind %u"), i, kind);
          return FALSE;
        }
      if (!cs_tree_key_check (key, error))
        return FALSE;
      cs_transaction_add_condition (self, kind, key, value, revision);
    }
  return TRUE;
}

/**
 * cs_transaction_from_variant:
 * @payload: of type %CS_TRANSACTION_TYPE, in normal form
 * @error: %CLUSTER_ERROR_INCOMPATIBLE or %CLUSTER_ERROR_INVALID_NAME
 *
 * Returns: (transfer full): the transaction, or %NULL
 */
CsTransaction *
cs_transaction_from_variant (GVariant  *payload,
                             GError   **error)
{
  g_autoptr(CsTransaction) self = cs_transaction_new ();
  g_autoptr(GVariant) events = NULL;

  if (!g_variant_is_of_type (payload, G_VARIANT_TYPE (CS_TRANSACTION_TYPE)))
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INCOMPATIBLE, _("A log entry has type %s instead of %s"), g_variant_get_type_string (payload),
                   CS_TRANSACTION_TYPE);
      return NULL;
    }
  if (!read_changes (self, payload, error) || !read_conditions (self, payload, error))
    return NULL;
  events = g_variant_get_child_value (payload, 2);
  for (gsize i = 0; i < g_variant_n_children (events); i++)
    g_ptr_array_add (self->events, g_variant_get_child_value (events, i));
  self->author = read_text (payload, 3);
  self->host = read_text (payload, 4);
  self->reason = read_text (payload, 5);
  self->request_id = read_text (payload, 6);
  self->summary = read_text (payload, 7);
  return g_steal_pointer (&self);
}
