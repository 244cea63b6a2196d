/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "volume-site.h"

G_BEGIN_DECLS

/* For a deposed primary whose I/O is suspended. Shuts the file system down and kills its users, without waiting for the
 * device. TRUE: nothing can acknowledge a frozen write, so I/O may resume. FALSE: it must stay suspended. */
gboolean volume_users_silence (const VolumeSite *site, GError **error);

G_END_DECLS
