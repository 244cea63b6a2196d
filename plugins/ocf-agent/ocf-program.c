/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cluster-run.h"
#include "ocf-program.h"

/* Runs a command in the C locale and returns its output as valid UTF-8, or NULL unless it exits with 0. Blocks. */
char *
ocf_program_ask (const char *const *argv, guint timeout_ms, GError **error)
{
  g_auto (GStrv) environment = g_environ_setenv (g_get_environ (), "LC_ALL", "C", TRUE);
  /* Podman and LVM may leave daemons. */
  const ClusterRun run = {
    .argv = argv, .starts_daemon = TRUE, .environment = (const char *const *) environment, .accepts_any_status = TRUE
  };
  g_auto (ClusterRunResult) result = { 0 };

  if (!cluster_run (&run, timeout_ms, &result, error))
    return NULL;
  if (result.status == 0)
    return g_steal_pointer (&result.output);
  /* Callers search all of standard error, because the cause may follow many warnings. */
  if (result.exit_code < 0)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _ ("%s crashed"), argv[0]);
  else
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _ ("%s failed: %s"), argv[0],
                 g_strstrip (g_strdelimit (result.errors, "\n", ' ')));
  return NULL;
}
