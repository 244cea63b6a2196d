/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

#define CLUSTER_SECRET_FOLDER "/etc/cluster/secrets.d"

char *cluster_secret_decode (const char *data, gsize length, gboolean *had_blanks, GError **error);
char *cluster_secret_read (const char *folder, const char *name, GError **error);

G_END_DECLS
