/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <pwd.h>
#include <string.h>

#include "service-cron-merge.h"

#define REMOVED_MAX 1000
#define RECORD_MAX ((gsize) 256 * 1024)
/* Gets the copies that do not fit into the file which the owner has them in. */
#define SPARE_FILE "/etc/cron.d/cluster-jobs-"

typedef struct
{
  ServiceCronMerge *merge;
  GPtrArray *wanted; /* GVariant: the jobs of the record */
  GPtrArray *before; /* those of the previous one */
  GPtrArray *removed;
} Pass;

/* Returns a job with @key that is not retired, and no copy if @is_native. */
static ServiceCronLine *
find_job (ServiceCronFiles *files, const char *key, gboolean is_native)
{
  g_autoptr (GPtrArray) jobs = service_cron_files_list_jobs (files);

  for (guint i = 0; i < jobs->len; i++)
    {
      ServiceCronLine *job = jobs->pdata[i];

      if (g_str_equal (job->key, key) && job->mark != SERVICE_CRON_RETIRED
          && !(is_native && job->mark == SERVICE_CRON_COPIED))
        return job;
    }
  return NULL;
}

static gboolean
is_listed (const char *const *entries, const char *path, const char *command)
{
  for (guint i = 0; entries[i] != NULL; i++)
    if (*entries[i] != '\0' && (g_str_equal (entries[i], path) || strstr (command, entries[i]) != NULL))
      return TRUE;
  return FALSE;
}

static gboolean
is_removed (Pass *pass, const char *key)
{
  return g_ptr_array_find_with_equal_func (pass->removed, key, g_str_equal, NULL);
}

static void
set_removed (Pass *pass, const char *key, gboolean is_wanted)
{
  guint index;

  if (!g_ptr_array_find_with_equal_func (pass->removed, key, g_str_equal, &index))
    {
      if (is_wanted)
        g_ptr_array_add (pass->removed, g_strdup (key));
    }
  else if (!is_wanted)
    g_ptr_array_remove_index (pass->removed, index);
}

/* Takes @job, and puts it in place of %s. */
G_GNUC_PRINTF (2, 0)
static void
warn (Pass *pass, const char *format, char *job)
{
  g_ptr_array_add (pass->merge->warnings, g_strdup_printf (format, job));
  g_free (job);
}

static char *
describe (const ServiceCronLine *job)
{
  return service_cron_job_describe (job->file->path, job->schedule, job->command);
}

static void
mark (Pass *pass, ServiceCronLine *job, ServiceCronMark wanted)
{
  service_cron_line_set_mark (job, wanted, pass->merge->resource, pass->merge->group);
}

/* A file goes too if only the variables of its copies would be left. */
static void
drop (ServiceCronFile *file, ServiceCronLine *job)
{
  file->has_loss = TRUE;
  g_ptr_array_remove (file->lines, job);
  for (guint i = 0; i < file->lines->len; i++)
    {
      const ServiceCronLine *line = file->lines->pdata[i];

      if (line->command != NULL || line->head[strspn (line->head, " \t")] == '#' || strchr (line->head, '=') == NULL)
        return;
    }
  g_ptr_array_set_size (file->lines, 0);
}

/* Whether another resource has the better claim. All nodes must agree, or the job would run on two of them. */
static gboolean
is_foreign (Pass *pass, const char *key, const char *holder)
{
  const char *other = g_hash_table_lookup (pass->merge->foreign, key);

  if (service_cron_entry_find (pass->wanted, key) != NULL)
    return other != NULL && strcmp (other, pass->merge->resource) < 0;
  return other != NULL || (*holder != '\0' && !g_str_equal (holder, pass->merge->resource));
}

/* The owner has @job as @entry. Its variables or its script replace ours when they change there. */
static void
follow_entry (Pass *pass, ServiceCronLine *job, GVariant *entry)
{
  GVariant *old = service_cron_entry_find (pass->before, job->key);
  const char *detail = service_cron_entry_get_text (entry, "detail");
  gboolean is_copy = job->mark == SERVICE_CRON_COPIED, is_script = job->file->kind == SERVICE_CRON_SCRIPT;
  gboolean differs = !service_cron_entry_get_flag (entry, "fixed") && !g_str_equal (detail, job->detail);
  gboolean is_outdated =
    differs
    && (job->mark == SERVICE_CRON_RETIRED || (job->file->is_pristine && (!pass->merge->is_owner || old == NULL))
        || (is_copy && !pass->merge->is_owner)
        || (old != NULL && !g_str_equal (detail, service_cron_entry_get_text (old, "detail"))));

  if (is_script && is_outdated)
    service_cron_file_set_script (job->file, detail);
  if (is_script && differs && !is_outdated && !pass->merge->is_owner)
    warn (pass, _ ("the cron job %s differs from the owner's; delete it here to get a copy"), describe (job));
  if (is_copy && !is_script && (is_outdated || find_job (pass->merge->files, job->key, TRUE) != NULL))
    drop (job->file, job);
  else if (is_copy)
    mark (pass, job, SERVICE_CRON_COPIED);
  else
    mark (pass, job, is_outdated && !is_script ? SERVICE_CRON_RETIRED : SERVICE_CRON_GUARDED);
}

static gboolean
is_chosen (Pass *pass, const ServiceCronLine *job)
{
  const ServiceCronMerge *merge = pass->merge;

  if (is_listed (merge->added, job->file->path, job->command))
    return TRUE;
  /* A stopped unit shows less of itself, so a job stays chosen. */
  if (job->mark != SERVICE_CRON_PLAIN
      && !service_cron_entry_get_flag (service_cron_entry_find (pass->before, job->key), "added"))
    return TRUE;
  return service_cron_choice_takes (merge->choice, job);
}

/* The record lacks @job. */
static void
judge_own (Pass *pass, ServiceCronLine *job)
{
  g_autofree char *file_key = service_crontab_hash (job->file->path);
  gboolean was_shared = service_cron_entry_find (pass->before, job->key) != NULL;

  if (job->mark == SERVICE_CRON_RETIRED)
    return;
  if (job->mark == SERVICE_CRON_COPIED && was_shared)
    drop (job->file, job);
  else if (was_shared && is_removed (pass, job->key))
    mark (pass, job, SERVICE_CRON_RETIRED);
  else if (!is_chosen (pass, job))
    mark (pass, job, SERVICE_CRON_PLAIN);
  else if (!service_cron_line_has_room (job))
    warn (
      pass,
      _ ("the cron job %s is too long for a guard, so it does not follow the group; move its command into a script"),
      describe (job));
  else if (job->file->is_pristine && !pass->merge->is_owner && is_removed (pass, file_key))
    mark (pass, job, SERVICE_CRON_RETIRED);
  else
    {
      mark (pass, job, SERVICE_CRON_GUARDED);
      if (!pass->merge->is_owner && pass->merge->record != NULL && !job->file->is_pristine)
        warn (
          pass,
          _ (
            "the owner lacks the cron job %s, so it does not run; add it there, delete it here, or list it in LocalCronJobs"),
          describe (job));
    }
}

static void
judge (Pass *pass, ServiceCronLine *job)
{
  const ServiceCronMerge *merge = pass->merge;
  GVariant *entry = service_cron_entry_find (pass->wanted, job->key);
  gboolean is_ours = g_str_equal (job->resource, merge->resource);

  if (!service_cron_job_can_follow (job) || is_listed (merge->excluded, job->file->path, job->command)
      || (entry != NULL && is_listed (merge->excluded, service_cron_entry_get_text (entry, "path"), job->command)))
    {
      if (is_ours && job->mark == SERVICE_CRON_COPIED && !merge->is_owner)
        drop (job->file, job);
      else if (is_ours && job->mark != SERVICE_CRON_RETIRED)
        mark (pass, job, SERVICE_CRON_PLAIN);
    }
  else if (is_foreign (pass, job->key, job->resource))
    {
      if (is_ours && job->mark != SERVICE_CRON_RETIRED)
        service_cron_line_set_mark (job, job->mark, g_hash_table_lookup (merge->foreign, job->key), "");
    }
  else if (entry != NULL && merge->is_owner && service_cron_entry_get_flag (entry, "added") && !is_chosen (pass, job))
    mark (pass, job, SERVICE_CRON_PLAIN);
  else if (entry != NULL)
    follow_entry (pass, job, entry);
  else
    judge_own (pass, job);
}

/* Returns where a job gets exactly @variables in the crontab @file (nullable), or -1. */
static int
find_place (ServiceCronFile *file, const char *variables)
{
  if (file == NULL || file->is_ignored || file->is_link || file->is_set_aside || file->package != NULL)
    return -1;
  if (file->lines->len == 0)
    {
      g_ptr_array_extend_and_steal (file->lines, service_crontab_parse (variables, NULL));
      return (int) file->lines->len;
    }
  for (int count = (int) file->lines->len; count >= 0; count--)
    {
      g_autofree char *present = service_crontab_dup_variables (file->lines, count);

      if (g_str_equal (present, variables))
        return count;
    }
  return -1;
}

static ServiceCronLine *
add_line (ServiceCronFiles *files, ServiceCronFile *file, GVariant *entry)
{
  const char *user = service_cron_entry_get_text (entry, "user"),
             *variables = service_cron_entry_get_text (entry, "detail");
  g_autofree char *hash = service_crontab_hash (variables), *spare = g_strdup_printf (SPARE_FILE "%.8s", hash),
                  *text = NULL;
  int place = service_cron_entry_get_flag (entry, "packaged") ? -1 : find_place (file, variables);
  gboolean has_user;
  ServiceCronLine *line;

  if (place < 0)
    {
      file = service_cron_files_get (files, spare);
      file->info.st_mode = 0600; /* a user's crontab is not public */
      place = find_place (file, variables);
    }
  if (place < 0)
    return NULL;
  if (!file->exists && file->kind == SERVICE_CRON_SYSTEM_TABLE && service_cron_entry_get_flag (entry, "private"))
    file->info.st_mode = 0600;
  has_user = file->kind == SERVICE_CRON_SYSTEM_TABLE;
  text = g_strconcat (service_cron_entry_get_text (entry, "schedule"), " ", has_user ? user : "", has_user ? " " : "",
                      service_cron_entry_get_text (entry, "command"), NULL);
  line = service_cron_line_parse (text, has_user ? NULL : user);
  line->detail = g_strdup (variables);
  g_ptr_array_insert (file->lines, place, line);
  return line;
}

static void
add_copy (Pass *pass, GVariant *entry)
{
  ServiceCronFile *file = service_cron_files_get (pass->merge->files, service_cron_entry_get_text (entry, "path"));
  struct passwd account, *found = NULL;
  ServiceCronLine *line = NULL;
  char buffer[4096];

  /* cron ignores a whole file that names an unknown user. */
  getpwnam_r (service_cron_entry_get_text (entry, "user"), &account, buffer, sizeof buffer, &found);
  if (found == NULL)
    {
      g_autofree char *job = service_cron_record_describe_job (entry),
                      *user = g_utf8_make_valid (service_cron_entry_get_text (entry, "user"), -1);

      g_ptr_array_add (
        pass->merge->warnings,
        g_strdup_printf (_ ("the cron job %s cannot run, because the user '%s' does not exist"), job, user));
      return;
    }
  if (file != NULL && file->kind != SERVICE_CRON_SCRIPT)
    line = add_line (pass->merge->files, file, entry);
  else if (file != NULL && !file->exists && !service_cron_entry_get_flag (entry, "packaged")
           && !service_cron_entry_get_flag (entry, "fixed"))
    {
      line = service_cron_file_set_script (file, service_cron_entry_get_text (entry, "detail"));
      file->info.st_mode = service_cron_entry_get_flag (entry, "private") ? 0700 : 0755;
    }
  if (line != NULL)
    mark (pass, line, SERVICE_CRON_COPIED);
  else
    warn (pass, _ ("the cron job %s is missing, and cannot be copied; install it as on the owner"),
          service_cron_record_describe_job (entry));
}

/* This node lacks @entry. Returns whether it stays in the record. */
static gboolean
supply (Pass *pass, GVariant *entry)
{
  const ServiceCronMerge *merge = pass->merge;
  const char *key = service_cron_entry_get_key (entry), *path = service_cron_entry_get_text (entry, "path");

  if (is_listed (merge->excluded, path, service_cron_entry_get_text (entry, "command")) || is_foreign (pass, key, ""))
    return FALSE;
  if (merge->is_owner && g_strv_contains (merge->had, key))
    {
      const ServiceCronFile *file = service_cron_files_get (merge->files, path);
      g_autofree char *file_key = service_crontab_hash (path);

      /* The other nodes get a package's new jobs with their own upgrade. */
      if (file == NULL || !file->is_pristine || file->is_ignored)
        set_removed (pass,
                     service_cron_entry_get_flag (entry, "fixed") && service_cron_entry_get_flag (entry, "packaged")
                       ? file_key
                       : key,
                     TRUE);
      return FALSE;
    }
  if (service_cron_entry_get_flag (entry, "fixed") && service_cron_entry_get_flag (entry, "packaged"))
    return FALSE;
  add_copy (pass, entry);
  return find_job (merge->files, key, FALSE) == NULL;
}

static GVariant *
build_entry (Pass *pass, const ServiceCronLine *job)
{
  const ServiceCronFile *file = job->file;
  g_autoptr (GPtrArray) programs = service_cron_job_list_programs (job, pass->merge->files->root);
  GVariant *old = service_cron_entry_find (pass->wanted, job->key);
  g_autofree const char **known = NULL;

  /* A program that this owner lacks is still needed. */
  if (old != NULL && g_str_equal (service_cron_entry_get_text (old, "detail"), job->detail)
      && g_variant_lookup (old, "programs", "^a&s", &known))
    for (guint i = 0; known[i] != NULL; i++)
      if (!g_ptr_array_find_with_equal_func (programs, known[i], g_str_equal, NULL))
        g_ptr_array_add (programs, g_strdup (known[i]));
  return g_variant_new_parsed (
    "{'key': <%s>, 'path': <%^ay>, 'schedule': <%^ay>, 'user': <%^ay>, 'command': <%^ay>, 'detail': <%^ay>, "
    "'programs': %v, 'packaged': <%b>, 'fixed': <%b>, 'added': <%b>, 'private': <%b>}",
    job->key, file->path, job->schedule, job->user, job->command, job->detail,
    g_variant_new_strv ((const char *const *) programs->pdata, programs->len), file->package != NULL,
    file->is_pristine || (file->kind == SERVICE_CRON_SCRIPT && *job->detail == '\0'),
    is_listed (pass->merge->added, file->path, job->command), (file->info.st_mode & S_IROTH) == 0);
}

/* Fills in the keys, and on the owner adds its jobs to @entries. */
static void
list_present (Pass *pass, GVariantBuilder *entries)
{
  ServiceCronMerge *merge = pass->merge;
  g_autoptr (GPtrArray) jobs = service_cron_files_list_jobs (merge->files);
  gsize size = 0;

  for (guint i = 0; i < jobs->len; i++)
    {
      const ServiceCronLine *job = jobs->pdata[i];
      g_autofree char *file_key = service_crontab_hash (job->file->path);

      if (!g_str_equal (job->resource, merge->resource) || job->mark == SERVICE_CRON_RETIRED
          || g_ptr_array_find_with_equal_func (merge->keys, job->key, g_str_equal, NULL))
        continue;
      g_ptr_array_add (merge->keys, g_strdup (job->key));
      if (!merge->is_owner)
        continue;
      set_removed (pass, job->key, FALSE);
      if (job->file->package != NULL && !job->file->is_pristine && job->file->kind != SERVICE_CRON_SCRIPT)
        set_removed (pass, file_key, TRUE);
      size += strlen (job->command) + strlen (job->detail) + 512;
      if (size <= RECORD_MAX)
        g_variant_builder_add_value (entries, build_entry (pass, job));
    }
  if (size > RECORD_MAX)
    g_ptr_array_add (
      merge->warnings,
      g_strdup (_ ("the cron jobs exceed 256 KiB, so the other nodes do not get all of them; shorten their scripts")));
}

void
service_cron_merge_run (ServiceCronMerge *self)
{
  g_autoptr (GPtrArray) jobs = service_cron_files_list_jobs (self->files),
                        removed = g_ptr_array_new_with_free_func (g_free);
  g_autoptr (GPtrArray) wanted = service_cron_record_list_jobs (self->record),
                        before = service_cron_record_list_jobs (self->previous);
  g_auto (GVariantBuilder) entries = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("aa{sv}"));
  Pass pass = { self, wanted, before, removed };
  g_autofree const char **keys = NULL;

  self->keys = g_ptr_array_new_with_free_func (g_free);
  self->warnings = g_ptr_array_new_with_free_func (g_free);
  if (self->record != NULL && g_variant_lookup (self->record, "removed", "^a&s", &keys))
    for (guint i = 0; keys[i] != NULL; i++)
      g_ptr_array_add (removed, g_strdup (keys[i]));
  for (guint i = 0; i < jobs->len; i++)
    if (!self->only_guards || ((ServiceCronLine *) jobs->pdata[i])->mark != SERVICE_CRON_COPIED)
      judge (&pass, jobs->pdata[i]);
  for (guint i = 0; i < wanted->len; i++)
    if (find_job (self->files, service_cron_entry_get_key (wanted->pdata[i]), FALSE) == NULL
        && supply (&pass, wanted->pdata[i]))
      g_variant_builder_add_value (&entries, wanted->pdata[i]);
  list_present (&pass, &entries);
  if (removed->len > REMOVED_MAX)
    g_ptr_array_remove_range (removed, 0, removed->len - REMOVED_MAX);
  if (self->is_owner)
    self->result = g_variant_ref_sink (
      g_variant_new_parsed ("{'jobs': %v, 'removed': %v}", g_variant_builder_end (&entries),
                            g_variant_new_strv ((const char *const *) removed->pdata, removed->len)));
}

void
service_cron_merge_clear (ServiceCronMerge *self)
{
  g_clear_pointer (&self->result, g_variant_unref);
  g_clear_pointer (&self->keys, g_ptr_array_unref);
  g_clear_pointer (&self->warnings, g_ptr_array_unref);
}

/* Ends the marks of @resource (NULL: of any). The last owner keeps the jobs that it runs, and other nodes get back
 * theirs. Except for a package's own, they then run only while the directories @storage (nullable) are mounted. */
void
service_cron_merge_release (ServiceCronFiles *files, const char *resource, gboolean is_last_owner, char **storage)
{
  for (guint i = 0; i < files->files->len; i++)
    {
      ServiceCronFile *file = files->files->pdata[i];

      for (guint j = file->lines->len; j > 0 && file->lines->len > 0; j--)
        {
          ServiceCronLine *line = file->lines->pdata[j - 1];

          service_cron_line_clean_comment (line, resource);
          if (line->mark == SERVICE_CRON_PLAIN || (resource != NULL && !g_str_equal (line->resource, resource)))
            continue;
          if (line->mark == (is_last_owner ? SERVICE_CRON_RETIRED : SERVICE_CRON_COPIED))
            {
              drop (file, line);
              continue;
            }
          service_cron_line_set_mark (line, SERVICE_CRON_PLAIN, NULL, NULL);
          for (guint k = 0; storage != NULL && storage[k] != NULL && !file->is_pristine; k++)
            service_cron_file_require_mount (file, line, storage[k], is_last_owner);
        }
    }
}
