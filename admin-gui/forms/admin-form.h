/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-property.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_FORM (admin_form_get_type ())
G_DECLARE_FINAL_TYPE (AdminForm, admin_form, ADMIN, FORM, GObject)

AdminForm     *admin_form_new            (const char *kind,
                                          GVariant   *declared,
                                          const char *section);
AdminForm     *admin_form_new_draft      (const char *kind,
                                          GVariant   *declared,
                                          const char *section);
GVariant      *admin_form_save           (AdminForm  *self);
void           admin_form_restore        (AdminForm  *self,
                                          GVariant   *written);
AdminProperty *admin_form_find_gap       (AdminForm  *self);
GVariant      *admin_form_get_private    (AdminForm  *self);
void           admin_form_put            (AdminForm  *self,
                                          const char *path,
                                          GVariant   *values);
const char    *admin_form_get_kind       (AdminForm *self);
guint          admin_form_get_n_objects  (AdminForm *self);
const char    *admin_form_get_path       (AdminForm *self,
                                          guint      index);
const char    *admin_form_get_name       (AdminForm *self,
                                          guint      index);
guint64        admin_form_get_revision   (AdminForm *self,
                                          guint      index);
GPtrArray     *admin_form_get_properties (AdminForm *self);
AdminProperty *admin_form_find           (AdminForm  *self,
                                          const char *name);
AdminProperty *admin_form_declare        (AdminForm  *self,
                                          const char *name,
                                          GVariant   *fallback);
guint          admin_form_count_edited   (AdminForm *self);
AdminProperty *admin_form_find_problem   (AdminForm *self);
AdminProperty *admin_form_find_dispute   (AdminForm *self);
void           admin_form_reset          (AdminForm *self);
void           admin_form_settle         (AdminForm *self);

G_END_DECLS
