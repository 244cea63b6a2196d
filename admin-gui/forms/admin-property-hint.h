/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-property.h"

G_BEGIN_DECLS

char *admin_property_describe        (AdminProperty *self);
char *admin_property_describe_before (AdminProperty *self);
char *admin_property_describe_after  (AdminProperty *self);
char *admin_property_get_placeholder (AdminProperty *self);

G_END_DECLS
