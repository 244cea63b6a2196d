/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "cs-journal.h"
#include "cs-resource-journal.h"
#include "cs-secret.h"
#include "cs-traits.h"

#define LINES_DEFAULT 1000
/* A reply may have to travel to another node. */
#define REPLY_BYTES_MAX (512 << 10)
/* How many of the latest entries of cluster_resource_add_log_unit() count. */
#define DECLARATIONS_MAX 200

G_DEFINE_AUTOPTR_CLEANUP_FUNC (sd_journal, sd_journal_close)

typedef struct
{
  GPtrArray *ids; /* of the resource and its parts */
  GHashTable *units;
  CsLogSecrets secrets;
  char *withheld; /* a unit whose lines were left out, or NULL */
  gboolean runs_as_root;
  guint64 since;
  guint64 until;
  guint limit;
  guint after;
  char *cursor; /* of the newest line that has been read, or NULL */
  GPtrArray *lines;
  gsize bytes;
  gboolean is_truncated; /* a limit has left out earlier lines */
} Reading;

static void
reading_free (gpointer data)
{
  Reading *self = data;

  g_ptr_array_unref (self->ids);
  g_hash_table_unref (self->units);
  g_ptr_array_unref (self->secrets.texts);
  g_free (self->withheld);
  g_ptr_array_unref (self->lines);
  g_free (self->cursor);
  g_free (self);
}

/* Anyone can write to the journal, so only root may declare that a unit belongs to a resource. */
static void
find_units (Reading *self, sd_journal *journal)
{
  for (guint i = 0; i < self->ids->len; i++)
    cs_journal_match (journal, "CLUSTER_LOG_OF", self->ids->pdata[i]);
  cs_journal_match (journal, "_UID", "0");
  sd_journal_seek_tail (journal);
  for (guint i = 0; i < DECLARATIONS_MAX && sd_journal_previous (journal) > 0; i++)
    {
      char *unit = cs_journal_read_field (journal, "CLUSTER_LOG_UNIT");

      if (unit != NULL)
        g_hash_table_add (self->units, unit);
    }
  sd_journal_flush_matches (journal);
}

static void
withhold (Reading *self, const char *unit)
{
  g_free (self->withheld);
  self->withheld = g_strdup (unit);
}

static void
select_entries (Reading *self, sd_journal *journal)
{
  GHashTableIter iter;
  gpointer unit;

  for (guint i = 0; i < self->ids->len; i++)
    cs_journal_match_own (journal, "CLUSTER_RESOURCE_ID", self->ids->pdata[i], !self->runs_as_root);
  for (g_hash_table_iter_init (&iter, self->units); g_hash_table_iter_next (&iter, &unit, NULL);)
    {
      sd_journal_add_disjunction (journal);
      if (self->secrets.unknown_until != G_MAXUINT64)
        cs_journal_match (journal, "_SYSTEMD_UNIT", unit);
      else if (self->withheld == NULL || strlen (unit) < strlen (self->withheld))
        withhold (self, unit);
      sd_journal_add_disjunction (journal);
      cs_journal_match (journal, "UNIT", unit);
      cs_journal_match (journal, "_UID", "0");
    }
}

static guint64
get_time (sd_journal *journal)
{
  uint64_t time_us = 0;

  sd_journal_get_realtime_usec (journal, &time_us);
  return time_us;
}

static void
add_line (Reading *self, sd_journal *journal, int index)
{
  g_autofree char *unit =
    get_time (journal) < self->secrets.unknown_until ? cs_journal_read_field (journal, "_SYSTEMD_UNIT") : NULL;
  char *line;

  if (unit != NULL && g_hash_table_contains (self->units, unit))
    {
      withhold (self, unit);
      return;
    }
  line = cs_journal_format_entry (journal, get_time (journal), self->secrets.texts);
  g_ptr_array_insert (self->lines, index, line);
  self->bytes += strlen (line);
}

static void
read_backward (Reading *self, sd_journal *journal)
{
  if (self->until != 0)
    sd_journal_seek_realtime_usec (journal, self->until);
  else
    sd_journal_seek_tail (journal);
  while (sd_journal_previous (journal) > 0)
    {
      if (self->cursor == NULL)
        sd_journal_get_cursor (journal, &self->cursor);
      if (get_time (journal) < self->since)
        break;
      self->is_truncated = self->lines->len >= self->limit || self->bytes >= REPLY_BYTES_MAX;
      if (self->is_truncated)
        break;
      add_line (self, journal, 0);
    }
}

/* Returns FALSE if the cursor is invalid. */
static gboolean
read_forward (Reading *self, sd_journal *journal, guint count)
{
  if ((self->cursor != NULL ? sd_journal_seek_cursor (journal, self->cursor) : sd_journal_seek_head (journal)) < 0)
    return FALSE;
  while (count > 0 && self->bytes < REPLY_BYTES_MAX && sd_journal_next (journal) > 0)
    {
      if (self->cursor != NULL && sd_journal_test_cursor (journal, self->cursor) > 0)
        continue;
      add_line (self, journal, -1);
      g_clear_pointer (&self->cursor, g_free);
      sd_journal_get_cursor (journal, &self->cursor);
      count--;
    }
  return TRUE;
}

static void
read_in_thread (GTask *task, gpointer source, gpointer task_data, GCancellable *cancellable)
{
  Reading *self = task_data;
  g_autoptr (sd_journal) journal = NULL;
  int status = sd_journal_open (&journal, SD_JOURNAL_LOCAL_ONLY);
  gboolean is_continued = self->cursor != NULL;

  if (status < 0)
    {
      g_task_return_new_error (task, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
                               _ ("The journal of this machine cannot be read: %s"), g_strerror (-status));
      return;
    }
  find_units (self, journal);
  select_entries (self, journal);
  if (!is_continued)
    read_backward (self, journal);
  if (!is_continued && self->withheld != NULL)
    g_ptr_array_insert (
      self->lines, 0,
      g_strdup_printf (
        _ (
          "The unit's output is left out, because it could contain a secret from a file. To see it, run as root: journalctl -u %s"),
        self->withheld));
  if (read_forward (self, journal, is_continued ? self->limit : self->after))
    g_task_return_boolean (task, TRUE);
  else
    g_task_return_new_error (task, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                             _ ("The cursor is invalid. Pass the one that the previous call returned"));
}

/* The module's declaration may have been rotated out of the journal. */
static void
add_configured_unit (Reading *self, CsResource *resource)
{
  const char *name = cs_resource_get_trait_value (resource, CS_TRAIT_UNIT);

  if (name == NULL)
    return;
  g_hash_table_add (self->units, g_strdup (name));
  g_hash_table_add (self->units, g_strconcat (name, ".service", NULL));
}

CsLogSecrets
cs_resource_journal_list_secrets (CsModel *model, CsResource *resource, GVariant *former)
{
  CsLogSecrets secrets = { .texts = cs_secret_list (resource) };
  GHashTableIter iter;
  gpointer current;

  for (gsize i = 0; former != NULL && i < g_variant_n_children (former); i++)
    {
      g_autoptr (GVariant) value = NULL;
      CsSecretRules rules;
      guint64 replaced_at;
      const char *key;
      CsKey parts;

      g_variant_get_child (former, i, "(t&sv)", &replaced_at, &key, &value);
      if (!cs_key_parse (key, &parts) || !cs_secret_can_be_in (&parts))
        continue;
      rules = cs_secret_rules_of_key (cs_model_get_tree (model), key, &parts, TRUE);
      cs_secret_collect (&rules, parts.is_private ? resource->type : NULL, parts.property, value, secrets.texts);
      if (parts.is_private && cs_secret_has_file (value))
        secrets.unknown_until = MAX (secrets.unknown_until, replaced_at);
    }
  for (g_hash_table_iter_init (&iter, resource->private_properties); g_hash_table_iter_next (&iter, NULL, &current);)
    if (cs_secret_has_file (current))
      secrets.unknown_until = G_MAXUINT64;
  return secrets;
}

void
cs_resource_journal_read_async (CsResource *resource,
                                CsLogSecrets secrets,
                                GVariant *options,
                                GCancellable *cancellable,
                                GAsyncReadyCallback callback,
                                gpointer user_data)
{
  g_autoptr (GTask) task = g_task_new (NULL, cancellable, callback, user_data);
  Reading *self = g_new0 (Reading, 1);
  const char *cursor;

  self->ids = g_ptr_array_new_with_free_func (g_free);
  self->units = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  self->lines = g_ptr_array_new_null_terminated (1, g_free, TRUE);
  self->secrets = secrets;
  self->runs_as_root = resource->type != NULL && g_strcmp0 (resource->type->run_as, "root") == 0;
  self->limit = LINES_DEFAULT;
  g_ptr_array_add (self->ids, g_strdup (resource->id));
  for (guint i = 0; i < resource->parts->len; i++)
    g_ptr_array_add (self->ids, g_strdup (((CsResource *) resource->parts->pdata[i])->id));
  add_configured_unit (self, resource);
  g_variant_lookup (options, "since", "t", &self->since);
  g_variant_lookup (options, "until", "t", &self->until);
  g_variant_lookup (options, "limit", "u", &self->limit);
  g_variant_lookup (options, "after", "u", &self->after);
  if (g_variant_lookup (options, "cursor", "&s", &cursor) && *cursor != '\0')
    self->cursor = g_strdup (cursor);
  g_task_set_task_data (task, self, reading_free);
  g_task_run_in_thread (task, read_in_thread);
}

char **
cs_resource_journal_read_finish (GAsyncResult *result, char **cursor, gboolean *is_truncated, GError **error)
{
  Reading *self = g_task_get_task_data (G_TASK (result));

  if (!g_task_propagate_boolean (G_TASK (result), error))
    return NULL;
  if (cursor != NULL)
    *cursor = g_strdup (self->cursor != NULL ? self->cursor : "");
  if (is_truncated != NULL)
    *is_truncated = self->is_truncated;
  return g_strdupv ((char **) self->lines->pdata);
}
