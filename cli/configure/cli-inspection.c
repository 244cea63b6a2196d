/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cli-inspection.h"

/* Uses the inspection of units for groups from templates. Older clusters have none, so a failure is no error. */

/* @node: (nullable): the path of the node to ask */
static GVariant *
ask (CliContext *context, const CliObject *type, const char *verb, GVariant *properties, const char *node)
{
  g_autoptr (GVariant) reply = NULL;
  const char *unit;

  if (type == NULL || properties == NULL || !g_variant_lookup (properties, "ServiceName", "&s", &unit))
    return NULL;
  reply = cli_context_call (
    context, type->path, "ResourceType", "Control",
    g_variant_new_parsed ("(%s, {'ServiceName': <%s>}, %@a{sv})", verb, unit,
                          node != NULL ? g_variant_new_parsed ("{'node': <%o>}", node) : g_variant_new ("a{sv}", NULL)),
    "(a{sv})", NULL);
  return reply != NULL ? g_variant_get_child_value (reply, 0) : NULL;
}

/* Returns: (nullable): a{sv}: the properties of a health check that the running unit of @resource passes */
GVariant *
cli_inspection_choose_check (CliContext *context, const CliObject *group, const CliObject *resource)
{
  g_autoptr (GVariant) properties = cli_object_get (resource, "PrivateProperties");
  const char *owner = cli_object_get_string (group, "OwnerNode");

  return ask (context, cli_model_get_type (context->model, resource), "org.cluster.choose-check", properties,
              g_variant_is_object_path (owner) && owner[1] != '\0' ? owner : NULL);
}

static gboolean
is_inspected (const ClusterBlueprintResource *resource)
{
  g_autofree const char **packages = NULL;

  return g_variant_lookup (resource->properties, "Packages", "^a&s", &packages) && packages[0] != NULL
         && g_str_has_prefix (packages[0], "unit:");
}

/* Warns about a unit that every node needs. Returns FALSE if a person at a terminal then declines. */
gboolean
cli_inspection_confirm (CliContext *context, const ClusterBlueprint *blueprint, GError **error)
{
  for (guint i = 0; i < blueprint->resources->len; i++)
    {
      const ClusterBlueprintResource *resource = blueprint->resources->pdata[i];
      g_autoptr (GVariant) found = NULL;
      g_autofree char *warning = NULL;
      const char *unit, *reason;

      if (is_inspected (resource))
        found = ask (context, cli_model_lookup_type (context->model, resource->from->type), "inspect",
                     resource->private_properties, NULL);
      if (found == NULL || !g_variant_lookup (found, "unit", "&s", &unit)
          || !g_variant_lookup (found, "essential", "&s", &reason) || *reason == '\0')
        continue;
      warning = g_strdup_printf (_ ("Every node needs %s, because %s. The group stops it on all nodes but its owner."),
                                 unit, reason);
      cli_context_warn (context, warning);
      if (cli_context_may_ask (context) && !cli_context_ask (context, _ ("Create the group anyway?"), error))
        return FALSE;
    }
  return TRUE;
}
