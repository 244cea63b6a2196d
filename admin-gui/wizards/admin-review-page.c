/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-aim.h"
#include "admin-command-group.h"
#include "admin-finding-group.h"
#include "admin-plain.h"
#include "admin-plan-view.h"
#include "admin-property-hint.h"
#include "admin-review-page.h"

/**
 * AdminReviewPage:
 *
 * What will be made: all that differs from the defaults, what happens when it is brought online, and the commands that do the same. The service looks at
 * it once more, as a whole.
 */
struct _AdminReviewPage
{
  AdminWizardPage parent_instance;

  AdminEditor *editor;       /* (owned) (nullable) */
  GPtrArray *rows;           /* (owned) (element-type GtkWidget) */
  GtkWidget *summary;
  GtkWidget *findings;
  GtkWidget *plan;
  GtkWidget *commands;
  GCancellable *cancellable; /* (owned) (nullable): while the service is asked */
};

G_DEFINE_FINAL_TYPE (AdminReviewPage, admin_review_page, ADMIN_TYPE_WIZARD_PAGE)

static void
stop_asking (AdminReviewPage *self)
{
  if (self->cancellable != NULL)
    g_cancellable_cancel (self->cancellable);
  g_clear_object (&self->cancellable);
}

static void
add_rows (AdminReviewPage *self,
          gboolean         is_private)
{
  GPtrArray *properties = admin_form_get_properties (admin_editor_get_form (self->editor));

  for (guint i = 0; i < properties->len; i++)
    if (admin_property_is_edited (properties->pdata[i]) && admin_property_get_problem (properties->pdata[i]) == NULL
        && (admin_property_get_field (properties->pdata[i])->road == ADMIN_ROAD_PRIVATE) == is_private)
      {
        g_autofree char *value = admin_property_describe_after (properties->pdata[i]);
        GtkWidget *row = admin_plain_row_new (admin_property_get_field (properties->pdata[i])->label, value);

        adw_action_row_set_subtitle_lines (ADW_ACTION_ROW (row), 6);
        adw_preferences_group_add (ADW_PREFERENCES_GROUP (self->summary), row);
        g_ptr_array_add (self->rows, row);
      }
}

static void
show_summary (AdminReviewPage *self)
{
  for (guint i = 0; i < self->rows->len; i++)
    adw_preferences_group_remove (ADW_PREFERENCES_GROUP (self->summary), self->rows->pdata[i]);
  g_ptr_array_set_size (self->rows, 0);
  add_rows (self, FALSE);
  add_rows (self, TRUE);
}

static void
foreseen_cb (GObject      *source,
             GAsyncResult *result,
             gpointer      user_data)
{
  g_autoptr(AdminReviewPage) self = user_data;
  g_autoptr(GError) error = NULL;
  g_autoptr(AdminPlan) plan = admin_editor_foresee_finish (ADMIN_EDITOR (source), result, &error);
  /* Who needs a password is asked for it when he creates it. */
  gboolean is_possible = plan != NULL || g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_UNSUPPORTED)
                         || g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_AUTHORIZED);

  if (g_error_matches (error, G_IO_ERROR, G_IO_ERROR_CANCELLED) || self->editor != ADMIN_EDITOR (source))
    return;
  if (plan != NULL)
    admin_plan_view_show_plan (ADMIN_PLAN_VIEW (self->plan), plan);
  else if (!is_possible)
    admin_plan_view_show_refusal (ADMIN_PLAN_VIEW (self->plan), error->message);
  if (is_possible != admin_wizard_page_is_complete (ADMIN_WIZARD_PAGE (self)))
    admin_wizard_page_changed (ADMIN_WIZARD_PAGE (self), is_possible);
}

/* Also when the connection is back, and things are different. */
static void
refresh (AdminReviewPage *self)
{
  AdminForm *form = admin_editor_get_form (self->editor);
  g_autofree char *commands = admin_editor_get_creation (self->editor);

  if (g_str_equal (admin_form_get_kind (form), "resource"))
    {
      const char *name = admin_form_get_name (form, 0);
      g_autofree char *creation = g_steal_pointer (&commands), *quoted = g_shell_quote (name);

      commands = admin_aim_commands (admin_connection_get_live_client (admin_editor_get_connection (self->editor)),
                                     g_strdup_printf ("%s\ncluster resource online %s%s", creation, *name == '-' ? "-- " : "", quoted));
    }
  stop_asking (self);
  admin_command_group_set (ADMIN_COMMAND_GROUP (self->commands), commands);
  if (admin_editor_get_obstacle (self->editor) != NULL || !gtk_widget_get_mapped (GTK_WIDGET (self)))
    return;
  self->cancellable = g_cancellable_new ();
  admin_editor_foresee_async (self->editor, self->cancellable, foreseen_cb, g_object_ref (self));
}

static void
admin_review_page_map (GtkWidget *widget)
{
  GTK_WIDGET_CLASS (admin_review_page_parent_class)->map (widget);
  refresh (ADMIN_REVIEW_PAGE (widget));
}

static void
admin_review_page_entered (AdminWizardPage *page)
{
  AdminReviewPage *self = ADMIN_REVIEW_PAGE (page);

  admin_plan_view_clear (ADMIN_PLAN_VIEW (self->plan));
  show_summary (self);
  refresh (self);
}

static void
admin_review_page_dispose (GObject *object)
{
  stop_asking (ADMIN_REVIEW_PAGE (object));
  g_clear_object (&ADMIN_REVIEW_PAGE (object)->editor);
  G_OBJECT_CLASS (admin_review_page_parent_class)->dispose (object);
}

static void
admin_review_page_finalize (GObject *object)
{
  g_ptr_array_unref (ADMIN_REVIEW_PAGE (object)->rows);
  G_OBJECT_CLASS (admin_review_page_parent_class)->finalize (object);
}

static void
admin_review_page_class_init (AdminReviewPageClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = admin_review_page_dispose;
  G_OBJECT_CLASS (klass)->finalize = admin_review_page_finalize;
  GTK_WIDGET_CLASS (klass)->map = admin_review_page_map;
  ADMIN_WIZARD_PAGE_CLASS (klass)->entered = admin_review_page_entered;
}

static void
admin_review_page_init (AdminReviewPage *self)
{
  GtkWidget *group = adw_preferences_group_new ();

  self->rows = g_ptr_array_new ();
  self->summary = adw_preferences_group_new ();
  self->findings = admin_finding_group_new ();
  self->plan = admin_plan_view_new ();
  self->commands = admin_command_group_new ();
  adw_preferences_group_set_title (ADW_PREFERENCES_GROUP (self->summary), _("Summary"));
  adw_preferences_group_add (ADW_PREFERENCES_GROUP (group), self->plan);
  adw_preferences_page_add (ADW_PREFERENCES_PAGE (self), ADW_PREFERENCES_GROUP (self->findings));
  adw_preferences_page_add (ADW_PREFERENCES_PAGE (self), ADW_PREFERENCES_GROUP (self->summary));
  adw_preferences_page_add (ADW_PREFERENCES_PAGE (self), ADW_PREFERENCES_GROUP (group));
  adw_preferences_page_add (ADW_PREFERENCES_PAGE (self), ADW_PREFERENCES_GROUP (self->commands));
}

/**
 * admin_review_page_new:
 *
 * Returns: (transfer floating): a page that is empty until it has an editor
 */
AdminReviewPage *
admin_review_page_new (void)
{
  return g_object_new (ADMIN_TYPE_REVIEW_PAGE, "title", _("Review"), NULL);
}

/**
 * admin_review_page_set_editor:
 * @self: a page
 * @editor: the editor of an object that is still to be made
 */
void
admin_review_page_set_editor (AdminReviewPage *self,
                              AdminEditor     *editor)
{
  stop_asking (self);
  if (self->editor != NULL)
    g_signal_handlers_disconnect_by_data (self->editor, self);
  g_set_object (&self->editor, editor);
  g_signal_connect_object (editor, "changed", G_CALLBACK (refresh), self, G_CONNECT_SWAPPED);
}

/**
 * admin_review_page_describe:
 * @self: a page
 * @text: what is made, in a sentence
 */
void
admin_review_page_describe (AdminReviewPage *self,
                            const char      *text)
{
  g_autofree char *escaped = g_markup_escape_text (text, -1);

  adw_preferences_group_set_description (ADW_PREFERENCES_GROUP (self->summary), escaped);
}

/**
 * admin_review_page_set_found:
 * @self: a page
 * @findings: (nullable) (element-type AdminObjection): what the nodes have against it, and people went on all the same
 */
void
admin_review_page_set_found (AdminReviewPage *self,
                             GPtrArray       *findings)
{
  g_autoptr(GPtrArray) none = g_ptr_array_new ();

  admin_finding_group_show (ADMIN_FINDING_GROUP (self->findings), findings != NULL ? findings : none, admin_editor_get_form (self->editor));
}
