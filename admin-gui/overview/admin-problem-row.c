/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-error-quote.h"
#include "admin-moment.h"
#include "admin-page.h"
#include "admin-problem-row.h"
#include "admin-problems.h"
#include "admin-remedy-list.h"
#include "admin-remedy.h"
#include "admin-replication.h"
#include "admin-wrap-layout.h"
#include "cluster-problem-list.h"

/* A lost node can block thousands of groups. */
#define MAX_ROWS 50

/* The card of an incident: its cause, the application's error, and the remedies. Related problems unfold below it. A
 * card is updated in place for as long as its cause lasts, so retries do not move its buttons. */
struct _AdminProblemRow
{
  GtkListBoxRow parent_instance;

  AdminRemark *cause;     /* (owned) */
  GPtrArray *others;      /* (owned) (element-type AdminRemark): its consequences or its twins */
  ClusterObject *failure; /* (owned) (nullable): the resource that failed last; kept during a retry */
  char *failure_node;     /* (owned) (nullable) */
  char *offered;          /* (owned) (nullable): changes with the buttons */
  gboolean has_buttons;
  GtkImage *icon;
  GtkLabel *title;
  GtkLabel *details;
  GtkLabel *effects;
  GtkLabel *quote;
  AdwBin *copies;
  GtkLabel *time;
  GtkBox *buttons;
  GtkWidget *menu;
  GtkBox *entries;
  GtkWidget *toggle;
  AdwBin *related;
  GtkWidget *arrow;
};

G_DEFINE_FINAL_TYPE (AdminProblemRow, admin_problem_row, GTK_TYPE_LIST_BOX_ROW)

/* An empty label is hidden. */
static void
set_text (GtkLabel *label, const char *text)
{
  if (!g_str_equal (gtk_label_get_text (label), text))
    gtk_label_set_text (label, text);
  gtk_widget_set_visible (GTK_WIDGET (label), *text != '\0');
}

static char *
describe_time (ClusterProblem *problem)
{
  GVariant *fields = cluster_problem_get_fields (problem);
  guint64 time_us = cluster_problem_get_since_us (problem);
  gboolean is_acknowledged = g_variant_lookup (fields, "acknowledged-until", "t", &time_us);
  g_autofree char *moment = admin_moment_format (time_us);

  if (time_us == 0 || *cluster_problem_get_caused_by (problem) != '\0')
    return g_strdup ("");
  return is_acknowledged ? g_strdup_printf (_ ("Acknowledged until %s: %s"), moment,
                                            cluster_problem_field (fields, "acknowledged-reason"))
                         : g_strdup_printf (_ ("Since %s"), moment);
}

/* The service's words are left out where they would repeat the label. Advice from a message has only its command. */
static const char *
get_hint (GVariant *remedy)
{
  static const char *const plain[] = { "control", "diff", "explain", "log", "quorum", NULL };
  const char *description = cluster_problem_field (remedy, "description");

  if (g_strv_contains (plain, cluster_problem_field (remedy, "action")))
    return "";
  return *description != '\0' ? description : cluster_problem_field (remedy, "command");
}

static void
add_entry (AdminProblemRow *self, GtkWidget *button, const char *hint)
{
  admin_remedy_button_make_entry (button, hint);
  gtk_box_append (self->entries, button);
}

/* One remedy has a button, and the others are in the menu. */
static void
add_remedies (AdminProblemRow *self, ClusterProblem *problem, const GPtrArray *remedies)
{
  ClusterObject *object = admin_remark_get_object (self->cause);
  ClusterClient *client = cluster_object_get_client (object);
  gboolean has_copies = g_str_equal (cluster_problem_get_kind (problem), "no-primary");
  gboolean can_acknowledge =
    cluster_problem_get_since_us (problem) != 0 && !admin_problems_is_consequence (self->cause);
  GtkWidget *button = remedies->len > 0 ? admin_remedy_button_new (client, remedies->pdata[0]) : NULL;

  adw_bin_set_child (self->copies, has_copies ? admin_replication_new (object) : NULL);
  gtk_widget_set_visible (GTK_WIDGET (self->copies), has_copies);
  if (button != NULL && !cluster_problem_get_acknowledged (problem) && !admin_problems_is_consequence (self->cause))
    gtk_widget_add_css_class (button, "suggested-action");
  if (button != NULL)
    gtk_box_prepend (self->buttons, button);
  for (guint i = 1; i < remedies->len; i++)
    add_entry (self, admin_remedy_button_new (client, remedies->pdata[i]), get_hint (remedies->pdata[i]));
  if (can_acknowledge && remedies->len > 1)
    add_entry (self, admin_remedy_button_new_acknowledge (client, problem), "");
  else if (can_acknowledge)
    gtk_box_insert_child_after (self->buttons, admin_remedy_button_new_acknowledge (client, problem), button);
  gtk_widget_set_visible (self->menu, remedies->len > 1);
}

/* Returns whether one of the buttons had the focus. */
static gboolean
remove_remedies (AdminProblemRow *self)
{
  GtkWidget *focused = gtk_widget_get_focus_child (GTK_WIDGET (self->buttons)), *button;
  gboolean had_focus = focused != NULL && focused != self->toggle;

  gtk_menu_button_popdown (GTK_MENU_BUTTON (self->menu));
  if (had_focus)
    gtk_widget_grab_focus (GTK_WIDGET (self));
  while ((button = gtk_widget_get_first_child (GTK_WIDGET (self->buttons))) != self->menu)
    gtk_box_remove (self->buttons, button);
  while ((button = gtk_widget_get_first_child (GTK_WIDGET (self->entries))) != NULL)
    gtk_box_remove (self->entries, button);
  return had_focus;
}

static void
show_buttons (AdminProblemRow *self)
{
  ClusterProblem *problem = admin_remark_get_problem (self->cause);
  g_autoptr (GPtrArray) remedies =
    admin_remedy_list (problem, admin_remark_get_object (self->cause), self->failure, self->failure_node);
  g_autoptr (GString) offered = g_string_new (cluster_problem_get_acknowledged (problem) ? "acknowledged" : "");
  gboolean had_focus;

  for (guint i = 0; i < remedies->len; i++)
    g_variant_print_string (remedies->pdata[i], offered, FALSE);
  if (g_strcmp0 (offered->str, self->offered) == 0)
    return;
  g_free (self->offered);
  self->offered = g_strdup (offered->str);
  had_focus = remove_remedies (self);
  add_remedies (self, problem, remedies);
  if (had_focus)
    gtk_widget_grab_focus (gtk_widget_get_first_child (GTK_WIDGET (self->buttons)));
}

static void
show_related (AdminProblemRow *self)
{
  gboolean is_open = gtk_toggle_button_get_active (GTK_TOGGLE_BUTTON (self->toggle)) && self->others->len > 0;
  g_autoptr (GPtrArray) incidents = g_ptr_array_new_with_free_func ((GDestroyNotify) admin_incident_free);

  gtk_widget_set_visible (GTK_WIDGET (self->related), is_open);
  if (!is_open || cluster_object_get_client (admin_remark_get_object (self->cause)) == NULL)
    return;
  if (adw_bin_get_child (self->related) == NULL)
    adw_bin_set_child (self->related, admin_problem_list_new (TRUE));
  for (guint i = 0; i < self->others->len; i++)
    if (cluster_object_get_client (admin_remark_get_object (self->others->pdata[i])) != NULL)
      g_ptr_array_add (incidents, admin_incident_new (self->others->pdata[i]));
  admin_problem_list_show (adw_bin_get_child (self->related), incidents);
}

/* Names the objects with the same problem, or the outages that a lost node or a lost quorum has caused. */
static char *
describe_others (AdminProblemRow *self, const AdminIncident *incident)
{
  g_autoptr (GString) list = g_string_new (NULL);

  for (guint i = 0; i < self->others->len && list->len < 300; i++)
    {
      AdminRemark *other = self->others->pdata[i];

      if (incident->twins->len > 0)
        g_string_append_printf (list, "%s%s", i > 0 ? ", " : "",
                                cluster_problem_get_name (admin_remark_get_problem (other)));
      else if (self->failure == NULL && admin_remark_get_state (other) == admin_state_find ("critical"))
        g_string_append_printf (list, "%s%s", list->len > 0 ? " · " : "", admin_remark_get_title (other));
    }
  /* Translators: %s is a list of objects that have the same problem */
  return incident->twins->len > 0 ? g_strdup_printf (_ ("Also affects: %s"), list->str) : g_strdup (list->str);
}

static void
show_others (AdminProblemRow *self, const AdminIncident *incident)
{
  guint count = incident->effects->len + incident->twins->len;
  g_autofree char *label =
    g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u Related Problem", "%u Related Problems", count), count);
  g_autofree char *effects = NULL;

  g_ptr_array_set_size (self->others, 0);
  g_ptr_array_extend (self->others, incident->effects, (GCopyFunc) (GCallback) g_object_ref, NULL);
  for (guint i = 0; i < incident->twins->len; i++)
    g_ptr_array_add (self->others, g_object_ref (((AdminIncident *) incident->twins->pdata[i])->cause));
  effects = describe_others (self, incident);
  set_text (self->effects, effects);
  if (g_strcmp0 (gtk_button_get_label (GTK_BUTTON (self->toggle)), label) != 0)
    gtk_button_set_label (GTK_BUTTON (self->toggle), label);
  gtk_widget_set_visible (self->toggle, count > 0);
  show_related (self);
}

static void
show_failure (AdminProblemRow *self, const AdminIncident *incident)
{
  AdminRemark *source;
  ClusterObject *resource = admin_incident_find_failure (incident, &source);

  if (resource == NULL)
    {
      if (self->failure != NULL && cluster_object_get_client (self->failure) == NULL)
        g_clear_object (&self->failure);
      return;
    }
  g_set_object (&self->failure, resource);
  g_free (self->failure_node);
  self->failure_node = admin_remedy_list_dup_log_node (admin_remark_get_problem (source));
  if (admin_problems_is_consequence (self->cause))
    return;
  /* The cluster's reaction has a different length at each retry. */
  gtk_label_set_ellipsize (self->details, source != self->cause ? PANGO_ELLIPSIZE_END : PANGO_ELLIPSIZE_NONE);
  admin_error_quote_follow (self->quote, resource, admin_remark_get_problem (source),
                            source != self->cause ? admin_remark_get_text (source) : "");
}

static void
name_for_readers (AdminProblemRow *self)
{
  g_autofree char *spoken =
    g_strjoin (", ", admin_state_get_word (admin_remark_get_state (self->cause)), admin_remark_get_title (self->cause),
               admin_remark_get_text (self->cause), gtk_label_get_text (self->quote), NULL);

  admin_accessible_set_name (GTK_WIDGET (self), spoken);
}

static void
show (AdminProblemRow *self, const AdminIncident *incident)
{
  const AdminState *state = admin_remark_get_state (incident->cause);
  gboolean has_page = !CLUSTER_IS_CLUSTER (admin_remark_get_object (incident->cause));
  g_autofree char *time = describe_time (admin_remark_get_problem (incident->cause));

  if (self->cause == NULL || admin_remark_get_state (self->cause) != state)
    {
      gtk_image_set_from_icon_name (self->icon, state->icon_name);
      gtk_widget_set_css_classes (GTK_WIDGET (self->icon), (const char *[]){ state->style, NULL });
      admin_accessible_set_name (GTK_WIDGET (self->icon), admin_state_get_word (state));
    }
  g_set_object (&self->cause, incident->cause);
  set_text (self->title, admin_remark_get_title (self->cause));
  set_text (self->details, admin_remark_get_text (self->cause));
  set_text (self->time, time);
  gtk_widget_set_visible (self->arrow, has_page && self->has_buttons);
  gtk_list_box_row_set_activatable (GTK_LIST_BOX_ROW (self), has_page);
  show_failure (self, incident);
  show_others (self, incident);
  if (self->has_buttons)
    show_buttons (self);
  gtk_widget_set_visible (GTK_WIDGET (self->buttons), self->has_buttons);
  name_for_readers (self);
}

static void
admin_problem_row_finalize (GObject *object)
{
  AdminProblemRow *self = ADMIN_PROBLEM_ROW (object);

  g_clear_object (&self->cause);
  g_clear_object (&self->failure);
  g_ptr_array_unref (self->others);
  g_free (self->failure_node);
  g_free (self->offered);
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
  gtk_widget_class_bind_template_child (widget_class, AdminProblemRow, title);
  gtk_widget_class_bind_template_child (widget_class, AdminProblemRow, details);
  gtk_widget_class_bind_template_child (widget_class, AdminProblemRow, effects);
  gtk_widget_class_bind_template_child (widget_class, AdminProblemRow, quote);
  gtk_widget_class_bind_template_child (widget_class, AdminProblemRow, copies);
  gtk_widget_class_bind_template_child (widget_class, AdminProblemRow, time);
  gtk_widget_class_bind_template_child (widget_class, AdminProblemRow, buttons);
  gtk_widget_class_bind_template_child (widget_class, AdminProblemRow, menu);
  gtk_widget_class_bind_template_child (widget_class, AdminProblemRow, entries);
  gtk_widget_class_bind_template_child (widget_class, AdminProblemRow, toggle);
  gtk_widget_class_bind_template_child (widget_class, AdminProblemRow, related);
  gtk_widget_class_bind_template_child (widget_class, AdminProblemRow, arrow);
  gtk_widget_class_bind_template_callback (widget_class, show_related);
}

static void
admin_problem_row_init (AdminProblemRow *self)
{
  self->others = g_ptr_array_new_with_free_func (g_object_unref);
  gtk_widget_init_template (GTK_WIDGET (self));
  gtk_widget_set_layout_manager (GTK_WIDGET (self->buttons), admin_wrap_layout_new (6));
  g_signal_connect_object (self->quote, "notify::label", G_CALLBACK (name_for_readers), self, G_CONNECT_SWAPPED);
}

static void
row_activated_cb (GtkWidget *list, AdminProblemRow *self)
{
  admin_page_show_object (list, admin_remark_get_object (self->cause));
}

/* Returns: (transfer floating): an empty list of cards */
GtkWidget *
admin_problem_list_new (gboolean has_buttons)
{
  GtkWidget *list = g_object_new (GTK_TYPE_LIST_BOX, "selection-mode", GTK_SELECTION_NONE, NULL);

  gtk_widget_add_css_class (list, "boxed-list");
  admin_accessible_set_name (list, _ ("Problems"));
  g_object_set_data (G_OBJECT (list), "has-buttons", GINT_TO_POINTER (has_buttons));
  g_signal_connect (list, "row-activated", G_CALLBACK (row_activated_cb), NULL);
  return list;
}

static gboolean
shows (GtkListBoxRow *row, const AdminIncident *incident)
{
  return ADMIN_IS_PROBLEM_ROW (row)
         && g_str_equal (cluster_problem_get_id (admin_remark_get_problem (ADMIN_PROBLEM_ROW (row)->cause)),
                         cluster_problem_get_id (admin_remark_get_problem (incident->cause)));
}

/* Returns the row of @incident at @position. Rows before a later match are dropped, and come back if needed. */
static AdminProblemRow *
place_row (GtkListBox *list, int position, const AdminIncident *incident)
{
  GtkListBoxRow *row;
  int found = position;

  while ((row = gtk_list_box_get_row_at_index (list, found)) != NULL && !shows (row, incident))
    found++;
  for (; row != NULL && found > position; found--)
    gtk_list_box_remove (list, GTK_WIDGET (gtk_list_box_get_row_at_index (list, position)));
  if (row != NULL)
    return ADMIN_PROBLEM_ROW (row);
  row = g_object_new (ADMIN_TYPE_PROBLEM_ROW, NULL);
  ADMIN_PROBLEM_ROW (row)->has_buttons = g_object_get_data (G_OBJECT (list), "has-buttons") != NULL;
  gtk_list_box_insert (list, GTK_WIDGET (row), position);
  return ADMIN_PROBLEM_ROW (row);
}

/* Shows a card for each of @incidents (element-type AdminIncident). A long list ends with the number of the rest. */
void
admin_problem_list_show (GtkWidget *list, GPtrArray *incidents)
{
  guint n_shown = MIN (incidents->len, MAX_ROWS), rest = incidents->len - n_shown;
  g_autofree char *more =
    g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u more problem", "%u more problems", rest), rest);
  GtkListBoxRow *row;

  for (guint i = 0; i < n_shown; i++)
    show (place_row (GTK_LIST_BOX (list), (int) i, incidents->pdata[i]), incidents->pdata[i]);
  while ((row = gtk_list_box_get_row_at_index (GTK_LIST_BOX (list), (int) n_shown)) != NULL)
    gtk_list_box_remove (GTK_LIST_BOX (list), GTK_WIDGET (row));
  if (rest > 0)
    gtk_list_box_append (GTK_LIST_BOX (list), g_object_new (ADW_TYPE_ACTION_ROW, "title", more, NULL));
}
