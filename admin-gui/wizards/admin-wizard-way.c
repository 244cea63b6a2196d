/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-wizard-bar.h"
#include "admin-wizard-private.h"
#include "admin-wizard-steps.h"

/* The way of a wizard from page to page. */

/* All before a page must have what they need. */
guint
admin_wizard_count_open (AdminWizard *self)
{
  AdminWizardPrivate *priv = admin_wizard_get_private (self);
  guint n_open = 1;

  while (n_open < priv->pages->len && n_open <= priv->furthest && admin_wizard_page_is_complete (priv->pages->pdata[n_open - 1]))
    n_open++;
  return n_open;
}

static gboolean
can_finish (AdminWizardPrivate *priv)
{
  for (guint i = 0; i < priv->pages->len; i++)
    if (!admin_wizard_page_is_complete (priv->pages->pdata[i]))
      return FALSE;
  return !priv->is_working && (priv->connection == NULL || admin_connection_get_state (priv->connection) == ADMIN_CONNECTION_CONNECTED);
}

void
admin_wizard_update (AdminWizard *self)
{
  AdminWizardPrivate *priv = admin_wizard_get_private (self);
  gboolean is_open = priv->draft == NULL && priv->pages->len > 0, is_last = is_open && priv->current + 1 == priv->pages->len;
  gboolean is_lost = priv->connection != NULL && admin_connection_get_state (priv->connection) != ADMIN_CONNECTION_CONNECTED;

  gtk_widget_set_visible (priv->steps, is_open && priv->pages->len > 1);
  gtk_widget_set_visible (priv->lost, is_lost);
  /* What was begun is not taken back by closing the window. */
  gtk_button_set_label (GTK_BUTTON (priv->cancel), priv->is_working ? _("_Hide") : _("_Cancel"));
  gtk_widget_set_visible (priv->back, is_open && priv->current > 0);
  gtk_widget_set_visible (priv->next, is_open && !is_last);
  gtk_widget_set_visible (priv->verbs, is_last && gtk_widget_get_first_child (priv->verbs) != NULL);
  gtk_widget_set_sensitive (priv->verbs, is_last && can_finish (priv));
  gtk_widget_action_set_enabled (GTK_WIDGET (self), "wizard.back", is_open && priv->current > 0 && !priv->is_working);
  gtk_widget_action_set_enabled (GTK_WIDGET (self), "wizard.next", is_open && !is_last && admin_wizard_page_is_complete (priv->pages->pdata[priv->current]));
  if (priv->verb != NULL)
    {
      gtk_widget_set_visible (priv->verb, is_last);
      gtk_widget_set_sensitive (priv->verb, is_last && can_finish (priv));
    }
  if (is_open)
    {
      admin_wizard_steps_update (ADMIN_WIZARD_STEPS (priv->steps), priv->current, priv->is_working ? 0 : admin_wizard_count_open (self));
      gtk_window_set_default_widget (GTK_WINDOW (self), is_last ? priv->verb : priv->next);
    }
}

void
admin_wizard_stop_check (AdminWizard *self)
{
  AdminWizardPrivate *priv = admin_wizard_get_private (self);

  if (priv->checking != NULL)
    g_cancellable_cancel (priv->checking);
  g_clear_object (&priv->checking);
  if (!priv->is_working)
    admin_wizard_bar_clear (ADMIN_WIZARD_BAR (priv->bar));
}

static GtkWidget *
find_text (GtkWidget *widget)
{
  GtkWidget *found = NULL;

  if (GTK_IS_TEXT (widget))
    return gtk_widget_get_mapped (widget) && gtk_widget_is_sensitive (widget) ? widget : NULL;
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL && found == NULL; child = gtk_widget_get_next_sibling (child))
    found = find_text (child);
  return found;
}

/* People type at once. Who reads what will be done starts it with Return, and copies nothing by it. */
void
admin_wizard_focus_page (AdminWizard *self)
{
  AdminWizardPrivate *priv = admin_wizard_get_private (self);
  GtkWidget *page = gtk_stack_get_visible_child (GTK_STACK (priv->stack)), *text = find_text (page);

  if (priv->draft == NULL && priv->current + 1 == priv->pages->len)
    gtk_widget_grab_focus (gtk_widget_get_first_child (page));
  else if (text != NULL)
    gtk_widget_grab_focus (text);
  else
    gtk_widget_child_focus (page, GTK_DIR_TAB_FORWARD);
}

void
admin_wizard_show_index (AdminWizard *self,
                         guint        index)
{
  AdminWizardPrivate *priv = admin_wizard_get_private (self);
  AdminWizardPage *page = priv->pages->pdata[index];

  admin_wizard_stop_check (self);
  priv->current = index;
  priv->furthest = MAX (priv->furthest, index);
  if (ADMIN_WIZARD_PAGE_GET_CLASS (page)->entered != NULL)
    ADMIN_WIZARD_PAGE_GET_CLASS (page)->entered (page);
  gtk_stack_set_visible_child (GTK_STACK (priv->stack), GTK_WIDGET (page));
  admin_wizard_update (self);
  admin_wizard_focus_page (self);
}

typedef struct
{
  AdminWizard *wizard;       /* (owned) */
  GCancellable *cancellable; /* (owned) */
} Check;

static void
checked_cb (GObject      *source,
            GAsyncResult *result,
            gpointer      user_data)
{
  Check *check = user_data;
  AdminWizardPrivate *priv = admin_wizard_get_private (check->wizard);
  AdminWizardPage *page = ADMIN_WIZARD_PAGE (source);
  g_autoptr(GError) error = NULL;
  gboolean is_right = ADMIN_WIZARD_PAGE_GET_CLASS (page)->check_finish (page, result, &error);

  if (priv->checking == check->cancellable && is_right)
    admin_wizard_show_index (check->wizard, priv->target);
  else if (priv->checking == check->cancellable)
    admin_wizard_bar_show_problem (ADMIN_WIZARD_BAR (priv->bar), error->message, _("Continue An_yway"));
  g_object_unref (check->cancellable);
  g_object_unref (check->wizard);
  g_free (check);
}

static gboolean
needs_check (AdminWizardPage *page)
{
  AdminWizardPageClass *class = ADMIN_WIZARD_PAGE_GET_CLASS (page);

  return class->check_async != NULL && (class->needs_check == NULL || class->needs_check (page));
}

/* What lies behind has been looked at. */
void
admin_wizard_go (AdminWizard *self,
                 guint        index)
{
  AdminWizardPrivate *priv = admin_wizard_get_private (self);
  AdminWizardPage *page = priv->pages->pdata[priv->current];
  Check *check;

  if (index < priv->current || !needs_check (page))
    {
      admin_wizard_show_index (self, index);
      return;
    }
  admin_wizard_stop_check (self);
  priv->checking = g_cancellable_new ();
  priv->target = index;
  admin_wizard_bar_show_work (ADMIN_WIZARD_BAR (priv->bar), _("Checking your settings…"), _("Continue An_yway"));
  check = g_new (Check, 1);
  check->wizard = g_object_ref (self);
  check->cancellable = g_object_ref (priv->checking);
  ADMIN_WIZARD_PAGE_GET_CLASS (page)->check_async (page, priv->checking, checked_cb, check);
}
