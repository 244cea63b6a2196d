/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cluster-fence-agents.h"
#include "cs-fence-client.h"
#include "cs-fence-device.h"
#include "cs-fence-executor.h"
#include "cs-fence-operations.h"
#include "cs-fence-plan.h"
#include "cs-fence-targets.h"

/* Carries an order out, in a thread of its own: agents take their time. */

/* Groups of the node that was cut off start elsewhere now, and many power supplies want a pause. */
#define ON_AFTER_US (2 * G_USEC_PER_SEC)
#define WITHDRAWAL_POLL_US (100 * G_TIME_SPAN_MILLISECOND)
/* A device may have accepted the order of an agent that was interrupted. It is watched for a short time, because the
 * node stays out of the cluster meanwhile. A slower device is told later to switch the power on. */
#define WATCH_US (5 * G_TIME_SPAN_SECOND)
#define ON_AFTER_INTERRUPTION_US (30 * G_TIME_SPAN_SECOND)

typedef struct
{
  CsFenceClient *client;
  GVariant *order;
  GCancellable *withdrawal; /* (nullable) */
  GVariant *levels; /* NULL: the order has none */
  const char *target;
  GPtrArray *obeyed; /* (element-type GVariant): devices */
  GHashTable *rebooted; /* names of the devices that have reset the node, so that no `on` follows */
  gboolean is_interrupted;
  gboolean is_sbd_weak;
} Work;

static void
clear (gpointer data)
{
  Work *work = data;

  cs_fence_client_unref (work->client);
  g_variant_unref (work->order);
  g_clear_object (&work->withdrawal);
  g_ptr_array_unref (work->obeyed);
  g_hash_table_unref (work->rebooted);
  g_clear_pointer (&work->levels, g_variant_unref);
}

static void
work_unref (gpointer data)
{
  g_atomic_rc_box_release_full (data, clear);
}

/* Devices that share a level, as for two power supplies, must all be off at the same time: a reset by one of them proves nothing. */
static gboolean
shares_level (Work     *work,
              GVariant *device)
{
  for (gsize i = 0; i < g_variant_n_children (work->levels); i++)
    {
      g_autoptr(GVariant) level = g_variant_get_child_value (work->levels, i);
      gsize count = g_variant_n_children (level);

      for (gsize j = 0; j < count && count > 1; j++)
        {
          g_autoptr(GVariant) member = g_variant_get_child_value (level, j);

          if (g_variant_equal (member, device))
            return TRUE;
        }
    }
  return FALSE;
}

/* Agents succeed at once for a machine that they believe to be off, so such a device would fence nothing. */
static gboolean
check_power (Work        *work,
             const char  *agent,
             const char  *node,
             GVariant    *result,
             GError     **error)
{
  g_autofree const char **running = NULL;
  const char *status = "";

  g_variant_lookup (result, "status", "&s", &status);
  if (!g_str_equal (status, "off") || cluster_fence_agent_get_proof (agent) == CLUSTER_FENCE_PROOF_DUMMY ||
      !g_variant_lookup (work->order, "running", "^a&s", &running) || !g_strv_contains (running, node))
    return TRUE;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("%s reports that node “%s” is off, but the node is running. Check the device's address and plug"), agent, node);
  return FALSE;
}

/* A device that answers may still not know the plug of a node, or control only one machine whatever the plug. */
static gboolean
check_plugs (Work        *work,
             GVariant    *plugs,
             const char  *agent,
             GVariant    *parameters,
             GError     **error)
{
  const char *node, *plug;
  GVariantIter iter;

  g_variant_iter_init (&iter, plugs);
  while (g_variant_iter_next (&iter, "{&s&s}", &node, &plug))
    {
      g_autoptr(GVariant) result = cs_fence_client_call (work->client, g_variant_new ("(ssssu@a{ss})", "status", agent, node, plug, 0, parameters), NULL, error);
      gboolean ignores_plug = FALSE;

      if (result == NULL)
        {
          g_prefix_error (error, _("checking the plug of node “%s”: "), node);
          return FALSE;
        }
      if (!check_power (work, agent, node, result, error))
        return FALSE;
      if (g_variant_n_children (plugs) > 1 && g_variant_lookup (result, "ignores-plug", "b", &ignores_plug) && ignores_plug)
        {
          g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                       _("%s controls a single machine, but the device is in the fence levels of several nodes. Create one device for each node"), agent);
          return FALSE;
        }
    }
  return TRUE;
}

/* A level is never left half done: the node could stay without power. */
static gboolean
await_delay (Work    *work,
             guint    delay_ms,
             GError **error)
{
  GCancellable *withdrawal = work->obeyed->len == 0 ? work->withdrawal : NULL;
  gint64 until_us = g_get_monotonic_time () + delay_ms * G_TIME_SPAN_MILLISECOND;

  for (gint64 left_us; (left_us = until_us - g_get_monotonic_time ()) > 0 && !g_cancellable_is_cancelled (withdrawal);)
    g_usleep (MIN (left_us, WITHDRAWAL_POLL_US));
  return !g_cancellable_set_error_if_cancelled (withdrawal, error);
}

/* Returns whether @device has cut the power although its agent was killed. */
static gboolean
watch_interrupted (Work *work, GVariant *device, GError **error)
{
  gint64 until_us = g_get_monotonic_time () + WATCH_US;
  g_autoptr (GVariant) parameters = NULL;
  const char *agent, *plug;

  g_variant_get (device, "(&s&s&s&su@a{ss})", NULL, &agent, &plug, NULL, NULL, &parameters);
  for (gint64 left_us; (left_us = until_us - g_get_monotonic_time ()) > 0; g_usleep (WATCH_US / 10))
    {
      GVariant *request = g_variant_new ("(ssssu@a{ss})", "status", agent, work->target, plug,
                                         (guint) (left_us / G_TIME_SPAN_MILLISECOND) + 1, parameters);
      g_autoptr (GVariant) result = cs_fence_client_call (work->client, request, NULL, NULL);
      const char *status;

      if (result != NULL && g_variant_lookup (result, "status", "&s", &status) && g_str_equal (status, "off"))
        return TRUE;
    }
  work->is_interrupted = TRUE;
  g_ptr_array_add (work->obeyed, g_variant_ref (device));
  return !g_cancellable_set_error_if_cancelled (work->withdrawal, error);
}

static gboolean
call_device (const char  *operation,
             GVariant    *device,
             gpointer     user_data,
             GError     **error)
{
  Work *work = user_data;
  const char *name, *agent, *plug, *action;
  g_autoptr(GVariant) parameters = NULL, result = NULL, plugs = g_variant_lookup_value (work->order, "plugs", G_VARIANT_TYPE ("a{ss}"));
  g_autoptr(GError) failure = NULL;
  GCancellable *withdrawal = NULL;
  gboolean is_rebooted = FALSE;
  guint delay_ms;

  g_variant_get (device, "(&s&s&s&su@a{ss})", &name, &agent, &plug, &action, &delay_ms, &parameters);
  if (g_str_equal (operation, "monitor") && plugs != NULL && g_variant_n_children (plugs) > 0)
    return check_plugs (work, plugs, agent, parameters, error);
  if (g_str_equal (operation, "on") && g_hash_table_contains (work->rebooted, name))
    return TRUE;
  if (g_str_equal (operation, "off"))
    {
      if (!await_delay (work, delay_ms, error))
        return FALSE;
      operation = shares_level (work, device) ? "hold-off" : g_str_equal (action, "reboot") ? "reboot" : "off";
      /* A late "on" for one of two power supplies could defeat a later order unnoticed. */
      withdrawal = work->obeyed->len == 0 && !shares_level (work, device) ? work->withdrawal : NULL;
    }
  result = cs_fence_client_call (work->client, g_variant_new ("(ssssu@a{ss})", operation, agent, work->target, plug, 0, parameters), withdrawal, &failure);
  if (result == NULL && g_cancellable_is_cancelled (withdrawal))
    return watch_interrupted (work, device, error);
  if (result == NULL)
    g_propagate_error (error, g_steal_pointer (&failure));
  if (result == NULL || !check_power (work, agent, work->target, result, error))
    return FALSE;
  g_variant_lookup (result, "weak", "b", &work->is_sbd_weak);
  if (g_variant_lookup (result, "rebooted", "b", &is_rebooted) && is_rebooted)
    g_hash_table_add (work->rebooted, g_strdup (name));
  return TRUE;
}

/* The cluster goes on meanwhile: a machine may take long to be switched on. */
static gpointer
switch_on_in_thread (gpointer data)
{
  Work *work = data;
  g_autofree char *message = NULL;

  g_usleep (work->is_interrupted ? ON_AFTER_INTERRUPTION_US : ON_AFTER_US);
  message = cs_fence_plan_switch_on (work->obeyed, call_device, work);
  if (*message != '\0' && !work->is_interrupted)
    g_warning (_("Node “%s” was fenced but could not be powered on again: %s"), work->target, message);
  work_unref (work);
  return NULL;
}

static void
run_in_thread (GTask        *task,
               gpointer      source,
               gpointer      task_data,
               GCancellable *cancellable)
{
  Work *work = task_data;
  const char *id = "", *verb = "";
  g_autofree char *device = NULL, *message = NULL;
  g_autoptr(GPtrArray) failed = g_ptr_array_new_with_free_func (g_free);
  gboolean is_done = FALSE;
  GVariantDict result;

  work->levels = g_variant_lookup_value (work->order, "levels", G_VARIANT_TYPE (CS_FENCE_LEVELS_TYPE));
  work->target = "";
  g_variant_lookup (work->order, "id", "&s", &id);
  g_variant_lookup (work->order, "verb", "&s", &verb);
  g_variant_lookup (work->order, "target", "&s", &work->target);
  if (work->levels != NULL && (g_str_equal (verb, "fence") || g_str_equal (verb, "status") || g_str_equal (verb, "monitor") || g_str_equal (verb, "sbd")))
    is_done = cs_fence_plan_run (verb, work->levels, call_device, work, work->obeyed, failed, &device, &message) >= 0;
  else
    message = g_strdup (_("invalid fencing request; all nodes must run the same version of the cluster service"));
  g_variant_dict_init (&result, NULL);
  g_variant_dict_insert (&result, "id", "s", id);
  g_variant_dict_insert (&result, "ok", "b", is_done);
  g_variant_dict_insert (&result, "device", "s", device != NULL ? device : "");
  g_variant_dict_insert_value (&result, "failed", g_variant_new_strv ((const char *const *) failed->pdata, failed->len));
  g_variant_dict_insert (&result, "message", "s", work->is_sbd_weak ? CS_SBD_WEAK : message);
  if ((is_done || work->is_interrupted) && g_str_equal (verb, "fence"))
    g_thread_unref (g_thread_new ("fence-on", switch_on_in_thread, g_atomic_rc_box_acquire (work)));
  g_task_return_pointer (task, g_variant_ref_sink (g_variant_dict_end (&result)), (GDestroyNotify) g_variant_unref);
}

/**
 * cs_fence_executor_run_async:
 * @client: by which cluster-fence is asked
 * @order: `a{sv}`, see cs-fence-device.h
 * @withdrawal: (nullable): once it is cancelled, the running agent is killed and no further device is asked to fence
 * @callback: called when it was done, or not
 * @user_data: for @callback
 *
 * Has fence devices asked.
 */
void
cs_fence_executor_run_async (CsFenceClient       *client,
                             GVariant            *order,
                             GCancellable        *withdrawal,
                             GAsyncReadyCallback  callback,
                             gpointer             user_data)
{
  g_autoptr(GTask) task = g_task_new (NULL, NULL, callback, user_data);
  Work *work = g_atomic_rc_box_new0 (Work);

  work->client = cs_fence_client_ref (client);
  work->order = g_variant_ref_sink (order);
  g_set_object (&work->withdrawal, withdrawal);
  work->obeyed = g_ptr_array_new_with_free_func ((GDestroyNotify) g_variant_unref);
  work->rebooted = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  g_task_set_task_data (task, work, work_unref);
  g_task_run_in_thread (task, run_in_thread);
}

/**
 * cs_fence_executor_run_finish:
 * @result: of cs_fence_executor_run_async()
 *
 * Returns: (transfer full): what became of it, `a{sv}`
 */
GVariant *
cs_fence_executor_run_finish (GAsyncResult *result)
{
  return g_task_propagate_pointer (G_TASK (result), NULL);
}
