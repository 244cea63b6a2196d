/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-engine-state.h"
#include "cs-kind.h"
#include "cs-object-keys.h"

/* The database keys of objects' properties. */

char *
cs_engine_key (CsObjectKind kind, const char *id, const char *property)
{
  g_return_val_if_fail (cs_kinds[kind].top != NULL, NULL);
  return g_strconcat (cs_kinds[kind].is_single ? cs_kinds[kind].top : cs_kinds[kind].folder, id,
                      property != NULL ? "/" : NULL, property, NULL);
}

void
cs_engine_set (CsTransaction *change, CsObjectKind kind, const char *id, const char *property, GVariant *value)
{
  g_autofree char *key = cs_engine_key (kind, id, property);

  cs_transaction_set (change, key, value);
}

void
cs_engine_unset (CsTransaction *change, CsObjectKind kind, const char *id, const char *property)
{
  g_autofree char *key = cs_engine_key (kind, id, property);

  cs_transaction_delete (change, key);
}

/* Returns the index of the log entry that gave the property its value, or 0 if it has none. */
guint64
cs_engine_get_revision (CsEngine *self, CsObjectKind kind, const char *id, const char *property)
{
  g_autofree char *key = cs_engine_key (kind, id, property);
  guint64 revision = 0;

  cs_tree_lookup (cs_model_get_tree (self->model), key, &revision);
  return revision;
}
