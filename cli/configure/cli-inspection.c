/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cli-inspection.h"

/* Uses the inspection of units for groups from templates. Not every type has one, so a failure is no error. */

static GVariant *
ask (CliContext *context, const CliObject *type, GVariant *properties)
{
  g_autoptr (GVariant) reply = NULL;
  const char *unit;

  if (type == NULL || properties == NULL || !g_variant_lookup (properties, "ServiceName", "&s", &unit))
    return NULL;
  reply =
    cli_context_call (context, type->path, "ResourceType", "Control",
                      g_variant_new_parsed ("('inspect', {'ServiceName': <%s>}, @a{sv} {})", unit), "(a{sv})", NULL);
  return reply != NULL ? g_variant_get_child_value (reply, 0) : NULL;
}

/* Warns about a unit that every node needs. Returns FALSE if a person at a terminal then declines. */
gboolean
cli_inspection_confirm (CliContext *context, const ClusterBlueprint *blueprint, GError **error)
{
  gboolean is_clone = FALSE;

  if (blueprint->properties != NULL)
    g_variant_lookup (blueprint->properties, "Clone", "b", &is_clone);
  for (guint i = 0; i < blueprint->resources->len && !is_clone; i++)
    {
      const ClusterBlueprintResource *resource = blueprint->resources->pdata[i];
      g_autoptr (GVariant) found =
        ask (context, cli_model_lookup_type (context->model, resource->from->type), resource->private_properties);
      g_autofree char *warning = NULL;
      const char *unit, *reason;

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
