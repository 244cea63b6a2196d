/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cluster-run.h"
#include "cs-setup-control.h"

/* Longer than systemd lets Corosync take to stop and to start. */
#define LIMIT_MS 600000

char *
cs_setup_run (const char *const *words, GError **error)
{
  static const char *const environment[] = { "PATH=/usr/sbin:/usr/bin:/sbin:/bin", "LC_ALL=C.UTF-8", NULL };
  const ClusterRun run = { .argv = words, .environment = environment, .accepts_any_status = TRUE };
  g_auto (ClusterRunResult) result = { 0 };

  if (!cluster_run (&run, LIMIT_MS, &result, error))
    return NULL;
  if (result.status == 0)
    return g_steal_pointer (&result.output);
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _ ("“%s %s” failed: %s"), words[0],
               words[1] != NULL ? words[1] : "", *result.reason != '\0' ? result.reason : g_strstrip (result.output));
  return NULL;
}

char *
cs_setup_control (const CsSetupPlaces *places, const char *what, const char *const *words, GError **error)
{
  const char *own[] = { places->control, what, NULL };

  return cs_setup_run (places->control != NULL ? own : words, error);
}
