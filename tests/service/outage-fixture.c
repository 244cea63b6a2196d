/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-outage-report.h"
#include "outage-fixture.h"
#include "team-check.h"

CsOutageLog *record;
CsOutageRecorder *recorder;
static guint replayed;

void
run (guint seconds)
{
  for (guint i = 0; i < seconds * 100; i++)
    {
      for (team_run (team, 10); replayed < team->nodes[2].applied; replayed++)
        {
          GPtrArray *events = ((TeamEntry *) team->log->pdata[replayed])->transaction->events;

          for (guint j = 0; j < events->len; j++)
            cs_outage_recorder_add_event (recorder, events->pdata[j], team->now.wall_us);
        }
      if (i % 100 == 0)
        cs_outage_recorder_review (recorder);
      cs_outage_recorder_look (recorder, team->now.wall_us);
    }
}

void
watch (void)
{
  team->online_ms = 1000;
  record = cs_outage_log_new ();
  recorder = cs_outage_recorder_new (team->nodes[2].engine, record);
  replayed = team->log->len;
  run (5);
}

void
begin (void)
{
  team_begin (3);
  team_online ("web", 2);
  ck_assert_fine (team_do (team, 1, "group:web", "Move", team_path (team, "n2"), NULL));
  team_run (team, 2000);
  watch ();
}

/* Compares the kind, cause and ending of all outages, oldest first, with @expected (nullable). Returns the group's
 * availability entry. */
GVariant *
finish (const char *expected)
{
  g_autoptr (GVariant) filter = g_variant_ref_sink (g_variant_new ("a{sv}", NULL));
  g_autoptr (GVariant) reply =
    g_variant_ref_sink (cs_outage_report_make (record, team->nodes[2].model, filter, team->now.wall_us));
  g_autoptr (GVariant) outages = g_variant_get_child_value (reply, 0), groups = g_variant_get_child_value (reply, 1);
  g_autoptr (GString) text = g_string_new (NULL);

  for (gsize i = g_variant_n_children (outages); i-- > 0;)
    {
      g_autoptr (GVariant) outage = g_variant_get_child_value (outages, i);
      const char *kind = "", *cause = "", *ending = "-";

      g_variant_lookup (outage, "kind", "&s", &kind);
      g_variant_lookup (outage, "cause", "&s", &cause);
      g_variant_lookup (outage, "ended-by", "&s", &ending);
      g_string_append_printf (text, "%s %s %s;", kind, cause, ending);
    }
  cs_outage_recorder_free (recorder);
  cs_outage_log_free (record);
  if (expected != NULL)
    ck_assert_str_eq (text->str, expected);
  return g_variant_get_child_value (groups, 0);
}

guint64
get_seconds (GVariant *availability, const char *kind)
{
  guint64 time_us = 0;

  ck_assert (g_variant_lookup (availability, kind, "t", &time_us));
  return time_us / G_USEC_PER_SEC;
}
