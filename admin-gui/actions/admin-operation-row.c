/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-job-time.h"
#include "admin-job-words.h"
#include "admin-moment.h"
#include "admin-operation-row.h"
#include "admin-standing.h"
#include "admin-state.h"

/**
 * AdminOperationRow:
 *
 * One operation of the cluster, live: what it does to what, how far it is, and how it ended.
 */
struct _AdminOperationRow
{
  AdwPreferencesRow parent_instance;

  ClusterJob *job;      /* (owned) */
  guint tick_id;        /* while it runs */
  GtkWidget *image;
  GtkWidget *title;
  GtkWidget *phase;
  GtkWidget *progress;
  GtkWidget *cancel;
  GtkWidget *error;     /* why it was not cancelled */
};

G_DEFINE_FINAL_TYPE (AdminOperationRow, admin_operation_row, ADW_TYPE_PREFERENCES_ROW)

static void
admin_operation_row_dispose (GObject *object)
{
  g_clear_handle_id (&ADMIN_OPERATION_ROW (object)->tick_id, g_source_remove);
  G_OBJECT_CLASS (admin_operation_row_parent_class)->dispose (object);
}

static void
admin_operation_row_finalize (GObject *object)
{
  g_clear_object (&ADMIN_OPERATION_ROW (object)->job);
  G_OBJECT_CLASS (admin_operation_row_parent_class)->finalize (object);
}

static void
admin_operation_row_class_init (AdminOperationRowClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = admin_operation_row_dispose;
  G_OBJECT_CLASS (klass)->finalize = admin_operation_row_finalize;
}

static void
cancelled_cb (GObject      *source,
              GAsyncResult *result,
              gpointer      user_data)
{
  g_autoptr(AdminOperationRow) self = user_data;
  g_autoptr(GError) error = NULL;
  g_autoptr(ClusterOutcome) outcome = cluster_object_call_finish (CLUSTER_OBJECT (source), result, &error);

  if (outcome != NULL)
    return;
  gtk_label_set_text (GTK_LABEL (self->error), error->message);
  gtk_widget_set_visible (self->error, TRUE);
  gtk_widget_set_sensitive (self->cancel, TRUE);
}

static void
cancel_cb (AdminOperationRow *self)
{
  gtk_widget_set_sensitive (self->cancel, FALSE);
  gtk_widget_set_visible (self->error, FALSE);
  cluster_object_call_async (CLUSTER_OBJECT (self->job), "Cancel", NULL, NULL, NULL, cancelled_cb, g_object_ref (self));
}

static GtkWidget *
new_line (const char *style)
{
  GtkWidget *label = gtk_label_new ("");

  gtk_label_set_wrap (GTK_LABEL (label), TRUE);
  gtk_label_set_wrap_mode (GTK_LABEL (label), PANGO_WRAP_WORD_CHAR);
  gtk_label_set_lines (GTK_LABEL (label), 3);
  gtk_label_set_ellipsize (GTK_LABEL (label), PANGO_ELLIPSIZE_END);
  gtk_label_set_xalign (GTK_LABEL (label), 0);
  if (style != NULL)
    gtk_widget_add_css_class (label, style);
  return label;
}

static void
admin_operation_row_init (AdminOperationRow *self)
{
  GtkWidget *line = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 12), *texts = gtk_box_new (GTK_ORIENTATION_VERTICAL, 3);

  self->image = gtk_image_new ();
  self->title = new_line (NULL);
  self->phase = new_line ("dim-label");
  self->error = new_line ("error");
  gtk_widget_set_visible (self->error, FALSE);
  self->progress = gtk_progress_bar_new ();
  self->cancel = gtk_button_new_with_label (_("Cancel"));
  gtk_widget_set_tooltip_text (self->cancel, _("Cancel the operation. Completed steps are not undone."));
  gtk_widget_set_valign (self->cancel, GTK_ALIGN_CENTER);
  g_signal_connect_object (self->cancel, "clicked", G_CALLBACK (cancel_cb), self, G_CONNECT_SWAPPED);
  gtk_box_append (GTK_BOX (texts), self->title);
  gtk_box_append (GTK_BOX (texts), self->phase);
  gtk_box_append (GTK_BOX (texts), self->progress);
  gtk_box_append (GTK_BOX (texts), self->error);
  gtk_widget_set_hexpand (texts, TRUE);
  gtk_box_append (GTK_BOX (line), self->image);
  gtk_box_append (GTK_BOX (line), texts);
  gtk_box_append (GTK_BOX (line), self->cancel);
  gtk_widget_set_margin_start (line, 12);
  gtk_widget_set_margin_end (line, 12);
  gtk_widget_set_margin_top (line, 9);
  gtk_widget_set_margin_bottom (line, 9);
  gtk_list_box_row_set_child (GTK_LIST_BOX_ROW (self), line);
  gtk_list_box_row_set_activatable (GTK_LIST_BOX_ROW (self), FALSE);
}

/* What it does or how it ended, when, and how long. */
static char *
describe (ClusterJob *job)
{
  g_autofree char *phase = admin_job_dup_phase (job), *time = admin_job_time_describe (job);
  g_autofree char *start = admin_job_is_running (job) ? NULL : admin_moment_format (admin_job_time_get_start (job));
  const char *parts[] = { phase, start, time };
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < G_N_ELEMENTS (parts); i++)
    if (parts[i] != NULL && *parts[i] != '\0')
      g_string_append_printf (text, "%s%s", text->len > 0 ? " · " : "", parts[i]);
  return g_string_free (text, FALSE);
}

static const AdminState *
get_state (ClusterJob *job)
{
  const char *state = cluster_job_get_state (job);

  return admin_state_find (admin_job_is_running (job) ? "pending" : g_strcmp0 (state, "done") == 0 ? "ready" : g_strcmp0 (state, "cancelled") == 0 ? "stopped" : state);
}

static void
update (AdminOperationRow *self)
{
  gboolean is_running = admin_job_is_running (self->job);
  g_autofree char *title = admin_job_dup_title (self->job);
  g_autofree char *phase = describe (self->job);
  g_autofree char *spoken = g_strdup_printf (_("%s: %s"), title, phase);

  if (!is_running)
    g_clear_handle_id (&self->tick_id, g_source_remove);
  gtk_image_set_from_icon_name (GTK_IMAGE (self->image), get_state (self->job)->icon_name);
  gtk_widget_set_css_classes (self->image, (const char *[]) { get_state (self->job)->style, NULL });
  gtk_label_set_text (GTK_LABEL (self->title), title);
  gtk_label_set_text (GTK_LABEL (self->phase), phase);
  gtk_widget_set_tooltip_text (self->phase, is_running ? NULL : phase); /* why it failed may be longer than its lines */
  gtk_widget_set_visible (self->phase, *phase != '\0');
  gtk_progress_bar_set_fraction (GTK_PROGRESS_BAR (self->progress), cluster_job_get_progress (self->job));
  gtk_widget_set_visible (self->progress, is_running);
  gtk_widget_set_visible (self->cancel,
                          is_running && admin_standing_can_change (cluster_object_get_client (CLUSTER_OBJECT (self->job))));
  admin_accessible_set_name (GTK_WIDGET (self), spoken);
  admin_accessible_set_name (self->progress, title);
}

static gboolean
tick_cb (gpointer user_data)
{
  update (user_data);
  return G_SOURCE_CONTINUE;
}

/**
 * admin_operation_row_new:
 * @job: an operation
 *
 * Returns: (transfer floating): its row
 */
GtkWidget *
admin_operation_row_new (ClusterJob *job)
{
  AdminOperationRow *self = g_object_new (ADMIN_TYPE_OPERATION_ROW, NULL);

  self->job = g_object_ref (job);
  self->tick_id = g_timeout_add_seconds (1, tick_cb, self);
  g_signal_connect_object (job, "changed", G_CALLBACK (update), self, G_CONNECT_SWAPPED);
  update (self);
  return GTK_WIDGET (self);
}
