/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-health.h"
#include "admin-log-text.h"
#include "admin-place.h"
#include "admin-plan-window.h"
#include "admin-request-draft.h"
#include "volume-type.h"
#include "window-fixture.h"
#include "window-picture.h"

/* What the window says during and after an outage. */

#define CLUSTER "/org/cluster/Cluster"
#define NODE "/org/cluster/node/2"
#define GROUP "/org/cluster/group/00000000000000a1"
#define RESOURCE "/org/cluster/resource/00000000000000b1"

static AdminWindow *window;
static GString *problems;

static void
open_window (void)
{
  window = window_fixture_open ();
  problems = g_string_new (NULL);
  window_fixture_wait_for (window, "The cluster is healthy");
}

/* @kind also serves as the ID and the summary. */
static void
add_problem (const char *kind, const char *severity, const char *object, const char *fields)
{
  g_autofree char *values = NULL;

  g_string_append_printf (problems,
                          "%s{'id': <'%s'>, 'kind': <'%s'>, 'summary': <'%s'>, 'severity': <'%s'>,"
                          " 'since': <uint64 1>, 'object': <@o '%s'>, %s}",
                          problems->len > 0 ? ", " : "", kind, kind, kind, severity, object, fields);
  values = g_strdup_printf ("{'Problems': <[%s]>}", problems->str);
  window_fixture_set (CLUSTER, "org.cluster.Cluster", values);
}

static GtkWidget *
find_around (const char *text, GType type)
{
  window_fixture_wait_for (window, text);
  return gtk_widget_get_ancestor (window_fixture_find (GTK_WIDGET (window), text), type);
}

static int
find_row (const char *text)
{
  return gtk_list_box_row_get_index (GTK_LIST_BOX_ROW (find_around (text, GTK_TYPE_LIST_BOX_ROW)));
}

START_TEST (test_no_quorum_is_said_once)
{
  open_window ();
  add_problem ("no-quorum", "critical", CLUSTER, "'details': <'fencing failed'>");
  add_problem ("group-down", "critical", GROUP,
               "'caused-by': <'no-quorum'>, 'details': <'owner lost; fencing failed'>");
  gtk_toggle_button_set_active (GTK_TOGGLE_BUTTON (find_around ("1 Related Problem", GTK_TYPE_BUTTON)), TRUE);
  ck_assert_str_eq (gtk_label_get_text (GTK_LABEL (find_around ("owner lost", GTK_TYPE_LABEL))), "owner lost");
  ck_assert_int_eq (find_row ("Node “a” has no quorum"), find_row ("fencing failed"));
  window_fixture_set (CLUSTER, "org.cluster.Quorum", "{'Quorate': <false>}");
  window_fixture_wait_until_gone (window, "Acknowledge…");
  take_picture (GTK_WIDGET (window), "quorum");
  window_fixture_set (CLUSTER, "org.cluster.Quorum", "{'Quorate': <true>}");
  window_fixture_wait_for (window, "Acknowledge…");
}
END_TEST

START_TEST (test_outages_come_before_warnings)
{
  open_window ();
  add_problem ("node-down", "critical", NODE, "'node': <'b'>");
  add_problem ("group-down", "critical", GROUP, "'caused-by': <'node-down'>");
  add_problem ("no-standby", "warning", GROUP, "'caused-by': <'node-down'>");
  add_problem ("no-primary", "critical", GROUP, "'node': <''>");
  add_problem ("group-held", "warning", GROUP, "'node': <''>");
  ck_assert_int_eq (find_row ("group-held"), 2);
  ck_assert_int_eq (find_row ("group-down"), 0);
  ck_assert_int_eq (find_row ("no-primary"), 1);
  ck_assert_ptr_null (window_fixture_find (GTK_WIDGET (window), "no-standby"));
  take_picture (GTK_WIDGET (window), "order");
}
END_TEST

START_TEST (test_election_is_not_promised)
{
  g_autoptr (GVariant) steps = g_variant_ref_sink (
    g_variant_new_parsed ("{'steps': <[('demote', @o '/', 'db', 'a', @u 0), ('promote', '/', 'db', 'b', 0),"
                          " ('promote', '/', 'cache', 'b', 0)]>}"));
  g_autoptr (AdminPlan) plan = admin_plan_new (steps, NULL);

  ck_assert_uint_eq (plan->effects->len, 1);
  ck_assert_str_eq (plan->effects->pdata[0], "“db” will be primary on b.");
  ck_assert_uint_eq (plan->warnings->len, 1);
  ck_assert (g_str_has_prefix (plan->warnings->pdata[0], "“cache” is promoted on b only if"));
}
END_TEST

static AdminRequest *
dup_request (GtkWidget *button)
{
  return admin_request_new_saved (admin_connection_get_client (admin_window_get_connection (window)),
                                  gtk_actionable_get_action_target_value (GTK_ACTIONABLE (button)));
}

START_TEST (test_remedies_of_one_node)
{
  static const char *const buttons[][2] = { { "Fence Drill…", "drill --fence b" },
                                            { "Clear Failures", "group clear web --node=b" } };
  g_autoptr (AdminRequest) fence = NULL;

  open_window ();
  add_problem ("fencing-unproven", "warning", CLUSTER,
               "'node': <'b'>, 'remedies': <[{'action': <'fence-drill'>, 'object': <@o '" NODE "'>}]>");
  add_problem ("standby-failed", "warning", GROUP,
               "'remedies': <[{'action': <'clear-failures'>, 'node': <'b'>, 'object': <@o '" GROUP "'>,"
               " 'command': <'cluster group clear web --node=b'>}]>");
  for (guint i = 0; i < G_N_ELEMENTS (buttons); i++)
    {
      g_autoptr (AdminRequest) request = dup_request (find_around (buttons[i][0], GTK_TYPE_BUTTON));
      g_autofree char *command = admin_request_get_command (request);

      ck_assert_msg (g_str_has_suffix (command, buttons[i][1]), "%s", command);
    }
  take_picture (GTK_WIDGET (window), "fence");
  fence = dup_request (find_around ("Fence Drill…", GTK_TYPE_BUTTON));
  g_signal_emit_by_name (find_around ("Fence Drill…", GTK_TYPE_BUTTON), "clicked");
  ck_assert_ptr_nonnull (admin_plan_window_find (fence));
  gtk_window_destroy (GTK_WINDOW (admin_plan_window_find (fence)));
}
END_TEST

static void
open_menu (void)
{
  gtk_menu_button_popup (GTK_MENU_BUTTON (find_around ("Other Actions", GTK_TYPE_MENU_BUTTON)));
}

static void
assert_command (const char *label, const char *expected)
{
  g_autoptr (AdminRequest) request = dup_request (find_around (label, GTK_TYPE_BUTTON));
  g_autofree char *command = admin_request_get_command (request);

  ck_assert_msg (g_str_has_suffix (command, expected), "%s", command);
}

static gboolean
is_recommended (const char *label)
{
  return gtk_widget_has_css_class (find_around (label, GTK_TYPE_BUTTON), "suggested-action");
}

#define CONTROL(verb) "{'action': <'control'>, 'control': <'" verb "'>, 'node': <'b'>, 'object': <@o '" RESOURCE "'>}"
#define EXPLAIN "{'action': <'explain'>, 'object': <@o '" RESOURCE "'>}"

START_TEST (test_one_remedy_is_recommended)
{
  open_window ();
  add_problem ("resource-degraded", "warning", RESOURCE, "'remedies': <[" CONTROL ("start") ", " EXPLAIN "]>");
  ck_assert (is_recommended ("Start Again…"));
  assert_command ("Start Again…", "control site start node=b --node=b");
  ck_assert_ptr_null (window_fixture_find (GTK_WIDGET (window), "Show Log"));
  ck_assert_ptr_null (window_fixture_find (GTK_WIDGET (window), "Acknowledge…"));
  open_menu ();
  ck_assert (!is_recommended ("Show Log") && !is_recommended ("Acknowledge…"));
}
END_TEST

/* Choosing a copy loses data, so it is never recommended. */
START_TEST (test_remedies_of_a_module)
{
  open_window ();
  window_fixture_add (VOLUME_TYPE_PATH, "org.cluster.ResourceType", VOLUME_TYPE_VALUES);
  window_fixture_set (GROUP, "org.cluster.Group", "{'Resources': <[@o '" RESOURCE "']>}");
  window_fixture_set (RESOURCE, "org.cluster.Resource",
                      "{'Type': <'mirror'>, 'Health': <[{'node': <@o '/org/cluster/node/1'>},"
                      " {'node': <@o '" NODE "'>}]>}");
  add_problem ("resource-degraded", "warning", RESOURCE,
               "'remedies': <[" EXPLAIN ", {'action': <'use-copy'>, 'object': <@o '" RESOURCE "'>},"
               " {'action': <'accept'>, 'path': <'/a. b'>, 'object': <@o '" RESOURCE "'>},"
               " {'action': <'mend'>, 'command': <'cluster mend it'>}]>");
  ck_assert (is_recommended ("Show Log"));
  open_menu ();
  assert_command ("Keep the Copy on a…", "control site use node=a --node=a");
  assert_command ("Keep the Copy on b…", "control site use node=b --node=b");
  assert_command ("Accept Differences…", "accept site '/a. b'");
  ck_assert_str_eq (gtk_widget_get_tooltip_text (find_around ("Copy Command", GTK_TYPE_BUTTON)), "cluster mend it");

  g_string_truncate (problems, 0);
  add_problem ("resource-degraded", "warning", RESOURCE,
               "'remedies': <[" EXPLAIN ", {'action': <'grow-volume'>, 'object': <@o '" RESOURCE "'>}]>");
  ck_assert (is_recommended ("Grow Volume…"));
}
END_TEST

#define LOG_REMEDY "'remedies': <[{'action': <'log'>, 'object': <@o '" RESOURCE "'>}]>"

START_TEST (test_one_failure_is_one_card)
{
  GtkWidget *card;

  open_window ();
  fixture_tell ("Answer", g_variant_new_parsed (
                            "('org.cluster.Resource.ReadLog', <(@as [], {'failures': <[{'time': <@t 2>, 'lines': <["
                            "'1970-01-01T00:00:00.000001Z nginx: nginx: [emerg] <b>bad</b> directive']>}]>})>)"));
  window_fixture_set (GROUP, "org.cluster.Group",
                      "{'Reason': <'It gave up; to retry, run: cluster group online web'>,"
                      " 'ReasonParts': <{'cause': <'It gave up'>}>}");
  add_problem ("group-down", "critical", GROUP,
               "'details': <'It gave up; to retry, run: cluster group online web'>,"
               " 'remedies': <[{'action': <'bring-online'>, 'object': <@o '" GROUP "'>}]>");
  add_problem ("resource-failed", "error", RESOURCE, "'caused-by': <'group-down'>, 'node': <'a'>, " LOG_REMEDY);
  add_problem ("standby-failed", "warning", GROUP, "'caused-by': <'group-down'>, 'node': <'b'>, " LOG_REMEDY);
  card = find_around ("nginx: [emerg] <b>bad</b> directive", GTK_TYPE_LIST_BOX_ROW);
  ck_assert (is_recommended ("Bring Group Online"));
  ck_assert_ptr_null (window_fixture_find (GTK_WIDGET (window), "run: cluster"));
  window_fixture_wait_for (window, "2 Related Problems");
  ck_assert_ptr_null (gtk_widget_get_next_sibling (card));
  take_picture (GTK_WIDGET (window), "failure");
  open_menu ();
  ck_assert_ptr_eq (find_around ("Show Log", GTK_TYPE_LIST_BOX_ROW), card);

  /* During a retry the resource is not failed. */
  g_string_truncate (problems, 0);
  add_problem ("group-down", "critical", GROUP, "'details': <'It is starting'>");
  ck_assert_ptr_eq (find_around ("It is starting", GTK_TYPE_LIST_BOX_ROW), card);
  ck_assert (window_fixture_find (card, "[emerg]") != NULL && window_fixture_find (card, "Show Log") != NULL);
}
END_TEST

#define STUCK(name, why)                                                                                               \
  "{'id': <'" name "'>, 'kind': <'no-standby'>, 'severity': <'warning'>, 'name': <'" name "'>, 'summary': <'“" name    \
  "” is stuck'>, 'details': <'" why "'>, 'since': <@t 1>, 'object': <@o '" GROUP "'>}"

START_TEST (test_identical_problems_are_merged)
{
  open_window ();
  window_fixture_set (
    CLUSTER, "org.cluster.Cluster",
    "{'Problems': <[" STUCK ("web", "full") ", " STUCK ("db", "full") ", " STUCK ("mail", "held") "]>}");
  ck_assert_int_eq (find_row ("Also affects: db"), 0);
  ck_assert_int_eq (find_row ("“mail” is stuck"), 1);
  gtk_toggle_button_set_active (GTK_TOGGLE_BUTTON (find_around ("1 Related Problem", GTK_TYPE_BUTTON)), TRUE);
  window_fixture_wait_for (window, "“db” is stuck");
}
END_TEST

START_TEST (test_degraded_resource_is_not_green)
{
  static const char *const places[] = { GROUP, RESOURCE };

  open_window ();
  window_fixture_set (GROUP, "org.cluster.Group", "{'State': <'online'>}");
  window_fixture_set (RESOURCE, "org.cluster.Resource", "{'State': <'online'>}");
  add_problem ("resource-degraded", "warning", RESOURCE, "'details': <'No replica'>");
  for (guint i = 0; i < G_N_ELEMENTS (places); i++)
    {
      g_autoptr (ClusterObject) object =
        CLUSTER_OBJECT (admin_place_find (admin_window_get_connection (window), places[i]));

      window_fixture_show (window, places[i]);
      window_fixture_wait_for (window, "resource-degraded: No replica");
      ck_assert_str_eq (admin_health_get_state (object)->name, "warning");
    }
  take_picture (GTK_WIDGET (window), "degraded");
  window_fixture_set (CLUSTER, "org.cluster.Cluster", "{'Problems': <@aa{sv} []>}");
  window_fixture_wait_until_gone (window, "resource-degraded");
}
END_TEST

START_TEST (test_a_page_names_a_cause_once)
{
  open_window ();
  window_fixture_set (GROUP, "org.cluster.Group", "{'State': <'online'>, 'Resources': <[@o '" RESOURCE "']>}");
  window_fixture_set (RESOURCE, "org.cluster.Resource",
                      "{'ConfigurationPaths': <['/etc/bind']>, 'AcceptedDifferences': <['data:*']>}");
  add_problem ("common", "warning", RESOURCE, LOG_REMEDY);
  add_problem ("member", "warning", RESOURCE, "'caused-by': <'common'>");
  add_problem ("node-paused", "warning", NODE, "'node': <'b'>");
  add_problem ("effect", "warning", GROUP, "'caused-by': <'node-paused'>");
  window_fixture_show (window, GROUP);
  window_fixture_wait_for (window, "common\neffect");
  take_picture (GTK_WIDGET (window), "causes");
}
END_TEST

static gboolean
shows_last_line (gpointer view)
{
  GtkTextIter end;
  GdkRectangle visible, line;

  gtk_text_buffer_get_end_iter (gtk_text_view_get_buffer (view), &end);
  gtk_text_view_get_iter_location (view, &end, &line);
  gtk_text_view_get_visible_rect (view, &visible);
  return visible.y > 10 * visible.height && line.y < visible.y + visible.height;
}

START_TEST (test_log_says_that_it_is_cut)
{
  open_window ();
  fixture_tell ("Answer",
                g_variant_new_parsed ("('org.cluster.Resource.ReadLog', <(['a line'], {'truncated': <true>})>)"));
  window_fixture_show (window, RESOURCE);
  window_fixture_wait_for (window, "Dependencies");
  ck_assert_ptr_null (window_fixture_find (GTK_WIDGET (window), "Earlier lines were left out."));
  ck_assert (gtk_widget_activate_action (GTK_WIDGET (admin_window_get_page (window)), "page.show-log", "s", ""));
  window_fixture_wait_for (window, "Earlier lines were left out.");
  take_picture (GTK_WIDGET (window), "log-cut");
}
END_TEST

static GtkWidget *
find_type (GtkWidget *widget, GType type)
{
  GtkWidget *found = G_TYPE_CHECK_INSTANCE_TYPE (widget, type) ? widget : NULL;

  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL && found == NULL;
       child = gtk_widget_get_next_sibling (child))
    found = find_type (child, type);
  return found;
}

static GtkWidget *
find_in_log (GType type)
{
  return find_type (find_type (GTK_WIDGET (window), ADMIN_TYPE_LOG_TEXT), type);
}

static gboolean
log_has (gpointer expected)
{
  g_autofree char *text = NULL;

  g_object_get (gtk_text_view_get_buffer (GTK_TEXT_VIEW (find_in_log (GTK_TYPE_TEXT_VIEW))), "text", &text, NULL);
  return strstr (text, expected) != NULL;
}

static void
answer_log (const char *text)
{
  g_auto (GStrv) lines = g_strsplit (text, "\n", -1);

  fixture_tell ("Answer", g_variant_new_parsed ("('org.cluster.Resource.ReadLog', <(%^as, @a{sv} {})>)", lines));
}

START_TEST (test_log_stays_at_its_end)
{
  g_autoptr (GString) text = g_string_new (NULL);

  open_window ();
  for (guint i = 0; i < 1000; i++)
    g_string_append (text, "a line\n");
  answer_log (text->str);
  window_fixture_show (window, RESOURCE);
  window_fixture_wait_for (window, "Dependencies");
  ck_assert (gtk_widget_activate_action (GTK_WIDGET (admin_window_get_page (window)), "page.show-log", "s", ""));
  window_fixture_wait_for (window, "Last Failures");
  fixture_wait (shows_last_line, find_in_log (GTK_TYPE_TEXT_VIEW));
}
END_TEST

START_TEST (test_log_is_filtered_searched_and_followed)
{
  open_window ();
  answer_log ("2026-01-02T08:00:01Z web: Cannot open /srv/a\n2026-01-02T08:00:02Z web: GET / cluster-health-check\n"
              "2026-01-02T08:00:03Z web: cannot open /srv/b");
  add_problem ("check-failing", "warning", RESOURCE, "'nodes': <['b', 'c']>");
  g_signal_emit_by_name (find_around ("Show Log", GTK_TYPE_BUTTON), "clicked");
  window_fixture_wait_for (window, "1 line of a health check is hidden.");
  ck_assert_str_eq (cluster_object_get_name (gtk_drop_down_get_selected_item (
                      GTK_DROP_DOWN (find_type (find_around ("Last Failures", GTK_TYPE_BOX), GTK_TYPE_DROP_DOWN)))),
                    "b");
  ck_assert (log_has ((gpointer) "/srv/b") && !log_has ((gpointer) "GET /"));
  gtk_widget_activate_action (GTK_WIDGET (window), "win.find", NULL);
  ck_assert (gtk_widget_is_ancestor (gtk_root_get_focus (GTK_ROOT (window)), find_in_log (GTK_TYPE_SEARCH_ENTRY)));
  gtk_editable_set_text (GTK_EDITABLE (find_in_log (GTK_TYPE_SEARCH_ENTRY)), "cannot");
  window_fixture_wait_for (window, "Match 2 of 2");
  g_signal_emit_by_name (find_in_log (GTK_TYPE_SEARCH_ENTRY), "activate");
  window_fixture_wait_for (window, "Match 1 of 2");
  take_picture (GTK_WIDGET (window), "log");
  gtk_toggle_button_set_active (GTK_TOGGLE_BUTTON (find_around ("Health Checks", GTK_TYPE_BUTTON)), TRUE);
  ck_assert (log_has ((gpointer) "GET /"));
  answer_log ("2026-01-02T08:00:04Z web: reopened");
  fixture_wait (log_has, (gpointer) "reopened");
  ck_assert (log_has ((gpointer) "/srv/a"));
}
END_TEST

START_TEST (test_a_failed_request_offers_the_log)
{
  g_autoptr (GError) error = g_error_new_literal (
    CLUSTER_ERROR, CLUSTER_ERROR_MODULE_FAILED,
    "The reload of “site” failed on b: bad. To see its log, run: cluster resource log site --node=b");
  g_autoptr (AdminRequest) request = NULL;
  GtkWidget *dialog;

  open_window ();
  answer_log ("2026-01-02T08:00:01Z web: unknown keyword");
  add_problem ("resource-degraded", "warning", RESOURCE, "'remedies': <[" CONTROL ("start") "]>");
  add_problem ("standby-failed", "warning", GROUP,
               "'remedies': <[{'action': <'log'>, 'node': <'b'>, 'object': <@o '" RESOURCE "'>}]>");
  request = dup_request (find_around ("Start Again…", GTK_TYPE_BUTTON));
  dialog = admin_plan_window_new (request, admin_window_get_connection (window), GTK_WINDOW (window));
  gtk_window_present (GTK_WINDOW (dialog));
  admin_plan_window_show_error (ADMIN_PLAN_WINDOW (dialog), error);
  admin_plan_window_show_error (ADMIN_PLAN_WINDOW (dialog), error);
  take_picture (dialog, "failed-request");
  ck_assert_ptr_nonnull (window_fixture_find (dialog, "failed on b: bad."));
  g_signal_emit_by_name (gtk_widget_get_ancestor (window_fixture_find (dialog, "Show Log"), GTK_TYPE_BUTTON),
                         "clicked");
  ck_assert_str_eq (cluster_object_get_name (gtk_drop_down_get_selected_item (
                      GTK_DROP_DOWN (find_type (find_around ("Last Failures", GTK_TYPE_BOX), GTK_TYPE_DROP_DOWN)))),
                    "b");
  fixture_wait (log_has, (gpointer) "unknown keyword");
  ck_assert_ptr_null (admin_plan_window_find (request));
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("administrator-outage");
  TCase *tcase = fixture_add_case (suite, "outage");

  tcase_add_test (tcase, test_no_quorum_is_said_once);
  tcase_add_test (tcase, test_outages_come_before_warnings);
  tcase_add_test (tcase, test_election_is_not_promised);
  tcase_add_test (tcase, test_remedies_of_one_node);
  tcase_add_test (tcase, test_one_remedy_is_recommended);
  tcase_add_test (tcase, test_remedies_of_a_module);
  tcase_add_test (tcase, test_one_failure_is_one_card);
  tcase_add_test (tcase, test_identical_problems_are_merged);
  tcase_add_test (tcase, test_degraded_resource_is_not_green);
  tcase_add_test (tcase, test_log_says_that_it_is_cut);
  tcase_add_test (tcase, test_log_stays_at_its_end);
  tcase_add_test (tcase, test_log_is_filtered_searched_and_followed);
  tcase_add_test (tcase, test_a_page_names_a_cause_once);
  tcase_add_test (tcase, test_a_failed_request_offers_the_log);
  return window_fixture_run (suite);
}
