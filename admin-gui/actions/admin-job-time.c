/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-duration.h"
#include "admin-job-time.h"
#include "admin-job-words.h"

/* How long an operation takes, beside how long its plan said. The cluster keeps neither: they are known of what was begun here. */

#define KEY "admin-job-time"

typedef struct
{
  gint64 began_us;     /* both by the monotonic clock */
  gint64 ended_us;     /* 0: not yet */
  guint expected_ms;   /* 0: there was no plan */
} Times;

static void
note_end (ClusterJob *job)
{
  Times *times = g_object_get_data (G_OBJECT (job), KEY);

  if (times->ended_us == 0 && !admin_job_is_running (job))
    times->ended_us = g_get_monotonic_time ();
}

/* Two times that are compared are not rounded to the same. */
static char *
format_exactly (gint64 duration_ms)
{
  /* Translators: seconds */
  return g_strdup_printf (_("%.1f s"), (double) duration_ms / 1000);
}

/* By the clock of the cluster, which may be ahead of this one. */
static gint64
get_age_ms (ClusterJob *job)
{
  return MAX (g_get_real_time () - (gint64) admin_job_time_get_start (job), 0) / 1000;
}

/**
 * admin_job_time_follow:
 * @client: (nullable): a client
 * @outcome: what was decided there; may have no operation
 * @began_us: when it was asked for, by the monotonic clock
 * @expected_ms: what the plan said; 0: there was none
 */
void
admin_job_time_follow (ClusterClient  *client,
                       ClusterOutcome *outcome,
                       gint64          began_us,
                       guint           expected_ms)
{
  const char *path = cluster_outcome_get_job_path (outcome);
  ClusterObject *job = client != NULL && path != NULL ? cluster_client_get_object (client, path) : NULL;
  Times times = { began_us, 0, expected_ms };

  if (job == NULL)
    return;
  g_object_set_data_full (G_OBJECT (job), KEY, g_memdup2 (&times, sizeof times), g_free);
  g_signal_connect (job, "changed::State", G_CALLBACK (note_end), NULL);
  note_end (CLUSTER_JOB (job));
}

/**
 * admin_job_time_get_start:
 * @job: an operation
 *
 * Returns: when it began, microseconds UTC; 0: not told
 */
guint64
admin_job_time_get_start (ClusterJob *job)
{
  g_autoptr(GVariant) started = cluster_object_get_value (CLUSTER_OBJECT (job), "Started");

  return started != NULL ? g_variant_get_uint64 (started) : 0;
}

/**
 * admin_job_time_describe:
 * @job: an operation
 *
 * Returns: (transfer full) (nullable): how long it lasts or lasted, and how long it was to; %NULL when that is not known
 */
char *
admin_job_time_describe (ClusterJob *job)
{
  Times *times = g_object_get_data (G_OBJECT (job), KEY);
  g_autofree char *taken = NULL, *expected = NULL;

  if (times == NULL)
    return admin_job_is_running (job) && admin_job_time_get_start (job) != 0 ? admin_duration_format (get_age_ms (job)) : NULL;
  note_end (job);
  if (admin_job_is_running (job))
    taken = admin_duration_format ((g_get_monotonic_time () - times->began_us) / 1000);
  else
    taken = format_exactly ((times->ended_us - times->began_us) / 1000);
  if (times->expected_ms == 0)
    return g_steal_pointer (&taken);
  expected = admin_job_is_running (job) ? admin_duration_format (times->expected_ms) : format_exactly (times->expected_ms);
  /* Translators: how long something took, and how long it was to take */
  return g_strdup_printf (_("%s (predicted: %s)"), taken, expected);
}
