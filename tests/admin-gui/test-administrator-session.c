/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <signal.h>
#include <stdlib.h>
#include <string.h>

#include "admin-drafts.h"
#include "admin-plan-window.h"
#include "admin-properties-window.h"
#include "window-fixture.h"

#define GROUP "/org/cluster/group/00000000000000a1"
#define TYPED "written just before the power went"
#define REASON "the name was a joke"

/* The program is killed while somebody types, and started anew. The first one is this test again, in a process of its own: see main(). */

static char *display;

static gpointer
find_window (GType type)
{
  GListModel *windows = gtk_window_get_toplevels ();

  for (guint i = 0; i < g_list_model_get_n_items (windows); i++)
    {
      g_autoptr(GObject) window = g_list_model_get_item (windows, i);

      if (G_TYPE_CHECK_INSTANCE_TYPE (window, type))
        return window;
    }
  return NULL;
}

static AdminProperty *
find_description (void)
{
  AdminPropertiesWindow *window = find_window (ADMIN_TYPE_PROPERTIES_WINDOW);

  return window != NULL ? admin_form_find (admin_editor_get_form (admin_properties_window_get_editor (window)), "Description") : NULL;
}

static gboolean
is_kept (void)
{
  g_autofree char *key = g_strconcat ("session ", g_getenv ("CLUSTER_BUS_ADDRESS"), NULL), *folder = NULL, *text = NULL;
  g_autoptr(AdminDrafts) drafts = NULL;
  g_autoptr(GVariant) kept = NULL;

  /* What is on the disk, and not what this program remembers. */
  folder = g_build_filename (g_get_user_state_dir (), "cluster-administrator", "drafts", NULL);
  drafts = admin_drafts_new (folder);
  kept = admin_drafts_load (drafts, key);
  text = kept != NULL ? g_variant_print (kept, FALSE) : NULL;
  return text != NULL && strstr (text, TYPED) != NULL && strstr (text, REASON) != NULL;
}

static int
type_and_die (void)
{
  AdminApplication *application = admin_application_new ();
  AdminWindow *window;

  g_application_register (G_APPLICATION (application), NULL, NULL);
  g_application_activate (G_APPLICATION (application));
  window = ADMIN_WINDOW (gtk_application_get_active_window (GTK_APPLICATION (application)));
  while (admin_connection_get_client (admin_window_get_connection (window)) == NULL)
    g_main_context_iteration (NULL, TRUE);
  gtk_widget_activate_action (GTK_WIDGET (window), "win.show", "s", GROUP);
  gtk_widget_activate_action (GTK_WIDGET (window), "win.properties", NULL);
  admin_property_set_text (find_description (), TYPED);
  while (!g_action_group_get_action_enabled (G_ACTION_GROUP (window), "rename"))
    g_main_context_iteration (NULL, TRUE);
  gtk_widget_activate_action (GTK_WIDGET (window), "win.rename", NULL);
  admin_request_set (admin_plan_window_get_request (find_window (ADMIN_TYPE_PLAN_WINDOW)), ADMIN_CHOICE_REASON, REASON);
  g_signal_emit_by_name (find_window (ADMIN_TYPE_PLAN_WINDOW), "chosen");
  while (!is_kept ())
    g_main_context_iteration (NULL, TRUE);
  return raise (SIGKILL);
}

static void
run_and_kill (void)
{
  g_autoptr(GSubprocessLauncher) launcher = g_subprocess_launcher_new (G_SUBPROCESS_FLAGS_NONE);
  g_autoptr(GSubprocess) first = NULL;

  g_subprocess_launcher_setenv (launcher, "DISPLAY", display, TRUE);
  g_subprocess_launcher_setenv (launcher, "DBUS_SESSION_BUS_ADDRESS", "disabled:", TRUE);
  first = g_subprocess_launcher_spawn (launcher, NULL, "/proc/self/exe", "type-and-die", NULL);
  ck_assert_ptr_nonnull (first);
  g_subprocess_wait (first, NULL, NULL);
  ck_assert (g_subprocess_get_if_signaled (first));
  ck_assert_int_eq (g_subprocess_get_term_sig (first), SIGKILL);
}

static gboolean
is_written_again (gpointer data)
{
  AdminProperty *description = find_description ();

  return description != NULL && g_str_equal (admin_property_get_text (description), TYPED);
}

static gboolean
is_asked_again (gpointer data)
{
  AdminPlanWindow *window = find_window (ADMIN_TYPE_PLAN_WINDOW);
  AdminRequest *request = window != NULL ? admin_plan_window_get_request (window) : NULL;

  return request != NULL && g_str_equal (admin_request_get_action (request)->name, "rename")
         && g_strcmp0 (admin_request_get (request, ADMIN_CHOICE_REASON), REASON) == 0;
}

START_TEST (test_killed)
{
  AdminWindow *window;
  g_autoptr(ClusterObject) shown = NULL;

  run_and_kill ();
  window = window_fixture_open ();
  window_fixture_wait_for (window, "Previous session restored");
  fixture_wait (is_written_again, NULL);
  fixture_wait (is_asked_again, NULL);
  shown = g_list_model_get_item (admin_window_get_selection (window), 0);
  ck_assert_str_eq (cluster_object_get_name (shown), "web");
}
END_TEST

/* What is gone meanwhile can at least be read. */
START_TEST (test_object_is_gone)
{
  AdminWindow *window;

  run_and_kill ();
  fixture_tell ("Remove", g_variant_new ("(s)", GROUP));
  window = window_fixture_open ();
  window_fixture_wait_for (window, TYPED);
}
END_TEST

/* One that does not survive what it brings back must not begin with that again. */
START_TEST (test_ended_again)
{
  g_autofree char *key = g_strconcat ("session ", g_getenv ("CLUSTER_BUS_ADDRESS"), NULL), *trial_key = g_strconcat ("trial ", key, NULL);
  AdminDrafts *drafts = admin_drafts_get_default ();
  g_autoptr(GVariant) kept = NULL;
  AdminWindow *window;

  run_and_kill ();
  kept = admin_drafts_load (drafts, key);
  admin_drafts_save (drafts, trial_key, kept);
  window = window_fixture_open ();
  window_fixture_wait_for (window, "quit unexpectedly while restoring");
  ck_assert_ptr_null (find_description ());
  ck_assert (gtk_widget_activate_action (GTK_WIDGET (window), "app.bring-back", NULL));
  fixture_wait (is_written_again, NULL);
}
END_TEST

/* A saved connection was deleted meanwhile. */
START_TEST (test_cluster_is_gone)
{
  g_autofree char *key = g_strconcat ("session ", g_getenv ("CLUSTER_BUS_ADDRESS"), NULL);

  admin_drafts_save (admin_drafts_get_default (), key, g_variant_new_parsed ("[('window', <'saved%3Agone /org/cluster/Cluster'>)]"));
  window_fixture_wait_for (window_fixture_open (), "only partly restored");
}
END_TEST

/* A program that was closed begins anew. */
START_TEST (test_closed)
{
  AdminWindow *window = window_fixture_open ();
  GtkApplication *application = gtk_window_get_application (GTK_WINDOW (window));
  g_autofree char *key = g_strconcat ("session ", g_getenv ("CLUSTER_BUS_ADDRESS"), NULL);
  g_autoptr(GVariant) kept = NULL;

  window_fixture_wait_for (window, "web");
  g_signal_emit_by_name (application, "shutdown");
  kept = admin_drafts_load (admin_drafts_get_default (), key);
  ck_assert_ptr_null (kept);
}
END_TEST

int
main (int    argc,
      char **argv)
{
  Suite *suite = suite_create ("administrator-session");
  TCase *tcase = fixture_add_case (suite, "session");

  display = g_strdup (g_getenv ("DISPLAY"));
  if (argc > 1)
    return type_and_die ();
  tcase_set_timeout (tcase, 60);
  tcase_add_test (tcase, test_killed);
  tcase_add_test (tcase, test_object_is_gone);
  tcase_add_test (tcase, test_ended_again);
  tcase_add_test (tcase, test_cluster_is_gone);
  tcase_add_test (tcase, test_closed);
  return window_fixture_run (suite);
}
