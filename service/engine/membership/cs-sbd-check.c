/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-commit.h"
#include "cs-engine-state.h"
#include "cs-fence-targets.h"
#include "cs-fencing-order.h"
#include "cs-fencing.h"
#include "cs-object-keys.h"
#include "cs-ownership-change.h"
#include "cs-presence.h"
#include "cs-sbd-check.h"
#include "cs-timers.h"

/* fence_sbd succeeds whether or not anything reads its message. So each node checks its own sbd daemon, and keeps the
 * result in its property Sbd: its boot ID, and for each device the fault or an empty string. */

#define PERIOD_US (5 * G_TIME_SPAN_SECOND)

static gboolean
can_report (CsEngine *self, CsNode *here)
{
  return here != NULL && self->presence->membership->has_quorum && cs_node_is_admitted (here);
}

/* A commit that fails is repeated after the next check. */
static void
report (CsEngine *self, CsNode *here)
{
  g_autoptr (GList) keys = g_list_sort (g_hash_table_get_keys (self->fencing->sbd_faults), (GCompareFunc) g_strcmp0);
  g_auto (GVariantBuilder) faults = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("a{ss}"));
  g_autoptr (GVariant) value = NULL;
  CsTransaction *change;

  for (GList *l = keys; l != NULL; l = l->next)
    g_variant_builder_add (&faults, "{ss}", l->data, g_hash_table_lookup (self->fencing->sbd_faults, l->data));
  value = g_variant_ref_sink (g_variant_new (
    "(sa{ss})", keys != NULL ? cs_properties_get_string (&here->properties, CS_NODE_BOOT_ID) : "", &faults));
  if (g_variant_equal (value, cs_properties_get (&here->properties, CS_NODE_SBD)))
    return;
  change = cs_engine_new_change (self, NULL);
  cs_ownership_require_node (self, change, here);
  cs_engine_set (change, CS_OBJECT_NODE, here->id, "Sbd", value);
  cs_engine_commit (self, change, NULL);
}

/* The fencing configuration has changed. */
void
cs_sbd_check_soon (CsEngine *self)
{
  self->fencing->sbd_us = 0;
}

/* Starts a check if one is due. A node without such a device sets no timer. */
void
cs_sbd_check_look (CsEngine *self)
{
  CsFencing *fencing = self->fencing;
  g_autoptr (GPtrArray) devices = NULL;
  CsNode *here;

  if (!self->is_started || self->now.steady_us < fencing->sbd_us || g_hash_table_size (fencing->sbd_orders) > 0)
    return;
  here = cs_presence_get_local_node (self);
  if (!can_report (self, here))
    return;
  fencing->sbd_us = self->now.steady_us + PERIOD_US;
  g_hash_table_remove_all (fencing->sbd_faults);
  devices = cs_model_list (self->model, CS_OBJECT_FENCE_DEVICE);
  for (guint i = 0; i < devices->len; i++)
    {
      CsFenceDevice *device = devices->pdata[i];
      char *id;

      if (cs_fence_targets_get_proof (device) != CLUSTER_FENCE_PROOF_SBD || !cs_fence_targets_has (device, here))
        continue;
      id = g_strdup_printf ("sbd:%s-%" G_GUINT64_FORMAT, here->id, ++fencing->last_order);
      g_hash_table_insert (fencing->sbd_orders, id, cs_fence_targets_make_sbd_key (device, here));
      cs_fencing_give_order (self, id, "sbd", here->id, here, cs_fencing_make_level_of (device, here));
    }
  if (g_hash_table_size (fencing->sbd_orders) > 0)
    cs_timers_set (self->timers, CS_TIMER_FENCING, "sbd", fencing->sbd_us);
  else
    report (self, here);
}

/* Returns FALSE if the order was not such a check of this node. */
gboolean
cs_sbd_check_take_result (CsEngine *self, const char *id, gboolean ok, const char *message)
{
  const char *key = g_hash_table_lookup (self->fencing->sbd_orders, id);
  CsNode *here = cs_presence_get_local_node (self);

  if (key == NULL)
    return FALSE;
  if (ok || *message != '\0')
    g_hash_table_replace (self->fencing->sbd_faults, g_strdup (key), g_strdup (ok ? "" : message));
  if (ok && g_str_equal (message, CS_SBD_WEAK))
    g_hash_table_replace (self->fencing->sbd_faults, g_strdup (CS_SBD_WEAK), g_strdup (""));
  g_hash_table_remove (self->fencing->sbd_orders, id);
  if (g_hash_table_size (self->fencing->sbd_orders) == 0 && can_report (self, here))
    report (self, here);
  return TRUE;
}
