/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-vendor-group.h"
#include "admin-vendor-page.h"

/* One of several pages that an extension adds to the wizard for resources of its type. */

static void
changed_cb (AdminWizardPage  *self,
            AdminVendorGroup *group)
{
  admin_wizard_page_changed (self, admin_vendor_group_is_complete (group));
}

/**
 * admin_vendor_page_new:
 * @page: what the extension made
 * @form: the form of the new resource
 *
 * Returns: (transfer floating): a page of a wizard with it, from which people go on when it has no problem
 */
AdminWizardPage *
admin_vendor_page_new (ClusterAdminPage *page,
                       AdminForm        *form)
{
  AdminWizardPage *self = admin_wizard_page_new (cluster_admin_page_get_title (page));
  GtkWidget *group = admin_vendor_group_new ();

  adw_preferences_page_add (ADW_PREFERENCES_PAGE (self), ADW_PREFERENCES_GROUP (group));
  g_signal_connect_object (group, "changed", G_CALLBACK (changed_cb), self, G_CONNECT_SWAPPED);
  admin_vendor_group_set_form (ADMIN_VENDOR_GROUP (group), form);
  admin_vendor_group_set (ADMIN_VENDOR_GROUP (group), page);
  return self;
}
