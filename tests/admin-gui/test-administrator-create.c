/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <unistd.h>

#include "admin-founding-wizard.h"
#include "admin-object-wizard.h"
#include "window-fixture.h"

/* The wizard that makes a cluster, page by page, on a machine that is played and refuses at the end. */

static void
prepare_machine (void)
{
  window_fixture_add ("/org/cluster/Setup", "org.cluster.Setup", "{'State': <'none'>, 'Version': <'0.5'>, 'ProtocolLevel': <uint32 3>}");
  fixture_tell ("Answer", g_variant_new ("(sv)", "org.cluster.Setup.Check", g_variant_new_parsed (
    "([{'severity': <'info'>, 'topic': <'name'>, 'what': <''>, 'advice': <''>, 'node': <'n1'>, 'time': <int64 0>},"
    " {'severity': <'warning'>, 'topic': <'clock'>, 'what': <'The clock of this machine is not set by the network'>, 'advice': <'Install chrony'>},"
    " {'severity': <'info'>, 'topic': <'network'>, 'what': <''>, 'advice': <''>, 'address': <'10.0.0.1'>, 'subnet': <'10.0.0.0/24'>, 'interface': <'eth0'>},"
    " {'severity': <'info'>, 'topic': <'network'>, 'what': <''>, 'advice': <''>, 'address': <'10.1.0.1'>, 'subnet': <'10.1.0.0/24'>, 'interface': <'eth1'>}],)")));
}

/* For people who want to see it: a picture in the folder that ADMIN_PICTURES names. */
static void
take_picture (GtkWidget  *widget,
              const char *name)
{
  const char *folder = g_getenv ("ADMIN_PICTURES");
  g_autofree char *file = folder != NULL ? g_strdup_printf ("%s/%s.png", folder, name) : NULL;
  g_autoptr(GdkPaintable) paintable = NULL;
  g_autoptr(GdkTexture) texture = NULL;
  gint64 end = g_get_monotonic_time () + G_TIME_SPAN_SECOND;
  GtkSnapshot *snapshot;
  GskRenderNode *node;

  if (file == NULL)
    return;
  while (g_get_monotonic_time () < end)
    gtk_test_widget_wait_for_draw (widget);
  paintable = gtk_widget_paintable_new (widget);
  snapshot = gtk_snapshot_new ();
  gdk_paintable_snapshot (paintable, snapshot, gtk_widget_get_width (widget), gtk_widget_get_height (widget));
  node = gtk_snapshot_free_to_node (snapshot);
  texture = gsk_renderer_render_texture (gtk_native_get_renderer (GTK_NATIVE (widget)), node, NULL);
  gdk_texture_save_to_png (texture, file);
  gsk_render_node_unref (node);
}

static AdminWizard *
open_wizard (const char *action,
             const char *key)
{
  AdminWindow *window = window_fixture_open ();

  window_fixture_wait_for (window, "web");
  g_action_group_activate_action (G_ACTION_GROUP (gtk_window_get_application (GTK_WINDOW (window))), action, NULL);
  ck_assert_ptr_nonnull (admin_wizard_find (key));
  return admin_wizard_find (key);
}

static GtkWidget *
find_button (GtkWidget  *widget,
             const char *label)
{
  GtkWidget *found = NULL;

  if (GTK_IS_BUTTON (widget) && gtk_widget_get_mapped (widget) && g_strcmp0 (gtk_button_get_label (GTK_BUTTON (widget)), label) == 0)
    return widget;
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL && found == NULL; child = gtk_widget_get_next_sibling (child))
    found = find_button (child, label);
  return found;
}

static void
press (AdminWizard *wizard,
       const char  *label)
{
  GtkWidget *button;

  while ((button = find_button (GTK_WIDGET (wizard), label)) == NULL || !gtk_widget_get_sensitive (button))
    g_main_context_iteration (NULL, TRUE);
  g_signal_emit_by_name (button, "clicked");
}

static void
wait_for (AdminWizard *wizard,
          const char  *text)
{
  while (window_fixture_find (GTK_WIDGET (wizard), text) == NULL)
    g_main_context_iteration (NULL, TRUE);
}

static GtkEditable *
find_entry (AdminWizard *wizard,
            const char  *title)
{
  GtkWidget *label = window_fixture_find (GTK_WIDGET (wizard), title);

  ck_assert_msg (label != NULL, "%s", title);
  return GTK_EDITABLE (gtk_widget_get_ancestor (label, ADW_TYPE_ENTRY_ROW));
}

static AdminWizard *
find_object_wizard (void)
{
  GListModel *windows = gtk_window_get_toplevels ();

  for (guint i = 0; i < g_list_model_get_n_items (windows); i++)
    {
      g_autoptr(GtkWidget) one = g_list_model_get_item (windows, i);

      if (ADMIN_IS_OBJECT_WIZARD (one))
        return ADMIN_WIZARD (one);
    }
  return NULL;
}

static GtkWidget *
find_name_entry (GtkWidget *widget)
{
  GtkWidget *found = NULL;

  if (GTK_IS_ENTRY (widget) && gtk_widget_get_mapped (widget))
    return widget;
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL && found == NULL; child = gtk_widget_get_next_sibling (child))
    found = find_name_entry (child);
  return found;
}

START_TEST (test_leads_to_the_review_and_back)
{
  AdminWizard *wizard;
  int least;

  prepare_machine ();
  wizard = open_wizard ("create-cluster", "create-cluster");
  gtk_window_set_default_size (GTK_WINDOW (wizard), _i == 0 ? 680 : 360, 700);
  wait_for (wizard, "10.1.0.1");
  ck_assert (!gtk_widget_get_sensitive (find_button (GTK_WIDGET (wizard), "_Next")));
  gtk_editable_set_text (find_entry (wizard, "Cluster name"), "Finance Department");
  wait_for (wizard, "Use up to 64 letters");
  ck_assert (!gtk_widget_get_sensitive (find_button (GTK_WIDGET (wizard), "_Next")));
  gtk_editable_set_text (find_entry (wizard, "Cluster name"), "Finance");
  gtk_editable_set_text (find_entry (wizard, "Add a machine"), "root@fin-b");
  ck_assert (!gtk_widget_get_sensitive (find_button (GTK_WIDGET (wizard), "_Next")));
  take_picture (GTK_WIDGET (wizard), _i == 0 ? "create-machines" : "create-machines-narrow");
  gtk_editable_set_text (find_entry (wizard, "Add a machine"), "");
  press (wizard, "_Next");
  wait_for (wizard, "Network 2");
  take_picture (GTK_WIDGET (wizard), _i == 0 ? "create-networks" : "create-networks-narrow");
  press (wizard, "_Next");
  wait_for (wizard, "Fencing");
  take_picture (GTK_WIDGET (wizard), _i == 0 ? "create-safety" : "create-safety-narrow");
  press (wizard, "_Next");
  wait_for (wizard, "cluster create Finance --address=10.0.0.1 --address=10.1.0.1");
  take_picture (GTK_WIDGET (wizard), _i == 0 ? "create-review" : "create-review-narrow");
  gtk_widget_measure (GTK_WIDGET (wizard), GTK_ORIENTATION_HORIZONTAL, -1, &least, NULL, NULL, NULL);
  ck_assert_int_le (least, 360);
  press (wizard, "_Create");
  wait_for (wizard, "Fix the problem and try again");
  take_picture (GTK_WIDGET (wizard), _i == 0 ? "create-failed" : "create-failed-narrow");
  ck_assert_str_eq (admin_founding_get_name (admin_founding_wizard_get_founding (ADMIN_FOUNDING_WIZARD (wizard))), "Finance");
  admin_wizard_done (wizard);
}
END_TEST

START_TEST (test_several_machines_are_entered_at_once)
{
  AdminWizard *wizard;

  prepare_machine ();
  wizard = open_wizard ("create-cluster", "create-cluster");
  wait_for (wizard, "10.1.0.1");
  /* No ssh is found, so nothing is contacted. */
  g_setenv ("PATH", "/nonexistent", TRUE);
  gtk_editable_set_text (find_entry (wizard, "Add a machine"), "fin-b, fin-c fin-b;");
  g_signal_emit_by_name (find_entry (wizard, "Add a machine"), "entry-activated");
  ck_assert_str_eq (gtk_editable_get_text (find_entry (wizard, "Add a machine")), "");
  wait_for (wizard, "fin-c");
  ck_assert_ptr_null (window_fixture_find (GTK_WIDGET (wizard), "fin-b, fin-c"));
}
END_TEST

START_TEST (test_who_joins_names_a_node)
{
  AdminWizard *wizard = open_wizard ("join-cluster", "join-cluster");
  GtkEditable *host = find_entry (wizard, "Node (for example");

  gtk_editable_set_text (host, "anna@unknown");
  g_signal_emit_by_name (host, "entry-activated");
  wait_for (wizard, "Cannot resolve the host name");
  take_picture (GTK_WIDGET (wizard), "join");
  ck_assert (!gtk_widget_get_sensitive (find_button (GTK_WIDGET (wizard), "_Next")));
  admin_wizard_done (wizard);
}
END_TEST

/* Who may not is told so at the end, and what he typed stays; what is only looked at before asks for no password. */
START_TEST (test_who_may_not_is_told)
{
  AdminWindow *window = window_fixture_open ();
  AdminWizard *wizard;
  GtkWidget *entry;

  fixture_tell ("Answer", g_variant_new ("(sv)", "org.cluster.Cluster.CreateGroup", g_variant_new_string ("org.freedesktop.DBus.Error.AccessDenied")));
  window_fixture_wait_for (window, "web");
  g_action_group_activate_action (G_ACTION_GROUP (window), "new-group", NULL);
  wizard = find_object_wizard ();
  ck_assert_ptr_nonnull (wizard);
  while ((entry = find_name_entry (GTK_WIDGET (wizard))) == NULL)
    g_main_context_iteration (NULL, TRUE);
  gtk_editable_set_text (GTK_EDITABLE (entry), "secret");
  press (wizard, "_Next");
  press (wizard, "_Next");
  press (wizard, "C_reate");
  gtk_window_close (GTK_WINDOW (wizard));
  ck_assert (!gtk_widget_get_visible (GTK_WIDGET (wizard)));
  wait_for (wizard, "the test refuses it");
  ck_assert (gtk_widget_get_visible (GTK_WIDGET (wizard)));
  take_picture (GTK_WIDGET (wizard), "create-denied");
  gtk_widget_activate_action (GTK_WIDGET (wizard), "wizard.back", NULL);
  ck_assert_str_eq (gtk_editable_get_text (GTK_EDITABLE (entry)), "secret");
  admin_wizard_done (wizard);
}
END_TEST

static void
set_up (void)
{
  g_autofree char *ssh = NULL, *path = NULL, *place = NULL;

  fixture_up ();
  place = g_dir_make_tmp ("cluster-create-XXXXXX", NULL);
  ssh = g_build_filename (place, "ssh", NULL);
  path = g_strconcat (place, ":", g_getenv ("PATH"), NULL);
  ck_assert_int_eq (symlink (g_getenv ("FAKE_SSH"), ssh), 0);
  g_setenv ("PATH", path, TRUE);
  g_setenv ("XDG_STATE_HOME", place, TRUE);
  g_setenv ("FAKE_SSH_BUS", g_test_dbus_get_bus_address (fixture.bus), TRUE);
}

int
main (void)
{
  Suite *suite = suite_create ("administrator-create");
  TCase *tcase = tcase_create ("wizard");

  tcase_add_checked_fixture (tcase, set_up, fixture_down);
  tcase_set_timeout (tcase, 60);
  tcase_add_loop_test (tcase, test_leads_to_the_review_and_back, 0, 2);
  tcase_add_test (tcase, test_several_machines_are_entered_at_once);
  tcase_add_test (tcase, test_who_joins_names_a_node);
  tcase_add_test (tcase, test_who_may_not_is_told);
  suite_add_tcase (suite, tcase);
  return window_fixture_run (suite);
}
