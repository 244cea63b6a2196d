/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-database-calls-private.h"
#include "cs-kind.h"
#include "cs-limits.h"
#include "cs-object-key.h"
#include "cs-secret.h"
#include "cs-value.h"

/* Changing calls of org.cluster.Database. Applications write what is theirs; cluster objects are changed through themselves. */

/* The keys in all the subtrees that one transaction compares or deletes. Every node visits them in one step. */
#define SUBTREE_KEYS_MAX (2 * CS_LIMIT_APPLICATION_KEYS)

/* How the kinds are written on the bus; the order is that of the enumerations. */
static const char *const change_words[] = { "set", "delete", "delete-tree", NULL };
static const char *const condition_words[] = { "exists", "absent", "equal", "not-equal", "revision", "unchanged-since", NULL };

static gboolean
check_key (const char  *key,
           GError     **error)
{
  if (!cs_tree_key_check (key, error))
    return FALSE;
  if (!cs_object_key_is_core (key))
    return TRUE;
  for (guint i = 0; i < CS_N_OBJECT_KINDS; i++)
    if (cs_kinds[i].top != NULL && cs_object_key_is_below (key, cs_kinds[i].top))
      {
        g_autofree char *instead = g_strconcat (cs_kinds[i].interface, ".SetProperties", NULL);

        g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_CORE_OBJECT,
                     _("%s belongs to a cluster object and cannot be written directly. Use %s or another method of that object"), key, instead);
        return FALSE;
      }
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_CORE_OBJECT,
               _("%s is not an application key. Use a key below /applications/NAME"), key);
  return FALSE;
}

void
cs_database_calls_set (CsDatabaseCalls *self,
                       CsRequest       *request)
{
  g_autoptr(CsTransaction) transaction = cs_transaction_new ();
  g_autoptr(GVariant) value = NULL;
  g_autoptr(GError) error = NULL;
  const char *key;

  if (cs_database_calls_is_known (self, request))
    return;
  g_variant_get (request->parameters, "(&sv)", &key, &value);
  if (!check_key (key, &error) || !cs_value_check (key, value, &error))
    {
      cs_request_return_error (request, error);
      return;
    }
  cs_transaction_set (transaction, key, value);
  cs_database_calls_finish (self, request, g_steal_pointer (&transaction), NULL, FALSE);
}

static gboolean
note_any (const char *key,
          GVariant   *value,
          guint64     revision,
          gpointer    user_data)
{
  *(gboolean *) user_data = TRUE;
  return FALSE;
}

void
cs_database_calls_delete (CsDatabaseCalls *self,
                          CsRequest       *request)
{
  g_autoptr(CsTransaction) transaction = cs_transaction_new ();
  CsTree *tree = cs_database_get_tree (self->database);
  g_autofree char *below = NULL;
  g_autoptr(GError) error = NULL;
  gboolean is_recursive = FALSE, has_below = FALSE, is_there;
  const char *key;

  if (cs_database_calls_is_known (self, request))
    return;
  g_variant_get_child (request->parameters, 0, "&s", &key);
  g_variant_lookup (request->options, "recursive", "b", &is_recursive);
  below = g_strconcat (key, "/", NULL);
  cs_tree_visit (tree, below, note_any, &has_below);
  is_there = cs_tree_lookup (tree, key, NULL) != NULL;
  if (!check_key (key, &error))
    cs_request_return_error (request, error);
  else if (!is_there && !has_below)
    cs_request_return_new_error (request, CLUSTER_ERROR_NOT_FOUND, _("Database key %s does not exist. To list the keys, run: cluster database list"), key);
  else if (has_below && !is_recursive)
    cs_request_return_new_error (request, CLUSTER_ERROR_NOT_EMPTY, _("%s has keys below it. Delete them first, or use --recursive"), key);
  else
    {
      if (is_recursive)
        cs_transaction_delete_tree (transaction, key);
      else
        cs_transaction_delete (transaction, key);
      cs_database_calls_finish (self, request, g_steal_pointer (&transaction), NULL, FALSE);
    }
}

static int
find_word (const char *const *words,
           const char        *word)
{
  for (int i = 0; words[i] != NULL; i++)
    if (g_str_equal (words[i], word))
      return i;
  return -1;
}

static gboolean
read_condition (CsTransaction  *transaction,
                gsize           number,
                const char     *word,
                GVariant       *needs,
                GError        **error)
{
  g_autoptr(GVariant) value = g_variant_lookup_value (needs, "value", NULL);
  int kind = find_word (condition_words, word);
  gboolean wants_value = kind == CS_CONDITION_EQUAL || kind == CS_CONDITION_NOT_EQUAL;
  gboolean wants_revision = kind == CS_CONDITION_REVISION || kind == CS_CONDITION_UNCHANGED_SINCE;
  const char *key = NULL;
  guint64 revision = 0;
  guint count = 1 + wants_value + wants_revision;

  /* A `v` in a dictionary is told from a value sent as it is by nothing: both are taken. */
  if (value != NULL && g_variant_is_of_type (value, G_VARIANT_TYPE_VARIANT))
    {
      g_autoptr(GVariant) box = g_steal_pointer (&value);

      value = g_variant_get_variant (box);
    }
  if (kind < 0 || !g_variant_lookup (needs, "key", "&s", &key) || wants_value != (value != NULL)
      || wants_revision != g_variant_lookup (needs, "revision", "t", &revision) || g_variant_n_children (needs) != count)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                   _("Condition %zu (“%s”) is not valid. “exists” and “absent” take key (s); “equal” and “not-equal” also take value (v); “revision” and “unchanged-since” "
                     "also take revision (t)"), number + 1, word);
      return FALSE;
    }
  if (!cs_tree_key_check (key, error))
    return FALSE;
  cs_transaction_add_condition (transaction, kind, key, value, revision);
  return TRUE;
}

static gboolean
read_change (CsTransaction  *transaction,
             gsize           number,
             const char     *word,
             const char     *key,
             GVariant       *value,
             GError        **error)
{
  switch (find_word (change_words, word))
    {
    case CS_CHANGE_SET:
      if (!check_key (key, error) || !cs_value_check (key, value, error))
        return FALSE;
      cs_transaction_set (transaction, key, value);
      return TRUE;
    case CS_CHANGE_DELETE:
      cs_transaction_delete (transaction, key);
      return check_key (key, error);
    case CS_CHANGE_DELETE_TREE:
      cs_transaction_delete_tree (transaction, key);
      return check_key (key, error);
    default:
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                   _("Change %zu (“%s”) is not valid. Use set, delete or delete-tree"), number + 1, word);
      return FALSE;
    }
}

static gboolean
read_transaction (CsTransaction  *transaction,
                  GVariant       *parameters,
                  GError        **error)
{
  g_autoptr(GVariant) conditions = g_variant_get_child_value (parameters, 0);
  g_autoptr(GVariant) changes = g_variant_get_child_value (parameters, 1);

  for (gsize i = 0; i < g_variant_n_children (conditions); i++)
    {
      g_autoptr(GVariant) needs = NULL;
      const char *word;

      g_variant_get_child (conditions, i, "(&s@a{sv})", &word, &needs);
      if (!read_condition (transaction, i, word, needs, error))
        return FALSE;
    }
  for (gsize i = 0; i < g_variant_n_children (changes); i++)
    {
      g_autoptr(GVariant) value = NULL;
      const char *word, *key;

      g_variant_get_child (changes, i, "(&s&sv)", &word, &key, &value);
      if (!read_change (transaction, i, word, key, value, error))
        return FALSE;
    }
  return TRUE;
}

/* The outcome of a comparison would let the caller test guesses of a value that it may not read. */
static gboolean
check_comparisons (CsDatabaseCalls  *self,
                   CsTransaction    *transaction,
                   GError          **error)
{
  CsTree *tree = cs_database_get_tree (self->database);

  for (guint i = 0; i < transaction->conditions->len; i++)
    {
      CsCondition *condition = transaction->conditions->pdata[i];
      GVariant *value = cs_tree_lookup (tree, condition->key, NULL);
      g_autoptr(GVariant) shown = NULL;

      if (condition->value == NULL || value == NULL || !cs_object_key_is_core (condition->key))
        continue;
      shown = cs_secret_show (tree, condition->key, value, FALSE);
      if (shown != NULL && g_variant_equal (shown, value) && cs_database_calls_is_visible (self, condition->key))
        continue;
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_AUTHORIZED,
                   _("%s contains a secret and cannot be compared. Use a condition on its revision"), condition->key);
      return FALSE;
    }
  return TRUE;
}

static gboolean
count_down (const char *key,
            GVariant   *value,
            guint64     revision,
            gpointer    user_data)
{
  return --*(int *) user_data >= 0;
}

static gboolean
check_subtrees (CsDatabaseCalls  *self,
                CsTransaction    *transaction,
                GError          **error)
{
  CsTree *tree = cs_database_get_tree (self->database);
  int left = SUBTREE_KEYS_MAX;

  for (guint i = 0; i < transaction->conditions->len && left >= 0; i++)
    {
      CsCondition *condition = transaction->conditions->pdata[i];

      if (condition->kind == CS_CONDITION_UNCHANGED_SINCE)
        cs_tree_visit (tree, condition->key, count_down, &left);
    }
  for (guint i = 0; i < transaction->changes->len && left >= 0; i++)
    {
      CsChange *change = transaction->changes->pdata[i];
      g_autofree char *below = change->kind == CS_CHANGE_DELETE_TREE ? g_strconcat (change->key, "/", NULL) : NULL;

      if (below != NULL)
        cs_tree_visit (tree, below, count_down, &left);
    }
  if (left < 0)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                 _("The subtrees of this transaction have more than %d keys in all, which is the limit. Name each subtree once"),
                 SUBTREE_KEYS_MAX);
  return left >= 0;
}

void
cs_database_calls_transact (CsDatabaseCalls *self,
                            CsRequest       *request)
{
  g_autoptr(CsTransaction) transaction = cs_transaction_new ();
  g_autoptr(GError) error = NULL;

  if (cs_database_calls_is_known (self, request))
    return;
  if (!read_transaction (transaction, request->parameters, &error) || !check_comparisons (self, transaction, &error)
      || !check_subtrees (self, transaction, &error))
    cs_request_return_error (request, error);
  else if (transaction->changes->len == 0 && transaction->conditions->len == 0)
    cs_request_return_new_error (request, CLUSTER_ERROR_INVALID_ARGUMENT, _("The transaction is empty. Give at least one condition or change"));
  else
    cs_database_calls_finish (self, request, g_steal_pointer (&transaction), NULL, FALSE);
}

static void
cancelled_cb (guint64       index,
              const GError *error,
              gpointer      user_data)
{
  CsDatabaseCall *call = user_data;

  if (error != NULL)
    cs_request_return_error (call->request, error);
  else
    cs_request_return_changed (call->request, NULL, index, NULL);
  cs_database_call_free (call);
}

void
cs_database_calls_cancel (CsDatabaseCalls *self,
                          CsRequest       *request)
{
  g_autoptr(CsTransaction) nothing = cs_transaction_new ();
  const char *request_id;

  g_variant_get_child (request->parameters, 0, "&s", &request_id);
  if (request->plan)
    cs_database_calls_finish (self, request, g_steal_pointer (&nothing), NULL, FALSE);
  else
    cs_database_cancel_request (self->database, request_id, request->timeout_ms, cancelled_cb, cs_database_call_new (self, request));
}
