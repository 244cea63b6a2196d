/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-adoption-page.h"
#include "admin-adoption-wizard.h"
#include "admin-adoption.h"
#include "admin-candidate-page.h"
#include "admin-context.h"
#include "admin-copy-progress.h"
#include "admin-outlook-page.h"
#include "admin-toast.h"
#include "cluster-adoption-text.h"

/* Does what `cluster adopt` does: Service, Findings, Settings and Review. */
struct _AdminAdoptionWizard
{
  AdminWizard parent_instance;

  AdminConnection *connection;
  AdminCandidatePage *candidates;
  AdminOutlookPage *findings;
  AdminAdoptionPage *settings;
  AdminOutlookPage *review;
  char *inspected; /* (nullable): the node and the units that the findings are of */
  gboolean is_adopting;
};

G_DEFINE_FINAL_TYPE (AdminAdoptionWizard, admin_adoption_wizard, ADMIN_TYPE_WIZARD)

static AdminProcedure *
new_procedure (AdminAdoptionWizard *self, gboolean has_settings, gboolean is_plan)
{
  AdminProcedure *procedure = admin_procedure_new (admin_connection_get_live_client (self->connection));
  g_auto (GStrv) units = admin_candidate_page_dup_units (self->candidates);
  g_autoptr (GVariant) options = has_settings ? admin_adoption_page_dup_options (self->settings) : NULL;

  if (has_settings)
    admin_adoption_page_add_pools (self->settings, procedure);
  admin_adoption_add (procedure, admin_candidate_page_get_node (self->candidates), (const char *const *) units, options,
                      is_plan);
  return procedure;
}

static void
add_finding (GtkWidget *group, const char *title, const char *text)
{
  GtkWidget *row = g_object_new (ADW_TYPE_ACTION_ROW, "use-markup", FALSE, NULL);
  const char *shown = *text != '\0' ? text : _ ("None found");
  g_autofree char *name = g_strjoin (", ", title, shown, NULL);

  g_object_set (row, "title", title, "subtitle", shown, NULL);
  admin_accessible_set_name (row, name);
  adw_preferences_group_add (ADW_PREFERENCES_GROUP (group), row);
}

static GtkWidget *
new_findings (GVariant *unit)
{
  const char *lists[][2] = { { "data", _ ("Data") },
                             { "configuration", _ ("Configuration") },
                             { "packages", _ ("Packages") },
                             { "users", _ ("Users") } };
  g_autofree char *title = g_markup_escape_text (cluster_adoption_get_text (unit, "unit"), -1);
  g_autofree char *description = g_markup_escape_text (cluster_adoption_get_text (unit, "description"), -1);
  g_autofree char *ports = cluster_adoption_describe_ports (unit);
  g_auto (GStrv) jobs = cluster_adoption_describe_cron_jobs (unit);
  g_autofree char *job_lines = g_strjoinv ("\n", jobs);
  GtkWidget *group = g_object_new (ADW_TYPE_PREFERENCES_GROUP, "title", title, "description", description, NULL);

  add_finding (group, _ ("Ports"), ports);
  add_finding (group, _ ("Health check"), cluster_adoption_get_text (unit, "check"));
  for (guint i = 0; i < G_N_ELEMENTS (lists); i++)
    {
      g_auto (GStrv) items = NULL;
      g_autofree char *text =
        g_variant_lookup (unit, lists[i][0], "^as", &items) ? g_strjoinv (", ", items) : g_strdup ("");

      add_finding (group, lists[i][1], text);
    }
  if (jobs[0] != NULL)
    add_finding (group, _ ("Cron jobs"), job_lines);
  return group;
}

/* A refusal that comes with findings may yield to the settings, so the review shows it. */
static AdminOutlook *
describe_findings (gpointer user_data, AdminProcedure *procedure, GPtrArray *replies)
{
  AdminAdoptionWizard *self = user_data;
  g_autoptr (GVariant) plan = admin_adoption_get_plan (replies);
  g_autoptr (GPtrArray) units = cluster_adoption_get_list (plan, "units");

  for (guint i = 0; i < units->len; i++)
    gtk_box_append (admin_outlook_page_get_content (self->findings), new_findings (units->pdata[i]));
  admin_adoption_page_prepare (self->settings, admin_procedure_get_client (procedure),
                               admin_candidate_page_get_node (self->candidates), plan);
  return units->len > 0 ? admin_outlook_new () : admin_adoption_describe (plan, "units");
}

static AdminOutlook *
describe_plan (gpointer user_data, AdminProcedure *procedure, GPtrArray *replies)
{
  g_autoptr (GVariant) plan = admin_adoption_get_plan (replies);

  return admin_adoption_describe (plan, NULL);
}

static void
inspect_cb (AdminAdoptionWizard *self)
{
  g_autoptr (AdminProcedure) procedure = new_procedure (self, FALSE, TRUE);
  g_autofree char *subject = admin_procedure_dup_commands (procedure);
  GtkBox *content = admin_outlook_page_get_content (self->findings);
  GtkWidget *child;

  if (g_strcmp0 (subject, self->inspected) == 0 && admin_wizard_page_is_complete (ADMIN_WIZARD_PAGE (self->findings)))
    return;
  g_free (self->inspected);
  self->inspected = g_steal_pointer (&subject);
  while ((child = gtk_widget_get_first_child (GTK_WIDGET (content))) != NULL)
    gtk_box_remove (content, child);
  admin_outlook_page_run (self->findings, procedure, FALSE);
}

static void
plan_cb (AdminAdoptionWizard *self)
{
  g_autoptr (AdminProcedure) procedure = new_procedure (self, TRUE, TRUE);

  admin_outlook_page_run (self->review, procedure, TRUE);
}

static void
copying_cb (AdminAdoptionWizard *self, const char *text)
{
  if (self->is_adopting)
    admin_wizard_show_work (ADMIN_WIZARD (self), *text != '\0' ? text : _ ("Adopting the service…"));
}

static void
adopted_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  g_autoptr (AdminAdoptionWizard) self = user_data;
  g_autoptr (GError) error = NULL;
  g_autoptr (GPtrArray) replies = admin_procedure_run_finish (ADMIN_PROCEDURE (source), result, &error);
  g_autoptr (GVariant) plan = replies != NULL ? admin_adoption_get_plan (replies) : NULL;
  GtkWindow *parent = gtk_window_get_transient_for (GTK_WINDOW (self));
  AdminContext *context = parent != NULL ? admin_context_for_widget (GTK_WIDGET (parent)) : NULL;
  g_autofree char *text = NULL;
  const char *path;

  self->is_adopting = FALSE;
  if (self->connection == NULL)
    return;
  if (replies == NULL)
    {
      admin_wizard_show_problem (ADMIN_WIZARD (self), error->message);
      return;
    }
  text = g_strdup_printf (_ ("Adopted %s. A drill tests its failover."), cluster_adoption_get_text (plan, "group"));
  if (context != NULL && g_variant_lookup (replies->pdata[replies->len - 1], "object", "&o", &path))
    admin_context_show (context, self->connection, path);
  if (context != NULL)
    admin_context_add_toast (context, admin_toast_new (text));
  admin_wizard_done (ADMIN_WIZARD (self));
}

static void
admin_adoption_wizard_finish (AdminWizard *wizard, const char *verb)
{
  AdminAdoptionWizard *self = ADMIN_ADOPTION_WIZARD (wizard);
  g_autoptr (AdminProcedure) procedure = new_procedure (self, TRUE, FALSE);

  self->is_adopting = TRUE;
  copying_cb (self, "");
  admin_procedure_run_async (procedure, NULL, adopted_cb, g_object_ref (self));
}

static GVariant *
admin_adoption_wizard_save (AdminWizard *wizard)
{
  AdminAdoptionWizard *self = ADMIN_ADOPTION_WIZARD (wizard);
  g_auto (GStrv) units = admin_candidate_page_dup_units (self->candidates);

  return g_variant_new ("(s^as@a{sv})", units[0] != NULL ? admin_candidate_page_get_node (self->candidates) : "", units,
                        admin_adoption_page_save (self->settings));
}

static void
admin_adoption_wizard_restore (AdminWizard *wizard, GVariant *draft)
{
  AdminAdoptionWizard *self = ADMIN_ADOPTION_WIZARD (wizard);
  g_autoptr (GVariant) settings = NULL;
  g_autofree const char **units = NULL;
  const char *node;

  if (!g_variant_is_of_type (draft, G_VARIANT_TYPE ("(sasa{sv})")))
    return;
  g_variant_get (draft, "(&s^a&s@a{sv})", &node, &units, &settings);
  admin_candidate_page_restore (self->candidates, node, units);
  admin_adoption_page_restore (self->settings, settings);
}

static void
admin_adoption_wizard_dispose (GObject *object)
{
  g_clear_object (&ADMIN_ADOPTION_WIZARD (object)->connection);
  g_clear_pointer (&ADMIN_ADOPTION_WIZARD (object)->inspected, g_free);
  G_OBJECT_CLASS (admin_adoption_wizard_parent_class)->dispose (object);
}

static void
admin_adoption_wizard_class_init (AdminAdoptionWizardClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = admin_adoption_wizard_dispose;
  ADMIN_WIZARD_CLASS (klass)->save = admin_adoption_wizard_save;
  ADMIN_WIZARD_CLASS (klass)->restore = admin_adoption_wizard_restore;
  ADMIN_WIZARD_CLASS (klass)->finish = admin_adoption_wizard_finish;
}

static void
admin_adoption_wizard_init (AdminAdoptionWizard *self)
{
}

static void
add_pages (AdminAdoptionWizard *self)
{
  AdminCopyProgress *progress = admin_copy_progress_new ();

  self->candidates = admin_candidate_page_new (self->connection);
  self->findings = admin_outlook_page_new (_ ("Findings"), describe_findings, self);
  self->settings = admin_adoption_page_new (admin_connection_get_live_client (self->connection));
  self->review = admin_outlook_page_new (_ ("Review"), describe_plan, self);
  admin_wizard_insert_page (ADMIN_WIZARD (self), ADMIN_WIZARD_PAGE (self->candidates), NULL);
  admin_wizard_insert_page (ADMIN_WIZARD (self), ADMIN_WIZARD_PAGE (self->findings), NULL);
  admin_wizard_insert_page (ADMIN_WIZARD (self), ADMIN_WIZARD_PAGE (self->settings), NULL);
  admin_wizard_insert_page (ADMIN_WIZARD (self), ADMIN_WIZARD_PAGE (self->review), NULL);
  g_signal_connect_object (self->candidates, "changed", G_CALLBACK (admin_outlook_page_clear), self->findings,
                           G_CONNECT_SWAPPED);
  g_signal_connect_object (self->findings, "entered", G_CALLBACK (inspect_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (self->review, "entered", G_CALLBACK (plan_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (progress, "changed", G_CALLBACK (copying_cb), self, G_CONNECT_SWAPPED);
  admin_copy_progress_set_connection (progress, self->connection);
  gtk_box_append (admin_outlook_page_get_content (self->review), GTK_WIDGET (progress));
  g_object_bind_property (progress, "visible",
                          gtk_widget_get_ancestor (GTK_WIDGET (progress), ADW_TYPE_PREFERENCES_GROUP), "visible",
                          G_BINDING_SYNC_CREATE);
}

/* Presents the wizard for @connection, which may be open already. */
void
admin_adoption_wizard_show (GtkWindow *parent, AdminConnection *connection)
{
  g_autofree char *key = g_strconcat ("adopt ", admin_connection_get_title (connection), NULL);
  AdminWizard *wizard = admin_wizard_find (key);

  if (wizard == NULL)
    {
      wizard = g_object_new (ADMIN_TYPE_ADOPTION_WIZARD, "title", _ ("Adopt a Running Service"), "transient-for",
                             parent, NULL);
      ADMIN_ADOPTION_WIZARD (wizard)->connection = g_object_ref (connection);
      add_pages (ADMIN_ADOPTION_WIZARD (wizard));
      admin_wizard_add_verb (wizard, "adopt", _ ("_Adopt"));
      admin_wizard_set_connection (wizard, connection);
      admin_wizard_start (wizard, key);
    }
  gtk_window_present (GTK_WINDOW (wizard));
}
