/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include "cluster-job-result.h"
#include "cluster-translate.h"

/**
 * cluster_job_result_read:
 * @properties: the properties of a job, an `a{sv}`
 *
 * For a client that may have missed the job's Finished signal.
 *
 * Returns: (transfer full) (nullable): the arguments of that signal, `(bss)`; %NULL while the job is running
 */
GVariant *
cluster_job_result_read (GVariant *properties)
{
  g_autoptr (GVariant) result = g_variant_lookup_value (properties, "Result", G_VARIANT_TYPE_VARDICT);
  const char *state = "", *name = "", *message = "";
  g_autofree char *translated = NULL;

  g_variant_lookup (properties, "State", "&s", &state);
  if (g_str_equal (state, "running"))
    return NULL;
  if (result != NULL)
    {
      g_variant_lookup (result, "error", "&s", &name);
      g_variant_lookup (result, "message", "&s", &message);
    }
  translated = cluster_translate_text (message);
  return g_variant_ref_sink (g_variant_new ("(bss)", g_str_equal (state, "done"), name, translated));
}
