/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "cluster-excerpt.h"
#include "cluster-fence-agents.h"
#include "cs-fence-device.h"
#include "cs-fence-parameters.h"
#include "cs-fence-schema.h"
#include "cs-fence-usage.h"

/* How a fence agent has to be called, according to its metadata, and how to read its output. */

#define LIMIT_MIN_S 60
#define MARGIN_S 30
/* With the margin, this stays below the time that the coordinator allows a device on top of its configured waits. */
#define DEFAULTS_MAX_S 360
#define REASON_LINES 3
#define REASON_LINE_CHARACTERS 300

/**
 * cs_fence_usage_check_agent:
 * @metadata: of an agent
 * @agent: the name that it is installed under
 * @error: %CLUSTER_ERROR_UNSUPPORTED
 *
 * Fabric agents need unfencing. An agent such as fence_kdump, which only waits for a message, has `off` and no other
 * power action.
 *
 * Returns: whether the agent can power off or reset a machine
 */
gboolean
cs_fence_usage_check_agent (CsFenceMetadata *metadata, const char *agent, GError **error)
{
  gboolean can_reboot = cs_fence_metadata_has_action (metadata, "reboot");
  gboolean knows_power =
    can_reboot || cs_fence_metadata_has_action (metadata, "on") || cs_fence_metadata_has_action (metadata, "status");

  if (!can_reboot && !cs_fence_metadata_has_action (metadata, "off"))
    g_set_error (
      error, CLUSTER_ERROR, CLUSTER_ERROR_UNSUPPORTED,
      _ (
        "%s has neither an “off” nor a “reboot” action, so it cannot fence a node. Choose another agent from “cluster fence agents”"),
      agent);
  else if (metadata->needs_unfencing || !knows_power || !cluster_fence_agent_cuts_power (agent)
           || !cluster_fence_agent_cuts_power (metadata->name))
    g_set_error (
      error, CLUSTER_ERROR, CLUSTER_ERROR_UNSUPPORTED,
      _ (
        "%s does not cut the power, so it cannot prove that a node has stopped. Choose another agent from “cluster fence agents”"),
      agent);
  else
    return TRUE;
  return FALSE;
}

/* Agents accept a parameter under its former name, and with `-` and `_` interchanged. */
static gboolean
is_same_name (const char *a, const char *b)
{
  g_autofree char *first = g_strdup (a), *second = g_strdup (b);

  return a != NULL && g_str_equal (g_strdelimit (first, "-", '_'), g_strdelimit (second, "-", '_'));
}

static CsFenceParameter *
find_parameter (CsFenceMetadata *metadata, const char *name)
{
  for (guint i = 0; i < metadata->parameters->len; i++)
    {
      CsFenceParameter *parameter = metadata->parameters->pdata[i];

      if (is_same_name (parameter->name, name) || is_same_name (parameter->obsoletes, name))
        return parameter;
    }
  return NULL;
}

static gboolean
means (const char *text, gboolean truth)
{
  g_autofree char *stripped = g_strstrip (g_strdup (text != NULL ? text : ""));
  g_autoptr (GVariant) value = cs_fence_schema_parse ("b", stripped);

  return value != NULL && g_variant_get_boolean (value) == truth;
}

/**
 * cs_fence_usage_is_passed:
 * @metadata: of an agent
 * @name: a parameter of a device
 * @value: its value
 *
 * Many agents only test whether a boolean parameter is present, so a false one is left out unless it overrides a true
 * default. Parameters that make an agent succeed without cutting the power are always left out.
 *
 * Returns: whether the agent is to get the parameter
 */
gboolean
cs_fence_usage_is_passed (CsFenceMetadata *metadata, const char *name, const char *value)
{
  CsFenceParameter *parameter = find_parameter (metadata, name);

  if (g_str_equal (name, "help") || g_str_equal (name, "version")
      || cluster_fence_parameter_is_withheld (metadata->name, name))
    return FALSE;
  return parameter == NULL || !g_str_equal (parameter->type, "boolean") || !means (value, FALSE)
         || means (parameter->fallback, TRUE);
}

/**
 * cs_fence_usage_prefers_reboot:
 * @metadata: of an agent
 * @parameters: `a{ss}`, of a device
 *
 * Returns: whether a node is rebooted with the action `reboot` rather than with `off` and `on`
 */
gboolean
cs_fence_usage_prefers_reboot (CsFenceMetadata *metadata, GVariant *parameters)
{
  CsFenceParameter *declared = cs_fence_metadata_find (metadata, "method");
  const char *method = declared != NULL ? declared->fallback : NULL;

  /* A power device acknowledges a cycle before the machine is off. Agents that default to it wait for the reset. */
  if (cluster_fence_agent_get_proof (metadata->name) != CLUSTER_FENCE_PROOF_POWER || g_strcmp0 (method, "cycle") == 0)
    g_variant_lookup (parameters, "method", "&s", &method);
  return cs_fence_metadata_has_action (metadata, "reboot")
         && (!cs_fence_metadata_has_action (metadata, "on")
             || (method != NULL && g_ascii_strcasecmp (method, "cycle") == 0));
}

/**
 * cs_fence_usage_ignores_plug:
 * @metadata: of an agent
 * @parameters: `a{ss}`, of a device
 *
 * Agents for management boards offer `port_as_ip`, and use the plug only when it is set. Two other agents offer it too.
 *
 * Returns: whether the device acts on the same machine whichever node is to be fenced
 */
gboolean
cs_fence_usage_ignores_plug (CsFenceMetadata *metadata, GVariant *parameters)
{
  const char *value = NULL;

  g_variant_lookup (parameters, "port_as_ip", "&s", &value);
  return cs_fence_metadata_find (metadata, "port_as_ip") != NULL && !means (value, TRUE)
         && !g_str_equal (metadata->name, "fence_vmware") && !g_str_equal (metadata->name, "fence_powerman");
}

/**
 * cs_fence_usage_choose_test:
 * @metadata: of an agent
 * @wanted: `status` or `monitor`
 *
 * Returns: (transfer none): the most telling action that the agent has in place of @wanted
 */
const char *
cs_fence_usage_choose_test (CsFenceMetadata *metadata, const char *wanted)
{
  const char *const actions[] = { wanted, "monitor", "validate-all" };

  for (guint i = 0; i < G_N_ELEMENTS (actions); i++)
    if (cs_fence_metadata_has_action (metadata, actions[i]))
      return actions[i];
  return "metadata";
}

static gboolean
applies (const char *name, gboolean switches_power)
{
  return switches_power || !(g_str_equal (name, "delay") || g_str_has_prefix (name, "power"));
}

/**
 * cs_fence_usage_get_limit_ms:
 * @metadata: of an agent
 * @parameters: `a{ss}`, of a device
 * @switches_power: the action is `off`, `on` or `reboot`
 *
 * Returns: the time after which the agent is killed: enough for all its own delays and timeouts, whether they are set
 * or defaults
 */
guint
cs_fence_usage_get_limit_ms (CsFenceMetadata *metadata, GVariant *parameters, gboolean switches_power)
{
  guint given_s = 0, defaults_s = switches_power ? metadata->fence_timeout_s : 0;
  const char *name, *value;
  GVariantIter iter;

  g_variant_iter_init (&iter, parameters);
  while (g_variant_iter_next (&iter, "{&s&s}", &name, &value))
    {
      if (applies (name, switches_power))
        given_s =
          MIN (given_s + cs_fence_parameter_get_wait_s (name, value), cs_fence_parameters_get_wait_s (parameters));
      if (switches_power
          && ((is_same_name (name, "disable_timeout") && means (value, TRUE))
              || (is_same_name (name, "power_timeout") && g_str_equal (value, "0"))))
        defaults_s += DEFAULTS_MAX_S; /* the agent would wait for ever */
    }
  for (guint i = 0; i < metadata->parameters->len; i++)
    {
      CsFenceParameter *parameter = metadata->parameters->pdata[i];

      if (applies (parameter->name, switches_power) && !g_variant_lookup (parameters, parameter->name, "&s", NULL))
        defaults_s += cs_fence_parameter_get_wait_s (parameter->name, parameter->fallback);
    }
  return MAX (LIMIT_MIN_S, MARGIN_S + given_s + MIN (defaults_s, DEFAULTS_MAX_S)) * 1000;
}

static gboolean
matches (const char *pattern, const char *line)
{
  return g_regex_match_simple (pattern, line, G_REGEX_CASELESS, 0);
}

static void
add_reason (GPtrArray *reasons, const char *line)
{
  const char *level = strstr (line, "ERROR: ");
  const char *text = level != NULL && (level == line || g_ascii_isdigit (*line)) ? level + strlen ("ERROR: ") : line;
  g_autofree char *reason = cluster_excerpt_characters (text, REASON_LINE_CHARACTERS);

  if (g_ptr_array_find_with_equal_func (reasons, reason, g_str_equal, NULL))
    return;
  if (reasons->len == REASON_LINES)
    g_ptr_array_remove_index (reasons, 1); /* the first error is often the cause of the others */
  g_ptr_array_add (reasons, g_steal_pointer (&reason));
}

/**
 * cs_fence_usage_find_reason:
 * @output: what a failed agent printed, as UTF-8
 *
 * Picks the lines that report an error, and the last line. Debug output, the frames of a traceback and the hint about
 * `-h` are skipped.
 *
 * Returns: (transfer full): the reason on one line; empty if the agent gave none
 */
char *
cs_fence_usage_find_reason (const char *output)
{
  g_autoptr (GPtrArray) reasons = g_ptr_array_new_with_free_func (g_free);
  g_auto (GStrv) lines = g_strsplit (output, "\n", -1);
  const char *last = NULL;

  for (guint i = 0; lines[i] != NULL; i++)
    {
      if (*g_strchomp (lines[i]) == '\0' || matches ("use '-h' for usage|^([-0-9:, ]+ )?(DEBUG|INFO): ", lines[i]))
        continue;
      last = lines[i];
      if (matches ("^(?!\\s).*(error|fail)", last))
        add_reason (reasons, last);
    }
  if (last != NULL)
    add_reason (reasons, last);
  g_ptr_array_add (reasons, NULL);
  return g_strjoinv ("; ", (char **) reasons->pdata);
}
