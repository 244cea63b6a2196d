/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-extension.h"
#include "admin-form.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_EXTENSION_FORM (admin_extension_form_get_type ())
G_DECLARE_FINAL_TYPE (AdminExtensionForm, admin_extension_form, ADMIN, EXTENSION_FORM, GObject)

AdminExtensionForm *admin_extension_form_new       (AdminForm             *form,
                                                    AdminExtension        *extension,
                                                    ClusterResourceType   *type,
                                                    ClusterObject         *object);
ClusterAdminForm   *admin_extension_form_get_shown (AdminExtensionForm *self);

G_END_DECLS
