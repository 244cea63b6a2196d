/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-undo.h"

/**
 * AdminUndo:
 *
 * Changes of the configuration of one cluster that can be taken back, and made again, one after the other: whichever window they were made in.
 */
struct _AdminUndo
{
  GObject parent_instance;

  GPtrArray *undo;   /* (owned) (element-type AdminRequest): what takes back, the last one last */
  GPtrArray *redo;   /* (owned) (element-type AdminRequest) */
};

static guint changed_signal;

G_DEFINE_FINAL_TYPE (AdminUndo, admin_undo, G_TYPE_OBJECT)

static void
admin_undo_finalize (GObject *object)
{
  AdminUndo *self = ADMIN_UNDO (object);

  g_ptr_array_unref (self->undo);
  g_ptr_array_unref (self->redo);
  G_OBJECT_CLASS (admin_undo_parent_class)->finalize (object);
}

static void
admin_undo_class_init (AdminUndoClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = admin_undo_finalize;
  changed_signal = g_signal_new ("changed", ADMIN_TYPE_UNDO, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
}

static void
admin_undo_init (AdminUndo *self)
{
  self->undo = g_ptr_array_new_with_free_func (g_object_unref);
  self->redo = g_ptr_array_new_with_free_func (g_object_unref);
}

/**
 * admin_undo_of:
 * @connection: a cluster
 *
 * Returns: (transfer none): what can be taken back there
 */
AdminUndo *
admin_undo_of (AdminConnection *connection)
{
  AdminUndo *self = g_object_get_data (G_OBJECT (connection), "admin-undo");

  if (self == NULL)
    {
      self = g_object_new (ADMIN_TYPE_UNDO, NULL);
      g_object_set_data_full (G_OBJECT (connection), "admin-undo", self, g_object_unref);
    }
  return self;
}

/**
 * admin_undo_get:
 * @self: what can be taken back
 * @action: an action
 *
 * Returns: (transfer none) (nullable) (element-type AdminRequest): what it would do, the next one last; %NULL: it is neither undo nor redo
 */
GPtrArray *
admin_undo_get (AdminUndo         *self,
                const AdminAction *action)
{
  return g_str_equal (action->name, "undo") ? self->undo : g_str_equal (action->name, "redo") ? self->redo : NULL;
}

/* The menu shows the name of the change. */
static void
push (GPtrArray    *stack,
      AdminRequest *request)
{
  g_ptr_array_add (stack, g_object_ref (request));
  admin_request_read_history_async (request, NULL, NULL);
}

/**
 * admin_undo_add:
 * @self: what can be taken back
 * @inverse: what takes a new change back
 *
 * A change that is new ends what could be made again.
 */
void
admin_undo_add (AdminUndo    *self,
                AdminRequest *inverse)
{
  g_ptr_array_set_size (self->redo, 0);
  push (self->undo, inverse);
  g_signal_emit (self, changed_signal, 0);
}

/**
 * admin_undo_note:
 * @self: what can be taken back
 * @request: what was done
 * @inverse: (nullable): what takes it back
 */
void
admin_undo_note (AdminUndo    *self,
                 AdminRequest *request,
                 AdminRequest *inverse)
{
  GPtrArray *done = admin_undo_get (self, admin_request_get_action (request));
  GPtrArray *back = inverse != NULL ? admin_undo_get (self, admin_request_get_action (inverse)) : NULL;

  if (done == NULL && back != NULL)
    admin_undo_add (self, inverse);
  if (done == NULL || !g_ptr_array_remove (done, request))
    return;
  if (back != NULL)
    push (back, inverse);
  g_signal_emit (self, changed_signal, 0);
}
