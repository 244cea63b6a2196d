/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gstdio.h>
#include <unistd.h>

#include "acting-fixture.h"
#include "admin-extension-pages.h"
#include "admin-properties-window.h"

/* The extensions of our own resource types, in the hands of somebody who chooses instead of writing. The demo answers for their modules. */

static gboolean
is_up (const char *name)
{
  ClusterObject *node = find (CLUSTER_TYPE_NODE, name);

  return node != NULL && is_in_state (node, "up");
}

/* The demo takes a moment until its nodes are one cluster. */
static void
setup (void)
{
  wait_for (is_up ("oak") && is_up ("elm") && is_up ("ash"));
  wait_for (find (CLUSTER_TYPE_RESOURCE_TYPE, "physical-disk") != NULL && find (CLUSTER_TYPE_RESOURCE_OBJECT, "wiki-server") != NULL);
}

static GtkWidget *
open_properties (const char *name)
{
  g_autoptr(GListStore) objects = g_list_store_new (CLUSTER_TYPE_OBJECT);
  GtkWidget *properties;

  g_list_store_append (objects, find (CLUSTER_TYPE_RESOURCE_OBJECT, name));
  properties = admin_properties_window_new (admin_window_get_connection (window), G_LIST_MODEL (objects));
  gtk_window_set_default_size (GTK_WINDOW (properties), g_getenv ("NARROW") != NULL ? 360 : 640, 780);
  gtk_window_present (GTK_WINDOW (properties));
  return properties;
}

static const char *
get_text (GtkWidget  *properties,
          const char *name)
{
  AdminEditor *editor = admin_properties_window_get_editor (ADMIN_PROPERTIES_WINDOW (properties));

  return admin_property_get_text (admin_form_find (admin_editor_get_form (editor), name));
}

static GtkWidget *
find_row (GtkWidget  *widget,
          const char *title)
{
  GtkWidget *found = ADW_IS_PREFERENCES_ROW (widget) && g_strcmp0 (adw_preferences_row_get_title (ADW_PREFERENCES_ROW (widget)), title) == 0 ? widget : NULL;

  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL && found == NULL; child = gtk_widget_get_next_sibling (child))
    found = find_row (child, title);
  return found;
}

/* Opens the row with that title, and waits until @label is in it. Returns: the row of the list that has @label */
static GtkWidget *
open_chooser (GtkWidget  *properties,
              const char *title,
              const char *label)
{
  GtkWidget *row = find_row (properties, title);

  ck_assert_msg (row != NULL, "no row “%s”", title);
  adw_expander_row_set_expanded (ADW_EXPANDER_ROW (row), TRUE);
  wait_for (find_widget (row, "GtkLabel", label) != NULL && find_widget (row, "GtkLabel", "Querying") == NULL);
  return gtk_widget_get_ancestor (find_widget (row, "GtkLabel", label), GTK_TYPE_LIST_BOX_ROW);
}

static void
activate (GtkWidget *row)
{
  ck_assert (gtk_list_box_row_get_activatable (GTK_LIST_BOX_ROW (row)));
  g_signal_emit_by_name (row, "activate");
}

static void
finish (GtkWidget  *properties,
        const char *picture)
{
  take_picture (properties, picture);
  gtk_window_destroy (GTK_WINDOW (properties));
}

START_TEST (a_service_is_chosen)
{
  GtkWidget *properties = open_properties ("shop-server");
  GtkWidget *row = open_chooser (properties, "Choose a Service", "PostgreSQL RDBMS");

  ck_assert (find_widget (row, "GtkLabel", "ash, oak: stopped · elm: running") != NULL);
  activate (row);
  ck_assert_str_eq (get_text (properties, "ServiceName"), "postgresql.service");
  wait_for (find_widget (properties, "GtkLabel", "ash, elm, oak: No problems found") != NULL);
  finish (properties, "extension-service");
}
END_TEST

START_TEST (a_disk_that_is_in_use_is_explained)
{
  GtkWidget *properties = open_properties ("database-disk");
  GtkWidget *row = open_chooser (properties, "Choose a Disk", "/dev/disk/by-id/nvme");

  ck_assert (!gtk_list_box_row_get_activatable (GTK_LIST_BOX_ROW (row)));
  ck_assert (find_widget (row, "GtkLabel", "On every node: /dev/nvme0n1 is in use") != NULL);
  activate (open_chooser (properties, "Choose a Disk", "2.0 TB"));
  ck_assert_str_eq (get_text (properties, "Path"), "/dev/disk/by-id/wwn-0x5000c500a1b2c3f0");
  finish (properties, "extension-disk");
}
END_TEST

START_TEST (a_network_proposes_an_address)
{
  GtkWidget *properties = open_properties ("shop-address"), *row = find_row (properties, "Network");

  wait_for (find_widget (properties, "GtkLabel", "ash, elm, oak: 192.0.2.80 is free") != NULL);
  ck_assert_uint_eq (adw_combo_row_get_selected (ADW_COMBO_ROW (row)), 0);
  adw_combo_row_set_selected (ADW_COMBO_ROW (row), 1);
  ck_assert_str_eq (get_text (properties, "Address"), "198.51.100.104");
  wait_for (find_widget (properties, "GtkLabel", "ash, elm, oak: 198.51.100.104 is free") != NULL);
  finish (properties, "extension-address");
}
END_TEST

START_TEST (a_file_system_is_chosen)
{
  GtkWidget *properties = open_properties ("database-files");

  activate (open_chooser (properties, "Choose a Device", "xfs, share"));
  ck_assert_str_eq (get_text (properties, "Device"), "UUID=0d9b7c11-8e3f-4f62-a7c5-2b1d0e9f8a76");
  activate (open_chooser (properties, "Choose a Type", "xfs"));
  ck_assert_str_eq (get_text (properties, "FileSystemType"), "xfs");
  finish (properties, "extension-file-system");
}
END_TEST

/* The window with the files, once it shows @file. */
static GtkWidget *
find_files (const char *title,
            const char *file)
{
  GListModel *windows = gtk_window_get_toplevels ();

  for (guint i = 0; i < g_list_model_get_n_items (windows); i++)
    {
      g_autoptr(GtkWindow) one = g_list_model_get_item (windows, i);

      if (g_strcmp0 (gtk_window_get_title (one), title) == 0 && find_widget (GTK_WIDGET (one), "GtkLabel", file) != NULL)
        return GTK_WIDGET (one);
    }
  return NULL;
}

START_TEST (a_program_is_chosen_on_a_node)
{
  GtkWidget *properties = open_properties ("wiki-server"), *files, *row;

  activate (find_row (properties, "Choose a Program…"));
  wait_for ((files = find_files ("Choose a Program", "runner.conf")) != NULL);
  take_picture (files, "extension-files");
  row = gtk_widget_get_ancestor (find_widget (files, "GtkLabel", "runner.conf"), GTK_TYPE_LIST_BOX_ROW);
  ck_assert (!gtk_list_box_row_get_activatable (GTK_LIST_BOX_ROW (row)));
  activate (gtk_widget_get_ancestor (find_widget (files, "GtkLabel", "busybox"), GTK_TYPE_LIST_BOX_ROW));
  ck_assert_str_eq (get_text (properties, "CommandLine"), "/usr/bin/busybox --port 80");
  ck_assert (find_files ("Choose a Program", "busybox") == NULL);

  row = find_row (properties, "Environment Variables");
  adw_expander_row_set_expanded (ADW_EXPANDER_ROW (row), TRUE);
  activate (find_row (row, "Add Variable"));
  gtk_editable_set_text (GTK_EDITABLE (gtk_window_get_focus (GTK_WINDOW (properties))), "PORT");
  ck_assert_str_eq (get_text (properties, "Environment"), "PORT=");
  finish (properties, "extension-application");
}
END_TEST

START_TEST (a_key_file_and_a_server_are_chosen)
{
  GtkWidget *properties = open_properties ("shop-name"), *files;

  activate (open_chooser (properties, "Choose a DNS Server", "192.0.2.54"));
  ck_assert_str_eq (get_text (properties, "Server"), "192.0.2.54");
  activate (find_row (properties, "Choose a Key File…"));
  wait_for ((files = find_files ("TSIG Key File", "shop.key")) != NULL);
  activate (gtk_widget_get_ancestor (find_widget (files, "GtkLabel", "shop.key"), GTK_TYPE_LIST_BOX_ROW));
  ck_assert_str_eq (get_text (properties, "KeyFile"), "/etc/bind/shop.key");
  finish (properties, "extension-name");
}
END_TEST

/* A resource that is yet to be made has no values, and the same pages. */
START_TEST (each_has_a_page_for_a_new_resource)
{
  static const char *const types[] = { "file-system", "generic-application", "generic-service", "ip-address", "network-name", "physical-disk" };

  for (guint i = 0; i < G_N_ELEMENTS (types); i++)
    {
      ClusterObject *object = find (CLUSTER_TYPE_RESOURCE_TYPE, types[i]);
      g_autoptr(GVariant) declared = cluster_object_get_value (object, "Properties");
      g_autoptr(AdminForm) form = admin_form_new ("resource", declared, "");
      g_autoptr(GListModel) pages = admin_extension_pages_new (form, CLUSTER_RESOURCE_TYPE (object));
      g_autoptr(ClusterAdminPage) page = g_list_model_get_item (pages, 0);

      ck_assert_msg (page != NULL, "none for %s", types[i]);
      ck_assert_msg (find_row (cluster_admin_page_get_widget (page), "Node Checks") != NULL, "%s: a notice instead of a page", types[i]);
    }
}
END_TEST

static Suite *
extensions_suite (void)
{
  Suite *suite = suite_create ("extensions");
  TCase *tcase = tcase_create ("demo");

  tcase_add_checked_fixture (tcase, setup, NULL);
  tcase_add_test (tcase, a_service_is_chosen);
  tcase_add_test (tcase, a_disk_that_is_in_use_is_explained);
  tcase_add_test (tcase, a_network_proposes_an_address);
  tcase_add_test (tcase, a_file_system_is_chosen);
  tcase_add_test (tcase, a_program_is_chosen_on_a_node);
  tcase_add_test (tcase, a_key_file_and_a_server_are_chosen);
  tcase_add_test (tcase, each_has_a_page_for_a_new_resource);
  tcase_set_timeout (tcase, 120);
  suite_add_tcase (suite, tcase);
  return suite;
}

/* As they are installed: all in one folder, which with-display.sh removes. */
static char *
gather (char **modules)
{
  char *folder = g_build_filename (g_getenv ("XDG_RUNTIME_DIR"), "extensions", NULL);

  g_mkdir (folder, 0700);
  for (guint i = 0; modules[i] != NULL; i++)
    {
      g_autofree char *name = g_path_get_basename (modules[i]), *path = g_build_filename (folder, name, NULL);
      g_autofree char *module = g_canonicalize_filename (modules[i], NULL);

      if (symlink (module, path) < 0)
        g_error ("%s", path);
    }
  return folder;
}

int
main (int    argc,
      char **argv)
{
  g_autofree char *folder = gather (argv + 2);

  g_setenv ("CLUSTER_ADMIN_EXTENSION_DIR", folder, TRUE);
  g_setenv ("XDG_STATE_HOME", g_getenv ("XDG_RUNTIME_DIR"), TRUE);
  return acting_run_demo (extensions_suite (), argv[1]);
}
