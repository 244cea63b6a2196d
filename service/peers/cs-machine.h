/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* Which start of this machine it is. */

char   *cs_machine_dup_boot_id (void);
gint64  cs_machine_get_start   (void);

G_END_DECLS
