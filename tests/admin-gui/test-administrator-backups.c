/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-backup-window.h"
#include "window-fixture.h"
#include "window-picture.h"

/* The backups of a group, on a fake cluster that gives the answers of the protocol. */

#define GROUP "/org/cluster/group/00000000000000a1"
#define BACKUP "/org/cluster/resource/00000000000000b2"
#define TYPE "/org/cluster/resource_type/backup"
#define HEALTH(figures) "{'Health': <[{'node': <@o '/org/cluster/node/2'>, 'figures': <{" figures "}>}]>}"
#define DONE "'done': <true>, "

static AdminWindow *main_window;
static GtkWidget *window;
static GAsyncQueue *calls;

/* Records each control command except `follow`, on the thread of GDBus. */
static GDBusMessage *
record_cb (GDBusConnection *connection, GDBusMessage *message, gboolean is_incoming, gpointer user_data)
{
  g_autofree char *text = NULL;

  if (is_incoming || g_strcmp0 (g_dbus_message_get_member (message), "Control") != 0)
    return message;
  text = g_variant_print (g_dbus_message_get_body (message), FALSE);
  if (!g_str_has_prefix (text, "('follow'"))
    g_async_queue_push (calls, g_strconcat (g_dbus_message_get_path (message), text, NULL));
  return message;
}

/* The next call went to the group's node, begins with @start, and has all @parts but not @absent. */
static void
assert_call (const char *start, const char *absent, const char *const *parts)
{
  g_autofree char *call = g_async_queue_try_pop (calls);

  ck_assert_msg (call != NULL && g_str_has_prefix (call, start), "%s is not %s", call, start);
  ck_assert_msg (strstr (call, "/org/cluster/node/2") != NULL && strstr (call, absent) == NULL, "%s", call);
  for (; *parts != NULL; parts++)
    ck_assert_msg (strstr (call, *parts) != NULL, "%s lacks %s", call, *parts);
}

#define ASSERT_CALL(start, absent, ...)                                                                                \
  assert_call (start, absent, (const char *[]){ __VA_ARGS__ __VA_OPT__ (, ) NULL })

/* The type gives one answer to all verbs, so it has both the job and its status. */
static void
answer (const char *method, const char *entries)
{
  g_autofree char *text = g_strdup_printf ("({'job': <'j1'>, %s},)", entries);

  fixture_tell ("Answer", g_variant_new ("(sv)", method, g_variant_new_parsed (text)));
}

static void
report (const char *status)
{
  answer ("org.cluster.ResourceType.Control", status);
}

static GtkWidget *
get_newest_window (void)
{
  GListModel *windows = gtk_window_get_toplevels ();
  g_autoptr (GtkWidget) last = g_list_model_get_item (windows, g_list_model_get_n_items (windows) - 1);

  return last;
}

static gboolean
is_shown (gpointer text)
{
  return window_fixture_find (get_newest_window (), text) != NULL;
}

static gpointer
find (const char *text, GType type)
{
  fixture_wait (is_shown, (gpointer) text);
  return gtk_widget_get_ancestor (window_fixture_find (get_newest_window (), text), type);
}

static void
see (const char *text)
{
  find (text, GTK_TYPE_LABEL);
}

static void
press (const char *text)
{
  GtkWidget *button = find (text, GTK_TYPE_BUTTON);

  ck_assert_msg (button != NULL && gtk_widget_is_sensitive (button), "%s", text);
  g_signal_emit_by_name (button, "clicked");
}

static gpointer
get (const char *id)
{
  return gtk_widget_get_template_child (window, ADMIN_TYPE_BACKUP_WINDOW, id);
}

static void
respond (const char *response, AdwResponseAppearance appearance)
{
  AdwMessageDialog *dialog = ADW_MESSAGE_DIALOG (get_newest_window ());

  ck_assert_int_eq (adw_message_dialog_get_response_appearance (dialog, "agree"), appearance);
  adw_message_dialog_response (dialog, response);
  gtk_window_destroy (GTK_WINDOW (dialog));
}

static void
add_resource (void)
{
  window_fixture_add (BACKUP, "org.cluster.Resource",
                      "{'Name': <'web-backup'>, 'Type': <'backup'>, 'State': <'online'>, 'Group': <@o '" GROUP "'>, "
                      "'OwnerNode': <@o '/org/cluster/node/2'>, 'PrivateProperties': <{'Repository': <'sftp:v:/b'>}>}");
  window_fixture_set (BACKUP, "org.cluster.Resource", HEALTH ("'last-backup-at': <@t 1000000000>"));
  window_fixture_set (GROUP, "org.cluster.Group", "{'Resources': <[@o '" BACKUP "']>}");
  answer ("org.cluster.Resource.Control", "'busy': <false>");
}

static gboolean
is_offered (gpointer user_data)
{
  return g_action_group_get_action_enabled (G_ACTION_GROUP (main_window), "backups");
}

static void
show_group (void)
{
  window_fixture_add (TYPE, "org.cluster.ResourceType", "{'Name': <'backup'>}");
  window_fixture_set (GROUP, "org.cluster.Group", "{'OwnerNode': <@o '/org/cluster/node/2'>}");
  main_window = window_fixture_open ();
  window_fixture_wait_for (main_window, "web");
  window_fixture_show (main_window, GROUP);
  fixture_wait (is_offered, NULL);
}

static void
open_window (void)
{
  show_group ();
  calls = g_async_queue_new_full (g_free);
  g_dbus_connection_add_filter (
    cluster_client_get_connection (admin_page_get_client (ADMIN_PAGE (admin_window_get_page (main_window)))), record_cb,
    NULL, NULL);
  g_action_group_activate_action (G_ACTION_GROUP (main_window), "backups", NULL);
  window = get_newest_window ();
  ck_assert (ADMIN_IS_BACKUP_WINDOW (window));
}

START_TEST (test_the_summary_has_the_last_backup)
{
  static const char *const cases[][2] = {
    { HEALTH ("'backup-failed': <true>, 'backup-overdue': <true>"), "The last backup has failed" },
    { HEALTH ("'backup-failed': <false>, 'backup-overdue': <true>"), "The backup is overdue" },
    { HEALTH ("'backup-external': <true>"), "Another tool makes the backups" },
    { HEALTH ("'backup-external': <false>"), "No backup yet" },
    { "{'Health': <@aa{sv} []>}", "Backups are set up" },
  };

  show_group ();
  window_fixture_wait_for (main_window, "No backups");
  add_resource ();
  window_fixture_wait_for (main_window, "Last backup: ");
  take_picture (GTK_WIDGET (main_window), "backups-summary");
  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      window_fixture_set (BACKUP, "org.cluster.Resource", cases[i][0]);
      window_fixture_wait_for (main_window, cases[i][1]);
    }
  gtk_widget_activate (find ("Backups are set up", GTK_TYPE_LIST_BOX_ROW));
  ck_assert (ADMIN_IS_BACKUP_WINDOW (get_newest_window ()));
}
END_TEST

START_TEST (test_backups_are_set_up)
{
  open_window ();
  ck_assert (!gtk_widget_is_sensitive (get ("set")) && !gtk_widget_get_visible (get ("run")));
  gtk_editable_set_text (get ("repository"), "sftp:v:/b");
  report (DONE "'error': <'<b>lacks</b> restic & more'>");
  press ("Set Up…");
  see ("<b>lacks</b> restic & more");
  ASSERT_CALL (TYPE "('set'", "Password", "'plan': <true>", "'group': <'web'>", "'Repository': <'sftp:v:/b'>");

  report (DONE "'notes': <['Save <i>/srv</i>']>, 'warnings': <['It is lost with the node']>");
  press ("Set Up…");
  see ("Save <i>/srv</i>");
  ck_assert (gtk_widget_has_css_class (find ("It is lost with the node", GTK_TYPE_LABEL), "warning"));
  ASSERT_CALL (TYPE "('set'", "Password", "'plan': <true>");
  report (DONE "'password': <'abcde-fghij'>, 'message': <'The backups are set up.'>");
  respond ("agree", ADW_RESPONSE_SUGGESTED);
  gtk_window_close (GTK_WINDOW (window));
  ck_assert (gtk_label_get_selectable (find ("abcde-fghij", GTK_TYPE_LABEL)));
  ASSERT_CALL (TYPE "('set'", "'plan'", "'Repository': <'sftp:v:/b'>", "'External': <false>");

  add_resource ();
  see ("Copy of the Password");
  take_picture (window, "backups-set-up");
  ck_assert_int_le (gtk_widget_get_height (window), 700);
  gtk_editable_set_text (get ("copy"), "abcde-fghij");
  report (DONE "'message': <'That password opens the repository.'>");
  press ("Confirm");
  see ("That password opens");
  ASSERT_CALL (BACKUP "('confirm'", "'plan'", "'Password': <'abcde-fghij'>");

  gtk_switch_set_active (get ("external"), TRUE);
  report (DONE "'notes': <['Record that']>");
  press ("Change…");
  see ("Record that");
  ASSERT_CALL (BACKUP "('set'", "Repository", "'External': <true>");
}
END_TEST

static gboolean
has_call (gpointer user_data)
{
  return g_async_queue_length (calls) > 0;
}

START_TEST (test_a_backup_waits_for_an_earlier_job)
{
  add_resource ();
  open_window ();
  answer ("org.cluster.Resource.Control", "'busy': <true>");
  report ("'activity': <'Saving the files'>, 'percent': <40>");
  press ("Back Up Now");
  ck_assert_double_eq (gtk_progress_bar_get_fraction (find ("Saving the files", GTK_TYPE_PROGRESS_BAR)), 0.4);
  ck_assert (!gtk_widget_is_sensitive (get ("test")));
  answer ("org.cluster.Resource.Control", "'busy': <false>");
  report (DONE "'message': <'Saved 3 MiB'>");
  see ("Saved 3 MiB");
  ASSERT_CALL (BACKUP "('run'", "'plan'");
  ASSERT_CALL (BACKUP "('run'", "'plan'");

  report ("'activity': <'Reading the backup'>, 'percent': <-1>");
  press ("Rehearse");
  see ("Reading the backup");
  ASSERT_CALL (BACKUP "('test'", "'plan'");
  press ("Cancel");
  fixture_wait (has_call, NULL);
  ASSERT_CALL (TYPE "('cancel'", "'plan'", "'job': <'j1'>");
  report (DONE "'error': <'It was interrupted'>");
  see ("It was interrupted");
}
END_TEST

START_TEST (test_the_planned_backup_is_restored)
{
  add_resource ();
  open_window ();
  report (DONE "'notes': <['Stop the group']>, 'backup': <{'id': <'bb'>}>");
  for (guint i = 0; i < 2; i++)
    {
      press ("Restore Whole Group…");
      see ("Stop the group");
      ASSERT_CALL (BACKUP "('restore'", "'bb'", "'plan': <true>", "'to': <''>");
      take_picture (get_newest_window (), "backups-plan");
      if (i > 0)
        report (DONE "'message': <'The group is online'>");
      respond (i > 0 ? "agree" : "cancel", ADW_RESPONSE_DESTRUCTIVE);
    }
  see ("The group is online");
  ASSERT_CALL (BACKUP "('restore'", "'plan'", "'id': <'bb'>");

  report (DONE "'backups': <[{'id': <'aa'>, 'series': <'<web>'>, 'time': <@x 1000000000>}, "
               "{'id': <'bb'>, 'series': <'web.1'>, 'time': <@x 1100000000>, 'complete': <true>}]>");
  press ("List Backups");
  see ("2 backups were found");
  ASSERT_CALL (BACKUP "('list'", "'plan'");
  adw_combo_row_set_selected (get ("choice"), 2);
  see ("<web> · Incomplete");
  gtk_editable_set_text (get ("path"), "/srv/a b");
  ck_assert (!gtk_widget_is_sensitive (get ("restore_files")));
  gtk_editable_set_text (get ("directory"), "/root/out");
  gtk_widget_grab_focus (find ("Restore Whole Group…", GTK_TYPE_BUTTON));
  take_picture (window, "backups-restore");
  report (DONE "'notes': <['Restore /srv/a b']>");
  press ("Restore Files…");
  see ("Restore /srv/a b");
  ASSERT_CALL (BACKUP "('restore'", "'bb'", "'id': <'aa'>", "'to': <'/root/out'>", "'paths': <['/srv/a b']>");
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("administrator-backups");
  TCase *tcase = fixture_add_case (suite, "backups");

  tcase_add_test (tcase, test_the_summary_has_the_last_backup);
  tcase_add_test (tcase, test_backups_are_set_up);
  tcase_add_test (tcase, test_a_backup_waits_for_an_earlier_job);
  tcase_add_test (tcase, test_the_planned_backup_is_restored);
  return window_fixture_run (suite);
}
