/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cluster-review-kind.h"
#include "cs-demo-files.h"
#include "cs-drift.h"

/* The configuration files of a simulated node. Only DRIFTING_FILE can differ between nodes. */

#define DRIFTING_FILE "/drifted/app.conf"
#define OLDER_EDIT_MS "1767258000000"
#define NEWER_EDIT_MS "1767345600000"

static gboolean
is_declared (GVariant *config)
{
  g_autofree const char **paths = NULL;

  return g_variant_lookup (config, "ConfigurationPaths", "^a&s", &paths) && g_strv_contains (paths, DRIFTING_FILE);
}

static const char *
get_fact (gboolean has_drifted)
{
  return has_drifted ? "f:0644:root:root:2" : "f:0644:root:root:1";
}

/* Returns: (transfer floating): a CLUSTER_REVIEW_TYPE */
GVariant *
cs_demo_files_review (GVariant *config, gboolean has_drifted)
{
  if (!is_declared (config))
    return g_variant_new (CLUSTER_REVIEW_TYPE, NULL);
  return g_variant_new_parsed ("[(%y, %s, %s)]", CLUSTER_REVIEW_FACT, CS_FACT_FILE DRIFTING_FILE,
                               get_fact (has_drifted));
}

/* Answers CS_WIRE_CONFIGURATION_VERB, with the keys that any of its steps returns. Returns: (transfer floating) */
GVariant *
cs_demo_files_take_step (GVariant *input, gboolean *has_drifted)
{
  g_autoptr (GVariant) config = g_variant_lookup_value (input, "config", G_VARIANT_TYPE_VARDICT);
  const char *step = "";

  if (!is_declared (config))
    return g_variant_new_parsed ("{'facts': <@a{ss} {}>}");
  g_variant_lookup (input, "step", "&s", &step);
  if (g_str_equal (step, "write"))
    *has_drifted = !*has_drifted;
  return g_variant_new_parsed ("{'facts': <{%s: %s}>, 'notes': <{%s: %s}>, 'texts': <{%s: %s}>, 'files': <true>}",
                               CS_FACT_FILE DRIFTING_FILE, get_fact (*has_drifted), CS_FACT_FILE DRIFTING_FILE,
                               *has_drifted ? OLDER_EDIT_MS : NEWER_EDIT_MS, DRIFTING_FILE,
                               *has_drifted ? "port = 80\nworkers = 2\n" : "port = 80\nworkers = 8\n");
}
