/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cluster-hand-back.h"
#include "cluster-process.h"
#include "cluster-reply.h"
#include "cluster-review-private.h"
#include "cluster-run.h"
#include "script-action.h"
#include "script-probe.h"

/* How long the script may take to clean up where the cluster does not wait for its answer */
#define TERMINATE_LIMIT_MS 10000

typedef struct
{
  int is_open; /* (atomic): the script was told to open and not yet to close */
} Script;

static gpointer
script_open (ClusterResource  *resource,
             GError          **error)
{
  Script *script = g_new0 (Script, 1);

  script->is_open = TRUE; /* it may be, by a monitor that has died: only the script can end what it left */
  return script;
}

static void
script_close (ClusterResource *resource)
{
  g_free (cluster_resource_get_instance (resource));
}

static ClusterResourceResult
get_online_result (ScriptResult result)
{
  switch (result)
    {
    case SCRIPT_DONE:
      return CLUSTER_RESOURCE_DONE;
    case SCRIPT_INVALID:
      return CLUSTER_RESOURCE_NOT_ON_ANY_NODE;
    case SCRIPT_NOT_STARTED:
      return CLUSTER_RESOURCE_NOT_ON_THIS_NODE;
    case SCRIPT_UNKNOWN_VERB:
    case SCRIPT_FAILED:
      break;
    }
  return CLUSTER_RESOURCE_FAILED;
}

static ClusterResourceResult
script_online (ClusterResource  *resource,
               GError          **error)
{
  Script *script = cluster_resource_get_instance (resource);
  GCancellable *cancellable = cluster_resource_get_cancellable (resource);
  g_autoptr(GError) problem = NULL;
  ScriptResult result;

  g_atomic_int_set (&script->is_open, TRUE);
  if (cluster_resource_was_found (resource))
    return CLUSTER_RESOURCE_DONE;
  result = script_action_run (resource, "open", CLUSTER_RUN_UNTIL_CANCELLED, cancellable, &problem);
  if (result == SCRIPT_DONE || result == SCRIPT_UNKNOWN_VERB)
    {
      g_clear_error (&problem);
      cluster_resource_report (resource, 1, _("running the script's online action"));
      result = script_action_run (resource, "online", CLUSTER_RUN_UNTIL_CANCELLED, cancellable, &problem);
    }
  if (problem != NULL)
    g_propagate_error (error, g_steal_pointer (&problem));
  return get_online_result (result);
}

/* Nothing that the script started lives on; then it is told that this is over. */
static void
clean_up (ClusterResource *resource)
{
  Script *script = cluster_resource_get_instance (resource);
  g_autoptr(GError) problem = NULL;
  ScriptResult result;

  if (!cluster_process_tree_is_empty (resource))
    cluster_resource_log (resource, G_LOG_LEVEL_WARNING, _("killing the processes that the script left running"));
  cluster_process_tree_kill (resource);
  if (!g_atomic_int_compare_and_exchange (&script->is_open, TRUE, FALSE))
    return;
  result = script_action_run (resource, "close", TERMINATE_LIMIT_MS, NULL, &problem);
  if (result != SCRIPT_DONE && result != SCRIPT_UNKNOWN_VERB)
    cluster_resource_log (resource, G_LOG_LEVEL_WARNING, "%s", problem->message);
  cluster_process_tree_kill (resource);
}

static ClusterResourceResult
script_offline (ClusterResource  *resource,
                GError          **error)
{
  if (script_action_run (resource, "offline", CLUSTER_RUN_UNTIL_CANCELLED, cluster_resource_get_cancellable (resource), error) != SCRIPT_DONE)
    return CLUSTER_RESOURCE_FAILED;
  clean_up (resource);
  return CLUSTER_RESOURCE_DONE;
}

static void
script_terminate (ClusterResource *resource)
{
  Script *script = cluster_resource_get_instance (resource);
  g_autoptr(GError) problem = NULL;
  ScriptResult result;

  /* What runs now must not undo what terminate does. */
  cluster_process_tree_kill (resource);
  if (!g_atomic_int_get (&script->is_open))
    return;
  result = script_action_run (resource, "terminate", TERMINATE_LIMIT_MS, NULL, &problem);
  if (result == SCRIPT_UNKNOWN_VERB)
    {
      g_clear_error (&problem);
      result = script_action_run (resource, "offline", TERMINATE_LIMIT_MS, NULL, &problem);
    }
  if (result != SCRIPT_DONE)
    {
      /* Many a script fails because there is nothing to end. */
      if (script_action_run (resource, "is-alive", TERMINATE_LIMIT_MS, NULL, NULL) == SCRIPT_DONE)
        {
          cluster_resource_signal_remains (resource, "%s", problem->message);
          return;
        }
      cluster_resource_log (resource, G_LOG_LEVEL_WARNING, "%s", problem->message);
    }
  clean_up (resource);
}

static guint
get_check_timeout_ms (ClusterResource *resource)
{
  return (guint) cluster_resource_get_integer (resource, "CheckTimeoutMs");
}

static gboolean
script_looks_alive (ClusterResource *resource)
{
  ScriptResult result = script_action_run (resource, "looks-alive", get_check_timeout_ms (resource), cluster_resource_get_cancellable (resource), NULL);

  return result == SCRIPT_DONE || result == SCRIPT_UNKNOWN_VERB;
}

static gboolean
script_is_alive (ClusterResource  *resource,
                 GError          **error)
{
  return script_action_run (resource, "is-alive", get_check_timeout_ms (resource), cluster_resource_get_cancellable (resource), error) == SCRIPT_DONE;
}

static GVariant *
find_problems (GVariant *properties,
               gboolean  is_local)
{
  g_auto(GVariantBuilder) problems = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("aa{sv}"));
  g_autoptr(GVariant) parameters = g_variant_lookup_value (properties, "Parameters", G_VARIANT_TYPE ("a{ss}"));
  g_autoptr(GError) error = NULL;
  const char *path = "";

  g_variant_lookup (properties, "ScriptPath", "&s", &path);
  if (!g_path_is_absolute (path))
    cluster_reply_add_problem (&problems, "ScriptPath", _("'%.256s' is not an absolute path"), path);
  else if (is_local && !g_file_test (path, G_FILE_TEST_IS_EXECUTABLE))
    cluster_reply_add_problem (&problems, "ScriptPath", _("'%.256s' is missing or not executable on this node; install it and make it executable with chmod +x"), path);
  if (!script_action_check_parameters (parameters, &error))
    cluster_reply_add_problem (&problems, "Parameters", "%s", error->message);
  return g_variant_builder_end (&problems);
}

static ClusterResourceResult
script_control (ClusterResource *resource, const char *verb, GVariant *input, GVariant **output, GError **error)
{
  if (!g_str_equal (verb, CLUSTER_HAND_BACK_VERB))
    return CLUSTER_RESOURCE_UNKNOWN_VERB;
  return cluster_hand_back_add (output, "warnings", _("it will not start after a reboot, unless you enable a systemd unit for it"));
}

static ClusterResourceResult
script_type_control (const char  *type_name,
                     const char  *verb,
                     GVariant    *input,
                     GVariant   **output,
                     GError     **error)
{
  gboolean is_local = g_str_equal (verb, "check");

  if (!is_local && !g_str_equal (verb, "validate"))
    return CLUSTER_RESOURCE_UNKNOWN_VERB;
  *output = g_variant_ref_sink (g_variant_new_parsed ("{'problems': <%*>}", find_problems (input, is_local)));
  return CLUSTER_RESOURCE_DONE;
}

static void
script_review (ClusterResource *resource,
               ClusterReview   *review)
{
  g_autoptr(GVariant) input = cluster_review_dup_input (review, resource);
  const char *path = "/";

  g_variant_lookup (input, "ScriptPath", "&s", &path);
  cluster_review_add_problems (review, find_problems (input, !cluster_review_may_lack_path (review, path)), CLUSTER_REVIEW_OBSTACLE);
}

#define RESTART CLUSTER_PROPERTY_RESTART

static const ClusterPropertySpec properties[] = {
  { "ScriptPath", "s", NULL, 0, 0, NULL, NULL, CLUSTER_PROPERTY_REQUIRED | RESTART, N_("Absolute path of the script, which receives the action as its argument") },
  { "Parameters", "a{ss}", "@a{ss} {}", 0, 0, NULL, NULL, RESTART, N_("Parameters passed to the script as CLUSTER_PARAM_NAME environment variables") },
  { "User", "s", "''", 0, 0, NULL, NULL, RESTART, N_("User to run the script as; root if empty") },
  { "CheckTimeoutMs", "u", "20000", 1, 3600000, NULL, "ms", 0, N_("Timeout for the looks-alive and is-alive checks") },
  { NULL },
};

static const ClusterResourceTable table = {
  .abi = CLUSTER_RESOURCE_ABI,
  .size = sizeof (ClusterResourceTable),
  .type_name = "generic-script",
  .display_name = N_("Generic Script"),
  .description = N_("A custom script that starts, checks and stops an application"),
  .version = PACKAGE_VERSION,
  .properties = properties,
  .open = script_open,
  .close = script_close,
  .online = script_online,
  .offline = script_offline,
  .probe = script_probe,
  .review = script_review,
  .terminate = script_terminate,
  .looks_alive = script_looks_alive,
  .is_alive = script_is_alive,
  .resource_control = script_control,
  .resource_type_control = script_type_control,
};

const ClusterResourceTable *
cluster_resource_startup (const char  *type_name,
                          guint        abi_min,
                          guint        abi_max,
                          GError     **error)
{
  if (g_str_equal (type_name, table.type_name) && abi_min <= CLUSTER_RESOURCE_ABI && CLUSTER_RESOURCE_ABI <= abi_max)
    return &table;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INCOMPATIBLE, _("this module provides type '%s' only for Resource API version %d"), table.type_name,
               CLUSTER_RESOURCE_ABI);
  return NULL;
}
