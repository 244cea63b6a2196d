/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gio/gio.h>

G_BEGIN_DECLS

char *ocf_program_ask (const char *const *argv, guint timeout_ms, GError **error);

G_END_DECLS
