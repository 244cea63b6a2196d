/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-command-group.h"
#include "admin-state.h"
#include "admin-steps-page.h"

/**
 * AdminStepsPage:
 *
 * What will be done on which machine, and how far it is once it was begun.
 */
struct _AdminStepsPage
{
  AdminWizardPage parent_instance;

  AdminFounding *founding;   /* (owned) */
  AdwPreferencesGroup *group;
  GtkWidget *commands;
};

G_DEFINE_FINAL_TYPE (AdminStepsPage, admin_steps_page, ADMIN_TYPE_WIZARD_PAGE)

static void
update_row (GtkWidget *row,
            AdminStep *step)
{
  static const char *const states[] = { [ADMIN_STEP_WAITING] = "offline", [ADMIN_STEP_RUNNING] = "pending", [ADMIN_STEP_DONE] = "ready", [ADMIN_STEP_FAILED] = "failed" };
  static const char *const words[] = { [ADMIN_STEP_WAITING] = N_("Pending"), [ADMIN_STEP_RUNNING] = N_("In progress…"), [ADMIN_STEP_DONE] = N_("Done"), [ADMIN_STEP_FAILED] = N_("Failed") };
  const AdminState *state = admin_state_find (states[admin_step_get_state (step)]);
  const char *word = _(words[admin_step_get_state (step)]), *text = admin_step_get_text (step);
  GtkWidget *image = g_object_get_data (G_OBJECT (row), "image");
  g_autofree char *spoken = g_strjoin (", ", admin_step_get_title (step), word, *text != '\0' ? text : NULL, NULL);

  gtk_image_set_from_icon_name (GTK_IMAGE (image), state->icon_name);
  gtk_widget_set_css_classes (image, (const char *[]) { state->style, NULL });
  admin_accessible_set_name (image, word);
  adw_action_row_set_subtitle (ADW_ACTION_ROW (row), *text != '\0' ? text : word);
  admin_accessible_set_name (row, spoken);
}

/* From the first step on it is the steps that tell. */
static void
begun_cb (AdminStepsPage *self)
{
  adw_preferences_group_set_description (self->group, NULL);
}

static GtkWidget *
create_row_cb (gpointer item,
               gpointer user_data)
{
  GtkWidget *row = adw_action_row_new (), *image = gtk_image_new ();

  adw_preferences_row_set_use_markup (ADW_PREFERENCES_ROW (row), FALSE);
  adw_preferences_row_set_title (ADW_PREFERENCES_ROW (row), admin_step_get_title (item));
  adw_action_row_add_prefix (ADW_ACTION_ROW (row), image);
  g_object_set_data (G_OBJECT (row), "image", image);
  g_signal_connect_object (item, "changed", G_CALLBACK (update_row), row, G_CONNECT_SWAPPED);
  g_signal_connect_object (item, "changed", G_CALLBACK (begun_cb), user_data, G_CONNECT_SWAPPED);
  update_row (row, item);
  return row;
}

static void
admin_steps_page_entered (AdminWizardPage *page)
{
  AdminStepsPage *self = ADMIN_STEPS_PAGE (page);
  g_autofree char *commands = NULL;

  admin_founding_plan (self->founding);
  commands = admin_founding_dup_commands (self->founding);
  admin_command_group_set (ADMIN_COMMAND_GROUP (self->commands), commands);
}

static void
admin_steps_page_dispose (GObject *object)
{
  g_clear_object (&ADMIN_STEPS_PAGE (object)->founding);
  G_OBJECT_CLASS (admin_steps_page_parent_class)->dispose (object);
}

static void
admin_steps_page_class_init (AdminStepsPageClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = admin_steps_page_dispose;
  ADMIN_WIZARD_PAGE_CLASS (klass)->entered = admin_steps_page_entered;
}

static void
admin_steps_page_init (AdminStepsPage *self)
{
  self->group = ADW_PREFERENCES_GROUP (adw_preferences_group_new ());
  self->commands = admin_command_group_new ();
  adw_preferences_group_set_title (self->group, _("Setup Steps"));
  adw_preferences_group_set_description (self->group, _("No machine has been changed yet."));
  adw_preferences_page_add (ADW_PREFERENCES_PAGE (self), self->group);
  adw_preferences_page_add (ADW_PREFERENCES_PAGE (self), ADW_PREFERENCES_GROUP (self->commands));
}

/**
 * admin_steps_page_new:
 * @founding: what is done
 *
 * Returns: (transfer floating): the page
 */
AdminWizardPage *
admin_steps_page_new (AdminFounding *founding)
{
  AdminStepsPage *self = g_object_new (ADMIN_TYPE_STEPS_PAGE, "title", _("Review"), NULL);
  GtkWidget *list = gtk_list_box_new ();

  self->founding = g_object_ref (founding);
  gtk_list_box_set_selection_mode (GTK_LIST_BOX (list), GTK_SELECTION_NONE);
  gtk_widget_add_css_class (list, "boxed-list");
  admin_accessible_set_name (list, _("Setup Steps"));
  gtk_list_box_bind_model (GTK_LIST_BOX (list), admin_founding_get_steps (founding), create_row_cb, self, NULL);
  adw_preferences_group_add (self->group, list);
  return ADMIN_WIZARD_PAGE (self);
}

