/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-commit.h"
#include "cs-doubt.h"
#include "cs-engine-state.h"
#include "cs-lease.h"
#include "cs-object-keys.h"
#include "cs-ownership-change.h"
#include "cs-presence.h"
#include "cs-probe-state.h"
#include "cs-run.h"
#include "cs-stray-record.h"
#include "cs-timers.h"

/* Each node keeps its stray copies in its key Strays, for the services that start while it is unreachable. */

/* Resource id -> CsProbeResult */
#define RECORD_TYPE G_VARIANT_TYPE ("a{su}")
/* Most copies are adopted or stopped within this time, and cost no commit. */
#define DELAY_US G_TIME_SPAN_SECOND

static GVariant *
read_record (CsEngine *self, const CsNode *node, guint64 *revision)
{
  g_autofree char *key = cs_engine_key (CS_OBJECT_NODE, node->id, "Strays");
  GVariant *value = cs_tree_lookup (cs_model_get_tree (self->model), key, revision);

  return g_variant_ref_sink (
    value != NULL && g_variant_is_of_type (value, RECORD_TYPE) ? value : g_variant_new ("a{su}", NULL));
}

static gboolean
is_from_record (gpointer id, gpointer copy, gpointer unused)
{
  return ((CsProbeAnswer *) copy)->number == 0;
}

/* What the node itself has told this service takes precedence. */
static void
load_node (CsEngine *self, CsNode *node)
{
  CsProbePeer *peer = cs_probe_get_peer (self, node->id, node->is_local ? 0 : node->incarnation);
  CsProbeAnswer copy = { 0 };
  g_autoptr (GVariant) record = read_record (self, node, &copy.revision);
  GVariantIter iter;
  const char *id;

  if (g_hash_table_foreach_remove (peer->copies, is_from_record, NULL) > 0)
    cs_engine_mark_all (self);
  g_variant_iter_init (&iter, record);
  while (g_variant_iter_next (&iter, "{&su}", &id, &copy.result))
    {
      CsResource *resource = cs_model_get_resource (self->model, id);
      const CsProbeAnswer *heard;

      if (resource == NULL || resource->group == NULL)
        continue;
      g_hash_table_add (self->probes->notable, g_strdup (id));
      heard = cs_probe_get_last_answer (self, resource, node);
      if (node->is_local || (heard != NULL && heard->result != CS_PROBE_UNKNOWN)
          || g_hash_table_contains (peer->copies, id) || cs_doubt_is_node_off (self, node)
          || cs_doubt_is_waived (self, resource, node, copy.revision))
        continue;
      g_hash_table_insert (peer->copies, g_strdup (id), g_memdup2 (&copy, sizeof copy));
      cs_probe_watch_group (self, resource->group)->has_copies = TRUE;
      cs_engine_touch_resource (self, resource);
    }
}

static void
committed (CsEngine *self, const char *subject, const GError *error)
{
  self->probes->is_record_due = TRUE;
}

static void
update (CsEngine *self, CsNode *here)
{
  g_autoptr (GList) ids = g_list_sort (g_hash_table_get_keys (self->probes->notable), (GCompareFunc) g_strcmp0);
  GVariantBuilder copies = G_VARIANT_BUILDER_INIT (RECORD_TYPE);
  guint64 revision = 0;
  g_autoptr (GVariant) before = read_record (self, here, &revision), after = NULL;
  gboolean refutes_waiver = FALSE;
  CsTransaction *change;

  for (GList *l = ids; l != NULL; l = l->next)
    {
      CsResource *resource = cs_model_get_resource (self->model, l->data);
      const CsProbeAnswer *own = resource != NULL ? &cs_probe_get_entry (self, resource)->own : NULL;
      guint result;

      if (own == NULL)
        continue;
      if (cs_probe_answer_is_copy (own))
        {
          g_variant_builder_add (&copies, "{su}", l->data, own->result);
          refutes_waiver |= cs_doubt_is_waived (self, resource, here, revision);
        }
      else if ((own->result == CS_PROBE_NONE || own->result == CS_PROBE_UNKNOWN)
               && g_variant_lookup (before, l->data, "u", &result)
               && !cs_doubt_is_waived (self, resource, here, revision))
        g_variant_builder_add (&copies, "{su}", l->data, result);
    }
  after = g_variant_ref_sink (g_variant_builder_end (&copies));
  if (g_variant_equal (before, after) && !refutes_waiver)
    return;
  change = cs_engine_new_change (self, NULL);
  cs_ownership_require_node (self, change, here);
  cs_engine_set (change, CS_OBJECT_NODE, here->id, "Strays", after);
  cs_engine_commit_own (self, change, committed, "");
}

/* The service begins to probe, or a record has changed. */
void
cs_stray_record_load (CsEngine *self)
{
  g_autoptr (GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);

  for (guint i = 0; i < nodes->len; i++)
    load_node (self, nodes->pdata[i]);
}

/* Runs in every turn, after the groups have been examined. */
void
cs_stray_record_look (CsEngine *self)
{
  CsProbes *probes = self->probes;
  CsNode *here = probes->is_record_due ? cs_presence_get_local_node (self) : NULL;

  if (here == NULL || probes->is_start_due || !cs_lease_is_held (self) || !cs_node_is_admitted (here))
    return;
  if (probes->record_us == 0)
    probes->record_us = self->now.steady_us + DELAY_US;
  if (self->now.steady_us < probes->record_us)
    {
      cs_timers_set (self->timers, CS_TIMER_GATHERED, "strays", probes->record_us);
      return;
    }
  probes->is_record_due = FALSE;
  probes->record_us = 0;
  update (self, here);
}
