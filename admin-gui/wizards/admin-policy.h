/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-form.h"

G_BEGIN_DECLS

char *admin_policy_describe (AdminForm *form);

G_END_DECLS
