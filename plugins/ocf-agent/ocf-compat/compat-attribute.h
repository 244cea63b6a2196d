/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gio/gio.h>

G_BEGIN_DECLS

gboolean compat_attribute_set (const char  *run_dir,
                               const char  *node,
                               const char  *name,
                               const char  *value,
                               GError     **error);
char    *compat_attribute_get (const char  *run_dir,
                               const char  *node,
                               const char  *name);

G_END_DECLS
