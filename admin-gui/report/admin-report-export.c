/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <adwaita.h>
#include <cairo-pdf.h>
#include <glib/gi18n-lib.h>

#include "admin-report-drawing.h"
#include "admin-report-export.h"
#include "admin-report-html.h"

/* A report for people without this program: as a page for browsers, as PDF, and on paper; the last two are one drawing. */

#define MARGIN 48.0

/**
 * admin_report_export_html:
 * @report: a report
 *
 * Returns: (transfer full): an HTML document
 */
GBytes *
admin_report_export_html (AdminReport *report)
{
  char *html = admin_report_html_new (report, gtk_widget_get_default_direction () == GTK_TEXT_DIR_RTL);

  return g_bytes_new_take (html, strlen (html));
}

static void
set_direction (PangoContext *context)
{
  pango_context_set_base_dir (context, gtk_widget_get_default_direction () == GTK_TEXT_DIR_RTL ? PANGO_DIRECTION_RTL : PANGO_DIRECTION_LTR);
}

static cairo_status_t
write_cb (void                *closure,
          const unsigned char *data,
          unsigned int         length)
{
  g_byte_array_append (closure, data, length);
  return CAIRO_STATUS_SUCCESS;
}

/**
 * admin_report_export_pdf:
 * @report: a report
 *
 * Returns: (transfer full): a PDF document, on the paper that is usual here
 */
GBytes *
admin_report_export_pdf (AdminReport *report)
{
  GByteArray *data = g_byte_array_new ();
  GtkPaperSize *paper = gtk_paper_size_new (NULL);
  double width = gtk_paper_size_get_width (paper, GTK_UNIT_POINTS), height = gtk_paper_size_get_height (paper, GTK_UNIT_POINTS);
  cairo_surface_t *surface = cairo_pdf_surface_create_for_stream (write_cb, data, width, height);
  cairo_t *cr = cairo_create (surface);
  PangoContext *context = pango_cairo_create_context (cr);
  g_autoptr(AdminReportDrawing) drawing = NULL;
  g_autofree char *title = g_strdup_printf (_("Validation of “%s”"), admin_report_get_cluster (report));

  pango_cairo_context_set_resolution (context, 72);
  set_direction (context);
  cairo_pdf_surface_set_metadata (surface, CAIRO_PDF_METADATA_TITLE, title);
  drawing = admin_report_drawing_new (report, context, width - 2 * MARGIN, height - 2 * MARGIN);
  cairo_translate (cr, MARGIN, MARGIN);
  for (guint i = 0; i < admin_report_drawing_get_n_pages (drawing); i++)
    {
      admin_report_drawing_draw_page (drawing, cr, i);
      cairo_show_page (cr);
    }
  cairo_destroy (cr);
  cairo_surface_finish (surface);
  cairo_surface_destroy (surface);
  gtk_paper_size_free (paper);
  return g_byte_array_free_to_bytes (data);
}

/* ---- paper ---- */

static void
begin_cb (GtkPrintOperation *operation,
          GtkPrintContext   *context,
          AdminReport       *report)
{
  PangoContext *text = gtk_print_context_create_pango_context (context);
  AdminReportDrawing *drawing;

  set_direction (text);
  drawing = admin_report_drawing_new (report, text, gtk_print_context_get_width (context), gtk_print_context_get_height (context));
  gtk_print_operation_set_n_pages (operation, (int) admin_report_drawing_get_n_pages (drawing));
  g_object_set_data_full (G_OBJECT (operation), "drawing", drawing, (GDestroyNotify) admin_report_drawing_free);
}

static void
draw_page_cb (GtkPrintOperation *operation,
              GtkPrintContext   *context,
              int                page)
{
  admin_report_drawing_draw_page (g_object_get_data (G_OBJECT (operation), "drawing"), gtk_print_context_get_cairo_context (context), (guint) page);
}

static void
response_cb (GtkWidget *dialog)
{
  gtk_window_destroy (GTK_WINDOW (dialog));
}

static void
done_cb (GtkPrintOperation       *operation,
         GtkPrintOperationResult  result,
         GtkWindow               *parent)
{
  g_autoptr(GError) error = NULL;
  GtkWidget *dialog;

  if (result != GTK_PRINT_OPERATION_RESULT_ERROR)
    return;
  gtk_print_operation_get_error (operation, &error);
  dialog = adw_message_dialog_new (parent, _("Could Not Print Report"), error != NULL ? error->message : "");
  adw_message_dialog_add_response (ADW_MESSAGE_DIALOG (dialog), "close", _("_Close"));
  g_signal_connect (dialog, "response", G_CALLBACK (response_cb), NULL);
  gtk_window_present (GTK_WINDOW (dialog));
}

/**
 * admin_report_export_print:
 * @report: a report
 * @parent: above which the printer is chosen
 *
 * Asks for a printer, and prints.
 */
void
admin_report_export_print (AdminReport *report,
                           GtkWindow   *parent)
{
  g_autoptr(GtkPrintOperation) operation = gtk_print_operation_new ();
  g_autofree char *title = g_strdup_printf (_("Validation of “%s”"), admin_report_get_cluster (report));

  gtk_print_operation_set_job_name (operation, title);
  gtk_print_operation_set_unit (operation, GTK_UNIT_POINTS);
  gtk_print_operation_set_allow_async (operation, TRUE);
  g_signal_connect_object (operation, "begin-print", G_CALLBACK (begin_cb), report, 0);
  g_signal_connect (operation, "draw-page", G_CALLBACK (draw_page_cb), NULL);
  g_signal_connect_object (operation, "done", G_CALLBACK (done_cb), parent, 0);
  gtk_print_operation_run (operation, GTK_PRINT_OPERATION_ACTION_PRINT_DIALOG, parent, NULL);
}
