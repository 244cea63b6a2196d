/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* What the place of a file says about it. Paths are absolute and contain no links. */

gboolean service_place_is_of_machine (const char *path);
gboolean service_place_is_certificate (const char *path);
gboolean service_place_is_transient (const char *path);
gboolean service_place_is_log (const char *path);
gboolean service_place_is_binary_log (const char *path);
gboolean service_place_may_be_shared (const char *path);
gboolean service_place_may_be_kept (const char *path);
char *service_place_dup_tree (const char *path);

G_END_DECLS
