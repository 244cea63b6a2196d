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
gboolean  service_unit_has_supported_type (const char *name);
GVariant *service_unit_get_own      (const char  *unit,
                                     const char  *path,
                                     const char  *property,
                                     const char  *type,
                                     GError     **error);
char     *service_unit_dup_result   (const char  *unit,
                                     const char  *path);
char     *service_unit_format_invocation (GVariant *value);
void      service_unit_set_inactive_error (GError     **error,
                                           const char  *unit,
                                           const char  *path,
                                           const char  *what);
void      service_unit_set_system_target_error (GError     **error,
                                                const char  *unit);

G_END_DECLS
