/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* Whether a parameter or environment variable of this name counts as a secret. See docs/secrets.md. */
gboolean cluster_password_name_matches (const char *name);

G_END_DECLS
