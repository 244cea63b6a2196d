/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-engine-state.h"
#include "cs-gate-private.h"
#include "cs-gate.h"
#include "cs-secret.h"

/* Keeps a change from losing a secret by accident, and from exposing one later. */

static gboolean
is_declared_secret (CsModel *model, const CsKey *parts)
{
  CsResource *resource = parts->kind == CS_OBJECT_RESOURCE ? cs_model_get_resource (model, parts->id) : NULL;
  const ClusterPropertySpec *spec =
    resource != NULL && resource->type != NULL ? cs_resource_type_find_spec (resource->type, parts->property) : NULL;

  if (parts->kind == CS_OBJECT_FENCE_DEVICE)
    return cs_fence_device_is_secret (parts->property);
  return spec != NULL && (spec->flags & CLUSTER_PROPERTY_SECRET) != 0;
}

/* An empty value usually comes from a program that failed to print the password. */
static gboolean
check_not_emptied (CsGate *gate, const CsChange *one, const CsKey *parts, GVariant *stored)
{
  CsModel *model = gate->engine->model;
  CsSecretRules rules = cs_secret_rules_of_key (cs_model_get_tree (model), one->key, parts, FALSE);

  /* An alert must have one method, so that can be emptied only by a change that sets another. */
  if (cs_key_is (parts, CS_OBJECT_ALERT, "Webhook") || cs_key_is (parts, CS_OBJECT_ALERT, "Program"))
    return TRUE;
  if (!cs_secret_is_emptied (&rules, is_declared_secret (model, parts) ? NULL : parts->property, one->value, stored))
    return TRUE;
  gate->key = g_strdup (one->key);
  g_set_error (
    &gate->error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
    _ (
      "An empty value would replace a secret in %s, so the stored secret is kept. To remove a secret, reset the property or leave the entry out"),
    parts->property);
  return FALSE;
}

static void
add_names (GPtrArray *names, GVariant *list)
{
  g_autofree const char **items =
    list != NULL && g_variant_is_of_type (list, G_VARIANT_TYPE_STRING_ARRAY) ? g_variant_get_strv (list, NULL) : NULL;

  for (guint i = 0; items != NULL && items[i] != NULL; i++)
    if (!g_ptr_array_find_with_equal_func (names, items[i], g_str_equal, NULL))
      g_ptr_array_add (names, g_strdup (items[i]));
}

static void
remember_marks (CsTree *tree, CsTransaction *change, const CsChange *one, const CsKey *parts)
{
  g_autofree char *key = cs_secret_build_past_marks_key (one->key, parts);
  g_autoptr (GPtrArray) names = g_ptr_array_new_with_free_func (g_free);
  guint known;

  add_names (names, cs_tree_lookup (tree, key, NULL));
  known = names->len;
  add_names (names, one->value);
  if (names->len > known)
    cs_transaction_set (change, key, g_variant_new_strv ((const char *const *) names->pdata, names->len));
}

/* Puts the stored secrets in place of placeholders. */
gboolean
cs_gate_keep_secrets (CsGate *gate, CsTransaction *change)
{
  CsTree *tree = cs_model_get_tree (gate->engine->model);
  gboolean is_user_input = gate->source == CS_GATE_CALL || gate->source == CS_GATE_IMPORT;

  for (guint i = change->changes->len; i-- > 0;)
    {
      CsChange *one = change->changes->pdata[i];
      GVariant *stored, *unmasked;
      CsKey parts;

      if (one->kind != CS_CHANGE_SET || !cs_key_parse (one->key, &parts))
        continue;
      stored = is_user_input && cs_secret_can_be_in (&parts) ? cs_tree_lookup (tree, one->key, NULL) : NULL;
      if (stored == NULL)
        continue;
      if (!check_not_emptied (gate, one, &parts, stored))
        return FALSE;
      unmasked = cs_secret_unmask (one->value, stored);
      g_variant_unref (one->value);
      one->value = unmasked;
      if (gate->source == CS_GATE_IMPORT && g_variant_equal (unmasked, stored))
        g_ptr_array_remove_index (change->changes, i);
    }
  return TRUE;
}

/* Records new marks. This comes after the checks, because a file may not write the key that holds them. */
void
cs_gate_remember_marks (CsGate *gate, CsTransaction *change)
{
  for (guint i = change->changes->len; i-- > 0;)
    {
      CsChange *one = change->changes->pdata[i];
      CsKey parts;

      if (one->kind == CS_CHANGE_SET && cs_key_parse (one->key, &parts)
          && cs_key_is (&parts, parts.kind, CS_SECRET_MARKS))
        remember_marks (cs_model_get_tree (gate->engine->model), change, one, &parts);
    }
}
