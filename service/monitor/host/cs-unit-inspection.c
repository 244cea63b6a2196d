/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-check-choice.h"
#include "cs-drift.h"
#include "cs-unit-inspection.h"

/* Uses a module's verb `inspect` for reviews, and to choose a health check. Everything here blocks. */

static GVariant *
inspect (const ClusterResourceTable *table, GVariant *input, GError **error)
{
  g_autoptr (GVariant) owned = g_variant_ref_sink (input);
  GVariant *output = NULL;

  if (table->resource_type_control != NULL)
    table->resource_type_control (table->type_name, "inspect", owned, &output, error);
  if (output == NULL && error != NULL && *error == NULL)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_UNSUPPORTED, _ ("type '%s' cannot inspect a unit"),
                 table->type_name);
  return output != NULL ? g_variant_take_ref (output) : NULL;
}

/* Answers like the entry point list_configuration, for the unit in the resource's Packages. NULL if there is none. */
GVariant *
cs_unit_inspection_list_files (const ClusterResourceTable *table, GVariant *config)
{
  g_autoptr (GVariant) mounts = g_variant_lookup_value (config, "MountPoints", G_VARIANT_TYPE_STRING_ARRAY);
  g_autoptr (GError) error = NULL;
  GVariant *files;
  const char *unit;

  if (!g_variant_lookup (config, "InspectedUnit", "&s", &unit) || mounts == NULL)
    return NULL;
  files =
    inspect (table, g_variant_new_parsed ("{'ServiceName': <%s>, 'brief': <true>, 'skip': %v}", unit, mounts), &error);
  return files != NULL ? files : g_variant_new_parsed ("{'failure': <%s>}", error->message);
}

static gboolean
is_provided_for (GVariant *config, const char *directory)
{
  g_autoptr (GVariant) accepted = g_variant_lookup_value (config, "AcceptedDifferences", G_VARIANT_TYPE_STRING_ARRAY);
  g_autoptr (GVariant) checkpoints = g_variant_lookup_value (config, "CheckpointPaths", G_VARIANT_TYPE_STRING_ARRAY);
  g_autofree char *name = g_strconcat (CS_FACT_DATA, directory, NULL);

  return cs_drift_is_accepted (accepted, name) || cs_drift_is_accepted (accepted, directory)
         || cs_drift_is_accepted (checkpoints, directory);
}

static void
add_data (ClusterReview *review, const char *resource, const char *directory, const char *kind)
{
  gboolean is_running = cluster_review_is_running (review);
  g_autofree char *fact = g_strconcat (is_running ? CS_FACT_DATA : CS_FACT_STANDBY_DATA, directory, NULL);
  g_autofree char *quoted_resource = g_shell_quote (resource), *quoted_fact = g_shell_quote (fact);

  cluster_review_add_fact (review, fact, is_running ? kind : "filled");
  if (is_running)
    cluster_review_add_warning (
      review,
      _ ("the data in %s stays behind when the group moves or fails over; put it on a shared disk or, if "
         "each node may keep its own, run: cluster resource accept %s %s"),
      directory, quoted_resource, quoted_fact);
}

/* @config includes the answer of cs_unit_inspection_list_files(). */
void
cs_unit_inspection_review (GVariant *config, ClusterReview *review)
{
  g_autoptr (GVariant) files = g_variant_lookup_value (config, "ModuleFiles", G_VARIANT_TYPE_VARDICT);
  g_autoptr (GVariantIter) filled = NULL;
  const char *unit, *directory, *text, *name = "";

  if (files == NULL || !g_variant_lookup (config, "InspectedUnit", "&s", &unit))
    return;
  if (g_variant_lookup (files, "failure", "&s", &text))
    cluster_review_set_unknown (review, text);
  if (!g_variant_lookup (config, "MayMove", "b", NULL))
    return;
  g_variant_lookup (config, "Name", "&s", &name);
  if (g_variant_lookup (files, "essential", "&s", &text) && *text != '\0')
    cluster_review_add_warning (review,
                                _ ("every node needs '%s', because %s, but the cluster runs it on only one; "
                                   "use a separate unit for the application"),
                                unit, text);
  if (g_variant_lookup (files, "filled", "a{ss}", &filled))
    while (g_variant_iter_next (filled, "{&s&s}", &directory, &text))
      if (!is_provided_for (config, directory))
        add_data (review, name, directory, text);
}

/* Answers CS_WIRE_CHOOSE_CHECK_VERB. Returns a full reference. */
GVariant *
cs_unit_inspection_choose_check (const ClusterResourceTable *table, GVariant *input, GError **error)
{
  g_autoptr (GVariant) inspection = inspect (table, input, error);
  g_autofree const char **addresses = NULL;

  if (inspection == NULL)
    return NULL;
  if (!g_variant_lookup (input, "addresses", "^a&s", &addresses))
    addresses = g_new0 (const char *, 1);
  return g_variant_ref_sink (cs_check_choice_make (inspection, addresses));
}
