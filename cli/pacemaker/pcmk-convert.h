/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* The configuration, the groups that Pacemaker would run, and the findings: whether it is a loss, id, element and message. */
#define PCMK_RESULT_TYPE "(sasa(bsss))"

GVariant *pcmk_convert (GBytes *cib, gboolean is_native, GError **error);

G_END_DECLS
