/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-difference.h"
#include "admin-plan-view.h"
#include "admin-versions-view.h"

/* A drain of a large node has thousands. */
#define MAX_STEPS 50

/* Of what changes about one object. */
#define MAX_LINES 20

/**
 * AdminPlanView:
 *
 * What an act would do: what clients notice, what speaks against it, and the steps; or why it would be refused.
 */
struct _AdminPlanView
{
  GtkBox parent_instance;

  GtkWidget *notes;   /* sentences, with icons */
  GtkWidget *files;   /* (nullable): made for the first plan that replaces a file */
  GtkWidget *group;   /* of the steps */
  GtkWidget *list;
};

G_DEFINE_FINAL_TYPE (AdminPlanView, admin_plan_view, GTK_TYPE_BOX)

static void
admin_plan_view_class_init (AdminPlanViewClass *klass)
{
}

static void
admin_plan_view_init (AdminPlanView *self)
{
  gtk_orientable_set_orientation (GTK_ORIENTABLE (self), GTK_ORIENTATION_VERTICAL);
  gtk_box_set_spacing (GTK_BOX (self), 18);
  self->notes = gtk_box_new (GTK_ORIENTATION_VERTICAL, 6);
  self->group = adw_preferences_group_new ();
  adw_preferences_group_set_title (ADW_PREFERENCES_GROUP (self->group), _("Planned Changes"));
  self->list = gtk_list_box_new ();
  gtk_list_box_set_selection_mode (GTK_LIST_BOX (self->list), GTK_SELECTION_NONE);
  gtk_widget_add_css_class (self->list, "boxed-list");
  admin_accessible_set_name (self->list, _("Planned Changes"));
  adw_preferences_group_add (ADW_PREFERENCES_GROUP (self->group), self->list);
  gtk_box_append (GTK_BOX (self), self->notes);
  gtk_box_append (GTK_BOX (self), self->group);
  admin_plan_view_clear (self);
}

GtkWidget *
admin_plan_view_new (void)
{
  return g_object_new (ADMIN_TYPE_PLAN_VIEW, NULL);
}

static void
remove_children (GtkWidget *widget,
                 void     (*remove) (GtkWidget *widget, GtkWidget *child))
{
  GtkWidget *child;

  while ((child = gtk_widget_get_first_child (widget)) != NULL)
    remove (widget, child);
}

/* A sentence with the shape of what it is; colour alone says nothing. */
static void
add_note (AdminPlanView *self,
          const char    *text,
          const char    *icon_name,
          const char    *style)
{
  GtkWidget *line = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 12);
  GtkWidget *image = gtk_image_new_from_icon_name (icon_name);
  GtkWidget *label = gtk_label_new (text);

  if (style != NULL)
    gtk_widget_add_css_class (image, style);
  gtk_widget_set_valign (image, GTK_ALIGN_START);
  gtk_label_set_wrap (GTK_LABEL (label), TRUE);
  gtk_label_set_wrap_mode (GTK_LABEL (label), PANGO_WRAP_WORD_CHAR);
  gtk_label_set_xalign (GTK_LABEL (label), 0);
  gtk_label_set_selectable (GTK_LABEL (label), TRUE);
  gtk_widget_set_hexpand (label, TRUE);
  gtk_box_append (GTK_BOX (line), image);
  gtk_box_append (GTK_BOX (line), label);
  gtk_box_append (GTK_BOX (self->notes), line);
}

static void
add_change (AdminPlanView   *self,
            AdminDifference *change)
{
  GtkWidget *row = adw_action_row_new ();

  adw_preferences_row_set_use_markup (ADW_PREFERENCES_ROW (row), FALSE);
  adw_preferences_row_set_title (ADW_PREFERENCES_ROW (row), admin_difference_get_title (change));
  adw_action_row_set_subtitle (ADW_ACTION_ROW (row), admin_difference_get_text (change));
  adw_action_row_set_subtitle_lines (ADW_ACTION_ROW (row), MAX_LINES);
  gtk_list_box_append (GTK_LIST_BOX (self->list), row);
}

static void
add_step (AdminPlanView *self,
          const char    *text,
          const char    *time)
{
  GtkWidget *row = adw_action_row_new ();
  GtkWidget *label = gtk_label_new (time);

  adw_preferences_row_set_use_markup (ADW_PREFERENCES_ROW (row), FALSE);
  adw_preferences_row_set_title (ADW_PREFERENCES_ROW (row), text);
  gtk_widget_add_css_class (label, "dim-label");
  if (*time != '\0')
    adw_action_row_add_suffix (ADW_ACTION_ROW (row), label);
  else
    g_object_ref_sink (label), g_object_unref (label);
  gtk_list_box_append (GTK_LIST_BOX (self->list), row);
}

/**
 * admin_plan_view_clear:
 * @self: a view
 *
 * Shows nothing: nothing is known yet.
 */
void
admin_plan_view_clear (AdminPlanView *self)
{
  remove_children (self->notes, (gpointer) gtk_box_remove);
  remove_children (self->list, (gpointer) gtk_list_box_remove);
  gtk_widget_set_visible (self->group, FALSE);
}

static void
show_files (AdminPlanView *self,
            GPtrArray     *files)
{
  if (self->files == NULL && files->len == 0)
    return;
  if (self->files == NULL)
    {
      self->files = g_object_new (ADMIN_TYPE_VERSIONS_VIEW, "vexpand", FALSE, NULL);
      gtk_box_insert_child_after (GTK_BOX (self), self->files, self->notes);
    }
  admin_versions_view_show (ADMIN_VERSIONS_VIEW (self->files), files);
}

/**
 * admin_plan_view_show_plan:
 * @self: a view
 * @plan: what would happen
 *
 * Shows it.
 */
void
admin_plan_view_show_plan (AdminPlanView   *self,
                           const AdminPlan *plan)
{
  guint n_shown = MIN (plan->steps->len, MAX_STEPS);

  admin_plan_view_clear (self);
  show_files (self, plan->files);
  for (guint i = 0; i < plan->warnings->len; i++)
    add_note (self, plan->warnings->pdata[i], "dialog-warning-symbolic", "warning");
  for (guint i = 0; i < plan->effects->len && i < MAX_STEPS; i++)
    add_note (self, plan->effects->pdata[i], "dialog-information-symbolic", NULL);
  for (guint i = 0; i < n_shown; i++)
    add_step (self, plan->steps->pdata[i], plan->times->pdata[i]);
  if (plan->steps->len > n_shown)
    {
      guint n_more = plan->steps->len - n_shown;
      g_autofree char *text = g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "and %u more step", "and %u more steps", n_more), n_more);

      add_step (self, text, "");
    }
  for (guint i = 0; i < plan->changes->len && i < MAX_STEPS; i++)
    add_change (self, plan->changes->pdata[i]);
  if (plan->changes->len > MAX_STEPS)
    {
      guint n_more = plan->changes->len - MAX_STEPS;
      g_autofree char *text = g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "and %u more object", "and %u more objects", n_more), n_more);

      add_step (self, text, "");
    }
  gtk_widget_set_visible (self->group, n_shown > 0 || plan->changes->len > 0);
}

/**
 * admin_plan_view_show_refusal:
 * @self: a view
 * @message: why, and what to do
 *
 * Says that the service would refuse it, or did.
 */
void
admin_plan_view_show_refusal (AdminPlanView *self,
                              const char    *message)
{
  admin_plan_view_clear (self);
  add_note (self, message, "dialog-error-symbolic", "error");
}
