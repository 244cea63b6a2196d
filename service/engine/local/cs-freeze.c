/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-activity.h"
#include "cs-clone.h"
#include "cs-commit.h"
#include "cs-detection.h"
#include "cs-due.h"
#include "cs-engine-state.h"
#include "cs-freeze-promise.h"
#include "cs-freeze-state.h"
#include "cs-freeze.h"
#include "cs-instances.h"
#include "cs-lease.h"
#include "cs-level.h"
#include "cs-local-state.h"
#include "cs-maintenance.h"
#include "cs-object-keys.h"
#include "cs-ownership-change.h"
#include "cs-ownership.h"
#include "cs-presence.h"
#include "cs-quorum.h"
#include "cs-run.h"
#include "cs-safety.h"
#include "cs-shutdown-state.h"

/*
 * Each server of a primary that can be replaced without fencing has a deadline, which every renewal of the lease
 * extends. Its monitor freezes it at that time, so nothing depends on this service. The node promises that in the log.
 * See docs/decisions/0037-freezing.md.
 */

static guint
get_wanted_ms (CsEngine *self)
{
  const CsMembership *membership = self->presence->membership;

  return cs_detection_get_freeze_ms (membership->detection_ms) + membership->device_wait_ms;
}

/* Returns the ids of the clones whose primaries the configuration lets other nodes replace after a time. */
static GPtrArray *
get_clones (CsEngine *self)
{
  CsFreeze *freeze = self->lease->freeze;
  const GPtrArray *all = cs_model_get_clones (self->model);

  if (freeze->clones != NULL)
    return freeze->clones;
  freeze->clones = g_ptr_array_new_with_free_func (g_free);
  for (guint i = 0; i < all->len; i++)
    {
      CsGroup *clone = all->pdata[i];
      gboolean has_server = FALSE;

      for (guint j = 0; j < clone->resources->len; j++)
        has_server |= cs_freeze_is_server (clone->resources->pdata[j]);
      if (has_server && cs_group_is_promotable (clone) && cs_safety_is_safe (self->model, clone))
        g_ptr_array_add (freeze->clones, g_strdup (clone->id));
    }
  return freeze->clones;
}

static gboolean
is_needed (CsEngine *self)
{
  return !self->lease->freeze->is_leaving && !cs_lease_runs_on (self);
}

/* Returns how long the servers of @clone may run without a renewal, or G_MAXUINT. Every promise counts that may be in
 * the log. */
static guint
get_limit_ms (CsEngine *self, const CsGroup *clone)
{
  const GPtrArray *in_doubt = self->lease->freeze->in_doubt;
  GVariant *known = cs_freeze_get_promise (self->model, cs_model_get_local_node_id (self->model));
  guint limit_ms = G_MAXUINT;

  if (is_needed (self) && g_ptr_array_find_with_equal_func (get_clones (self), clone->id, g_str_equal, NULL))
    limit_ms = get_wanted_ms (self);
  for (guint i = 0; i <= in_doubt->len; i++)
    {
      guint ms = cs_freeze_read_promise (i < in_doubt->len ? in_doubt->pdata[i] : known, clone);

      if (ms != 0)
        limit_ms = MIN (limit_ms, ms);
    }
  return limit_ms;
}

/* The revision that gave this node the primary role for @resource, or 0 if it does not have that role. */
static guint64
get_token (CsEngine *self, CsResource *resource)
{
  CsGroup *primary = cs_resource_is_instance (resource)
                       ? cs_clone_get_primary (resource->group->clone, resource->group->node)
                       : resource->group;

  return primary != NULL && cs_ownership_is_mine (self, primary)
           ? cs_engine_get_revision (self, CS_OBJECT_GROUP, primary->id, "Owner")
           : 0;
}

static gboolean
is_serving (CsEngine *self, CsResource *resource)
{
  return cs_activity_of_resource (resource) != CS_ACTIVITY_NONE
         && !(cs_resource_is_instance (resource) && cs_instances_get_run (self, resource)->role == CS_ROLE_REPLICA);
}

static void
set_deadline (CsEngine *self, CsResource *resource, CsFreezeDeadline *deadline, CsFreezeDeadline value)
{
  gboolean was_frozen = cs_freeze_is_frozen (self, resource), was_ordered = cs_freeze_is_ordered (self, resource);

  self->lease->freeze->is_changed |= value.token != deadline->token || value.until_us != deadline->until_us;
  *deadline = value;
  if (was_frozen && !cs_freeze_is_frozen (self, resource))
    cs_engine_mark_group (self, resource->group);
  if (was_ordered != cs_freeze_is_ordered (self, resource) && value.token != 0)
    cs_engine_give_order (self, resource, CS_ORDER_UPDATE);
}

/* A frozen server may hold a request that it would answer from old data. So it runs again only if it has had the role
 * without a break. The owner alone does not show that: a busy node applies many changes at once, and may have lost its
 * role and got it back. In maintenance mode, the role follows what an operator does. */
static gboolean
is_replaced (CsEngine *self, CsResource *resource, const CsFreezeDeadline *deadline, guint64 token)
{
  return (deadline->token == 0 || token != deadline->token) && is_serving (self, resource)
         && (cs_freeze_is_frozen (self, resource) || (token == 0 && !cs_resource_is_maintained (resource)));
}

/* Returns whether @resource still needs a deadline. */
static gboolean
update (CsEngine *self, CsResource *resource, CsFreezeDeadline *deadline)
{
  const CsFreeze *freeze = self->lease->freeze;
  const CsResourceRun *run = cs_engine_resource_run (resource);
  gboolean is_confirmed = freeze->renewed_us > freeze->isolated_us;
  CsFreezeDeadline next = { get_token (self, resource), deadline->until_us };
  guint limit_ms = get_limit_ms (self, resource->group->clone);

  if (is_replaced (self, resource, deadline, next.token))
    {
      set_deadline (self, resource, deadline, (CsFreezeDeadline){ 0, 0 });
      if (run->here != CS_RESOURCE_OFFLINE_PENDING || !run->is_forced)
        cs_local_state_terminate (self, resource, _ ("terminated because another node has taken over"));
      return TRUE;
    }
  if (next.token == 0)
    return FALSE;
  if (limit_ms == G_MAXUINT || self->lease->until_us == G_MAXINT64)
    {
      if (!cs_freeze_is_frozen (self, resource) || (is_confirmed && cs_lease_is_connected (self)))
        next.until_us = G_MAXINT64;
    }
  else if (is_confirmed)
    next.until_us = freeze->renewed_us + limit_ms * G_TIME_SPAN_MILLISECOND;
  else if (freeze->isolated_us != 0)
    next.until_us = 0;
  set_deadline (self, resource, deadline, next);
  return TRUE;
}

/* Gives a deadline to the servers of @clone (nullable) if this node has its primary role. */
static void
add_servers (CsEngine *self, CsGroup *clone)
{
  const char *here = cs_model_get_local_node_id (self->model);
  CsGroup *primary = clone != NULL && cs_group_is_promotable (clone) ? cs_clone_get_primary (clone, here) : NULL;
  GHashTable *deadlines = self->lease->freeze->deadlines;

  for (guint i = 0; primary != NULL && i < clone->resources->len; i++)
    {
      CsResource *definition = clone->resources->pdata[i];
      CsGroup *part = cs_resource_is_promotable (definition) ? cs_clone_get_instance (clone, here) : primary;
      CsResource *server = cs_freeze_is_server (definition) ? cs_resource_get_part (definition, part) : NULL;
      CsFreezeDeadline *deadline;

      if (server == NULL || g_hash_table_contains (deadlines, server->id))
        continue;
      deadline = g_new (CsFreezeDeadline, 1);
      *deadline = (CsFreezeDeadline){ get_token (self, server), G_MAXINT64 };
      g_hash_table_insert (deadlines, g_strdup (server->id), deadline);
      self->lease->freeze->is_changed = TRUE;
    }
}

static void
add_promised_servers (CsEngine *self, GVariant *promise)
{
  g_autofree const char **ids = NULL;

  if (promise != NULL)
    g_variant_get (promise, "(u^a&s)", NULL, &ids);
  for (guint i = 0; ids != NULL && ids[i] != NULL; i++)
    add_servers (self, cs_model_get_group (self->model, ids[i]));
}

/* A renewal comes with everything that the other nodes have decided meanwhile. A paused machine may have missed its
 * deadlines without knowing, so a node in a minority does not wait for them. */
static void
note_contact (CsEngine *self)
{
  CsNode *here = cs_presence_get_local_node (self);

  if (!self->presence->membership->has_quorum && cs_presence_get_margin (self) < 0)
    self->lease->freeze->isolated_us = self->now.steady_us;
  else if (self->lease->may_start && cs_lease_is_held (self) && here != NULL && cs_node_is_admitted (here))
    self->lease->freeze->renewed_us = self->lease->until_us == G_MAXINT64 ? self->now.steady_us : self->lease->from_us;
}

static gboolean
is_needless_cb (gpointer id, gpointer deadline, gpointer user_data)
{
  CsEngine *self = user_data;
  CsResource *resource = cs_model_get_resource (self->model, id);

  return resource == NULL || resource->group == NULL || resource->group->clone == NULL
         || !update (self, resource, deadline);
}

/* The next start of a resource is in a monitor of this release. */
static gboolean
has_stopped_cb (gpointer id, gpointer value, gpointer user_data)
{
  CsResource *resource = cs_model_get_resource (((CsEngine *) user_data)->model, id);

  return resource == NULL || cs_activity_of_resource (resource) == CS_ACTIVITY_NONE;
}

static gboolean
has_old_monitor (CsEngine *self, const CsGroup *clone)
{
  for (guint i = 0; i < clone->resources->len; i++)
    {
      CsResource *definition = clone->resources->pdata[i];

      for (guint j = 0; j < definition->parts->len; j++)
        if (g_hash_table_contains (self->lease->freeze->old, ((CsResource *) definition->parts->pdata[j])->id)
            && cs_freeze_is_server (definition))
          return TRUE;
    }
  return FALSE;
}

/* Returns: (transfer full) (nullable): what this node can promise */
static GVariant *
make_promise (CsEngine *self)
{
  const GPtrArray *clones = get_clones (self);
  g_autoptr (GPtrArray) ids = g_ptr_array_new ();

  for (guint i = 0; i < clones->len && is_needed (self); i++)
    {
      CsGroup *clone = cs_model_get_group (self->model, clones->pdata[i]);

      if (clone != NULL && cs_freeze_is_awaited (clone) && !has_old_monitor (self, clone))
        g_ptr_array_add (ids, clone->id);
    }
  if (ids->len == 0)
    return NULL;
  return g_variant_ref_sink (
    g_variant_new ("(u@as)", get_wanted_ms (self), g_variant_new_strv ((const char *const *) ids->pdata, ids->len)));
}

/* An empty promise still changes the key's revision, so that no earlier one can arrive afterwards. */
static void
set_promise (CsEngine *self, CsTransaction *change, GVariant *promise)
{
  cs_engine_set (change, CS_OBJECT_NODE, cs_model_get_local_node_id (self->model), CS_FREEZE_PROMISE,
                 promise != NULL ? promise : g_variant_new (CS_FREEZE_PROMISE_TYPE, 0, NULL));
}

static gboolean
is_in_log (CsEngine *self, GVariant *promise)
{
  GVariant *known = cs_freeze_get_promise (self->model, cs_model_get_local_node_id (self->model));
  guint ms = 0;

  if (known != NULL)
    g_variant_get_child (known, 0, "u", &ms);
  return self->lease->freeze->in_doubt->len == 0
         && (promise != NULL ? known != NULL && g_variant_equal (promise, known) : ms == 0);
}

/* A change that has failed may still be committed later, so only the success of another one ends the doubt. */
static void
promised (CsEngine *self, const char *subject, const GError *error)
{
  CsFreeze *freeze = self->lease->freeze;

  freeze->is_sent = FALSE;
  freeze->is_refused = error != NULL && !cs_engine_may_repeat (error);
  if (error == NULL)
    g_ptr_array_set_size (freeze->in_doubt, 0);
  else if (freeze->is_refused)
    cs_engine_try_again (self);
}

/* Takes over the @deadlines that the previous service has given to the monitors. */
void
cs_freeze_inherit (CsEngine *self, GVariant *deadlines)
{
  CsFreezeDeadline deadline;
  GVariantIter iter;
  char *id;

  g_variant_iter_init (&iter, deadlines);
  while (g_variant_iter_next (&iter, "{s(tx)}", &id, &deadline.token, &deadline.until_us))
    g_hash_table_insert (self->lease->freeze->deadlines, id, g_memdup2 (&deadline, sizeof deadline));
}

/* Returns: (transfer full) (nullable): the deadlines if they have changed. The monitors must have them before any
 * action is carried out. */
GVariant *
cs_freeze_take_deadlines (CsEngine *self)
{
  GVariantBuilder all = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE (CS_FREEZE_DEADLINES_TYPE));
  const CsFreezeDeadline *deadline;
  GHashTableIter iter;
  gpointer id;

  if (!self->lease->freeze->is_changed)
    return NULL;
  self->lease->freeze->is_changed = FALSE;
  g_hash_table_iter_init (&iter, self->lease->freeze->deadlines);
  while (g_hash_table_iter_next (&iter, &id, (gpointer *) &deadline))
    g_variant_builder_add (&all, "{s(tx)}", id, deadline->token, deadline->until_us);
  return g_variant_ref_sink (g_variant_builder_end (&all));
}

void
cs_freeze_note_attached (CsEngine *self, const CsReport *report)
{
  CsResource *resource = cs_model_get_resource (self->model, report->resource_id);

  if (report->is_old_monitor && resource != NULL && resource->group != NULL && resource->group->clone != NULL)
    g_hash_table_add (self->lease->freeze->old, g_strdup (resource->id));
}

/* Runs before the groups are reconciled, so that no replaced server is stopped cleanly. */
void
cs_freeze_look (CsEngine *self)
{
  CsFreeze *freeze = self->lease->freeze;
  const GPtrArray *clones;

  note_contact (self);
  if (!self->is_settled)
    return;
  clones = get_clones (self);
  for (guint i = 0; i < clones->len; i++)
    add_servers (self, cs_model_get_group (self->model, clones->pdata[i]));
  add_promised_servers (self, cs_freeze_get_promise (self->model, cs_model_get_local_node_id (self->model)));
  for (guint i = 0; i < freeze->in_doubt->len; i++)
    add_promised_servers (self, freeze->in_doubt->pdata[i]);
  g_hash_table_foreach_remove (freeze->old, has_stopped_cb, self);
  freeze->is_changed |= g_hash_table_foreach_remove (freeze->deadlines, is_needless_cb, self) > 0;
}

/* Call this after cs_freeze_look(), because a promise must be true before it is submitted. */
void
cs_freeze_look_at_promise (CsEngine *self)
{
  CsFreeze *freeze = self->lease->freeze;
  CsNode *here = cs_presence_get_local_node (self);
  g_autoptr (GVariant) wanted = NULL;
  g_autofree char *key = NULL;
  CsTransaction *change;

  if (freeze->is_sent || freeze->is_refused || freeze->renewed_us <= freeze->isolated_us || !self->is_settled
      || (self->shutdown->is_begun && !freeze->is_leaving) || !cs_lease_is_connected (self)
      || !cs_level_is_reached (self->model, CS_LEVEL_7))
    return;
  wanted = make_promise (self);
  if (is_in_log (self, wanted) || cs_presence_get_only_node (self) != NULL)
    return;
  key = cs_engine_key (CS_OBJECT_NODE, here->id, CS_FREEZE_PROMISE);
  change = cs_engine_new_change (self, NULL);
  cs_ownership_require_node (self, change, here);
  cs_transaction_add_condition (change, CS_CONDITION_REVISION, key, NULL,
                                cs_engine_get_revision (self, CS_OBJECT_NODE, here->id, CS_FREEZE_PROMISE));
  set_promise (self, change, wanted);
  if (wanted != NULL && !g_ptr_array_find_with_equal_func (freeze->in_doubt, wanted, g_variant_equal, NULL))
    g_ptr_array_add (freeze->in_doubt, g_variant_ref (wanted));
  freeze->is_sent = TRUE;
  cs_engine_commit_own (self, change, promised, "");
}

/* The service is about to exit, and its resources run on. Their deadlines end when the withdrawal is committed. */
void
cs_freeze_withdraw (CsEngine *self)
{
  self->lease->freeze->is_leaving = TRUE;
}

/* Whether the log may still have a promise of this node, and a majority is there to commit its withdrawal. */
gboolean
cs_freeze_is_withdrawing (CsEngine *self)
{
  return !is_in_log (self, NULL) && cs_lease_is_connected (self) && cs_presence_get_only_node (self) == NULL;
}

/* Whether a server would stay frozen if the service exited now. The withdrawal or the end of the lease settles that. */
gboolean
cs_freeze_needs_service (CsEngine *self)
{
  const CsFreezeDeadline *deadline;
  GHashTableIter iter;
  gpointer id;

  g_hash_table_iter_init (&iter, self->lease->freeze->deadlines);
  while (g_hash_table_iter_next (&iter, &id, (gpointer *) &deadline))
    {
      CsResource *resource = cs_model_get_resource (self->model, id);

      if (resource != NULL && deadline->until_us != G_MAXINT64
          && (self->is_settled ? cs_activity_of_resource (resource) != CS_ACTIVITY_NONE : !self->lease->is_over)
          && !(self->lease->is_over && cs_lease_keeps (self, resource->group)))
        return TRUE;
    }
  return FALSE;
}

/* Whether the exit of this service would take the majority from a primary that has not withdrawn its promise. When all
 * services are stopped together, that primary is about to do so. */
gboolean
cs_freeze_needs_vote (CsEngine *self)
{
  g_autoptr (GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);
  g_autoptr (GHashTable) gone = g_hash_table_new (g_str_hash, g_str_equal);
  const GPtrArray *clones = get_clones (self);
  gboolean has_primary = FALSE;
  CsQuorumCount count;

  for (guint i = 0; i < nodes->len; i++)
    {
      CsNode *node = nodes->pdata[i];
      GVariant *promise = cs_freeze_get_promise (self->model, node->id);

      if (node->is_local || !node->is_up || cs_safety_has_left_running (node))
        g_hash_table_add (gone, node->id);
      for (guint j = 0; j < clones->len && !g_hash_table_contains (gone, node->id); j++)
        {
          CsGroup *clone = cs_model_get_group (self->model, clones->pdata[j]);

          has_primary |= clone != NULL && cs_clone_get_primary (clone, node->id) != NULL
                         && cs_freeze_read_promise (promise, clone) != 0;
        }
    }
  return has_primary && cs_quorum_judge (self, gone, &count) != CS_QUORUM_HOLDS;
}
