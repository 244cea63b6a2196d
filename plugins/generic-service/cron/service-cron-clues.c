/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "service-cron-choice.h"
#include "service-cron-clues.h"
#include "service-family.h"
#include "service-unit.h"

/* Collects what a cron job of an application may name. */

/* The site's own programs and directories, as opposed to an interpreter or the root directory. */
static void
add_program (GVariantBuilder *programs, const char *path)
{
  if (g_regex_match_simple ("^/(opt|srv|home|usr/local|var/www|var/lib)/", path, 0, 0)
      && !g_regex_match_simple ("^/usr/local/bin/(php|python|perl|ruby|node|java|docker)[0-9.]*$", path, 0, 0))
    g_variant_builder_add (programs, "s", path);
}

static void
add_programs (GVariantBuilder *programs, const ServiceMember *unit)
{
  g_autoptr (GVariant) commands = service_unit_get_own (unit->name, unit->path, "ExecStart", "a(sasbttttuii)", NULL);
  g_autoptr (GVariant) directory = service_unit_get_own (unit->name, unit->path, "WorkingDirectory", "s", NULL);

  if (directory != NULL)
    add_program (programs, g_variant_get_string (directory, NULL));
  for (gsize i = 0; commands != NULL && i < g_variant_n_children (commands); i++)
    {
      g_autoptr (GVariant) command = g_variant_get_child_value (commands, i);
      g_auto (GStrv) words = NULL;

      g_variant_get_child (command, 1, "^as", &words);
      for (guint j = 0; words[j] != NULL; j++)
        add_program (programs, words[j]);
    }
}

/* Without a daemon, the files that packages put into /etc/cron.d do nothing. */
gboolean
service_cron_is_installed (void)
{
  return g_file_test ("/usr/bin/crontab", G_FILE_TEST_EXISTS);
}

/* Returns the input of service_cron_choice_new(), from the answer to `inspect` and the directories @storage (nullable).
 */
GVariant *
service_cron_clues_new (const char *unit, GVariant *inspection, GVariant *storage, GError **error)
{
  g_autofree char *name = service_unit_parse_name (unit, error);
  g_autoptr (GPtrArray) family = name != NULL ? service_family_read (NULL, name, error) : NULL;
  g_auto (GVariantBuilder) units = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE_STRING_ARRAY);
  g_auto (GVariantBuilder) programs = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE_STRING_ARRAY);
  g_auto (GVariantDict) clues = G_VARIANT_DICT_INIT (inspection);

  if (family == NULL)
    return NULL;
  for (guint i = 0; i < family->len; i++)
    {
      const ServiceMember *member = family->pdata[i];

      g_variant_builder_add (&units, "s", member->name);
      if (g_str_has_suffix (member->name, ".service"))
        add_programs (&programs, member);
    }
  g_variant_dict_insert_value (&clues, "units", g_variant_builder_end (&units));
  g_variant_dict_insert_value (&clues, "programs", g_variant_builder_end (&programs));
  if (storage != NULL)
    g_variant_dict_insert_value (&clues, "storage", storage);
  return g_variant_ref_sink (g_variant_dict_end (&clues));
}

static void
describe_jobs (GVariant *clues, GVariantDict *inspection)
{
  GVariantBuilder taken = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE_STRING_ARRAY),
                  left = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE_STRING_ARRAY);
  g_autoptr (ServiceCronFiles) files = service_cron_files_read ("");
  g_autoptr (ServiceCronChoice) choice = service_cron_choice_new (files, clues);
  g_autoptr (GPtrArray) jobs = service_cron_files_list_jobs (files);
  g_auto (GStrv) users = NULL;

  g_variant_lookup (clues, "users", "^as", &users);
  for (guint i = 0; i < jobs->len; i++)
    {
      const ServiceCronLine *job = jobs->pdata[i];
      g_autofree char *text = service_cron_job_describe (job->file->path, job->schedule, job->command);

      if (job->mark != SERVICE_CRON_PLAIN)
        continue;
      if (service_cron_choice_takes (choice, job) && service_cron_job_can_follow (job)
          && service_cron_line_has_room (job))
        g_variant_builder_add (&taken, "s", text);
      else if (service_cron_choice_concerns (choice, job)
               || (users != NULL && g_strv_contains ((const char *const *) users, job->user)))
        g_variant_builder_add (&left, "s", text);
    }
  g_variant_dict_insert_value (inspection, "cron-jobs", g_variant_builder_end (&taken));
  g_variant_dict_insert_value (inspection, "local-cron-jobs", g_variant_builder_end (&left));
}

/* Adds `cron-jobs`, which would follow @unit, and `local-cron-jobs`, which would not although they might be expected
 * to. */
void
service_cron_clues_add_to_plan (const char *unit, GVariantDict *inspection)
{
  g_autoptr (GVariant) found = NULL, clues = NULL;

  if (!service_cron_is_installed ())
    return;
  found = g_variant_ref_sink (g_variant_dict_end (inspection));
  g_variant_dict_init (inspection, found);
  clues = service_cron_clues_new (unit, found, NULL, NULL);
  if (clues != NULL)
    describe_jobs (clues, inspection);
}
