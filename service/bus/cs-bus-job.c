/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-bus-render.h"
#include "cs-bus-values.h"
#include "cs-dictionary.h"

static GVariant *
render_result (CsJob *job)
{
  GVariantBuilder result;

  g_variant_builder_init (&result, G_VARIANT_TYPE_VARDICT);
  if (job->state != CS_JOB_RUNNING)
    {
      cs_dictionary_add (&result, "error", cs_bus_values_new_string (job->error));
      cs_dictionary_add (&result, "message", cs_bus_values_new_string (job->message));
    }
  return g_variant_builder_end (&result);
}

/**
 * cs_bus_render_job:
 * @values: a table that is being filled
 * @job: a job
 *
 * Adds the properties of org.cluster.Job.
 */
void
cs_bus_render_job (CsBusTable *values,
                   CsJob      *job)
{
  cs_bus_values_add_string (values, "Kind", job->kind);
  cs_bus_table_add (values, "Target", g_variant_new_object_path (job->target));
  cs_bus_values_add_string (values, "State", cs_job_state_to_string (job->state));
  cs_bus_table_add (values, "Progress", g_variant_new_double (job->progress));
  cs_bus_values_add_string (values, "Phase", job->phase);
  cs_bus_table_add (values, "Started", g_variant_new_uint64 (job->started_us));
  cs_bus_table_add (values, "Deadline", g_variant_new_uint64 (job->deadline_us));
  cs_bus_table_add (values, "Result", render_result (job));
}
