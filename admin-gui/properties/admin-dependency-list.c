/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-clauses.h"
#include "admin-dependency-list.h"
#include "cluster-expression.h"

/**
 * AdminDependencyList:
 *
 * What a resource depends on, a line each: the name of a resource, or several with | between, of which one suffices. A line that is emptied is gone; the
 * last one, always empty, is for what comes next, and a menu has the resources that there are.
 */
struct _AdminDependencyList
{
  GtkBox parent_instance;

  AdminEditor *editor;     /* (owned) */
  AdminProperty *property; /* (owned) */
  GtkWidget *lines;
};

G_DEFINE_FINAL_TYPE (AdminDependencyList, admin_dependency_list, GTK_TYPE_BOX)

static void written_cb (AdminDependencyList *self);

static void
admin_dependency_list_finalize (GObject *object)
{
  g_clear_object (&ADMIN_DEPENDENCY_LIST (object)->editor);
  g_clear_object (&ADMIN_DEPENDENCY_LIST (object)->property);
  G_OBJECT_CLASS (admin_dependency_list_parent_class)->finalize (object);
}

static void
admin_dependency_list_class_init (AdminDependencyListClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = admin_dependency_list_finalize;
}

static char *
join_lines (AdminDependencyList *self)
{
  g_autoptr(GPtrArray) clauses = g_ptr_array_new ();

  for (GtkWidget *entry = gtk_widget_get_first_child (self->lines); entry != NULL; entry = gtk_widget_get_next_sibling (entry))
    g_ptr_array_add (clauses, (gpointer) gtk_editable_get_text (GTK_EDITABLE (entry)));
  g_ptr_array_add (clauses, NULL);
  return admin_clauses_join ((const char *const *) clauses->pdata);
}

static void
add_line (AdminDependencyList *self,
          const char          *clause)
{
  GtkWidget *entry = gtk_entry_new ();

  gtk_editable_set_text (GTK_EDITABLE (entry), clause);
  gtk_entry_set_placeholder_text (GTK_ENTRY (entry), _("resource, or resource1 | resource2"));
  admin_accessible_set_name (entry, admin_property_get_field (self->property)->label);
  g_signal_connect_object (entry, "changed", G_CALLBACK (written_cb), self, G_CONNECT_SWAPPED);
  gtk_box_append (GTK_BOX (self->lines), entry);
}

static void
written_cb (AdminDependencyList *self)
{
  GtkWidget *last = gtk_widget_get_last_child (self->lines);
  g_autofree char *expression = join_lines (self);

  if (*gtk_editable_get_text (GTK_EDITABLE (last)) != '\0')
    add_line (self, "");
  admin_property_set_text (self->property, expression);
}

/* Lines that somebody writes into stay; they are made anew when the expression came from elsewhere. */
static void
show (AdminDependencyList *self)
{
  g_autofree char *shown = join_lines (self);
  g_auto(GStrv) clauses = admin_clauses_split (admin_property_get_text (self->property));
  GtkWidget *entry;

  if (g_str_equal (shown, admin_property_get_text (self->property)) && gtk_widget_get_first_child (self->lines) != NULL)
    return;
  while ((entry = gtk_widget_get_first_child (self->lines)) != NULL)
    gtk_box_remove (GTK_BOX (self->lines), entry);
  for (guint i = 0; clauses[i] != NULL; i++)
    add_line (self, clauses[i]);
  add_line (self, "");
}

static void
add_cb (GSimpleAction *action,
        GVariant      *parameter,
        gpointer       user_data)
{
  AdminDependencyList *self = user_data;
  g_autofree char *name = cluster_expression_quote (g_variant_get_string (parameter, NULL));

  gtk_editable_set_text (GTK_EDITABLE (gtk_widget_get_last_child (self->lines)), name);
}

/* What can be added is found out when somebody wants to. */
static void
fill_menu_cb (GtkMenuButton *button,
              gpointer       user_data)
{
  AdminDependencyList *self = user_data;
  g_auto(GStrv) names = admin_editor_list_providers (self->editor);
  g_autoptr(GMenu) menu = g_menu_new ();

  for (guint i = 0; names[i] != NULL; i++)
    {
      g_autoptr(GMenuItem) item = g_menu_item_new (names[i], NULL);

      g_menu_item_set_action_and_target (item, "dependency.add", "s", names[i]);
      g_menu_append_item (menu, item);
    }
  if (names[0] == NULL)
    g_menu_append (menu, _("The group has no other resources"), "dependency.none");
  gtk_menu_button_set_menu_model (button, G_MENU_MODEL (menu));
}

static void
build (AdminDependencyList *self)
{
  GtkWidget *button = gtk_menu_button_new ();
  g_autoptr(GSimpleActionGroup) actions = g_simple_action_group_new ();
  g_autoptr(GSimpleAction) action = g_simple_action_new ("add", G_VARIANT_TYPE_STRING);

  g_signal_connect_object (action, "activate", G_CALLBACK (add_cb), self, 0);
  g_action_map_add_action (G_ACTION_MAP (actions), G_ACTION (action));
  gtk_widget_insert_action_group (GTK_WIDGET (self), "dependency", G_ACTION_GROUP (actions));
  gtk_menu_button_set_icon_name (GTK_MENU_BUTTON (button), "list-add-symbolic");
  gtk_widget_set_tooltip_text (button, _("Add Resource"));
  gtk_widget_set_valign (button, GTK_ALIGN_END);
  admin_accessible_set_name (button, _("Add Resource"));
  gtk_menu_button_set_create_popup_func (GTK_MENU_BUTTON (button), fill_menu_cb, self, NULL);
  gtk_widget_set_hexpand (self->lines, TRUE);
  gtk_box_append (GTK_BOX (self), self->lines);
  gtk_box_append (GTK_BOX (self), button);
}

static void
admin_dependency_list_init (AdminDependencyList *self)
{
  gtk_box_set_spacing (GTK_BOX (self), 6);
  self->lines = gtk_box_new (GTK_ORIENTATION_VERTICAL, 6);
}

/**
 * admin_dependency_list_new:
 * @editor: the editor of one resource
 * @property: what it depends on
 *
 * Returns: (transfer floating): the list
 */
GtkWidget *
admin_dependency_list_new (AdminEditor   *editor,
                           AdminProperty *property)
{
  AdminDependencyList *self = g_object_new (ADMIN_TYPE_DEPENDENCY_LIST, NULL);

  self->editor = g_object_ref (editor);
  self->property = g_object_ref (property);
  build (self);
  show (self);
  g_signal_connect_object (property, "changed", G_CALLBACK (show), self, G_CONNECT_SWAPPED);
  return GTK_WIDGET (self);
}
