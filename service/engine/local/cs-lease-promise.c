/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-commit.h"
#include "cs-due.h"
#include "cs-engine-state.h"
#include "cs-freeze-state.h"
#include "cs-key.h"
#include "cs-lease-promise.h"
#include "cs-lease.h"
#include "cs-object-keys.h"
#include "cs-ownership-change.h"
#include "cs-presence.h"
#include "cs-runtime.h"
#include "cs-shutdown-state.h"

/*
 * With OnLeaseLost=auto, a node records in the log which groups it stops when its lease ends. An isolated node does not
 * see later changes of the configuration, so the majority relies on this record for a takeover without proof. See
 * docs/decisions/0034-without-quorum.md.
 */

/* With a longer list, the node promises to stop all groups that are not harmless. */
#define GROUPS_MAX 1000

static GVariant *
make_promise (CsEngine *self)
{
  g_autoptr (GPtrArray) groups = cs_lease_is_selective (self) ? cs_model_list (self->model, CS_OBJECT_GROUP) : NULL;
  g_autoptr (GPtrArray) ids = g_ptr_array_new ();
  gboolean keeps_others;

  for (guint i = 0; groups != NULL && i < groups->len; i++)
    if (cs_lease_must_end (self, groups->pdata[i]))
      g_ptr_array_add (ids, ((CsGroup *) groups->pdata[i])->id);
  keeps_others = groups != NULL && ids->len <= GROUPS_MAX;
  return g_variant_new ("(b@as)", keeps_others,
                        g_variant_new_strv ((const char *const *) ids->pdata, keeps_others ? ids->len : 0));
}

/* A change that has failed may still be committed later, so only the success of another one ends the doubt. */
static void
promised (CsEngine *self, const char *subject, const GError *error)
{
  self->lease->is_promise_sent = FALSE;
  self->lease->is_promising = error != NULL;
  if (error == NULL || cs_engine_may_repeat (error))
    self->due->lease_promise = TRUE;
  else
    cs_engine_try_again (self);
}

/* Has both promises that follow from the configuration worked out again. */
void
cs_lease_promise_review (CsEngine *self)
{
  self->due->lease_promise = TRUE;
  self->lease->freeze->is_refused = FALSE;
  g_clear_pointer (&self->lease->freeze->clones, g_ptr_array_unref);
}

/* A log entry has changed @key. Starting, stopping or moving a group does not change the promise. */
void
cs_lease_promise_note_key (CsEngine *self, const char *key)
{
  CsKey parts;

  if (cs_key_parse (key, &parts)
      && (cs_key_is (&parts, CS_OBJECT_GROUP, "Revised") || cs_key_is (&parts, CS_OBJECT_GROUP, "PersistentState")))
    return;
  if (!cs_runtime_is_key (key))
    cs_lease_promise_review (self);
}

void
cs_lease_promise_look (CsEngine *self)
{
  CsNode *here = cs_presence_get_local_node (self);
  g_autoptr (GVariant) wanted = NULL;
  g_autofree char *key = NULL;
  CsTransaction *change;

  if (!self->due->lease_promise || self->lease->is_promise_sent || !self->is_settled || self->shutdown->is_begun
      || !cs_lease_is_connected (self))
    return;
  self->due->lease_promise = FALSE;
  if (cs_presence_get_only_node (self) != NULL)
    return;
  wanted = g_variant_ref_sink (make_promise (self));
  if (!self->lease->is_promising
      && g_variant_equal (wanted, cs_properties_get (&here->properties, CS_NODE_LEASE_PROMISE)))
    return;
  key = cs_engine_key (CS_OBJECT_NODE, here->id, "LeasePromise");
  change = cs_engine_new_change (self, NULL);
  cs_ownership_require_node (self, change, here);
  cs_transaction_add_condition (change, CS_CONDITION_REVISION, key, NULL,
                                cs_engine_get_revision (self, CS_OBJECT_NODE, here->id, "LeasePromise"));
  cs_transaction_set (change, key, wanted);
  self->lease->is_promise_sent = self->lease->is_promising = TRUE;
  cs_engine_commit_own (self, change, promised, "");
}
