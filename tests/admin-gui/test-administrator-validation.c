/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <json-glib/json-glib.h>
#include <string.h>

#include "acting-fixture.h"
#include "admin-report-html.h"
#include "admin-report-window.h"

/* The window that validates, on the real service. */

static AdminReportWindow *
get_window (void)
{
  GListModel *windows = gtk_window_get_toplevels ();

  for (guint i = 0; i < g_list_model_get_n_items (windows); i++)
    {
      g_autoptr(GtkWindow) one = g_list_model_get_item (windows, i);

      if (ADMIN_IS_REPORT_WINDOW (one))
        return ADMIN_REPORT_WINDOW (one);
    }
  return NULL;
}

static AdminReport *
validate (void)
{
  AdminValidation *validation;

  act ("validate");
  validation = admin_report_window_get_validation (get_window ());
  wait_for (!admin_validation_get_is_running (validation));
  ck_assert_msg (admin_validation_get_problem (validation) == NULL, "%s", admin_validation_get_problem (validation));
  return admin_validation_get_report (validation);
}

static gboolean
has (AdminReport *report,
     const char  *path,
     const char  *what)
{
  GListModel *findings = admin_report_get_findings (report);

  for (guint i = 0; i < g_list_model_get_n_items (findings); i++)
    {
      g_autoptr(AdminFinding) finding = g_list_model_get_item (findings, i);

      if (g_str_equal (admin_finding_get_path (finding), path) && g_str_equal (admin_finding_get_what (finding), what))
        return TRUE;
    }
  return FALSE;
}

START_TEST (what_the_command_finds_is_found)
{
  AdminReport *report = validate ();
  g_autoptr(JsonParser) parser = json_parser_new ();
  g_autofree char *command = g_strdup_printf ("%s --json validate", g_getenv ("CLUSTER_COMMAND")), *output = NULL;
  g_autoptr(GError) error = NULL;
  JsonArray *items;

  ck_assert (g_spawn_command_line_sync (command, &output, NULL, NULL, NULL));
  ck_assert_msg (json_parser_load_from_data (parser, output, -1, &error), "%s", output);
  items = json_object_get_array_member (json_node_get_object (json_parser_get_root (parser)), "items");
  ck_assert_uint_gt (json_array_get_length (items), 0);
  for (guint i = 0; i < json_array_get_length (items); i++)
    {
      const char *what = json_object_get_string_member (json_array_get_object_element (items, i), "what");
      gboolean is_found = FALSE;

      for (guint j = 0; j < g_list_model_get_n_items (admin_report_get_findings (report)); j++)
        {
          g_autoptr(AdminFinding) finding = g_list_model_get_item (admin_report_get_findings (report), j);

          is_found |= g_str_equal (admin_finding_get_what (finding), what);
        }
      ck_assert_msg (is_found, "the window lacks: %s", what);
    }
  take_picture (GTK_WIDGET (get_window ()), "validation");
}
END_TEST

START_TEST (a_finding_leads_to_its_object)
{
  ClusterObject *app = find (CLUSTER_TYPE_RESOURCE_OBJECT, "app");
  GtkWidget *label, *row;
  AdminReport *report;
  g_autoptr(ClusterOutcome) outcome = NULL;

  outcome = cluster_object_call_sync (app, "SetPrivateProperties", g_variant_new_parsed ("({'CommandLine': <'/no/such/program'>},)"), NULL, NULL, NULL);
  ck_assert_ptr_nonnull (outcome);
  report = validate ();
  ck_assert_msg (g_list_model_get_n_items (admin_report_get_findings (report)) > 1, "the node was not asked");
  for (guint i = 0; i < g_list_model_get_n_items (admin_report_get_findings (report)); i++)
    {
      g_autoptr(AdminFinding) finding = g_list_model_get_item (admin_report_get_findings (report), i);

      if (!g_str_equal (admin_finding_get_path (finding), cluster_object_get_path (app)))
        continue;
      ck_assert (has (report, cluster_object_get_path (app), admin_finding_get_what (finding)));
      ck_assert_int_eq (admin_finding_get_news (finding), ADMIN_NEWS_NEW);
      label = find_widget (GTK_WIDGET (get_window ()), "GtkLabel", admin_finding_get_what (finding));
      ck_assert_ptr_nonnull (label);
      row = gtk_widget_get_ancestor (label, ADW_TYPE_ACTION_ROW);
      adw_action_row_activate (ADW_ACTION_ROW (row));
      ck_assert_str_eq (gtk_window_get_title (GTK_WINDOW (window)), "app");
      return;
    }
  ck_abort_msg ("nothing is said of “app”");
}
END_TEST

START_TEST (a_long_report_is_saved_whole)
{
  g_autoptr(AdminReport) report = admin_report_new ("long", "long", g_get_real_time (), NULL);
  g_autofree char *longest = g_strnfill (20000, 'w');
  g_autofree char *html = NULL;

  for (guint i = 0; i < 60; i++)
    {
      g_autofree char *what = g_strdup_printf ("Something is wrong with number %u", i);
      g_autoptr(AdminFinding) finding = admin_finding_new (i % 2 == 0 ? "error" : "warning", "/org/cluster/Cluster", what, i == 7 ? longest : "here", "Correct it.");

      admin_report_add (report, finding);
    }
  admin_report_finish (report);
  html = admin_report_html_new (report, FALSE);
  ck_assert_ptr_nonnull (strstr (html, longest));
  ck_assert_ptr_nonnull (strstr (html, "Something is wrong with number 59"));
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("administrator-validation");
  TCase *tcase = tcase_create ("window");

  tcase_set_timeout (tcase, 90);
  tcase_add_test (tcase, what_the_command_finds_is_found);
  tcase_add_test (tcase, a_finding_leads_to_its_object);
  tcase_add_test (tcase, a_long_report_is_saved_whole);
  suite_add_tcase (suite, tcase);
  return acting_run (suite);
}
