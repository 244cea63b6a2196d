/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-examination.h"

/* What Setup.Check finds on a machine. */

/**
 * admin_examination_list:
 * @findings: `aa{sv}`, as Setup.Check answers
 * @severity: `warning` or `error`
 *
 * Returns: (transfer full) (nullable): those that are as bad as that, a line each, with what to do; %NULL: none
 */
char *
admin_examination_list (GVariant   *findings,
                        const char *severity)
{
  g_autoptr(GString) text = g_string_new (NULL);

  for (gsize i = 0; i < g_variant_n_children (findings); i++)
    {
      g_autoptr(GVariant) finding = g_variant_get_child_value (findings, i);
      const char *is = "", *what = "", *advice = "";

      g_variant_lookup (finding, "severity", "&s", &is);
      g_variant_lookup (finding, "what", "&s", &what);
      g_variant_lookup (finding, "advice", "&s", &advice);
      if (g_str_equal (is, severity))
        g_string_append_printf (text, "%s%s%s%s", text->len > 0 ? "\n" : "", what, *advice != '\0' ? ". " : "", advice);
    }
  return text->len > 0 ? g_strdup (text->str) : NULL;
}

static void
answered_cb (GObject      *source,
             GAsyncResult *result,
             gpointer      user_data)
{
  g_autoptr(GTask) task = user_data;
  const char *title = admin_machine_get_title (g_task_get_source_object (task));
  GError *error = NULL;
  g_autoptr(GVariant) reply = cluster_object_query_finish (CLUSTER_OBJECT (source), result, &error), findings = NULL;
  g_autofree char *problem = NULL;

  if (reply == NULL)
    {
      g_prefix_error (&error, "%s: ", title);
      g_task_return_error (task, error);
      return;
    }
  findings = g_variant_get_child_value (reply, 0);
  problem = admin_examination_list (findings, "error");
  if (problem != NULL)
    g_task_return_new_error (task, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE, "%s: %s", title, problem);
  else
    g_task_return_boolean (task, TRUE);
}

/**
 * admin_examination_async:
 * @machine: a machine that was reached
 * @what: `a{sv}`, as Setup.Check takes it
 * @cancellable: (nullable): ends the waiting
 * @callback: called with the answer
 * @user_data: for @callback
 *
 * Has it examine whether what was chosen works there. Changes nothing.
 */
void
admin_examination_async (AdminMachine        *machine,
                         GVariant            *what,
                         GCancellable        *cancellable,
                         GAsyncReadyCallback  callback,
                         gpointer             user_data)
{
  GTask *task = g_task_new (machine, cancellable, callback, user_data);
  ClusterSetup *setup = cluster_client_get_setup (admin_machine_get_client (machine));

  cluster_object_query_async (CLUSTER_OBJECT (setup), "Check", NULL, what, cancellable, answered_cb, task);
}

/**
 * admin_examination_finish:
 * @result: what the callback was given
 * @error: what is wrong, with the machine and what to do
 *
 * Returns: whether nothing is in the way
 */
gboolean
admin_examination_finish (GAsyncResult  *result,
                          GError       **error)
{
  return g_task_propagate_boolean (G_TASK (result), error);
}
