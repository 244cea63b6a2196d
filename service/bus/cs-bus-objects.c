/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-bus-object.h"
#include "cs-bus-objects.h"

/* Objects told of in one turn of the loop, so that a thousand changes at once do not hold up everything else. */
#define OBJECTS_A_TURN 128
/* On an overloaded machine a turn ends earlier, because heartbeats wait behind it. */
#define TURN_US (10 * G_TIME_SPAN_MILLISECOND)

/**
 * CsBusObjects:
 *
 * What the bus has been told: the rendered properties of every object. Changes are collected and told once a turn of the main loop,
 * only what differs. An answer is put behind all changes before it, and so reaches the client after their signals.
 */
struct _CsBusObjects
{
  GObject parent_instance;

  CsBusSignals *signals;
  CsBusRender render;
  gpointer user_data;

  GHashTable *objects[CS_N_OBJECT_KINDS]; /* id → CsBusObject */
  CsBusTable *blanks[CS_N_OBJECT_KINDS];  /* the objects' tables are its siblings */
  GQueue queue;                           /* Item */
  CsBusPace pace;                         /* of @queue */
  GQueue ahead;                           /* Item: nodes, the quorum and important groups, which no rush holds up */
  gint64 ahead_us;                        /* when they are due */
  GSource *source;
};

G_DEFINE_FINAL_TYPE (CsBusObjects, cs_bus_objects, G_TYPE_OBJECT)

/* An object to tell about, or something to do when all before it has been told. */
typedef struct
{
  CsBusObject *object;
  GSourceFunc function;
  gpointer user_data;
} Item;

static void
tell (CsBusObjects *self,
      CsBusObject  *object)
{
  if (self->render (object->values, object->kind, object->id, self->user_data))
    cs_bus_object_tell (object, self->signals);
}

static GQueue *
get_queue (CsBusObjects *self,
           CsBusObject  *object)
{
  return object != NULL && object->is_ahead ? &self->ahead : &self->queue;
}

static gboolean
is_all_told (CsBusObjects *self)
{
  return self->ahead.length == 0 && self->queue.length == 0;
}

/* The source is left alone when it would come too early: each change of it wakes the loop. */
static void
arrange_turn (CsBusObjects *self)
{
  gint64 due_us = MIN (cs_bus_pace_get_due (&self->pace), self->ahead.length > 0 ? self->ahead_us : G_MAXINT64);
  gint64 ready_us = g_source_get_ready_time (self->source);

  if (due_us < (ready_us < 0 ? G_MAXINT64 : ready_us))
    g_source_set_ready_time (self->source, due_us);
}

static void
run_first (CsBusObjects *self)
{
  g_autofree Item *item = g_queue_pop_head (self->ahead.length > 0 ? &self->ahead : &self->queue);

  if (item->object != NULL)
    {
      item->object->link = NULL;
      tell (self, item->object);
    }
  else
    item->function (item->user_data);
}

static void
take_turn (CsBusObjects *objects,
           gboolean      is_due)
{
  /* What runs here may let go of the bus. */
  g_autoptr(CsBusObjects) self = g_object_ref (objects);
  gint64 began_us = g_get_monotonic_time ();

  while (self->ahead.length > 0)
    run_first (self);
  for (guint i = 0; is_due && i < OBJECTS_A_TURN && !is_all_told (self); i++)
    {
      run_first (self);
      is_due = g_get_monotonic_time () - began_us < TURN_US;
    }
  if (is_all_told (self))
    cs_bus_pace_told (&self->pace);
  g_source_set_ready_time (self->source, -1);
  arrange_turn (self);
}

static gboolean
turn_cb (gpointer user_data)
{
  CsBusObjects *self = user_data;

  take_turn (self, cs_bus_pace_get_due (&self->pace) <= g_get_monotonic_time ());
  return G_SOURCE_CONTINUE;
}

static gboolean
dispatch (GSource     *source,
          GSourceFunc  callback,
          gpointer     user_data)
{
  return callback (user_data);
}

static GList *
put (CsBusObjects *self,
     CsBusObject  *object,
     GSourceFunc   function,
     gpointer      user_data)
{
  GQueue *queue = get_queue (self, object);
  Item *item = g_new0 (Item, 1);

  *item = (Item) { object, function, user_data };
  if (self->ahead.length == 0)
    self->ahead_us = g_get_monotonic_time () + CS_BUS_GATHER_US;
  g_queue_push_tail (queue, item);
  cs_bus_objects_hurry (self, CS_BUS_GATHERED);
  return g_queue_peek_tail_link (queue);
}

static CsBusObject *
ensure (CsBusObjects *self,
        CsObjectKind  kind,
        const char   *id)
{
  CsBusObject *object = g_hash_table_lookup (self->objects[kind], id);

  if (object == NULL)
    {
      object = cs_bus_object_new (kind, id, self->blanks[kind]);
      g_hash_table_insert (self->objects[kind], object->id, object);
    }
  return object;
}

static void
take_out (CsBusObjects *self,
          CsBusObject  *object)
{
  if (object->link == NULL)
    return;
  g_free (object->link->data);
  g_queue_delete_link (get_queue (self, object), object->link);
  object->link = NULL;
}

static void
cs_bus_objects_dispose (GObject *object)
{
  CsBusObjects *self = CS_BUS_OBJECTS (object);

  cs_bus_objects_flush (self);
  if (self->source != NULL)
    g_source_destroy (self->source);
  g_clear_pointer (&self->source, g_source_unref);
  G_OBJECT_CLASS (cs_bus_objects_parent_class)->dispose (object);
}

static void
cs_bus_objects_finalize (GObject *object)
{
  CsBusObjects *self = CS_BUS_OBJECTS (object);

  for (guint i = 0; i < CS_N_OBJECT_KINDS; i++)
    {
      g_hash_table_unref (self->objects[i]);
      cs_bus_table_free (self->blanks[i]);
    }
  G_OBJECT_CLASS (cs_bus_objects_parent_class)->finalize (object);
}

static void
cs_bus_objects_class_init (CsBusObjectsClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = cs_bus_objects_dispose;
  G_OBJECT_CLASS (klass)->finalize = cs_bus_objects_finalize;
}

static void
cs_bus_objects_init (CsBusObjects *self)
{
  static GSourceFuncs source_funcs = { .dispatch = dispatch };

  for (guint i = 0; i < CS_N_OBJECT_KINDS; i++)
    {
      self->objects[i] = g_hash_table_new_full (g_str_hash, g_str_equal, NULL, (GDestroyNotify) cs_bus_object_free);
      self->blanks[i] = cs_bus_table_new ();
    }
  self->source = g_source_new (&source_funcs, sizeof (GSource));
  g_source_set_callback (self->source, turn_cb, self, NULL);
  g_source_set_static_name (self->source, "CsBusObjects turn");
  g_source_attach (self->source, g_main_context_get_thread_default ());
}

/**
 * cs_bus_objects_new:
 * @signals: sends the signals; must outlive the list
 * @render: gives an object's properties
 * @user_data: for @render
 *
 * Returns: (transfer full): the list, empty; it works in the main context that is the thread's default when it changes
 */
CsBusObjects *
cs_bus_objects_new (CsBusSignals    *signals,
                    CsBusRender      render,
                    gpointer         user_data)
{
  CsBusObjects *self = g_object_new (CS_TYPE_BUS_OBJECTS, NULL);

  self->signals = signals;
  self->render = render;
  self->user_data = user_data;
  return self;
}

/**
 * cs_bus_objects_change:
 * @self: the list
 * @kind: kind of an object that was added or changed
 * @id: its id
 *
 * Tells InterfacesAdded or PropertiesChanged as #CsBusPace says, once however often this is called before.
 */
void
cs_bus_objects_change (CsBusObjects *self,
                       CsObjectKind  kind,
                       const char   *id)
{
  CsBusObject *object = ensure (self, kind, id);

  if (kind == CS_OBJECT_RESOURCE)
    cs_bus_pace_note_resource (&self->pace, object->link != NULL, g_get_monotonic_time ());
  /* Who hears that a job has ended looks at what it was about. One that nobody knows yet stays before the answer that names it. */
  if (kind == CS_OBJECT_JOB && object->is_told)
    take_out (self, object);
  if (object->link != NULL)
    return;
  object->is_ahead = kind == CS_OBJECT_CLUSTER || kind == CS_OBJECT_NODE;
  object->link = put (self, object, NULL, NULL);
}

/* In a rush, lets a changed object pass the others, as far as one turn has room. */
void
cs_bus_objects_put_ahead (CsBusObjects *self, CsObjectKind kind, const char *id)
{
  CsBusObject *object = g_hash_table_lookup (self->objects[kind], id);

  if (object == NULL || object->link == NULL || !object->is_told || self->queue.length <= CS_BUS_RUSH_RESOURCES || self->ahead.length >= OBJECTS_A_TURN)
    return;
  take_out (self, object);
  object->is_ahead = TRUE;
  object->link = put (self, object, NULL, NULL);
}

/**
 * cs_bus_objects_remove:
 * @self: the list
 * @kind: kind of an object that is gone
 * @id: its id
 *
 * Tells InterfacesRemoved at once, unless nobody was told of the object.
 */
void
cs_bus_objects_remove (CsBusObjects *self,
                       CsObjectKind  kind,
                       const char   *id)
{
  CsBusObject *object = g_hash_table_lookup (self->objects[kind], id);

  if (object == NULL)
    return;
  take_out (self, object);
  cs_bus_object_tell_removed (object, self->signals);
  g_hash_table_remove (self->objects[kind], id);
}

/**
 * cs_bus_objects_has:
 * @self: the list
 * @kind: kind of an object
 * @id: its id
 *
 * Returns: whether there is one
 */
gboolean
cs_bus_objects_has (CsBusObjects *self,
                    CsObjectKind  kind,
                    const char   *id)
{
  return g_hash_table_contains (self->objects[kind], id);
}

/**
 * cs_bus_objects_get:
 * @self: the list
 * @kind: kind of an object
 * @id: its id
 * @interface: an interface
 *
 * Returns: (transfer full) (nullable): its properties as they are now, `a{sv}`; %NULL when there is no such object or interface
 */
GVariant *
cs_bus_objects_get (CsBusObjects *self,
                    CsObjectKind  kind,
                    const char   *id,
                    const char   *interface)
{
  CsBusObject *object = g_hash_table_lookup (self->objects[kind], id);

  if (object == NULL)
    return NULL;
  if (object->link != NULL)
    {
      take_out (self, object);
      tell (self, object);
    }
  return cs_bus_object_get (object, interface);
}

/**
 * cs_bus_objects_share:
 * @self: the list
 * @kind: kind of an object
 * @id: its id
 * @text: (nullable): what other objects show of it
 *
 * Returns: whether @text is another than the last time, so that those have changed too
 */
gboolean
cs_bus_objects_share (CsBusObjects *self,
                      CsObjectKind  kind,
                      const char   *id,
                      const char   *text)
{
  CsBusObject *object = ensure (self, kind, id);

  if (g_strcmp0 (object->shared, text) == 0)
    return FALSE;
  g_free (object->shared);
  object->shared = g_strdup (text);
  return TRUE;
}

/**
 * cs_bus_objects_get_managed:
 * @self: the list
 * @size_max: the most bytes that the caller can send
 * @error: %CLUSTER_ERROR_UNSUPPORTED when the objects do not fit one message
 *
 * Returns: (transfer floating) (nullable): GetManagedObjects' `a{oa{sa{sv}}}`
 */
GVariant *
cs_bus_objects_get_managed (CsBusObjects *self,
                            gsize         size_max,
                            GError      **error)
{
  g_autoptr(GPtrArray) entries = g_ptr_array_new ();
  gsize size = 0;

  cs_bus_objects_flush (self);
  for (guint i = 0; i < CS_N_OBJECT_KINDS; i++)
    {
      GHashTableIter iter;
      CsBusObject *object;

      g_hash_table_iter_init (&iter, self->objects[i]);
      while (g_hash_table_iter_next (&iter, NULL, (gpointer *) &object))
        {
          if (!object->is_told)
            continue;
          g_ptr_array_add (entries, cs_bus_object_get_entry (object));
          size += g_variant_get_size (object->entry);
        }
    }
  if (size <= size_max)
    return g_variant_new_array (G_VARIANT_TYPE ("{oa{sa{sv}}}"), (GVariant *const *) entries->pdata, entries->len);
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_UNSUPPORTED,
               _("The cluster's %u objects take %zu bytes, and a reply is limited to %d. Read them one at a time with "
                 "Introspect and GetAll."), entries->len, size, (int) size_max);
  return NULL;
}

/**
 * cs_bus_objects_list:
 * @self: the list
 * @kind: a kind of object of which there are many
 *
 * Returns: (transfer full): the last parts of their paths
 */
char **
cs_bus_objects_list (CsBusObjects *self,
                     CsObjectKind  kind)
{
  char **names = g_new0 (char *, g_hash_table_size (self->objects[kind]) + 1);
  guint n = 0;
  GHashTableIter iter;
  CsBusObject *object;

  g_hash_table_iter_init (&iter, self->objects[kind]);
  while (g_hash_table_iter_next (&iter, NULL, (gpointer *) &object))
    names[n++] = g_strdup (strrchr (object->path, '/') + 1);
  return names;
}

/**
 * cs_bus_objects_run_after:
 * @self: the list
 * @function: what to do; its answer does not matter
 * @user_data: for @function
 *
 * Calls @function when all changes made so far have been told, which are gathered no longer: at once when there are none.
 */
void
cs_bus_objects_run_after (CsBusObjects *self,
                          GSourceFunc   function,
                          gpointer      user_data)
{
  if (is_all_told (self))
    {
      function (user_data);
      return;
    }
  put (self, NULL, function, user_data);
  cs_bus_objects_hurry (self, CS_BUS_AWAITED);
}

/**
 * cs_bus_objects_run_later:
 * @self: the list
 * @function: what to do; its answer does not matter
 * @user_data: for @function
 *
 * As cs_bus_objects_run_after(), for what nobody waits for: it is gathered with the changes.
 */
void
cs_bus_objects_run_later (CsBusObjects *self,
                          GSourceFunc   function,
                          gpointer      user_data)
{
  put (self, NULL, function, user_data);
}

/**
 * cs_bus_objects_hurry:
 * @self: the list
 * @urgency: of the last change
 *
 * Tells what is gathered as soon as that asks, from the next turn of the loop on.
 */
void
cs_bus_objects_hurry (CsBusObjects *self,
                      CsBusUrgency  urgency)
{
  cs_bus_pace_note (&self->pace, urgency, g_get_monotonic_time ());
  arrange_turn (self);
}

/* See cs_bus_tell_step(). */
void
cs_bus_objects_tell_step (CsBusObjects *self)
{
  if (cs_bus_pace_has_step (&self->pace))
    take_turn (self, TRUE);
}

/* Signals all waiting changes now. */
void
cs_bus_objects_flush (CsBusObjects *self)
{
  while (!is_all_told (self))
    run_first (self);
}
