/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "service-cron-choice.h"
#include "service-cron-record.h"

/* Returns: (element-type GVariant): none if @record is NULL */
GPtrArray *
service_cron_record_list_jobs (GVariant *record)
{
  g_autoptr (GVariant) jobs =
    record != NULL ? g_variant_lookup_value (record, "jobs", G_VARIANT_TYPE ("aa{sv}")) : NULL;
  GPtrArray *list = g_ptr_array_new_with_free_func ((GDestroyNotify) g_variant_unref);

  for (gsize i = 0; jobs != NULL && i < g_variant_n_children (jobs); i++)
    {
      GVariant *job = g_variant_get_child_value (jobs, i);

      g_variant_get_data (job); /* its strings are borrowed */
      g_ptr_array_add (list, job);
    }
  return list;
}

char *
service_cron_record_describe_job (GVariant *job)
{
  return service_cron_job_describe (service_cron_entry_get_text (job, "path"),
                                    service_cron_entry_get_text (job, "schedule"),
                                    service_cron_entry_get_text (job, "command"));
}

const char *
service_cron_entry_get_text (GVariant *job, const char *name)
{
  const char *text = "";

  g_variant_lookup (job, name, "^&ay", &text);
  return text;
}

const char *
service_cron_entry_get_key (GVariant *job)
{
  const char *key = "";

  g_variant_lookup (job, "key", "&s", &key);
  return key;
}

gboolean
service_cron_entry_get_flag (GVariant *job, const char *name)
{
  gboolean flag;

  return job != NULL && g_variant_lookup (job, name, "b", &flag) && flag;
}

GVariant *
service_cron_entry_find (GPtrArray *jobs, const char *key)
{
  for (guint i = 0; i < jobs->len; i++)
    if (g_str_equal (service_cron_entry_get_key (jobs->pdata[i]), key))
      return jobs->pdata[i];
  return NULL;
}
