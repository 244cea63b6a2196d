/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <inttypes.h>
#include <string.h>

#include "cluster-text-order.h"
#include "replica-migrate.h"
#include "replica-record.h"

/* An attribute has at most 1024 bytes. With long node names, the oldest branches are left out. */
#define BRANCHES_END 970

void
replica_rule_set (ReplicaRule *rule, const char *const *nodes, guint copies)
{
  GPtrArray *sorted = g_ptr_array_new ();

  for (guint i = 0; nodes != NULL && nodes[i] != NULL; i++)
    if (!g_ptr_array_find_with_equal_func (sorted, nodes[i], g_str_equal, NULL))
      g_ptr_array_add (sorted, g_strdup (nodes[i]));
  g_ptr_array_sort (sorted, cluster_text_order);
  g_ptr_array_add (sorted, NULL);
  g_strfreev (rule->nodes);
  rule->nodes = (char **) g_ptr_array_free (sorted, FALSE);
  rule->copies = copies;
}

void
replica_rule_clear (ReplicaRule *rule)
{
  g_clear_pointer (&rule->nodes, g_strfreev);
  rule->copies = 0;
}

gboolean
replica_rule_equal (const ReplicaRule *a, const ReplicaRule *b)
{
  return a->nodes != NULL && b->nodes != NULL && a->copies == b->copies
         && g_strv_equal ((const char *const *) a->nodes, (const char *const *) b->nodes);
}

gboolean
replica_rule_contains (const ReplicaRule *rule, const char *node)
{
  return rule->nodes != NULL && g_strv_contains ((const char *const *) rule->nodes, node);
}

ReplicaRecord *
replica_record_new_next (const ReplicaRecord *previous, const char *database, const char *node, guint64 epoch)
{
  ReplicaRecord *record = g_new0 (ReplicaRecord, 1);

  record->database = g_strdup (database);
  /* The epoch is a time, so this skips the generations that a forced quorum has forgotten. */
  record->generation = MAX (previous != NULL ? previous->generation + 1 : 1, epoch);
  record->base = record->generation;
  record->epoch = epoch;
  record->primary = g_strdup (node);
  record->history = g_strdup ("");
  record->replaces = previous != NULL ? g_strdup (previous->replaces) : NULL;
  replica_rule_set (&record->rule, NULL, 0);
  return record;
}

/* Copies the branches of @previous, but leaves out the oldest if there is no room for another. Returns their number. */
static guint
copy_branches (ReplicaBranch *branches, const ReplicaRecord *previous)
{
  guint oldest = 0, count = 0;

  for (guint i = 1; i < REPLICA_BRANCHES_MAX; i++)
    if (previous->branches[i].generation < previous->branches[oldest].generation)
      oldest = i;
  for (guint i = 0; i < REPLICA_BRANCHES_MAX; i++)
    if (i != oldest && previous->branches[i].generation != 0)
      branches[count++] = previous->branches[i];
  return count;
}

void
replica_record_continue (ReplicaRecord *record, const ReplicaRecord *previous, guint64 position, ReplicaTail tail)
{
  record->base = previous->base;
  record->start = position;
  record->branches[0] = (ReplicaBranch){ previous->generation, position, tail };
  if (position != 0 || tail == REPLICA_TAIL_NONE)
    copy_branches (record->branches + 1, previous);
}

void
replica_record_resume (ReplicaRecord *record, const ReplicaRecord *previous, guint64 position, ReplicaTail tail)
{
  guint count = copy_branches (record->branches, previous);

  record->base = previous->base;
  record->start = position;
  record->branches[count] = (ReplicaBranch){ previous->generation, position, tail };
}

const ReplicaBranch *
replica_record_find_branch (const ReplicaRecord *record, guint64 generation)
{
  for (guint i = 0; i < REPLICA_BRANCHES_MAX && generation != 0; i++)
    if (record->branches[i].generation == generation)
      return &record->branches[i];
  return NULL;
}

static gboolean
parse_number (GHashTable *fields, const char *name, guint64 max, guint64 *number)
{
  const char *text = g_hash_table_lookup (fields, name);

  return text != NULL && g_ascii_string_to_unsigned (text, 10, 0, max, number, NULL);
}

/* The form is GENERATION:POSITION:TAIL/…. */
static gboolean
parse_branches (ReplicaRecord *record, const char *text)
{
  g_auto (GStrv) items = g_strsplit (text != NULL ? text : "", "/", -1);

  if (text == NULL)
    replica_migrate_record (record);
  for (guint i = 0; i < REPLICA_BRANCHES_MAX && items[i] != NULL; i++)
    {
      g_auto (GStrv) words = g_strsplit (items[i], ":", -1);
      ReplicaBranch *branch = &record->branches[i];
      guint64 tail;

      if (g_strv_length (words) != 3
          || !g_ascii_string_to_unsigned (words[0], 10, 0, G_MAXINT64, &branch->generation, NULL)
          || !g_ascii_string_to_unsigned (words[1], 10, 0, G_MAXUINT64, &branch->position, NULL)
          || !g_ascii_string_to_unsigned (words[2], 10, 0, REPLICA_TAIL_NONE, &tail, NULL))
        return FALSE;
      branch->tail = (ReplicaTail) tail;
    }
  return TRUE;
}

ReplicaRecord *
replica_record_parse (const char *text)
{
  g_autoptr (GHashTable) fields = g_uri_parse_params (text, -1, " ", G_URI_PARAMS_NONE, NULL);
  g_autoptr (ReplicaRecord) record = g_new0 (ReplicaRecord, 1);
  g_auto (GStrv) nodes = NULL;
  guint64 copies;

  if (fields == NULL || !g_hash_table_contains (fields, "replicas"))
    return NULL;
  record->database = g_strdup (g_hash_table_lookup (fields, "database"));
  record->primary = g_strdup (g_hash_table_lookup (fields, "primary"));
  record->history = g_strdup (g_hash_table_lookup (fields, "history"));
  nodes = g_strsplit (g_hash_table_lookup (fields, "replicas"), "/", -1);
  if (record->database == NULL || record->primary == NULL || record->history == NULL
      || !parse_number (fields, "generation", G_MAXINT64, &record->generation)
      || !parse_number (fields, "base", record->generation, &record->base)
      || !parse_number (fields, "start", G_MAXUINT64, &record->start)
      || !parse_number (fields, "end", G_MAXUINT64, &record->end)
      || !parse_number (fields, "copies", g_strv_length (nodes), &copies)
      || !parse_branches (record, g_hash_table_lookup (fields, "branches")))
    return NULL;
  parse_number (fields, "system", G_MAXUINT64, &record->system);
  parse_number (fields, "timeline", G_MAXUINT32, &record->timeline);
  parse_number (fields, "stamp", G_MAXINT64, &record->stamp);
  parse_number (fields, "epoch", G_MAXINT64, &record->epoch);
  replica_rule_set (&record->rule, (const char *const *) nodes, (guint) copies);
  record->is_sealed = g_hash_table_contains (fields, "sealed");
  record->replaces = g_strdup (text);
  return g_steal_pointer (&record);
}

char *
replica_record_format (const ReplicaRecord *record)
{
  g_autofree char *nodes = g_strjoinv ("/", record->rule.nodes);
  GString *text = g_string_new ("primary=");

  g_string_append_uri_escaped (text, record->primary, NULL, TRUE);
  g_string_append (text, " replicas=");
  g_string_append_uri_escaped (text, nodes, "/", TRUE);
  g_string_append_printf (text,
                          " copies=%u generation=%" G_GUINT64_FORMAT " base=%" G_GUINT64_FORMAT
                          " start=%" G_GUINT64_FORMAT " end=%" G_GUINT64_FORMAT " database=%s history=",
                          record->rule.copies, record->generation, record->base, record->start, record->end,
                          record->database);
  g_string_append_uri_escaped (text, record->history, NULL, TRUE);
  if (record->is_sealed)
    g_string_append (text, " sealed=1");
  g_string_append_printf (
    text, " system=%" PRIu64 " timeline=%" PRIu64 " stamp=%" PRIu64 " epoch=%" PRIu64 " branches=", record->system,
    record->timeline, record->stamp, record->epoch);
  for (guint i = 0; i < REPLICA_BRANCHES_MAX && record->branches[i].generation != 0 && text->len < BRANCHES_END; i++)
    g_string_append_printf (text, "%s%" PRIu64 ":%" PRIu64 ":%u", i > 0 ? "/" : "", record->branches[i].generation,
                            record->branches[i].position, record->branches[i].tail);
  return g_string_free (text, FALSE);
}

gboolean
replica_record_is_open (const ReplicaRecord *record)
{
  return *record->history != '\0';
}

void
replica_record_free (ReplicaRecord *record)
{
  g_free (record->database);
  g_free (record->primary);
  g_free (record->history);
  g_free (record->replaces);
  replica_rule_clear (&record->rule);
  g_free (record);
}
