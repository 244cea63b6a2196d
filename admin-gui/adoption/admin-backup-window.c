/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-backup-job.h"
#include "admin-backup-window.h"
#include "admin-backup.h"
#include "admin-moment.h"
#include "admin-outlook.h"
#include "admin-volume-change.h"
#include "cluster-adoption-text.h"
#include "cluster-backup-client.h"
#include "cluster-lookup.h"
#include "cluster-translate.h"

/* Sets up, makes and restores the backups of a group, one job at a time. The jobs word all plans and results. */

struct _AdminBackupWindow
{
  AdwWindow parent_instance;

  AdminConnection *connection;
  char *group_path;
  AdminBackupJob *job; /* (nullable) */
  const char *verb;    /* of the last job */
  GVariant *input;     /* (nullable): of the last job */
  GVariant *plan;      /* (nullable): the last one that was shown */
  GPtrArray *ids;      /* of the backups in @names; the first is empty */

  GtkWidget *groups, *state, *run, *test, *confirmation, *confirm, *set, *restoring, *restore_files;
  GtkWidget *footer, *secret, *outcome, *result, *work;
  GtkWidget *copy, *repository, *password, *schedule, *path, *directory;
  GtkSwitch *external;
  AdwComboRow *choice;
  GtkStringList *names;
  GtkProgressBar *progress;
};

G_DEFINE_FINAL_TYPE (AdminBackupWindow, admin_backup_window, ADW_TYPE_WINDOW)

static void start (AdminBackupWindow *self, const char *verb, GVariant *input);

static const char *
get_text (GtkWidget *row)
{
  return gtk_editable_get_text (GTK_EDITABLE (row));
}

static ClusterObject *
find_group (AdminBackupWindow *self)
{
  ClusterClient *client = self->connection != NULL ? admin_connection_get_live_client (self->connection) : NULL;

  return client != NULL ? cluster_client_get_object (client, self->group_path) : NULL;
}

static ClusterObject *
find_resource (AdminBackupWindow *self)
{
  return find_group (self) != NULL ? admin_backup_find_resource (find_group (self)) : NULL;
}

static char *
dup_setting (AdminBackupWindow *self, const char *name)
{
  return find_resource (self) != NULL ? admin_volume_change_dup_setting (find_resource (self), name) : g_strdup ("");
}

static gboolean
has_flag (AdminBackupWindow *self, const char *name)
{
  ClusterObject *resource = find_resource (self);
  g_autoptr (GVariant) settings = resource != NULL ? cluster_object_get_value (resource, "PrivateProperties") : NULL;

  return settings != NULL && cluster_lookup_flag (settings, name);
}

static void
update (AdminBackupWindow *self)
{
  ClusterObject *group = find_group (self), *resource = find_resource (self);
  g_autoptr (AdminRemark) remark = group != NULL ? admin_backup_describe (group, TRUE) : NULL;
  g_autofree char *repository = dup_setting (self, "Repository"), *command = dup_setting (self, "Command");
  gboolean saves = !has_flag (self, "External") && (*repository != '\0' || *command != '\0');
  gboolean has_restic = saves && *command == '\0', is_external;

  if (self->connection == NULL)
    return;
  is_external = gtk_switch_get_active (self->external);
  g_object_set (self->state, "title", remark != NULL ? admin_remark_get_title (remark) : _ ("Unknown"), "subtitle",
                remark != NULL ? admin_remark_get_text (remark) : "", NULL);
  gtk_widget_set_sensitive (self->groups, group != NULL && self->job == NULL);
  gtk_widget_set_visible (self->work, self->job != NULL);
  gtk_widget_set_visible (self->footer, self->job != NULL || gtk_widget_get_visible (self->outcome)
                                          || gtk_widget_get_visible (self->secret));
  gtk_widget_set_visible (self->run, saves);
  gtk_widget_set_visible (self->test, has_restic);
  gtk_widget_set_visible (self->restoring, *repository != '\0');
  gtk_widget_set_visible (self->confirmation, has_restic && !has_flag (self, "PasswordIsKept"));
  gtk_widget_set_sensitive (self->confirm, *get_text (self->copy) != '\0');
  gtk_widget_set_sensitive (self->repository, !is_external);
  gtk_widget_set_sensitive (self->password, !is_external);
  gtk_widget_set_sensitive (self->schedule, !is_external);
  gtk_widget_set_sensitive (self->set, is_external || *get_text (self->repository) != '\0' || *command != '\0');
  gtk_button_set_label (GTK_BUTTON (self->set), resource != NULL ? _ ("Change…") : _ ("Set Up…"));
  gtk_widget_set_sensitive (self->restore_files, *get_text (self->directory) != '\0');
}

static char *
join_lines (GVariant *status, const char *const *keys)
{
  g_autoptr (GPtrArray) lines = cluster_backup_list_texts (status, keys);

  return admin_outlook_join (lines);
}

static void
show_result (AdminBackupWindow *self, const char *text, gboolean is_error)
{
  gtk_label_set_text (GTK_LABEL (self->result), text);
  (is_error ? gtk_widget_add_css_class : gtk_widget_remove_css_class) (self->result, "error");
  gtk_widget_set_visible (self->outcome, *text != '\0');
}

static void
agreed_cb (AdminBackupWindow *self)
{
  start (self, self->verb, self->input);
}

static void
append_lines (GtkWidget *box, GVariant *plan, const char *key, const char *style)
{
  g_autofree char *text = join_lines (plan, (const char *[]){ key, NULL });

  gtk_box_append (GTK_BOX (box), g_object_new (GTK_TYPE_LABEL, "label", text, "visible", *text != '\0', "wrap", TRUE,
                                               "wrap-mode", PANGO_WRAP_WORD_CHAR, "xalign", 0.0, "css-classes",
                                               (const char *[]){ style, NULL }, NULL));
}

static void
ask (AdminBackupWindow *self, GVariant *plan)
{
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 12);
  g_auto (GVariantDict) input = G_VARIANT_DICT_INIT (self->input);
  gboolean is_restore = g_str_equal (self->verb, "restore");
  gboolean replaces = is_restore && *cluster_lookup_text (self->input, "to") == '\0';
  AdwMessageDialog *dialog = ADW_MESSAGE_DIALOG (adw_message_dialog_new (
    GTK_WINDOW (self), replaces ? _ ("Replace the Data of the Group?") : _ ("Carry out this plan?"), NULL));
  GtkWidget *scroller = g_object_new (GTK_TYPE_SCROLLED_WINDOW, "child", box, "hscrollbar-policy", GTK_POLICY_NEVER,
                                      "width-request", 440, "min-content-height", 240, NULL);

  append_lines (box, plan, "warnings", "warning");
  append_lines (box, plan, "notes", "body");
  g_clear_pointer (&self->plan, g_variant_unref);
  self->plan = g_variant_ref (plan);
  cluster_backup_accept_plan (&input, plan);
  g_variant_unref (self->input);
  self->input = g_variant_ref_sink (g_variant_dict_end (&input));
  admin_accessible_set_name (scroller, _ ("Plan"));
  adw_message_dialog_set_extra_child (dialog, scroller);
  adw_message_dialog_add_responses (dialog, "cancel", _ ("_Cancel"), "agree",
                                    is_restore ? _ ("_Restore") : _ ("_Apply"), NULL);
  adw_message_dialog_set_response_appearance (dialog, "agree",
                                              replaces ? ADW_RESPONSE_DESTRUCTIVE : ADW_RESPONSE_SUGGESTED);
  adw_message_dialog_set_default_response (dialog, replaces ? "cancel" : "agree");
  adw_message_dialog_set_close_response (dialog, "cancel");
  g_signal_connect_object (dialog, "response::agree", G_CALLBACK (agreed_cb), self, G_CONNECT_SWAPPED);
  gtk_window_present (GTK_WINDOW (dialog));
}

/* Without an ID, the job chooses the backup. */
static void
offer_backups (AdminBackupWindow *self, GPtrArray *backups)
{
  gtk_string_list_splice (self->names, 0, self->ids->len, (const char *[]){ _ ("The newest complete backup"), NULL });
  g_ptr_array_set_size (self->ids, 0);
  g_ptr_array_add (self->ids, g_strdup (""));
  for (guint i = backups != NULL ? backups->len : 0; i-- > 0;)
    {
      GVariant *backup = backups->pdata[i];
      g_autofree char *time = NULL;
      gint64 seconds = 0;

      g_variant_lookup (backup, "time", "x", &seconds);
      time = admin_moment_format ((guint64) seconds * G_USEC_PER_SEC);
      gtk_string_list_take (self->names,
                            g_strjoin (" · ", time, cluster_lookup_text (backup, "series"),
                                       cluster_lookup_flag (backup, "complete") ? NULL : _ ("Incomplete"), NULL));
      g_ptr_array_add (self->ids, g_strdup (cluster_lookup_text (backup, "id")));
    }
  adw_combo_row_set_selected (self->choice, 0);
}

static void
finish (AdminBackupWindow *self, GVariant *status)
{
  gboolean is_set = g_str_equal (self->verb, "set");
  g_autoptr (GVariant) news =
    is_set && self->plan != NULL ? cluster_backup_drop_plan (status, self->plan) : g_variant_ref (status);
  /* The message of `set` names the command that confirms the password, for which the window has a field. */
  g_autofree char *text =
    join_lines (news, (const char *[]){ "error", is_set ? "" : "message", "doubts", "warning", "warnings", NULL });
  g_autoptr (GPtrArray) backups = cluster_adoption_get_list (status, "backups");
  gboolean has_failed = *cluster_lookup_text (status, "error") != '\0';

  if (*cluster_lookup_text (status, "password") != '\0')
    {
      gtk_label_set_text (GTK_LABEL (self->secret), cluster_lookup_text (status, "password"));
      gtk_widget_set_visible (self->secret, TRUE);
    }
  if (has_failed)
    show_result (self, text, TRUE);
  else if (cluster_lookup_flag (self->input, "plan"))
    ask (self, status);
  else if (g_str_equal (self->verb, "list"))
    {
      g_autofree char *count = g_strdup_printf (
        g_dngettext (GETTEXT_PACKAGE, "%u backup was found.", "%u backups were found.", backups->len), backups->len);

      offer_backups (self, backups);
      show_result (self, count, FALSE);
    }
  else
    {
      show_result (self, is_set && *text == '\0' ? _ ("The backups are set up.") : text, FALSE);
      gtk_editable_set_text (GTK_EDITABLE (self->password), "");
      gtk_editable_set_text (GTK_EDITABLE (self->copy), "");
      if (is_set)
        offer_backups (self, NULL);
      else if (g_str_equal (self->verb, "confirm"))
        gtk_widget_set_visible (self->secret, FALSE);
    }
}

static void
reported_cb (AdminBackupWindow *self, GVariant *status)
{
  g_autofree char *activity = cluster_translate_text (cluster_lookup_text (status, "activity"));
  int percent = -1;

  if (cluster_lookup_flag (status, "done"))
    {
      g_clear_object (&self->job);
      finish (self, status);
      update (self);
      return;
    }
  g_variant_lookup (status, "percent", "i", &percent);
  gtk_progress_bar_set_text (self->progress, activity);
  if (percent >= 0)
    gtk_progress_bar_set_fraction (self->progress, percent / 100.0);
  else
    gtk_progress_bar_pulse (self->progress);
}

/* @input may be floating, or NULL. */
static void
start (AdminBackupWindow *self, const char *verb, GVariant *input)
{
  input = g_variant_ref_sink (input != NULL ? input : g_variant_new ("a{sv}", NULL));
  g_clear_pointer (&self->input, g_variant_unref);
  self->input = input;
  self->verb = verb;
  if (find_group (self) == NULL)
    show_result (self, _ ("Not connected to the cluster. Your input has been kept."), TRUE);
  else
    {
      show_result (self, "", FALSE);
      gtk_progress_bar_set_text (self->progress, "");
      gtk_progress_bar_set_fraction (self->progress, 0);
      self->job = admin_backup_job_start (self->connection, find_group (self), verb, input);
      g_signal_connect_object (self->job, "reported", G_CALLBACK (reported_cb), self, G_CONNECT_SWAPPED);
    }
  update (self);
}

static void
run_cb (AdminBackupWindow *self)
{
  start (self, "run", NULL);
}

static void
test_cb (AdminBackupWindow *self)
{
  start (self, "test", NULL);
}

static void
list_cb (AdminBackupWindow *self)
{
  start (self, "list", NULL);
}

static void
confirm_cb (AdminBackupWindow *self)
{
  start (self, "confirm", g_variant_new_parsed ("{'settings': <{'Password': <%s>}>}", get_text (self->copy)));
}

/* An unchanged repository is not sent, so a command that makes the backups stays. */
static void
set_cb (AdminBackupWindow *self)
{
  g_auto (GVariantDict) settings = G_VARIANT_DICT_INIT (NULL);
  g_autofree char *before = dup_setting (self, "Repository");
  gboolean is_external = gtk_switch_get_active (self->external);

  g_variant_dict_insert (&settings, "External", "b", is_external);
  if (!is_external && *get_text (self->repository) != '\0' && !g_str_equal (before, get_text (self->repository)))
    {
      g_variant_dict_insert (&settings, "Repository", "s", get_text (self->repository));
      g_variant_dict_insert (&settings, "Command", "s", "");
    }
  if (!is_external && *get_text (self->password) != '\0')
    g_variant_dict_insert (&settings, "Password", "s", get_text (self->password));
  if (!is_external && *get_text (self->schedule) != '\0')
    g_variant_dict_insert (&settings, "Schedule", "s", get_text (self->schedule));
  start (self, "set", g_variant_new_parsed ("{'plan': <true>, 'settings': %v}", g_variant_dict_end (&settings)));
}

/* An empty @directory restores the whole group. */
static void
plan_restore (AdminBackupWindow *self, const char *directory, const char *path)
{
  const char *id = self->ids->pdata[adw_combo_row_get_selected (self->choice)];

  start (self, "restore",
         g_variant_new_parsed ("{'plan': <true>, 'id': <%s>, 'to': <%s>, 'paths': %v}", id, directory,
                               g_variant_new_strv (&path, *path != '\0')));
}

static void
restore_files_cb (AdminBackupWindow *self)
{
  plan_restore (self, get_text (self->directory), get_text (self->path));
}

static void
restore_group_cb (AdminBackupWindow *self)
{
  plan_restore (self, "", "");
}

static void
cancel_cb (AdminBackupWindow *self)
{
  if (self->job != NULL)
    admin_backup_job_cancel (self->job);
}

/* The row's own list would shorten the names. */
static void
bind_cb (GtkListItemFactory *factory, GtkListItem *item)
{
  const char *name = gtk_string_object_get_string (gtk_list_item_get_item (item));
  GtkWidget *label = g_object_new (GTK_TYPE_LABEL, "label", name, "xalign", 0.0, NULL);

  gtk_list_item_set_child (item, label);
  admin_accessible_set_row_name (label, name);
}

static void
client_changed_cb (AdminBackupWindow *self)
{
  ClusterClient *client = self->connection != NULL ? admin_connection_get_live_client (self->connection) : NULL;

  if (client != NULL)
    g_signal_connect_object (client, "object-changed", G_CALLBACK (update), self, G_CONNECT_SWAPPED);
  update (self);
}

/* Other jobs can go on without the window, but nobody would see a generated password. */
static gboolean
admin_backup_window_close_request (GtkWindow *window)
{
  AdminBackupWindow *self = ADMIN_BACKUP_WINDOW (window);

  return (self->job != NULL && g_str_equal (self->verb, "set") && !cluster_lookup_flag (self->input, "plan"))
         || GTK_WINDOW_CLASS (admin_backup_window_parent_class)->close_request (window);
}

static void
admin_backup_window_dispose (GObject *object)
{
  AdminBackupWindow *self = ADMIN_BACKUP_WINDOW (object);

  g_clear_object (&self->job);
  g_clear_object (&self->connection);
  g_clear_pointer (&self->group_path, g_free);
  g_clear_pointer (&self->input, g_variant_unref);
  g_clear_pointer (&self->plan, g_variant_unref);
  g_clear_pointer (&self->ids, g_ptr_array_unref);
  G_OBJECT_CLASS (admin_backup_window_parent_class)->dispose (object);
}

static void
admin_backup_window_class_init (AdminBackupWindowClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = admin_backup_window_dispose;
  GTK_WINDOW_CLASS (klass)->close_request = admin_backup_window_close_request;
  gtk_widget_class_set_template_from_resource (widget_class,
                                               "/org/cluster/Administrator/adoption/admin-backup-window.ui");
  gtk_widget_class_bind_template_child (widget_class, AdminBackupWindow, groups);
  gtk_widget_class_bind_template_child (widget_class, AdminBackupWindow, state);
  gtk_widget_class_bind_template_child (widget_class, AdminBackupWindow, run);
  gtk_widget_class_bind_template_child (widget_class, AdminBackupWindow, test);
  gtk_widget_class_bind_template_child (widget_class, AdminBackupWindow, confirmation);
  gtk_widget_class_bind_template_child (widget_class, AdminBackupWindow, confirm);
  gtk_widget_class_bind_template_child (widget_class, AdminBackupWindow, set);
  gtk_widget_class_bind_template_child (widget_class, AdminBackupWindow, restoring);
  gtk_widget_class_bind_template_child (widget_class, AdminBackupWindow, restore_files);
  gtk_widget_class_bind_template_child (widget_class, AdminBackupWindow, footer);
  gtk_widget_class_bind_template_child (widget_class, AdminBackupWindow, secret);
  gtk_widget_class_bind_template_child (widget_class, AdminBackupWindow, outcome);
  gtk_widget_class_bind_template_child (widget_class, AdminBackupWindow, result);
  gtk_widget_class_bind_template_child (widget_class, AdminBackupWindow, work);
  gtk_widget_class_bind_template_child (widget_class, AdminBackupWindow, copy);
  gtk_widget_class_bind_template_child (widget_class, AdminBackupWindow, repository);
  gtk_widget_class_bind_template_child (widget_class, AdminBackupWindow, password);
  gtk_widget_class_bind_template_child (widget_class, AdminBackupWindow, schedule);
  gtk_widget_class_bind_template_child (widget_class, AdminBackupWindow, path);
  gtk_widget_class_bind_template_child (widget_class, AdminBackupWindow, directory);
  gtk_widget_class_bind_template_child (widget_class, AdminBackupWindow, external);
  gtk_widget_class_bind_template_child (widget_class, AdminBackupWindow, choice);
  gtk_widget_class_bind_template_child (widget_class, AdminBackupWindow, names);
  gtk_widget_class_bind_template_child (widget_class, AdminBackupWindow, progress);
  gtk_widget_class_bind_template_callback (widget_class, update);
  gtk_widget_class_bind_template_callback (widget_class, run_cb);
  gtk_widget_class_bind_template_callback (widget_class, test_cb);
  gtk_widget_class_bind_template_callback (widget_class, list_cb);
  gtk_widget_class_bind_template_callback (widget_class, confirm_cb);
  gtk_widget_class_bind_template_callback (widget_class, set_cb);
  gtk_widget_class_bind_template_callback (widget_class, restore_files_cb);
  gtk_widget_class_bind_template_callback (widget_class, restore_group_cb);
  gtk_widget_class_bind_template_callback (widget_class, cancel_cb);
  gtk_widget_class_bind_template_callback (widget_class, bind_cb);
}

static void
admin_backup_window_init (AdminBackupWindow *self)
{
  /* GTK 4.8 leaves a window without its role if a child gets the focus before the window is shown. */
  g_object_set (self, "accessible-role", GTK_ACCESSIBLE_ROLE_WINDOW, NULL);
  self->ids = g_ptr_array_new_with_free_func (g_free);
  gtk_widget_init_template (GTK_WIDGET (self));
  admin_accessible_name_lists (self->groups, _ ("Backups"));
  offer_backups (self, NULL);
}

static AdminBackupWindow *
new_window (GtkWindow *parent, AdminConnection *connection, ClusterObject *group)
{
  g_autofree char *title = g_strdup_printf (_ ("Backups: %s"), cluster_object_get_name (group));
  AdminBackupWindow *self = g_object_new (ADMIN_TYPE_BACKUP_WINDOW, "title", title, "transient-for", parent,
                                          "application", gtk_window_get_application (parent), NULL);
  g_autofree char *repository = NULL, *schedule = NULL, *command = NULL;

  self->group_path = g_strdup (cluster_object_get_path (group));
  self->connection = g_object_ref (connection);
  repository = dup_setting (self, "Repository");
  schedule = dup_setting (self, "Schedule");
  command = dup_setting (self, "Command");
  gtk_editable_set_text (GTK_EDITABLE (self->repository), repository);
  gtk_editable_set_text (GTK_EDITABLE (self->schedule), schedule);
  gtk_switch_set_active (self->external,
                         has_flag (self, "External")
                           || (find_resource (self) != NULL && *repository == '\0' && *command == '\0'));
  g_signal_connect_object (connection, "notify::live-client", G_CALLBACK (client_changed_cb), self, G_CONNECT_SWAPPED);
  client_changed_cb (self);
  return self;
}

/* A group has at most one such window. */
void
admin_backup_window_show (GtkWindow *parent, AdminConnection *connection, ClusterObject *group)
{
  g_autoptr (GList) windows = gtk_window_list_toplevels ();
  GList *each = windows;

  while (each != NULL && !(ADMIN_IS_BACKUP_WINDOW (each->data) && find_group (each->data) == group))
    each = each->next;
  gtk_window_present (each != NULL ? each->data : GTK_WINDOW (new_window (parent, connection, group)));
}
