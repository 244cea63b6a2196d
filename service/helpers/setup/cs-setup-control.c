/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-setup-control.h"

char *
cs_setup_run (const char *const *words, GError **error)
{
  static const char *const environment[] = { "PATH=/usr/sbin:/usr/bin:/sbin:/bin", "LC_ALL=C.UTF-8", NULL };
  g_autofree char *output = NULL, *errors = NULL;
  int status;

  if (!g_spawn_sync ("/", (char **) words, (char **) environment, G_SPAWN_SEARCH_PATH_FROM_ENVP, NULL, NULL, &output,
                     &errors, &status, error))
    return NULL;
  if (g_spawn_check_wait_status (status, NULL))
    return g_steal_pointer (&output);
  g_strstrip (errors);
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _ ("“%s %s” failed: %s"), words[0],
               words[1] != NULL ? words[1] : "", *errors != '\0' ? errors : g_strstrip (output));
  return NULL;
}

char *
cs_setup_control (const CsSetupPlaces *places, const char *what, const char *const *words, GError **error)
{
  const char *own[] = { places->control, what, NULL };

  return cs_setup_run (places->control != NULL ? own : words, error);
}
