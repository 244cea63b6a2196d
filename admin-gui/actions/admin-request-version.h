/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-request.h"

G_BEGIN_DECLS

void admin_request_plan_version (AdminRequest *self, GAsyncReadyCallback callback, GTask *task);

G_END_DECLS
