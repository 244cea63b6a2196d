/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-config-schema.h"

G_BEGIN_DECLS

char *cs_config_write (const CsConfigSource *source, guint format, const char *scope);

G_END_DECLS
