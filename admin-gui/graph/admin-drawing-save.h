/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-context.h"
#include "admin-picture.h"

G_BEGIN_DECLS

void admin_drawing_save  (AdminContext *context,
                          AdminPicture *picture,
                          const char   *name);
void admin_drawing_write (AdminContext *context,
                          AdminPicture *picture,
                          GFile        *file);

G_END_DECLS
