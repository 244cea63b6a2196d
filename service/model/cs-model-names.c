/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-model-private.h"

/* Finds objects by name. Names keep the spelling they were given, and are found in any Unicode normal form. */

/* The key of the exact spelling comes first, because a database of release 0.1 can hold two forms of one name. */
static char *
make_key (CsObjectKind kind, const char *name, gboolean is_exact)
{
  g_autofree char *composed = is_exact ? NULL : g_utf8_normalize (name, -1, G_NORMALIZE_NFC);

  return g_strdup_printf ("%u%c%s", kind, is_exact ? '/' : '~', composed != NULL ? composed : name);
}

void
cs_model_index_name (CsModel *self, CsObjectKind kind, const char *id)
{
  const char *name = cs_model_get_name (self, kind, id);

  g_hash_table_insert (self->names, make_key (kind, name, TRUE), g_strdup (id));
  if (!g_str_is_ascii (name))
    g_hash_table_insert (self->names, make_key (kind, name, FALSE), g_strdup (id));
}

void
cs_model_forget_name (CsModel *self, CsObjectKind kind, const char *id)
{
  const char *name = cs_model_get_name (self, kind, id);

  for (guint is_exact = g_str_is_ascii (name); is_exact <= 1; is_exact++)
    {
      g_autofree char *key = make_key (kind, name, is_exact != 0);

      if (g_strcmp0 (g_hash_table_lookup (self->names, key), id) == 0)
        g_hash_table_remove (self->names, key);
    }
}

/**
 * cs_model_find:
 * @self: the model
 * @kind: node, group, resource, resource type, fence device, network, network interface or job
 * @name: a name or an id; letter case counts, the Unicode normal form does not
 *
 * Returns: (transfer full) (nullable): the object's id
 */
char *
cs_model_find (CsModel *self, CsObjectKind kind, const char *name)
{
  GHashTable *table = cs_model_get_objects (self, kind);
  g_autofree char *key = make_key (kind, name, TRUE);
  const char *id = g_hash_table_lookup (self->names, key);

  if (id == NULL && !g_str_is_ascii (name))
    {
      g_autofree char *composed = make_key (kind, name, FALSE);

      id = g_hash_table_lookup (self->names, composed);
    }
  if (id != NULL)
    return g_strdup (id);
  return table != NULL && g_hash_table_contains (table, name) ? g_strdup (name) : NULL;
}
