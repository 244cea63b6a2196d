/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-bus-private.h"

/* CheckAccess: what the caller may, so that a program need not offer what would be refused. */

typedef struct
{
  CsBusCall *call;
  GVariantDict granted;
  guint n_open;
} Access;

typedef struct
{
  Access *access;
  CsBusAction action;
} Question;

static void
finish_one (Access *access)
{
  g_autoptr(GVariant) granted = NULL;
  GVariantBuilder answer;
  GVariantIter iter;
  const char *id;
  GVariant *is_granted;

  if (--access->n_open > 0)
    return;
  granted = g_variant_ref_sink (g_variant_dict_end (&access->granted));
  g_variant_builder_init (&answer, G_VARIANT_TYPE ("a{sb}"));
  g_variant_iter_init (&iter, granted);
  while (g_variant_iter_loop (&iter, "{&sv}", &id, &is_granted))
    g_variant_builder_add (&answer, "{sb}", id, g_variant_get_boolean (is_granted));
  cs_bus_call_return (access->call, g_variant_new ("(a{sb})", &answer), NULL);
  g_free (access);
}

static void
check_cb (GObject      *source,
          GAsyncResult *result,
          gpointer      user_data)
{
  g_autofree Question *question = user_data;
  gboolean is_granted = cs_bus_gate_check_finish (CS_BUS_GATE (source), result, NULL);

  g_variant_dict_insert (&question->access->granted, cs_bus_action_get_id (question->action), "b", is_granted);
  finish_one (question->access);
}

static void
ask (Access      *access,
     CsBusAction  action)
{
  Question *question = g_new0 (Question, 1);

  question->access = access;
  question->action = action;
  access->n_open++;
  cs_bus_gate_check_async (access->call->bus->gate, access->call->caller, action, FALSE, NULL, check_cb, question);
}

/**
 * cs_bus_call_check_access:
 * @call: (transfer full): a call of CheckAccess
 * @parameters: its arguments
 *
 * Asks polkit about each action, without a question to anybody, and answers when all answers are there.
 */
void
cs_bus_call_check_access (CsBusCall *call,
                          GVariant  *parameters)
{
  g_autofree const char **ids = NULL;
  gboolean is_asked[CS_BUS_N_ACTIONS] = { FALSE };
  g_autoptr(GError) error = NULL;
  Access *access;
  CsBusAction action;

  g_variant_get (parameters, "(^a&s)", &ids);
  for (guint i = 0; ids[i] != NULL; i++)
    {
      if (!cs_bus_action_from_id (ids[i], &action))
        {
          g_set_error (&error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                       _("“%s” is not a cluster action. The actions are org.cluster.view, .operate, .configure, "
                         ".database, .administer and .force."), ids[i]);
          cs_bus_call_return (call, NULL, error);
          return;
        }
      is_asked[action] = TRUE;
    }
  access = g_new0 (Access, 1);
  access->call = call;
  access->n_open = 1; /* until all are asked */
  g_variant_dict_init (&access->granted, NULL);
  for (guint i = 0; i < CS_BUS_N_ACTIONS; i++)
    if (is_asked[i])
      ask (access, i);
  finish_one (access);
}
