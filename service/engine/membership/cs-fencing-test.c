/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "cs-commit.h"
#include "cs-engine-state.h"
#include "cs-event.h"
#include "cs-fence-targets.h"
#include "cs-fencing-order.h"
#include "cs-fencing.h"
#include "cs-object-keys.h"
#include "cs-ownership-change.h"
#include "cs-phrase.h"
#include "cs-presence.h"
#include "cs-timers.h"

/* Whether fence devices answer: asked by an operator, and by the node that leads from time to time. Nothing is cut off. */

#define PREFIX "test:"
#define PERIOD_US (600 * G_USEC_PER_SEC)
#define AFTER_FAILURE_US (60 * G_USEC_PER_SEC)
#define AFTER_CHANGE_US (2 * G_USEC_PER_SEC) /* changes often come in a row */
#define AFTER_LOSS_US (10 * G_USEC_PER_SEC) /* what a lost node ran comes first */

typedef struct
{
  char *target;  /* node id */
  char *failure; /* empty after a success */
  CsFenceVerdict verdict;
} Outcome;

static void
outcome_free (gpointer data)
{
  Outcome *outcome = data;

  g_free (outcome->target);
  g_free (outcome->failure);
  g_free (outcome);
}

void
cs_fencing_init_checks (CsFencing *self)
{
  self->tests = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  self->outcomes = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, outcome_free);
  self->sbd_orders = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  self->sbd_faults = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
}

void
cs_fencing_clear_checks (CsFencing *self)
{
  GHashTableIter iter;
  gpointer test;

  g_hash_table_iter_init (&iter, self->tests);
  while (g_hash_table_iter_next (&iter, NULL, &test))
    if (test != NULL)
      cs_request_unref (test);
  g_hash_table_unref (self->tests);
  g_hash_table_unref (self->outcomes);
  g_hash_table_unref (self->sbd_orders);
  g_hash_table_unref (self->sbd_faults);
}

/* Ends with the id of the node that runs the agent. */
static char *
new_id (CsEngine      *self,
        CsFenceDevice *device,
        const char    *executor)
{
  return g_strdup_printf (PREFIX "%s/%s-%" G_GUINT64_FORMAT "@%s", device->id, cs_model_get_local_node_id (self->model), ++self->fencing->last_order, executor);
}

/* Returns: (nullable): the id of a member other than this node */
static const char *
find_other_member (CsEngine *self)
{
  GPtrArray *members = self->presence->membership->members;

  for (guint i = 0; i < members->len; i++)
    if (!g_str_equal (((CsMember *) members->pdata[i])->node, cs_model_get_local_node_id (self->model)))
      return ((CsMember *) members->pdata[i])->node;
  return NULL;
}

/* Answers @request when the device has. A node is always fenced by another one, so that is where its test runs. */
void
cs_fencing_test (CsEngine      *self,
                 CsRequest     *request,
                 CsFenceDevice *device,
                 CsNode        *node,
                 CsFenceTestSubmit submit)
{
  const char *here = cs_model_get_local_node_id (self->model), *other = find_other_member (self);
  const char *executor = other != NULL && g_str_equal (node->id, here) ? other : here;
  char *id = new_id (self, device, executor);

  self->fencing->submit_test = submit;
  g_hash_table_insert (self->fencing->tests, id, cs_request_ref (request));
  cs_fencing_give_order (self, id, "status", executor, node, cs_fencing_make_level_of (device, node));
}

static gboolean
fences_another_node (CsEngine      *self,
                     CsFenceDevice *device)
{
  g_autoptr(GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);

  for (guint i = 0; i < nodes->len; i++)
    if (!g_str_equal (((CsNode *) nodes->pdata[i])->id, cs_model_get_local_node_id (self->model)) && cs_fence_targets_has (device, nodes->pdata[i]))
      return TRUE;
  return FALSE;
}

static void
check_from (CsEngine      *self,
            CsFenceDevice *device,
            const char    *executor)
{
  char *id = new_id (self, device, executor);

  g_hash_table_insert (self->fencing->tests, id, NULL);
  cs_fencing_give_order (self, id, "monitor", executor, NULL, cs_fencing_make_level_of (device, NULL));
}

/* This node is fenced by another one, which needs the agent, the secrets and a route to the device. Returns: whether a check has begun there */
static gboolean
check_from_another_node (CsEngine      *self,
                         CsFenceDevice *device)
{
  CsNode *here = cs_model_get_node (self->model, cs_model_get_local_node_id (self->model));
  const char *other = find_other_member (self);

  if (here == NULL || !cs_fence_targets_has (device, here) || other == NULL)
    return FALSE;
  check_from (self, device, other);
  return TRUE;
}

static gboolean
is_unrequested (gpointer id,
                gpointer request,
                gpointer user_data)
{
  return request == NULL;
}

static void
monitor_within (CsEngine *self,
                gint64    wait_us)
{
  if (self->fencing->monitor_us <= self->now.steady_us + wait_us)
    return;
  self->fencing->monitor_us = self->now.steady_us + wait_us;
  cs_timers_set (self->timers, CS_TIMER_FENCING, "", self->fencing->monitor_us);
}

/* The fencing configuration has changed, so earlier checks, also those that are still running, no longer say whether the nodes are protected. */
void
cs_fencing_monitor_soon (CsEngine *self)
{
  g_hash_table_foreach_remove (self->fencing->tests, is_unrequested, NULL);
  monitor_within (self, AFTER_CHANGE_US);
}

/* All devices that are in a fence level are checked every ten minutes, from the nodes that would use them. */
void
cs_fencing_monitor (CsEngine *self)
{
  g_autoptr(GPtrArray) devices = NULL;

  if (self->fencing->monitor_us == 0 && g_hash_table_size (self->presence->absent_since) > 0)
    {
      self->fencing->monitor_us = self->now.steady_us + AFTER_LOSS_US;
      cs_timers_set (self->timers, CS_TIMER_FENCING, "", self->fencing->monitor_us);
    }
  if (self->now.steady_us < self->fencing->monitor_us)
    return;
  self->fencing->monitor_us = self->now.steady_us + PERIOD_US;
  cs_timers_set (self->timers, CS_TIMER_FENCING, "", self->fencing->monitor_us);
  devices = cs_model_list (self->model, CS_OBJECT_FENCE_DEVICE);
  for (guint i = 0; i < devices->len; i++)
    if (fences_another_node (self, devices->pdata[i]))
      check_from (self, devices->pdata[i], cs_model_get_local_node_id (self->model));
    else
      check_from_another_node (self, devices->pdata[i]);
}

static gboolean
is_news (CsFenceDevice *device,
         gboolean       ok,
         const char    *message)
{
  GVariant *before = cs_properties_get (&device->properties, CS_FENCE_DEVICE_LAST_TEST);
  const char *text = "";
  gboolean was_ok;

  /* A device may answer a status query and still refuse to switch the power. */
  if (g_variant_lookup (before, "attempt", "b", NULL))
    return !ok;
  if (!g_variant_lookup (before, "ok", "b", &was_ok) || was_ok != ok)
    return TRUE;
  g_variant_lookup (before, "message", "&s", &text);
  return !g_str_equal (text, message);
}

static void
note (CsEngine      *self,
      CsTransaction *change,
      CsFenceDevice *device,
      const char    *executor,
      CsFenceVerdict verdict,
      CsNode        *attempted,
      const char    *message)
{
  gboolean ok = verdict == CS_FENCE_VERDICT_SUCCESS;
  CsNode *node = cs_model_get_node (self->model, executor);
  g_autoptr(GPtrArray) unfenced = cs_fence_targets_list_unfenced (self->model, device);
  g_autoptr(GPtrArray) ids = g_ptr_array_new ();
  const char *before = cs_fence_device_get_state (device);
  g_autofree char *text = NULL;
  GVariantDict test;

  g_variant_dict_init (&test, NULL);
  g_variant_dict_insert (&test, "ok", "b", ok);
  g_variant_dict_insert (&test, "message", "s", message);
  g_variant_dict_insert (&test, "node", "s", node != NULL ? cs_node_get_name (node) : "");
  g_variant_dict_insert (&test, "time", "t", (guint64) self->now.wall_us);
  if (attempted != NULL && !ok)
    {
      g_ptr_array_add (ids, attempted->id);
      g_variant_dict_insert (&test, "attempt", "b", TRUE);
    }
  for (guint i = 0; i < unfenced->len; i++)
    if (unfenced->pdata[i] != attempted)
      g_ptr_array_add (ids, ((CsNode *) unfenced->pdata[i])->id);
  if (verdict == CS_FENCE_VERDICT_FALSE_SUCCESS || (!ok && cs_fence_targets_is_discredited (self->model, device)))
    g_variant_dict_insert (&test, "false-success", "b", TRUE);
  if (ids->len > 0)
    g_variant_dict_insert_value (&test, "unfenced", g_variant_new_strv ((const char *const *) ids->pdata, ids->len));
  cs_engine_set (change, CS_OBJECT_FENCE_DEVICE, device->id, "LastTest", g_variant_dict_end (&test));
  if (g_str_equal (before, ok ? "ready" : "failed"))
    return;
  text = ok ? g_strdup_printf (_("Fence device “%s” is responding"), cs_fence_device_get_name (device))
            : g_strdup_printf (_("Fence device “%s” failed: %s"), cs_fence_device_get_name (device), message);
  cs_transaction_add_event (change, cs_event_new (self->now.wall_us, ok ? CS_EVENT_NOTICE : CS_EVENT_ERROR, ok ? "fence-device-ready" : "fence-device-failed", device->path,
                                                  cs_fence_device_get_name (device), NULL, NULL, text));
}

static void
answer (CsEngine      *self,
        CsRequest     *request,
        CsFenceDevice *device,
        const char    *executor,
        gboolean       ok,
        const char    *message)
{
  g_autoptr(CsTransaction) change = cs_engine_new_change (self, request);
  g_autoptr(GPtrArray) missed = cs_fence_targets_list_unfenced (self->model, device);
  CsNode *unfenced = missed->len > 0 ? missed->pdata[0] : NULL;
  const char *name = cs_fence_device_get_name (device), *tested;

  g_variant_get (request->parameters, "(&o)", &tested);
  if (ok && unfenced != NULL && cs_fence_targets_is_discredited (self->model, device))
    {
      cs_request_return_new_error (request, CLUSTER_ERROR_FAILED,
                                   _("Fence device “%s” responds, but it has falsely reported that it fenced node “%s”. Correct its plugs or address, and then run: cluster drill --fence %s"),
                                   name, cs_node_get_name (unfenced), CS_WORD (cs_node_get_name (unfenced)));
      return;
    }
  if (ok && unfenced != NULL && !g_str_equal (tested, unfenced->path) && g_str_equal (cs_fence_device_get_state (device), "failed"))
    {
      cs_request_return_new_error (request, CLUSTER_ERROR_FAILED,
                                   _("Fence device “%s” responds, but it has failed to fence node “%s”. Test that node: cluster fence test %s %s"),
                                   name, cs_node_get_name (unfenced), CS_WORD (name), CS_WORD (cs_node_get_name (unfenced)));
      return;
    }
  change->summary = g_strdup_printf (_("Fence device “%s” tested"), cs_fence_device_get_name (device));
  note (self, change, device, executor, ok ? CS_FENCE_VERDICT_SUCCESS : CS_FENCE_VERDICT_FAILURE, NULL, message);
  if (ok)
    {
      if (g_str_equal (cs_fence_device_get_state (device), "failed"))
        cs_fencing_monitor_soon (self); /* it may have failed for another node */
      self->fencing->submit_test (self, request, g_steal_pointer (&change));
      return;
    }
  cs_engine_commit (self, g_steal_pointer (&change), NULL);
  cs_request_return_new_error (request, CLUSTER_ERROR_FAILED, _("Fence device “%s” failed: %s"), cs_fence_device_get_name (device), message);
}

static void
take_check (CsEngine      *self,
            CsFenceDevice *device,
            const char    *executor,
            gboolean       ok,
            const char    *message)
{
  gboolean is_local = g_str_equal (executor, cs_model_get_local_node_id (self->model));
  CsTransaction *change;

  if (ok && is_local && check_from_another_node (self, device))
    return;
  if (!ok)
    monitor_within (self, AFTER_FAILURE_US);
  if (!is_news (device, ok, message) || cs_fence_targets_is_discredited (self->model, device))
    return;
  change = cs_engine_new_change (self, NULL);
  if (ok) /* a failed attempt may be on its way into the log */
    cs_ownership_require_same (self, change, CS_OBJECT_FENCE_DEVICE, device->id, "LastTest");
  note (self, change, device, executor, ok ? CS_FENCE_VERDICT_SUCCESS : CS_FENCE_VERDICT_FAILURE, NULL, message);
  cs_engine_commit (self, change, NULL);
}

/* Returns: %FALSE when the order was no test of this node */
gboolean
cs_fencing_tested (CsEngine   *self,
                   const char *id,
                   gboolean    ok,
                   gboolean    was_asked,
                   const char *message)
{
  g_autofree char *device_id = NULL, *text = NULL;
  g_autoptr(CsRequest) request = NULL;
  CsFenceDevice *device;
  const char *executor;
  CsNode *node;
  gpointer test;

  if (!g_str_has_prefix (id, PREFIX))
    return FALSE;
  if (!g_hash_table_lookup_extended (self->fencing->tests, id, NULL, &test))
    return TRUE;
  request = test;
  g_hash_table_remove (self->fencing->tests, id);
  device_id = g_strndup (id + strlen (PREFIX), strcspn (id + strlen (PREFIX), "/"));
  device = cs_model_get_fence_device (self->model, device_id);
  if (device == NULL)
    return TRUE;
  executor = strrchr (id, '@') + 1;
  node = cs_model_get_node (self->model, executor);
  text = ok || node == NULL ? g_strdup (message) : g_strdup_printf (_("tested from node “%s”: %s"), cs_node_get_name (node), message);
  if (request != NULL)
    answer (self, request, device, executor, ok, text);
  else if (!was_asked) /* the order was lost, which says nothing about the device */
    monitor_within (self, AFTER_LOSS_US);
  else
    take_check (self, device, executor, ok, text);
  return TRUE;
}

static void
note_outcome (CsEngine            *self,
              const CsFenceDevice *device,
              const CsNode        *target,
              CsFenceVerdict       verdict,
              const char          *message)
{
  gboolean ok = verdict == CS_FENCE_VERDICT_SUCCESS;
  Outcome outcome = { g_strdup (target->id), ok ? g_strdup ("") : g_strdup_printf (_("the last fencing attempt failed: %s"), message), verdict };

  g_hash_table_replace (self->fencing->outcomes, g_strdup (device->id), g_memdup2 (&outcome, sizeof outcome));
}

/* Remembers how @devices did in an attempt to fence. They are a list of names, as cs_fence_plan_run() returns it. */
void
cs_fencing_note_attempt (CsEngine       *self,
                         CsNode         *target,
                         CsFenceVerdict  verdict,
                         const char     *devices,
                         const char     *message)
{
  g_autoptr(GPtrArray) all = cs_model_list (self->model, CS_OBJECT_FENCE_DEVICE);
  g_autofree char *names = g_strconcat (", ", devices, ", ", NULL);

  for (guint i = 0; i < all->len; i++)
    if (strstr (names, CS_FORMAT (", %s, ", cs_fence_device_get_name (all->pdata[i]))) != NULL)
      note_outcome (self, all->pdata[i], target, verdict, message);
}

/* Remembers the devices that have @failed (see CsFencesDone), also in an earlier level. If there are none, all of @devices have. */
void
cs_fencing_note_failures (CsEngine          *self,
                          CsNode            *target,
                          const char        *devices,
                          const char *const *failed,
                          const char        *message)
{
  g_autoptr(GPtrArray) all = cs_model_list (self->model, CS_OBJECT_FENCE_DEVICE);
  gboolean is_any_named = FALSE;

  for (guint i = 0; i < all->len; i++)
    {
      const char *name = cs_fence_device_get_name (all->pdata[i]);

      if (failed == NULL || !g_strv_contains (failed, name))
        continue;
      note_outcome (self, all->pdata[i], target, CS_FENCE_VERDICT_FAILURE, message);
      is_any_named = TRUE;
    }
  if (!is_any_named)
    cs_fencing_note_attempt (self, target, CS_FENCE_VERDICT_FAILURE, devices, message);
}

static gboolean
is_recorded (CsEngine       *self,
             CsFenceDevice  *device,
             CsNode         *target,
             CsFenceVerdict  verdict)
{
  g_autoptr(GPtrArray) unfenced = cs_fence_targets_list_unfenced (self->model, device);
  gboolean has_failed = verdict != CS_FENCE_VERDICT_SUCCESS;

  if (verdict == CS_FENCE_VERDICT_FALSE_SUCCESS && cs_fence_targets_has (device, target) && !cs_fence_targets_is_discredited (self->model, device))
    return FALSE;
  return g_str_equal (cs_fence_device_get_state (device), "failed") == has_failed
         && (!cs_fence_targets_has (device, target) || g_ptr_array_find (unfenced, target, NULL) == has_failed);
}

static void
recorded_cb (CsEngine     *self,
             const char   *subject,
             const GError *error)
{
  self->fencing->record_us = error != NULL ? self->now.steady_us + AFTER_CHANGE_US : 0;
  if (error != NULL)
    cs_timers_set (self->timers, CS_TIMER_FENCING, "outcomes", self->fencing->record_us);
}

/* Commits the outcomes that change the state of a device. One of two nodes fences without quorum, so this can be much later. */
void
cs_fencing_record_attempts (CsEngine *self)
{
  GHashTableIter iter;
  const Outcome *outcome;
  const char *id;

  if (g_hash_table_size (self->fencing->outcomes) == 0 || self->now.steady_us < self->fencing->record_us ||
      !self->presence->membership->has_quorum)
    return;
  g_hash_table_iter_init (&iter, self->fencing->outcomes);
  while (g_hash_table_iter_next (&iter, (gpointer *) &id, (gpointer *) &outcome))
    {
      CsNode *target = cs_model_get_node (self->model, outcome->target);
      const char *failure = outcome->failure;
      CsFenceDevice *device = cs_model_get_fence_device (self->model, id);
      g_autofree char *key = cs_engine_key (CS_OBJECT_FENCE_DEVICE, id, "Name");
      CsTransaction *change;

      if (device == NULL || target == NULL || is_recorded (self, device, target, outcome->verdict))
        {
          g_hash_table_iter_remove (&iter);
          continue;
        }
      change = cs_engine_new_change (self, NULL);
      cs_transaction_add_condition (change, CS_CONDITION_EXISTS, key, NULL, 0);
      note (self, change, device, cs_model_get_local_node_id (self->model), outcome->verdict, target, failure);
      self->fencing->record_us = G_MAXINT64;
      cs_engine_commit_own (self, change, recorded_cb, id);
      return;
    }
}
