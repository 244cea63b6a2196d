/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-engine-state.h"
#include "cs-names.h"

/*
 * What keeps calls on several nodes from crossing each other. A name is taken in the log: /names/KIND/NAME holds the id of who has it, and
 * who takes it says what stood there before. Changes of the structure (dependencies, who belongs where) are refused when another one came
 * between: /structure has another value after each of them.
 */

#define STRUCTURE_KEY "/structure"

static char *
key_of (CsObjectKind  kind,
        const char   *name)
{
  return g_strdup_printf ("/names/%s/%s", cs_path_kind_to_string (kind), name);
}

/* Free as far as is known here; @id: who gets it. */
void
cs_names_take (CsEngine      *self,
               CsTransaction *change,
               CsObjectKind   kind,
               const char    *name,
               const char    *id)
{
  g_autofree char *key = key_of (kind, name);
  GVariant *value = cs_tree_lookup (cs_model_get_tree (self->model), key, NULL);

  cs_transaction_add_condition (change, value != NULL ? CS_CONDITION_EQUAL : CS_CONDITION_ABSENT, key, value, 0);
  cs_transaction_set (change, key, g_variant_new_string (id));
}

/* The object gives its name back. */
void
cs_names_release (CsEngine      *self,
                  CsTransaction *change,
                  CsObjectKind   kind,
                  const char    *id)
{
  const char *name = cs_model_get_name (self->model, kind, id);
  g_autofree char *key = key_of (kind, name != NULL ? name : "");
  GVariant *value = cs_tree_lookup (cs_model_get_tree (self->model), key, NULL);

  if (value != NULL && g_variant_is_of_type (value, G_VARIANT_TYPE_STRING) && g_str_equal (g_variant_get_string (value, NULL), id))
    cs_transaction_delete (change, key);
}

/* @mark: another one each time; @is_alone: no other change of the structure may have come between. */
void
cs_names_mark_structure (CsEngine      *self,
                         CsTransaction *change,
                         const char    *mark,
                         gboolean       is_alone)
{
  guint64 revision;

  cs_tree_lookup (cs_model_get_tree (self->model), STRUCTURE_KEY, &revision);
  if (is_alone)
    cs_transaction_add_condition (change, CS_CONDITION_REVISION, STRUCTURE_KEY, NULL, revision);
  cs_transaction_set (change, STRUCTURE_KEY, g_variant_new_string (mark));
}
