/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-layout.h"

G_BEGIN_DECLS

gboolean admin_layers_assign (AdminLayout *layout);

G_END_DECLS
