/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-question-row.h"
#include "seeking-fixture.h"

/* The application wizard creates applications on LVM and on DRBD, on the demo. */

enum
{
  NONE,
  LVM = 2,
  DRBD
};

static GtkWidget *
get_row (const char *title)
{
  GtkWidget *row;

  wait_for ((row = seek (wizard, ADMIN_TYPE_QUESTION_ROW, title)) != NULL);
  return row;
}

static void
answer (const char *title, const char *text)
{
  gtk_editable_set_text (GTK_EDITABLE (seek (get_row (title), GTK_TYPE_ENTRY, NULL)), text);
}

static void
choose_storage (guint type)
{
  gtk_drop_down_set_selected (GTK_DROP_DOWN (seek (get_row ("Storage Type"), GTK_TYPE_DROP_DOWN, NULL)), type);
}

static void
begin (const char *template, const char *name)
{
  GtkWidget *row;

  act ("new-application");
  wait_for ((row = seek (wizard, ADW_TYPE_ACTION_ROW, template)) != NULL);
  gtk_widget_activate (adw_action_row_get_activatable_widget (ADW_ACTION_ROW (row)));
  press ("Next");
  answer ("Application Name", name);
}

static void
create (const char *name, const char *summary)
{
  press ("Next");
  answer ("Command Line", "/usr/bin/server");
  press ("Next");
  wait_for (says (wizard, summary));
  inspect (wizard, name);
  g_signal_emit_by_name (find_widget (wizard, "GtkButton", "_Create"), "clicked");
  wait_for (wizard == NULL && has_value (find (CLUSTER_TYPE_GROUP, name), "State", "'online'"));
}

static gboolean
resource_has (const char *name, const char *property, const char *text)
{
  return has_value (find (CLUSTER_TYPE_RESOURCE_OBJECT, name), property, text);
}

START_TEST (an_application_is_created_on_lvm)
{
  begin ("Program", "ledger");
  press ("Next");
  choose_storage (LVM);
  ck_assert (!can_press ("Next") && !says (wizard, "DRBD Resource"));
  answer ("Volume Group", "vg0");
  answer ("Mount Point", "/srv/ledger");
  answer ("Logical Volume", "data");
  inspect (wizard, "lvm");
  create ("ledger", "--set=storage-type=lvm");
  ck_assert (resource_has ("ledger-lvm", "PrivateProperties", "'vgname': 'vg0'"));
  ck_assert (resource_has ("ledger-files", "PrivateProperties", "/dev/vg0/data"));
  ck_assert (resource_has ("ledger-files", "DependencyExpression", "ledger-lvm"));
}
END_TEST

START_TEST (an_address_is_suggested_and_storage_is_declined)
{
  GtkWidget *dialog;

  begin ("Program", "plain");
  g_signal_emit_by_name (seek (wizard, GTK_TYPE_BUTTON, "Suggest"), "clicked");
  wait_for ((dialog = get_window (ADW_TYPE_MESSAGE_DIALOG)) != NULL && says (dialog, "192.0.2.0/24"));
  take_picture (dialog, "which-network");
  g_signal_emit_by_name (seek (dialog, GTK_TYPE_BUTTON, "198.51.100.0/24"), "clicked");
  wait_for (says (wizard, "Checks passed"));
  press ("Next");
  choose_storage (NONE);
  ck_assert (!says (wizard, "Mount Point"));
  create ("plain", "--set=storage-type=none");
  ck_assert (resource_has ("plain-address", "PrivateProperties", "198.51.100.253"));
}
END_TEST

START_TEST (an_application_is_created_on_drbd)
{
  /* The simulated agent sets no promotion score. */
  g_autoptr (ClusterOutcome) scored = cluster_object_call_sync (
    find (CLUSTER_TYPE_NODE, "elm"), "SetProperties",
    g_variant_new_parsed ("({'Attributes': <{'master-archive-drbd': '10'}>},)"), NULL, NULL, NULL);
  GtkWidget *menu, *node;

  ck_assert_ptr_nonnull (scored);
  begin ("Program", "archive");
  press ("Next");
  choose_storage (LVM);
  answer ("Volume Group", "abandoned");
  choose_storage (DRBD);
  answer ("DRBD Resource", "r0");
  answer ("Mount Point", "/srv/archive");
  answer ("First DRBD Node", "elm");
  answer ("Second DRBD Node", "elm");
  ck_assert (says (wizard, "Choose different nodes") && !can_press ("Next"));
  answer ("Second DRBD Node", "fir");
  ck_assert (says (wizard, "“fir” is not a node") && !can_press ("Next"));
  gtk_test_widget_wait_for_draw (wizard);
  menu = seek (get_row ("Second DRBD Node"), GTK_TYPE_MENU_BUTTON, NULL);
  gtk_menu_button_popup (GTK_MENU_BUTTON (menu));
  wait_for ((node = seek (menu, ADW_TYPE_ACTION_ROW, "ash")) != NULL);
  gtk_widget_activate (node);
  wait_for (says (wizard, "Checks passed on 2 nodes"));
  inspect (wizard, "drbd");
  create ("archive", "the primary copy of its storage");
  ck_assert (has_value (find (CLUSTER_TYPE_GROUP, "archive"), "PlacementRules", "'elm' or #uname = 'ash'"));
  ck_assert (resource_has ("archive-drbd", "PrivateProperties", "'drbd_resource': 'r0'"));
  ck_assert (resource_has ("archive-files", "PrivateProperties", "/dev/drbd/by-res/r0/0"));
  ck_assert (resource_has ("archive-program", "PrimaryOnly", "true"));
  ck_assert_ptr_null (find (CLUSTER_TYPE_RESOURCE_OBJECT, "archive-lvm"));
}
END_TEST

START_TEST (a_load_balancer_gets_several_addresses)
{
  begin ("Load Balancer", "front");
  answer ("Virtual IP Addresses", "192.0.2.201, 192.0.2.80");
  ck_assert (says (wizard, "192.0.2.80 is already used") && !can_press ("Next"));
  answer ("Virtual IP Addresses", "192.0.2.201, 192.0.2.202");
  wait_for (says (wizard, "Checks passed on 3 nodes"));
  inspect (wizard, "balancer-addresses");
  press ("Next");
  inspect (wizard, "balancer-service");
  press ("Next");
  wait_for (says (wizard, "load-balancer"));
  inspect (wizard, "balancer");
  g_signal_emit_by_name (find_widget (wizard, "GtkButton", "_Create"), "clicked");
  wait_for (wizard == NULL && has_value (find (CLUSTER_TYPE_GROUP, "front-addresses"), "State", "'online'"));
  ck_assert (resource_has ("front-address-2", "PrivateProperties", "'192.0.2.202'"));
  ck_assert (resource_has ("front-proxy", "HealthCheck", "http://:80/"));
  wait_for (resource_has ("front-proxy", "Health", "'passing'"));
  take_picture (GTK_WIDGET (window), "balancer-running");
  act ("undo");
  agree ("balancer-undo", "Undo");
  wait_for (find (CLUSTER_TYPE_GROUP, "front") == NULL && find (CLUSTER_TYPE_GROUP, "front-addresses") == NULL);
}
END_TEST

int
main (int argc, char **argv)
{
  Suite *suite = suite_create ("administrator-storage");
  TCase *tcase = tcase_create ("demo");

  tcase_set_timeout (tcase, 120);
  tcase_add_checked_fixture (tcase, acting_set_up, NULL);
  tcase_add_test (tcase, an_application_is_created_on_lvm);
  tcase_add_test (tcase, an_address_is_suggested_and_storage_is_declined);
  tcase_add_test (tcase, an_application_is_created_on_drbd);
  tcase_add_test (tcase, a_load_balancer_gets_several_addresses);
  suite_add_tcase (suite, tcase);
  return acting_run_demo (suite, argv[1]);
}
