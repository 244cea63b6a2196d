/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-founding-private.h"

/* Does the steps of a founding, one after the other. Whatever does not become a node is taken out of the list of nodes again, and the next one goes on. */

/* A service that begins anew, and a node that catches up. */
#define LIMIT_S 120

typedef struct _Run Run;

struct _Run
{
  GTask *task;             /* (owned) */
  AdminFounding *founding; /* of the task */
  guint next;              /* number of the step after this one */
  AdminStep *step;         /* (owned) (nullable) */
  char *node;              /* (owned) (nullable): path of a node that is in the list and has not come yet */
  char *problem;           /* (owned) (nullable): of the first step that failed */
  gboolean (*is_reached) (Run *run);
  guint timeout_id;
};

static void go_on (Run *run);

static ClusterClient *
get_client (Run *run)
{
  return admin_machine_get_client (admin_founding_peek_machine (run->founding, 0));
}

static void
stop_waiting (Run *run)
{
  if (run->is_reached != NULL && get_client (run) != NULL)
    g_signal_handlers_disconnect_by_data (get_client (run), run);
  run->is_reached = NULL;
  g_clear_handle_id (&run->timeout_id, g_source_remove);
}

static void
finish (Run *run)
{
  run->founding->is_running = FALSE;
  if (run->problem != NULL)
    g_task_return_new_error (run->task, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, "%s", run->problem);
  else
    g_task_return_boolean (run->task, TRUE);
  g_clear_object (&run->step);
  g_object_unref (run->task);
  g_free (run->node);
  g_free (run->problem);
  g_free (run);
}

static void
succeed (Run *run)
{
  stop_waiting (run);
  g_clear_pointer (&run->node, g_free);
  if (admin_step_get_kind (run->step) == ADMIN_STEP_CREATE)
    run->founding->joins = TRUE;
  admin_step_set (run->step, ADMIN_STEP_DONE, "");
  if (admin_step_get_kind (run->step) != ADMIN_STEP_WITNESS)
    admin_machine_ask (admin_step_get_machine (run->step), run->founding->may_replace);
  go_on (run);
}

/* Without the first node there is nothing to go on with. */
static void
fail (Run        *run,
      const char *why,
      const char *rest)
{
  g_autofree char *text = g_strconcat (why, "\n", rest, NULL);

  stop_waiting (run);
  if (run->problem == NULL)
    run->problem = g_strdup_printf ("%s: %s", admin_machine_get_title (admin_step_get_machine (run->step)), text);
  admin_step_set (run->step, ADMIN_STEP_FAILED, text);
  if (admin_step_get_kind (run->step) == ADMIN_STEP_CREATE)
    finish (run);
  else
    go_on (run);
}

/* ---- waiting ---- */

static gboolean
late_cb (gpointer user_data)
{
  Run *run = user_data;

  run->timeout_id = 0;
  g_clear_pointer (&run->node, g_free);
  fail (run, _("The machine was set up, but timed out while joining the cluster."), _("Run “systemctl status clusterd corosync” on that machine to find the cause. It joins automatically once the problem is fixed."));
  return G_SOURCE_REMOVE;
}

static void
look_cb (Run *run)
{
  if (run->is_reached != NULL && run->is_reached (run))
    succeed (run);
}

static void
await (Run *run,
       gboolean (*is_reached) (Run *run))
{
  static const char *const signals[] = { "ready", "object-added", "object-changed", "notify::connected" };

  run->is_reached = is_reached;
  run->timeout_id = g_timeout_add_seconds (LIMIT_S, late_cb, run);
  for (guint i = 0; i < G_N_ELEMENTS (signals); i++)
    g_signal_connect_swapped (get_client (run), signals[i], G_CALLBACK (look_cb), run);
  look_cb (run);
}

static gboolean
is_up (ClusterNode *node)
{
  g_autoptr(GVariant) state = node != NULL ? cluster_object_get_value (CLUSTER_OBJECT (node), "State") : NULL;

  return state != NULL && g_str_equal (g_variant_get_string (state, NULL), "up");
}

static gboolean
is_made (Run *run)
{
  ClusterClient *client = get_client (run);
  ClusterCluster *cluster = cluster_client_get_connected (client) ? cluster_client_get_cluster (client) : NULL;

  return cluster != NULL && is_up (cluster_cluster_get_local_node (cluster));
}

static gboolean
has_come (Run *run)
{
  ClusterClient *client = get_client (run);

  return cluster_client_get_connected (client) && is_up (cluster_client_find_node (client, admin_machine_get_name (admin_step_get_machine (run->step))));
}

/* ---- the first node ---- */

static void
created_cb (GObject      *source,
            GAsyncResult *result,
            gpointer      user_data)
{
  Run *run = user_data;
  g_autoptr(GError) error = NULL;
  g_autoptr(ClusterOutcome) outcome = cluster_object_call_finish (CLUSTER_OBJECT (source), result, &error);

  if (outcome != NULL)
    await (run, is_made);
  else
    fail (run, error->message, _("The other machines were not changed. Fix the problem and try again."));
}

static void
create (Run *run)
{
  AdminMachine *machine = admin_step_get_machine (run->step);
  g_auto(GStrv) addresses = admin_machine_dup_chosen (machine, run->founding->n_networks);
  GVariantDict properties;

  g_variant_dict_init (&properties, NULL);
  g_variant_dict_insert (&properties, "addresses", "^as", addresses);
  g_variant_dict_insert (&properties, "node", "s", admin_machine_get_name (machine));
  g_variant_dict_insert (&properties, "replace", "b", run->founding->may_replace);
  cluster_object_call_async (CLUSTER_OBJECT (cluster_client_get_setup (admin_machine_get_client (machine))), "Create",
                             g_variant_new ("(s@a{sv})", run->founding->name, g_variant_dict_end (&properties)), NULL, NULL, created_cb, run);
}

/* ---- the others ---- */

static void
evicted_cb (GObject      *source,
            GAsyncResult *result,
            gpointer      user_data)
{
  Run *run = user_data;
  g_autoptr(GError) error = NULL;
  g_autoptr(ClusterOutcome) outcome = cluster_object_call_finish (CLUSTER_OBJECT (source), result, &error);
  g_autofree char *why = g_strdup (admin_step_get_text (run->step)), *rest = NULL;

  g_clear_pointer (&run->node, g_free);
  if (outcome == NULL)
    rest = g_strdup_printf (_("The machine is still listed as a node (%s). Remove it with “cluster node evict %s” and try again."), error->message,
                            admin_machine_get_name (admin_step_get_machine (run->step)));
  fail (run, why, rest != NULL ? rest : _("The machine was removed from the cluster again and is unchanged. Fix the problem and try again."));
}

/* What was begun for a machine that does not come. */
static void
take_back (Run        *run,
           const char *why)
{
  ClusterObject *node = run->node != NULL ? cluster_client_get_object (get_client (run), run->node) : NULL;

  if (node == NULL)
    {
      fail (run, why, _("The machine was not changed. Fix the problem and try again."));
      return;
    }
  admin_step_set (run->step, ADMIN_STEP_RUNNING, why);
  cluster_object_call_async (node, "Evict", NULL, g_variant_new_parsed ("{'confirm': <%s>}", admin_founding_get_name (run->founding)), NULL, evicted_cb, run);
}

static void
joined_cb (GObject      *source,
           GAsyncResult *result,
           gpointer      user_data)
{
  Run *run = user_data;
  g_autoptr(GError) error = NULL;
  g_autoptr(ClusterOutcome) outcome = cluster_object_call_finish (CLUSTER_OBJECT (source), result, &error);

  if (outcome != NULL)
    await (run, has_come);
  else
    take_back (run, error->message);
}

static void
added_cb (GObject      *source,
          GAsyncResult *result,
          gpointer      user_data)
{
  Run *run = user_data;
  AdminMachine *machine = admin_step_get_machine (run->step);
  g_autoptr(GError) error = NULL;
  g_autoptr(ClusterOutcome) outcome = cluster_object_call_finish (CLUSTER_OBJECT (source), result, &error);
  g_autoptr(GVariant) answer = outcome != NULL ? g_variant_ref (cluster_outcome_get_result (outcome)) : NULL;
  const char *token = NULL;
  ClusterSetup *setup;

  if (answer == NULL || !g_variant_lookup (answer, "token", "&s", &token))
    {
      take_back (run, error != NULL ? error->message : _("The cluster did not return a join token."));
      return;
    }
  run->node = g_strdup (cluster_outcome_get_object_path (outcome));
  setup = cluster_client_get_setup (admin_machine_get_client (machine));
  cluster_object_call_async (CLUSTER_OBJECT (setup), "Join",
                             g_variant_new ("(s@a{sv})", "", g_variant_new_parsed ("{'token': <%s>, 'replace': <%b>}", token, run->founding->may_replace)),
                             NULL, NULL, joined_cb, run);
}

static void
join (Run *run)
{
  AdminMachine *machine = admin_step_get_machine (run->step);
  g_auto(GStrv) addresses = admin_machine_dup_chosen (machine, run->founding->n_networks);
  GVariantDict properties;

  g_variant_dict_init (&properties, NULL);
  g_variant_dict_insert (&properties, "Addresses", "^as", addresses);
  g_variant_dict_insert (&properties, "Clock", "x", admin_machine_get_clock (machine));
  g_variant_dict_insert (&properties, "ProtocolLevel", "u", admin_machine_get_level (machine));
  g_variant_dict_insert (&properties, "Version", "s", admin_machine_get_version (machine));
  cluster_object_call_async (CLUSTER_OBJECT (cluster_client_get_cluster (get_client (run))), "AddNode",
                             g_variant_new ("(s@a{sv})", admin_machine_get_name (machine), g_variant_dict_end (&properties)), NULL, NULL, added_cb, run);
}

/* ---- the witness ---- */

static void
witness_set_cb (GObject      *source,
                GAsyncResult *result,
                gpointer      user_data)
{
  Run *run = user_data;
  g_autoptr(GError) error = NULL;
  g_autoptr(ClusterOutcome) outcome = cluster_object_call_finish (CLUSTER_OBJECT (source), result, &error);

  if (outcome != NULL)
    succeed (run);
  else
    fail (run, error->message, _("The cluster works without the witness. Try again with another path, or skip the witness."));
}

static void
set_witness (Run *run)
{
  cluster_object_call_async (CLUSTER_OBJECT (cluster_client_get_quorum (get_client (run))), "SetWitness",
                             g_variant_new ("(s@a{sv})", "disk", g_variant_new_parsed ("{'Path': <%s>}", run->founding->witness)), NULL, NULL, witness_set_cb, run);
}

/* ---- all of it ---- */

/* What was done in an earlier attempt is not done again. */
static void
go_on (Run *run)
{
  static void (*const act[]) (Run *run) = { [ADMIN_STEP_CREATE] = create, [ADMIN_STEP_JOIN] = join, [ADMIN_STEP_WITNESS] = set_witness };

  do
    {
      g_clear_object (&run->step);
      run->step = g_list_model_get_item (G_LIST_MODEL (run->founding->steps), run->next++);
    }
  while (run->step != NULL && admin_step_get_state (run->step) == ADMIN_STEP_DONE);
  if (run->step == NULL)
    {
      finish (run);
      return;
    }
  admin_step_set (run->step, ADMIN_STEP_RUNNING, "");
  act[admin_step_get_kind (run->step)] (run);
}

/**
 * admin_founding_run_async:
 * @self: a founding, planned
 * @callback: called when every step was tried
 * @user_data: for @callback
 *
 * Does it. The steps tell how far they are. Called again, it tries those that failed.
 */
void
admin_founding_run_async (AdminFounding       *self,
                          GAsyncReadyCallback  callback,
                          gpointer             user_data)
{
  Run *run = g_new0 (Run, 1);

  run->task = g_task_new (self, NULL, callback, user_data);
  run->founding = self;
  self->is_running = TRUE;
  go_on (run);
}

/**
 * admin_founding_run_finish:
 * @self: a founding
 * @result: what the callback was given
 * @error: the first thing that failed, with its machine, what was taken back, and what to do
 *
 * Returns: whether all was done
 */
gboolean
admin_founding_run_finish (AdminFounding  *self,
                           GAsyncResult   *result,
                           GError        **error)
{
  return g_task_propagate_boolean (G_TASK (result), error);
}
