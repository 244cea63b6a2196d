/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gio/gio.h>

G_BEGIN_DECLS

char     *service_unit_parse_name   (const char  *name,
                                     GError     **error);
char     *service_unit_load         (const char  *unit,
                                     GError     **error);
char     *service_unit_find         (const char  *unit,
                                     GError     **error);
char     *service_unit_get_property (const char  *path,
                                     const char  *interface,
                                     const char  *property,
                                     GError     **error);
char     *service_unit_get_invocation (const char *path);
gboolean  service_unit_is_active    (const char  *path,
                                     char       **state,
                                     GError     **error);

G_END_DECLS
