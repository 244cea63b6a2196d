/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* In ConfigurationPaths, Packages and Users, this prefix is followed by the name of a systemd unit. */
#define CS_UNIT_PREFIX "unit:"

void cs_unit_files_add_paths (const char *unit, GPtrArray *paths);
char *cs_unit_files_dup_setting (const char *unit, const char *key);

G_END_DECLS
