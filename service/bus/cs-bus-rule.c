/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <gio/gio.h>
#include <string.h>

#include "cs-bus-rule.h"

/* Who may call what, as the method table says. A method that is not in it is refused, whoever calls it. */

/* The options of every changing method. */
static const char changing_options[] = "reason:s plan:b expect-revision:t request-id:s timeout-ms:u confirm:s";

static const CsBusRule rules[] = {
#define PEER_METHOD(...)
#define BUS_METHOD(interface, method, arguments, action, flags, options, validation, handler) \
  { interface, method, CS_BUS_ACTION_##action, flags, options, TRUE },
#define OTHER_METHOD(interface, method, arguments, action, flags, options, validation, handler) \
  { interface, method, CS_BUS_ACTION_##action, flags, options, FALSE },
#include "cs-method-table.h"
};

/**
 * cs_bus_rule_lookup:
 * @interface: name of an interface
 * @method: name of a method
 *
 * Returns: (transfer none) (nullable): the rule; %NULL: refuse
 */
const CsBusRule *
cs_bus_rule_lookup (const char *interface,
                    const char *method)
{
  for (guint i = 0; i < G_N_ELEMENTS (rules); i++)
    if (g_str_equal (rules[i].method, method) && g_str_equal (rules[i].interface, interface))
      return &rules[i];
  return NULL;
}

static gboolean
find_in (const char  *list,
         const char  *name,
         char       **type)
{
  g_auto(GStrv) words = g_strsplit (list, " ", 0);
  gsize length = strlen (name);

  for (guint i = 0; words[i] != NULL; i++)
    if (strncmp (words[i], name, length) == 0 && words[i][length] == ':')
      {
        *type = g_strdup (words[i] + length + 1);
        return TRUE;
      }
  return FALSE;
}

/**
 * cs_bus_rule_find_option:
 * @self: a rule
 * @name: name of an option
 * @type: (out) (transfer full): the D-Bus signature of its value
 *
 * Returns: whether the method takes the option
 */
gboolean
cs_bus_rule_find_option (const CsBusRule  *self,
                         const char       *name,
                         char            **type)
{
  if ((self->flags & CS_METHOD_CHANGES) != 0 && find_in (changing_options, name, type))
    return TRUE;
  return self->options != NULL && find_in (self->options, name, type);
}
