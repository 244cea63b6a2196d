/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-job-time.h"
#include "admin-request-private.h"
#include "admin-request-version.h"
#include "admin-votes.h"

/* What the service is asked about a request, and how it is carried out. */

#define MAX_CONFLICTS 20

/* ---- plan ---- */

static void
return_plan (GTask         *task,
             GVariant      *plan,
             ClusterObject *callee)
{
  AdminRequest *self = g_task_get_source_object (task);
  gboolean is_clean = !g_str_equal (self->action->method, "Fence");
  g_auto(GVariantDict) dict = G_VARIANT_DICT_INIT (plan);
  g_autoptr(GVariant) whole = NULL;
  AdminPlan *words;

  /* The service has planned only the stop before an undo, or the first of several calls. */
  if (self->reverts != NULL && (!g_variant_dict_contains (&dict, "changes") || admin_request_count_calls (self) > 1))
    g_variant_dict_insert_value (&dict, "changes", self->reverts);
  whole = g_variant_ref_sink (g_variant_dict_end (&dict));
  words = admin_plan_new_full (whole, cluster_object_get_client (callee), is_clean);
  if (g_str_equal (self->action->method, "Rebalance") && !words->migrates)
    g_ptr_array_add (words->effects, g_strdup (_("No migration would improve the balance.")));
  g_task_return_pointer (task, words, (GDestroyNotify) admin_plan_free);
}

static void
planned_cb (GObject      *source,
            GAsyncResult *result,
            gpointer      user_data)
{
  g_autoptr(GTask) task = user_data;
  GError *error = NULL;
  g_autoptr(ClusterOutcome) outcome = cluster_object_call_finish (CLUSTER_OBJECT (source), result, &error);
  g_autoptr(GVariant) plan = outcome != NULL ? cluster_outcome_get_plan (outcome) : NULL;

  if (error != NULL)
    g_task_return_error (task, error);
  else if (g_variant_lookup (cluster_outcome_get_result (outcome), "sequence", "@a{sv}", NULL))
    return_plan (task, cluster_outcome_get_result (outcome), CLUSTER_OBJECT (source));
  else
    return_plan (task, plan, CLUSTER_OBJECT (source));
}

/* Nothing is taken offline for a change that is refused afterwards, such as one that others built on. */
static void
try_first (GTask               *task,
           GAsyncReadyCallback  callback)
{
  AdminRequest *self = g_task_get_source_object (task);
  AdminChoices *choices = admin_request_choose (self, 0);
  const char *method;
  ClusterObject *callee = admin_action_get_callee (self->action, admin_request_get_object (self), &method);

  cluster_object_call_async (callee, method, admin_choices_get_arguments (choices, self->action), admin_request_build_options (self, NULL),
                             g_task_get_cancellable (task), callback, task);
}

/* That it runs is looked at last, and is no obstacle. Returns: what has to be stopped now; %NULL: nothing, or @task was answered and @is_refused */
static ClusterObject *
find_stopped (GTask        *task,
              GObject      *source,
              GAsyncResult *result,
              gboolean     *is_refused)
{
  GError *error = NULL;
  g_autoptr(ClusterOutcome) outcome = cluster_object_call_finish (CLUSTER_OBJECT (source), result, &error);

  *is_refused = outcome == NULL && !g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE);
  if (!*is_refused)
    {
      g_clear_error (&error);
      return admin_request_get_stopped (g_task_get_source_object (task));
    }
  g_task_return_error (task, error);
  g_object_unref (task);
  return NULL;
}

static void
tried_for_plan_cb (GObject      *source,
                   GAsyncResult *result,
                   gpointer      user_data)
{
  GTask *task = user_data;
  gboolean is_refused;
  ClusterObject *stopped = find_stopped (task, source, result, &is_refused);

  if (stopped != NULL)
    cluster_object_call_async (stopped, "Offline", NULL, g_variant_new_parsed ("{'plan': <true>}"), g_task_get_cancellable (task), planned_cb, task);
  else if (!is_refused)
    try_first (task, planned_cb); /* it went offline by itself meanwhile */
}

static void
planned_together_cb (GObject      *source,
                     GAsyncResult *result,
                     gpointer      user_data)
{
  g_autoptr(GTask) task = user_data;
  GError *error = NULL;
  g_autoptr(GVariant) reply = cluster_object_query_finish (CLUSTER_OBJECT (source), result, &error);
  g_autoptr(GVariant) plan = reply != NULL ? g_variant_get_child_value (reply, 0) : NULL;

  if (error != NULL)
    g_task_return_error (task, error);
  else
    return_plan (task, plan, CLUSTER_OBJECT (source));
}

/* As org.cluster.Cluster.Plan takes them. */
static GVariant *
build_calls (AdminRequest *self)
{
  GVariantBuilder builder;

  g_variant_builder_init (&builder, G_VARIANT_TYPE ("a(osav)"));
  for (guint i = 0; i < self->objects->len; i++)
    {
      g_autoptr(GVariant) arguments = g_variant_ref_sink (admin_choices_get_arguments (admin_request_choose (self, i), self->action));

      g_variant_builder_open (&builder, G_VARIANT_TYPE ("(osav)"));
      g_variant_builder_add (&builder, "o", cluster_object_get_path (self->objects->pdata[i]));
      g_variant_builder_add (&builder, "s", self->action->method);
      g_variant_builder_open (&builder, G_VARIANT_TYPE ("av"));
      for (gsize j = 0; j < g_variant_n_children (arguments); j++)
        {
          g_autoptr(GVariant) argument = g_variant_get_child_value (arguments, j);

          g_variant_builder_add (&builder, "v", argument);
        }
      g_variant_builder_close (&builder);
      g_variant_builder_close (&builder);
    }
  return g_variant_new ("(a(osav))", &builder);
}

static void
ask_for_plan (GObject      *source,
              GAsyncResult *result,
              gpointer      task)
{
  AdminRequest *self = ADMIN_REQUEST (source);
  ClusterClient *client = cluster_object_get_client (admin_request_get_object (self));

  if (self->action->argument == ADMIN_ARGUMENT_VERSION)
    admin_request_plan_version (self, planned_cb, task);
  else if (admin_request_get_stopped (self) != NULL)
    try_first (task, tried_for_plan_cb);
  else if (admin_request_count_calls (self) > 1 && client != NULL && !admin_request_is_undo (self))
    cluster_object_query_async (CLUSTER_OBJECT (cluster_client_get_cluster (client)), "Plan", build_calls (self), NULL, g_task_get_cancellable (task),
                                planned_together_cb, task);
  else
    try_first (task, planned_cb);
}

/**
 * admin_request_plan_async:
 * @self: a request of which admin_request_can_plan() is true
 * @cancellable: (nullable): ends the waiting
 * @callback: called with the answer
 * @user_data: for @callback
 *
 * Asks the service what would happen. Changes nothing.
 */
void
admin_request_plan_async (AdminRequest        *self,
                          GCancellable        *cancellable,
                          GAsyncReadyCallback  callback,
                          gpointer             user_data)
{
  GTask *task = g_task_new (self, cancellable, callback, user_data);

  if (admin_request_is_undo (self) && self->reverts == NULL)
    admin_request_read_history_async (self, ask_for_plan, task);
  else
    ask_for_plan (G_OBJECT (self), NULL, task);
}

/**
 * admin_request_plan_finish:
 * @self: a request
 * @result: what the callback was given
 * @error: why the service would refuse it
 *
 * Returns: (transfer full): what would happen
 */
AdminPlan *
admin_request_plan_finish (AdminRequest  *self,
                           GAsyncResult  *result,
                           GError       **error)
{
  AdminPlan *plan;

  g_return_val_if_fail (g_task_is_valid (result, self), NULL);
  plan = g_task_propagate_pointer (G_TASK (result), error);
  if (plan != NULL)
    self->needs_name = plan->needs_name;
  if (plan != NULL)
    self->expected_ms = plan->is_measured ? MAX (plan->duration_ms, 1) : 0; /* no time at all is a prediction, too */
  return plan;
}

/* ---- carry out ---- */

static void send_next (GTask *task);

/*
 * The service refuses a change if the cluster changed between its decision and its commit, as when a group is handed over during a drain.
 * It does not repeat a call that has a request ID, so the call is sent again with a new ID. A conflict of Undo is final.
 */
static gboolean
lost_race (AdminRequest *self,
           const GError *error)
{
  return g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_CONFLICT) && !g_str_equal (self->action->method, "Undo")
         && self->n_conflicts < MAX_CONFLICTS;
}

/* What was done stays done: what is sent again after an error begins where that was. */
static void
sent_cb (GObject      *source,
         GAsyncResult *result,
         gpointer      user_data)
{
  GTask *task = user_data;
  AdminRequest *self = g_task_get_source_object (task);
  GPtrArray *outcomes = g_task_get_task_data (task);
  GError *error = NULL;
  ClusterOutcome *outcome = cluster_object_call_finish (CLUSTER_OBJECT (source), result, &error);
  const char *path;
  guint64 revision;

  if (lost_race (self, error))
    {
      g_error_free (error);
      self->n_conflicts++;
      admin_request_renew (self);
      send_next (task);
      return;
    }
  self->n_conflicts = 0;
  if (outcome == NULL)
    {
      if (!g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_IN_DOUBT))
        {
          admin_request_renew (self);
          if (self->n_sent > 0)
            g_prefix_error (&error, _("Only %u of %u completed. "), self->n_sent, self->objects->len);
        }
      g_task_return_error (task, error);
      g_object_unref (task);
      return;
    }
  revision = cluster_outcome_get_revision (outcome);
  if (revision != 0)
    g_array_append_val (self->made, revision);
  if (g_variant_lookup (cluster_outcome_get_result (outcome), "path", "&s", &path))
    {
      g_free (self->answer);
      self->answer = g_strdup (path);
    }
  /* A plan for several objects does not tell the time of each. */
  admin_job_time_follow (cluster_object_get_client (CLUSTER_OBJECT (source)), outcome, self->sent_us, self->objects->len == 1 ? self->expected_ms : 0);
  self->n_sent++;
  g_ptr_array_add (outcomes, outcome);
  send_next (task);
}

static void
controlled_cb (GObject      *source,
               GAsyncResult *result,
               gpointer      user_data)
{
  g_autoptr(GTask) task = user_data;
  GError *error = NULL;
  g_autoptr(GVariant) reply = cluster_object_query_finish (CLUSTER_OBJECT (source), result, &error);

  if (reply != NULL)
    g_task_return_pointer (task, g_ptr_array_new (), (GDestroyNotify) g_ptr_array_unref);
  else
    g_task_return_error (task, error);
}

static void
send_next (GTask *task)
{
  AdminRequest *self = g_task_get_source_object (task);
  const AdminChoices *choices;
  ClusterObject *callee;
  const char *method, *node;
  g_autofree char *id = NULL;

  if (self->n_sent == admin_request_count_calls (self))
    {
      g_task_return_pointer (task, g_ptr_array_ref (g_task_get_task_data (task)), (GDestroyNotify) g_ptr_array_unref);
      g_object_unref (task);
      return;
    }
  id = g_strdup_printf ("%s-%u", self->id, self->n_sent);
  self->sent_us = g_get_monotonic_time ();
  choices = admin_request_choose (self, self->n_sent);
  callee = admin_action_get_callee (self->action, self->objects->pdata[self->n_sent], &method);
  node = choices->values[ADMIN_CHOICE_NODE];
  /* Control and ResolveCheckpoint take none of the common options, and have no outcome. */
  if (self->action->argument == ADMIN_ARGUMENT_CONTROL || self->action->argument == ADMIN_ARGUMENT_VERSION)
    cluster_object_query_async (callee, method, admin_choices_get_arguments (choices, self->action),
                                node != NULL ? g_variant_new_parsed ("{'node': <%o>}", node) : NULL, NULL, controlled_cb, task);
  else
    cluster_object_call_async (callee, method, admin_choices_get_arguments (choices, self->action),
                               admin_request_build_options (self, id), NULL, sent_cb, task);
}

static void
offline_cb (GObject      *source,
            GAsyncResult *result,
            gpointer      user_data)
{
  GTask *task = user_data;
  GError *error = NULL;

  if (cluster_outcome_wait_finish (CLUSTER_OUTCOME (source), result, &error))
    {
      send_next (task);
      return;
    }
  g_task_return_error (task, error);
  g_object_unref (task);
}

static void
stopped_cb (GObject      *source,
            GAsyncResult *result,
            gpointer      user_data)
{
  GTask *task = user_data;
  GError *error = NULL;
  g_autoptr(ClusterOutcome) outcome = cluster_object_call_finish (CLUSTER_OBJECT (source), result, &error);

  if (outcome != NULL)
    {
      cluster_outcome_wait_async (outcome, NULL, offline_cb, task);
      return;
    }
  g_task_return_error (task, error);
  g_object_unref (task);
}

static void
tried_cb (GObject      *source,
          GAsyncResult *result,
          gpointer      user_data)
{
  GTask *task = user_data;
  gboolean is_refused;
  ClusterObject *stopped = find_stopped (task, source, result, &is_refused);

  if (stopped != NULL)
    cluster_object_call_async (stopped, "Offline", NULL, NULL, NULL, stopped_cb, task);
  else if (!is_refused)
    send_next (task);
}

/* For the way back: the node that all of the groups are on, or the witness. */
static char *
find_origin (AdminRequest *self)
{
  ClusterClient *client = cluster_object_get_client (admin_request_get_object (self));
  ClusterNode *origin = NULL;

  if (self->action->argument == ADMIN_ARGUMENT_WITNESS || self->action->argument == ADMIN_ARGUMENT_NO_WITNESS)
    return client != NULL ? admin_votes_dup_witness_path (client) : NULL;
  for (guint i = 0; i < self->objects->len; i++)
    {
      ClusterNode *owner = CLUSTER_IS_GROUP (self->objects->pdata[i]) ? cluster_group_get_owner (self->objects->pdata[i]) : NULL;

      if (owner == NULL || (i > 0 && owner != origin))
        return NULL;
      origin = owner;
    }
  return g_strdup (cluster_object_get_path (CLUSTER_OBJECT (origin)));
}

static void
begin_sending (GTask *task)
{
  AdminRequest *self = g_task_get_source_object (task);

  if (self->n_sent == 0)
    {
      g_free (self->origin);
      self->origin = find_origin (self);
    }
  g_task_set_task_data (task, g_ptr_array_new_with_free_func (g_object_unref), (GDestroyNotify) g_ptr_array_unref);
  if (admin_request_get_stopped (self) != NULL)
    try_first (task, tried_cb);
  else
    send_next (task);
}

/**
 * admin_request_send_async:
 * @self: a request of which admin_request_can_send() is true
 * @callback: called when it is decided; what follows may take longer, see cluster_outcome_wait_async()
 * @user_data: for @callback
 *
 * Has it carried out, object by object. Sent again after its answer was lost, it is done once only.
 */
void
admin_request_send_async (AdminRequest        *self,
                          GAsyncReadyCallback  callback,
                          gpointer             user_data)
{
  begin_sending (g_task_new (self, NULL, callback, user_data));
}

/**
 * admin_request_send_finish:
 * @self: a request
 * @result: what the callback was given
 * @error: as the service words it
 *
 * Returns: (transfer full) (element-type ClusterOutcome): what was decided
 */
GPtrArray *
admin_request_send_finish (AdminRequest  *self,
                           GAsyncResult  *result,
                           GError       **error)
{
  g_return_val_if_fail (g_task_is_valid (result, self), NULL);
  return g_task_propagate_pointer (G_TASK (result), error);
}

static void
screened_cb (GObject      *source,
             GAsyncResult *result,
             gpointer      user_data)
{
  g_autoptr(GTask) task = user_data;
  g_autoptr(GError) error = NULL;
  g_autoptr(AdminPlan) plan = g_task_propagate_pointer (G_TASK (result), &error);
  gboolean is_undo = admin_request_is_undo (ADMIN_REQUEST (source));

  if (plan != NULL && (plan->interrupts || (is_undo && (plan->deletes || plan->migrates || plan->needs_consent || plan->warnings->len > 0))))
    g_task_return_pointer (task, NULL, NULL);
  else if (plan != NULL || g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_UNSUPPORTED))
    begin_sending (g_steal_pointer (&task));
  else
    g_task_return_error (task, g_steal_pointer (&error));
}

/**
 * admin_request_send_unasked_async:
 * @self: a request that the user has not seen the plan of
 * @callback: called with the outcome
 * @user_data: for @callback
 *
 * Sends the request unless it would interrupt clients, or is an undo that needs confirmation. In that case,
 * admin_request_send_finish() returns %NULL without an error.
 */
void
admin_request_send_unasked_async (AdminRequest        *self,
                                  GAsyncReadyCallback  callback,
                                  gpointer             user_data)
{
  GTask *task = g_task_new (self, NULL, callback, user_data);

  /* A hold or a cancellation may be urgent. */
  if (g_str_equal (self->action->method, "Hold") || g_str_equal (self->action->method, "CancelSequence"))
    begin_sending (task);
  else if (self->fuss != ADMIN_FUSS_QUIET && admin_request_is_undo (self))
    {
      g_task_return_pointer (task, NULL, NULL);
      g_object_unref (task);
    }
  else
    admin_request_plan_async (self, NULL, screened_cb, task);
}
