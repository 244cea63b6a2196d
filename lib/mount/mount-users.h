/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "mount-scope.h"

G_BEGIN_DECLS

GArray *mount_users_list         (MountScope *scope);
GArray *mount_users_list_covered (const char *mount_point,
                                  gboolean    with_sockets);
char   *mount_users_describe     (GArray     *users);
void    mount_users_signal       (GArray     *users,
                                  int         signal_number);

G_END_DECLS
