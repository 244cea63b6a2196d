/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "cs-bus-options.h"

static const struct
{
  const char *name;
  gsize bytes_max;
} bounds[] = {
  { "confirm", CS_BUS_REQUEST_ID_MAX * 2 },
  { "reason", CS_BUS_REASON_MAX },
  { "request-id", CS_BUS_REQUEST_ID_MAX },
};

/* Only a variant can be deeper than the signature says, or hold a file descriptor's number where none is expected. */
static gboolean
is_plain (GVariant *value,
          guint     depth,
          GError  **error)
{
  if (depth > CS_BUS_REQUEST_DEPTH_MAX)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                   _("The arguments are nested more than %d levels deep."), CS_BUS_REQUEST_DEPTH_MAX);
      return FALSE;
    }
  if (strchr (g_variant_get_type_string (value), 'h') != NULL)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                   _("The arguments contain a file descriptor, which no method accepts."));
      return FALSE;
    }
  if (strchr (g_variant_get_type_string (value), 'v') == NULL)
    return TRUE;
  for (gsize i = 0; i < g_variant_n_children (value); i++)
    {
      g_autoptr(GVariant) child = g_variant_get_child_value (value, i);

      if (!is_plain (child, depth + 1, error))
        return FALSE;
    }
  return TRUE;
}

/* Subtracts the values in @value from @left, and stops when that is used up. An array of numbers is one value. */
static gboolean
count_values (GVariant *value,
              gsize    *left)
{
  const char *type = g_variant_get_type_string (value);
  gsize n;

  if (!g_variant_is_container (value) || (type[0] == 'a' && strchr ("ynqiuxtd", type[1]) != NULL))
    return TRUE;
  n = g_variant_n_children (value);
  if (n > *left)
    return FALSE;
  *left -= n;
  for (gsize i = 0; i < n; i++)
    {
      g_autoptr(GVariant) child = g_variant_get_child_value (value, i);

      if (!count_values (child, left))
        return FALSE;
    }
  return TRUE;
}

/**
 * cs_bus_options_check_size:
 * @parameters: the arguments of a call
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT, with the bound
 *
 * Refuses arguments that are too large. Quick, so that it can be done for anybody.
 *
 * Returns: whether they may go on
 */
gboolean
cs_bus_options_check_size (GVariant *parameters,
                           GError  **error)
{
  gsize left = CS_BUS_REQUEST_VALUES_MAX, size;

  if (!count_values (parameters, &left))
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                   _("The arguments have more than %d values, which is the limit. Split the call."),
                   CS_BUS_REQUEST_VALUES_MAX);
      return FALSE;
    }
  size = g_variant_get_size (parameters);
  if (size > CS_BUS_REQUEST_SIZE_MAX)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                   _("The arguments take %zu bytes, and the limit is %d. Split the call."), size,
                   CS_BUS_REQUEST_SIZE_MAX);
      return FALSE;
    }
  return TRUE;
}

/**
 * cs_bus_options_check_depth:
 * @parameters: the arguments of a call
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT, with the bound
 *
 * Refuses arguments that are nested too deep or hold file descriptors. Looks at every variant in them.
 *
 * Returns: whether they may go on
 */
gboolean
cs_bus_options_check_depth (GVariant *parameters,
                            GError  **error)
{
  return is_plain (parameters, 0, error);
}

static gboolean
check_option (const CsBusRule *rule,
              const char      *name,
              GVariant        *value,
              GError         **error)
{
  g_autofree char *type = NULL;

  if (!cs_bus_rule_find_option (rule, name, &type))
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                   _("%s has no option '%s'. The D-Bus reference lists the options of each method."),
                   rule->method, name);
      return FALSE;
    }
  if (!g_variant_is_of_type (value, G_VARIANT_TYPE (type)))
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                   _("Option '%s' of %s has type '%s', but must have type '%s'."), name, rule->method,
                   g_variant_get_type_string (value), type);
      return FALSE;
    }
  for (guint i = 0; i < G_N_ELEMENTS (bounds); i++)
    if (g_str_equal (bounds[i].name, name) && g_variant_get_size (value) > bounds[i].bytes_max)
      {
        g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                     _("Option '%s' of %s is longer than the limit of %zu bytes."), name, rule->method,
                     bounds[i].bytes_max);
        return FALSE;
      }
  return TRUE;
}

static gboolean
check_options (const CsBusRule *rule,
               GVariant        *options,
               GError         **error)
{
  g_autoptr(GHashTable) seen = g_hash_table_new (g_str_hash, g_str_equal);

  for (gsize i = 0; i < g_variant_n_children (options); i++)
    {
      g_autoptr(GVariant) value = NULL;
      const char *name;

      g_variant_get_child (options, i, "{&sv}", &name, &value);
      if (!check_option (rule, name, value, error))
        return FALSE;
      if (!g_hash_table_add (seen, (gpointer) name))
        {
          g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                       _("Option '%s' of %s was given twice."), name, rule->method);
          return FALSE;
        }
    }
  return TRUE;
}

/**
 * cs_bus_options_split:
 * @rule: the method's rule
 * @parameters: all its arguments, of the types in the contract
 * @arguments: (out) (transfer full): those before the options, a tuple
 * @options: (out) (transfer full): the options, `a{sv}`; empty when the method has none
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT, naming an option that is unknown, of the wrong type, too long or given twice
 *
 * Takes the options off the arguments and checks them against the table.
 *
 * Returns: whether they are all right
 */
gboolean
cs_bus_options_split (const CsBusRule *rule,
                      GVariant        *parameters,
                      GVariant       **arguments,
                      GVariant       **options,
                      GError         **error)
{
  g_autoptr(GVariant) last = NULL;
  GVariantBuilder builder;
  gsize n = g_variant_n_children (parameters);
  gboolean has_options = (rule->flags & (CS_METHOD_CHANGES | CS_METHOD_OPTIONS)) != 0;

  g_return_val_if_fail (!has_options || n > 0, FALSE);

  if (has_options)
    {
      last = g_variant_get_child_value (parameters, --n);
      if (!check_options (rule, last, error))
        return FALSE;
    }
  g_variant_builder_init (&builder, G_VARIANT_TYPE_TUPLE);
  for (gsize i = 0; i < n; i++)
    {
      g_autoptr(GVariant) child = g_variant_get_child_value (parameters, i);

      g_variant_builder_add_value (&builder, child);
    }
  *arguments = g_variant_ref_sink (g_variant_builder_end (&builder));
  *options = last != NULL ? g_steal_pointer (&last) : g_variant_ref_sink (g_variant_new ("a{sv}", NULL));
  return TRUE;
}
