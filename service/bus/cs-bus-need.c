/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-bus-private.h"

/* What a call needs, where more than its name decides, and what polkit is told of it. */

/* The questions that name the object; polkit puts the details in for $(name). */
static const struct
{
  const char *method;
  const char *question;
} questions[] = {
  { "ConfirmDown", N_("Authentication is required to confirm that node $(name) is powered off") },
  { "ConfirmOffline", N_("Authentication is required to confirm that resource $(name) is offline") },
  { "DrillFence", N_("Authentication is required to fence node $(name)") },
  { "Fence", N_("Authentication is required to fence node $(name)") },
  { "ForceQuorum", N_("Authentication is required to force quorum in cluster $(name)") },
  { "Import", N_("Authentication is required to allow failover without fencing in cluster $(name)") },
  { "ReadUpdateLog", N_("Authentication is required to read the output of the update command on node $(name)") },
  { "Restore", N_("Authentication is required to allow failover without fencing in cluster $(name)") },
  { "SetProperties", N_("Authentication is required to allow failover without fencing in cluster $(name)") },
  { "Undo", N_("Authentication is required to allow failover without fencing in cluster $(name)") },
  { "Update", N_("Authentication is required to run a command as root on every node of cluster $(name)") },
};

static gboolean
turns_fencing_off (CsBusCall *call)
{
  GVariant *parameters = g_dbus_method_invocation_get_parameters (call->invocation);
  gsize n = g_variant_n_children (parameters);

  /* Before the options come the properties. A dictionary may say a thing twice: any of it counts. */
  for (gsize i = 0; i + 1 < n; i++)
    {
      g_autoptr(GVariant) properties = g_variant_get_child_value (parameters, i);

      if (!g_variant_is_of_type (properties, G_VARIANT_TYPE_VARDICT))
        continue;
      for (gsize j = 0; j < g_variant_n_children (properties); j++)
        {
          g_autoptr(GVariant) value = NULL;
          const char *name;

          g_variant_get_child (properties, j, "{&sv}", &name, &value);
          if (g_str_equal (name, "FencingPolicy") && g_variant_is_of_type (value, G_VARIANT_TYPE_STRING)
              && g_str_equal (g_variant_get_string (value, NULL), "none"))
            return TRUE;
        }
    }
  return FALSE;
}

/* A module works on the caller's input with the rights of its monitor, often root's: it shows files, or hands values to a shell script. What is not
 * known to be harmless is only for who could run a program with the same rights. */
static gboolean
is_harmless_control (CsBusCall *call)
{
  static const char *const with_any_input[] = { "choices", "describe", NULL };
  static const char *const without_input[] = { "arbitrate", "check", "release", NULL };
  GVariant *parameters = g_dbus_method_invocation_get_parameters (call->invocation);
  g_autoptr(GVariant) input = NULL;
  const char *verb;

  if (!g_variant_is_of_type (parameters, G_VARIANT_TYPE ("(sa{sv}a{sv})")))
    return FALSE;
  g_variant_get (parameters, "(&s@a{sv}@a{sv})", &verb, &input, NULL);
  return g_strv_contains (with_any_input, verb) || (g_strv_contains (without_input, verb) && g_variant_n_children (input) == 0);
}

/**
 * cs_bus_call_get_action:
 * @call: a call with a rule
 *
 * Returns: what the caller must be allowed to do
 */
CsBusAction
cs_bus_call_get_action (CsBusCall *call)
{
  if ((call->rule->flags & CS_METHOD_FENCING_POLICY) != 0 && turns_fencing_off (call))
    return CS_BUS_ACTION_FORCE;
  if (g_str_equal (call->rule->method, "Control") && !is_harmless_control (call))
    return CS_BUS_ACTION_CONFIGURE;
  return call->rule->action;
}

/**
 * cs_bus_call_get_details:
 * @call: a call with a rule
 * @action: what it needs
 *
 * Returns: (transfer floating) (nullable): what polkit's rules see and its question shows, `a{ss}`: only where it is asked each time,
 *   since an answer that is remembered must not depend on the object
 */
GVariant *
cs_bus_call_get_details (CsBusCall   *call,
                         CsBusAction  action)
{
  GVariantBuilder details;
  const char *name;

  if (action != CS_BUS_ACTION_FORCE)
    return NULL;
  name = cs_model_get_name (call->bus->model, call->kind, call->id);
  g_variant_builder_init (&details, G_VARIANT_TYPE ("a{ss}"));
  g_variant_builder_add (&details, "{ss}", "method", call->rule->method);
  g_variant_builder_add (&details, "{ss}", "object", g_dbus_method_invocation_get_object_path (call->invocation));
  g_variant_builder_add (&details, "{ss}", "name", name != NULL ? name : call->id);
  for (guint i = 0; i < G_N_ELEMENTS (questions); i++)
    if (g_str_equal (questions[i].method, call->rule->method))
      {
        g_variant_builder_add (&details, "{ss}", "polkit.message", questions[i].question);
        g_variant_builder_add (&details, "{ss}", "polkit.gettext_domain", GETTEXT_PACKAGE);
      }
  return g_variant_builder_end (&details);
}
