/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-bus-private.h"

/* What an import or an undo needs depends on what it changes. Its handler names the missing rights, and polkit is asked
 * for each. */

static const struct
{
  CsRight right;
  CsBusAction action;
} rights[] = {
  { CS_RIGHT_OPERATE, CS_BUS_ACTION_OPERATE },   { CS_RIGHT_CONFIGURE, CS_BUS_ACTION_CONFIGURE },
  { CS_RIGHT_DATABASE, CS_BUS_ACTION_DATABASE }, { CS_RIGHT_ADMINISTER, CS_BUS_ACTION_ADMINISTER },
  { CS_RIGHT_FORCE, CS_BUS_ACTION_FORCE },
};

typedef struct
{
  CsBusCall *call;
  CsRight right;
  gboolean is_optional;
  CsBusCallFunc again;
} Question;

/* Returns: the rights that the caller of an authorized call is not yet known to have */
guint
cs_bus_call_get_unchecked (CsBusCall *call)
{
  CsBusAction checked = cs_bus_call_get_action (call);
  guint unchecked = 0;

  for (guint i = 0; i < G_N_ELEMENTS (rights); i++)
    if (rights[i].action != checked && !cs_bus_gate_is_open (call->bus->gate, call->caller, rights[i].action))
      unchecked |= rights[i].right;
  return unchecked & ~call->granted;
}

static void
answered_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  g_autofree Question *question = user_data;
  g_autoptr (GError) error = NULL;

  if (cs_bus_gate_check_finish (CS_BUS_GATE (source), result, &error))
    question->call->granted |= question->right;
  else if (question->is_optional)
    question->call->denied |= question->right;
  else
    {
      cs_bus_call_return (question->call, NULL, error);
      return;
    }
  question->again (question->call);
}

/* Asks polkit for one of the rights that @request needs. Then calls @again, or refuses @call. */
void
cs_bus_call_ask_for_right (CsBusCall *call, CsRequest *request, CsBusCallFunc again)
{
  GDBusMessageFlags flags = g_dbus_message_get_flags (g_dbus_method_invocation_get_message (call->invocation));
  gboolean may_ask = !request->is_need_optional && (flags & G_DBUS_MESSAGE_FLAGS_ALLOW_INTERACTIVE_AUTHORIZATION) != 0;
  Question *question = g_new0 (Question, 1);
  guint i = 0;

  while (i + 1 < G_N_ELEMENTS (rights) && (request->needed & rights[i].right) == 0)
    i++;
  *question = (Question){ call, rights[i].right, request->is_need_optional, again };
  cs_bus_gate_check_async (call->bus->gate, call->caller, rights[i].action, may_ask,
                           cs_bus_call_get_details (call, rights[i].action), answered_cb, question);
}
