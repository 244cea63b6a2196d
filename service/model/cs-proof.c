/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-proof.h"

/* The parts of a clone share its records. */
static char *
build_key (const CsGroup *group, const char *node)
{
  return g_strconcat (CS_LAST_RAN_FOLDER, group->clone != NULL ? group->clone->id : group->id, "/", node, NULL);
}

CsLastRan
cs_proof_get_last_ran (CsModel *model, const CsGroup *group, const char *node)
{
  g_autofree char *key = build_key (group, node);
  GVariant *value = cs_tree_lookup (cs_model_get_tree (model), key, NULL);
  CsLastRan ran = { 0 };

  if (value != NULL && g_variant_is_of_type (value, G_VARIANT_TYPE ("(tb)")))
    g_variant_get (value, "(tb)", &ran.time_us, &ran.is_open);
  return ran;
}

void
cs_proof_set_last_ran (CsTransaction *change, const CsGroup *group, const char *node, CsLastRan ran)
{
  g_autofree char *key = build_key (group, node);

  cs_transaction_set (change, key, g_variant_new ("(tb)", ran.time_us, ran.is_open));
}

/* Returns the wall time in microseconds at which a device last fenced @node, or 0. */
guint64
cs_proof_get_last_fenced (CsModel *model, const CsNode *node)
{
  g_autofree char *key = g_strconcat ("/nodes/", node->id, "/LastFenced", NULL);
  GVariant *value = cs_tree_lookup (cs_model_get_tree (model), key, NULL);

  return value != NULL && g_variant_is_of_type (value, G_VARIANT_TYPE_UINT64) ? g_variant_get_uint64 (value) : 0;
}
