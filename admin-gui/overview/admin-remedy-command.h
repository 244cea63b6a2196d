/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <cluster.h>

G_BEGIN_DECLS

void admin_remedy_command_add_all (GPtrArray *remedies, ClusterClient *client, const char *text);
char **admin_remedy_command_dup_settings (const char *command);

G_END_DECLS
