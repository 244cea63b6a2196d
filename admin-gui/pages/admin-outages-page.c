/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "admin-accessible.h"
#include "admin-context.h"
#include "admin-outage-report.h"
#include "admin-outage-table.h"
#include "admin-outages-page.h"
#include "admin-outages.h"
#include "admin-settings.h"
#include "admin-toast.h"
#include "admin-wrap-layout.h"

/* The most that the service sends. */
#define OUTAGES_MAX 10000

/* The availability of each group and the outages, in a period that the user chooses. */
struct _AdminOutagesPage
{
  AdminPage parent_instance;

  AdminOutages *outages;         /* (owned) */
  GtkFileChooserNative *chooser; /* (owned) (nullable) */
  gboolean exports_availability; /* what the chooser is for */
  const char *mistake;           /* (nullable): in the custom period */

  GtkWidget *bar, *period, *days, *first_day, *last_day, *note, *tables, *availability, *list, *list_holder, *nothing;
};

G_DEFINE_FINAL_TYPE (AdminOutagesPage, admin_outages_page, ADMIN_TYPE_PAGE)

static const char *
get_note (AdminOutagesPage *self, GPtrArray *outages)
{
  if (self->mistake != NULL)
    return self->mistake;
  if (admin_outages_get_problem (self->outages) != NULL)
    return admin_outages_get_problem (self->outages);
  if (outages == NULL)
    return _ ("Loading…");
  return admin_outages_is_cut (self->outages) ? _ ("Only the newest outages are listed. Choose a shorter period.") : "";
}

static void
update (AdminOutagesPage *self)
{
  GPtrArray *outages = self->mistake == NULL ? admin_outages_get_list (self->outages) : NULL;
  GVariant *availability = outages != NULL ? admin_outages_get_availability (self->outages) : NULL;
  g_autoptr (GPtrArray) rows = outages != NULL ? admin_outage_report_list_outages (outages) : NULL;
  g_autoptr (GPtrArray) groups = availability != NULL ? admin_outage_report_list_availability (availability) : NULL;
  const char *note = get_note (self, outages);

  admin_outage_table_set_rows (GTK_COLUMN_VIEW (self->list), rows);
  admin_outage_table_set_rows (GTK_COLUMN_VIEW (self->availability), groups);
  if (!g_str_equal (note, gtk_label_get_text (GTK_LABEL (self->note))))
    gtk_label_set_text (GTK_LABEL (self->note), note);
  gtk_widget_set_visible (self->note, *note != '\0');
  gtk_widget_set_visible (self->tables, outages != NULL);
  gtk_widget_set_visible (self->list_holder, outages != NULL && outages->len > 0);
  gtk_widget_set_visible (self->nothing, outages != NULL && outages->len == 0);
  gtk_widget_action_set_enabled (GTK_WIDGET (self), "outages.export", outages != NULL);
  gtk_widget_action_set_enabled (GTK_WIDGET (self), "outages.export-availability", availability != NULL);
}

static GDateTime *
new_now (void)
{
  return admin_settings_get_one ("times") == ADMIN_TIMES_UTC ? g_date_time_new_now_utc ()
                                                             : g_date_time_new_now_local ();
}

static void
period_changed_cb (AdminOutagesPage *self)
{
  AdminPeriodKind kind = gtk_drop_down_get_selected (GTK_DROP_DOWN (self->period));
  g_autoptr (GDateTime) now = new_now ();
  AdminPeriod period;

  if (self->outages == NULL)
    return;
  self->mistake = NULL;
  if (kind == ADMIN_PERIOD_CUSTOM)
    self->mistake = admin_period_parse (gtk_editable_get_text (GTK_EDITABLE (self->first_day)),
                                        gtk_editable_get_text (GTK_EDITABLE (self->last_day)),
                                        g_date_time_get_timezone (now), &period);
  else
    period = admin_period_of_kind (kind, now);
  if (self->mistake == NULL)
    admin_outages_set_period (self->outages, &period);
  gtk_widget_set_visible (self->days, kind == ADMIN_PERIOD_CUSTOM);
  update (self);
}

static void
mapped_cb (AdminOutagesPage *self)
{
  if (self->outages != NULL)
    admin_outages_set_watched (self->outages, gtk_widget_get_mapped (GTK_WIDGET (self)));
}

static void
activated_cb (AdminOutagesPage *self, guint position, GtkColumnView *view)
{
  ClusterObject *group =
    cluster_client_get_object (admin_page_get_client (ADMIN_PAGE (self)), admin_outage_table_get_path (view, position));

  if (group != NULL)
    admin_page_show_object (GTK_WIDGET (self), group);
}

static void
written_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  g_autoptr (AdminContext) context = user_data;
  g_autoptr (GError) error = NULL;
  g_autofree char *name = g_file_get_parse_name (G_FILE (source)), *text = NULL;

  if (g_file_replace_contents_finish (G_FILE (source), result, NULL, &error))
    text = g_strdup_printf (_ ("Exported %s"), name);
  else
    text = g_strdup_printf (_ ("Could not export the table. %s"), error->message);
  admin_context_add_toast (context, error == NULL ? admin_toast_new (text) : admin_toast_new_problem (text));
}

/* Replaces @file with one of the two tables, which must be shown. */
void
admin_outages_page_export (AdminOutagesPage *self, gboolean is_availability, GFile *file)
{
  char *csv = is_availability ? admin_outage_report_export_availability (admin_outages_get_availability (self->outages))
                              : admin_outage_report_export_outages (admin_outages_get_list (self->outages));
  g_autoptr (GBytes) bytes = g_bytes_new_take (csv, strlen (csv));

  g_file_replace_contents_bytes_async (file, bytes, NULL, FALSE, G_FILE_CREATE_NONE, NULL, written_cb,
                                       g_object_ref (admin_context_for_widget (GTK_WIDGET (self))));
}

static void
chosen_cb (AdminOutagesPage *self, int response)
{
  g_autoptr (GtkFileChooserNative) chooser = g_steal_pointer (&self->chooser);
  g_autoptr (GFile) file =
    response == GTK_RESPONSE_ACCEPT ? gtk_file_chooser_get_file (GTK_FILE_CHOOSER (chooser)) : NULL;

  if (file != NULL && admin_outages_get_list (self->outages) != NULL)
    admin_outages_page_export (self, self->exports_availability, file);
}

static void
export_cb (GtkWidget *widget, const char *action, GVariant *parameter)
{
  AdminOutagesPage *self = ADMIN_OUTAGES_PAGE (widget);
  const char *cluster = admin_connection_get_title (admin_page_get_connection (ADMIN_PAGE (self)));
  g_autofree char *name = NULL;

  if (self->chooser != NULL)
    return;
  self->exports_availability = g_str_equal (action, "outages.export-availability");
  name = g_strconcat (cluster, self->exports_availability ? "-availability.csv" : "-outages.csv", NULL);
  self->chooser = gtk_file_chooser_native_new (
    self->exports_availability ? _ ("Export Availability") : _ ("Export Outages"),
    GTK_WINDOW (gtk_widget_get_root (widget)), GTK_FILE_CHOOSER_ACTION_SAVE, _ ("_Save"), NULL);
  gtk_file_chooser_set_current_name (GTK_FILE_CHOOSER (self->chooser), g_strdelimit (name, "/", '-'));
  gtk_native_dialog_set_modal (GTK_NATIVE_DIALOG (self->chooser), TRUE);
  g_signal_connect_object (self->chooser, "response", G_CALLBACK (chosen_cb), self, G_CONNECT_SWAPPED);
  gtk_native_dialog_show (GTK_NATIVE_DIALOG (self->chooser));
}

static void
admin_outages_page_constructed (GObject *object)
{
  AdminOutagesPage *self = ADMIN_OUTAGES_PAGE (object);

  G_OBJECT_CLASS (admin_outages_page_parent_class)->constructed (object);
  self->outages = admin_outages_new (admin_page_get_client (ADMIN_PAGE (self)), OUTAGES_MAX, FALSE);
  g_signal_connect_object (self->outages, "changed", G_CALLBACK (update), self, G_CONNECT_SWAPPED);
  period_changed_cb (self);
}

static void
admin_outages_page_dispose (GObject *object)
{
  AdminOutagesPage *self = ADMIN_OUTAGES_PAGE (object);

  if (self->chooser != NULL)
    gtk_native_dialog_destroy (GTK_NATIVE_DIALOG (self->chooser));
  g_clear_object (&self->chooser);
  g_clear_object (&self->outages);
  G_OBJECT_CLASS (admin_outages_page_parent_class)->dispose (object);
}

static void
admin_outages_page_class_init (AdminOutagesPageClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->constructed = admin_outages_page_constructed;
  G_OBJECT_CLASS (klass)->dispose = admin_outages_page_dispose;
  gtk_widget_class_install_action (widget_class, "outages.export", NULL, export_cb);
  gtk_widget_class_install_action (widget_class, "outages.export-availability", NULL, export_cb);
  gtk_widget_class_set_template_from_resource (widget_class, "/org/cluster/Administrator/pages/admin-outages-page.ui");
  gtk_widget_class_bind_template_child (widget_class, AdminOutagesPage, bar);
  gtk_widget_class_bind_template_child (widget_class, AdminOutagesPage, period);
  gtk_widget_class_bind_template_child (widget_class, AdminOutagesPage, days);
  gtk_widget_class_bind_template_child (widget_class, AdminOutagesPage, first_day);
  gtk_widget_class_bind_template_child (widget_class, AdminOutagesPage, last_day);
  gtk_widget_class_bind_template_child (widget_class, AdminOutagesPage, note);
  gtk_widget_class_bind_template_child (widget_class, AdminOutagesPage, tables);
  gtk_widget_class_bind_template_child (widget_class, AdminOutagesPage, availability);
  gtk_widget_class_bind_template_child (widget_class, AdminOutagesPage, list);
  gtk_widget_class_bind_template_child (widget_class, AdminOutagesPage, list_holder);
  gtk_widget_class_bind_template_child (widget_class, AdminOutagesPage, nothing);
  gtk_widget_class_bind_template_callback (widget_class, activated_cb);
  gtk_widget_class_bind_template_callback (widget_class, mapped_cb);
  gtk_widget_class_bind_template_callback (widget_class, period_changed_cb);
}

static void
admin_outages_page_init (AdminOutagesPage *self)
{
  g_autoptr (GDateTime) now = new_now ();
  g_autofree char *first = g_date_time_format (now, "%Y-%m-01"), *last = g_date_time_format (now, "%F");

  gtk_widget_init_template (GTK_WIDGET (self));
  gtk_widget_set_layout_manager (self->bar, admin_wrap_layout_new (6));
  gtk_editable_set_text (GTK_EDITABLE (self->first_day), first);
  gtk_editable_set_text (GTK_EDITABLE (self->last_day), last);
  admin_accessible_set_name_of_parts (self->period, _ ("Period"));
  admin_accessible_set_name_of_parts (self->first_day, _ ("First day"));
  admin_accessible_set_name_of_parts (self->last_day, _ ("Last day"));
  admin_outage_table_set_up (GTK_COLUMN_VIEW (self->availability));
  admin_outage_table_set_up (GTK_COLUMN_VIEW (self->list));
  admin_accessible_name_lists (self->availability, _ ("Availability"));
  admin_accessible_name_lists (self->list, _ ("Outages"));
}
