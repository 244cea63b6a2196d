/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gstdio.h>

#include "cs-outage-file.h"
#include "team-check.h"

/* How the record of outages is stored, and exchanged between nodes. */

#define S(seconds) ((gint64) (seconds) * G_USEC_PER_SEC)

static void
add (CsOutageLog *log, const char *id, guint second, CsPeriodKind kind)
{
  CsTrack *track = cs_outage_log_get (log, id, id);

  cs_periods_paint (track->periods, CS_PERIOD (S (second), kind, "n1", "", ""), G_MAXINT64);
  cs_outage_log_touch (log, track);
}

static void
assert_periods (CsOutageLog *log, const char *id, const char *expected)
{
  const GArray *periods = cs_outage_log_get (log, id, NULL)->periods;
  g_autoptr (GString) text = g_string_new (NULL);

  for (int i = 0; i < (int) periods->len; i++)
    g_string_append_printf (text, "%c%d ", "?+PUD"[cs_periods_get (periods, i)->kind],
                            (int) (cs_periods_get (periods, i)->start_us / G_USEC_PER_SEC));
  ck_assert_str_eq (text->str, expected);
}

/* The node is down from 100 to 200, and an outage from 150 to 160 happens meanwhile. */
START_TEST (a_restart_leaves_a_gap_that_another_node_fills)
{
  g_autofree char *folder = g_dir_make_tmp ("outages-XXXXXX", NULL);
  g_autofree char *path = g_build_filename (folder, "outages", NULL), *seen = g_strconcat (path, ".seen", NULL);
  g_autoptr (CsOutageLog) before = cs_outage_log_new (), after = cs_outage_log_new (), peer = cs_outage_log_new ();
  g_autoptr (CsOutageFile) file = cs_outage_file_new (folder, "id");
  g_autoptr (GVariant) gaps = NULL, answer = NULL, tracks = NULL;

  for (guint i = 0; i < 4; i++)
    add (i < 2 ? before : peer, i % 2 == 0 ? "g" : CS_TRACK_OBSERVER, 10, CS_PERIOD_ONLINE);
  cs_outage_file_save (file, before, S (20));
  cs_outage_file_save (file, before, S (100));
  cs_outage_file_free (file);
  file = cs_outage_file_new (folder, "id");
  cs_outage_file_load (file, after, S (200));
  add (after, "g", 200, CS_PERIOD_ONLINE);
  add (after, CS_TRACK_OBSERVER, 200, CS_PERIOD_ONLINE);
  assert_periods (after, "g", "+10 ?100 +200 ");
  add (peer, "g", 150, CS_PERIOD_UNPLANNED);
  add (peer, "g", 160, CS_PERIOD_ONLINE);
  gaps = g_variant_ref_sink (cs_outage_log_list_gaps (after));
  answer = g_variant_ref_sink (cs_outage_log_extract (peer, gaps, "", S (210), S (210)));
  tracks = g_variant_get_child_value (answer, 2);
  cs_outage_log_fill (after, tracks, 0, S (210));
  assert_periods (after, "g", "+10 U150 +160 ");
  cs_outage_log_expire (after, S (155) + CS_OUTAGES_KEPT_US);
  assert_periods (after, "g", "U150 +160 ");
  g_file_set_contents (path, "damaged", -1, NULL);
  g_tree_remove_all (after->tracks);
  cs_outage_file_load (file, after, S (300));
  assert_periods (after, "g", "");
  g_unlink (path);
  g_unlink (seen);
  g_rmdir (folder);
}
END_TEST

/* Both nodes have recorded the same outage. Then the clock of one is set an hour ahead. */
START_TEST (a_wrong_clock_does_not_copy_the_past)
{
  g_autoptr (CsOutageLog) right = cs_outage_log_new (), ahead = cs_outage_log_new ();
  CsOutageLog *logs[] = { right, ahead };
  const gint64 now_us[] = { S (9000), S (9000 + 3600) };

  for (guint i = 0; i < 2; i++)
    {
      add (logs[i], CS_TRACK_OBSERVER, 8000, CS_PERIOD_ONLINE);
      add (logs[i], "g", 8000, CS_PERIOD_UNPLANNED);
      add (logs[i], "g", 8010, CS_PERIOD_ONLINE);
    }
  cs_outage_log_lose_sight (ahead, S (8900));
  add (ahead, CS_TRACK_OBSERVER, 8990 + 3600, CS_PERIOD_ONLINE);
  for (guint i = 0; i < 2; i++)
    {
      g_autoptr (GVariant) gaps = g_variant_ref_sink (cs_outage_log_list_gaps (logs[i]));
      g_autoptr (GVariant) answer =
        g_variant_ref_sink (cs_outage_log_extract (logs[!i], gaps, "", now_us[i], now_us[!i]));
      g_autoptr (GVariant) tracks = g_variant_get_child_value (answer, 2);

      cs_outage_log_fill (logs[i], tracks, now_us[i] - now_us[!i], now_us[i]);
    }
  assert_periods (right, "g", "U8000 +8010 ");
  assert_periods (ahead, "g", "U8000 +8010 ?8900 ");
}
END_TEST

/* One node had quorum for a moment. The clocks differ by 10 s, and each answer has another delay. */
START_TEST (exchanges_do_not_multiply_a_short_period)
{
  g_autoptr (CsOutageLog) first = cs_outage_log_new (), second = cs_outage_log_new ();
  CsOutageLog *logs[] = { first, second };
  const gint64 now_us[] = { S (300), S (310) };

  add (first, CS_TRACK_OBSERVER, 100, CS_PERIOD_ONLINE);
  cs_outage_log_lose_sight (first, S (100) + 1);
  add (first, CS_TRACK_OBSERVER, 200, CS_PERIOD_ONLINE);
  add (second, CS_TRACK_OBSERVER, 210, CS_PERIOD_ONLINE);
  for (guint round = 0; round < 10; round++)
    {
      guint i = round % 2;
      g_autoptr (GVariant) gaps = g_variant_ref_sink (cs_outage_log_list_gaps (logs[i]));
      g_autoptr (GVariant) answer =
        g_variant_ref_sink (cs_outage_log_extract (logs[!i], gaps, "", now_us[i], now_us[!i]));
      g_autoptr (GVariant) tracks = g_variant_get_child_value (answer, 2);

      cs_outage_log_fill (logs[i], tracks, now_us[i] - now_us[!i] + (100 << round), now_us[i]);
    }
  assert_periods (first, CS_TRACK_OBSERVER, "+100 ?100 +200 ");
}
END_TEST

static gboolean
describe_web (gpointer id, gpointer value, gpointer text)
{
  const CsTrack *track = value;

  for (int i = 0; g_strcmp0 (track->name, "web") == 0 && i < (int) track->periods->len; i++)
    {
      const CsPeriod *period = cs_periods_get (track->periods, i);

      g_string_append_printf (text, "%c%s/%s ", "?+PUD"[period->kind], period->node, period->cause);
    }
  return FALSE;
}

/* tests/compat/record.py restarts the group, fails it, starts it again and takes it offline. */
static void
check_release (const char *version)
{
  g_autofree char *folder =
    g_build_filename (g_getenv ("CLUSTER_SOURCE_DIR"), "tests/compat", version, "outages", NULL);
  g_autofree char *path = g_build_filename (folder, "outages", NULL), *content = NULL;
  g_autoptr (CsOutageLog) log = cs_outage_log_new ();
  g_autoptr (GString) text = g_string_new (NULL);
  g_autoptr (CsOutageFile) file = NULL;

  ck_assert (g_file_get_contents (path, &content, NULL, NULL));
  /* The cluster's id follows the checksum. */
  file = cs_outage_file_new (folder, content + 64);
  cs_outage_file_load (file, log, G_MAXINT64);
  g_tree_foreach (log->tracks, describe_web, text);
  ck_assert_str_eq (text->str, "+n1/ Pn1/restart +n1/ Un1/resource-failed +n1/ Pn1/offline ?/ ");
}

START_TEST (the_records_of_releases_are_read)
{
  check_release ("0.4");
  check_release ("0.5");
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    a_restart_leaves_a_gap_that_another_node_fills,
    a_wrong_clock_does_not_copy_the_past,
    exchanges_do_not_multiply_a_short_period,
    the_records_of_releases_are_read,
  };

  return team_check_run ("outage-log", tests, G_N_ELEMENTS (tests));
}
