/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <adwaita.h>

#include "admin-accessible.h"
#include "admin-clauses.h"
#include "admin-dependency-list.h"
#include "admin-dependency-picker.h"
#include "cluster-expression.h"

/* A larger group is edited as an expression. */
#define MAX_CHECKS 30

/**
 * AdminDependencyPicker:
 *
 * Edits the dependencies of a resource with a check box for each other resource of its group. It needs either all of
 * the selected ones or any one. For other expressions it shows an #AdminDependencyList instead.
 */
struct _AdminDependencyPicker
{
  GtkBox parent_instance;

  AdminEditor *editor;
  AdminProperty *property;
  char **providers; /* one for each child of checks */
  gboolean is_updating;

  GtkWidget *empty;
  GtkWidget *checks;
  GtkCheckButton *any;
  GtkWidget *expression;
  GtkWidget *edit;
};

G_DEFINE_FINAL_TYPE (AdminDependencyPicker, admin_dependency_picker, GTK_TYPE_BOX)

/* Returns: whether the expression consists only of providers and one kind of operator */
static gboolean
parse (AdminDependencyPicker *self, GPtrArray *names, gboolean *is_any)
{
  g_auto (GStrv) clauses = admin_clauses_split (admin_property_get_text (self->property));
  /* A single clause comes without its parentheses. */
  const char *at = g_strv_length (clauses) == 1 ? clauses[0] : admin_property_get_text (self->property);
  g_autoptr (GString) name = g_string_new (NULL);
  ClusterToken token = cluster_expression_scan (&at, name), sign = CLUSTER_TOKEN_END;

  while (token == CLUSTER_TOKEN_NAME && g_strv_contains ((const char *const *) self->providers, name->str))
    {
      g_ptr_array_add (names, g_strdup (name->str));
      token = cluster_expression_scan (&at, name);
      if (token == CLUSTER_TOKEN_END)
        return TRUE;
      if ((token != CLUSTER_TOKEN_AND && token != CLUSTER_TOKEN_OR) || (sign != CLUSTER_TOKEN_END && token != sign))
        return FALSE;
      sign = token;
      *is_any = sign == CLUSTER_TOKEN_OR;
      token = cluster_expression_scan (&at, name);
    }
  return token == CLUSTER_TOKEN_END && names->len == 0;
}

/* Once the expression is shown it stays, so that it does not vanish while the user types. */
static void
edit_cb (AdminDependencyPicker *self)
{
  gtk_widget_set_visible (self->expression, TRUE);
  gtk_widget_set_visible (self->empty, FALSE);
  gtk_widget_set_visible (self->checks, FALSE);
  gtk_widget_set_visible (GTK_WIDGET (self->any), FALSE);
  gtk_widget_set_visible (self->edit, FALSE);
}

static void
toggled_cb (AdminDependencyPicker *self)
{
  g_autoptr (GString) text = g_string_new (NULL);
  GtkWidget *check = gtk_widget_get_first_child (self->checks);

  if (self->is_updating)
    return;
  for (guint i = 0; check != NULL; i++, check = gtk_widget_get_next_sibling (check))
    if (gtk_check_button_get_active (GTK_CHECK_BUTTON (check)))
      {
        g_autofree char *name = cluster_expression_quote (self->providers[i]);

        g_string_append_printf (text, "%s%s",
                                text->len == 0                            ? ""
                                : gtk_check_button_get_active (self->any) ? " | "
                                                                          : " & ",
                                name);
      }
  admin_property_set_text (self->property, text->str);
}

static void
list_providers (AdminDependencyPicker *self)
{
  g_auto (GStrv) providers = admin_editor_list_providers (self->editor);
  GtkWidget *check;

  if (self->providers != NULL && g_strv_equal ((const char *const *) providers, (const char *const *) self->providers))
    return;
  g_strfreev (self->providers);
  self->providers = g_steal_pointer (&providers);
  while ((check = gtk_widget_get_first_child (self->checks)) != NULL)
    gtk_box_remove (GTK_BOX (self->checks), check);
  for (guint i = 0; self->providers[i] != NULL && i < MAX_CHECKS; i++)
    {
      GtkWidget *label = g_object_new (GTK_TYPE_LABEL, "label", self->providers[i], "xalign", 0.0, "ellipsize",
                                       PANGO_ELLIPSIZE_MIDDLE, NULL);

      check = g_object_new (GTK_TYPE_CHECK_BUTTON, "child", label, NULL);
      admin_accessible_set_name (check, self->providers[i]);
      g_signal_connect_object (check, "toggled", G_CALLBACK (toggled_cb), self, G_CONNECT_SWAPPED);
      gtk_box_append (GTK_BOX (self->checks), check);
    }
}

static void
update (AdminDependencyPicker *self)
{
  g_autoptr (GPtrArray) names = g_ptr_array_new_with_free_func (g_free);
  gboolean is_any = FALSE;
  GtkWidget *check;

  if (gtk_widget_get_visible (self->expression))
    return;
  list_providers (self);
  if (g_strv_length (self->providers) > MAX_CHECKS || !parse (self, names, &is_any))
    {
      edit_cb (self);
      return;
    }
  self->is_updating = TRUE;
  check = gtk_widget_get_first_child (self->checks);
  for (guint i = 0; check != NULL; i++, check = gtk_widget_get_next_sibling (check))
    gtk_check_button_set_active (GTK_CHECK_BUTTON (check),
                                 g_ptr_array_find_with_equal_func (names, self->providers[i], g_str_equal, NULL));
  gtk_check_button_set_active (self->any, is_any);
  self->is_updating = FALSE;
  gtk_widget_set_visible (self->empty, self->providers[0] == NULL);
  gtk_widget_set_visible (GTK_WIDGET (self->any), names->len > 1);
  gtk_widget_set_visible (self->edit, g_strv_length (self->providers) > 2);
}

static void
admin_dependency_picker_finalize (GObject *object)
{
  AdminDependencyPicker *self = ADMIN_DEPENDENCY_PICKER (object);

  g_clear_object (&self->editor);
  g_clear_object (&self->property);
  g_strfreev (self->providers);
  G_OBJECT_CLASS (admin_dependency_picker_parent_class)->finalize (object);
}

static void
admin_dependency_picker_class_init (AdminDependencyPickerClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->finalize = admin_dependency_picker_finalize;
  gtk_widget_class_set_template_from_resource (widget_class,
                                               "/org/cluster/Administrator/properties/admin-dependency-picker.ui");
  gtk_widget_class_bind_template_child (widget_class, AdminDependencyPicker, empty);
  gtk_widget_class_bind_template_child (widget_class, AdminDependencyPicker, checks);
  gtk_widget_class_bind_template_child (widget_class, AdminDependencyPicker, any);
  gtk_widget_class_bind_template_child (widget_class, AdminDependencyPicker, expression);
  gtk_widget_class_bind_template_child (widget_class, AdminDependencyPicker, edit);
  gtk_widget_class_bind_template_callback (widget_class, toggled_cb);
  gtk_widget_class_bind_template_callback (widget_class, edit_cb);
}

static void
admin_dependency_picker_init (AdminDependencyPicker *self)
{
  gtk_widget_init_template (GTK_WIDGET (self));
  gtk_widget_set_visible (self->expression, FALSE);
}

GtkWidget *
admin_dependency_picker_new (AdminEditor *editor, AdminProperty *property)
{
  AdminDependencyPicker *self = g_object_new (ADMIN_TYPE_DEPENDENCY_PICKER, NULL);

  self->editor = g_object_ref (editor);
  self->property = g_object_ref (property);
  adw_bin_set_child (ADW_BIN (self->expression), admin_dependency_list_new (editor, property));
  update (self);
  g_signal_connect_object (editor, "changed", G_CALLBACK (update), self, G_CONNECT_SWAPPED);
  return GTK_WIDGET (self);
}
