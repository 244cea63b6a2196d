/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cli-contract.h"
#include "cli-exit.h"
#include "cli-hints.h"
#include "cluster-plain-value.h"
#include "cluster-spelling.h"

/* Hints about NAME=VALUE words that are probably mistyped. */

/* Refuses, or warns about, a number of milliseconds that was probably meant as seconds. */
gboolean
cli_hints_check_unit (CliContext *context, const char *name, const char *written, const char *text, GError **error)
{
  g_autofree char *warning = NULL;

  if (!cluster_plain_value_check_unit (name, written, text, &warning, error))
    return cli_exit_make_usage_error (error);
  if (warning != NULL)
    cli_context_warn (context, warning);
  return TRUE;
}

/* Adds the property that @written most resembles to @error. @object and @type may be NULL. */
void
cli_hints_suggest_property (const CliKind *kind,
                            const CliObject *object,
                            const CliObject *type,
                            const char *written,
                            GError **error)
{
  GDBusPropertyInfo **properties = cli_contract_get_interface (kind)->properties;
  g_autoptr(GVariant) settings = object != NULL ? cli_object_get (object, "Settings") : NULL;
  g_autoptr(GVariant) declared = type != NULL ? cli_object_get (type, "Properties") : NULL;
  ClusterSuggestion suggestion = { written };
  const char *name;

  for (guint i = 0; properties[i] != NULL; i++)
    if (cli_contract_is_settable (properties[i]))
      cluster_suggestion_consider (&suggestion, properties[i]->name);
  for (gsize i = 0; settings != NULL && i < g_variant_n_children (settings); i++)
    {
      g_variant_get_child (settings, i, "{&sv}", &name, NULL);
      cluster_suggestion_consider (&suggestion, g_intern_string (name));
    }
  for (gsize i = 0; declared != NULL && i < g_variant_n_children (declared); i++)
    {
      g_autoptr(GVariant) row = g_variant_get_child_value (declared, i);

      if (g_variant_lookup (row, "name", "&s", &name))
        cluster_suggestion_consider (&suggestion, g_intern_string (name));
    }
  cluster_suggestion_add_to_error (&suggestion, error);
}
