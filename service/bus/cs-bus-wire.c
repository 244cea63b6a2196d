/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "cs-bus-wire.h"

/* Measures a value in the D-Bus wire format, in which it can be eight times as large as a serialized GVariant. */

typedef struct
{
  gsize size;
  gboolean is_too_deep;
  gboolean has_foreign_type;
} Measure;

static gsize
alignment_of (char type)
{
  if (type == 'y' || type == 'g' || type == 'v')
    return 1;
  if (type == 'n' || type == 'q')
    return 2;
  return strchr ("xtd({", type) != NULL ? 8 : 4;
}

static gboolean
is_fixed (char type)
{
  return strchr ("ybnqiuxtdh", type) != NULL;
}

static void
align (Measure *measure, char type)
{
  gsize alignment = alignment_of (type);

  measure->size = (measure->size + alignment - 1) / alignment * alignment;
}

/* GVariant also has maybe types, empty tuples and longer signatures. */
static gboolean
is_dbus_type (const char *type)
{
  return strchr (type, 'm') == NULL && strstr (type, "()") == NULL && type[0] != '{' && strlen (type) <= 255;
}

static gboolean
is_acceptable (const Measure *measure)
{
  return measure->size <= CS_BUS_WIRE_SIZE_MAX && !measure->is_too_deep && !measure->has_foreign_type;
}

/* A serialized array of strings in normal form begins with the strings, one after the other. */
static void
add_strings (Measure *measure, GVariant *array, gsize count)
{
  const char *text = g_variant_get_data (array);

  for (gsize i = 0; i < count; i++)
    {
      gsize size = strlen (text) + 1;

      measure->size = (measure->size + 3) / 4 * 4 + 4 + size;
      text += size;
    }
}

static void
add_value (Measure *measure, GVariant *value, guint depth)
{
  const char *type = g_variant_get_type_string (value);
  gsize n_children;

  align (measure, type[0]);
  if (!g_variant_is_container (value))
    {
      /* A string is its length, which is as large as its alignment, and its bytes with the final zero. */
      measure->size += alignment_of (type[0]) + (is_fixed (type[0]) ? 0 : g_variant_get_size (value));
      return;
    }

  measure->is_too_deep |= depth >= CS_BUS_WIRE_DEPTH_MAX;
  n_children = g_variant_n_children (value);
  if (type[0] == 'a')
    {
      measure->size += 4;
      align (measure, type[1]);
      if (is_fixed (type[1]))
        {
          measure->size += n_children * alignment_of (type[1]);
          return;
        }
      if ((type[1] == 's' || type[1] == 'o') && g_variant_is_normal_form (value))
        {
          add_strings (measure, value, n_children);
          return;
        }
    }
  for (gsize i = 0; i < n_children && is_acceptable (measure); i++)
    {
      g_autoptr (GVariant) child = g_variant_get_child_value (value, i);

      if (type[0] == 'v')
        {
          measure->size += strlen (g_variant_get_type_string (child)) + 2;
          measure->has_foreign_type |= !is_dbus_type (g_variant_get_type_string (child));
        }
      add_value (measure, child, depth + 1);
    }
}

/**
 * cs_bus_wire_check:
 * @body: the arguments of a reply or signal, a tuple
 * @error: %CLUSTER_ERROR_UNSUPPORTED, with the limit
 *
 * Returns: whether the system bus accepts a message with this body
 */
gboolean
cs_bus_wire_check (GVariant *body, GError **error)
{
  Measure measure = { 0 };

  add_value (&measure, body, 0);
  if (measure.has_foreign_type)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_UNSUPPORTED,
                 _ ("it contains a value that D-Bus cannot represent"));
  else if (measure.is_too_deep)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_UNSUPPORTED, _ ("it is nested more than %d levels deep"),
                 CS_BUS_WIRE_DEPTH_MAX);
  else if (measure.size > CS_BUS_WIRE_SIZE_MAX)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_UNSUPPORTED, _ ("it is larger than %d MiB"),
                 CS_BUS_WIRE_SIZE_MAX / (1024 * 1024));
  return is_acceptable (&measure);
}
