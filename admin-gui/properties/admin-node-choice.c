/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-node-choice.h"

/**
 * AdminNodeChoice:
 *
 * The nodes that a group prefers, in their order, or that a resource may run on: all nodes with a mark, those that are chosen first.
 */
struct _AdminNodeChoice
{
  GtkBox parent_instance;

  AdminEditor *editor;     /* (owned) */
  AdminProperty *property; /* (owned) */
  char *shown;             /* (owned) (nullable): the nodes as they were when the lines were made */
};

G_DEFINE_FINAL_TYPE (AdminNodeChoice, admin_node_choice, GTK_TYPE_BOX)

static void
admin_node_choice_finalize (GObject *object)
{
  AdminNodeChoice *self = ADMIN_NODE_CHOICE (object);

  g_clear_object (&self->editor);
  g_clear_object (&self->property);
  g_free (self->shown);
  G_OBJECT_CLASS (admin_node_choice_parent_class)->finalize (object);
}

static void
admin_node_choice_class_init (AdminNodeChoiceClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = admin_node_choice_finalize;
}

static void
admin_node_choice_init (AdminNodeChoice *self)
{
  gtk_orientable_set_orientation (GTK_ORIENTABLE (self), GTK_ORIENTATION_VERTICAL);
}

static gboolean
has_order (AdminNodeChoice *self)
{
  return admin_property_get_field (self->property)->road == ADMIN_ROAD_PREFERRED;
}

/* Those that are chosen; of possible nodes nothing written means all. */
static GPtrArray *
list_chosen (AdminNodeChoice *self,
             char           **nodes)
{
  GPtrArray *chosen = g_ptr_array_new_with_free_func (g_free);
  g_auto(GStrv) written = g_strsplit (admin_property_get_text (self->property), "\n", -1);
  gboolean is_all = !has_order (self) && written[0] == NULL && !admin_property_is_mixed (self->property);

  for (char **name = is_all ? nodes : written; *name != NULL; name++)
    g_ptr_array_add (chosen, g_strdup (*name));
  return chosen;
}

static void
write_chosen (AdminNodeChoice *self,
              GPtrArray       *chosen)
{
  g_auto(GStrv) nodes = admin_editor_list_nodes (self->editor);
  g_autofree char *text = NULL;

  g_ptr_array_add (chosen, NULL);
  text = g_strjoinv ("\n", (char **) chosen->pdata);
  if (!has_order (self) && chosen->len - 1 == g_strv_length (nodes))
    admin_property_set_default (self->property);
  else
    admin_property_set_text (self->property, text);
}

static void
toggled_cb (AdminNodeChoice *self,
            GtkCheckButton  *button)
{
  g_auto(GStrv) nodes = admin_editor_list_nodes (self->editor);
  g_autoptr(GPtrArray) chosen = list_chosen (self, nodes);
  const char *name = gtk_check_button_get_label (button);
  guint index;

  if (g_ptr_array_find_with_equal_func (chosen, name, g_str_equal, &index))
    g_ptr_array_remove_index (chosen, index);
  else
    g_ptr_array_add (chosen, g_strdup (name));
  write_chosen (self, chosen);
}

static void
raised_cb (AdminNodeChoice *self,
           GtkWidget       *button)
{
  g_auto(GStrv) nodes = admin_editor_list_nodes (self->editor);
  g_autoptr(GPtrArray) chosen = list_chosen (self, nodes);
  guint index = GPOINTER_TO_UINT (g_object_get_data (G_OBJECT (button), "index"));
  gpointer above;

  if (index == 0 || index >= chosen->len)
    return;
  above = chosen->pdata[index - 1];
  chosen->pdata[index - 1] = chosen->pdata[index];
  chosen->pdata[index] = above;
  write_chosen (self, chosen);
}

static void
add_line (AdminNodeChoice *self,
          const char      *name,
          gboolean         is_chosen,
          guint            index,
          guint            n_chosen)
{
  GtkWidget *line = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 6), *check = gtk_check_button_new_with_label (name);

  gtk_check_button_set_active (GTK_CHECK_BUTTON (check), is_chosen);
  gtk_widget_set_hexpand (check, TRUE);
  /* one node must be left */
  gtk_widget_set_sensitive (check, has_order (self) || !is_chosen || n_chosen > 1);
  g_signal_connect_object (check, "toggled", G_CALLBACK (toggled_cb), self, G_CONNECT_SWAPPED);
  gtk_box_append (GTK_BOX (line), check);
  if (has_order (self) && is_chosen && index > 0)
    {
      g_autofree char *label = g_strdup_printf (_("Move “%s” Up"), name);
      GtkWidget *button = admin_icon_button_new ("go-up-symbolic", label, NULL);

      gtk_widget_add_css_class (button, "flat");
      g_object_set_data (G_OBJECT (button), "index", GUINT_TO_POINTER (index));
      g_signal_connect_object (button, "clicked", G_CALLBACK (raised_cb), self, G_CONNECT_SWAPPED);
      gtk_box_append (GTK_BOX (line), button);
    }
  gtk_box_append (GTK_BOX (self), line);
}

static void
build_lines (AdminNodeChoice *self)
{
  g_auto(GStrv) nodes = admin_editor_list_nodes (self->editor);
  g_autoptr(GPtrArray) chosen = list_chosen (self, nodes);
  GtkWidget *line;

  while ((line = gtk_widget_get_first_child (GTK_WIDGET (self))) != NULL)
    gtk_box_remove (GTK_BOX (self), line);
  for (guint i = 0; i < chosen->len; i++)
    add_line (self, chosen->pdata[i], TRUE, i, chosen->len);
  for (guint i = 0; nodes[i] != NULL; i++)
    if (!g_ptr_array_find_with_equal_func (chosen, nodes[i], g_str_equal, NULL))
      add_line (self, nodes[i], FALSE, i, chosen->len);
}

/* Later, not amid the click of a button that goes away by it. */
static gboolean
show_cb (gpointer user_data)
{
  AdminNodeChoice *self = user_data;
  g_auto(GStrv) nodes = admin_editor_list_nodes (self->editor);
  g_autofree char *all = g_strjoinv ("\n", nodes), *now = g_strconcat (admin_property_get_text (self->property), "\n\n", all, NULL);

  if (g_strcmp0 (self->shown, now) == 0)
    return G_SOURCE_REMOVE;
  g_free (self->shown);
  self->shown = g_steal_pointer (&now);
  build_lines (self);
  return G_SOURCE_REMOVE;
}

static void
changed_cb (AdminNodeChoice *self)
{
  g_idle_add_full (G_PRIORITY_HIGH_IDLE, show_cb, g_object_ref (self), g_object_unref);
}

/**
 * admin_node_choice_new:
 * @editor: the editor
 * @property: one of its properties, whose value is nodes
 *
 * Returns: (transfer floating): the nodes to choose from
 */
GtkWidget *
admin_node_choice_new (AdminEditor   *editor,
                       AdminProperty *property)
{
  AdminNodeChoice *self = g_object_new (ADMIN_TYPE_NODE_CHOICE, NULL);

  self->editor = g_object_ref (editor);
  self->property = g_object_ref (property);
  show_cb (self);
  g_signal_connect_object (property, "changed", G_CALLBACK (changed_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (editor, "changed", G_CALLBACK (changed_cb), self, G_CONNECT_SWAPPED);
  return GTK_WIDGET (self);
}
