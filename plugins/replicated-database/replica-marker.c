/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <inttypes.h>

#include "replica-marker.h"
#include "replica-migrate.h"

/* A server that has crashed may have written for this long after the last marker. */
#define CRASH_SLACK G_TIME_SPAN_MINUTE

static const char *const state_names[] = { "intact", "restored", "extended", "diverged", "promoting" };

static const char *
get_text (GHashTable *fields, const char *name)
{
  const char *text = fields != NULL ? g_hash_table_lookup (fields, name) : NULL;

  return text != NULL ? text : "";
}

static guint64
get_number (GHashTable *fields, const char *name)
{
  return g_ascii_strtoull (get_text (fields, name), NULL, 10);
}

static gboolean
is_primary (const ReplicaMarker *marker, const ReplicaRecord *record, const char *node)
{
  return marker->generation == record->generation && g_str_equal (record->primary, node);
}

/* A promotion stores the record first, and then the marker. */
static void
finish_promotion (ReplicaMarker *marker, const ReplicaRecord *record, const char *node)
{
  if (marker->state != REPLICA_COPY_PROMOTING || !g_str_equal (record->primary, node)
      || marker->generation >= record->generation)
    return;
  marker->generation = record->generation;
  marker->is_sole = FALSE;
  marker->state = REPLICA_COPY_INTACT;
}

/* A replica that the cluster had given up may stream from a promotion that is then never recorded. */
static gboolean
has_strayed (const ReplicaMarker *marker, const ReplicaFindings *findings, const ReplicaRecord *record)
{
  return marker->state == REPLICA_COPY_INTACT && marker->generation == record->generation && record->timeline != 0
         && findings->timeline > record->timeline && !findings->was_writable && !findings->was_opened
         && !findings->was_run_outside && !findings->is_restored;
}

static ReplicaCopyState
judge (const ReplicaMarker *marker,
       const ReplicaFindings *findings,
       const ReplicaRecord *record,
       const char *node,
       gboolean is_restored)
{
  gboolean is_current = marker->generation == record->generation;

  if (marker->state == REPLICA_COPY_PROMOTING)
    return is_restored || findings->was_run_outside ? REPLICA_COPY_DIVERGED : marker->state;
  if (marker->state == REPLICA_COPY_DIVERGED
      || (is_current && record->timeline != 0 && findings->timeline > record->timeline))
    return REPLICA_COPY_DIVERGED;
  if (findings->was_run_outside || marker->state == REPLICA_COPY_EXTENDED)
    return is_primary (marker, record, node) && !is_restored && (findings->can_extend || !findings->was_run_outside)
             ? REPLICA_COPY_EXTENDED
             : REPLICA_COPY_DIVERGED;
  if (is_restored)
    return REPLICA_COPY_RESTORED;
  return findings->was_writable && is_current && !is_primary (marker, record, node) ? REPLICA_COPY_DIVERGED
                                                                                    : REPLICA_COPY_INTACT;
}

/* The form is DATABASE GENERATION NAME=VALUE…. */
void
replica_marker_parse (ReplicaMarker *marker, const char *text)
{
  g_autofree char *line = g_strstrip (g_strdup (text));
  g_auto (GStrv) words = g_strsplit (line, " ", 3);
  g_autoptr (GHashTable) fields = NULL;

  *marker = (ReplicaMarker){ 0 };
  if (g_strv_length (words) < 2 || !g_uuid_string_is_valid (words[0])
      || !g_ascii_string_to_unsigned (words[1], 10, 0, G_MAXINT64, &marker->generation, NULL))
    return;
  g_strlcpy (marker->database, words[0], sizeof marker->database);
  fields = g_uri_parse_params (words[2] != NULL ? words[2] : replica_migrate_get_marker_fields (), -1, " ",
                               G_URI_PARAMS_NONE, NULL);
  marker->state = REPLICA_COPY_DIVERGED;
  for (guint i = 0; i < G_N_ELEMENTS (state_names); i++)
    if (g_str_equal (get_text (fields, "state"), state_names[i]))
      marker->state = (ReplicaCopyState) i;
  marker->copy = get_number (fields, "copy");
  marker->stamp = get_number (fields, "stamp");
  marker->extent = get_number (fields, "extent");
  marker->seal = get_number (fields, "seal");
  marker->acknowledged = get_number (fields, "acknowledged");
  marker->elected = get_number (fields, "elected");
  marker->is_sole = get_number (fields, "sole") != 0;
  marker->is_closed = get_number (fields, "closed") != 0;
  g_strlcpy (marker->owner, get_text (fields, "owner"), sizeof marker->owner);
}

char *
replica_marker_format (const ReplicaMarker *marker)
{
  g_autofree char *owner = g_uri_escape_string (marker->owner, NULL, TRUE);

  return g_strdup_printf ("%s %" PRIu64 " state=%s copy=%" PRIu64 " stamp=%" PRIu64 " extent=%" PRIu64 " seal=%" PRIu64
                          " acknowledged=%" PRIu64 " elected=%" PRIu64 " sole=%d closed=%d owner=%s\n",
                          marker->database, marker->generation, state_names[marker->state], marker->copy, marker->stamp,
                          marker->extent, marker->seal, marker->acknowledged, marker->elected, marker->is_sole,
                          marker->is_closed, owner);
}

void
replica_marker_assess (ReplicaMarker *marker,
                       const ReplicaMarker *duplicate,
                       const ReplicaFindings *findings,
                       const ReplicaRecord *record,
                       const char *node)
{
  gboolean has_identity = record != NULL && record->system != 0 && findings->system != 0;
  gboolean is_ours = record != NULL && g_str_equal (marker->database, record->database);
  gboolean is_restored;

  if (is_ours && has_identity && findings->system != record->system)
    *marker = (ReplicaMarker){ 0 };
  else if (findings->wants_recovery && (is_ours || (has_identity && findings->system == record->system)))
    {
      *marker = (ReplicaMarker){ .generation = record->generation, .state = REPLICA_COPY_DIVERGED };
      g_strlcpy (marker->database, record->database, sizeof marker->database);
    }
  else if (is_ours && (findings->is_mixed || has_strayed (marker, findings, record)))
    {
      marker->generation = 0;
      marker->state = REPLICA_COPY_DIVERGED;
    }
  else if (is_ours)
    {
      replica_migrate_promotion (marker, record, node);
      finish_promotion (marker, record, node);
      is_restored = findings->is_restored || marker->state == REPLICA_COPY_RESTORED || marker->stamp < duplicate->stamp
                    || (marker->copy != 0 && marker->copy != duplicate->copy)
                    || (is_primary (marker, record, node) && marker->stamp < record->stamp);
      if (findings->was_opened)
        marker->acknowledged = G_MAXINT64;
      marker->state = judge (marker, findings, record, node, is_restored);
      if (marker->state == REPLICA_COPY_DIVERGED)
        marker->generation = MAX (marker->generation, duplicate->generation);
    }
}

gboolean
replica_marker_predates (const ReplicaMarker *marker, guint64 time)
{
  return marker->stamp != 0 && time > marker->stamp + (marker->is_closed ? 0 : CRASH_SLACK);
}

gboolean
replica_marker_may_vote (const ReplicaMarker *marker)
{
  return marker->state == REPLICA_COPY_INTACT || marker->state == REPLICA_COPY_EXTENDED;
}

gboolean
replica_marker_contests (const ReplicaMarker *marker, const ReplicaRecord *record)
{
  if (record == NULL || !g_str_equal (marker->database, record->database) || marker->generation < record->generation)
    return FALSE;
  return marker->generation > record->generation || marker->state == REPLICA_COPY_EXTENDED
         || marker->state == REPLICA_COPY_DIVERGED || marker->is_sole;
}
