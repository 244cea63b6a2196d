/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-finding-row.h"
#include "admin-report-save.h"
#include "admin-report-window.h"

/* So many rows are shown of a topic; the report that is saved has all. */
#define MAX_ROWS 200

/**
 * AdminReportWindow:
 *
 * Validates a cluster, and shows what is found while it is found.
 */
struct _AdminReportWindow
{
  AdwWindow parent_instance;

  AdminConnection *connection;   /* (owned) */
  AdminContext *opener;          /* (nullable) (weak): shows the objects */
  AdminValidation *validation;   /* (owned) (nullable) */
  GtkWidget *go;
  GtkWidget *progress;
  GtkWidget *summary;
  GtkWidget *comparison;
  GtkWidget *problem;
  GtkWidget *topics;
};

G_DEFINE_FINAL_TYPE (AdminReportWindow, admin_report_window, ADW_TYPE_WINDOW)

static void
show_text (GtkWidget  *label,
           const char *text)
{
  gtk_label_set_text (GTK_LABEL (label), text != NULL ? text : "");
  gtk_widget_set_visible (label, text != NULL);
}

static void
update (AdminReportWindow *self)
{
  gboolean is_running = admin_validation_get_is_running (self->validation);
  AdminReport *report = admin_validation_get_report (self->validation);
  g_autofree char *summary = admin_report_dup_summary (report);
  g_autofree char *comparison = is_running || !admin_report_get_is_finished (report) ? NULL : admin_report_dup_comparison (report);

  gtk_button_set_icon_name (GTK_BUTTON (self->go), is_running ? "process-stop-symbolic" : "view-refresh-symbolic");
  admin_accessible_set_name (self->go, is_running ? _("Cancel") : _("Validate Again"));
  gtk_widget_set_tooltip_text (self->go, is_running ? _("Cancel") : _("Validate Again"));
  gtk_widget_set_visible (self->progress, is_running);
  gtk_progress_bar_set_fraction (GTK_PROGRESS_BAR (self->progress), admin_validation_get_progress (self->validation));
  show_text (self->summary, summary);
  show_text (self->comparison, comparison);
  show_text (self->problem, admin_validation_get_problem (self->validation));
  gtk_widget_action_set_enabled (GTK_WIDGET (self), "report.save-html", !is_running);
}

/* ---- the list ---- */

static gboolean
has_page (AdminReportWindow *self,
          AdminFinding      *finding)
{
  ClusterClient *client = admin_connection_get_live_client (self->connection);

  return !admin_finding_is_passed (finding) && admin_finding_get_news (finding) != ADMIN_NEWS_GONE
         && client != NULL && cluster_client_get_object (client, admin_finding_get_path (finding)) != NULL;
}

static void
activated_cb (GtkWidget    *row,
              AdminFinding *finding)
{
  AdminReportWindow *self = ADMIN_REPORT_WINDOW (gtk_widget_get_root (row));

  admin_context_show (self->opener, self->connection, admin_finding_get_path (finding));
  gtk_window_present (admin_context_get_window (self->opener));
}

static GtkWidget *
create_row_cb (gpointer item,
               gpointer user_data)
{
  GtkWidget *row = admin_finding_row_new (item, has_page (user_data, item));

  g_signal_connect_object (row, "activated", G_CALLBACK (activated_cb), item, 0);
  return row;
}

static gboolean
is_of_topic_cb (gpointer item,
                gpointer user_data)
{
  return admin_finding_get_topic (item) == (AdminTopic) GPOINTER_TO_UINT (user_data);
}

static void
count_changed_cb (GListModel *all,
                  guint       position,
                  guint       n_removed,
                  guint       n_added,
                  GtkWidget  *part)
{
  guint n = g_list_model_get_n_items (all), n_more = n > MAX_ROWS ? n - MAX_ROWS : 0;
  g_autofree char *more = g_strdup_printf (ngettext ("Save the report to see %u more finding", "Save the report to see %u more findings", n_more), n_more);

  gtk_widget_set_visible (part, n > 0);
  show_text (gtk_widget_get_last_child (part), n_more > 0 ? more : NULL);
}

static GtkWidget *
new_topic (AdminReportWindow *self,
           AdminTopic         topic,
           GListModel        *findings)
{
  GtkWidget *part = gtk_box_new (GTK_ORIENTATION_VERTICAL, 12), *title = gtk_label_new (admin_topic_get_title (topic)), *list = gtk_list_box_new ();
  GtkWidget *more = gtk_label_new (NULL);
  GtkFilter *filter = GTK_FILTER (gtk_custom_filter_new (is_of_topic_cb, GUINT_TO_POINTER (topic), NULL));
  g_autoptr(GListModel) all = G_LIST_MODEL (gtk_filter_list_model_new (g_object_ref (findings), filter));
  g_autoptr(GListModel) some = G_LIST_MODEL (gtk_slice_list_model_new (g_object_ref (all), 0, MAX_ROWS));

  gtk_label_set_xalign (GTK_LABEL (title), 0);
  gtk_widget_add_css_class (title, "heading");
  gtk_widget_add_css_class (more, "dim-label");
  gtk_label_set_wrap (GTK_LABEL (more), TRUE);
  gtk_list_box_set_selection_mode (GTK_LIST_BOX (list), GTK_SELECTION_NONE);
  gtk_widget_add_css_class (list, "boxed-list");
  admin_accessible_set_name (list, admin_topic_get_title (topic));
  gtk_list_box_bind_model (GTK_LIST_BOX (list), some, create_row_cb, self, NULL);
  gtk_box_append (GTK_BOX (part), title);
  gtk_box_append (GTK_BOX (part), list);
  gtk_box_append (GTK_BOX (part), more);
  g_signal_connect_object (all, "items-changed", G_CALLBACK (count_changed_cb), part, 0);
  count_changed_cb (all, 0, 0, 0, part);
  return part;
}

static void
fill (AdminReportWindow *self)
{
  GListModel *findings = admin_report_get_findings (admin_validation_get_report (self->validation));
  GtkWidget *child;

  while ((child = gtk_widget_get_first_child (self->topics)) != NULL)
    gtk_box_remove (GTK_BOX (self->topics), child);
  for (AdminTopic topic = 0; topic < ADMIN_N_TOPICS; topic++)
    gtk_box_append (GTK_BOX (self->topics), new_topic (self, topic, findings));
}

/* ---- acting ---- */

static void
forget (AdminReportWindow *self)
{
  if (self->validation == NULL)
    return;
  g_signal_handlers_disconnect_by_data (self->validation, self);
  if (admin_validation_get_is_running (self->validation))
    admin_validation_cancel (self->validation);
  g_clear_object (&self->validation);
}

static void
begin (AdminReportWindow *self)
{
  forget (self);
  self->validation = admin_validation_new (admin_connection_get_live_client (self->connection));
  g_signal_connect_swapped (self->validation, "changed", G_CALLBACK (update), self);
  fill (self);
  update (self);
}

static void
go_cb (AdminReportWindow *self)
{
  if (admin_validation_get_is_running (self->validation))
    admin_validation_cancel (self->validation);
  else
    begin (self);
}

static void
save_html_cb (GtkWidget  *widget,
              const char *name,
              GVariant   *parameter)
{
  admin_report_save_as_html (admin_validation_get_report (ADMIN_REPORT_WINDOW (widget)->validation), GTK_WINDOW (widget));
}

static void
admin_report_window_dispose (GObject *object)
{
  AdminReportWindow *self = ADMIN_REPORT_WINDOW (object);

  forget (self);
  g_clear_weak_pointer (&self->opener);
  g_clear_object (&self->connection);
  G_OBJECT_CLASS (admin_report_window_parent_class)->dispose (object);
}

static void
admin_report_window_class_init (AdminReportWindowClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = admin_report_window_dispose;
  gtk_widget_class_install_action (widget_class, "report.save-html", NULL, save_html_cb);
  gtk_widget_class_add_binding_action (widget_class, GDK_KEY_Escape, 0, "window.close", NULL);
}

/* ---- widgets ---- */

static GtkWidget *
build_header (AdminReportWindow *self)
{
  GtkWidget *header = adw_header_bar_new (), *button = gtk_button_new_from_icon_name ("document-save-symbolic");

  self->go = gtk_button_new ();
  g_signal_connect_swapped (self->go, "clicked", G_CALLBACK (go_cb), self);
  gtk_actionable_set_action_name (GTK_ACTIONABLE (button), "report.save-html");
  gtk_widget_set_tooltip_text (button, _("Save as Web Page"));
  admin_accessible_set_name (button, _("Save as Web Page"));
  adw_header_bar_set_title_widget (ADW_HEADER_BAR (header), adw_window_title_new (_("Validation"), admin_connection_get_title (self->connection)));
  adw_header_bar_pack_start (ADW_HEADER_BAR (header), self->go);
  adw_header_bar_pack_end (ADW_HEADER_BAR (header), button);
  return header;
}

/* Read aloud when it changes. */
static GtkWidget *
add_label (GtkWidget         *box,
           GtkAccessibleRole  role,
           const char        *style)
{
  GtkWidget *label = g_object_new (GTK_TYPE_LABEL, "accessible-role", role, "wrap", TRUE, "wrap-mode", PANGO_WRAP_WORD_CHAR, "xalign", 0.0, NULL);

  gtk_widget_add_css_class (label, style);
  gtk_box_append (GTK_BOX (box), label);
  return label;
}

static GtkWidget *
build_body (AdminReportWindow *self)
{
  GtkWidget *scrolled = gtk_scrolled_window_new (), *clamp = adw_clamp_new (), *box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 24);
  GtkWidget *head = gtk_box_new (GTK_ORIENTATION_VERTICAL, 6);

  self->summary = add_label (head, GTK_ACCESSIBLE_ROLE_STATUS, "title-3");
  self->comparison = add_label (head, GTK_ACCESSIBLE_ROLE_LABEL, "dim-label");
  self->problem = add_label (head, GTK_ACCESSIBLE_ROLE_ALERT, "error");
  self->topics = gtk_box_new (GTK_ORIENTATION_VERTICAL, 24);
  gtk_widget_add_css_class (box, "admin-overview");
  gtk_box_append (GTK_BOX (box), head);
  gtk_box_append (GTK_BOX (box), self->topics);
  adw_clamp_set_maximum_size (ADW_CLAMP (clamp), 800);
  adw_clamp_set_child (ADW_CLAMP (clamp), box);
  gtk_scrolled_window_set_policy (GTK_SCROLLED_WINDOW (scrolled), GTK_POLICY_NEVER, GTK_POLICY_AUTOMATIC);
  gtk_scrolled_window_set_child (GTK_SCROLLED_WINDOW (scrolled), clamp);
  gtk_widget_set_vexpand (scrolled, TRUE);
  admin_accessible_set_name (scrolled, _("Validation"));
  return scrolled;
}

static void
admin_report_window_init (AdminReportWindow *self)
{
}

static AdminReportWindow *
new_window (AdminContext *opener)
{
  AdminReportWindow *self = g_object_new (ADMIN_TYPE_REPORT_WINDOW, "application", gtk_window_get_application (admin_context_get_window (opener)), "title", _("Validation"),
                                          "default-width", 680, "default-height", 640, NULL);
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0);

  self->connection = g_object_ref (admin_context_get_connection (opener));
  g_set_weak_pointer (&self->opener, opener);
  g_signal_connect_object (admin_context_get_window (opener), "destroy", G_CALLBACK (gtk_window_destroy), self, G_CONNECT_SWAPPED);
  gtk_box_append (GTK_BOX (box), build_header (self));
  self->progress = gtk_progress_bar_new ();
  gtk_widget_add_css_class (self->progress, "osd");
  admin_accessible_set_name (self->progress, _("Progress"));
  gtk_box_append (GTK_BOX (box), self->progress);
  gtk_box_append (GTK_BOX (box), build_body (self));
  adw_window_set_content (ADW_WINDOW (self), box);
  begin (self);
  return self;
}

/**
 * admin_report_window_show:
 * @opener: the context of a window on a cluster that was reached
 *
 * Validates that cluster, in the window that has its report already when there is one.
 */
void
admin_report_window_show (AdminContext *opener)
{
  AdminReportWindow *window = NULL;
  GList *windows = gtk_application_get_windows (gtk_window_get_application (admin_context_get_window (opener)));

  for (GList *l = windows; l != NULL && window == NULL; l = l->next)
    if (ADMIN_IS_REPORT_WINDOW (l->data) && ADMIN_REPORT_WINDOW (l->data)->connection == admin_context_get_connection (opener))
      window = l->data;
  if (window == NULL)
    window = new_window (opener);
  else if (!admin_validation_get_is_running (window->validation))
    begin (window);
  gtk_window_present (GTK_WINDOW (window));
}

/**
 * admin_report_window_get_validation:
 * @self: a window
 *
 * Returns: (transfer none): what it shows
 */
AdminValidation *
admin_report_window_get_validation (AdminReportWindow *self)
{
  return self->validation;
}
