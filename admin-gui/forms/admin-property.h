/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gio/gio.h>

#include "admin-field.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_PROPERTY (admin_property_get_type ())
G_DECLARE_FINAL_TYPE (AdminProperty, admin_property, ADMIN, PROPERTY, GObject)

AdminProperty    *admin_property_new           (AdminField *field);
const AdminField *admin_property_get_field     (AdminProperty *self);
void              admin_property_set_fallback  (AdminProperty *self,
                                                GVariant      *fallback);
const char       *admin_property_get_text      (AdminProperty *self);
const char       *admin_property_get_problem   (AdminProperty *self);
GVariant         *admin_property_get_value     (AdminProperty *self);
GVariant         *admin_property_get_before    (AdminProperty *self,
                                                guint          index);
guint             admin_property_get_n_objects (AdminProperty *self);
gboolean          admin_property_is_edited     (AdminProperty *self);
gboolean          admin_property_is_mixed      (AdminProperty *self);
gboolean          admin_property_is_default    (AdminProperty *self);
gboolean          admin_property_is_disputed   (AdminProperty *self);
gboolean          admin_property_changes       (AdminProperty *self,
                                                guint          index);
void              admin_property_set_text      (AdminProperty *self,
                                                const char    *text);
void              admin_property_cover         (AdminProperty *self);
void              admin_property_set_default   (AdminProperty *self);
void              admin_property_set_refusal   (AdminProperty *self,
                                                const char    *sentence);
void              admin_property_reset         (AdminProperty *self);
void              admin_property_settle        (AdminProperty *self);
void              admin_property_keep          (AdminProperty *self);
void              admin_property_update        (AdminProperty *self,
                                                guint          index,
                                                GVariant      *value);

G_END_DECLS
