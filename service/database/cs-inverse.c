/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <inttypes.h>
#include <string.h>

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-inverse.h"
#include "cs-key.h"
#include "cs-runtime.h"

/* Named in an error; more would not help. */
#define NAMED_KEYS_MAX 8

/* What a revision made of a key, over all its changes to it. */
typedef struct
{
  GVariant *before;
  GVariant *after;
  gboolean is_interrupted; /* another revision changed the key between two of those that are undone */
} NetChange;

static void
net_change_free (gpointer data)
{
  NetChange *change = data;

  g_clear_pointer (&change->before, g_variant_unref);
  g_clear_pointer (&change->after, g_variant_unref);
  g_free (change);
}

static int
compare_keys (gconstpointer a,
              gconstpointer b,
              gpointer      user_data)
{
  return strcmp (a, b);
}

static GTree *
get_net_changes (GVariant *difference)
{
  GTree *changes = g_tree_new_full (compare_keys, NULL, g_free, net_change_free);

  for (gsize i = 0; i < g_variant_n_children (difference); i++)
    {
      g_autoptr(GVariant) before = NULL;
      g_autoptr(GVariant) after = NULL;
      NetChange *change;
      const char *key;

      g_variant_get_child (difference, i, "(&smvmv)", &key, &before, &after);
      change = g_tree_lookup (changes, key);
      if (change == NULL)
        {
          change = g_new0 (NetChange, 1);
          change->before = g_steal_pointer (&before);
          g_tree_insert (changes, g_strdup (key), change);
        }
      else if (before != NULL && change->after != NULL ? !g_variant_equal (before, change->after) : before != change->after)
        change->is_interrupted = TRUE;
      g_clear_pointer (&change->after, g_variant_unref);
      change->after = g_steal_pointer (&after);
    }
  return changes;
}

/* `Priority of “SQL”` for /groups/ID/Priority; the key itself where it belongs to nothing that has a name. */
static char *
describe_key (CsTree     *tree,
              const char *key)
{
  const char *id = strchr (key + 1, '/'), *end = id != NULL ? strchr (id + 1, '/') : NULL;
  g_autofree char *name_key = end != NULL ? g_strdup_printf ("%.*s/Name", (int) (end - key), key) : NULL;
  GVariant *name = name_key != NULL ? cs_tree_lookup (tree, name_key, NULL) : NULL;

  if (name == NULL || !g_variant_is_of_type (name, G_VARIANT_TYPE_STRING))
    return g_strdup (key);
  /* Translators: a property and an object: “Priority of “SQL”” */
  return g_strdup_printf (_("%s of “%s”"), strrchr (key, '/') + 1, g_variant_get_string (name, NULL));
}

static void
note_conflict (GString    *conflicts,
               guint      *count,
               CsTree     *tree,
               const char *key)
{
  g_autofree char *described = describe_key (tree, key);

  if (*count < NAMED_KEYS_MAX)
    g_string_append_printf (conflicts, "%s%s", *count > 0 ? ", " : "", described);
  else if (*count == NAMED_KEYS_MAX)
    g_string_append (conflicts, ", …");
  ++*count;
}

/* Where a group or resource is taken away again, whether it was to run meanwhile is nothing that others built on. */
static gboolean
is_wish_of_new (GTree      *changes,
                const char *key)
{
  const char *name = strrchr (key, '/') + 1;
  g_autofree char *name_key = g_strdup_printf ("%.*sName", (int) (name - key), key);
  const NetChange *made = g_tree_lookup (changes, name_key);

  return (g_str_equal (name, "PersistentState") || g_str_equal (name, "OfflineUntil")) && made != NULL && made->before == NULL;
}

/* The service rewrites `Revised` of an object that exists, for example when a node rejoins. It is no setting. */
static gboolean
is_revision_mark (const char *key,
                  GVariant   *present)
{
  return present != NULL && g_str_has_suffix (key, "/Revised") && cs_key_is_internal (key);
}

/**
 * cs_inverse_of_difference:
 * @tree: the tree as it is
 * @revision: the revision to undo
 * @difference: a(smvmv): what it did
 * @error: %CLUSTER_ERROR_CONFLICT: something was changed again since; the message names the keys
 *
 * Makes the inverse of a revision. Its conditions say that nothing touches its keys before it is applied, either.
 *
 * Returns: (transfer full): a transaction, or %NULL
 */
CsTransaction *
cs_inverse_of_difference (CsTree    *tree,
                          guint64    revision,
                          GVariant  *difference,
                          GError   **error)
{
  g_autoptr(CsTransaction) transaction = cs_transaction_new ();
  g_autoptr(GTree) changes = get_net_changes (difference);
  g_autoptr(GString) conflicts = g_string_new (NULL);
  guint count = 0;

  for (GTreeNode *node = g_tree_node_first (changes); node != NULL; node = g_tree_node_next (node))
    {
      const char *key = g_tree_node_key (node);
      NetChange *change = g_tree_node_value (node);
      guint64 written = 0;
      GVariant *present = cs_tree_lookup (tree, key, &written);

      /* Later changes that were undone themselves leave the value as it was. Who runs what now goes on changing: see cs_runtime_keep(). */
      if (!cs_runtime_is_key (key) && !is_revision_mark (key, present) && !is_wish_of_new (changes, key))
        {
          if (change->is_interrupted || (change->after != NULL ? present == NULL || !g_variant_equal (present, change->after) : present != NULL))
            note_conflict (conflicts, &count, tree, key);
          cs_transaction_add_condition (transaction, CS_CONDITION_REVISION, key, NULL, present != NULL ? written : 0);
        }
      if (change->before != NULL)
        cs_transaction_set (transaction, key, change->before);
      else if (change->after != NULL)
        cs_transaction_delete (transaction, key);
    }
  if (count == 0)
    return g_steal_pointer (&transaction);
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_CONFLICT,
               _("Revision %" PRIu64 " cannot be undone because later revisions changed %s. Undo the later revisions first, or change the values manually"),
               revision, conflicts->str);
  return NULL;
}

typedef struct
{
  CsTree *other;
  CsTransaction *transaction;
} Comparison;

static gboolean
delete_absent (const char *key,
               GVariant   *value,
               guint64     revision,
               gpointer    user_data)
{
  Comparison *comparison = user_data;

  if (cs_tree_lookup (comparison->other, key, NULL) == NULL)
    cs_transaction_delete (comparison->transaction, key);
  return TRUE;
}

static gboolean
set_different (const char *key,
               GVariant   *value,
               guint64     revision,
               gpointer    user_data)
{
  Comparison *comparison = user_data;
  GVariant *present = cs_tree_lookup (comparison->other, key, NULL);

  if (present == NULL || !g_variant_equal (present, value))
    cs_transaction_set (comparison->transaction, key, value);
  return TRUE;
}

/**
 * cs_inverse_to_tree:
 * @tree: the tree as it is
 * @wanted: the tree as it should be
 *
 * Returns: (transfer full): the transaction that makes the one equal to the other; empty when they are
 */
CsTransaction *
cs_inverse_to_tree (CsTree *tree,
                    CsTree *wanted)
{
  CsTransaction *transaction = cs_transaction_new ();
  Comparison gone = { wanted, transaction };
  Comparison different = { tree, transaction };

  cs_tree_visit (tree, "", delete_absent, &gone);
  cs_tree_visit (wanted, "", set_different, &different);
  return transaction;
}
