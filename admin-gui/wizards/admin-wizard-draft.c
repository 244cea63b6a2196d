/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-drafts.h"
#include "admin-wizard-private.h"

/* What was typed into a wizard that nobody finished. */

void
admin_wizard_keep_draft (AdminWizard *self)
{
  AdminWizardPrivate *priv = admin_wizard_get_private (self);
  g_autoptr(GVariant) typed = NULL;

  if (priv->key == NULL || priv->draft != NULL)
    return;
  typed = g_variant_ref_sink (ADMIN_WIZARD_GET_CLASS (self)->save (self));
  if (g_variant_equal (typed, priv->blank))
    admin_drafts_forget (admin_drafts_get_default (), priv->key);
  else
    admin_drafts_save (admin_drafts_get_default (), priv->key, g_variant_new ("(xuv)", g_get_real_time (), priv->current, typed));
}

static void
start_afresh_cb (AdminWizard *self)
{
  AdminWizardPrivate *priv = admin_wizard_get_private (self);

  g_clear_pointer (&priv->draft, g_variant_unref);
  admin_drafts_forget (admin_drafts_get_default (), priv->key);
  admin_wizard_show_index (self, 0);
}

static char *
describe_draft (GVariant *draft)
{
  gint64 time_us;
  g_autoptr(GDateTime) time = NULL;
  g_autofree char *text = NULL;

  g_variant_get_child (draft, 0, "x", &time_us);
  time = g_date_time_new_from_unix_local (time_us / G_USEC_PER_SEC);
  text = time != NULL ? g_date_time_format (time, "%c") : g_strdup ("?");
  /* Translators: %s is a date with a time */
  return g_strdup_printf (_("You have an unfinished draft from %s. No changes have been made yet."), text);
}

GtkWidget *
admin_wizard_build_offer (AdminWizard *self)
{
  GtkWidget *page = adw_status_page_new (), *box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 12);
  GtkWidget *go_on = admin_text_button_new (_("_Continue Draft")), *afresh = admin_text_button_new (_("_Start Over"));

  gtk_widget_add_css_class (go_on, "pill");
  gtk_widget_add_css_class (go_on, "suggested-action");
  gtk_widget_add_css_class (afresh, "pill");
  gtk_widget_set_halign (box, GTK_ALIGN_CENTER);
  gtk_box_append (GTK_BOX (box), go_on);
  gtk_box_append (GTK_BOX (box), afresh);
  adw_status_page_set_icon_name (ADW_STATUS_PAGE (page), "document-edit-symbolic");
  adw_status_page_set_title (ADW_STATUS_PAGE (page), _("Continue Draft?"));
  adw_status_page_set_child (ADW_STATUS_PAGE (page), box);
  /* what scrolls takes the focus */
  admin_accessible_set_name (gtk_widget_get_first_child (page), _("Continue Draft?"));
  g_signal_connect_object (go_on, "clicked", G_CALLBACK (admin_wizard_continue_draft), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (afresh, "clicked", G_CALLBACK (start_afresh_cb), self, G_CONNECT_SWAPPED);
  return page;
}

/**
 * admin_wizard_start:
 * @self: a wizard with all its pages
 * @key: (nullable): under which its draft is kept, as `new-group` and the id of the cluster
 *
 * Begins with the first page; or, when there is a draft, with the question whether to continue it.
 */
void
admin_wizard_start (AdminWizard *self,
                    const char  *key)
{
  AdminWizardPrivate *priv = admin_wizard_get_private (self);
  g_autoptr(GVariant) draft = key != NULL ? admin_drafts_load (admin_drafts_get_default (), key) : NULL;
  g_autofree char *text = NULL;

  priv->key = g_strdup (key);
  priv->blank = g_variant_ref_sink (ADMIN_WIZARD_GET_CLASS (self)->save (self));
  if (draft == NULL || !g_variant_is_of_type (draft, G_VARIANT_TYPE ("(xuv)")))
    {
      admin_wizard_show_index (self, 0);
      return;
    }
  priv->draft = g_steal_pointer (&draft);
  text = describe_draft (priv->draft);
  adw_status_page_set_description (ADW_STATUS_PAGE (priv->offer), text);
  gtk_stack_set_visible_child (GTK_STACK (priv->stack), priv->offer);
  admin_wizard_update (self);
}

/**
 * admin_wizard_continue_draft:
 * @self: a wizard that was started
 *
 * Goes on where the last one was left, if there was one; for whoever brings windows back after a crash.
 */
void
admin_wizard_continue_draft (AdminWizard *self)
{
  AdminWizardPrivate *priv = admin_wizard_get_private (self);
  g_autoptr(GVariant) draft = g_steal_pointer (&priv->draft), typed = NULL;
  guint page;

  if (draft == NULL)
    return;
  g_variant_get (draft, "(xuv)", NULL, &page, &typed);
  ADMIN_WIZARD_GET_CLASS (self)->restore (self, typed);
  priv->furthest = MIN (page, priv->pages->len - 1);
  admin_wizard_show_index (self, admin_wizard_count_open (self) - 1);
}

/**
 * admin_wizard_find:
 * @key: of a draft
 *
 * Returns: (transfer none) (nullable): the open wizard that writes this draft; also one that works on, hidden
 */
AdminWizard *
admin_wizard_find (const char *key)
{
  GListModel *windows = gtk_window_get_toplevels ();

  for (guint i = 0; i < g_list_model_get_n_items (windows); i++)
    {
      g_autoptr(GtkWidget) window = g_list_model_get_item (windows, i);
      AdminWizardPrivate *priv = ADMIN_IS_WIZARD (window) ? admin_wizard_get_private (ADMIN_WIZARD (window)) : NULL;

      if (priv != NULL && (gtk_widget_get_visible (window) || priv->is_working) && g_strcmp0 (priv->key, key) == 0)
        return ADMIN_WIZARD (window);
    }
  return NULL;
}
