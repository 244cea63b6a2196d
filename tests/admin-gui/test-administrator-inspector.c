/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "acting-fixture.h"
#include "admin-inspector.h"
#include "admin-prospects.h"
#include "admin-settings.h"
#include "window-size.h"

/* The inspector, on the demo. */

static gpointer
find_type (gpointer widget,
           GType    type)
{
  gpointer found = g_type_is_a (G_OBJECT_TYPE (widget), type) ? widget : NULL;

  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL && found == NULL; child = gtk_widget_get_next_sibling (child))
    found = find_type (child, type);
  return found;
}

static GtkWidget *
get_inspector (void)
{
  return find_type (window, ADMIN_TYPE_INSPECTOR);
}

static GtkWidget *
find_text (const char *text)
{
  return get_inspector () != NULL ? find_widget (get_inspector (), "GtkLabel", text) : NULL;
}

START_TEST (it_follows_the_selection)
{
  GtkSelectionModel *rows;

  select_object (find (CLUSTER_TYPE_GROUP, "database"));
  wait_for (find_text ("If “") && find_text ("cluster group explain database") && find_text ("Priority") && find_text ("Since "));
  ck_assert (g_str_has_prefix (gtk_label_get_text (GTK_LABEL (find_text ("If “"))), "If “"));
  ck_assert_ptr_null (find_text ("is online on"));
  adw_view_stack_set_visible_child_name (find_type (admin_window_get_page (window), ADW_TYPE_VIEW_STACK), "resources");
  rows = gtk_column_view_get_model (find_type (admin_window_get_page (window), GTK_TYPE_COLUMN_VIEW));
  gtk_selection_model_select_item (rows, 0, TRUE);
  wait_for (find_text ("cluster resource explain database-address") && find_text ("Required By"));
  gtk_selection_model_select_item (rows, 1, FALSE);
  wait_for (get_inspector () == NULL);

  /* What the page has is not there twice. */
  select_object (find (CLUSTER_TYPE_RESOURCE_OBJECT, "database-address"));
  wait_for (find_text ("cluster resource explain database-address"));
  ck_assert_ptr_null (find_text ("Required By"));
}
END_TEST

static AdwActionRow *
get_prospect (const char *node)
{
  return ADW_ACTION_ROW (gtk_widget_get_ancestor (find_widget (find_type (window, ADMIN_TYPE_PROSPECTS), "GtkLabel", node), ADW_TYPE_ACTION_ROW));
}

static void
call (ClusterObject *object,
      const char    *method)
{
  g_autoptr(ClusterOutcome) outcome = cluster_object_call_sync (object, method, NULL, NULL, NULL, NULL);

  ck_assert_ptr_nonnull (outcome);
}

START_TEST (it_says_why_not_there_and_leads_there)
{
  ClusterGroup *group = CLUSTER_GROUP (find (CLUSTER_TYPE_GROUP, "wiki"));
  const char *other = CLUSTER_OBJECT (cluster_group_get_owner (group)) == find (CLUSTER_TYPE_NODE, "ash") ? "elm" : "ash";
  g_autofree char *there = g_strconcat ("Online on ", other, NULL);
  AdwActionRow *row;

  select_object (CLUSTER_OBJECT (group));
  wait_for (find_text ("cluster group explain wiki") && find_text ("If “"));
  row = get_prospect (other);
  wait_for (g_str_has_prefix (adw_action_row_get_subtitle (row), "Estimated move time"));
  call (find (CLUSTER_TYPE_NODE, other), "Pause");
  wait_for (strstr (adw_action_row_get_subtitle (row), "paused") != NULL);
  ck_assert (!gtk_list_box_row_get_activatable (GTK_LIST_BOX_ROW (row)));
  call (find (CLUSTER_TYPE_NODE, other), "Resume");
  wait_for (gtk_list_box_row_get_activatable (GTK_LIST_BOX_ROW (row)));
  gtk_widget_activate (GTK_WIDGET (row));
  agree ("prospect", "Move");
  wait_for (find_text (there) && !gtk_widget_get_visible (GTK_WIDGET (row)));
}
END_TEST

static void
answered_cb (GObject      *source,
             GAsyncResult *result,
             gpointer      user_data)
{
  *(gboolean *) user_data = TRUE;
}

static guint
count_answers (GtkWidget *prospects)
{
  guint count = 0;

  for (GtkWidget *row = find_type (prospects, ADW_TYPE_ACTION_ROW); row != NULL; row = gtk_widget_get_next_sibling (row))
    count += !g_str_equal (adw_action_row_get_subtitle (ADW_ACTION_ROW (row)), "Loading…");
  return count;
}

/* An inspector that is locked hides its prospects: their next question would ask for a password. */
START_TEST (hidden_prospects_ask_no_further)
{
  ClusterObject *group = find (CLUSTER_TYPE_GROUP, "wiki");
  GtkWidget *prospects = admin_prospects_new (CLUSTER_GROUP (group));
  GtkWindow *root = g_object_new (GTK_TYPE_WINDOW, "child", prospects, NULL);
  gboolean is_answered = FALSE;

  admin_prospects_ask (ADMIN_PROSPECTS (prospects));
  gtk_widget_hide (prospects);
  wait_for (count_answers (prospects) > 0);
  /* Answers come in the order of the questions. */
  cluster_object_query_async (group, "Plan", g_variant_new_parsed ("('Move', [<objectpath '/'>])"), NULL, NULL, answered_cb, &is_answered);
  wait_for (is_answered);
  ck_assert_uint_eq (count_answers (prospects), 1);
  admin_prospects_ask (ADMIN_PROSPECTS (prospects));
  wait_for (count_answers (prospects) == 2);
  gtk_window_destroy (root);
}
END_TEST

START_TEST (it_stays_as_it_was_left)
{
  g_autoptr(GVariant) initial = g_settings_get_default_value (admin_settings_get (), "show-inspector");

  ck_assert (!g_variant_get_boolean (initial));
  act ("inspector");
  wait_for (get_inspector () == NULL);
  ck_assert (!admin_settings_get_on ("show-inspector", TRUE));
  select_object (find (CLUSTER_TYPE_NODE, "oak"));
  ck_assert (!adw_flap_get_reveal_flap (find_type (window, ADW_TYPE_FLAP)));
  act ("explain");
  wait_for (find_text ("Node “oak” is"));
  ck_assert (admin_settings_get_on ("show-inspector", FALSE));
}
END_TEST

START_TEST (in_a_narrow_window_it_is_a_page)
{
  window_size_set (GTK_WINDOW (window), 360, 700);
  wait_for (get_inspector () == NULL);
  act ("inspector");
  wait_for (gtk_widget_get_width (get_inspector ()) >= gtk_widget_get_width (GTK_WIDGET (window)) - 1);
  ck_assert (gtk_widget_is_ancestor (gtk_window_get_focus (GTK_WINDOW (window)), get_inspector ()));
  select_object (find (CLUSTER_TYPE_NODE, "elm"));
  wait_for (get_inspector () == NULL);
  window_size_set (GTK_WINDOW (window), 1240, 700);
  wait_for (find_text ("Node “elm” is"));
}
END_TEST

static Suite *
inspector_suite (void)
{
  Suite *suite = suite_create ("inspector");
  TCase *tcase = tcase_create ("demo");

  tcase_add_test (tcase, it_follows_the_selection);
  tcase_add_test (tcase, it_says_why_not_there_and_leads_there);
  tcase_add_test (tcase, hidden_prospects_ask_no_further);
  tcase_add_test (tcase, it_stays_as_it_was_left);
  tcase_add_test (tcase, in_a_narrow_window_it_is_a_page);
  tcase_set_timeout (tcase, 120);
  suite_add_tcase (suite, tcase);
  return suite;
}

int
main (int    argc,
      char **argv)
{
  return acting_run_demo (inspector_suite (), argv[1]);
}
