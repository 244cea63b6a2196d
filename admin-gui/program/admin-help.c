/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <adwaita.h>
#include <glib/gi18n-lib.h>

#include "admin-help.h"
#include "admin-plan-window.h"

/* F1: the page about the window that it was pressed in. A test looks whether there are such pages in data/help/. */

typedef struct
{
  const char *name;
  const char *page;
} Topic;

/* By the type of a window. The others have the first page. */
static const Topic window_topics[] = {
  { "AdminAdoptionWizard", "new-application" },
  { "AdminApplicationWizard", "new-application" },
  { "AdminBackupWindow", "new-application" },
  { "AdminConnectWindow", "connect" },
  { "AdminFenceWizard", "fencing" },
  { "AdminFoundingWizard", "create" },
  { "AdminJumpWindow", "find" },
  { "AdminObjectWizard", "new-application" },
  { "AdminOutputWindow", "update" },
  { "AdminPastWindow", "configuration" },
  { "AdminPropertiesWindow", "properties" },
  { "AdminReportWindow", "validate" },
  { "AdminUpkeepWindow", "new-application" },
  { "AdminWallWindow", "wall" },
  { "AdwPreferencesWindow", "preferences" },
};

/* By the name of the action that a question is about. */
static const Topic action_topics[] = {
  { "backup", "configuration" },
  { "confirm-down", "node-lost" },
  { "delete", "undo" },
  { "depend", "group-dependencies" },
  { "drain", "drain" },
  { "drill", "drill" },
  { "end-maintenance-mode", "maintenance" },
  { "evict", "replace-node" },
  { "fence", "node-lost" },
  { "fence-drill", "drill" },
  { "force-quorum", "quorum" },
  { "give-vote", "quorum" },
  { "import", "configuration" },
  { "leave", "upkeep" },
  { "maintenance-mode", "maintenance" },
  { "move", "move" },
  { "move-best", "move" },
  { "new-group", "new-application" },
  { "new-resource", "new-application" },
  { "new-resource-type", "upkeep" },
  { "pause", "drain" },
  { "promote", "clones" },
  { "test-alert", "alerts" },
  { "undepend", "group-dependencies" },
  { "raise-level", "upkeep" },
  { "redo", "undo" },
  { "remove-witness", "quorum" },
  { "restore", "configuration" },
  { "rotate-key", "upkeep" },
  { "set-votes", "quorum" },
  { "set-witness", "quorum" },
  { "take-vote", "quorum" },
  { "test-failover", "move" },
  { "undo", "undo" },
  { "undo-change", "undo" },
  { "update", "update" },
};

static const char *
find (const Topic *topics,
      guint        n_topics,
      const char  *name)
{
  for (guint i = 0; i < n_topics; i++)
    if (g_str_equal (topics[i].name, name))
      return topics[i].page;
  return "index";
}

/**
 * admin_help_find_page:
 * @window: (nullable): a window
 *
 * Returns: (transfer none): name of the page about it
 */
const char *
admin_help_find_page (GtkWindow *window)
{
  if (window == NULL)
    return "index";
  if (ADMIN_IS_PLAN_WINDOW (window))
    return find (action_topics, G_N_ELEMENTS (action_topics), admin_request_get_action (admin_plan_window_get_request (ADMIN_PLAN_WINDOW (window)))->name);
  return find (window_topics, G_N_ELEMENTS (window_topics), G_OBJECT_TYPE_NAME (window));
}

/* Above the main window there may be others, which the program does not count among its own. */
static GtkWindow *
get_used_window (void)
{
  GListModel *windows = gtk_window_get_toplevels ();

  for (guint i = 0; i < g_list_model_get_n_items (windows); i++)
    {
      g_autoptr(GtkWindow) window = g_list_model_get_item (windows, i);

      if (gtk_window_is_active (window))
        return window;
    }
  return gtk_application_get_active_window (GTK_APPLICATION (g_application_get_default ()));
}

static void
tell_where (const char *file)
{
  g_autofree char *text = g_strdup_printf (_("No help viewer or web browser is installed. Install the “yelp” package, or read this file:\n%s"), file);
  GtkWidget *dialog = adw_message_dialog_new (get_used_window (), _("Could Not Open Help"), text);

  adw_message_dialog_add_response (ADW_MESSAGE_DIALOG (dialog), "close", _("_Close"));
  gtk_window_present (GTK_WINDOW (dialog));
}

static void
file_shown_cb (GObject      *source,
               GAsyncResult *result,
               gpointer      user_data)
{
  g_autofree char *file = user_data;
  g_autoptr(GError) error = NULL;

  if (!g_app_info_launch_default_for_uri_finish (result, &error))
    tell_where (file);
}

/* The same page in a browser. */
static void
show_file (const char *page)
{
  char *file = g_strdup_printf ("%s/%s.html", CLUSTER_HELP_DIR, page);
  g_autofree char *uri = g_filename_to_uri (file, NULL, NULL);

  g_app_info_launch_default_for_uri_async (uri, NULL, NULL, file_shown_cb, file);
}

static void
viewer_shown_cb (GObject      *source,
                 GAsyncResult *result,
                 gpointer      user_data)
{
  g_autoptr(GError) error = NULL;

  if (!g_app_info_launch_default_for_uri_finish (result, &error))
    show_file (user_data);
}

static void
help_cb (GSimpleAction *action,
         GVariant      *parameter,
         gpointer       user_data)
{
  const char *page = admin_help_find_page (get_used_window ());
  g_autofree char *uri = g_strdup_printf ("help:cluster-administrator/%s", page);
  g_autoptr(GAppInfo) viewer = g_app_info_get_default_for_uri_scheme ("help");

  if (viewer != NULL)
    g_app_info_launch_default_for_uri_async (uri, NULL, NULL, viewer_shown_cb, (gpointer) page);
  else
    show_file (page);
}

/**
 * admin_help_add_action:
 * @application: the program
 *
 * Adds the action `app.help`, which shows the page about the window that is used.
 */
void
admin_help_add_action (GtkApplication *application)
{
  static const GActionEntry entries[] = { { "help", help_cb, NULL, NULL, NULL } };

  g_action_map_add_action_entries (G_ACTION_MAP (application), entries, G_N_ELEMENTS (entries), NULL);
}
