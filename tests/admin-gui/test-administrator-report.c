/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gstdio.h>
#include <string.h>

#include "admin-report-html.h"
#include "admin-report-store.h"
#include "admin-validation.h"
#include "client-fixture.h"

/* The report of a validation, without a display. The tests share a folder for what is kept, and so have an order. */

#define SITE "/org/cluster/resource/00000000000000b1"
#define WEB "/org/cluster/group/00000000000000a1"
#define HOSTILE "<script>alert('x')</script>\"&amp;</title>"

static AdminFinding *
find_at (AdminReport *report,
         guint        i)
{
  g_autoptr(AdminFinding) finding = g_list_model_get_item (admin_report_get_findings (report), i);

  ck_assert_msg (finding != NULL, "there are no %u findings", i + 1);
  return finding; /* the report keeps it */
}

static void
add (AdminReport *report,
     const char  *severity,
     const char  *path,
     const char  *what,
     const char  *why)
{
  g_autoptr(AdminFinding) finding = admin_finding_new (severity, path, what, why, "advice");

  admin_report_add (report, finding);
}

START_TEST (findings_have_their_places_and_are_compared)
{
  g_autoptr(AdminReport) last = admin_report_new ("demo", "7d0c", 1000000, NULL), report = NULL;
  g_autofree char *summary = NULL, *comparison = NULL;

  add (last, "warning", WEB, "empty", "");
  add (last, "error", SITE, "failed", "");
  admin_report_finish (last);
  ck_assert_int_eq (admin_finding_get_news (find_at (last, 0)), ADMIN_NEWS_NONE);

  report = admin_report_new ("demo", "7d0c", 2000000, last);
  add (report, "warning", SITE, "no disk", "on a");
  add (report, "error", SITE, "failed", "");
  add (report, "warning", SITE, "no disk", "on b");
  add (report, "info", "/org/cluster/Cluster", "one node", "");
  admin_report_finish (report);

  ck_assert_uint_eq (g_list_model_get_n_items (admin_report_get_findings (report)), 4);
  ck_assert_str_eq (admin_finding_get_what (find_at (report, 0)), "one node");
  ck_assert_str_eq (admin_finding_get_what (find_at (report, 1)), "empty");
  ck_assert_int_eq (admin_finding_get_news (find_at (report, 1)), ADMIN_NEWS_GONE);
  ck_assert_int_eq (admin_finding_get_news (find_at (report, 2)), ADMIN_NEWS_SAME);
  ck_assert_str_eq (admin_finding_get_why (find_at (report, 3)), "on a\non b");
  ck_assert_int_eq (admin_finding_get_news (find_at (report, 3)), ADMIN_NEWS_NEW);
  summary = admin_report_dup_summary (report);
  ck_assert_str_eq (summary, "1 error, 1 warning");
  comparison = admin_report_dup_comparison (report);
  ck_assert_msg (g_str_has_suffix (comparison, "2 new, 1 unchanged, 1 resolved"), "%s", comparison);
}
END_TEST

START_TEST (the_last_are_kept_of_each_cluster)
{
  g_autofree char *folder = g_build_filename (g_get_user_state_dir (), "cluster-administrator", "reports", "cluster-..%2Fetc", NULL);
  g_autofree char *broken = g_build_filename (folder, "99999999999999999999.report", NULL);
  g_autoptr(AdminReport) last = NULL;
  g_autoptr(GError) error = NULL;
  g_autoptr(GDir) directory = NULL;
  guint n = 0;

  ck_assert_ptr_null (admin_report_store_load_last ("../etc"));
  for (gint64 i = 1; i <= ADMIN_REPORTS_KEPT + 3; i++)
    {
      g_autoptr(AdminReport) report = admin_report_new ("x", "../etc", i, NULL);

      add (report, "error", SITE, HOSTILE, "");
      admin_report_finish (report);
      ck_assert_msg (admin_report_store_save (report, &error), "%s", error != NULL ? error->message : "");
    }
  directory = g_dir_open (folder, 0, &error);
  ck_assert_msg (directory != NULL, "%s", error != NULL ? error->message : "");
  while (g_dir_read_name (directory) != NULL)
    n++;
  ck_assert_uint_eq (n, ADMIN_REPORTS_KEPT);

  ck_assert (g_file_set_contents (broken, "cut o", -1, NULL));
  last = admin_report_store_load_last ("../etc");
  ck_assert_int_eq (admin_report_get_time (last), ADMIN_REPORTS_KEPT + 3);
  ck_assert_str_eq (admin_finding_get_what (find_at (last, 0)), HOSTILE);
  ck_assert_ptr_null (admin_report_store_load_last ("another"));
}
END_TEST

START_TEST (a_web_page_holds_no_markup_of_others)
{
  g_autoptr(AdminReport) last = admin_report_new (HOSTILE, "1", 1, NULL), report = NULL;
  g_autoptr(AdminFinding) finding = admin_finding_new ("\"><script>", SITE, HOSTILE, HOSTILE, HOSTILE);
  g_autofree char *html = NULL, *other = NULL;

  add (last, "error", WEB, HOSTILE, HOSTILE);
  admin_report_finish (last);
  report = admin_report_new (HOSTILE, "1", 2, last);
  admin_report_add (report, finding);
  admin_report_finish (report);
  html = admin_report_html_new (report, FALSE);
  ck_assert_msg (strstr (html, "<script") == NULL, "%s", html);
  ck_assert_ptr_nonnull (strstr (html, "&lt;script&gt;alert(&apos;x&apos;)&lt;/script&gt;&quot;&amp;amp;&lt;/title&gt;"));
  ck_assert_ptr_eq (strstr (html, "</title>"), g_strrstr (html, "</title>"));
  ck_assert_ptr_nonnull (strstr (html, "dir=\"ltr\""));
  ck_assert_ptr_null (strstr (html, "http"));
  other = admin_report_html_new (report, TRUE);
  ck_assert_ptr_nonnull (strstr (other, "dir=\"rtl\""));
}
END_TEST

static void
prepare (const char *method,
         const char *answer)
{
  fixture_tell ("Answer", g_variant_new ("(sv)", method, g_variant_new_parsed (answer)));
}

static void
set (const char *path,
     const char *interface,
     const char *values)
{
  fixture_tell ("Set", g_variant_new ("(ss@a{sv})", path, interface, g_variant_new_parsed (values)));
}

/* Two nodes, of which the resource “site” could go to both. */
static void
prepare_cluster (void)
{
  prepare ("org.cluster.Cluster.Validate", "([{'object': <objectpath '" WEB "'>, 'severity': <'warning'>, 'what': <'of the service'>, 'advice': <'do'>}],)");
  prepare ("org.cluster.ResourceType.Control", "({'problems': <[{'property': <'CommandLine'>, 'message': <'no such program'>}]>},)");
  set ("/org/cluster/node/1", "org.cluster.Node", "{'CanHost': <true>}");
  set ("/org/cluster/node/2", "org.cluster.Node", "{'CanHost': <true>}");
}

static gboolean
is_over (gpointer data)
{
  return !admin_validation_get_is_running (data);
}

static AdminReport *
validate (ClusterClient *client)
{
  g_autoptr(AdminValidation) validation = admin_validation_new (client);

  fixture_wait (is_over, validation);
  ck_assert_msg (admin_validation_get_problem (validation) == NULL, "%s", admin_validation_get_problem (validation));
  ck_assert_double_eq (admin_validation_get_progress (validation), 1);
  return g_object_ref (admin_validation_get_report (validation));
}

START_TEST (service_and_nodes_are_asked)
{
  g_autoptr(ClusterClient) client = NULL;
  g_autoptr(AdminReport) report = NULL, again = NULL, online = NULL;

  prepare_cluster ();
  client = fixture_connect ();
  report = validate (client);
  ck_assert_uint_eq (g_list_model_get_n_items (admin_report_get_findings (report)), 2);
  ck_assert_str_eq (admin_finding_get_what (find_at (report, 0)), "of the service");
  ck_assert_str_eq (admin_finding_get_what (find_at (report, 1)), "“site”: no such program");
  ck_assert_str_eq (admin_finding_get_why (find_at (report, 1)), "On node “a”\nOn node “b”");

  again = validate (client);
  ck_assert_int_eq (admin_finding_get_news (find_at (again, 1)), ADMIN_NEWS_SAME);

  /* What runs on a node has what it needs there. */
  g_clear_object (&client);
  set (SITE, "org.cluster.Resource", "{'State': <'online'>}");
  client = fixture_connect ();
  online = validate (client);
  ck_assert_str_eq (admin_finding_get_why (find_at (online, 1)), "On node “b”");
}
END_TEST

START_TEST (a_node_that_is_away_is_named)
{
  g_autoptr(ClusterClient) client = NULL;
  g_autoptr(AdminReport) report = NULL;

  prepare_cluster ();
  set ("/org/cluster/node/2", "org.cluster.Node", "{'State': <'down'>}");
  client = fixture_connect ();
  report = validate (client);
  ck_assert_str_eq (admin_finding_get_path (find_at (report, 0)), "/org/cluster/node/2");
  ck_assert_str_eq (admin_finding_get_why (find_at (report, 2)), "On node “a”");
}
END_TEST

START_TEST (one_that_is_cancelled_is_not_kept)
{
  g_autoptr(ClusterClient) client = NULL;
  g_autoptr(AdminValidation) validation = NULL;

  prepare_cluster ();
  client = fixture_connect ();
  validation = admin_validation_new (client);
  admin_validation_cancel (validation);
  ck_assert (!admin_validation_get_is_running (validation));
  ck_assert_ptr_nonnull (admin_validation_get_problem (validation));
  ck_assert (!admin_report_get_is_finished (admin_validation_get_report (validation)));
  ck_assert_ptr_null (admin_report_store_load_last ("7d0c"));
}
END_TEST

static void
remove_folder (const char *path)
{
  g_autofree char *command = g_strdup_printf ("rm -rf %s", path);

  g_spawn_command_line_sync (command, NULL, NULL, NULL, NULL);
}

int
main (void)
{
  Suite *suite = suite_create ("administrator-report");
  TCase *pure = tcase_create ("report"), *running = fixture_add_case (suite, "validation");
  g_autofree char *place = g_dir_make_tmp ("cluster-report-XXXXXX", NULL);
  int result;

  g_setenv ("XDG_STATE_HOME", place, TRUE);
  tcase_add_test (pure, findings_have_their_places_and_are_compared);
  tcase_add_test (pure, the_last_are_kept_of_each_cluster);
  tcase_add_test (pure, a_web_page_holds_no_markup_of_others);
  suite_add_tcase (suite, pure);
  tcase_add_test (running, one_that_is_cancelled_is_not_kept);
  tcase_add_test (running, service_and_nodes_are_asked);
  tcase_add_test (running, a_node_that_is_away_is_named);
  result = fixture_run (suite);
  remove_folder (place);
  return result;
}
