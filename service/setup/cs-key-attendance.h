/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-driver.h"
#include "cs-model.h"

G_BEGIN_DECLS

gboolean cs_key_attendance_check (CsModel *model, CsDriver *driver, guint32 absent, gboolean is_due, GError **error);

G_END_DECLS
