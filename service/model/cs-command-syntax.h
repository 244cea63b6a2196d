/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-resource-type.h"

G_BEGIN_DECLS

char *cs_command_find_shell_syntax (const char *command);
gboolean cs_command_may_be_literal (const char *command);
gboolean cs_command_is_property (CsResourceType *type, const char *name, gboolean is_private, GVariant *value);
gboolean cs_command_check (const char *name, const char *command, GError **error);

G_END_DECLS
