/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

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

/* Properties that are changed by a verb of their own, and the arguments of that verb after the object. */
static const struct
{
  const char *noun;
  const char *property;
  const char *verb;
  const char *arguments;
} verbs[] = {
  { "group", "PreferredOwners", "owners", "NODE…" },     { "group", "OwnerNode", "move", "NODE" },
  { "group", "Hold", "hold", "--reason=TEXT" },          { "resource", "PossibleOwners", "add-owner", "NODE…" },
  { "resource", "Dependencies", "depend", "PROVIDER…" }, { "resource", "Group", "move", "GROUP" },
  { "group", "DependsOn", "depend", "PROVIDER…" },
};

/* Refuses a property of a D-Bus type that `set` cannot change, and names the command that can. @object may be NULL. */
gboolean
cli_hints_check_settable (const CliKind *kind,
                          const CliObject *object,
                          const char *name,
                          const char *type,
                          GError **error)
{
  if (!g_str_equal (type, "o") && !g_str_equal (type, "ao") && !g_str_equal (type, "a{sv}"))
    return TRUE;
  for (guint i = 0; i < G_N_ELEMENTS (verbs); i++)
    if (g_str_equal (verbs[i].noun, kind->noun) && g_str_equal (verbs[i].property, name))
      {
        g_autofree char *quoted = object != NULL ? g_shell_quote (cli_object_get_name (object)) : g_strdup ("NAME");

        g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE,
                     _ ("%s cannot be set as a property. To change it, run: cluster %s %s %s %s"), name, kind->noun,
                     verbs[i].verb, quoted, verbs[i].arguments);
        return FALSE;
      }
  g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE,
               _ ("%s cannot be set as a property. To list the related commands, run: cluster help %s"), name,
               kind->noun);
  return FALSE;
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
  g_autoptr (GVariant) settings = object != NULL ? cli_object_get (object, "Settings") : NULL;
  g_autoptr (GVariant) declared = type != NULL ? cli_object_get (type, "Properties") : NULL;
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
      g_autoptr (GVariant) row = g_variant_get_child_value (declared, i);

      if (g_variant_lookup (row, "name", "&s", &name))
        cluster_suggestion_consider (&suggestion, g_intern_string (name));
    }
  cluster_suggestion_add_to_error (&suggestion, error);
}
