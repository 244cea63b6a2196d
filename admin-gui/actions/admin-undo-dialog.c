/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-plan-window.h"
#include "admin-undo-dialog.h"

static void
sent_cb (AdminPlanWindow *window)
{
  AdminRequest *undo = admin_plan_window_get_request (window);
  g_autoptr (AdminRequest) redo = admin_request_make_inverse (undo);

  admin_undo_note (admin_undo_of (admin_plan_window_get_connection (window)), undo, redo);
}

/* Shows the plan of an undo that needs confirmation and that did not come from the actions of the main window. */
void
admin_undo_dialog_show (AdminRequest *undo, AdminConnection *connection, GtkWidget *origin)
{
  GtkWidget *window = GTK_WIDGET (admin_plan_window_find (undo));

  if (window == NULL)
    {
      window = admin_plan_window_new (undo, connection, GTK_WINDOW (gtk_widget_get_root (origin)));
      g_signal_connect (window, "sent", G_CALLBACK (sent_cb), NULL);
    }
  gtk_window_present (GTK_WINDOW (window));
}
