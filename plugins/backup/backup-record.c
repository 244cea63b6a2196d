/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "backup-record.h"
#include "cluster-lookup.h"

#define HOUR ((gint64) 3600)
/* A run that was due may begin this late before it is a problem. */
#define GRACE (6 * HOUR)
#define SHRINKAGE 10

static const struct
{
  const char *verb;
  gint64 after_interruption; /* the pause before it is repeated, which leaves a failover alone */
  gint64 after_failure;
} kinds[] = {
  [BACKUP_KIND_SAVE] = { "run", 300, HOUR },
  [BACKUP_KIND_TEST] = { "test", HOUR, 24 * HOUR },
};

static const struct
{
  const char *key;
  gsize offset;
} numbers[] = {
  { "started", offsetof (BackupRun, started) },     { "ended", offsetof (BackupRun, ended) },
  { "succeeded", offsetof (BackupRun, succeeded) }, { "seconds", offsetof (BackupRun, seconds) },
  { "bytes", offsetof (BackupRun, bytes) },         { "earlier-bytes", offsetof (BackupRun, earlier_bytes) },
};

static void
copy_text (char *to, gsize size, const char *text)
{
  const char *end;

  g_strlcpy (to, text, size);
  g_utf8_validate (to, -1, &end);
  to[end - to] = '\0';
}

static void
read_messages (BackupRun *run, GVariant *entries)
{
  g_autofree const char **doubts = NULL;

  g_variant_lookup (entries, "doubts", "^a&s", &doubts);
  copy_text (run->doubt, sizeof run->doubt, doubts != NULL && *doubts != NULL ? *doubts : "");
  run->was_interrupted = cluster_lookup_flag (entries, "interrupted");
  copy_text (run->error, sizeof run->error, cluster_lookup_text (entries, "error"));
  copy_text (run->warning, sizeof run->warning, cluster_lookup_text (entries, "warning"));
}

const char *
backup_kind_get_verb (BackupKind kind)
{
  return kinds[kind].verb;
}

void
backup_record_read (BackupRecord *self, GVariant *state, guint repository, gint64 now)
{
  guint stored = 0;

  *self = (BackupRecord){ .repository = repository, .since = now };
  if (!g_variant_lookup (state, "repository", "u", &stored) || stored != repository)
    return;
  g_variant_lookup (state, "since", "x", &self->since);
  for (guint kind = 0; kind < BACKUP_N_KINDS; kind++)
    {
      g_autoptr (GVariant) entries = g_variant_lookup_value (state, kinds[kind].verb, G_VARIANT_TYPE_VARDICT);
      BackupRun *run = &self->runs[kind];

      if (entries == NULL)
        continue;
      for (guint i = 0; i < G_N_ELEMENTS (numbers); i++)
        g_variant_lookup (entries, numbers[i].key, "x", G_STRUCT_MEMBER_P (run, numbers[i].offset));
      copy_text (run->job, sizeof run->job, cluster_lookup_text (entries, "job"));
      read_messages (run, entries);
    }
}

GVariant *
backup_record_write (const BackupRecord *self)
{
  g_auto (GVariantDict) state = G_VARIANT_DICT_INIT (NULL);

  g_variant_dict_insert (&state, "repository", "u", self->repository);
  g_variant_dict_insert (&state, "since", "x", self->since);
  for (guint kind = 0; kind < BACKUP_N_KINDS; kind++)
    {
      g_auto (GVariantDict) entries = G_VARIANT_DICT_INIT (NULL);
      const BackupRun *run = &self->runs[kind];

      for (guint i = 0; i < G_N_ELEMENTS (numbers); i++)
        g_variant_dict_insert (&entries, numbers[i].key, "x", G_STRUCT_MEMBER (gint64, run, numbers[i].offset));
      g_variant_dict_insert (&entries, "job", "s", run->job);
      g_variant_dict_insert (&entries, "interrupted", "b", run->was_interrupted);
      g_variant_dict_insert (&entries, "error", "s", run->error);
      g_variant_dict_insert (&entries, "warning", "s", run->warning);
      g_variant_dict_insert_value (&entries, "doubts", g_variant_new_strv (&(const char *){ run->doubt }, 1));
      g_variant_dict_insert_value (&state, kinds[kind].verb, g_variant_dict_end (&entries));
    }
  return g_variant_dict_end (&state);
}

gint64
backup_run_get_least_bytes (const BackupRun *self)
{
  return self->earlier_bytes / SHRINKAGE;
}

gboolean
backup_run_has_shrunk (const BackupRun *self)
{
  return self->bytes < backup_run_get_least_bytes (self);
}

gboolean
backup_run_is_open (const BackupRun *self)
{
  return self->started != 0 && self->ended == 0;
}

/* The last error stays, because it is a problem until a run succeeds. */
void
backup_run_begin (BackupRun *self, const char *job, gboolean is_requested, gint64 now)
{
  if (is_requested || !backup_run_has_shrunk (self))
    self->earlier_bytes = self->bytes;
  self->started = now;
  self->ended = 0;
  copy_text (self->job, sizeof self->job, job);
}

void
backup_run_end (BackupRun *self, GVariant *status, gint64 now)
{
  self->ended = now;
  if (status == NULL)
    {
      self->was_interrupted = TRUE;
      copy_text (self->error, sizeof self->error, _ ("It was interrupted by a move, or by the failure of its node"));
      return;
    }
  read_messages (self, status);
  if (*self->error != '\0')
    return;
  self->succeeded = self->started;
  g_variant_lookup (status, "seconds", "x", &self->seconds);
  g_variant_lookup (status, "bytes", "x", &self->bytes);
}

gint64
backup_record_get_due (const BackupRecord *self, BackupKind kind, gint64 now, BackupCalendar next, gpointer data)
{
  const BackupRun *run = &self->runs[kind];
  gint64 due = next (kind, run->started != 0 ? run->started : self->since, data);

  if (due == BACKUP_NEVER || (kind == BACKUP_KIND_TEST && self->runs[BACKUP_KIND_SAVE].succeeded == 0))
    return BACKUP_NEVER;
  /* A clock that was far ahead must not end the backups. */
  if (run->started > now + HOUR || (run->started == 0 && kind == BACKUP_KIND_SAVE))
    return now;
  if (*run->error == '\0' || backup_run_is_open (run))
    return due;
  return MIN (due, run->ended + (run->was_interrupted ? kinds[kind].after_interruption : kinds[kind].after_failure));
}

gboolean
backup_record_is_overdue (const BackupRecord *self, gint64 now, BackupCalendar next, gpointer data)
{
  const BackupRun *run = &self->runs[BACKUP_KIND_SAVE];
  gint64 due = next (BACKUP_KIND_SAVE, run->succeeded != 0 ? run->succeeded : self->since, data);

  return due != BACKUP_NEVER && now > due + run->seconds + GRACE;
}
