/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-field.h"

G_BEGIN_DECLS

char     *admin_field_format     (const AdminField *field,
                                  GVariant         *value);
char     *admin_field_quote      (const AdminField *field,
                                  GVariant         *value);
char     *admin_field_describe   (const AdminField *field,
                                  GVariant         *value);
gboolean  admin_field_parse      (const AdminField  *field,
                                  const char        *text,
                                  GVariant         **value,
                                  char             **problem);
char     *admin_field_list_range (const AdminField *field);

G_END_DECLS
