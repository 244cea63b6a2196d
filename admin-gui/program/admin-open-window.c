/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-object-wizard.h"
#include "admin-open-window.h"
#include "admin-place.h"
#include "admin-plan-window.h"
#include "admin-properties-action.h"
#include "admin-properties-window.h"
#include "admin-request-draft.h"
#include "admin-toast.h"

/* An open window with what is written in it, kept for another run of the program. */

#define MAIN "window"             /* s: where it is, as admin_place_dup_visit() gives it */
#define PROPERTIES "properties"   /* (sasa{ss}): the connection, the objects, what is written */
#define QUESTION "question"       /* (s(sasasx)): the connection, the request */

static GVariant *
save_properties (AdminPropertiesWindow *window)
{
  AdminEditor *editor = admin_properties_window_get_editor (window);
  AdminForm *form = admin_editor_get_form (editor);
  GVariantBuilder paths;

  g_variant_builder_init (&paths, G_VARIANT_TYPE_STRING_ARRAY);
  for (guint i = 0; i < admin_form_get_n_objects (form); i++)
    g_variant_builder_add (&paths, "s", admin_form_get_path (form, i));
  return g_variant_new ("(sas@a{ss})", admin_connection_get_id (admin_editor_get_connection (editor)), &paths, admin_form_save (form));
}

static GVariant *
save_question (AdminConnection *connection,
               AdminRequest    *request)
{
  return g_variant_new (ADMIN_OPEN_WINDOW, QUESTION, g_variant_new ("(s@" ADMIN_REQUEST_DRAFT ")", admin_connection_get_id (connection), admin_request_save (request)));
}

/**
 * admin_open_window_save:
 * @window: any window
 * @is_written: (out): whether something is written in it that nobody has sent
 *
 * Returns: (transfer floating) (nullable): %ADMIN_OPEN_WINDOW; %NULL: it is not worth keeping
 */
GVariant *
admin_open_window_save (GtkWindow *window,
                        gboolean  *is_written)
{
  *is_written = FALSE;
  if (ADMIN_IS_WINDOW (window))
    return g_variant_new (ADMIN_OPEN_WINDOW, MAIN, g_variant_new_string (admin_history_get (admin_window_get_history (ADMIN_WINDOW (window)), 0)));
  if (ADMIN_IS_PROPERTIES_WINDOW (window))
    {
      AdminPropertiesWindow *properties = ADMIN_PROPERTIES_WINDOW (window);

      *is_written = admin_form_count_edited (admin_editor_get_form (admin_properties_window_get_editor (properties))) > 0;
      return g_variant_new (ADMIN_OPEN_WINDOW, PROPERTIES, save_properties (properties));
    }
  *is_written = TRUE;
  if (ADMIN_IS_PLAN_WINDOW (window))
    return save_question (admin_plan_window_get_connection (ADMIN_PLAN_WINDOW (window)), admin_plan_window_get_request (ADMIN_PLAN_WINDOW (window)));
  /* What is typed in it is a draft of its own, which it finds again. */
  if (ADMIN_IS_OBJECT_WIZARD (window))
    return save_question (admin_object_wizard_get_connection (ADMIN_OBJECT_WIZARD (window)), admin_object_wizard_get_request (ADMIN_OBJECT_WIZARD (window)));
  *is_written = FALSE;
  return NULL;
}

/**
 * admin_open_window_get_visit:
 * @saved: a window
 *
 * Returns: (transfer none): its cluster, and where it was, for admin_place_find_visited() and admin_place_in_visit()
 */
const char *
admin_open_window_get_visit (GVariant *saved)
{
  g_autoptr(GVariant) details = NULL;
  const char *visit;

  g_variant_get (saved, "(&sv)", NULL, &details);
  if (g_variant_is_of_type (details, G_VARIANT_TYPE_STRING))
    return g_variant_get_string (details, NULL);
  g_variant_get_child (details, 0, "&s", &visit);
  return visit;
}

/**
 * admin_open_window_is_main:
 * @saved: a window
 *
 * Returns: whether it is one with the tree at its side, which needs no contact with the cluster
 */
gboolean
admin_open_window_is_main (GVariant *saved)
{
  const char *kind;

  g_variant_get (saved, "(&sv)", &kind, NULL);
  return g_str_equal (kind, MAIN);
}

/* The object is gone: what was written for it can at least be read. */
static void
tell_loss (AdminWindow *window,
           GVariant    *written)
{
  GString *text = g_string_new (_("An item that you were editing no longer exists. These changes were not applied:"));
  GVariantIter iter;
  const char *name, *value;

  g_variant_iter_init (&iter, written);
  while (g_variant_iter_next (&iter, "{&s&s}", &name, &value))
    g_string_append_printf (text, "\n%s: %s", name, value);
  if (g_variant_n_children (written) > 0)
    admin_window_add_toast (window, admin_toast_new_problem (text->str));
  g_string_free (text, TRUE);
}

static void
restore_properties (GVariant        *details,
                    AdminWindow     *window,
                    AdminConnection *connection)
{
  g_autoptr(GListStore) objects = g_list_store_new (CLUSTER_TYPE_OBJECT);
  g_autoptr(GVariantIter) paths = NULL;
  g_autoptr(GVariant) written = NULL;
  const char *path;

  g_variant_get (details, "(&sas@a{ss})", NULL, &paths, &written);
  while (g_variant_iter_next (paths, "&s", &path))
    {
      ClusterObject *object = cluster_client_get_object (admin_connection_get_client (connection), path);

      if (object == NULL)
        {
          tell_loss (window, written);
          return;
        }
      g_list_store_append (objects, object);
    }
  admin_properties_action_open (admin_window_get_context (window), connection, G_LIST_MODEL (objects), written);
}

/**
 * admin_open_window_restore:
 * @saved: a window that is no main one
 * @window: a main window that shows its cluster
 * @connection: the cluster, with which there is contact
 *
 * Opens it again, with what was written.
 */
void
admin_open_window_restore (GVariant        *saved,
                           AdminWindow     *window,
                           AdminConnection *connection)
{
  g_autoptr(GVariant) details = NULL, request = NULL;
  const char *kind;

  g_variant_get (saved, "(&sv)", &kind, &details);
  if (g_str_equal (kind, PROPERTIES))
    restore_properties (details, window, connection);
  if (!g_str_equal (kind, QUESTION))
    return;
  request = g_variant_get_child_value (details, 1);
  g_action_group_activate_action (G_ACTION_GROUP (window), "ask-again", request);
}
