/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

char *cluster_text_diff (const char *our_label,
                         const char *ours,
                         const char *their_label,
                         const char *theirs,
                         GError **error);

G_END_DECLS
