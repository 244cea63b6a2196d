/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <glib/gstdio.h>
#include <time.h>
#include <unistd.h>

#include "admin-comparison.h"
#include "admin-csv.h"
#include "admin-outage-report.h"
#include "admin-period.h"
#include "admin-timescale.h"
#include "admin-snapshot.h"

/* What a timeline shows, made from events that were kept: no service, no display. */

#define MINUTE_US G_TIME_SPAN_MINUTE
#define BEGIN_US (1700000000 * (gint64) G_USEC_PER_SEC)
#define GROUP "/org/cluster/group/1"
#define RESOURCE "/org/cluster/resource/1"

/* Two nodes; a group on b with one resource. */
static const char objects[] =
  "{objectpath '/org/cluster/Cluster': {'org.cluster.Cluster': {'Name': <'test'>}},"
  " '/org/cluster/node/1': {'org.cluster.Node': {'Name': <'a'>, 'State': <'up'>}},"
  " '/org/cluster/node/2': {'org.cluster.Node': {'Name': <'b'>, 'State': <'up'>}},"
  " '" GROUP "': {'org.cluster.Group': {'Name': <'web'>, 'State': <'online'>, 'OwnerNode': <objectpath '/org/cluster/node/2'>,"
  " 'Resources': <[objectpath '" RESOURCE "']>}},"
  " '" RESOURCE "': {'org.cluster.Resource': {'Name': <'site'>, 'State': <'online'>, 'Group': <objectpath '" GROUP "'>}}}";

/* Node a ran the group, and was lost; b took it. */
static const struct { guint minute; const char *kind; const char *object; const char *inputs; } events_of_story[] = {
  { 1, "resource-online", RESOURCE, "{}" },
  { 5, "resource-failed", RESOURCE, "{}" },
  { 6, "resource-online", RESOURCE, "{}" },
  { 10, "node-lost", "/org/cluster/node/1", "{}" },
  { 11, "node-fenced", "/org/cluster/node/1", "{}" },
  { 12, "failover", GROUP, "{'from': <'a'>, 'node': <'b'>}" },
  { 13, "resource-online", RESOURCE, "{}" },
  { 20, "node-up", "/org/cluster/node/1", "{}" },
};

static GVariant *
new_event (guint64     id,
           gint64      time_us,
           const char *kind,
           const char *object,
           const char *inputs)
{
  return g_variant_new_parsed ("{'id': <%t>, 'time': <%t>, 'severity': <'info'>, 'kind': <%s>, 'object': <%o>, 'name': <''>, 'inputs': <%@a{sv}>}", id,
                               (guint64) time_us, kind, object, g_variant_new_parsed (*inputs == '{' && inputs[1] == '}' ? "@a{sv} {}" : inputs));
}

static GVariant *
new_events (void)
{
  GVariantBuilder builder;

  g_variant_builder_init (&builder, G_VARIANT_TYPE ("aa{sv}"));
  for (guint i = 0; i < G_N_ELEMENTS (events_of_story); i++)
    g_variant_builder_add_value (&builder, new_event (i + 1, BEGIN_US + events_of_story[i].minute * MINUTE_US, events_of_story[i].kind, events_of_story[i].object, events_of_story[i].inputs));
  return g_variant_builder_end (&builder);
}

START_TEST (test_scale)
{
  AdminTimescale scale = { BEGIN_US, BEGIN_US + 60 * MINUTE_US, BEGIN_US - 60 * MINUTE_US, BEGIN_US + 60 * MINUTE_US };

  ck_assert_double_eq_tol (admin_timescale_get_place (&scale, BEGIN_US + 15 * MINUTE_US), 0.25, 0.001);
  admin_timescale_zoom (&scale, 2, BEGIN_US + 15 * MINUTE_US);
  ck_assert_int_eq (scale.to_us - scale.from_us, 30 * MINUTE_US);
  ck_assert_double_eq_tol (admin_timescale_get_place (&scale, BEGIN_US + 15 * MINUTE_US), 0.25, 0.001);
  admin_timescale_pan (&scale, 100);
  ck_assert_int_eq (scale.to_us, scale.last_us);
  admin_timescale_set_last (&scale, scale.last_us + MINUTE_US);
  ck_assert_int_eq (scale.to_us, scale.last_us);
  admin_timescale_show (&scale, scale.first_us);
  ck_assert_int_eq (scale.from_us, scale.first_us);
  admin_timescale_zoom (&scale, 0.0001, BEGIN_US);
  ck_assert_int_eq (scale.from_us, scale.first_us);
  ck_assert_int_eq (scale.to_us, scale.last_us);
  ck_assert_int_eq (admin_timescale_choose_step (&scale, 6), 30 * MINUTE_US);
}
END_TEST

typedef struct
{
  GAsyncResult *result;   /* (owned) */
} Answer;

static void
answered_cb (GObject      *source,
             GAsyncResult *result,
             gpointer      user_data)
{
  ((Answer *) user_data)->result = g_object_ref (result);
}

static GAsyncResult *
wait_for_answer (Answer *answer)
{
  while (answer->result == NULL)
    g_main_context_iteration (NULL, TRUE);
  return answer->result;
}

static ClusterClient *
open_snapshot (const char  *path,
               GError     **error)
{
  Answer answer = { NULL };
  ClusterClient *client;

  admin_snapshot_open_async (path, NULL, answered_cb, &answer);
  client = admin_snapshot_open_finish (wait_for_answer (&answer), error);
  g_object_unref (answer.result);
  return client;
}

/* What is written is what is read; and it says what changed since. */
START_TEST (test_snapshot)
{
  g_autoptr(ClusterClient) client = cluster_client_new_recorded (NULL), read = NULL;
  g_autofree char *path = g_build_filename (g_get_tmp_dir (), "test.cluster-snapshot-XXXXXX", NULL);
  int descriptor = g_mkstemp (path);
  g_autoptr(GFile) file = g_file_new_for_path (path);
  g_autoptr(GPtrArray) same = NULL, changed = NULL, events = NULL;
  g_autoptr(GError) error = NULL;
  g_auto(GStrv) parts = g_strsplit (objects, "'State': <'online'>, 'OwnerNode'", 2);
  g_autofree char *later = g_strjoinv ("'State': <'failed'>, 'OwnerNode'", parts);
  Answer answer = { NULL };

  ck_assert_int_ge (descriptor, 0);
  close (descriptor);
  cluster_client_show_record (client, 1000, g_variant_new_parsed (objects), new_events ());
  admin_snapshot_save_async (client, file, NULL, answered_cb, &answer);
  ck_assert_msg (admin_snapshot_save_finish (wait_for_answer (&answer), &error), "%s", error != NULL ? error->message : "");
  g_object_unref (answer.result);
  read = open_snapshot (path, &error);
  ck_assert_msg (read != NULL, "%s", error != NULL ? error->message : "");
  g_unlink (path);
  ck_assert_uint_eq (cluster_client_get_record_time (read), 1000);
  events = cluster_client_get_events_sync (read, NULL, NULL, NULL);
  ck_assert_uint_eq (events->len, G_N_ELEMENTS (events_of_story));

  same = admin_comparison_make (client, read);
  ck_assert_uint_eq (same->len, 0);
  cluster_client_show_record (client, 2000, g_variant_new_parsed (later), new_events ());
  changed = admin_comparison_make (read, client);
  ck_assert_uint_eq (changed->len, 1);
  ck_assert_str_eq (admin_remark_get_title (changed->pdata[0]), "Group “web”");
  ck_assert_str_eq (admin_remark_get_text (changed->pdata[0]), "State: Online → Failed");
}
END_TEST

START_TEST (test_no_snapshot)
{
  g_autofree char *path = g_build_filename (g_get_tmp_dir (), "test.cluster-snapshot-XXXXXX", NULL);
  int descriptor = g_mkstemp (path);
  g_autoptr(GError) error = NULL, no_file = NULL;

  ck_assert_int_ge (descriptor, 0);
  close (descriptor);
  ck_assert (g_file_set_contents (path, "{'time': <'yesterday'>}", -1, NULL));
  ck_assert_ptr_null (open_snapshot (path, &error));
  ck_assert (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT));
  g_unlink (path);
  ck_assert_ptr_null (open_snapshot (path, &no_file));
  ck_assert_ptr_nonnull (no_file);
}
END_TEST

static const char *const cells[][2] = {
  { "web-1", "web-1" },       { "n1", "n1" },
  { "", "" },                 { "Büro", "Büro" },
  { "marketing2", "marketing2" },
  { "007", "'007" },          { "1-2", "'1-2" },
  { "1e5", "'1e5" },          { ".5", "'.5" },
  { "TRUE", "'TRUE" },        { "dec-1", "'dec-1" },
  { "SEPT2", "'SEPT2" },      { "=1+1", "'=1+1" },
  { "+1", "'+1" },            { "-x", "'-x" },
  { "@SUM(A1)", "'@SUM(A1)" }, { "\t=1", "' =1" },
  { "＝1", "'＝1" },          { "'a", "''a" },
  { "a,\"b\"", "a,\"\"b\"\"" }, { "a\r\n=1", "a  =1" },
  { "a;=1; b", "a;'=1; b" },
  { "“web” fails", "“web” fails" },
};

START_TEST (test_csv_keeps_text)
{
  g_autoptr(GString) csv = g_string_new (NULL);
  g_autofree char *expected = g_strdup_printf ("\"%s\"\r\n", cells[_i][1]);

  admin_csv_add_text (csv, cells[_i][0]);
  admin_csv_end_row (csv);
  ck_assert_str_eq (csv->str, expected);
}
END_TEST

START_TEST (test_availability_is_exported_worst_first)
{
  g_autoptr(GVariant) availability = g_variant_ref_sink (g_variant_new_parsed (
    "[{'name': <'new'>, 'unknown': <uint64 2000000>}, {'name': <'db'>, 'availability': <1.0>},"
    " {'name': <'007'>, 'availability': <0.995>, 'count': <uint32 2>, 'online': <uint64 298500000>,"
    "  'unplanned': <uint64 1500000>}]"));
  g_autofree char *csv = admin_outage_report_export_availability (availability);

  ck_assert (g_str_has_prefix (csv, "\xef\xbb\xbf\"Group\",\"Availability (%)\","));
  ck_assert_str_eq (strchr (csv, '\n') + 1,
                    "\"'007\",99.5,2,298.5,1.5,0,0\r\n\"db\",100,0,0,0,0,0\r\n\"new\",\"\",0,0,0,0,2\r\n");
}
END_TEST

START_TEST (test_period)
{
  g_autoptr(GTimeZone) zone = g_time_zone_new_offset (3600);
  g_autoptr(GDateTime) now = g_date_time_new (zone, 2026, 1, 31, 12, 0, 0);
  AdminPeriod month = admin_period_of_kind (ADMIN_PERIOD_LAST_MONTH, now), custom;

  ck_assert_int_eq (admin_period_of_kind (ADMIN_PERIOD_WEEK, now).span_us, 7 * G_TIME_SPAN_DAY);
  ck_assert_int_eq (month.until_us, (gint64) (1767225600 - 3600) * G_USEC_PER_SEC);
  ck_assert_int_eq (month.until_us - month.since_us, 31 * G_TIME_SPAN_DAY);
  ck_assert_ptr_null (admin_period_parse (" 2025-12-01", "2025-12-31", zone, &custom));
  ck_assert_mem_eq (&custom, &month, sizeof month);
  ck_assert_ptr_nonnull (admin_period_parse ("2025-12-02", "2025-12-01", zone, &custom));
  ck_assert_ptr_nonnull (admin_period_parse ("2025-02-30", "2025-12-01", zone, &custom));
  ck_assert_ptr_nonnull (admin_period_parse ("", "9999-12-31", zone, &custom));
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("administrator-timeline");
  TCase *test_case = tcase_create ("timeline");
  SRunner *runner = srunner_create (suite);
  int n_failed;

  tcase_set_timeout (test_case, 60);
  tcase_add_test (test_case, test_scale);
  tcase_add_loop_test (test_case, test_csv_keeps_text, 0, G_N_ELEMENTS (cells));
  tcase_add_test (test_case, test_availability_is_exported_worst_first);
  tcase_add_test (test_case, test_period);
  tcase_add_test (test_case, test_snapshot);
  tcase_add_test (test_case, test_no_snapshot);
  suite_add_tcase (suite, test_case);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed > 0;
}
