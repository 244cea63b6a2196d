/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

gboolean cs_redaction_is_public (const char *path);
char *cs_redaction_dup_text (const char *path, guint mode, GBytes *content);
char *cs_redaction_dup_output (const char *output);

G_END_DECLS
