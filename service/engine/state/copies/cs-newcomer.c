/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-clone.h"
#include "cs-commit.h"
#include "cs-engine-state.h"
#include "cs-lease.h"
#include "cs-level.h"
#include "cs-newcomer.h"
#include "cs-object-keys.h"
#include "cs-ownership-change.h"
#include "cs-presence.h"
#include "cs-probe-state.h"
#include "cs-traits.h"

/* What a machine runs when it joins is its own, even if the cluster has a resource for the same unit or program. The
 * machine then leaves the possible owners of that resource, so nothing probes, guards or starts it there. */

/* The node's key has an entry for each such resource: FALSE until its first probe, and TRUE from a find until an
 * operator has decided. */
#define KEY "Newcomer"
#define RECORD_TYPE G_VARIANT_TYPE ("a{sb}")

static GVariant *
get_record (CsEngine *self, const CsNode *node)
{
  g_autofree char *key = cs_engine_key (CS_OBJECT_NODE, node->id, KEY);
  GVariant *value = cs_tree_lookup (cs_model_get_tree (self->model), key, NULL);

  return value != NULL && g_variant_is_of_type (value, RECORD_TYPE) ? value : NULL;
}

static gboolean
has_entry (CsEngine *self, const CsResource *resource, const CsNode *node, gboolean is_own)
{
  GVariant *record = node != NULL ? get_record (self, node) : NULL;
  gboolean value;

  return record != NULL && g_variant_lookup (record, resource->id, "b", &value) && value == is_own;
}

/* Returns FALSE if no other node could own @resource. */
static gboolean
leave_owners (CsEngine *self, CsTransaction *change, CsResource *resource, CsNode *here)
{
  g_autoptr (GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE), ids = g_ptr_array_new ();

  for (guint i = 0; i < nodes->len; i++)
    if (nodes->pdata[i] != here && cs_resource_allows_owner (resource, ((CsNode *) nodes->pdata[i])->id))
      g_ptr_array_add (ids, ((CsNode *) nodes->pdata[i])->id);
  if (ids->len == 0)
    return FALSE;
  if (change->summary == NULL)
    change->summary = g_strdup_printf (_ ("Node “%s” keeps its own servers"), cs_node_get_name (here));
  cs_ownership_require_same (self, change, CS_OBJECT_RESOURCE, resource->id, "Name");
  cs_ownership_require_same (self, change, CS_OBJECT_RESOURCE, resource->id, "PossibleOwners");
  cs_engine_set (change, CS_OBJECT_RESOURCE, resource->id, "PossibleOwners",
                 g_variant_new_strv ((const char *const *) ids->pdata, ids->len));
  return TRUE;
}

/* Returns whether the entry of @resource remains, and updates @is_own. */
static gboolean
follow (CsEngine *self, CsTransaction *change, CsResource *resource, CsNode *here, gboolean *is_own)
{
  CsResource *part = cs_probes_get_part (resource, here);
  CsProbeEntry *entry = cs_probe_get_entry (self, part);

  if (!cs_resource_allows_owner (resource, here->id))
    {
      /* A known copy would be probed until it has stopped. */
      if (cs_probe_result_is_found (entry->own.result))
        {
          entry->serial = 0;
          entry->own.revision = cs_model_get_revision (self->model);
          cs_probe_set_result (self, part, CS_PROBE_SKIPPED);
        }
      return *is_own;
    }
  if (*is_own || entry->own.result == CS_PROBE_STOPPED || entry->own.result == CS_PROBE_MANAGED)
    return FALSE;
  if (!cs_probe_result_is_found (entry->own.result))
    return TRUE;
  *is_own = leave_owners (self, change, resource, here);
  return *is_own;
}

static void
committed_cb (CsEngine *self, const char *subject, const GError *error)
{
  self->probes->is_newcomer_committing = FALSE;
  self->probes->newcomer_retry_us = error != NULL ? self->now.steady_us + G_TIME_SPAN_SECOND : 0;
}

/* @change admits @node for the first time. A copy of a new resource is safe anyway, and a clone adopts its copy. */
void
cs_newcomer_add (CsEngine *self, CsTransaction *change, const CsNode *node)
{
  g_autoptr (GPtrArray) resources = cs_model_list (self->model, CS_OBJECT_RESOURCE);
  GVariantBuilder builder = G_VARIANT_BUILDER_INIT (RECORD_TYPE);
  g_autoptr (GVariant) record = NULL;

  for (guint i = 0; i < resources->len; i++)
    {
      CsResource *resource = resources->pdata[i];

      if (!cs_resource_is_cloned (resource) && cs_resource_has_trait (resource, CS_TRAIT_MAY_HAVE_LOCAL_DATA)
          && cs_probe_was_ever_started (cs_probes_get_part (resource, node)))
        g_variant_builder_add (&builder, "{sb}", resource->id, FALSE);
    }
  record = g_variant_ref_sink (g_variant_builder_end (&builder));
  if (g_variant_n_children (record) > 0 && get_record (self, node) == NULL
      && cs_level_is_reached (self->model, CS_LEVEL_7))
    cs_engine_set (change, CS_OBJECT_NODE, node->id, KEY, record);
}

/* The machine replaces a node, so its servers are meant for the cluster. */
void
cs_newcomer_exempt (CsEngine *self, CsTransaction *change, const char *node_id)
{
  if (cs_level_is_reached (self->model, CS_LEVEL_7))
    cs_engine_set (change, CS_OBJECT_NODE, node_id, KEY, g_variant_new ("a{sb}", NULL));
}

/* Whether a copy of @resource on this node may turn out to be the machine's own. */
gboolean
cs_newcomer_is_undecided (CsEngine *self, CsResource *resource)
{
  return has_entry (self, cs_resource_get_definition (resource), cs_presence_get_local_node (self), FALSE);
}

/* Whether @node has left the possible owners of the configured @resource, and no operator has decided since. */
gboolean
cs_newcomer_has_own (CsEngine *self, const CsResource *resource, const CsNode *node)
{
  return has_entry (self, resource, node, TRUE) && !cs_resource_allows_owner (resource, node->id);
}

/* An operator decides whether @node is a possible owner. Call it only if cs_newcomer_has_own(). */
void
cs_newcomer_forget (CsEngine *self, CsTransaction *change, const CsResource *resource, const CsNode *node)
{
  GVariantBuilder builder = G_VARIANT_BUILDER_INIT (RECORD_TYPE);
  GVariantIter iter;
  gboolean is_own;
  const char *id;

  for (g_variant_iter_init (&iter, get_record (self, node)); g_variant_iter_next (&iter, "{&sb}", &id, &is_own);)
    if (!g_str_equal (id, resource->id))
      g_variant_builder_add (&builder, "{sb}", id, is_own);
  cs_ownership_require_same (self, change, CS_OBJECT_NODE, node->id, KEY);
  cs_engine_set (change, CS_OBJECT_NODE, node->id, KEY, g_variant_builder_end (&builder));
}

/* Runs in every turn, before the probes. */
void
cs_newcomer_look (CsEngine *self)
{
  CsNode *here = cs_presence_get_local_node (self);
  GVariant *before = here != NULL ? get_record (self, here) : NULL;
  GVariantBuilder builder = G_VARIANT_BUILDER_INIT (RECORD_TYPE);
  g_autoptr (CsTransaction) change = NULL;
  g_autoptr (GVariant) after = NULL;
  GVariantIter iter;
  gboolean is_own;
  const char *id;

  if (before == NULL || g_variant_n_children (before) == 0)
    return;
  change = cs_engine_new_change (self, NULL);
  for (g_variant_iter_init (&iter, before); g_variant_iter_next (&iter, "{&sb}", &id, &is_own);)
    {
      CsResource *resource = cs_model_get_resource (self->model, id);

      if (resource != NULL && follow (self, change, resource, here, &is_own))
        g_variant_builder_add (&builder, "{sb}", id, is_own);
    }
  after = g_variant_ref_sink (g_variant_builder_end (&builder));
  if (g_variant_equal (before, after) || self->probes->is_newcomer_committing || !cs_lease_is_held (self)
      || self->now.steady_us < self->probes->newcomer_retry_us)
    return;
  cs_ownership_require_same (self, change, CS_OBJECT_NODE, here->id, KEY);
  cs_engine_set (change, CS_OBJECT_NODE, here->id, KEY, after);
  self->probes->is_newcomer_committing = TRUE;
  cs_engine_commit_own (self, g_steal_pointer (&change), committed_cb, "");
}
