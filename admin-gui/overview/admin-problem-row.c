/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-action-buttons.h"
#include "admin-page.h"
#include "admin-problem-row.h"

#define SPACING 9
/* With less room than this beside it, the button goes below the text. */
#define MIN_TEXT_WIDTH 280

/**
 * AdminProblemRow:
 *
 * A problem on the overview: its title, its cause, and a button for its remedy. The row leads to the object.
 */
struct _AdminProblemRow
{
  GtkListBoxRow parent_instance;

  AdminRemark *problem; /* (owned) */
  GtkWidget *icon;
  GtkWidget *body; /* the text, then the remedy if there is one */
  GtkWidget *title;
  GtkWidget *cause;
  GtkWidget *arrow;
};

G_DEFINE_FINAL_TYPE (AdminProblemRow, admin_problem_row, GTK_TYPE_LIST_BOX_ROW)

/* Computes the places of the text and the remedy, from left to right. Returns: the height of both */
static int
arrange (GtkWidget *body, int width, GtkAllocation *text, GtkAllocation *remedy)
{
  GtkRequisition size;
  gboolean is_beside;

  gtk_widget_get_preferred_size (gtk_widget_get_last_child (body), NULL, &size);
  is_beside = width - size.width - SPACING >= MIN_TEXT_WIDTH;
  *text = (GtkAllocation){ 0, 0, is_beside ? width - size.width - SPACING : width, 0 };
  gtk_widget_measure (gtk_widget_get_first_child (body), GTK_ORIENTATION_VERTICAL, text->width, &text->height, NULL,
                      NULL, NULL);
  if (!is_beside)
    {
      *remedy = (GtkAllocation){ 0, text->height + SPACING, MIN (size.width, width), size.height };
      return remedy->y + remedy->height;
    }
  text->height = MAX (text->height, size.height);
  *remedy = (GtkAllocation){ width - size.width, (text->height - size.height) / 2, size.width, size.height };
  return text->height;
}

static GtkSizeRequestMode
request_mode_cb (GtkWidget *body)
{
  return GTK_SIZE_REQUEST_HEIGHT_FOR_WIDTH;
}

static void
measure_cb (GtkWidget *body,
            GtkOrientation orientation,
            int for_size,
            int *minimum,
            int *natural,
            int *minimum_baseline,
            int *natural_baseline)
{
  GtkAllocation text, remedy;
  int text_least, text_most, remedy_least, remedy_most;

  gtk_widget_measure (gtk_widget_get_first_child (body), GTK_ORIENTATION_HORIZONTAL, -1, &text_least, &text_most, NULL,
                      NULL);
  gtk_widget_measure (gtk_widget_get_last_child (body), GTK_ORIENTATION_HORIZONTAL, -1, &remedy_least, &remedy_most,
                      NULL, NULL);
  *minimum = MAX (text_least, remedy_least);
  *natural = MAX (text_most, MIN_TEXT_WIDTH) + SPACING + remedy_most;
  if (orientation == GTK_ORIENTATION_VERTICAL)
    *minimum = *natural = arrange (body, for_size >= 0 ? MAX (for_size, *minimum) : *natural, &text, &remedy);
}

static void
allocate_cb (GtkWidget *body, int width, int height, int baseline)
{
  GtkAllocation text, remedy;

  arrange (body, width, &text, &remedy);
  if (gtk_widget_get_direction (body) == GTK_TEXT_DIR_RTL)
    {
      text.x = width - text.width;
      remedy.x = width - remedy.x - remedy.width;
    }
  gtk_widget_size_allocate (gtk_widget_get_first_child (body), &text, -1);
  gtk_widget_size_allocate (gtk_widget_get_last_child (body), &remedy, -1);
}

/* A remedy is a row of the table of actions, or it opens the quorum page or the cluster's properties. */
static GtkWidget *
new_remedy (const char *name, ClusterObject *target)
{
  g_autofree char *action = g_strconcat ("win.", name, NULL);
  GtkWidget *button;

  if (admin_action_find (name) != NULL)
    return admin_action_buttons_new_remedy (target, admin_action_find (name));
  button = admin_page_button_new (NULL, g_str_equal (name, "quorum") ? _("Show Quorum") : _("Properties"), FALSE);
  gtk_actionable_set_action_name (GTK_ACTIONABLE (button), action);
  return button;
}

static GtkWidget *
create_row_cb (gpointer problem, gpointer user_data)
{
  AdminProblemRow *self = g_object_new (ADMIN_TYPE_PROBLEM_ROW, NULL);
  const AdminState *state = admin_remark_get_state (problem);
  const char *title = admin_remark_get_title (problem), *cause = admin_remark_get_text (problem);
  g_autofree char *spoken = g_strjoin (", ", admin_state_get_word (state), title, cause, NULL);
  gboolean has_page = !CLUSTER_IS_CLUSTER (admin_remark_get_object (problem));
  ClusterObject *target;
  const char *remedy = admin_remark_get_remedy (problem, &target);

  self->problem = g_object_ref (problem);
  gtk_image_set_from_icon_name (GTK_IMAGE (self->icon), state->icon_name);
  gtk_widget_add_css_class (self->icon, state->style);
  admin_accessible_set_name (self->icon, admin_state_get_word (state));
  gtk_label_set_text (GTK_LABEL (self->title), title);
  gtk_label_set_text (GTK_LABEL (self->cause), cause);
  gtk_widget_set_visible (self->cause, *cause != '\0');
  gtk_widget_set_visible (self->arrow, has_page);
  gtk_list_box_row_set_activatable (GTK_LIST_BOX_ROW (self), has_page);
  admin_accessible_set_name (GTK_WIDGET (self), spoken);
  if (remedy != NULL)
    {
      gtk_box_append (GTK_BOX (self->body), new_remedy (remedy, target));
      gtk_widget_set_layout_manager (self->body, gtk_custom_layout_new (request_mode_cb, measure_cb, allocate_cb));
    }
  return GTK_WIDGET (self);
}

static void
row_activated_cb (GtkWidget *list, AdminProblemRow *self)
{
  admin_page_show_object (list, admin_remark_get_object (self->problem));
}

static void
admin_problem_row_finalize (GObject *object)
{
  g_clear_object (&ADMIN_PROBLEM_ROW (object)->problem);
  G_OBJECT_CLASS (admin_problem_row_parent_class)->finalize (object);
}

static void
admin_problem_row_class_init (AdminProblemRowClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->finalize = admin_problem_row_finalize;
  gtk_widget_class_set_template_from_resource (widget_class,
                                               "/org/cluster/Administrator/overview/admin-problem-row.ui");
  gtk_widget_class_bind_template_child (widget_class, AdminProblemRow, icon);
  gtk_widget_class_bind_template_child (widget_class, AdminProblemRow, body);
  gtk_widget_class_bind_template_child (widget_class, AdminProblemRow, title);
  gtk_widget_class_bind_template_child (widget_class, AdminProblemRow, cause);
  gtk_widget_class_bind_template_child (widget_class, AdminProblemRow, arrow);
}

static void
admin_problem_row_init (AdminProblemRow *self)
{
  gtk_widget_init_template (GTK_WIDGET (self));
}

/**
 * admin_problem_list_new:
 * @problems: (element-type AdminRemark): a live list
 *
 * Returns: (transfer floating): a list box with a row for each
 */
GtkWidget *
admin_problem_list_new (GListStore *problems)
{
  GtkWidget *list = g_object_new (GTK_TYPE_LIST_BOX, "selection-mode", GTK_SELECTION_NONE, NULL);

  gtk_widget_add_css_class (list, "boxed-list");
  admin_accessible_set_name (list, _("Problems"));
  gtk_list_box_bind_model (GTK_LIST_BOX (list), G_LIST_MODEL (problems), create_row_cb, NULL, NULL);
  g_signal_connect (list, "row-activated", G_CALLBACK (row_activated_cb), NULL);
  return list;
}
