/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "ocf-action.h"
#include "ocf-metadata.h"

G_BEGIN_DECLS

OcfMetadata *ocf_lsb_describe (GError **error);
const char *ocf_lsb_get_action (const char *action);
OcfExit ocf_lsb_translate (const char *action, int exit_code);

G_END_DECLS
