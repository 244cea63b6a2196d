/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "application-progress.h"

struct _ApplicationProgress
{
  ClusterResource *resource;
  guint seconds;
  GAsyncQueue *end; /* anything in it ends @thread */
  GThread *thread;  /* (nullable): the system had none to spare */
};

static gpointer
report_cb (gpointer user_data)
{
  ApplicationProgress *self = user_data;

  for (guint i = 1; i <= self->seconds && g_async_queue_timeout_pop (self->end, G_USEC_PER_SEC) == NULL; i++)
    cluster_resource_report (self->resource, i, _("%s has been running for %u s (timeout %u s)"), "offline", i, self->seconds);
  return NULL;
}

/**
 * application_progress_start:
 * @resource: a resource that goes offline
 * @seconds: how long that may take
 *
 * Reports progress each second, so that PendingTimeoutMs does not cut short the time that the application was given.
 *
 * Returns: (transfer full): for application_progress_stop()
 */
ApplicationProgress *
application_progress_start (ClusterResource *resource,
                            guint            seconds)
{
  ApplicationProgress *self = g_new0 (ApplicationProgress, 1);

  self->resource = resource;
  self->seconds = seconds;
  self->end = g_async_queue_new ();
  self->thread = g_thread_try_new ("progress", report_cb, self, NULL);
  return self;
}

/**
 * application_progress_stop:
 * @self: (transfer full): what reports
 *
 * Nothing is reported once this has returned.
 */
void
application_progress_stop (ApplicationProgress *self)
{
  g_async_queue_push (self->end, self);
  if (self->thread != NULL)
    g_thread_join (self->thread);
  g_async_queue_unref (self->end);
  g_free (self);
}
