/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-field.h"

G_BEGIN_DECLS

GPtrArray *admin_agent_fields_list (GVariant         *declared);
GVariant  *admin_agent_fields_read (const AdminField *field,
                                    GVariant         *value);

G_END_DECLS
