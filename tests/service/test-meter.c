/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gstdio.h>
#include <unistd.h>

#include "cs-meter.h"
#include "team-clones.h"

/* The meter of n1, on a machine with four processors that has just booted. */

#define STEP_US (CS_METER_INTERVAL_S * G_TIME_SPAN_SECOND)

static CsMeter *meter;
static gint64 now_us, booted_us;

/* The machine keeps one processor busy, and a process half of one. */
static gboolean
read_cb (guint pid, gint64 time_us, CsReading *reading, gpointer user_data)
{
  if (pid == 0)
    *reading = (CsReading){ .n_cpus = 4, .memory_total = 8000 };
  reading->started_us = booted_us + pid;
  reading->busy_us = (time_us - booted_us) / (pid == 0 ? 1 : 2);
  reading->memory_used = pid == 0 ? 2000 : 100;
  return time_us >= now_us;
}

static void
begin (void)
{
  team_begin (2);
  team_online ("vm", 1);
  ck_assert_fine (team_do (team, 1, "group:vm", "Move", team_path (team, "n1"), NULL));
  team_run (team, 2000);
  now_us = booted_us = cs_reading_get_time ();
  meter = cs_meter_new (team->nodes[0].model, read_cb, NULL);
  now_us = cs_reading_get_time ();
}

static void
run (guint steps)
{
  for (guint i = 0; i < steps; i++)
    cs_meter_sample (meter, now_us += STEP_US);
}

static void
report_process (guint pid)
{
  g_autoptr (CsReport) report = cs_report_new (CS_REPORT_HEALTH, team_resource (team, 1, "vm-0")->id, 0);

  report->health =
    g_variant_ref_sink (g_variant_new_parsed ("(@a(sss) [], {'process-id': <%u>, 'cpus': <uint32 1>})", pid));
  cs_engine_report (team->nodes[0].engine, report, &team->now);
  team_flush (&team->nodes[0]);
}

/* @percent is -1 if the present usage must be unknown. */
static void
assert_usage (const char *name, int percent, guint n_samples)
{
  const char *id = name != NULL ? team_resource (team, 1, name)->id : NULL;
  g_autoptr (GVariant) usage = g_variant_ref_sink (cs_meter_describe (meter, id, TRUE, now_us));
  g_autoptr (GVariant) samples = g_variant_lookup_value (usage, "samples", NULL);
  double cpu;

  ck_assert_int_eq (g_variant_lookup (usage, "cpu", "d", &cpu) ? (int) (cpu * 100 + 0.5) : -1, percent);
  ck_assert_uint_eq (g_variant_n_children (samples), n_samples);
}

START_TEST (an_hour_is_kept)
{
  begin ();
  assert_usage (NULL, -1, 0);
  run (3);
  assert_usage (NULL, 25, 3);
  run (1000);
  assert_usage (NULL, 25, 240);
  assert_usage ("vm-0", -1, 0);
  cs_meter_free (meter);
}
END_TEST

START_TEST (the_samples_of_a_resource_outlast_its_process)
{
  begin ();
  report_process (70);
  run (5);
  assert_usage ("vm-0", 50, 4);
  report_process (71);
  run (1);
  assert_usage ("vm-0", -1, 4);
  run (1);
  assert_usage ("vm-0", 50, 5);
  ck_assert_fine (team_do (team, 1, "group:vm", "Move", team_path (team, "n2"), NULL));
  team_run (team, 2000);
  assert_usage ("vm-0", -1, 5);
  run (240);
  assert_usage ("vm-0", -1, 0);
  cs_meter_free (meter);
}
END_TEST

START_TEST (proc_is_read)
{
  g_autofree char *proc = g_dir_make_tmp (NULL, NULL), *stat = g_build_filename (proc, "stat", NULL);
  g_autofree char *meminfo = g_build_filename (proc, "meminfo", NULL);
  CsReading reading = { 0 };

  team_begin (1);
  ck_assert (!cs_reading_take_machine (proc, &reading));
  ck_assert (g_file_set_contents (stat, "cpu  1 2 4 800 900 8 16 700 1 0\ncpu0 0\ncpu1 0\nintr 0\n", -1, NULL));
  ck_assert (g_file_set_contents (meminfo, "MemTotal:  100 kB\nMemFree:  5 kB\nMemAvailable:  70 kB\n", -1, NULL));
  ck_assert (cs_reading_take_machine (proc, &reading));
  ck_assert_uint_eq (reading.busy_us, 31 * (G_USEC_PER_SEC / sysconf (_SC_CLK_TCK)));
  ck_assert_uint_eq (reading.n_cpus, 2);
  ck_assert_uint_eq (reading.memory_used, 30 << 10);
  ck_assert (g_remove (stat) == 0 && g_remove (meminfo) == 0 && g_remove (proc) == 0);

  ck_assert (cs_reading_take_process (getpid (), &reading));
  ck_assert_uint_gt (reading.memory_used, 100 << 10);
  ck_assert_int_gt (reading.started_us, 0);
  ck_assert_int_le (reading.started_us, cs_reading_get_time ());
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = { an_hour_is_kept, the_samples_of_a_resource_outlast_its_process, proc_is_read };

  return team_check_run ("meter", tests, G_N_ELEMENTS (tests));
}
