/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-application-pages.h"
#include "admin-question-row.h"
#include "cluster-template-list.h"

/* ---- what shall run ---- */

static void
toggled_cb (AdminAnswers   *answers,
            GtkCheckButton *check)
{
  if (gtk_check_button_get_active (check))
    admin_answers_choose (answers, gtk_widget_get_name (GTK_WIDGET (check)));
}

/* What the cluster cannot run says why. */
static void
update_template (GtkWidget *row)
{
  AdminAnswers *answers = g_object_get_data (G_OBJECT (row), "answers");
  const ClusterTemplate *template = g_object_get_data (G_OBJECT (row), "template");
  GtkWidget *check = adw_action_row_get_activatable_widget (ADW_ACTION_ROW (row));
  g_autofree char *reason = admin_answers_get_client (answers) != NULL ? admin_answers_explain (answers, template) : NULL;

  gtk_widget_set_sensitive (row, reason == NULL);
  adw_action_row_set_subtitle (ADW_ACTION_ROW (row), reason != NULL ? reason : template->help);
  if (admin_answers_get_template (answers) == template)
    gtk_check_button_set_active (GTK_CHECK_BUTTON (check), TRUE);
}

static GtkWidget *
new_template_row (AdminAnswers          *answers,
                  const ClusterTemplate *template,
                  GtkWidget             *first)
{
  GtkWidget *row = adw_action_row_new (), *check = gtk_check_button_new ();

  gtk_check_button_set_group (GTK_CHECK_BUTTON (check), GTK_CHECK_BUTTON (first));
  gtk_widget_set_name (check, template->id);
  gtk_widget_set_valign (check, GTK_ALIGN_CENTER);
  admin_accessible_set_name (check, template->label);
  adw_preferences_row_set_use_markup (ADW_PREFERENCES_ROW (row), FALSE);
  adw_preferences_row_set_title (ADW_PREFERENCES_ROW (row), template->label);
  adw_action_row_add_prefix (ADW_ACTION_ROW (row), check);
  adw_action_row_set_icon_name (ADW_ACTION_ROW (row), template->icon);
  adw_action_row_set_activatable_widget (ADW_ACTION_ROW (row), check);
  g_object_set_data (G_OBJECT (row), "template", (gpointer) template);
  g_object_set_data_full (G_OBJECT (row), "answers", g_object_ref (answers), g_object_unref);
  g_signal_connect_object (check, "toggled", G_CALLBACK (toggled_cb), answers, G_CONNECT_SWAPPED);
  g_signal_connect_object (answers, "changed", G_CALLBACK (update_template), row, G_CONNECT_SWAPPED);
  update_template (row);
  return row;
}

/* Return on what is chosen already goes on, as in every list to choose from. */
static gboolean
return_cb (GtkWidget *page,
           GVariant  *arguments,
           gpointer   user_data)
{
  GtkWidget *focus = gtk_root_get_focus (gtk_widget_get_root (page));

  return GTK_IS_CHECK_BUTTON (focus) && gtk_check_button_get_active (GTK_CHECK_BUTTON (focus)) && gtk_widget_activate_action (page, "wizard.next", NULL);
}

static void
add_return (AdminWizardPage *page)
{
  GtkEventController *keys = gtk_shortcut_controller_new ();

  gtk_event_controller_set_propagation_phase (keys, GTK_PHASE_CAPTURE);
  gtk_shortcut_controller_add_shortcut (GTK_SHORTCUT_CONTROLLER (keys),
                                        gtk_shortcut_new (gtk_keyval_trigger_new (GDK_KEY_Return, 0), gtk_callback_action_new (return_cb, NULL, NULL)));
  gtk_widget_add_controller (GTK_WIDGET (page), keys);
}

static void
templates_changed_cb (AdminWizardPage *page,
                      AdminAnswers    *answers)
{
  admin_wizard_page_changed (page, admin_answers_get_template (answers) != NULL);
}

static void
add_problems (AdminWizardPage *page,
              GPtrArray       *problems)
{
  GtkWidget *group = adw_preferences_group_new ();

  if (problems->len == 0)
    return;
  adw_preferences_group_set_title (ADW_PREFERENCES_GROUP (group), _("Unreadable Templates"));
  for (guint i = 0; i < problems->len; i++)
    {
      GtkWidget *row = adw_action_row_new ();

      adw_preferences_row_set_use_markup (ADW_PREFERENCES_ROW (row), FALSE);
      adw_preferences_row_set_title (ADW_PREFERENCES_ROW (row), problems->pdata[i]);
      adw_preferences_group_add (ADW_PREFERENCES_GROUP (group), row);
    }
  adw_preferences_page_add (ADW_PREFERENCES_PAGE (page), ADW_PREFERENCES_GROUP (group));
}

static void
add_adoption (AdminWizardPage *page)
{
  GtkWidget *group = adw_preferences_group_new ();
  GtkWidget *row = g_object_new (ADW_TYPE_ACTION_ROW, "title", _("Adopt a Running Service"), "icon-name", "system-run-symbolic", "activatable", TRUE,
                                 "subtitle", _("Makes a service that already runs on a node highly available."), "action-name", "wizard.adopt", NULL);

  adw_action_row_add_suffix (ADW_ACTION_ROW (row),
                             g_object_new (GTK_TYPE_IMAGE, "icon-name", "go-next-symbolic", "accessible-role", GTK_ACCESSIBLE_ROLE_PRESENTATION, NULL));
  adw_preferences_group_add (ADW_PREFERENCES_GROUP (group), row);
  admin_accessible_name_lists (group, _("Running Services"));
  adw_preferences_page_add (ADW_PREFERENCES_PAGE (page), ADW_PREFERENCES_GROUP (group));
}

/**
 * admin_application_page_new_templates:
 * @answers: what is being answered
 *
 * Returns: (transfer floating): the page that asks what shall run
 */
AdminWizardPage *
admin_application_page_new_templates (AdminAnswers *answers)
{
  AdminWizardPage *page = admin_wizard_page_new (_("Template"));
  GPtrArray *templates = admin_answers_get_templates (answers);
  GtkWidget *group = NULL, *first = NULL;
  const char *category = NULL;

  add_adoption (page);
  for (guint i = 0; i < templates->len; i++)
    {
      const ClusterTemplate *template = templates->pdata[i];
      const char *title = cluster_template_describe_category (template->category);
      GtkWidget *row = new_template_row (answers, template, first);

      if (g_strcmp0 (title, category) != 0)
        {
          group = adw_preferences_group_new ();
          adw_preferences_group_set_title (ADW_PREFERENCES_GROUP (group), title);
          adw_preferences_page_add (ADW_PREFERENCES_PAGE (page), ADW_PREFERENCES_GROUP (group));
        }
      category = title;
      adw_preferences_group_add (ADW_PREFERENCES_GROUP (group), row);
      if (first == NULL)
        first = adw_action_row_get_activatable_widget (ADW_ACTION_ROW (row));
    }
  add_problems (page, admin_answers_get_problems (answers));
  add_return (page);
  g_signal_connect_object (answers, "changed", G_CALLBACK (templates_changed_cb), page, G_CONNECT_SWAPPED);
  templates_changed_cb (page, answers);
  return page;
}

/* ---- what the template asks ---- */

static void
questions_changed_cb (AdminWizardPage *page,
                      AdminAnswers    *answers)
{
  const ClusterTemplate *template = admin_answers_get_template (answers);
  ClusterTemplatePage number = GPOINTER_TO_UINT (g_object_get_data (G_OBJECT (page), "number"));
  gboolean is_complete = TRUE;

  /* The page is about to go. */
  if (template == NULL || template != g_object_get_data (G_OBJECT (page), "template"))
    return;
  for (guint i = 0; i < template->questions->len && is_complete; i++)
    {
      const ClusterTemplateQuestion *question = template->questions->pdata[i];
      g_autofree char *problem = question->page == number ? admin_answers_find_problem (answers, question->id) : NULL;

      is_complete = problem == NULL;
    }
  if (number == CLUSTER_TEMPLATE_ADDRESS && is_complete)
    {
      g_autofree char *problem = admin_answers_find_problem (answers, CLUSTER_TEMPLATE_NAME);

      is_complete = problem == NULL;
    }
  admin_wizard_page_changed (page, is_complete);
}

static GtkWidget *
add_group (AdminWizardPage *page,
           const char      *title,
           const char      *help)
{
  GtkWidget *group = adw_preferences_group_new ();

  adw_preferences_group_set_title (ADW_PREFERENCES_GROUP (group), title);
  adw_preferences_group_set_description (ADW_PREFERENCES_GROUP (group), help);
  adw_preferences_page_add (ADW_PREFERENCES_PAGE (page), ADW_PREFERENCES_GROUP (group));
  return group;
}

/* What few people need is folded away. */
static void
add_questions (AdminWizardPage     *page,
               AdminAnswers        *answers,
               AdminTrial          *trial,
               ClusterTemplatePage  number,
               GtkWidget           *group)
{
  const ClusterTemplate *template = admin_answers_get_template (answers);
  GtkWidget *more = NULL;

  for (guint i = 0; i < template->questions->len; i++)
    {
      const ClusterTemplateQuestion *question = template->questions->pdata[i];
      GtkWidget *row;

      if (question->page != number)
        continue;
      row = admin_question_row_new (trial, answers, question->id, question->label, question->help);
      if (!question->is_advanced)
        {
          adw_preferences_group_add (ADW_PREFERENCES_GROUP (group), row);
          continue;
        }
      if (more == NULL)
        {
          more = adw_expander_row_new ();
          adw_preferences_row_set_title (ADW_PREFERENCES_ROW (more), _("Advanced"));
          admin_accessible_name_lists (more, _("Advanced"));
        }
      adw_expander_row_add_row (ADW_EXPANDER_ROW (more), row);
    }
  if (more != NULL)
    adw_preferences_group_add (ADW_PREFERENCES_GROUP (group), more);
}

/**
 * admin_application_page_new_questions:
 * @answers: answers with a template
 * @trial: what the nodes say
 * @page: which of its questions
 *
 * Returns: (transfer floating) (nullable): the page that asks them; %NULL when there are none
 */
AdminWizardPage *
admin_application_page_new_questions (AdminAnswers        *answers,
                                      AdminTrial          *trial,
                                      ClusterTemplatePage  page)
{
  static const char *const titles[] = { N_("Address"), N_("Storage"), N_("Program") };
  static const char *const helps[] = {
    N_("The address that clients use to reach the application."), N_("Shared or replicated storage for the application’s data. Leave empty if the "
                                               "application stores no data or replicates it itself."), N_("The program that runs on the nodes."),
  };
  const ClusterTemplate *template = admin_answers_get_template (answers);
  g_autofree char *preparation = NULL;
  AdminWizardPage *self;
  gboolean is_empty = page != CLUSTER_TEMPLATE_ADDRESS;
  GtkWidget *group;

  for (guint i = 0; i < template->questions->len; i++)
    is_empty &= ((ClusterTemplateQuestion *) template->questions->pdata[i])->page != page;
  if (is_empty)
    return NULL;
  self = admin_wizard_page_new (_(titles[page]));
  if (page == CLUSTER_TEMPLATE_PROGRAM && template->preparation != NULL)
    preparation = g_markup_escape_text (template->preparation, -1);
  if (page == CLUSTER_TEMPLATE_STORAGE && g_str_equal (template->id, "virtual-machine"))
    preparation = g_strdup (_("Leave empty if all nodes can already access the guest’s disks. A guest whose group has its own storage cannot migrate live."));
  group = add_group (self, _(titles[page]), preparation != NULL ? preparation : _(helps[page]));
  if (page == CLUSTER_TEMPLATE_ADDRESS)
    adw_preferences_group_add (ADW_PREFERENCES_GROUP (group),
                               admin_question_row_new (trial, answers, CLUSTER_TEMPLATE_NAME, _("Application Name"), _("Used to name the group and its resources")));
  add_questions (self, answers, trial, page, group);
  g_object_set_data (G_OBJECT (self), "number", GUINT_TO_POINTER (page));
  g_object_set_data (G_OBJECT (self), "template", (gpointer) template);
  g_signal_connect_object (answers, "changed", G_CALLBACK (questions_changed_cb), self, G_CONNECT_SWAPPED);
  questions_changed_cb (self, answers);
  return self;
}
