/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-tree.h"
#include "cs-usage.h"

struct _CsTree
{
  GTree *entries; /* key -> CsTreeEntry */
  CsUsage usage;
};

typedef struct
{
  GVariant *value;
  guint64 revision;
} CsTreeEntry;

static void
entry_free (gpointer data)
{
  CsTreeEntry *entry = data;

  g_variant_unref (entry->value);
  g_free (entry);
}

static int
compare_keys (gconstpointer a,
              gconstpointer b,
              gpointer      user_data)
{
  return strcmp (a, b);
}

/**
 * cs_tree_new:
 *
 * Returns: (transfer full): an empty tree
 */
CsTree *
cs_tree_new (void)
{
  CsTree *self = g_new0 (CsTree, 1);

  self->entries = g_tree_new_full (compare_keys, NULL, g_free, entry_free);
  return self;
}

/**
 * cs_tree_free:
 * @self: (transfer full): a tree
 *
 * Frees @self.
 */
void
cs_tree_free (CsTree *self)
{
  g_tree_unref (self->entries);
  g_free (self);
}

/**
 * cs_tree_lookup:
 * @self: a tree
 * @key: a key
 * @revision: (out) (optional): index of the log entry that wrote the value, 0 when there is none
 *
 * Returns: (transfer none) (nullable): the value
 */
GVariant *
cs_tree_lookup (CsTree     *self,
                const char *key,
                guint64    *revision)
{
  CsTreeEntry *entry = g_tree_lookup (self->entries, key);

  if (revision != NULL)
    *revision = entry != NULL ? entry->revision : 0;
  return entry != NULL ? entry->value : NULL;
}

/**
 * cs_tree_set:
 * @self: a tree
 * @key: a key that passed cs_tree_key_check()
 * @value: its value; a floating reference is taken over
 * @revision: index of the log entry that writes it
 *
 * Sets a value.
 */
void
cs_tree_set (CsTree     *self,
             const char *key,
             GVariant   *value,
             guint64     revision)
{
  CsTreeEntry *entry = g_new0 (CsTreeEntry, 1);

  entry->value = g_variant_ref_sink (value);
  entry->revision = revision;
  cs_usage_replace (&self->usage, key, cs_tree_lookup (self, key, NULL), value);
  g_tree_insert (self->entries, g_strdup (key), entry);
}

/**
 * cs_tree_remove:
 * @self: a tree
 * @key: a key
 *
 * Returns: whether there was a value
 */
gboolean
cs_tree_remove (CsTree     *self,
                const char *key)
{
  cs_usage_replace (&self->usage, key, cs_tree_lookup (self, key, NULL), NULL);
  return g_tree_remove (self->entries, key);
}

/**
 * cs_tree_visit:
 * @self: a tree
 * @prefix: keys that begin with these bytes; `/groups/` for all below `/groups`, "" for all
 * @visitor: (scope call): called for each in order; must not change the tree
 * @user_data: for @visitor
 *
 * Goes through a part of the tree.
 */
void
cs_tree_visit (CsTree        *self,
               const char    *prefix,
               CsTreeVisitor  visitor,
               gpointer       user_data)
{
  GTreeNode *node = g_tree_lower_bound (self->entries, prefix);

  for (; node != NULL; node = g_tree_node_next (node))
    {
      const char *key = g_tree_node_key (node);
      CsTreeEntry *entry = g_tree_node_value (node);

      if (!g_str_has_prefix (key, prefix) || !visitor (key, entry->value, entry->revision, user_data))
        return;
    }
}

/**
 * cs_tree_get_size:
 * @self: a tree
 *
 * Returns: the number of keys
 */
guint
cs_tree_get_size (CsTree *self)
{
  return g_tree_nnodes (self->entries);
}

/**
 * cs_tree_get_usage:
 * @self: a tree
 *
 * Returns: (transfer none): how much of the limits on stored data it uses
 */
const CsUsage *
cs_tree_get_usage (CsTree *self)
{
  return &self->usage;
}

/**
 * cs_tree_key_check:
 * @key: a key
 * @error: %CLUSTER_ERROR_INVALID_NAME
 *
 * Returns: whether @key may be a key of the tree
 */
gboolean
cs_tree_key_check (const char  *key,
                   GError     **error)
{
  gsize length = strlen (key);
  guint depth = 0;

  for (gsize i = 0; i < length; i++)
    {
      if (key[i] == '/')
        depth++;
      if ((guchar) key[i] < 0x20 || key[i] == 0x7f || (key[i] == '/' && (key[i + 1] == '/' || key[i + 1] == '\0')))
        {
          g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_NAME,
                       _("The database key has an empty component or a control character at byte %zu. Use the form /name/name"), i);
          return FALSE;
        }
    }
  if (length < 2 || key[0] != '/' || length > CS_TREE_KEY_MAX || depth > CS_TREE_DEPTH_MAX || !g_utf8_validate (key, length, NULL))
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_NAME,
                   _("A database key must start with “/”, be valid UTF-8, and have at most %d bytes and %d components. This key has %zu bytes and %u components"),
                   CS_TREE_KEY_MAX, CS_TREE_DEPTH_MAX, length, depth);
      return FALSE;
    }
  return TRUE;
}

static gboolean
copy_key (const char *key,
          GVariant   *value,
          guint64     revision,
          gpointer    user_data)
{
  cs_tree_set (user_data, key, value, revision);
  return TRUE;
}

/**
 * cs_tree_copy:
 * @self: a tree
 *
 * Returns: (transfer full): a tree with the same keys, values and revisions
 */
CsTree *
cs_tree_copy (CsTree *self)
{
  CsTree *copy = cs_tree_new ();

  cs_tree_visit (self, "", copy_key, copy);
  return copy;
}
