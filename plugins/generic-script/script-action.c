/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>
#include <sys/wait.h>

#include "cluster-error.h"
#include "cluster-run.h"
#include "script-action.h"

#define EXIT_UNKNOWN_VERB 3
/* Of each stream. More could reach the rate limit of the journal, which would drop the last lines. */
#define LOGGED_LINES_MAX 200

/* execve(2): one string, its name included, is at most 32 pages */
#define VALUE_MAX_BYTES (128 * 1024 - 256)

static gboolean
is_variable_name (const char *name)
{
  if (*name == '\0' || g_ascii_isdigit (*name) || strlen (name) > 200)
    return FALSE;
  for (const char *at = name; *at != '\0'; at++)
    if (!g_ascii_isalnum (*at) && *at != '_')
      return FALSE;
  return TRUE;
}

/**
 * script_action_check_parameters:
 * @parameters: (nullable): `a{ss}`
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT: a name that no shell could read, or a value longer than the kernel passes on
 *
 * Returns: whether all can be given to a script
 */
gboolean
script_action_check_parameters (GVariant  *parameters,
                                GError   **error)
{
  GVariantIter iter;
  const char *name;
  const char *value;

  if (parameters == NULL)
    return TRUE;
  g_variant_iter_init (&iter, parameters);
  while (g_variant_iter_next (&iter, "{&s&s}", &name, &value))
    {
      if (!is_variable_name (name))
        {
          g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                       _("'%.64s' is not a valid parameter name; use letters, digits and '_', starting with a letter"), name);
          return FALSE;
        }
      if (strlen (value) > VALUE_MAX_BYTES)
        {
          g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                       _("the value of parameter '%s' is longer than %d bytes; store it in a file and pass the file name"), name, VALUE_MAX_BYTES);
          return FALSE;
        }
    }
  return TRUE;
}

static char **
build_environment (ClusterResource  *resource,
                   GError          **error)
{
  g_autoptr(GVariant) parameters = cluster_resource_get_property (resource, "Parameters");
  g_autoptr(GPtrArray) environment = g_ptr_array_new_with_free_func (g_free);
  GVariantIter iter;
  const char *name;
  const char *value;

  if (!script_action_check_parameters (parameters, error))
    return NULL;
  if (parameters != NULL)
    {
      g_variant_iter_init (&iter, parameters);
      while (g_variant_iter_next (&iter, "{&s&s}", &name, &value))
        g_ptr_array_add (environment, g_strdup_printf ("CLUSTER_PARAM_%s=%s", name, value));
    }
  g_ptr_array_add (environment, NULL);
  return (char **) g_ptr_array_free (g_steal_pointer (&environment), FALSE);
}

static ScriptResult
judge (const ClusterRunResult  *ended,
       const char              *path,
       const char              *verb,
       GError                 **error)
{
  int status = ended->status;
  const char *reason = ended->reason;

  if (status == 0)
    return SCRIPT_DONE;
  if (WIFSIGNALED (status))
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_MODULE_FAILED, _("'%.256s %s' was killed by signal %d%s%s"), path, verb, WTERMSIG (status),
                 *reason != '\0' ? ": " : "", reason);
  else
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("'%.256s %s' failed with exit code %d%s%s"), path, verb, WEXITSTATUS (status),
                 *reason != '\0' ? ": " : "", reason);
  return WIFEXITED (status) && WEXITSTATUS (status) == EXIT_UNKNOWN_VERB ? SCRIPT_UNKNOWN_VERB : SCRIPT_FAILED;
}

static void
log_output (ClusterResource *resource,
            const char      *printed,
            const char      *verb)
{
  g_auto(GStrv) lines = g_strsplit (printed, "\n", -1);
  guint count = g_strv_length (lines), first = count - MIN (count, LOGGED_LINES_MAX);

  if (first > 0)
    cluster_resource_log (resource, G_LOG_LEVEL_MESSAGE, "%s: …", verb);
  for (guint i = first; i < count; i++)
    if (*lines[i] != '\0')
      cluster_resource_log (resource, G_LOG_LEVEL_MESSAGE, "%s: %s", verb, lines[i]);
}

static ScriptResult
get_start_result (const GError *error)
{
  if (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND) || g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_AUTHORIZED)
      || g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT))
    return SCRIPT_NOT_STARTED;
  return SCRIPT_FAILED;
}

/**
 * script_action_run:
 * @resource: a resource
 * @verb: what the script shall do
 * @timeout_ms: how long it may take, or %CLUSTER_RUN_UNTIL_CANCELLED
 * @cancellable: (nullable): ends it early
 * @error: for every result but done: what happened, with the last line that the script printed to its standard error
 *
 * Runs the script with one verb. A script that is cut short is killed with its commands, but not its daemons.
 *
 * Returns: how it ended
 */
ScriptResult
script_action_run (ClusterResource  *resource,
                   const char       *verb,
                   guint             timeout_ms,
                   GCancellable     *cancellable,
                   GError          **error)
{
  g_autofree char *path = cluster_resource_dup_string (resource, "ScriptPath");
  g_autofree char *user = cluster_resource_dup_string (resource, "User");
  g_auto(GStrv) environment = build_environment (resource, error);
  const char *argv[] = { path, verb, NULL };
  g_autofree char *name = g_strjoin (" ", path, verb, NULL);
  const ClusterRun run = { .argv = argv, .name = name, .resource = resource, .starts_daemon = TRUE, .environment = (const char *const *) environment,
                           .user = user, .output = CLUSTER_RUN_OUTPUT_TAIL, .quote = CLUSTER_RUN_QUOTE_LAST_LINE, .accepts_any_status = TRUE,
                           .cancellable = cancellable };
  g_auto(ClusterRunResult) ended = { 0 };
  g_autoptr(GError) problem = NULL;
  ScriptResult result = SCRIPT_FAILED;

  if (environment == NULL)
    return SCRIPT_INVALID;
  if (path == NULL || !g_path_is_absolute (path))
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("ScriptPath '%.256s' is not an absolute path"),
                   path != NULL ? path : "");
      return SCRIPT_INVALID;
    }
  if (cluster_run (&run, timeout_ms, &ended, &problem))
    result = judge (&ended, path, verb, error);
  else
    {
      result = get_start_result (problem);
      g_propagate_error (error, g_steal_pointer (&problem));
    }
  /* The checks also fail at every probe of a standby. */
  if (result == SCRIPT_FAILED && ended.has_started && !g_str_has_suffix (verb, "-alive"))
    {
      log_output (resource, ended.output, verb);
      log_output (resource, ended.errors, verb);
    }
  return result;
}
