/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-database-cluster.h"
#include "cs-machine.h"
#include "cs-setup-client.h"
#include "cs-task-runner.h"
#include "cs-task.h"

/* A task starts only after this process has claimed it with a conditional transaction. So an order that was withdrawn
 * never runs, and a restarted service only follows what its predecessor started. */

#define POLL_MS 500
#define START_TRIES 60

struct _CsTaskRunner
{
  char *setup_socket;
  char *boot_id;
  CsModel *model; /* NULL once freed */
  CsDatabase *database;
  char *to_start;   /* id of the task that this process has claimed and not started yet */
  guint n_tries;    /* to start it */
  char *asked;      /* id of the task in the last call to cluster-setup */
  gboolean is_busy; /* a call or a transaction is in flight */
  guint poll_id;
};

static void
clear_cb (gpointer data)
{
  CsTaskRunner *self = data;

  g_free (self->setup_socket);
  g_free (self->boot_id);
  g_free (self->to_start);
  g_free (self->asked);
}

static CsTaskRunner *
begin_work (CsTaskRunner *self)
{
  self->is_busy = TRUE;
  return g_rc_box_acquire (self);
}

/* Returns whether this node has an unfinished task. */
static gboolean
read_own_task (CsTaskRunner *self, CsTask *task)
{
  return self->model != NULL && cs_task_read (cs_model_get_tree (self->model), task)
         && (task->state == CS_TASK_ORDERED || task->state == CS_TASK_RUNNING)
         && g_str_equal (task->node, cs_model_get_local_node_id (self->model));
}

/* After an error, the next poll finds the task unchanged and tries again. */
static void
committed_cb (guint64 index, const GError *error, gpointer user_data)
{
  CsTaskRunner *self = user_data;

  self->is_busy = FALSE;
  g_rc_box_release_full (self, clear_cb);
}

static void
commit (CsTaskRunner *self, const CsTask *task)
{
  CsTransaction *change = cs_transaction_new ();
  guint64 revision = 0;

  cs_tree_lookup (cs_model_get_tree (self->model), CS_TASK_KEY, &revision);
  cs_transaction_add_condition (change, CS_CONDITION_REVISION, CS_TASK_KEY, NULL, revision);
  cs_task_order (change, task);
  cs_database_submit (self->database, change, 0, committed_cb, begin_work (self));
}

static void
claim (CsTaskRunner *self, CsTask *task)
{
  g_free (self->to_start);
  self->to_start = g_strdup (task->id);
  self->n_tries = 0;
  task->state = CS_TASK_RUNNING;
  task->boot_id = self->boot_id;
  commit (self, task);
}

/* @failure is empty after a success. */
static void
finish (CsTaskRunner *self, CsTask *task, const char *failure)
{
  task->state = *failure == '\0' ? CS_TASK_DONE : CS_TASK_FAILED;
  task->message = failure;
  task->command = NULL;
  commit (self, task);
}

/* An error says nothing about a running command, which may be upgrading systemd or cluster-setup. */
static void
answered_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  CsTaskRunner *self = user_data;
  g_autoptr (GError) error = NULL;
  g_autoptr (GVariant) answer = cs_setup_client_call_finish (result, &error);
  const char *failure = NULL;
  CsTask task;

  self->is_busy = FALSE;
  if (read_own_task (self, &task) && g_str_equal (task.id, self->asked))
    {
      if (answer != NULL && g_variant_lookup (answer, "failure", "&s", &failure))
        {
          g_variant_lookup (answer, "reboot-reason", "&s", &task.reboot_reason);
          g_variant_lookup (answer, "unchanged", "b", &task.is_unchanged);
          g_variant_lookup (answer, "kept-back", "&s", &task.kept_back);
        }
      else if (answer != NULL)
        g_clear_pointer (&self->to_start, g_free);
      else if (self->to_start != NULL && ++self->n_tries >= START_TRIES)
        failure = error->message;
      if (failure != NULL)
        finish (self, &task, failure);
    }
  g_rc_box_release_full (self, clear_cb);
}

static void
ask (CsTaskRunner *self, const char *operation, const CsTask *task)
{
  const char *stage = task->kind == CS_TASK_DOWNLOAD ? "download" : task->kind == CS_TASK_INSTALL ? "install" : "";
  GVariant *fields =
    g_variant_new_parsed ("{'id': <%s>, 'node': <%s>, 'command': <%s>, 'stage': <%s>, 'timeout-ms': <%t>}", task->id,
                          task->node, task->command, stage, task->timeout_ms);

  g_free (self->asked);
  self->asked = g_strdup (task->id);
  cs_setup_client_call_async (self->setup_socket, operation, fields, answered_cb, begin_work (self));
}

static void
start (CsTaskRunner *self, CsTask *task)
{
  CsNode *node = cs_model_get_node (self->model, task->node);

  if (node == NULL
      || (task->kind != CS_TASK_DOWNLOAD && !cs_properties_get_boolean (&node->properties, CS_NODE_PAUSED)))
    finish (self, task, _ ("The node was resumed before this step began"));
  else
    ask (self, task->kind == CS_TASK_REBOOT ? "reboot" : "start-command", task);
}

static void
advance (CsTaskRunner *self, CsTask *task)
{
  gboolean has_rebooted = *task->boot_id != '\0' && !g_str_equal (task->boot_id, self->boot_id);

  if (self->setup_socket == NULL)
    finish (self, task, _ ("A cluster service that was started with --state-dir cannot update its machine"));
  else if (has_rebooted && task->kind == CS_TASK_REBOOT)
    finish (self, task, "");
  else if (has_rebooted && task->state == CS_TASK_ORDERED)
    finish (self, task, _ ("The node rebooted before the command started"));
  else if (task->state == CS_TASK_ORDERED)
    claim (self, task);
  else if (g_strcmp0 (self->to_start, task->id) == 0)
    start (self, task);
  else if (task->kind != CS_TASK_REBOOT)
    ask (self, "poll-command", task);
}

static gboolean
poll_cb (gpointer user_data)
{
  CsTaskRunner *self = user_data;
  CsTask task;

  if (!read_own_task (self, &task))
    {
      self->poll_id = 0;
      return G_SOURCE_REMOVE;
    }
  if (!self->is_busy && cs_database_has_contact (self->database) && cs_database_is_synced (self->database))
    advance (self, &task);
  return G_SOURCE_CONTINUE;
}

static void
tree_changed_cb (CsTaskRunner *self)
{
  CsTask task;

  if (self->poll_id == 0 && read_own_task (self, &task))
    self->poll_id = g_timeout_add (POLL_MS, poll_cb, self);
}

static void
return_log (CsRequest *request, GVariant *answer)
{
  const char *output;

  if (answer != NULL && g_variant_lookup (answer, "output", "&s", &output))
    cs_request_return (request, g_variant_new ("(s)", output));
  else
    cs_request_return_new_error (request, CLUSTER_ERROR_NOT_FOUND, _ ("No update command has run on this node"));
}

static void
log_read_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  g_autoptr (CsRequest) request = user_data;
  g_autoptr (GError) error = NULL;
  g_autoptr (GVariant) answer = cs_setup_client_call_finish (result, &error);

  if (answer != NULL)
    return_log (request, answer);
  else
    cs_request_return_new_error (request, CLUSTER_ERROR_FAILED, "%s", error->message);
}

/* Without @setup_socket, every task fails. @boot_id is NULL except on a simulated machine. */
CsTaskRunner *
cs_task_runner_new (const char *setup_socket, const char *boot_id, CsModel *model, CsDatabase *database)
{
  CsTaskRunner *self = g_rc_box_new0 (CsTaskRunner);

  self->setup_socket = g_strdup (setup_socket);
  self->boot_id = boot_id != NULL ? g_strdup (boot_id) : cs_machine_dup_boot_id ();
  self->model = model;
  self->database = database;
  g_signal_connect_swapped (database, "applied", G_CALLBACK (tree_changed_cb), self);
  g_signal_connect_swapped (database, "replaced", G_CALLBACK (tree_changed_cb), self);
  tree_changed_cb (self);
  return self;
}

/* A running command continues. */
void
cs_task_runner_free (CsTaskRunner *self)
{
  g_signal_handlers_disconnect_by_data (self->database, self);
  g_clear_handle_id (&self->poll_id, g_source_remove);
  self->model = NULL;
  g_rc_box_release_full (self, clear_cb);
}

/* Answers Node.ReadUpdateLog. */
void
cs_task_runner_read_log (CsTaskRunner *self, CsRequest *request)
{
  if (self->setup_socket == NULL)
    return_log (request, NULL);
  else
    cs_setup_client_call_async (self->setup_socket, "read-output",
                                g_variant_new_parsed ("{'node': <%s>}", request->object_id), log_read_cb,
                                cs_request_ref (request));
}
