/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-model.h"
#include "cs-touched.h"

G_BEGIN_DECLS

/*
 * A file system implicitly depends on the file system of its group that it is mounted below. These dependencies are
 * never stored. They are appended to CsResource.expression, so the engine treats them like the declared ones.
 */

void cs_mount_order_link (CsModel *model, CsTouched *touched);
CsExpression *cs_mount_order_dup_declared (CsResource *resource);
gboolean cs_mount_order_is_declared (CsResource *dependent, CsResource *provider);
char *cs_mount_order_dup_path (CsResource *resource);

G_END_DECLS
