/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-action.h"
#include "admin-job-words.h"

/* What is said of an operation. */

/**
 * admin_job_is_running:
 * @job: an operation
 *
 * Returns: whether it has not ended yet
 */
gboolean
admin_job_is_running (ClusterJob *job)
{
  return g_strcmp0 (cluster_job_get_state (job), "running") == 0;
}

/**
 * admin_job_dup_title:
 * @job: an operation
 *
 * Returns: (transfer full): what it does, and to what
 */
char *
admin_job_dup_title (ClusterJob *job)
{
  const AdminAction *action = admin_action_find_by_job (cluster_job_get_kind (job));
  ClusterObject *target = cluster_job_get_target (job);

  return g_strdup_printf (_("%s: %s"), action != NULL ? _(action->verb) : cluster_job_get_kind (job), target != NULL ? cluster_object_get_name (target) : "–");
}

/**
 * admin_job_dup_phase:
 * @job: an operation
 *
 * Returns: (transfer full): what it does now, or how it ended
 */
char *
admin_job_dup_phase (ClusterJob *job)
{
  g_autoptr(GVariant) result = cluster_object_get_value (CLUSTER_OBJECT (job), "Result");
  const char *state = cluster_job_get_state (job) != NULL ? cluster_job_get_state (job) : "", *message = "";

  if (admin_job_is_running (job))
    return g_strdup (cluster_job_get_phase (job) != NULL ? cluster_job_get_phase (job) : "");
  if (result != NULL)
    g_variant_lookup (result, "message", "&s", &message);
  if (*message != '\0')
    return g_strdup (message);
  return g_strdup (g_str_equal (state, "done") ? _("Done") : g_str_equal (state, "cancelled") ? _("Canceled") : _("Failed"));
}
