/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-adoption-wizard.h"
#include "admin-application-pages.h"
#include "admin-application-wizard.h"
#include "admin-context.h"
#include "admin-place.h"
#include "admin-toast.h"
#include "admin-undo.h"

/**
 * AdminApplicationWizard:
 *
 * Makes an application by a template: a group with its resources and dependencies, all or nothing. The steps are those for which the template has questions.
 */
struct _AdminApplicationWizard
{
  AdminWizard parent_instance;

  AdminConnection *connection;                      /* (owned) */
  AdminAnswers *answers;                            /* (owned) */
  AdminTrial *trial;                                /* (owned) */
  const ClusterTemplate *template;                  /* (nullable): that the pages are of */
  AdminWizardPage *questions[CLUSTER_TEMPLATE_N_PAGES]; /* (nullable) */
  AdminWizardPage *review;
  char *request_id;                                 /* (owned) (nullable): with which it is made, while nobody knows whether it was */
  gboolean is_started;                              /* it is brought online, too */
};

G_DEFINE_FINAL_TYPE (AdminApplicationWizard, admin_application_wizard, ADMIN_TYPE_WIZARD)

static void
admin_application_wizard_dispose (GObject *object)
{
  AdminApplicationWizard *self = ADMIN_APPLICATION_WIZARD (object);

  if (self->trial != NULL)
    g_object_run_dispose (G_OBJECT (self->trial));
  if (self->answers != NULL)
    g_signal_handlers_disconnect_by_data (self->answers, self);
  g_clear_object (&self->trial);
  g_clear_object (&self->answers);
  g_clear_object (&self->connection);
  G_OBJECT_CLASS (admin_application_wizard_parent_class)->dispose (object);
}

static void
admin_application_wizard_finalize (GObject *object)
{
  g_free (ADMIN_APPLICATION_WIZARD (object)->request_id);
  G_OBJECT_CLASS (admin_application_wizard_parent_class)->finalize (object);
}

/* ---- making it ---- */

static void
end (AdminApplicationWizard *self,
     ClusterObject          *group,
     const GError           *error)
{
  AdminContext *context = admin_context_for_widget (GTK_WIDGET (gtk_window_get_transient_for (GTK_WINDOW (self))));
  g_autofree char *text = NULL;
  AdwToast *toast;

  if (error != NULL)
    text = g_strdup_printf (_("“%s” was created but failed to start: %s"), admin_answers_get (self->answers, CLUSTER_TEMPLATE_NAME), error->message);
  else
    text = g_strdup_printf (self->is_started ? _("Created %s. It is starting.") : _("Created %s"), admin_answers_get (self->answers, CLUSTER_TEMPLATE_NAME));
  if (context != NULL)
    {
      toast = error != NULL ? admin_toast_new_problem (text) : admin_toast_new (text);
      if (error == NULL)
        {
          adw_toast_set_button_label (toast, _("Undo"));
          adw_toast_set_action_name (toast, "win.undo");
        }
      if (group != NULL)
        admin_context_show (context, self->connection, admin_place_of (G_OBJECT (group)));
      admin_context_add_toast (context, toast);
    }
  admin_wizard_done (ADMIN_WIZARD (self));
}

static void
online_cb (GObject      *source,
           GAsyncResult *result,
           gpointer      user_data)
{
  g_autoptr(AdminApplicationWizard) self = user_data;
  g_autoptr(GError) error = NULL;
  G_GNUC_UNUSED g_autoptr(ClusterOutcome) outcome = cluster_object_call_finish (CLUSTER_OBJECT (source), result, &error);

  end (self, CLUSTER_OBJECT (source), error);
}

static void
fetched_cb (GObject      *source,
            GAsyncResult *result,
            gpointer      user_data)
{
  g_autoptr(AdminApplicationWizard) self = user_data;
  g_autoptr(GError) error = NULL;
  g_autoptr(ClusterObject) group = cluster_client_fetch_object_finish (CLUSTER_CLIENT (source), result, &error);

  if (group != NULL && self->is_started)
    cluster_object_call_async (group, "Online", NULL, NULL, NULL, online_cb, g_object_ref (self));
  else
    end (self, group, self->is_started ? error : NULL);
}

static void
note_undo (AdminApplicationWizard *self,
           ClusterClient          *client,
           ClusterOutcome         *outcome)
{
  g_autoptr(GArray) revisions = g_array_new (FALSE, FALSE, sizeof (guint64));
  guint64 revision = cluster_outcome_get_revision (outcome);
  g_autoptr(AdminRequest) inverse = NULL;

  g_array_append_val (revisions, revision);
  inverse = admin_request_new_undo (client, revisions);
  admin_request_stop_before (inverse, cluster_outcome_get_object_path (outcome));
  admin_undo_add (admin_undo_of (self->connection), inverse);
}

/* Whoever does not know whether it was made asks again under the same number: then it is made once. */
static void
created_cb (GObject      *source,
            GAsyncResult *result,
            gpointer      user_data)
{
  g_autoptr(AdminApplicationWizard) self = user_data;
  g_autoptr(GError) error = NULL;
  g_autoptr(ClusterOutcome) outcome = cluster_object_call_finish (CLUSTER_OBJECT (source), result, &error);
  ClusterClient *client = cluster_object_get_client (CLUSTER_OBJECT (source));

  if (!g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_IN_DOUBT))
    g_clear_pointer (&self->request_id, g_free);
  if (self->answers == NULL)
    return;
  if (outcome == NULL)
    {
      admin_wizard_show_problem (ADMIN_WIZARD (self), error->message);
      return;
    }
  if (client == NULL || cluster_outcome_get_object_path (outcome) == NULL)
    {
      end (self, NULL, NULL);
      return;
    }
  note_undo (self, client, outcome);
  cluster_client_fetch_object_async (client, cluster_outcome_get_object_path (outcome), NULL, fetched_cb, g_object_ref (self));
}

static void
admin_application_wizard_finish (AdminWizard *wizard,
                                 const char  *verb)
{
  AdminApplicationWizard *self = ADMIN_APPLICATION_WIZARD (wizard);
  ClusterClient *client = admin_connection_get_live_client (self->connection);
  g_autoptr(GError) error = NULL;
  g_autoptr(ClusterBlueprint) blueprint = admin_answers_make (self->answers, &error);

  if (blueprint == NULL || client == NULL || cluster_client_get_cluster (client) == NULL)
    {
      admin_wizard_show_problem (wizard, error != NULL ? error->message : _("Not connected to the cluster. Your input has been kept."));
      return;
    }
  self->is_started = g_str_equal (verb, "create");
  if (self->request_id == NULL)
    self->request_id = g_uuid_string_random ();
  admin_wizard_show_work (wizard, _("Creating the application…"));
  cluster_object_call_async (CLUSTER_OBJECT (cluster_client_get_cluster (client)), "CreateApplication", cluster_blueprint_to_arguments (blueprint, NULL),
                             g_variant_new_parsed ("{'request-id': <%s>}", self->request_id), NULL, created_cb, g_object_ref (self));
}

/* ---- drafts ---- */

static GVariant *
admin_application_wizard_save (AdminWizard *wizard)
{
  return admin_answers_save (ADMIN_APPLICATION_WIZARD (wizard)->answers);
}

static void
admin_application_wizard_restore (AdminWizard *wizard,
                                  GVariant    *draft)
{
  admin_answers_restore (ADMIN_APPLICATION_WIZARD (wizard)->answers, draft);
}

/* ---- pages ---- */

static void
adopt_cb (GtkWidget  *widget,
          const char *name,
          GVariant   *parameter)
{
  admin_adoption_wizard_show (gtk_window_get_transient_for (GTK_WINDOW (widget)), ADMIN_APPLICATION_WIZARD (widget)->connection);
  gtk_window_close (GTK_WINDOW (widget));
}

static void
admin_application_wizard_class_init (AdminApplicationWizardClass *klass)
{
  AdminWizardClass *wizard_class = ADMIN_WIZARD_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = admin_application_wizard_dispose;
  G_OBJECT_CLASS (klass)->finalize = admin_application_wizard_finalize;
  wizard_class->save = admin_application_wizard_save;
  wizard_class->restore = admin_application_wizard_restore;
  wizard_class->finish = admin_application_wizard_finish;
  gtk_widget_class_install_action (GTK_WIDGET_CLASS (klass), "wizard.adopt", NULL, adopt_cb);
}

static void
admin_application_wizard_init (AdminApplicationWizard *self)
{
}

/* Each template has questions of its own. */
static void
answers_changed_cb (AdminApplicationWizard *self)
{
  if (admin_answers_get_template (self->answers) == self->template)
    return;
  self->template = admin_answers_get_template (self->answers);
  for (guint i = 0; i < CLUSTER_TEMPLATE_N_PAGES; i++)
    {
      if (self->questions[i] != NULL)
        admin_wizard_remove_page (ADMIN_WIZARD (self), self->questions[i]);
      self->questions[i] = self->template != NULL ? admin_application_page_new_questions (self->answers, self->trial, i) : NULL;
      if (self->questions[i] != NULL)
        admin_wizard_insert_page (ADMIN_WIZARD (self), self->questions[i], self->review);
    }
}

static void
client_changed_cb (AdminApplicationWizard *self)
{
  admin_answers_set_client (self->answers, admin_connection_get_live_client (self->connection));
}

/**
 * admin_application_wizard_show:
 * @parent: (nullable): the window that it belongs to
 * @connection: the cluster that gets the application
 *
 * Returns: (transfer none): the wizard for that cluster, shown; the one that is open already, if there is one
 */
GtkWidget *
admin_application_wizard_show (GtkWindow       *parent,
                               AdminConnection *connection)
{
  g_autofree char *key = g_strconcat ("new-application ", admin_connection_get_title (connection), NULL);
  AdminApplicationWizard *self = (AdminApplicationWizard *) admin_wizard_find (key);

  if (self != NULL)
    {
      gtk_window_present (GTK_WINDOW (self));
      return GTK_WIDGET (self);
    }
  self = g_object_new (ADMIN_TYPE_APPLICATION_WIZARD, "title", _("New Application"), "transient-for", parent, "default-width", 640, "default-height", 640, NULL);
  self->connection = g_object_ref (connection);
  self->answers = admin_answers_new (admin_connection_get_live_client (connection));
  self->trial = admin_trial_new (self->answers);
  self->review = admin_application_page_new_review (self->answers, self->trial);
  admin_wizard_insert_page (ADMIN_WIZARD (self), admin_application_page_new_templates (self->answers), NULL);
  admin_wizard_insert_page (ADMIN_WIZARD (self), self->review, NULL);
  admin_wizard_add_verb (ADMIN_WIZARD (self), "create", _("_Create"));
  admin_wizard_add_verb (ADMIN_WIZARD (self), "create-offline", _("Create and _Leave Offline"));
  g_signal_connect_object (self->answers, "changed", G_CALLBACK (answers_changed_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (connection, "notify::live-client", G_CALLBACK (client_changed_cb), self, G_CONNECT_SWAPPED);
  admin_wizard_set_connection (ADMIN_WIZARD (self), connection);
  admin_wizard_start (ADMIN_WIZARD (self), key);
  gtk_window_present (GTK_WINDOW (self));
  return GTK_WIDGET (self);
}
