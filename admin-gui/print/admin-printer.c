/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-printer.h"
#include "admin-printout.h"
#include "admin-toast.h"

/* Prints what a window shows. */

static void
begin_cb (GtkPrintOperation *operation,
          GtkPrintContext   *context,
          AdminPrintout     *printout)
{
  admin_printout_begin (printout, gtk_print_context_create_pango_context (context), gtk_print_context_get_width (context), gtk_print_context_get_height (context));
}

/* Is called until all is arranged, without keeping the window from anything else. */
static gboolean
paginate_cb (GtkPrintOperation *operation,
             GtkPrintContext   *context,
             AdminPrintout     *printout)
{
  if (!admin_printout_arrange (printout))
    return FALSE;
  gtk_print_operation_set_n_pages (operation, (int) admin_printout_get_n_pages (printout));
  return TRUE;
}

static void
draw_page_cb (GtkPrintOperation *operation,
              GtkPrintContext   *context,
              int                page,
              AdminPrintout     *printout)
{
  admin_printout_draw_page (printout, gtk_print_context_get_cairo_context (context), (guint) page);
}

static void
done_cb (GtkPrintOperation       *operation,
         GtkPrintOperationResult  result,
         AdminContext            *context)
{
  g_autoptr(GError) error = NULL;
  g_autofree char *text = NULL;

  if (result != GTK_PRINT_OPERATION_RESULT_ERROR)
    return;
  gtk_print_operation_get_error (operation, &error);
  text = g_strdup_printf (_("Could not print. %s"), error != NULL ? error->message : "");
  admin_context_add_toast (context, admin_toast_new_problem (text));
}

/**
 * admin_printer_new_operation:
 * @context: the context of a window
 *
 * Returns: (transfer full) (nullable): what prints its page as it is now; %NULL while it has none
 */
GtkPrintOperation *
admin_printer_new_operation (AdminContext *context)
{
  AdminPage *page = admin_context_get_page (context);
  const char *cluster = admin_connection_get_title (admin_context_get_connection (context)), *name = gtk_window_get_title (admin_context_get_window (context));
  g_autofree char *title = g_str_equal (cluster, name) ? g_strdup (name) : g_strdup_printf ("%s – %s", name, cluster);
  GtkPrintOperation *operation;
  AdminPrintout *printout;

  if (page == NULL)
    return NULL;
  operation = gtk_print_operation_new ();
  printout = admin_printout_new (page, title);
  g_object_set_data_full (G_OBJECT (operation), "printout", printout, (GDestroyNotify) admin_printout_free);
  gtk_print_operation_set_job_name (operation, title);
  gtk_print_operation_set_unit (operation, GTK_UNIT_POINTS);
  gtk_print_operation_set_allow_async (operation, TRUE);
  g_signal_connect (operation, "begin-print", G_CALLBACK (begin_cb), printout);
  g_signal_connect (operation, "paginate", G_CALLBACK (paginate_cb), printout);
  g_signal_connect (operation, "draw-page", G_CALLBACK (draw_page_cb), printout);
  g_signal_connect_object (operation, "done", G_CALLBACK (done_cb), context, 0);
  return operation;
}

static void
activated_cb (GSimpleAction *action,
              GVariant      *parameter,
              gpointer       user_data)
{
  g_autoptr(GtkPrintOperation) operation = admin_printer_new_operation (user_data);

  if (operation != NULL)
    gtk_print_operation_run (operation, GTK_PRINT_OPERATION_ACTION_PRINT_DIALOG, admin_context_get_window (user_data), NULL);
}

/**
 * admin_printer_add_action:
 * @context: the context of a window
 *
 * Adds the action `win.print`, which prints what is shown.
 */
void
admin_printer_add_action (AdminContext *context)
{
  g_autoptr(GSimpleAction) action = g_simple_action_new ("print", NULL);

  g_signal_connect_object (action, "activate", G_CALLBACK (activated_cb), context, 0);
  admin_context_add_action (context, action);
}
