/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-bus-kind.h"
#include "cs-bus-private.h"
#include "cs-bus-render.h"
#include "cs-clone.h"

static const char manager_xml[] = "<node>"
                                  "  <interface name='org.freedesktop.DBus.ObjectManager'>"
                                  "    <method name='GetManagedObjects'>"
                                  "      <arg name='objects' type='a{oa{sa{sv}}}' direction='out'/>"
                                  "    </method>"
                                  "    <signal name='InterfacesAdded'>"
                                  "      <arg name='object' type='o'/>"
                                  "      <arg name='interfaces' type='a{sa{sv}}'/>"
                                  "    </signal>"
                                  "    <signal name='InterfacesRemoved'>"
                                  "      <arg name='object' type='o'/>"
                                  "      <arg name='interfaces' type='as'/>"
                                  "    </signal>"
                                  "  </interface>"
                                  "</node>";

#define DEFAULT_PRIORITY 2000

static const CsObjectKind singles[] = { CS_OBJECT_CLUSTER, CS_OBJECT_DATABASE, CS_OBJECT_SETUP };

G_DEFINE_FINAL_TYPE (CsBus, cs_bus, G_TYPE_OBJECT)

static gboolean
render_cb (CsBusTable   *values,
           CsObjectKind  kind,
           const char   *id,
           gpointer      user_data)
{
  CsBus *self = CS_BUS (user_data);

  return cs_bus_render (values, self->model, self->facts, kind, id);
}

static void
change_nodes (CsBus *self)
{
  g_autoptr(GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);

  for (guint i = 0; i < nodes->len; i++)
    cs_bus_objects_change (self->objects, CS_OBJECT_NODE, ((CsNode *) nodes->pdata[i])->id);
}

static void
change_resources_of (CsBus   *self,
                     CsGroup *group)
{
  for (guint i = 0; i < group->resources->len; i++)
    cs_bus_objects_change (self->objects, CS_OBJECT_RESOURCE, ((CsResource *) group->resources->pdata[i])->id);
}

/* A group's owner is shown by its nodes and resources too, a resource's name in the expressions of those that depend on it. */
static void
change_others (CsBus        *self,
               CsObjectKind  kind,
               const char   *id)
{
  CsGroup *group = kind == CS_OBJECT_GROUP ? cs_model_get_group (self->model, id) : NULL;
  CsResource *resource = kind == CS_OBJECT_RESOURCE ? cs_model_get_resource (self->model, id) : NULL;

  if (group != NULL && cs_bus_objects_share (self->objects, kind, id, cs_group_get_shown_owner (group)))
    {
      change_nodes (self);
      change_resources_of (self, group);
    }
  if (resource != NULL && cs_bus_objects_share (self->objects, kind, id, cs_resource_get_name (resource)))
    for (guint i = 0; i < resource->dependents->len; i++)
      cs_bus_objects_change (self->objects, CS_OBJECT_RESOURCE, ((CsResource *) resource->dependents->pdata[i])->id);
}

/* What this node does itself is told step by step. What it only hears of is gathered, and so does not hold up what it has to do about it. */
static CsBusUrgency
get_urgency (CsBus        *self,
             CsObjectKind  kind,
             const char   *id)
{
  CsResource *resource = kind == CS_OBJECT_RESOURCE ? cs_model_get_resource (self->model, id) : NULL;
  CsJob *job = kind == CS_OBJECT_JOB ? cs_model_get_job (self->model, id) : NULL;

  if (job != NULL)
    return job->state == CS_JOB_RUNNING ? CS_BUS_STEP : CS_BUS_AWAITED;
  if (resource != NULL && resource->group != NULL && g_strcmp0 (cs_group_get_shown_owner (resource->group), cs_model_get_local_node_id (self->model)) == 0)
    return CS_BUS_STEP;
  return CS_BUS_GATHERED;
}

/* A group with more than the default Priority starts before the others, so it must not be signaled behind them. */
static void
put_important_ahead (CsBus   *self,
                     CsGroup *group)
{
  if (group == NULL || group->state != CS_GROUP_ONLINE || cs_properties_get_uint (&group->properties, CS_GROUP_PRIORITY) <= DEFAULT_PRIORITY)
    return;
  for (guint i = 0; i < group->resources->len; i++)
    cs_bus_objects_put_ahead (self->objects, CS_OBJECT_RESOURCE, ((CsResource *) group->resources->pdata[i])->id);
  cs_bus_objects_put_ahead (self->objects, CS_OBJECT_GROUP, group->id);
}

static void
changed_cb (CsBus      *self,
            guint       kind,
            const char *id)
{
  change_others (self, kind, id);
  cs_bus_objects_change (self->objects, kind, id);
  if (kind == CS_OBJECT_GROUP)
    put_important_ahead (self, cs_model_get_group (self->model, id));
  cs_bus_objects_hurry (self->objects, get_urgency (self, kind, id));
}

static void
removed_cb (CsBus      *self,
            guint       kind,
            const char *id)
{
  cs_bus_objects_remove (self->objects, kind, id);
  if (kind == CS_OBJECT_GROUP)
    change_nodes (self);
}

static gboolean
has_single (CsBus        *self,
            CsObjectKind  kind)
{
  return !self->is_alone || kind == CS_OBJECT_SETUP;
}

static char **
enumerate (GDBusConnection *connection,
           const char      *sender,
           const char      *path,
           gpointer         user_data)
{
  CsBusSubtree *subtree = user_data;
  GStrv names;
  guint n = 0;

  if (!subtree->is_root)
    return cs_bus_objects_list (subtree->bus->objects, subtree->kind);
  names = g_new0 (char *, G_N_ELEMENTS (singles) + 1);
  for (guint i = 0; i < G_N_ELEMENTS (singles); i++)
    {
      g_autofree char *single = cs_path_build (singles[i], "");

      if (has_single (subtree->bus, singles[i]))
        names[n++] = g_strdup (strrchr (single, '/') + 1);
    }
  return names;
}

/* Where a subtree is. GDBus gives its functions now this path, now that of the object called: only the last part can be relied on. */
static char *
subtree_path (CsBusSubtree *subtree)
{
  g_autofree char *child = NULL;

  if (subtree->is_root)
    return g_strdup (CS_PATH_ROOT);
  child = cs_path_build (subtree->kind, "x");
  return g_path_get_dirname (child);
}

/*
 * An object that is gone, or never was, has its kind's interface all the same: a call to it then comes to the dispatcher, which says
 * what happened, where GDBus would say that there is no such method.
 */
static GDBusInterfaceInfo **
introspect (GDBusConnection *connection,
            const char      *sender,
            const char      *path,
            const char      *node,
            gpointer         user_data)
{
  CsBusSubtree *subtree = user_data;
  g_autofree char *base = subtree_path (subtree);
  g_autofree char *child = node != NULL ? g_strconcat (base, "/", node, NULL) : NULL;
  g_autofree char *id = NULL;
  GDBusInterfaceInfo **list;
  CsObjectKind kind;

  if (child != NULL)
    return cs_bus_kind_parse_path (child, &kind, &id) ? cs_bus_kind_get_interfaces (kind) : NULL;
  if (!subtree->is_root)
    return NULL;
  list = g_new0 (GDBusInterfaceInfo *, 2);
  list[0] = g_dbus_interface_info_ref (subtree->bus->manager->interfaces[0]);
  return list;
}

static void
method_call (GDBusConnection       *connection,
             const char            *sender,
             const char            *path,
             const char            *interface,
             const char            *method,
             GVariant              *parameters,
             GDBusMethodInvocation *invocation,
             gpointer               user_data)
{
  cs_bus_call_begin (CS_BUS (user_data), invocation);
}

/* Without functions for properties GDBus hands Get and GetAll to method_call(), and so to the gate. It refuses Set itself. */
static const GDBusInterfaceVTable interface_vtable = { .method_call = method_call };

static const GDBusInterfaceVTable *
dispatch (GDBusConnection *connection,
          const char      *sender,
          const char      *path,
          const char      *interface,
          const char      *node,
          gpointer        *out_user_data,
          gpointer         user_data)
{
  *out_user_data = ((CsBusSubtree *) user_data)->bus;
  return &interface_vtable;
}

static const GDBusSubtreeVTable subtree_vtable = { .enumerate = enumerate, .introspect = introspect, .dispatch = dispatch };

static gboolean
register_subtree (CsBus         *self,
                  CsBusSubtree  *subtree,
                  GError       **error)
{
  g_autofree char *path = subtree_path (subtree);

  subtree->bus = self;
  subtree->id = g_dbus_connection_register_subtree (self->connection, path, &subtree_vtable,
                                                    G_DBUS_SUBTREE_FLAGS_DISPATCH_TO_UNENUMERATED_NODES, subtree, NULL, error);
  return subtree->id != 0;
}

static void
cs_bus_dispose (GObject *object)
{
  cs_bus_close (CS_BUS (object));
  G_OBJECT_CLASS (cs_bus_parent_class)->dispose (object);
}

static void
cs_bus_finalize (GObject *object)
{
  CsBus *self = CS_BUS (object);

  if (self->objects != NULL)
    cs_bus_objects_flush (self->objects); /* what waits there needs the rest of this */
  g_clear_object (&self->objects);
  g_clear_pointer (&self->changes, cs_bus_changes_free);
  g_clear_pointer (&self->signals, cs_bus_signals_free);
  g_clear_pointer (&self->queue, cs_bus_queue_free);
  g_clear_pointer (&self->waiting, cs_bus_quota_free);
  g_clear_object (&self->callers);
  g_clear_object (&self->gate);
  g_clear_object (&self->connection);
  g_clear_object (&self->model);
  g_clear_pointer (&self->facts, cs_bus_facts_free);
  g_clear_pointer (&self->manager, g_dbus_node_info_unref);
  G_OBJECT_CLASS (cs_bus_parent_class)->finalize (object);
}

static void
cs_bus_class_init (CsBusClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = cs_bus_dispose;
  G_OBJECT_CLASS (klass)->finalize = cs_bus_finalize;
}

static void
cs_bus_init (CsBus *self)
{
  self->facts = cs_bus_facts_new ();
  self->waiting = cs_bus_quota_new (CS_BUS_WAITING_USER_MAX, CS_BUS_WAITING_TOTAL_MAX);
  self->queue = cs_bus_queue_new (cs_bus_call_run);
  self->manager = g_dbus_node_info_new_for_xml (manager_xml, NULL);
}

/* One node alone coordinates and is the only member. */
static void
set_facts_of_one_node (CsBus *self)
{
  g_autofree char *node = cs_path_build (CS_OBJECT_NODE, cs_model_get_local_node_id (self->model));
  const char *nodes[] = { node };

  cs_bus_facts_set (self->facts, "org.cluster.Cluster", "Coordinator", g_variant_new_object_path (node));
  cs_bus_facts_set (self->facts, "org.cluster.Quorum", "Members", g_variant_new_objv (nodes, 1));
}

/**
 * cs_bus_new:
 * @model: what is shown; the bus follows its signals
 * @connection: a connection to a message bus; polkit is asked over it too
 * @handler: carries out calls
 * @user_data: for @handler
 *
 * Returns: (transfer full): the bus, not yet to be seen: see cs_bus_export()
 */
CsBus *
cs_bus_new (CsModel         *model,
            GDBusConnection *connection,
            CsBusHandler     handler,
            gpointer         user_data)
{
  CsBus *self = g_object_new (CS_TYPE_BUS, NULL);

  self->model = g_object_ref (model);
  self->connection = g_object_ref (connection);
  self->handler = handler;
  self->handler_data = user_data;
  self->signals = cs_bus_signals_new (connection);
  self->objects = cs_bus_objects_new (self->signals, render_cb, self);
  self->changes = cs_bus_changes_new (self->signals, self->objects);
  self->callers = cs_bus_callers_new (connection);
  self->gate = cs_bus_gate_new (connection);
  set_facts_of_one_node (self);
  return self;
}

/**
 * cs_bus_set_alone:
 * @self: the bus, not yet to be seen
 *
 * Shows the Setup object and nothing else: the machine belongs to no cluster.
 */
void
cs_bus_set_alone (CsBus *self)
{
  self->is_alone = TRUE;
}

static void
add_objects (CsBus *self)
{
  for (guint i = 0; i < G_N_ELEMENTS (singles); i++)
    if (has_single (self, singles[i]))
      cs_bus_objects_change (self->objects, singles[i], "");
  for (guint kind = CS_OBJECT_NODE; kind < CS_N_OBJECT_KINDS; kind++)
    {
      g_autoptr(GPtrArray) list = cs_model_list (self->model, kind);

      /* the struct of every kind but jobs begins with its id */
      for (guint i = 0; i < list->len; i++)
        cs_bus_objects_change (self->objects, kind,
                               kind == CS_OBJECT_JOB ? ((CsJob *) list->pdata[i])->id : *(const char **) list->pdata[i]);
    }
}

/**
 * cs_bus_export:
 * @self: the bus
 * @error: something else has the path on this connection
 *
 * Shows the model and begins to take calls. Make it the last thing before the well-known name is asked for.
 *
 * Returns: whether it is there
 */
gboolean
cs_bus_export (CsBus   *self,
               GError **error)
{
  CsBusSubtree *root = &self->subtrees[CS_N_OBJECT_KINDS];

  root->is_root = TRUE;
  if (!register_subtree (self, root, error))
    return FALSE;
  for (guint kind = CS_OBJECT_NODE; kind < CS_N_OBJECT_KINDS; kind++)
    {
      self->subtrees[kind].kind = kind;
      if (!register_subtree (self, &self->subtrees[kind], error))
        return FALSE;
    }
  add_objects (self);
  g_signal_connect_object (self->model, "added", G_CALLBACK (changed_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (self->model, "changed", G_CALLBACK (changed_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (self->model, "removed", G_CALLBACK (removed_cb), self, G_CONNECT_SWAPPED);
  return TRUE;
}

/**
 * cs_bus_close:
 * @self: the bus
 *
 * Takes no more calls and follows the model no more; what is gathered is told. Calls under way are still answered.
 */
void
cs_bus_close (CsBus *self)
{
  for (guint i = 0; i < G_N_ELEMENTS (self->subtrees); i++)
    if (self->subtrees[i].id != 0)
      g_dbus_connection_unregister_subtree (self->connection, self->subtrees[i].id);
  memset (self->subtrees, 0, sizeof self->subtrees);
  cs_bus_call_refuse_queued (self);
  if (self->model != NULL)
    g_signal_handlers_disconnect_by_data (self->model, self);
  if (self->objects != NULL)
    cs_bus_objects_flush (self->objects);
}

/**
 * cs_bus_set_fact:
 * @self: the bus
 * @interface: org.cluster.Cluster, org.cluster.Quorum, org.cluster.Database or org.cluster.Setup
 * @property: a property that the model does not know, as `Epoch`, `Quorate`, `Path`, `Digest`, `State`
 * @value: its value; a floating reference is taken over
 *
 * Says what replication, network or fencing know. PropertiesChanged follows if it differs.
 */
void
cs_bus_set_fact (CsBus      *self,
                 const char *interface,
                 const char *property,
                 GVariant   *value)
{
  CsObjectKind kind = CS_OBJECT_CLUSTER;

  if (g_str_equal (interface, "org.cluster.Database"))
    kind = CS_OBJECT_DATABASE;
  else if (g_str_equal (interface, "org.cluster.Setup"))
    kind = CS_OBJECT_SETUP;
  if (cs_bus_facts_set (self->facts, interface, property, value))
    cs_bus_objects_change (self->objects, kind, "");
}

static gboolean
tell_event_cb (gpointer user_data)
{
  CsBus *self = user_data;
  g_autoptr(GVariant) event = g_queue_pop_head (&self->events);

  cs_bus_signals_emit (self->signals, CS_PATH_ROOT "/Cluster", "org.cluster.Cluster", "Event", g_variant_new_tuple (&event, 1));
  return G_SOURCE_REMOVE;
}

/**
 * cs_bus_emit_event:
 * @self: the bus
 * @event: `a{sv}` with its `id`, see cs-event.h; without secrets
 *
 * Emits Cluster.Event, behind the changes that came before it.
 */
void
cs_bus_emit_event (CsBus    *self,
                   GVariant *event)
{
  g_queue_push_tail (&self->events, g_variant_ref_sink (event));
  cs_bus_objects_run_later (self->objects, tell_event_cb, self);
}

/**
 * cs_bus_run_later:
 * @self: a bus
 * @function: what tells something elsewhere; its answer does not matter
 * @user_data: for @function
 *
 * Calls @function once, when the bus is told what is gathered for it, or is closed.
 */
void
cs_bus_run_later (CsBus       *self,
                  GSourceFunc  function,
                  gpointer     user_data)
{
  cs_bus_objects_run_later (self->objects, function, user_data);
}

/* Signals the last step of the local resources if it still waits. Call it before the next step, which would hide that state from clients. */
void
cs_bus_tell_step (CsBus *self)
{
  cs_bus_objects_tell_step (self->objects);
}

/**
 * cs_bus_emit_changed:
 * @self: the bus
 * @revision: of the change
 * @keys: (array zero-terminated=1): the keys that changed; may be empty
 *
 * Shows the new Revision and, when a key changed, has Database.Changed tell of it: without the keys when they are more than 10,000.
 */
void
cs_bus_emit_changed (CsBus             *self,
                     guint64            revision,
                     const char *const *keys)
{
  cs_bus_objects_change (self->objects, CS_OBJECT_DATABASE, "");
  cs_bus_changes_add (self->changes, revision, keys);
}
