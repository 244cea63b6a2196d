/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cluster-review-private.h"
#include "cluster-shell.h"
#include "cs-check-choice.h"
#include "cs-drift.h"
#include "cs-unit-inspection.h"

/* Uses a module's verb `inspect` for reviews, and to choose a health check. Everything here blocks. */

/* Routine reviews make the later attempts to choose a check. */
#define REMINDER_MAX_MS 20000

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

/* Returns the floating input of `inspect` for the resource with @config, or NULL if it is not inspected. */
static GVariant *
build_input (GVariant *config, gboolean is_brief)
{
  g_autoptr (GVariant) mounts = g_variant_lookup_value (config, "MountPoints", G_VARIANT_TYPE_STRING_ARRAY);
  g_autoptr (GVariant) properties = g_variant_lookup_value (config, "Private", G_VARIANT_TYPE_VARDICT);
  g_autoptr (GVariant) learned = g_variant_lookup_value (config, "Learned", NULL);
  g_auto (GVariantDict) input = G_VARIANT_DICT_INIT (properties);
  const char *unit, *id, *name = "";

  if (!g_variant_lookup (config, "InspectedUnit", "&s", &unit) || mounts == NULL)
    return NULL;
  g_variant_lookup (config, "Name", "&s", &name);
  g_variant_dict_insert (&input, "ServiceName", "s", unit);
  g_variant_dict_insert (&input, "resource", "s", name);
  if (!g_variant_lookup (config, "Clone", "a{sv}", NULL) && g_variant_lookup (config, "Review", "&s", &name))
    g_variant_dict_insert (&input, "id", "s", name);
  g_variant_dict_insert (&input, "brief", "b", is_brief);
  g_variant_dict_insert_value (&input, "skip", mounts);
  if (learned != NULL)
    g_variant_dict_insert_value (&input, "learned", learned);
  if (is_brief && g_variant_lookup (config, "Review", "&s", &id))
    g_variant_dict_insert (&input, "observe", "s", id);
  return g_variant_dict_end (&input);
}

/* Answers like the entry point list_configuration. NULL if the resource is not inspected. */
GVariant *
cs_unit_inspection_list_files (const ClusterResourceTable *table, GVariant *config)
{
  GVariant *input = build_input (config, TRUE), *files;
  g_autoptr (GError) error = NULL;

  if (input == NULL)
    return NULL;
  files = inspect (table, input, &error);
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
  g_autofree char *quoted_resource = cluster_shell_quote (resource), *quoted_fact = cluster_shell_quote (fact);

  cluster_review_add_fact (review, fact, kind);
  if (!is_running)
    return;
  cluster_review_add_warning (
    review,
    _ ("the data in %s stays behind when the group moves or fails over; put it on a shared disk or, if "
       "each node may keep its own, run: cluster resource accept %s %s"),
    directory, quoted_resource, quoted_fact);
  if (!g_str_equal (kind, CS_DATA_DOUBTFUL))
    cluster_review_add_remedy (review, g_variant_new_parsed ("{'action': <'add-directory'>, 'path': <%s>}", directory));
  cluster_review_add_remedy (review, g_variant_new_parsed ("{'action': <'accept'>, 'path': <%s>}", fact));
}

static void
add_lessons (GVariant *files, ClusterReview *review)
{
  g_autoptr (GVariantIter) news = NULL;
  const char *path, *text;

  if (g_variant_lookup (files, "watch", "&s", &path))
    cluster_review_watch_path (review, path);
  if (cluster_review_is_running (review) && g_variant_lookup (files, "news", "a{ss}", &news))
    while (g_variant_iter_next (news, "{&s&s}", &path, &text))
      {
        g_autofree char *name = g_strconcat (CS_NOTE_LEARNED, path, NULL);

        cluster_review_add (review, CLUSTER_REVIEW_FILE, name, text);
      }
}

/* Adds the facts about the large files and trees that the unit reads. */
void
cs_unit_inspection_add_sizes (GVariant *config, GTree *facts)
{
  g_autoptr (GVariant) files = g_variant_lookup_value (config, "ModuleFiles", G_VARIANT_TYPE_VARDICT);
  g_autoptr (GVariantIter) sizes = NULL;
  const char *path, *size;

  if (files != NULL && g_variant_lookup (files, "sizes", "a{ss}", &sizes))
    while (g_variant_iter_next (sizes, "{&s&s}", &path, &size))
      g_tree_replace (facts, g_strconcat (CS_FACT_SIZE, path, NULL), g_strdup (size));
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
  add_lessons (files, review);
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

/* Chooses a health check as an adoption does, if the order of @review asks for one. */
void
cs_unit_inspection_add_check (const ClusterResourceTable *table, ClusterReview *review)
{
  g_autoptr (GVariant) inspection = NULL, check = NULL;
  g_autofree const char **addresses = NULL;
  const char *name, *url = "";
  GVariant *input, *value;
  GVariantIter iter;
  guint pause_ms;

  if (!g_variant_lookup (review->config, "ChooseCheck", "u", &pause_ms)
      || !g_variant_lookup (review->config, "VirtualAddresses", "^a&s", &addresses)
      || (input = build_input (review->config, FALSE)) == NULL || (inspection = inspect (table, input, NULL)) == NULL)
    return;
  check = g_variant_ref_sink (cs_check_choice_make (inspection, addresses));
  for (g_variant_iter_init (&iter, check); g_variant_iter_loop (&iter, "{&sv}", &name, &value);)
    {
      g_autofree char *text = g_variant_is_of_type (value, G_VARIANT_TYPE_STRING) ? g_variant_dup_string (value, NULL)
                                                                                  : g_variant_print (value, FALSE);

      if (addresses[0] != NULL || !g_str_equal (name, "OutsideCheck"))
        cluster_review_add (review, CLUSTER_REVIEW_CHECK, name, text);
    }
  g_variant_lookup (check, "HealthCheck", "&s", &url);
  if ((*url == '\0' || g_str_has_prefix (url, "tcp:")) && pause_ms <= REMINDER_MAX_MS)
    review->again_ms = review->again_ms != 0 ? MIN (review->again_ms, pause_ms) : pause_ms;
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
