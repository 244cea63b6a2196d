/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "backup-task.h"
#include "cluster-shell.h"

static void
publish (BackupTask *self)
{
  g_autoptr (GVariant) status = g_variant_ref_sink (g_variant_dict_end (self->status));
  g_autofree char *path = g_build_filename (self->directory, "status", NULL);
  g_autoptr (GError) error = NULL;

  g_variant_dict_unref (self->status);
  self->status = g_variant_dict_new (status);
  if (!backup_write_dictionary (path, status, &error))
    g_printerr ("%s\n", error->message);
}

G_GNUC_PRINTF (2, 0)
static const char *
format_text (BackupTask *self, const char *format, va_list arguments)
{
  g_autofree char *text = g_strdup_vprintf (format, arguments);

  return backup_task_keep (self, g_utf8_make_valid (text, -1));
}

BackupTask *
backup_task_new (const char *id, const char *directory, GVariant *order)
{
  BackupTask *self = g_new0 (BackupTask, 1);

  self->memory = g_ptr_array_new_with_free_func (g_free);
  self->values = g_ptr_array_new_with_free_func ((GDestroyNotify) g_variant_unref);
  self->status = g_variant_dict_new (NULL);
  order = backup_task_hold (self, g_variant_ref_sink (order));
  self->id = backup_task_format (self, "%s", id);
  self->directory = backup_task_format (self, "%s", directory);
  self->scratch = backup_task_format (self, BACKUP_SCRATCH "/job-%s", id);
  self->verb = cluster_lookup_text (order, "verb");
  self->resource = cluster_lookup_text (order, "resource");
  self->input = backup_task_get_map (self, order, "input", "a{sv}");
  self->settings = backup_task_get_map (self, order, "settings", "a{sv}");
  self->group = cluster_lookup_text (*self->resource != '\0' ? order : self->input, "group");
  self->is_plan = cluster_lookup_flag (self->input, "plan");
  return self;
}

void
backup_task_free (BackupTask *self)
{
  g_clear_object (&self->bus);
  g_variant_dict_unref (self->status);
  g_ptr_array_unref (self->values);
  g_ptr_array_unref (self->memory);
  g_free (self);
}

gpointer
backup_task_keep (BackupTask *self, gpointer memory)
{
  g_ptr_array_add (self->memory, memory);
  return memory;
}

GVariant *
backup_task_hold (BackupTask *self, GVariant *value)
{
  if (value == NULL)
    return NULL;
  g_ptr_array_add (self->values, g_variant_take_ref (value));
  /* Serializing it later would invalidate the strings that were borrowed from it. */
  g_variant_get_data (value);
  return value;
}

const char *
backup_task_format (BackupTask *self, const char *format, ...)
{
  va_list arguments;
  const char *text;

  va_start (arguments, format);
  text = format_text (self, format, arguments);
  va_end (arguments);
  return text;
}

const char *
backup_task_format_size (BackupTask *self, guint64 bytes)
{
  return backup_task_keep (self, g_format_size_full (bytes, G_FORMAT_SIZE_IEC_UNITS));
}

const char *
backup_task_format_time (BackupTask *self, gint64 seconds, const char *format)
{
  g_autoptr (GDateTime) time = g_date_time_new_from_unix_local (seconds);

  return time != NULL ? backup_task_keep (self, g_date_time_format (time, format)) : "?";
}

const char *
backup_task_quote (BackupTask *self, const char *word)
{
  return backup_task_keep (self, cluster_shell_quote (word));
}

const char **
backup_task_list_texts (BackupTask *self, GVariant *dictionary, const char *key)
{
  const char **texts;

  if (!g_variant_lookup (dictionary, key, "^a&s", &texts) && !g_variant_lookup (dictionary, key, "^a&o", &texts))
    texts = g_new0 (const char *, 1);
  return backup_task_keep (self, texts);
}

GVariant **
backup_task_list_entries (BackupTask *self, GVariant *dictionary, const char *key)
{
  GVariant *list = backup_task_get_map (self, dictionary, key, "aa{sv}");
  GVariant **entries = backup_task_keep (self, g_new0 (GVariant *, g_variant_n_children (list) + 1));

  for (gsize i = 0; i < g_variant_n_children (list); i++)
    entries[i] = backup_task_hold (self, g_variant_get_child_value (list, i));
  return entries;
}

GVariant *
backup_task_get_map (BackupTask *self, GVariant *dictionary, const char *key, const char *type)
{
  GVariant *value = g_variant_lookup_value (dictionary, key, G_VARIANT_TYPE (type));

  return backup_task_hold (self, value != NULL ? value : g_variant_new_array (G_VARIANT_TYPE (type + 1), NULL, 0));
}

GVariant *
backup_task_merge (BackupTask *self, GVariant *dictionary, GVariant *changes)
{
  g_autoptr (GVariant) owned = g_variant_ref_sink (changes);
  g_auto (GVariantDict) merged = G_VARIANT_DICT_INIT (dictionary);
  GVariantIter iter;
  const char *key;
  GVariant *value;

  for (g_variant_iter_init (&iter, owned); g_variant_iter_loop (&iter, "{&sv}", &key, &value);)
    g_variant_dict_insert_value (&merged, key, value);
  return backup_task_hold (self, g_variant_dict_end (&merged));
}

void
backup_task_show (BackupTask *self, const char *activity, int percent)
{
  g_variant_dict_insert (self->status, "activity", "s", activity);
  g_variant_dict_insert (self->status, "percent", "i", percent);
  publish (self);
}

void
backup_task_add (BackupTask *self, const char *list, const char *format, ...)
{
  GVariantBuilder lines = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE_STRING_ARRAY);
  g_auto (GStrv) earlier = NULL;
  va_list arguments;

  g_variant_dict_lookup (self->status, list, "^as", &earlier);
  for (guint i = 0; earlier != NULL && earlier[i] != NULL; i++)
    g_variant_builder_add (&lines, "s", earlier[i]);
  va_start (arguments, format);
  g_variant_builder_add (&lines, "s", format_text (self, format, arguments));
  va_end (arguments);
  g_variant_dict_insert_value (self->status, list, g_variant_builder_end (&lines));
}

gboolean
backup_task_succeed (BackupTask *self, const char *format, ...)
{
  va_list arguments;

  va_start (arguments, format);
  g_variant_dict_insert (self->status, "message", "s", format_text (self, format, arguments));
  va_end (arguments);
  return TRUE;
}

void
backup_task_finish (BackupTask *self, const GError *error)
{
  if (error != NULL)
    {
      g_variant_dict_insert (self->status, "error", "s", backup_task_format (self, "%s", error->message));
      g_variant_dict_insert (self->status, "interrupted", "b", self->is_interrupted != 0);
      g_variant_dict_remove (self->status, "message");
    }
  g_variant_dict_remove (self->status, "activity");
  g_variant_dict_remove (self->status, "percent");
  g_variant_dict_insert (self->status, "done", "b", TRUE);
  publish (self);
}

gboolean
backup_task_check_wanted (BackupTask *self, GError **error)
{
  return !self->is_interrupted || backup_fail (error, CLUSTER_ERROR_FAILED, "%s", _ ("It was interrupted"));
}

gboolean
backup_task_run (BackupTask *self, const ClusterRun *run, ClusterRunResult *result, GError **error)
{
  g_autoptr (GCancellable) never = g_cancellable_new ();
  g_autoptr (GError) cause = NULL;
  ClusterRun unlimited = *run;

  unlimited.cancellable = run->cancellable != NULL ? run->cancellable : never;
  if (!self->is_interrupted)
    cluster_run (&unlimited, CLUSTER_RUN_UNTIL_CANCELLED, result, &cause);
  if (!backup_task_check_wanted (self, error))
    return FALSE;
  if (cause == NULL)
    return TRUE;
  g_propagate_error (error, g_steal_pointer (&cause));
  return FALSE;
}

gboolean
backup_task_call (BackupTask *self, const char *const *argv, GError **error)
{
  return backup_task_run (self, &(ClusterRun){ .argv = argv, .output = CLUSTER_RUN_OUTPUT_NONE }, NULL, error);
}

gboolean
backup_make_directory (const char *path, GError **error)
{
  return g_mkdir_with_parents (path, 0700) == 0 || backup_fail_on_path (error, path);
}
