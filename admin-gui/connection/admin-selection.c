/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-selection.h"

/**
 * AdminSelection:
 *
 * What an action acts on: the rows that are selected on the page; when none is, what the page is about. Each change is told as an items-changed, and so
 * one signal is all that whoever acts needs to follow.
 */
struct _AdminSelection
{
  GObject parent_instance;

  GListModel *rows;         /* (owned) (nullable) (element-type ClusterObject) */
  ClusterObject *subject;   /* (owned) (nullable) */
  guint n_items;            /* as told last */
};

static void list_model_init (GListModelInterface *iface);

G_DEFINE_FINAL_TYPE_WITH_CODE (AdminSelection, admin_selection, G_TYPE_OBJECT,
                               G_IMPLEMENT_INTERFACE (G_TYPE_LIST_MODEL, list_model_init))

static guint
count_rows (AdminSelection *self)
{
  return self->rows != NULL ? g_list_model_get_n_items (self->rows) : 0;
}

static GType
get_item_type (GListModel *model)
{
  return CLUSTER_TYPE_OBJECT;
}

static guint
get_n_items (GListModel *model)
{
  return ADMIN_SELECTION (model)->n_items;
}

static gpointer
get_item (GListModel *model,
          guint       position)
{
  AdminSelection *self = ADMIN_SELECTION (model);

  if (position >= self->n_items)
    return NULL;
  if (count_rows (self) > 0)
    return g_list_model_get_item (self->rows, position);
  return self->subject != NULL ? g_object_ref (self->subject) : NULL;
}

static void
list_model_init (GListModelInterface *iface)
{
  iface->get_item_type = get_item_type;
  iface->get_n_items = get_n_items;
  iface->get_item = get_item;
}

static void
tell (AdminSelection *self)
{
  guint n_before = self->n_items, n_rows = count_rows (self);

  self->n_items = n_rows > 0 ? n_rows : self->subject != NULL;
  if (n_before + self->n_items > 0)
    g_list_model_items_changed (G_LIST_MODEL (self), 0, n_before, self->n_items);
}

static void
forget (AdminSelection *self)
{
  if (self->rows != NULL)
    g_signal_handlers_disconnect_by_func (self->rows, tell, self);
  g_clear_object (&self->rows);
  g_clear_object (&self->subject);
}

static void
admin_selection_dispose (GObject *object)
{
  forget (ADMIN_SELECTION (object));
  G_OBJECT_CLASS (admin_selection_parent_class)->dispose (object);
}

static void
admin_selection_class_init (AdminSelectionClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = admin_selection_dispose;
}

static void
admin_selection_init (AdminSelection *self)
{
}

/**
 * admin_selection_new:
 *
 * Returns: (transfer full): an empty selection
 */
AdminSelection *
admin_selection_new (void)
{
  return g_object_new (ADMIN_TYPE_SELECTION, NULL);
}

/**
 * admin_selection_set:
 * @self: a selection
 * @rows: (nullable): the selected rows, live
 * @subject: (nullable): what is meant when no row is selected
 *
 * Follows another page.
 */
void
admin_selection_set (AdminSelection *self,
                     GListModel     *rows,
                     ClusterObject  *subject)
{
  g_autoptr(GListModel) kept_rows = rows != NULL ? g_object_ref (rows) : NULL;
  g_autoptr(ClusterObject) kept_subject = subject != NULL ? g_object_ref (subject) : NULL;

  forget (self);
  self->rows = g_steal_pointer (&kept_rows);
  self->subject = g_steal_pointer (&kept_subject);
  if (self->rows != NULL)
    g_signal_connect_swapped (self->rows, "items-changed", G_CALLBACK (tell), self);
  tell (self);
}
