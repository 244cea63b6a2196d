/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-limits.h"
#include "cs-tree.h"
#include "cs-value.h"

/* GVariant can hold values that D-Bus cannot carry. The bus daemon disconnects a service that sends one. */

#define SIGNATURE_MAX 255

typedef enum
{
  FAULT_NONE,
  FAULT_DEPTH,
  FAULT_TYPE,
} Fault;

/* Looks at a signature alone, because an empty array has a type but no children. @depth: containers around it. */
static Fault
examine_signature (const char *signature, guint depth)
{
  guint outer[CS_LIMIT_VALUE_DEPTH + 1], n_open = 0, arrays = 0;

  for (const char *at = signature; *at != '\0'; at++)
    {
      if (*at == 'm' || *at == 'h' || (*at == '(' && at[1] == ')')
          || (*at == '{' && (at == signature || at[-1] != 'a')))
        return FAULT_TYPE;
      if (strchr ("a({", *at) != NULL && depth + arrays + 1 > CS_LIMIT_VALUE_DEPTH)
        return FAULT_DEPTH;
      if (*at == 'a')
        {
          arrays++;
          continue;
        }
      if (*at == '(' || *at == '{')
        {
          outer[n_open++] = depth;
          depth += arrays + 1;
        }
      else if ((*at == ')' || *at == '}') && n_open > 0)
        depth = outer[--n_open];
      arrays = 0;
    }
  return strlen (signature) > SIGNATURE_MAX ? FAULT_TYPE : FAULT_NONE;
}

static Fault
examine (GVariant *value, guint depth)
{
  const char *type = g_variant_get_type_string (value);
  gboolean is_variant = *type == 'v';
  Fault fault = FAULT_NONE;

  if (*type == 'g')
    return examine_signature (g_variant_get_string (value, NULL), 0);
  if (strpbrk (type, "vg") == NULL)
    return FAULT_NONE;
  if (depth >= CS_LIMIT_VALUE_DEPTH)
    return FAULT_DEPTH;
  for (gsize i = 0; i < g_variant_n_children (value) && fault == FAULT_NONE; i++)
    {
      g_autoptr (GVariant) child = g_variant_get_child_value (value, i);

      if (is_variant)
        fault = examine_signature (g_variant_get_type_string (child), depth + 1);
      if (fault == FAULT_NONE)
        fault = examine (child, depth + 1);
    }
  return fault;
}

static Fault
find_fault (GVariant *value)
{
  Fault fault = examine_signature (g_variant_get_type_string (value), 0);

  return fault != FAULT_NONE ? fault : examine (value, 0);
}

/**
 * cs_value_check:
 * @name: the property or key, for the message
 * @value: a value to be stored
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT
 *
 * Returns: whether @value is within the limits on size and nesting, and has a D-Bus type
 */
gboolean
cs_value_check (const char *name, GVariant *value, GError **error)
{
  gsize size = g_variant_get_size (value);
  Fault fault = size <= CS_TREE_VALUE_MAX ? find_fault (value) : FAULT_NONE;

  if (size > CS_TREE_VALUE_MAX)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                 _ ("The value of %s has %zu bytes, and the limit is %d. Keep large data in a file and store its path"),
                 name, size, CS_TREE_VALUE_MAX);
  else if (fault == FAULT_DEPTH)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                 _ ("The value of %s is nested deeper than the limit of %d levels"), name, CS_LIMIT_VALUE_DEPTH);
  else if (fault == FAULT_TYPE)
    g_set_error (
      error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
      _ (
        "The value of %s has a type that D-Bus cannot carry: a maybe, a handle, an empty or very long tuple, or a dictionary entry outside a dictionary"),
      name);
  else
    return TRUE;
  return FALSE;
}

/* Release 0.1 could store values for which this is %FALSE. They must never reach the bus. */
gboolean
cs_value_is_sendable (GVariant *value)
{
  return find_fault (value) == FAULT_NONE;
}
