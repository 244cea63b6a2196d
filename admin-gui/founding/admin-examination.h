/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-machine.h"

G_BEGIN_DECLS

char     *admin_examination_list   (GVariant             *findings,
                                    const char           *severity);
void      admin_examination_async  (AdminMachine         *machine,
                                    GVariant             *what,
                                    GCancellable         *cancellable,
                                    GAsyncReadyCallback   callback,
                                    gpointer              user_data);
gboolean  admin_examination_finish (GAsyncResult         *result,
                                    GError              **error);

G_END_DECLS
