/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-admin-extension.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_EXTENSION (admin_extension_get_type ())
G_DECLARE_FINAL_TYPE (AdminExtension, admin_extension, ADMIN, EXTENSION, GObject)

AdminExtension *admin_extension_new               (const char *name);
gboolean        admin_extension_load              (AdminExtension *self);
const char     *admin_extension_get_name          (AdminExtension *self);
const char     *admin_extension_get_title         (AdminExtension *self);
const char     *admin_extension_get_version       (AdminExtension *self);
const char     *admin_extension_get_problem       (AdminExtension *self);
gboolean        admin_extension_is_on             (AdminExtension *self);
void            admin_extension_set_on            (AdminExtension *self,
                                                   gboolean        is_on);
gboolean        admin_extension_take_news         (AdminExtension *self);
GtkWidget      *admin_extension_create_properties (AdminExtension    *self,
                                                   ClusterAdminForm  *form,
                                                   GError           **error);
gboolean        admin_extension_extends           (AdminExtension    *self,
                                                   ClusterObject     *object);
GListModel     *admin_extension_create_pages      (AdminExtension    *self,
                                                   ClusterAdminForm  *form,
                                                   GError           **error);
char           *admin_extension_validate          (AdminExtension   *self,
                                                   ClusterAdminForm *form,
                                                   const char       *name,
                                                   GVariant         *value);
GtkWidget      *admin_extension_create_status     (AdminExtension         *self,
                                                   ClusterResourceObject  *resource,
                                                   GError                **error);
const ClusterAdminAction *admin_extension_get_actions (AdminExtension *self);
gboolean        admin_extension_is_possible       (AdminExtension           *self,
                                                   const ClusterAdminAction *action,
                                                   GListModel               *objects);
void            admin_extension_activate          (AdminExtension           *self,
                                                   const ClusterAdminAction *action,
                                                   ClusterAdminRequest      *request);

G_END_DECLS
