/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-compression.h"
#include "cluster-error.h"
#include "cs-bus-private.h"
#include "cs-limits.h"

/* Calls that the bus layer answers from what it has rendered. */

static void
return_managed (CsBusCall *call,
                GVariant  *parameters)
{
  g_autoptr(GError) error = NULL;
  GVariant *objects = cs_bus_objects_get_managed (call->bus->objects, CS_BUS_REPLY_SIZE_MAX, &error);

  cs_bus_call_return (call, objects != NULL ? g_variant_new_tuple (&objects, 1) : NULL, error);
}

static GBytes *
pack_objects (CsBusCall  *call,
              gsize       size_max,
              GError    **error)
{
  g_autoptr(GVariant) objects = cs_bus_objects_get_managed (call->bus->objects, size_max, error);
  g_autoptr(GVariant) swapped = NULL;

  if (objects == NULL)
    return NULL;
  g_variant_ref_sink (objects);
  if (G_BYTE_ORDER != G_LITTLE_ENDIAN)
    swapped = g_variant_byteswap (objects);
  return g_variant_get_data_as_bytes (swapped != NULL ? swapped : objects);
}

static void
return_bytes (CsBusCall *call,
              GBytes    *bytes,
              GError    *error)
{
  cs_bus_call_return (call, bytes != NULL ? g_variant_new ("(@ay)", g_variant_new_from_bytes (G_VARIANT_TYPE_BYTESTRING, bytes, TRUE)) : NULL, error);
}

static void
return_packed (CsBusCall *call,
               GVariant  *parameters)
{
  g_autoptr(GError) error = NULL;
  /* Bytes do not grow on the wire, so they may come close to the 32 MiB that the system bus allows. */
  g_autoptr(GBytes) bytes = pack_objects (call, CS_LIMIT_LISTING_REPLY_BYTES, &error);

  return_bytes (call, bytes, error);
}

/* The reply must not be overtaken by a signal about a later change, so no thread does this. */
static void
return_compressed (CsBusCall *call,
                   GVariant  *parameters)
{
  g_autoptr(GError) error = NULL;
  g_autoptr(GBytes) plain = pack_objects (call, CLUSTER_EXPANDED_BYTES_MAX, &error);
  g_autoptr(GBytes) bytes = plain != NULL ? cluster_compress (plain, CS_LIMIT_LISTING_REPLY_BYTES, &error) : NULL;

  return_bytes (call, bytes, error);
}

static GVariant *
read_all (CsBusCall  *call,
          const char *interface)
{
  GVariant *properties = cs_bus_objects_get (call->bus->objects, call->kind, call->id, interface);

  /* GDBus has checked that the kind has the interface: without properties of its own, as the ObjectManager. */
  return properties != NULL ? properties : g_variant_ref_sink (g_variant_new ("a{sv}", NULL));
}

static void
return_all (CsBusCall *call,
            GVariant  *parameters)
{
  g_autoptr(GVariant) properties = NULL;
  const char *interface;

  g_variant_get (parameters, "(&s)", &interface);
  properties = read_all (call, interface);
  cs_bus_call_return (call, g_variant_new ("(@a{sv})", properties), NULL);
}

static void
return_one (CsBusCall *call,
            GVariant  *parameters)
{
  g_autoptr(GVariant) properties = NULL;
  g_autoptr(GVariant) value = NULL;
  g_autoptr(GError) error = NULL;
  const char *interface, *property;

  g_variant_get (parameters, "(&s&s)", &interface, &property);
  properties = read_all (call, interface);
  value = g_variant_lookup_value (properties, property, NULL);
  if (value == NULL)
    g_set_error (&error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND, _("%s has no property %s. Introspect the object to "
                                                                   "list its properties."),
                 g_dbus_method_invocation_get_object_path (call->invocation), property);
  cs_bus_call_return (call, value != NULL ? g_variant_new ("(v)", value) : NULL, error);
}

static const struct
{
  const char *method;
  void (*answer) (CsBusCall *call, GVariant *parameters);
} answers[] = {
#define BUS_METHOD(interface, method, arguments, action, flags, options, validation, handler) { method, handler },
#include "cs-method-table.h"
};

/**
 * cs_bus_call_answer_here:
 * @call: (transfer full): a call that the bus layer answers itself, past the gate
 *
 * Answers it.
 */
void
cs_bus_call_answer_here (CsBusCall *call)
{
  for (guint i = 0; i < G_N_ELEMENTS (answers); i++)
    if (g_str_equal (answers[i].method, call->rule->method))
      {
        answers[i].answer (call, g_dbus_method_invocation_get_parameters (call->invocation));
        return;
      }
  g_assert_not_reached ();
}
