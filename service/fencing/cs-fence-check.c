/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cluster-fence-agents.h"
#include "cluster-lookup.h"
#include "cs-fence-check.h"
#include "cs-fence-device.h"
#include "cs-fence-schema.h"

/* Parameters of a fence device, held against those that its agent declares. No error repeats a value: it may be a secret. */

static gboolean
is_required (GVariant *row)
{
  g_autofree const char **flags = NULL;

  return g_variant_lookup (row, "flags", "^a&s", &flags) && g_strv_contains (flags, "required");
}

/* By its name, or by its former one. */
static GVariant *
find_row (GVariant   *rows,
          const char *name)
{
  for (gsize i = 0; i < g_variant_n_children (rows) && *name != '\0'; i++)
    {
      g_autoptr(GVariant) row = g_variant_get_child_value (rows, i);

      if (g_str_equal (cluster_lookup_text (row, "name"), name) || g_str_equal (cluster_lookup_text (row, "obsoletes"), name))
        return g_steal_pointer (&row);
    }
  return NULL;
}

/* Empty: it has only one. */
static const char *
other_name_of (GVariant   *row,
               const char *name)
{
  return cluster_lookup_text (row, g_str_equal (cluster_lookup_text (row, "name"), name) ? "obsoletes" : "name");
}

static gboolean
is_given (GHashTable *present,
          GVariant   *values,
          const char *name)
{
  g_autoptr(GVariant) coming = values != NULL ? g_variant_lookup_value (values, name, NULL) : NULL;
  GVariant *value = coming == NULL && present != NULL ? g_hash_table_lookup (present, name) : coming;
  g_autofree char *text = value != NULL ? cs_fence_device_to_parameter (value) : NULL;

  return text != NULL && *text != '\0';
}

static gboolean
refuse_removal (const char  *agent,
                const char  *name,
                GError     **error)
{
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("%s requires a value for “%s”"), agent, name);
  return FALSE;
}

/* Agents compare choices whatever their case. */
static gboolean
check_choice (const char  *agent,
              GVariant    *row,
              const char  *name,
              const char  *text,
              GError     **error)
{
  g_auto(GStrv) choices = NULL;
  g_autofree char *all = NULL;

  if (!g_variant_lookup (row, "choices", "^as", &choices) || choices[0] == NULL)
    return TRUE;
  for (guint i = 0; choices[i] != NULL; i++)
    if (g_ascii_strcasecmp (choices[i], text) == 0)
      return TRUE;
  all = g_strjoinv (", ", choices);
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("%s does not accept this value for “%s”. Use one of: %s"), agent, name, all);
  return FALSE;
}

static gboolean
check_value (const char  *agent,
             GVariant    *row,
             const char  *name,
             GVariant    *value,
             GError     **error)
{
  const char *type = cluster_lookup_text (row, "type");
  g_autofree char *text = cs_fence_device_to_parameter (value);
  g_autoptr(GVariant) meant = text != NULL ? cs_fence_schema_parse (type, text) : NULL;

  if (text == NULL)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("Parameter “%s” cannot be passed to a fence agent. The name may contain only letters, digits, “_” and “-”, and "
                                                                         "the value must be a single line"), name);
  else if (g_str_has_prefix (text, "secret:"))
    return TRUE; /* only root can read what it stands for */
  else if (*text == '\0' && is_required (row))
    return refuse_removal (agent, name, error);
  else if (meant != NULL && cluster_fence_parameter_voids_proof (agent, name, text))
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("With “%s”, %s reports a node as off while it is still running. Remove this parameter"), name, agent);
  else if (meant != NULL)
    return check_choice (agent, row, name, text, error);
  else if (*type == 'b')
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("%s does not accept this value for “%s”. Use one of: %s"), agent, name, "yes, no");
  else
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("%s does not accept this value for “%s”. Use a whole number without a unit"), agent, name);
  return FALSE;
}

/**
 * cs_fence_check_values:
 * @agent: name of a fence agent
 * @rows: `properties` of its schema
 * @present: (nullable): name → value, what the device has; it is not judged, so that it can be mended bit by bit
 * @values: `a{sv}`, what it is to get
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT
 *
 * Returns: whether the agent understands them
 */
gboolean
cs_fence_check_values (const char  *agent,
                       GVariant    *rows,
                       GHashTable  *present,
                       GVariant    *values,
                       GError     **error)
{
  for (gsize i = 0; i < g_variant_n_children (values); i++)
    {
      g_autoptr(GVariant) value = NULL, row = NULL;
      g_autofree char *name = NULL;

      g_variant_get_child (values, i, "{sv}", &name, &value);
      row = find_row (rows, name);
      if (g_str_equal (name, "action") || g_str_equal (name, "nodename"))
        g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("The cluster passes “%s” to the agent itself. Set the device's Action and Plugs properties instead"), name);
      else if (row == NULL)
        g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("%s has no configurable parameter “%s”. To list its parameters, run: cluster fence agent %s"), agent, name, agent);
      else if (is_given (present, values, other_name_of (row, name)))
        g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("“%s” is an alias of “%s”, which is also set. Use only one of them"), name, other_name_of (row, name));
      else if (check_value (agent, row, name, value, error))
        continue;
      return FALSE;
    }
  return TRUE;
}

/**
 * cs_fence_check_removal:
 * @agent: name of a fence agent
 * @rows: `properties` of its schema
 * @present: name → value, what the device has
 * @names: what it is to lose
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT
 *
 * Returns: whether the agent can do without them
 */
gboolean
cs_fence_check_removal (const char         *agent,
                        GVariant           *rows,
                        GHashTable         *present,
                        const char *const  *names,
                        GError            **error)
{
  for (guint i = 0; names[i] != NULL; i++)
    {
      g_autoptr(GVariant) row = find_row (rows, names[i]);
      const char *other;

      if (row == NULL || !is_required (row) || !is_given (present, NULL, names[i]))
        continue;
      other = other_name_of (row, names[i]);
      if (!is_given (present, NULL, other) || g_strv_contains (names, other))
        return refuse_removal (agent, names[i], error);
    }
  return TRUE;
}

/**
 * cs_fence_check_complete:
 * @agent: name of a fence agent
 * @rows: `properties` of its schema
 * @present: (nullable): name → value, what the device has
 * @values: (nullable): `a{sv}`, what it is to get
 * @device: its name
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT, with all that is missing
 *
 * Returns: whether the agent has all it needs
 */
gboolean
cs_fence_check_complete (const char  *agent,
                         GVariant    *rows,
                         GHashTable  *present,
                         GVariant    *values,
                         const char  *device,
                         GError     **error)
{
  g_autoptr(GString) missing = g_string_new (NULL);

  for (gsize i = 0; i < g_variant_n_children (rows); i++)
    {
      g_autoptr(GVariant) row = g_variant_get_child_value (rows, i);

      if (is_required (row) && !is_given (present, values, cluster_lookup_text (row, "name")) && !is_given (present, values, cluster_lookup_text (row, "obsoletes")))
        g_string_append_printf (missing, "%s%s", missing->len > 0 ? ", " : "", cluster_lookup_text (row, "name"));
    }
  if (missing->len == 0)
    return TRUE;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("Fence device “%s” cannot fence any node because %s is missing required parameters. Set these parameters: %s"), device, agent, missing->str);
  return FALSE;
}

/**
 * cs_fence_check_actions:
 * @agent: name of a fence agent
 * @schema: its schema
 * @shares_level: whether its device is in one fence level with another device
 * @error: %CLUSTER_ERROR_UNSUPPORTED
 *
 * Returns: whether the agent has the actions that it needs there
 */
gboolean
cs_fence_check_actions (const char  *agent,
                        GVariant    *schema,
                        gboolean     shares_level,
                        GError     **error)
{
  g_autofree const char **actions = NULL;
  const char *why;

  if (g_variant_lookup (schema, "unusable", "&s", &why))
    g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_UNSUPPORTED, why);
  else if (shares_level && g_variant_lookup (schema, "actions", "^a&s", &actions) && !g_strv_contains (actions, "off"))
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_UNSUPPORTED, _("%s has no “off” action, so it cannot share a fence level with another device"), agent);
  else
    return TRUE;
  return FALSE;
}
