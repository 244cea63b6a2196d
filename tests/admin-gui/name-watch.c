/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <gtk/gtk.h>

#include "name-watch.h"

/* Whatever window a test opens: all in it that takes the focus has a name for screen readers. */

static gboolean is_named (GtkWidget *widget);

static gboolean
has_label (GtkAccessible *accessible)
{
  return gtk_test_accessible_has_property (accessible, GTK_ACCESSIBLE_PROPERTY_LABEL)
         || gtk_test_accessible_has_relation (accessible, GTK_ACCESSIBLE_RELATION_LABELLED_BY);
}

/* Internal widgets of GTK that never get the focus: the buttons of a spin button, and the row in which a drop-down shows its selected item. */
static gboolean
is_internal (GtkWidget *widget)
{
  GtkWidget *parent = gtk_widget_get_parent (widget), *toggle = gtk_widget_get_ancestor (parent, GTK_TYPE_TOGGLE_BUTTON);

  return (GTK_IS_BUTTON (widget) && GTK_IS_SPIN_BUTTON (parent)) || (toggle != NULL && GTK_IS_DROP_DOWN (gtk_widget_get_parent (toggle)));
}

/* Whether @widget is focusable but has no explicit accessible label. Its tooltip and its content do not count. */
gboolean
name_watch_lacks_label (GtkWidget *widget)
{
  GtkWidget *parent = gtk_widget_get_parent (widget);

  if (!gtk_widget_get_focusable (widget) || GTK_IS_WINDOW (widget) || is_internal (widget))
    return FALSE;
  /* Since 4.12, GTK gives the toggle button inside these widgets the name of its parent. */
  if (gtk_check_version (4, 12, 0) == NULL && GTK_IS_TOGGLE_BUTTON (widget) && (GTK_IS_MENU_BUTTON (parent) || GTK_IS_DROP_DOWN (parent))
      && has_label (GTK_ACCESSIBLE (parent)))
    return FALSE;
  return !has_label (GTK_ACCESSIBLE (widget));
}

static gboolean
contains_text (GtkWidget *widget)
{
  if (GTK_IS_LABEL (widget) || GTK_IS_INSCRIPTION (widget))
    return TRUE;
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL; child = gtk_widget_get_next_sibling (child))
    if (contains_text (child))
      return TRUE;
  return FALSE;
}

/* Newer versions of GTK set fewer labels. They derive a name from the enclosing button, the content or the tooltip. */
static gboolean
has_derived_name (GtkWidget *widget)
{
  GtkWidget *parent = gtk_widget_get_parent (widget);

  if ((GTK_IS_MENU_BUTTON (parent) || GTK_IS_DROP_DOWN (parent)) && is_named (parent))
    return TRUE;
  return contains_text (widget) || gtk_widget_get_tooltip_text (widget) != NULL;
}

/* As GTK 4.8 finds a name: it looks at neither tooltips nor what is inside. The text within an entry is told as that entry. */
static gboolean
is_named (GtkWidget *widget)
{
  GtkAccessible *accessible = GTK_ACCESSIBLE (GTK_IS_TEXT (widget) ? gtk_widget_get_ancestor (gtk_widget_get_parent (widget), GTK_TYPE_EDITABLE) : widget);

  if (gtk_check_version (4, 12, 0) == NULL && has_derived_name (widget))
    return TRUE;
  return has_label (accessible);
}

static gboolean
takes_focus (GtkWidget *widget)
{
  for (GtkWidget *above = widget; above != NULL; above = gtk_widget_get_parent (above))
    if (!gtk_widget_get_can_focus (above))
      return FALSE;
  return gtk_widget_get_mapped (widget) && gtk_widget_get_focusable (widget);
}

static gboolean
check_cb (gpointer user_data)
{
  GtkWidget *widget = *(GtkWidget **) user_data;
  g_autoptr(GString) place = NULL;

  if (widget == NULL || !takes_focus (widget) || is_named (widget))
    return G_SOURCE_REMOVE;
  place = g_string_new (G_OBJECT_TYPE_NAME (widget));
  while ((widget = gtk_widget_get_parent (widget)) != NULL)
    g_string_append_printf (place, " in %s", G_OBJECT_TYPE_NAME (widget));
  g_error ("without a name: %s", place->str);
  return G_SOURCE_REMOVE;
}

static void
forget (gpointer user_data)
{
  g_clear_weak_pointer ((GtkWidget **) user_data);
  g_free (user_data);
}

static gboolean
mapped_cb (GSignalInvocationHint *hint,
           guint                  n_values,
           const GValue          *values,
           gpointer               user_data)
{
  GtkWidget *widget = g_value_get_object (values);

  if (gtk_widget_get_focusable (widget) && !GTK_IS_WINDOW (widget))
    {
      GtkWidget **weak = g_new0 (GtkWidget *, 1);

      g_set_weak_pointer (weak, widget);
      g_idle_add_full (G_PRIORITY_HIGH, check_cb, weak, forget);
    }
  return TRUE;
}

/* From now on a widget that is shown without a name ends the test. */
void
name_watch_begin (void)
{
  g_autoptr(GTypeClass) class = g_type_class_ref (GTK_TYPE_WIDGET);

  g_signal_add_emission_hook (g_signal_lookup ("map", G_TYPE_FROM_CLASS (class)), 0, mapped_cb, NULL, NULL);
}
