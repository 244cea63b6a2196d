/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <adwaita.h>

#include "admin-form.h"
#include "cluster-admin-page.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_VENDOR_GROUP (admin_vendor_group_get_type ())
G_DECLARE_FINAL_TYPE (AdminVendorGroup, admin_vendor_group, ADMIN, VENDOR_GROUP, AdwPreferencesGroup)

GtkWidget *admin_vendor_group_new          (void);
void       admin_vendor_group_set          (AdminVendorGroup *self,
                                            ClusterAdminPage *page);
void       admin_vendor_group_set_form     (AdminVendorGroup *self,
                                            AdminForm        *form);
gboolean   admin_vendor_group_is_complete  (AdminVendorGroup *self);
gboolean   admin_vendor_group_has_choices  (AdminVendorGroup *self,
                                            const char       *property);

G_END_DECLS
