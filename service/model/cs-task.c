/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-sequence.h"
#include "cs-task.h"

#define TASK_TYPE "(sssustuss)"
/* The members of a task that release 0.3 does not know, with the id of the task. */
#define OUTCOME_KEY CS_SEQUENCE_FOLDER "outcome"
#define OUTCOME_TYPE "(sbs)"

static const char *
or_empty (const char *text)
{
  return text != NULL ? text : "";
}

/* Returns whether there is a task. Its strings are valid until @tree changes. */
gboolean
cs_task_read (CsTree *tree, CsTask *task)
{
  GVariant *value = cs_tree_lookup (tree, CS_TASK_KEY, NULL), *outcome = cs_tree_lookup (tree, OUTCOME_KEY, NULL);
  const char *id = NULL;

  if (value == NULL || !g_variant_is_of_type (value, G_VARIANT_TYPE (TASK_TYPE)))
    return FALSE;
  g_variant_get (value, "(&s&s&su&stu&s&s)", &task->id, &task->node, &task->boot_id, &task->kind, &task->command,
                 &task->timeout_ms, &task->state, &task->message, &task->reboot_reason);
  if (outcome != NULL && g_variant_is_of_type (outcome, G_VARIANT_TYPE (OUTCOME_TYPE)))
    g_variant_get (outcome, "(&sb&s)", &id, &task->is_unchanged, &task->kept_back);
  if (g_strcmp0 (id, task->id) != 0)
    {
      task->is_unchanged = FALSE;
      task->kept_back = "";
    }
  return task->kind <= CS_TASK_INSTALL && task->state <= CS_TASK_FAILED;
}

/* Stores @task in place of the previous one. */
void
cs_task_order (CsTransaction *change, const CsTask *task)
{
  cs_transaction_set (change, CS_TASK_KEY,
                      g_variant_new (TASK_TYPE, task->id, task->node, or_empty (task->boot_id), task->kind,
                                     or_empty (task->command), task->timeout_ms, task->state, or_empty (task->message),
                                     or_empty (task->reboot_reason)));
  if (task->is_unchanged || *or_empty (task->kept_back) != '\0')
    cs_transaction_set (change, OUTCOME_KEY,
                        g_variant_new (OUTCOME_TYPE, task->id, task->is_unchanged, or_empty (task->kept_back)));
}

/* Withdraws a task that has not started. A running command continues. */
void
cs_task_clear (CsTransaction *change)
{
  cs_transaction_delete (change, CS_TASK_KEY);
  cs_transaction_delete (change, OUTCOME_KEY);
}
