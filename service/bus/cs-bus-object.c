/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-bus-object.h"

#define PROPERTIES "org.freedesktop.DBus.Properties"
#define OBJECT_MANAGER "org.freedesktop.DBus.ObjectManager"
#define JOB "org.cluster.Job"

/**
 * cs_bus_object_new:
 * @kind: its kind
 * @id: its id
 *
 * Returns: (transfer full): an object that nobody was told of
 */
CsBusObject *
cs_bus_object_new (CsObjectKind  kind,
                   const char   *id)
{
  CsBusObject *self = g_new0 (CsBusObject, 1);

  self->kind = kind;
  self->id = g_strdup (id);
  self->path = cs_path_build (kind, id);
  return self;
}

/**
 * cs_bus_object_free:
 * @self: (transfer full): an object
 *
 * Frees @self.
 */
void
cs_bus_object_free (CsBusObject *self)
{
  g_free (self->id);
  g_free (self->path);
  g_free (self->shared);
  g_clear_pointer (&self->entry, g_variant_unref);
  g_free (self);
}

/**
 * cs_bus_object_get:
 * @self: an object
 * @interface: an interface
 *
 * Returns: (transfer full) (nullable): its properties, `a{sv}`, as they were told
 */
GVariant *
cs_bus_object_get (CsBusObject *self,
                   const char  *interface)
{
  g_autoptr(GVariant) interfaces = NULL;

  if (self->entry == NULL)
    return NULL;
  interfaces = g_variant_get_child_value (self->entry, 1);
  return g_variant_lookup_value (interfaces, interface, G_VARIANT_TYPE_VARDICT);
}

static void
emit (GDBusConnection *connection,
      const char      *path,
      const char      *interface,
      const char      *signal,
      GVariant        *arguments)
{
  /* Fails when the connection is closed, which is told elsewhere, and never else. */
  g_dbus_connection_emit_signal (connection, NULL, path, interface, signal, arguments, NULL);
}

/* The same properties in the same order, before and after. */
static void
tell_changed (CsBusObject     *self,
              GDBusConnection *connection,
              const char      *interface,
              GVariant        *before,
              GVariant        *after)
{
  g_auto(GVariantBuilder) changed = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE_VARDICT);
  gsize n_before = g_variant_n_children (before);
  gboolean is_changed = FALSE;

  if (g_variant_equal (before, after))
    return;
  for (gsize i = 0; i < g_variant_n_children (after); i++)
    {
      g_autoptr(GVariant) now = g_variant_get_child_value (after, i);
      g_autoptr(GVariant) then = i < n_before ? g_variant_get_child_value (before, i) : NULL;

      if (then != NULL && g_variant_equal (now, then))
        continue;
      g_variant_builder_add_value (&changed, now);
      is_changed = TRUE;
    }
  if (is_changed)
    emit (connection, self->path, PROPERTIES, "PropertiesChanged",
          g_variant_new ("(s@a{sv}@as)", interface, g_variant_builder_end (&changed), g_variant_new_strv (NULL, 0)));
}

static void
tell_finished (CsBusObject     *self,
               GDBusConnection *connection,
               GVariant        *before)
{
  g_autoptr(GVariant) after = cs_bus_object_get (self, JOB);
  g_autoptr(GVariant) result = NULL;
  const char *state_before = "running", *state = "running", *error = "", *message = "";

  if (before != NULL)
    g_variant_lookup (before, "State", "&s", &state_before);
  g_variant_lookup (after, "State", "&s", &state);
  if (g_str_equal (state, "running") || !g_str_equal (state_before, "running"))
    return;
  result = g_variant_lookup_value (after, "Result", G_VARIANT_TYPE_VARDICT);
  g_variant_lookup (result, "error", "&s", &error);
  g_variant_lookup (result, "message", "&s", &message);
  emit (connection, self->path, JOB, "Finished", g_variant_new ("(bss)", g_str_equal (state, "done"), error, message));
}

/**
 * cs_bus_object_update:
 * @self: an object
 * @connection: where to tell it
 * @interfaces: all its properties as they are now, `a{sa{sv}}`; a floating reference is taken over
 *
 * Tells what is new: InterfacesAdded the first time, then PropertiesChanged with what differs; of a job, Finished.
 */
void
cs_bus_object_update (CsBusObject     *self,
                      GDBusConnection *connection,
                      GVariant        *interfaces)
{
  g_autoptr(GVariant) told = g_steal_pointer (&self->entry);
  g_autoptr(GVariant) now = NULL;

  self->entry = g_variant_ref_sink (g_variant_new ("{o@a{sa{sv}}}", self->path, interfaces));
  /* In one piece it takes a tenth of the memory of a tree of values. */
  g_variant_get_data (self->entry);
  now = g_variant_get_child_value (self->entry, 1);

  if (told == NULL)
    emit (connection, CS_PATH_ROOT, OBJECT_MANAGER, "InterfacesAdded", g_variant_new ("(o@a{sa{sv}})", self->path, now));

  for (gsize i = 0; i < g_variant_n_children (now); i++)
    {
      g_autoptr(GVariant) all_before = told != NULL ? g_variant_get_child_value (told, 1) : NULL;
      g_autoptr(GVariant) before = NULL;
      g_autoptr(GVariant) after = NULL;
      const char *interface;

      g_variant_get_child (now, i, "{&s@a{sv}}", &interface, &after);
      before = all_before != NULL ? g_variant_lookup_value (all_before, interface, NULL) : NULL;
      if (before != NULL)
        tell_changed (self, connection, interface, before, after);
      if (self->kind == CS_OBJECT_JOB)
        tell_finished (self, connection, before);
    }
}

/**
 * cs_bus_object_tell_removed:
 * @self: an object that is gone
 * @connection: where to tell it
 *
 * Tells InterfacesRemoved, unless nobody was told of @self.
 */
void
cs_bus_object_tell_removed (CsBusObject     *self,
                            GDBusConnection *connection)
{
  g_autoptr(GVariant) interfaces = NULL;
  g_autoptr(GPtrArray) names = g_ptr_array_new ();
  GVariantIter iter;
  const char *interface;
  GVariant *properties;

  if (self->entry == NULL)
    return;
  interfaces = g_variant_get_child_value (self->entry, 1);
  g_variant_iter_init (&iter, interfaces);
  while (g_variant_iter_next (&iter, "{&s@a{sv}}", &interface, &properties))
    {
      g_ptr_array_add (names, (gpointer) interface);
      g_variant_unref (properties);
    }
  emit (connection, CS_PATH_ROOT, OBJECT_MANAGER, "InterfacesRemoved",
        g_variant_new ("(o@as)", self->path, g_variant_new_strv ((const char *const *) names->pdata, names->len)));
}
