/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-command-syntax.h"
#include "cs-engine-state.h"
#include "cs-gate-private.h"
#include "cs-health-url.h"
#include "cs-secret.h"

/* The commands and the health check of a resource. */

static gboolean
check_quotes (const char *name, const char *command, GError **error)
{
  g_autoptr (GError) cause = NULL;

  if (*command == '\0' || g_shell_parse_argv (command, NULL, NULL, &cause))
    return TRUE;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
               cause->code == G_SHELL_ERROR_EMPTY_STRING ? _ ("%s has no program. To remove it, set it to nothing")
                                                         : _ ("%s has an unmatched quote"),
               name);
  return FALSE;
}

/* Some programs expand a pattern themselves, so it is not refused. */
static void
warn_of_pattern (CsGate *gate, const char *name, const char *command)
{
  g_autofree char *warning = NULL;

  if (!g_regex_match_simple ("^[^'\"]*\\s/[^\\s'\"\\\\*]*+\\*", command, 0, 0))
    return;
  warning = g_strdup_printf (_ ("%s is run without a shell, so “*” is not expanded to file names"), name);
  cs_request_add_warning (gate->request, warning);
}

/* A command that only gets a warning is then in the list of problems. */
static gboolean
check_syntax (CsGate *gate, const char *object, const CsKey *parts, const char *command)
{
  const char *name = cs_overlay_get_string (gate->after, object, "Name");

  if (!parts->is_private && !check_quotes (parts->property, command, &gate->error))
    return FALSE;
  warn_of_pattern (gate, parts->property, command);
  if (cs_command_check (parts->property, command, &gate->error)
      || (!gate->is_lenient && !(parts->is_private && cs_command_may_be_literal (command))))
    return gate->error == NULL;
  g_prefix_error (&gate->error, "%s: ", name != NULL ? name : parts->id);
  cs_request_add_warning (gate->request, gate->error->message);
  g_clear_error (&gate->error);
  return TRUE;
}

/* A restore or an undo brings back what an older release has accepted. The list of problems then reports it. */
gboolean
cs_gate_check_command (CsGate *gate, const char *key, const CsKey *parts, GVariant *value)
{
  g_autofree char *object = g_strndup (key, parts->object_length);
  GVariant *stored = cs_tree_lookup (gate->after->base, key, NULL);
  const char *type_name, *text;
  g_autoptr (CsHealthUrl) url = NULL;

  if (parts->kind != CS_OBJECT_RESOURCE || gate->source == CS_GATE_RESTORE || gate->source == CS_GATE_UNDO
      || !g_variant_is_of_type (value, G_VARIANT_TYPE_STRING) || (stored != NULL && g_variant_equal (stored, value)))
    return TRUE;
  text = g_variant_get_string (value, NULL);
  type_name = cs_overlay_get_string (gate->after, object, "Type");
  if (cs_command_is_property (type_name != NULL ? cs_model_get_type_by_name (gate->engine->model, type_name) : NULL,
                              parts->property, parts->is_private, value))
    return check_syntax (gate, object, parts, text);
  if (!cs_key_is (parts, CS_OBJECT_RESOURCE, "HealthCheck") || g_str_equal (text, CS_SECRET_PLACEHOLDER))
    return TRUE;
  url = cs_health_url_parse (text, NULL, &gate->error);
  g_prefix_error_literal (&gate->error, "HealthCheck: ");
  return url != NULL;
}
