/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-process-prepare.h"
#include "cluster-resource-private.h"
#include "ocf-check.h"
#include "ocf-shells.h"

/* The very environment that a process of its own would get */
static char *
build_script (ClusterResource *resource,
              const OcfCall   *call,
              char           **own,
              OcfExit          expected)
{
  const ClusterProcessOptions options = { .environment = (const char *const *) own };
  g_autoptr(ClusterProcessUser) user = cluster_process_prepare_user (NULL, NULL);
  g_auto(ClusterProcessEnvironment) environment = { 0 };

  if (user == NULL || !cluster_process_prepare_environment (&environment, resource, user, &options, NULL))
    return NULL;
  return ocf_shell_build_script ((char **) environment.entries->pdata, call->identity->path, call->action, expected);
}

/* Takes over @shell (nullable). @script: where the call's script is cached */
static OcfExit
run (ClusterResource  *resource,
     const OcfCall    *call,
     char            **environment,
     OcfExit           expected,
     OcfShell         *shell,
     char            **script,
     GCancellable     *cancellable,
     char            **reason)
{
  OcfShellAnswer answer = OCF_SHELL_UNSURE;

  if (shell != NULL)
    {
      if (*script == NULL)
        *script = build_script (resource, call, environment, expected);
      if (*script != NULL)
        answer = ocf_shell_run (shell, *script, call->timeout_ms, cancellable);
      ocf_shells_give (call->identity->path, shell);
    }
  if (answer == OCF_SHELL_UNSURE)
    return ocf_action_run (resource, call, environment, cancellable, reason);
  if (answer == OCF_SHELL_SUCCESS)
    *reason = g_strdup ("");
  else if (answer == OCF_SHELL_CANCELLED)
    *reason = g_strdup (_("the action was canceled"));
  else
    *reason = g_strdup_printf (_("timed out after %u ms"), call->timeout_ms);
  return answer == OCF_SHELL_SUCCESS ? expected : OCF_TIMED_OUT;
}

/**
 * ocf_check_run:
 * @resource: a resource
 * @setup: its setup, the agent's lock held
 * @call: a recurring monitor
 * @cancellable: (nullable): ends it early
 * @reason: (out): what the agent said about it; empty when nothing
 *
 * Where an agent is checked often, for very many resources, a shell that is kept does it. Its word counts only when it says that all is well: what else it
 * says is asked again of a process of its own, as everywhere.
 *
 * Returns: as ocf_action_run()
 */
OcfExit
ocf_check_run (ClusterResource  *resource,
               OcfSetup         *setup,
               const OcfCall    *call,
               GCancellable     *cancellable,
               char            **reason)
{
  char **environment = ocf_setup_get_monitor (setup, call);
  /* A kept shell only runs `monitor` and only believes exit code 0. */
  gboolean needs_process = call->identity->is_lsb || cluster_resource_get_role (resource) == CLUSTER_ROLE_PRIMARY;
  OcfShell *shell = needs_process ? NULL : ocf_shells_take (call->identity->path, resource);

  return run (resource, call, environment, OCF_SUCCESS, shell, &setup->script, cancellable, reason);
}

/**
 * ocf_check_probe:
 * @resource: a resource, the agent's lock held
 * @call: a monitor with the interval 0
 * @cancellable: (nullable): ends it early
 * @reason: (out): what the agent said about it; empty when nothing
 *
 * As ocf_check_run(), for a probe. The expected answer is "not running". A copy that an earlier probe has found is always
 * examined by a separate process.
 *
 * Returns: as ocf_action_run()
 */
OcfExit
ocf_check_probe (ClusterResource  *resource,
                 const OcfCall    *call,
                 GCancellable     *cancellable,
                 char            **reason)
{
  g_auto(GStrv) environment = ocf_environment_build (call);
  gboolean needs_process = call->identity->is_lsb || !resource->host->is_temporary;
  OcfShell *shell = needs_process ? NULL : ocf_shells_take (call->identity->path, NULL);
  g_autofree char *script = NULL;

  return run (resource, call, environment, OCF_NOT_RUNNING, shell, &script, cancellable, reason);
}
