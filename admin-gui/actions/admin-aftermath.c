/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-aftermath.h"
#include "admin-toast.h"

/* What becomes of an act after it was decided. */
typedef struct
{
  AdminRequest *request;   /* (owned) */
  GWeakRef toasts;         /* of a window that may be closed meanwhile */
} Aftermath;

static void
aftermath_free (Aftermath *self)
{
  g_object_unref (self->request);
  g_weak_ref_clear (&self->toasts);
  g_free (self);
}

G_DEFINE_AUTOPTR_CLEANUP_FUNC (Aftermath, aftermath_free)

static void
ended_cb (GObject      *source,
          GAsyncResult *result,
          gpointer      user_data)
{
  g_autoptr(Aftermath) self = user_data;
  g_autoptr(AdwToastOverlay) toasts = g_weak_ref_get (&self->toasts);
  g_autoptr(GError) error = NULL;
  g_autofree char *subject = NULL, *text = NULL;

  if (cluster_outcome_wait_finish (CLUSTER_OUTCOME (source), result, &error) || toasts == NULL || gtk_widget_get_root (GTK_WIDGET (toasts)) == NULL)
    return;
  subject = admin_request_get_subject (self->request);
  text = g_strdup_printf (_("%s: %s. %s"), _(admin_request_get_action (self->request)->verb), subject, error->message);
  admin_toast_show (toasts, admin_toast_new_problem (text));
}

/**
 * admin_aftermath_follow:
 * @request: what was done
 * @outcomes: (element-type ClusterOutcome): what was decided
 * @toasts: where it is told when it fails later
 */
void
admin_aftermath_follow (AdminRequest    *request,
                        GPtrArray       *outcomes,
                        AdwToastOverlay *toasts)
{
  for (guint i = 0; i < outcomes->len; i++)
    {
      Aftermath *self;

      if (cluster_outcome_get_job_path (outcomes->pdata[i]) == NULL)
        continue;
      self = g_new0 (Aftermath, 1);
      self->request = g_object_ref (request);
      g_weak_ref_init (&self->toasts, toasts);
      cluster_outcome_wait_async (outcomes->pdata[i], NULL, ended_cb, self);
    }
}
