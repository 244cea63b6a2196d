/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <adwaita.h>
#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-plain.h"
#include "admin-plan-view.h"
#include "admin-property-hint.h"
#include "admin-review-dialog.h"

#define MAX_HEIGHT 480

static GtkWidget *
new_change_row (AdminProperty *property)
{
  g_autofree char *before = admin_property_describe_before (property), *after = admin_property_describe_after (property);
  g_autofree char *text = g_strdup_printf (_("%s → %s"), before, after), *plain = NULL;
  gboolean is_later = (admin_property_get_field (property)->flags & ADMIN_FIELD_RESTART) != 0;

  plain = is_later ? g_strdup_printf (_("%s\nTakes effect the next time the resource starts"), text) : g_strdup (text);
  return admin_plain_row_new (admin_property_get_field (property)->label, plain);
}

static GtkWidget *
build_changes (AdminForm *form)
{
  GPtrArray *properties = admin_form_get_properties (form);
  GtkWidget *list = gtk_list_box_new ();

  gtk_list_box_set_selection_mode (GTK_LIST_BOX (list), GTK_SELECTION_NONE);
  gtk_widget_add_css_class (list, "boxed-list");
  admin_accessible_set_name (list, _("Changes"));
  for (guint i = 0; i < properties->len; i++)
    if (admin_property_is_edited (properties->pdata[i]))
      gtk_list_box_append (GTK_LIST_BOX (list), new_change_row (properties->pdata[i]));
  return list;
}

/* What the service says would happen, or why it would refuse. */
static GtkWidget *
build_effect (AdminPlan    *words,
              const GError *error)
{
  GtkWidget *view;

  if (words != NULL && !words->interrupts && words->effects->len + words->warnings->len == 0)
    return gtk_label_new (_("No downtime is expected."));
  view = admin_plan_view_new ();
  if (words != NULL)
    admin_plan_view_show_plan (ADMIN_PLAN_VIEW (view), words);
  else
    admin_plan_view_show_refusal (ADMIN_PLAN_VIEW (view), error->message);
  return view;
}

/**
 * admin_review_dialog_show:
 * @parent: the window with the form
 * @form: the changes
 * @plan: (nullable): their effect
 * @error: (nullable): why the service refuses them
 *
 * Returns: (transfer none): the dialog, whose response `apply` confirms the changes
 */
GtkWidget *
admin_review_dialog_show (GtkWindow    *parent,
                          AdminForm    *form,
                          AdminPlan    *plan,
                          const GError *error)
{
  GtkWidget *dialog, *box, *scrolled;

  dialog = adw_message_dialog_new (parent, _("Apply These Changes?"), NULL);
  box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 12);
  scrolled = g_object_new (GTK_TYPE_SCROLLED_WINDOW, "child", box, "hscrollbar-policy", GTK_POLICY_NEVER, "propagate-natural-height", TRUE,
                           "propagate-natural-width", TRUE, "max-content-height", MAX_HEIGHT, NULL);
  admin_accessible_set_name (scrolled, _("Changes"));
  gtk_box_append (GTK_BOX (box), build_changes (form));
  gtk_box_append (GTK_BOX (box), build_effect (plan, error));
  adw_message_dialog_set_extra_child (ADW_MESSAGE_DIALOG (dialog), scrolled);
  adw_message_dialog_add_responses (ADW_MESSAGE_DIALOG (dialog), "cancel", _("_Cancel"), "apply", _("_Apply"), NULL);
  adw_message_dialog_set_response_appearance (ADW_MESSAGE_DIALOG (dialog), "apply", ADW_RESPONSE_SUGGESTED);
  adw_message_dialog_set_response_enabled (ADW_MESSAGE_DIALOG (dialog), "apply", plan != NULL);
  adw_message_dialog_set_default_response (ADW_MESSAGE_DIALOG (dialog), "apply");
  gtk_window_set_modal (GTK_WINDOW (dialog), FALSE);
  gtk_window_present (GTK_WINDOW (dialog));
  return dialog;
}
