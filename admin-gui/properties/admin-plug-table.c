/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-field-text.h"
#include "admin-plug-table.h"

/**
 * AdminPlugTable:
 *
 * Edits the property Plugs of a fence device, with a row for each node. The signal `changed` is emitted when a plug or
 * the selection of nodes changes.
 */
struct _AdminPlugTable
{
  GtkGrid parent_instance;

  AdminProperty *property;
  AdminPlugTableMode mode;
  GArray *rows; /* Row */
  gboolean is_updating;
  GtkLabel *heading;
};

typedef struct
{
  char *node;
  GtkCheckButton *check; /* NULL with ADMIN_PLUG_TABLE_PLUGS */
  GtkEditable *entry;
} Row;

G_DEFINE_FINAL_TYPE (AdminPlugTable, admin_plug_table, GTK_TYPE_GRID)

static guint changed_signal;

static Row *
get_row (AdminPlugTable *self, guint index)
{
  return &g_array_index (self->rows, Row, index);
}

static gboolean
is_selected (const Row *row)
{
  return row->check == NULL || gtk_check_button_get_active (row->check);
}

static char *
dup_plug (const Row *row)
{
  return g_strstrip (g_strdup (gtk_editable_get_text (row->entry)));
}

static void
edited_cb (AdminPlugTable *self)
{
  g_autoptr (GVariant) plugs = NULL;
  g_autofree char *text = NULL;
  GVariantBuilder builder;

  if (self->is_updating)
    return;
  g_variant_builder_init (&builder, G_VARIANT_TYPE ("a{ss}"));
  for (guint i = 0; i < self->rows->len; i++)
    {
      const Row *row = get_row (self, i);
      g_autofree char *plug = dup_plug (row);

      gtk_widget_set_sensitive (GTK_WIDGET (row->entry), is_selected (row));
      if (*plug != '\0' && is_selected (row))
        g_variant_builder_add (&builder, "{ss}", row->node, plug);
    }
  plugs = g_variant_ref_sink (g_variant_builder_end (&builder));
  text = g_variant_print (plugs, FALSE);
  self->is_updating = TRUE;
  admin_property_set_text (self->property, text);
  self->is_updating = FALSE;
  g_signal_emit (self, changed_signal, 0);
}

static void
add_row (AdminPlugTable *self, const char *node)
{
  gboolean has_addresses = self->mode == ADMIN_PLUG_TABLE_ADDRESSES;
  g_autofree char *name = g_strdup_printf (has_addresses ? _ ("Controller address of %s") : _ ("Plug of %s"), node);
  GtkWidget *title =
    g_object_new (GTK_TYPE_LABEL, "label", node, "xalign", 0.0, "ellipsize", PANGO_ELLIPSIZE_MIDDLE, NULL);
  Row row = { .node = g_strdup (node) };

  row.entry = g_object_new (GTK_TYPE_ENTRY, "placeholder-text", has_addresses ? _ ("required") : node,
                            "activates-default", TRUE, "width-chars", 8, NULL);
  if (self->mode != ADMIN_PLUG_TABLE_PLUGS)
    {
      row.check = g_object_new (GTK_TYPE_CHECK_BUTTON, "active", TRUE, "child", title, NULL);
      title = GTK_WIDGET (row.check);
      admin_accessible_set_name (title, node);
      g_signal_connect_object (row.check, "toggled", G_CALLBACK (edited_cb), self, G_CONNECT_SWAPPED);
    }
  admin_accessible_set_name (GTK_WIDGET (row.entry), name);
  g_signal_connect_object (row.entry, "changed", G_CALLBACK (edited_cb), self, G_CONNECT_SWAPPED);
  g_array_append_val (self->rows, row);
  gtk_grid_attach (GTK_GRID (self), title, 0, (int) self->rows->len, 1, 1);
  gtk_grid_attach (GTK_GRID (self), GTK_WIDGET (row.entry), 1, (int) self->rows->len, 1, 1);
}

static gboolean
has_row (AdminPlugTable *self, const char *node)
{
  for (guint i = 0; i < self->rows->len; i++)
    if (g_str_equal (get_row (self, i)->node, node))
      return TRUE;
  return FALSE;
}

/* A key that names no node gets a row too, so that it can be removed. */
static void
show_property (AdminPlugTable *self)
{
  g_autoptr (GVariant) plugs = NULL;
  g_autofree char *problem = NULL;

  if (self->is_updating)
    return;
  admin_field_parse (admin_property_get_field (self->property), admin_property_get_text (self->property), &plugs,
                     &problem);
  self->is_updating = TRUE;
  for (gsize i = 0; plugs != NULL && i < g_variant_n_children (plugs); i++)
    {
      const char *node;

      g_variant_get_child (plugs, i, "{&s&s}", &node, NULL);
      if (!has_row (self, node))
        add_row (self, node);
    }
  for (guint i = 0; i < self->rows->len; i++)
    {
      const Row *row = get_row (self, i);
      g_autofree char *shown = dup_plug (row);
      const char *plug = "";

      if (plugs != NULL)
        g_variant_lookup (plugs, row->node, "&s", &plug);
      if (is_selected (row) && !g_str_equal (shown, plug))
        gtk_editable_set_text (row->entry, plug);
    }
  self->is_updating = FALSE;
}

static void
admin_plug_table_finalize (GObject *object)
{
  AdminPlugTable *self = ADMIN_PLUG_TABLE (object);

  for (guint i = 0; i < self->rows->len; i++)
    g_free (get_row (self, i)->node);
  g_array_unref (self->rows);
  g_clear_object (&self->property);
  G_OBJECT_CLASS (admin_plug_table_parent_class)->finalize (object);
}

static void
admin_plug_table_class_init (AdminPlugTableClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->finalize = admin_plug_table_finalize;
  changed_signal =
    g_signal_new ("changed", ADMIN_TYPE_PLUG_TABLE, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
  gtk_widget_class_set_template_from_resource (widget_class,
                                               "/org/cluster/Administrator/properties/admin-plug-table.ui");
  gtk_widget_class_bind_template_child (widget_class, AdminPlugTable, heading);
}

static void
admin_plug_table_init (AdminPlugTable *self)
{
  self->rows = g_array_new (FALSE, FALSE, sizeof (Row));
  gtk_widget_init_template (GTK_WIDGET (self));
}

GtkWidget *
admin_plug_table_new (AdminEditor *editor, AdminProperty *property, AdminPlugTableMode mode)
{
  AdminPlugTable *self = g_object_new (ADMIN_TYPE_PLUG_TABLE, NULL);
  g_auto (GStrv) nodes = admin_editor_list_nodes (editor);

  self->property = g_object_ref (property);
  self->mode = mode;
  if (mode == ADMIN_PLUG_TABLE_ADDRESSES)
    gtk_label_set_text (self->heading, _ ("Address of Its Management Controller"));
  for (guint i = 0; nodes[i] != NULL; i++)
    add_row (self, nodes[i]);
  show_property (self);
  g_signal_connect_object (property, "changed", G_CALLBACK (show_property), self, G_CONNECT_SWAPPED);
  return GTK_WIDGET (self);
}

/* Returns: (transfer full): the names of the selected nodes, without the locked ones */
char **
admin_plug_table_list_nodes (AdminPlugTable *self)
{
  g_autoptr (GStrvBuilder) nodes = g_strv_builder_new ();

  for (guint i = 0; i < self->rows->len; i++)
    if (is_selected (get_row (self, i)) && gtk_editable_get_editable (get_row (self, i)->entry))
      g_strv_builder_add (nodes, get_row (self, i)->node);
  return g_strv_builder_end (nodes);
}

void
admin_plug_table_set_nodes (AdminPlugTable *self, const char *const *nodes)
{
  for (guint i = 0; self->mode != ADMIN_PLUG_TABLE_PLUGS && i < self->rows->len; i++)
    gtk_check_button_set_active (get_row (self, i)->check, g_strv_contains (nodes, get_row (self, i)->node));
}

/* Prevents changes to the rows of @nodes. */
void
admin_plug_table_lock_nodes (AdminPlugTable *self, const char *const *nodes)
{
  for (guint i = 0; i < self->rows->len; i++)
    if (g_strv_contains (nodes, get_row (self, i)->node))
      {
        gtk_widget_set_sensitive (GTK_WIDGET (get_row (self, i)->check), FALSE);
        gtk_editable_set_editable (get_row (self, i)->entry, FALSE);
      }
}

/* Returns: (transfer full) (nullable): why the device could not fence the selected nodes */
char *
admin_plug_table_find_problem (AdminPlugTable *self)
{
  g_autoptr (GHashTable) users = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  for (guint i = 0; i < self->rows->len; i++)
    {
      const Row *row = get_row (self, i);
      g_autofree char *plug = dup_plug (row);
      const char *used = *plug != '\0' ? plug : row->node, *other = g_hash_table_lookup (users, used);

      if (!is_selected (row))
        continue;
      if (*plug == '\0' && self->mode == ADMIN_PLUG_TABLE_ADDRESSES)
        return g_strdup_printf (_ ("Enter the controller address of %s, or deselect that node."), row->node);
      if (other != NULL)
        return g_strdup_printf (_ ("%s and %s both use “%s”. Fencing one would power off the other."), other, row->node,
                                used);
      g_hash_table_insert (users, g_strdup (used), row->node);
    }
  return g_hash_table_size (users) == 0 ? g_strdup (_ ("Select at least one node.")) : NULL;
}
