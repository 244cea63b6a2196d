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
 * @sibling: a table for the same kind
 *
 * Returns: (transfer full): an object that nobody was told of
 */
CsBusObject *
cs_bus_object_new (CsObjectKind  kind,
                   const char   *id,
                   CsBusTable   *sibling)
{
  CsBusObject *self = g_new0 (CsBusObject, 1);

  self->kind = kind;
  self->id = g_strdup (id);
  self->path = cs_path_build (kind, id);
  self->values = cs_bus_table_new_sibling (sibling);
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
  cs_bus_table_free (self->values);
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
  GVariant *properties = cs_bus_table_get_all (self->values, interface);

  return properties != NULL ? g_variant_ref_sink (properties) : NULL;
}

static void
keep_entry (CsBusObject *self,
            GVariant    *interfaces)
{
  self->entry = g_variant_ref_sink (g_variant_new ("{o@a{sa{sv}}}", self->path, interfaces));
  /* In one piece it takes a tenth of the memory of a tree of values. */
  g_variant_get_data (self->entry);
}

/**
 * cs_bus_object_get_entry:
 * @self: an object that was told of
 *
 * Returns: (transfer none): its entry of GetManagedObjects, `{oa{sa{sv}}}`
 */
GVariant *
cs_bus_object_get_entry (CsBusObject *self)
{
  if (self->entry == NULL)
    keep_entry (self, cs_bus_table_to_variant (self->values));
  return self->entry;
}

static void
tell_added (CsBusObject  *self,
            CsBusSignals *signals)
{
  g_autoptr(GVariant) interfaces = g_variant_ref_sink (cs_bus_table_to_variant (self->values));

  self->is_told = TRUE;
  cs_bus_signals_emit (signals, CS_PATH_ROOT, OBJECT_MANAGER, "InterfacesAdded", g_variant_new ("(o@a{sa{sv}})", self->path, interfaces));
  /* The first GetManagedObjects is not to put all of them together in one turn of the loop. A job changes before that. */
  if (self->kind != CS_OBJECT_JOB)
    keep_entry (self, interfaces);
}

static void
tell_changed (CsBusObject  *self,
              CsBusSignals *signals)
{
  const char *interface;

  for (guint i = 0; (interface = cs_bus_table_get_interface (self->values, i)) != NULL; i++)
    {
      GVariant *changed = cs_bus_table_get_changed (self->values, interface);

      if (changed == NULL)
        continue;
      g_clear_pointer (&self->entry, g_variant_unref);
      cs_bus_signals_emit (signals, self->path, PROPERTIES, "PropertiesChanged", g_variant_new ("(s@a{sv}@as)", interface, changed, g_variant_new_strv (NULL, 0)));
    }
}

static void
tell_finished (CsBusObject  *self,
               CsBusSignals *signals)
{
  const char *state = g_variant_get_string (cs_bus_table_lookup (self->values, JOB, "State"), NULL);
  GVariant *result = cs_bus_table_lookup (self->values, JOB, "Result");
  const char *error = "", *message = "";

  if (self->is_finished || g_str_equal (state, "running"))
    return;
  self->is_finished = TRUE;
  g_variant_lookup (result, "error", "&s", &error);
  g_variant_lookup (result, "message", "&s", &message);
  cs_bus_signals_emit (signals, self->path, JOB, "Finished", g_variant_new ("(bss)", g_str_equal (state, "done"), error, message));
}

/**
 * cs_bus_object_tell:
 * @self: an object whose values were just filled in
 * @signals: where to tell it
 *
 * Tells what is new: InterfacesAdded the first time, then PropertiesChanged with what differs; of a job, Finished.
 */
void
cs_bus_object_tell (CsBusObject  *self,
                    CsBusSignals *signals)
{
  if (self->is_told)
    tell_changed (self, signals);
  else
    tell_added (self, signals);
  if (self->kind == CS_OBJECT_JOB)
    tell_finished (self, signals);
}

/**
 * cs_bus_object_tell_removed:
 * @self: an object that is gone
 * @signals: where to tell it
 *
 * Tells InterfacesRemoved, unless nobody was told of @self.
 */
void
cs_bus_object_tell_removed (CsBusObject  *self,
                            CsBusSignals *signals)
{
  GVariantBuilder names;
  const char *interface;

  if (!self->is_told)
    return;
  g_variant_builder_init (&names, G_VARIANT_TYPE_STRING_ARRAY);
  for (guint i = 0; (interface = cs_bus_table_get_interface (self->values, i)) != NULL; i++)
    g_variant_builder_add (&names, "s", interface);
  cs_bus_signals_emit (signals, CS_PATH_ROOT, OBJECT_MANAGER, "InterfacesRemoved", g_variant_new ("(oas)", self->path, &names));
}
