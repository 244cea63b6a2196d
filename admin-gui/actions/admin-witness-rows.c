/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-askpass.h"
#include "admin-votes.h"
#include "admin-witness-rows.h"

/* The rows of Set Witness: a server with its token, or a shared disk. */

#define KEY "admin-witness-rows"

enum
{
  KIND_SERVER,
  KIND_DISK
};

typedef struct
{
  AdminRequest *request;   /* (owned) */
  GCancellable *enrolling; /* (owned) (nullable) */
  GtkWidget *kind, *path, *host, *token, *status, *enroll;
} Rows;

static void
stop_enrolling (Rows *rows)
{
  g_cancellable_cancel (rows->enrolling);
  g_clear_object (&rows->enrolling);
}

static void
free_rows (gpointer data)
{
  Rows *rows = data;

  stop_enrolling (rows);
  g_object_unref (rows->request);
  g_free (rows);
}

static char *
dup_text (GtkWidget *row)
{
  return g_strstrip (g_strdup (gtk_editable_get_text (GTK_EDITABLE (row))));
}

static void
show_status (Rows *rows, const char *text)
{
  adw_action_row_set_subtitle (ADW_ACTION_ROW (rows->status), text);
  gtk_widget_set_sensitive (rows->enroll,
                            rows->enrolling == NULL && admin_request_get (rows->request, ADMIN_CHOICE_TEXT) != NULL);
}

/* Any edit ends an enrollment, whose token may no longer belong to the host. */
static void
changed_cb (GObject *group)
{
  Rows *rows = g_object_get_data (group, KEY);
  gboolean is_server = adw_combo_row_get_selected (ADW_COMBO_ROW (rows->kind)) == KIND_SERVER;
  g_autofree char *place = dup_text (is_server ? rows->host : rows->path), *token = dup_text (rows->token);
  const char *at = is_server && place != NULL ? strrchr (place, '@') : NULL; /* only the enrollment needs the user */

  stop_enrolling (rows);
  gtk_widget_set_visible (rows->path, !is_server);
  gtk_widget_set_visible (rows->host, is_server);
  gtk_widget_set_visible (rows->status, is_server);
  gtk_widget_set_visible (rows->token, is_server);
  admin_request_set (rows->request, ADMIN_CHOICE_TYPE, is_server ? "server" : NULL);
  admin_request_set (rows->request, ADMIN_CHOICE_TEXT, at != NULL ? at + 1 : place);
  admin_request_set (rows->request, ADMIN_CHOICE_CONTENT, is_server ? token : NULL);
  show_status (rows, _ ("Logs in to the server as root and gets a token. Without SSH, run "
                        "“cluster-witness-server enroll” there and paste the token below."));
  g_signal_emit_by_name (group, "changed");
}

static void
enroll_in_thread (GTask *task, gpointer remote, gpointer task_data, GCancellable *cancellable)
{
  GError *error = NULL;
  char *token = cluster_remote_enroll_witness (remote, cancellable, &error);

  if (token != NULL)
    g_task_return_pointer (task, token, g_free);
  else
    g_task_return_error (task, error);
}

static void
enrolled_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  g_autoptr (GError) error = NULL;
  g_autofree char *token = g_task_propagate_pointer (G_TASK (result), &error);
  Rows *rows = user_data;

  if (g_cancellable_is_cancelled (g_task_get_cancellable (G_TASK (result))))
    return; /* @rows may be freed */
  g_clear_object (&rows->enrolling);
  if (token != NULL)
    gtk_editable_set_text (GTK_EDITABLE (rows->token), token);
  show_status (rows, token != NULL ? _ ("Received a token. Choose Set Witness to finish.") : error->message);
}

static void
enroll_cb (GObject *group)
{
  Rows *rows = g_object_get_data (group, KEY);
  g_autofree char *host = dup_text (rows->host);
  const char *hosts[] = { host, NULL };
  g_autoptr (ClusterRemote) remote = cluster_remote_new (hosts);
  g_autoptr (GTask) task = NULL;

  admin_askpass_use (remote);
  cluster_remote_set_interactive (remote, TRUE);
  rows->enrolling = g_cancellable_new ();
  task = g_task_new (remote, rows->enrolling, enrolled_cb, rows);
  g_task_run_in_thread (task, enroll_in_thread);
  show_status (rows, _ ("Connecting…"));
}

static GtkWidget *
add_row (AdwPreferencesGroup *group, GType type, const char *title)
{
  GtkWidget *row = g_object_new (type, "use-markup", FALSE, "title", title, NULL);

  adw_preferences_group_add (group, row);
  return row;
}

static GtkWidget *
add_entry (AdwPreferencesGroup *group, GType type, const char *title, const char *text)
{
  GtkWidget *row = add_row (group, type, title);

  g_object_set (row, "text", text != NULL ? text : "", "activates-default", TRUE, NULL);
  g_signal_connect_object (row, "changed", G_CALLBACK (changed_cb), group, G_CONNECT_SWAPPED);
  return row;
}

/* @group: gets the rows, and emits its signal `changed` when they have changed @request */
void
admin_witness_rows_add (AdwPreferencesGroup *group, AdminRequest *request)
{
  ClusterClient *client = cluster_object_get_client (admin_request_get_object (request));
  g_autofree char *path = admin_votes_dup_witness_field (client, "path");
  g_autofree char *host = admin_votes_dup_witness_field (client, "host");
  const char *known = admin_request_get (request, ADMIN_CHOICE_TEXT);
  gboolean is_server = known != NULL ? admin_request_get (request, ADMIN_CHOICE_TYPE) != NULL : path == NULL;
  const char *const titles[] = { _ ("Witness Server"), _ ("Shared Disk"), NULL };
  g_autoptr (GtkStringList) kinds = gtk_string_list_new (titles);
  Rows *rows = g_new0 (Rows, 1);

  rows->request = g_object_ref (request);
  g_object_set_data_full (G_OBJECT (group), KEY, rows, free_rows);
  rows->kind = add_row (group, ADW_TYPE_COMBO_ROW, _ ("Type"));
  g_object_set (rows->kind, "model", kinds, "selected", is_server ? KIND_SERVER : KIND_DISK, NULL);
  rows->path = add_entry (group, ADW_TYPE_ENTRY_ROW, _ ("Shared disk, partition or file"),
                          known != NULL && !is_server ? known : path);
  rows->host =
    add_entry (group, ADW_TYPE_ENTRY_ROW, _ ("Host name or address"), known != NULL && is_server ? known : host);
  rows->status = add_row (group, ADW_TYPE_ACTION_ROW, _ ("Enrollment over SSH"));
  rows->token = add_entry (group, ADW_TYPE_PASSWORD_ENTRY_ROW, _ ("Token"), NULL);
  rows->enroll = admin_text_button_new (_ ("_Enroll"));
  gtk_widget_set_valign (rows->enroll, GTK_ALIGN_CENTER);
  adw_action_row_add_suffix (ADW_ACTION_ROW (rows->status), rows->enroll);
  g_signal_connect_object (rows->kind, "notify::selected", G_CALLBACK (changed_cb), group, G_CONNECT_SWAPPED);
  g_signal_connect_object (rows->enroll, "clicked", G_CALLBACK (enroll_cb), group, G_CONNECT_SWAPPED);
  g_signal_connect_swapped (group, "unrealize", G_CALLBACK (stop_enrolling), rows);
  changed_cb (G_OBJECT (group));
}
