/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-moment.h"
#include "admin-page.h"
#include "admin-problem-row.h"
#include "admin-problems.h"
#include "admin-remedy.h"
#include "admin-replication.h"
#include "admin-wrap-layout.h"
#include "cluster-problem-list.h"

#define INDENT 28
/* A lost node can block thousands of groups. */
#define MAX_CONSEQUENCES 10

/**
 * AdminProblemRow:
 *
 * A problem on the overview: its title, its cause, and a button for each remedy. The row leads to the object. A
 * consequence is indented below its cause.
 */
struct _AdminProblemRow
{
  GtkListBoxRow parent_instance;

  AdminRemark *problem; /* (owned) */
  GtkWidget *icon;
  GtkWidget *body;
  GtkWidget *time;
  GtkWidget *title;
  GtkWidget *cause;
  GtkWidget *arrow;
};

G_DEFINE_FINAL_TYPE (AdminProblemRow, admin_problem_row, GTK_TYPE_LIST_BOX_ROW)

static void
show_time (AdminProblemRow *self, ClusterProblem *problem)
{
  GVariant *fields = cluster_problem_get_fields (problem);
  guint64 time_us = cluster_problem_get_since_us (problem);
  gboolean is_acknowledged = g_variant_lookup (fields, "acknowledged-until", "t", &time_us);
  g_autofree char *moment = admin_moment_format (time_us);
  g_autofree char *text = is_acknowledged
    ? g_strdup_printf (_("Acknowledged until %s: %s"), moment, cluster_problem_field (fields, "acknowledged-reason"))
    : g_strdup_printf (_("Since %s"), moment);

  gtk_label_set_text (GTK_LABEL (self->time), text);
  gtk_widget_set_visible (self->time, TRUE);
}

/* The application's own error is one click away. */
static void
add_log (GtkWidget *buttons, ClusterObject *object, ClusterProblem *problem)
{
  g_autoptr(GVariant) remedy = NULL;

  if (!CLUSTER_IS_RESOURCE_OBJECT (object) || cluster_problem_get_since_us (problem) == 0)
    return;
  remedy =
    g_variant_ref_sink (g_variant_new_parsed ("{'action': <'log'>, 'object': <%o>, 'node': <%s>}",
                                              cluster_object_get_path (object), cluster_problem_get_node (problem)));
  gtk_box_append (GTK_BOX (buttons), admin_remedy_button_new (cluster_object_get_client (object), remedy));
}

static void
add_remedies (AdminProblemRow *self, ClusterProblem *problem)
{
  ClusterObject *object = admin_remark_get_object (self->problem);
  ClusterClient *client = cluster_object_get_client (object);
  GVariant *remedies = cluster_problem_get_remedies (problem);
  GtkWidget *buttons = g_object_new (GTK_TYPE_BOX, "margin-top", 3, NULL);
  /* Which copy to promote depends on their positions, so each gets its own button. */
  gboolean has_copies = g_str_equal (cluster_problem_get_kind (problem), "no-primary");

  gtk_widget_set_layout_manager (buttons, admin_wrap_layout_new (6));
  if (has_copies)
    gtk_box_append (GTK_BOX (self->body), admin_replication_new (object));
  for (gsize i = 0; i < g_variant_n_children (remedies); i++)
    {
      g_autoptr(GVariant) remedy = g_variant_get_child_value (remedies, i);

      if (CLUSTER_IS_RESOURCE_OBJECT (object) && g_str_equal (cluster_problem_field (remedy, "action"), "log"))
        continue; /* add_log() has it */
      if (!has_copies || !g_str_equal (cluster_problem_field (remedy, "control"), "force-promote"))
        gtk_box_append (GTK_BOX (buttons), admin_remedy_button_new (client, remedy));
    }
  add_log (buttons, object, problem);
  if (cluster_problem_get_since_us (problem) != 0 && !admin_problems_is_consequence (self->problem))
    {
      show_time (self, problem);
      gtk_box_append (GTK_BOX (buttons), admin_remedy_button_new_acknowledge (client, problem));
    }
  gtk_widget_set_visible (buttons, gtk_widget_get_first_child (buttons) != NULL);
  gtk_box_append (GTK_BOX (self->body), buttons);
}

static GtkWidget *
create_row_cb (gpointer problem, gpointer user_data)
{
  AdminProblemRow *self = g_object_new (ADMIN_TYPE_PROBLEM_ROW, NULL);
  const AdminState *state = admin_remark_get_state (problem);
  const char *title = admin_remark_get_title (problem), *cause = admin_remark_get_text (problem);
  g_autofree char *spoken = g_strjoin (", ", admin_state_get_word (state), title, cause, NULL);
  gboolean has_page = !CLUSTER_IS_CLUSTER (admin_remark_get_object (problem));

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
  if (state == admin_state_find ("info") || admin_problems_is_consequence (problem))
    gtk_widget_set_margin_start (self->icon, INDENT);
  if (admin_remark_get_problem (problem) != NULL)
    add_remedies (self, admin_remark_get_problem (problem));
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
  gtk_widget_class_bind_template_child (widget_class, AdminProblemRow, time);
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

static gboolean
is_outage (AdminRemark *problem)
{
  return admin_remark_get_state (problem) == admin_state_find ("critical");
}

/* Moves the lesser consequences of each outage below the last outage, where a heading names their cause. */
static GPtrArray *
put_outages_first (GPtrArray *problems)
{
  GPtrArray *sorted = g_ptr_array_new_with_free_func (g_object_unref);
  AdminRemark *cause = NULL;
  guint last = 0, n_leading = 0;
  gboolean is_past_outages = FALSE;

  for (guint i = 0; i < problems->len; i++)
    if (!admin_problems_is_consequence (problems->pdata[i]) && is_outage (problems->pdata[i]))
      last = i;
  for (guint i = 0; i < problems->len; i++)
    {
      AdminRemark *problem = problems->pdata[i];
      gboolean is_cause = !admin_problems_is_consequence (problem);
      gboolean is_moved = i < last && !is_cause && !is_outage (problem);

      is_past_outages |= is_cause && i > last;
      if (is_cause)
        cause = problem;
      if (is_moved && cause != NULL)
        {
          g_autofree char *title = g_strdup_printf (_("%s: further effects"), admin_remark_get_title (cause));

          g_ptr_array_add (
            sorted, admin_remark_new (admin_remark_get_object (cause), admin_remark_get_state (problem), title, ""));
          cause = NULL;
        }
      g_ptr_array_insert (sorted, is_moved || is_past_outages ? -1 : (int) n_leading++, g_object_ref (problem));
    }
  return sorted;
}

/* Puts @problems into the @store of a list. Long runs of consequences end with their count. */
void
admin_problem_list_fill (GListStore *store, GPtrArray *problems)
{
  g_autoptr(GPtrArray) sorted = put_outages_first (problems);
  g_autoptr(GPtrArray) shown = g_ptr_array_new_with_free_func (g_object_unref);
  guint run = 0;

  for (guint i = 0; i < sorted->len; i++)
    {
      run = admin_problems_is_consequence (sorted->pdata[i]) && i > 0 ? run + 1 : 0;
      if (run <= MAX_CONSEQUENCES)
        g_ptr_array_add (shown, g_object_ref (sorted->pdata[i]));
      else if (i + 1 == sorted->len || !admin_problems_is_consequence (sorted->pdata[i + 1]))
        {
          guint rest = run - MAX_CONSEQUENCES;
          g_autofree char *title =
            g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u more problem", "%u more problems", rest), rest);

          g_ptr_array_add (shown, admin_remark_new (admin_remark_get_object (sorted->pdata[i - run]),
                                                    admin_state_find ("info"), title, ""));
        }
    }
  admin_remark_fill (store, shown);
}
