/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "admin-application.h"
#include "admin-extension-menu.h"
#include "admin-extension-pages.h"
#include "admin-properties-window.h"
#include "admin-property-row.h"
#include "admin-window.h"

/*
 * The Administrator in the hands of a script. It ends with an error when what it waits for does not come.
 *
 *   extension-user start TEXT...                    the window of the program says each TEXT
 *   extension-user page RESOURCE TEXT               so does the page of the resource
 *   extension-user properties RESOURCE TEXT         so does its window of properties
 *   extension-user write RESOURCE PROPERTY WIDGET VALUE [BAD TEXT]
 *                                                   BAD written into WIDGET is refused with TEXT; VALUE reaches the cluster, and Undo comes back to WIDGET
 *   extension-user rows RESOURCE PROPERTY COUNT     the window has so many generated rows for the property
 *   extension-user type RESOURCE PROPERTY VALUE     writes into the row of the program
 *   extension-user pages TYPE PROPERTY WIDGET VALUE [BAD TEXT]
 *                                                   the same with the page for a new resource, which reaches no cluster
 *   extension-user menu resource|group|type NAME LABEL [TEXT]
 *                                                   the menu has LABEL for that object; it is chosen, and the window says TEXT
 *   extension-user switch                           the first switch in the window of the extensions is moved
 */

static AdminApplication *application;
static AdminWindow *window;

static gboolean
late_cb (gpointer user_data)
{
  g_printerr ("in vain: %s\n", (const char *) user_data);
  exit (EXIT_FAILURE);
}

#define wait_for(condition, what) \
  G_STMT_START { \
    guint timeout = g_timeout_add_seconds (30, late_cb, (gpointer) (what)); \
    while (!(condition)) \
      g_main_context_iteration (NULL, TRUE); \
    g_source_remove (timeout); \
  } G_STMT_END

/* The first widget below that is called @name; by @text, a label that can be read. */
static GtkWidget *
find (GtkWidget  *widget,
      const char *name,
      const char *text)
{
  if (name != NULL && g_str_equal (gtk_widget_get_name (widget), name))
    return widget;
  if (text != NULL && GTK_IS_LABEL (widget) && gtk_widget_get_mapped (widget) && strstr (gtk_label_get_text (GTK_LABEL (widget)), text) != NULL)
    return widget;
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL; child = gtk_widget_get_next_sibling (child))
    {
      GtkWidget *found = find (child, name, text);

      if (found != NULL)
        return found;
    }
  return NULL;
}

/* Opens the tabs below @widget in turn, until one of them shows @text. */
static gboolean
is_on_a_tab (GtkWidget  *widget,
             const char *text)
{
  for (int i = 0; GTK_IS_NOTEBOOK (widget) && i < gtk_notebook_get_n_pages (GTK_NOTEBOOK (widget)); i++)
    {
      gtk_notebook_set_current_page (GTK_NOTEBOOK (widget), i);
      if (find (widget, NULL, text) != NULL)
        return TRUE;
    }
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL; child = gtk_widget_get_next_sibling (child))
    if (is_on_a_tab (child, text))
      return TRUE;
  return FALSE;
}

static AdminConnection *
get_connection (void)
{
  return admin_window_get_connection (window);
}

static ClusterObject *
get_object (GType       type,
            const char *name)
{
  ClusterObject *object;

  wait_for (admin_connection_get_state (get_connection ()) == ADMIN_CONNECTION_CONNECTED, "a connection");
  object = cluster_client_find (admin_connection_get_client (get_connection ()), type, name);
  if (object == NULL)
    g_error ("there is no %s '%s'", g_type_name (type), name);
  return object;
}

/* node/NAME and group/NAME stand for those objects. */
static ClusterObject *
get_resource (const char *name)
{
  if (strchr (name, '/') != NULL)
    return get_object (g_str_has_prefix (name, "node/") ? CLUSTER_TYPE_NODE : CLUSTER_TYPE_GROUP, strchr (name, '/') + 1);
  return get_object (CLUSTER_TYPE_RESOURCE_OBJECT, name);
}

static GtkWidget *
open_properties (const char *name)
{
  g_autoptr(GListStore) objects = g_list_store_new (CLUSTER_TYPE_OBJECT);
  GtkWidget *properties;

  g_list_store_append (objects, get_resource (name));
  properties = admin_properties_window_new (get_connection (), G_LIST_MODEL (objects));
  gtk_window_present (GTK_WINDOW (properties));
  return properties;
}

static gboolean
has_value (ClusterObject *object,
           const char    *name,
           const char    *value)
{
  g_autoptr(GVariant) values = cluster_object_get_value (object, "PrivateProperties");
  g_autoptr(GVariant) found = g_variant_lookup_value (values, name, NULL);
  g_autofree char *printed = found != NULL ? g_variant_print (found, FALSE) : g_strdup ("");
  g_autofree char *quoted = g_strdup_printf ("'%s'", value);

  return (*value != '\0') == (strstr (printed, quoted) != NULL);
}

static void
write_properties (char **arguments)
{
  ClusterObject *object = get_resource (arguments[0]);
  GtkWidget *properties = open_properties (arguments[0]), *widget;
  g_autofree char *before = NULL;

  wait_for ((widget = find (properties, arguments[2], NULL)) != NULL, arguments[2]);
  before = g_strdup (gtk_editable_get_text (GTK_EDITABLE (widget)));
  if (!has_value (object, arguments[1], before))
    g_error ("the page shows '%s', which the cluster does not have", before);
  if (arguments[4] != NULL)
    {
      gtk_editable_set_text (GTK_EDITABLE (widget), arguments[4]);
      wait_for (find (properties, NULL, arguments[5]) != NULL, arguments[5]);
      if (admin_editor_can_apply (admin_properties_window_get_editor (ADMIN_PROPERTIES_WINDOW (properties))))
        g_error ("what the extension refuses can be applied");
    }
  gtk_editable_set_text (GTK_EDITABLE (widget), arguments[3]);
  wait_for (gtk_widget_activate_action (properties, "properties.apply", NULL) && has_value (object, arguments[1], arguments[3]), "the value in the cluster");
  wait_for (find (properties, NULL, "Undo") != NULL, "Undo");
  g_signal_emit_by_name (gtk_widget_get_ancestor (find (properties, NULL, "Undo"), GTK_TYPE_BUTTON), "clicked");
  wait_for (has_value (object, arguments[1], before) && g_str_equal (gtk_editable_get_text (GTK_EDITABLE (widget)), before), "what was before");
}

/* What the wizard does with the pages of an extension. */
static void
write_pages (char **arguments)
{
  ClusterResourceType *type = CLUSTER_RESOURCE_TYPE (get_object (CLUSTER_TYPE_RESOURCE_TYPE, arguments[0]));
  g_autoptr(GVariant) declared = cluster_object_get_value (CLUSTER_OBJECT (type), "Properties");
  g_autoptr(AdminForm) form = admin_form_new ("resource", declared, "");
  g_autoptr(GListModel) pages = admin_extension_pages_new (form, type);
  g_autoptr(ClusterAdminPage) page = g_list_model_get_item (pages, 0);
  AdminProperty *property = admin_form_find (form, arguments[1]);
  GtkWidget *widget = page != NULL ? find (cluster_admin_page_get_widget (page), arguments[2], NULL) : NULL;

  if (widget == NULL)
    g_error ("there is no page with '%s'", arguments[2]);
  if (cluster_admin_page_get_problem (page) == NULL)
    g_error ("one can go on without a value");
  if (arguments[4] != NULL)
    {
      gtk_editable_set_text (GTK_EDITABLE (widget), arguments[4]);
      if (admin_property_get_problem (property) == NULL || strstr (admin_property_get_problem (property), arguments[5]) == NULL)
        g_error ("the extension was not asked");
    }
  gtk_editable_set_text (GTK_EDITABLE (widget), arguments[3]);
  if (!g_str_equal (admin_property_get_text (property), arguments[3]) || admin_property_get_problem (property) != NULL
      || cluster_admin_page_get_problem (page) != NULL)
    g_error ("the value is not in the form");
  admin_property_set_text (property, "/written/elsewhere");
  if (!g_str_equal (gtk_editable_get_text (GTK_EDITABLE (widget)), "/written/elsewhere"))
    g_error ("the page does not follow the form");
}

/* Chooses an item by its label, wherever it stands. */
static gboolean
choose (GMenuModel *menu,
        GtkWidget  *widget,
        const char *wanted)
{
  for (int i = 0; i < g_menu_model_get_n_items (menu); i++)
    {
      g_autoptr(GMenuModel) section = g_menu_model_get_item_link (menu, i, G_MENU_LINK_SECTION), submenu = g_menu_model_get_item_link (menu, i, G_MENU_LINK_SUBMENU);
      g_autoptr(GVariant) target = g_menu_model_get_item_attribute_value (menu, i, G_MENU_ATTRIBUTE_TARGET, NULL);
      g_autofree char *label = NULL, *action = NULL;

      g_menu_model_get_item_attribute (menu, i, G_MENU_ATTRIBUTE_LABEL, "s", &label);
      g_menu_model_get_item_attribute (menu, i, G_MENU_ATTRIBUTE_ACTION, "s", &action);
      if (action != NULL && g_strcmp0 (label, wanted) == 0)
        return gtk_widget_activate_action_variant (widget, action, target);
      if ((section != NULL && choose (section, widget, wanted)) || (submenu != NULL && choose (submenu, widget, wanted)))
        return TRUE;
    }
  return FALSE;
}

/* As its user does, who selects the object and opens the menu. */
static void
use_menu (char **arguments)
{
  g_autoptr(GMenu) menu = g_menu_new ();
  GtkWidget *widget = gtk_label_new ("what the menu belongs to");
  GType type = g_str_equal (arguments[0], "group") ? CLUSTER_TYPE_GROUP
               : g_str_equal (arguments[0], "type") ? CLUSTER_TYPE_RESOURCE_TYPE : CLUSTER_TYPE_RESOURCE_OBJECT;

  gtk_widget_activate_action (GTK_WIDGET (window), "win.show", "s", cluster_object_get_path (get_object (type, arguments[1])));
  wait_for (g_list_model_get_n_items (admin_window_get_selection (window)) == 1, "the page");
  gtk_widget_set_parent (widget, gtk_widget_get_first_child (GTK_WIDGET (window)));
  g_menu_append (menu, "what the program has last", NULL);
  admin_extension_menu_add (menu, widget);
  admin_extension_menu_update (widget);
  if (!choose (G_MENU_MODEL (menu), widget, arguments[2]))
    {
      g_printerr ("the menu has no '%s'\n", arguments[2]);
      exit (EXIT_FAILURE);
    }
  if (arguments[3] != NULL)
    wait_for (find (GTK_WIDGET (window), NULL, arguments[3]) != NULL, arguments[3]);
  gtk_widget_unparent (widget);
}

static GtkWidget *
find_switch (GtkWidget *widget)
{
  GtkWidget *found = GTK_IS_SWITCH (widget) ? widget : NULL;

  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL && found == NULL; child = gtk_widget_get_next_sibling (child))
    found = find_switch (child);
  return found;
}

static void
move_switch (void)
{
  GListModel *windows = gtk_window_get_toplevels ();
  GtkWidget *button = NULL;

  g_action_group_activate_action (G_ACTION_GROUP (application), "extensions", NULL);
  for (guint i = 0; i < g_list_model_get_n_items (windows) && button == NULL; i++)
    {
      g_autoptr(GtkWidget) other = g_list_model_get_item (windows, i);

      button = find_switch (other);
    }
  if (button == NULL)
    g_error ("there is no switch");
  gtk_switch_set_active (GTK_SWITCH (button), !gtk_switch_get_active (GTK_SWITCH (button)));
}

static int
count_rows (GtkWidget  *widget,
            const char *name)
{
  int count = ADMIN_IS_PROPERTY_ROW (widget) && g_str_equal (admin_property_get_field (admin_property_row_get_property (ADMIN_PROPERTY_ROW (widget)))->name, name);

  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL; child = gtk_widget_get_next_sibling (child))
    count += count_rows (child, name);
  return count;
}

static void
run (const char  *command,
     char       **arguments)
{
  if (g_str_equal (command, "page"))
    gtk_widget_activate_action (GTK_WIDGET (window), "win.show", "s", cluster_object_get_path (get_resource (arguments[0])));
  if (g_str_equal (command, "start") || g_str_equal (command, "page"))
    wait_for (find (GTK_WIDGET (window), NULL, arguments[g_strv_length (arguments) - 1]) != NULL, arguments[g_strv_length (arguments) - 1]);
  else if (g_str_equal (command, "properties"))
    {
      GtkWidget *properties = open_properties (arguments[0]);

      wait_for (is_on_a_tab (properties, arguments[1]), arguments[1]);
    }
  else if (g_str_equal (command, "rows") && count_rows (open_properties (arguments[0]), arguments[1]) != atoi (arguments[2]))
    g_error ("the window does not have %s rows for %s", arguments[2], arguments[1]);
  else if (g_str_equal (command, "write"))
    write_properties (arguments);
  else if (g_str_equal (command, "type"))
    {
      AdminEditor *editor = admin_properties_window_get_editor (ADMIN_PROPERTIES_WINDOW (open_properties (arguments[0])));

      admin_property_set_text (admin_form_find (admin_editor_get_form (editor), arguments[1]), arguments[2]);
    }
  else if (g_str_equal (command, "pages"))
    write_pages (arguments);
  else if (g_str_equal (command, "menu"))
    use_menu (arguments);
  else if (g_str_equal (command, "switch"))
    move_switch ();
}

int
main (int    argc,
      char **argv)
{
  g_autoptr(GError) error = NULL;

  if (argc < 2)
    return 2;
  application = admin_application_new ();
  if (!g_application_register (G_APPLICATION (application), NULL, &error))
    g_error ("%s", error->message);
  g_application_activate (G_APPLICATION (application));
  window = ADMIN_WINDOW (gtk_application_get_active_window (GTK_APPLICATION (application)));
  run (argv[1], argv + 2);
  return EXIT_SUCCESS;
}
