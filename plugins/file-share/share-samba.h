/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-resource.h"

G_BEGIN_DECLS

gboolean share_samba_tell (ClusterResource *resource, const char *message, const char *argument, GError **error);
gboolean share_samba_look_up (ClusterResource *resource, const char *name, char **path, GError **error);
GArray *share_samba_list_clients (ClusterResource *resource, const char *name, GError **error);

G_END_DECLS
