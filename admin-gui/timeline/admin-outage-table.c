/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-outage-table.h"

/* Shows rows of admin-outage-report.c in a column view, whose columns come from a builder file. */

#define NAME_CHARS 30
#define TEXT_CHARS 12

static const char *const *
get_cells (gpointer item)
{
  return g_object_get_data (item, "cells");
}

static GListStore *
get_store (GtkColumnView *view)
{
  return G_LIST_STORE (gtk_single_selection_get_model (GTK_SINGLE_SELECTION (gtk_column_view_get_model (view))));
}

/* The columns that expand hold sentences, which wrap. */
static void
setup_cb (GtkListItemFactory *factory, GtkListItem *item, GtkColumnViewColumn *column)
{
  GtkWidget *label = g_object_new (GTK_TYPE_LABEL, "xalign", 0.0, "margin-end", 9, NULL);

  if (gtk_column_view_column_get_expand (column))
    g_object_set (label, "wrap", TRUE, "wrap-mode", PANGO_WRAP_WORD_CHAR, "width-chars", TEXT_CHARS, "max-width-chars",
                  TEXT_CHARS, NULL);
  else
    g_object_set (label, "ellipsize", PANGO_ELLIPSIZE_MIDDLE, "max-width-chars", NAME_CHARS, NULL);
  gtk_list_item_set_child (item, label);
}

static void
bind_cb (GtkListItemFactory *factory, GtkListItem *item, gpointer index)
{
  const char *const *cells = get_cells (gtk_list_item_get_item (item)), *cell = cells[GPOINTER_TO_UINT (index)];
  GtkWidget *label = gtk_list_item_get_child (item);
  g_autofree char *spoken = g_strjoinv (", ", (char **) cells + 1);

  gtk_label_set_text (GTK_LABEL (label), *cell != '\0' ? cell : "—");
  admin_accessible_set_row_name (label, spoken);
  admin_accessible_set_cell_name (label, gtk_label_get_text (GTK_LABEL (label)));
}

void
admin_outage_table_set_up (GtkColumnView *view)
{
  GListModel *columns = gtk_column_view_get_columns (view);
  g_autoptr (GtkSingleSelection) selection = gtk_single_selection_new (G_LIST_MODEL (g_list_store_new (G_TYPE_OBJECT)));

  for (guint i = 0; i < g_list_model_get_n_items (columns); i++)
    {
      g_autoptr (GtkColumnViewColumn) column = g_list_model_get_item (columns, i);
      g_autoptr (GtkListItemFactory) factory = gtk_signal_list_item_factory_new ();

      g_signal_connect (factory, "setup", G_CALLBACK (setup_cb), column);
      g_signal_connect (factory, "bind", G_CALLBACK (bind_cb), GUINT_TO_POINTER (i + 1));
      gtk_column_view_column_set_factory (column, factory);
    }
  admin_accessible_set_name (gtk_widget_get_first_child (GTK_WIDGET (view)), _ ("Columns"));
  gtk_single_selection_set_autoselect (selection, FALSE);
  gtk_column_view_set_model (view, GTK_SELECTION_MODEL (selection));
}

static gboolean
shows (GListStore *store, guint position, const char *const *row)
{
  g_autoptr (GObject) item = g_list_model_get_item (G_LIST_MODEL (store), position);

  return g_strv_equal (get_cells (item), row);
}

/* @rows is nullable. Equal rows at both ends stay, and with them the focus and the scroll position. */
void
admin_outage_table_set_rows (GtkColumnView *view, GPtrArray *rows)
{
  GListStore *store = get_store (view);
  guint first = 0, old_end = g_list_model_get_n_items (G_LIST_MODEL (store)), end = rows != NULL ? rows->len : 0;
  g_autoptr (GPtrArray) items = g_ptr_array_new_with_free_func (g_object_unref);

  while (first < MIN (old_end, end) && shows (store, first, rows->pdata[first]))
    first++;
  for (; first < MIN (old_end, end) && shows (store, old_end - 1, rows->pdata[end - 1]); end--)
    old_end--;
  for (guint i = first; i < end; i++)
    {
      GObject *item = g_object_new (G_TYPE_OBJECT, NULL);

      g_object_set_data_full (item, "cells", g_strdupv (rows->pdata[i]), (GDestroyNotify) g_strfreev);
      g_ptr_array_add (items, item);
    }
  if (first < MAX (old_end, end))
    g_list_store_splice (store, first, old_end - first, items->pdata, items->len);
}

/* Returns the path of the group in that row. */
const char *
admin_outage_table_get_path (GtkColumnView *view, guint position)
{
  g_autoptr (GObject) item = g_list_model_get_item (G_LIST_MODEL (get_store (view)), position);

  return get_cells (item)[0];
}
