/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "ocf-setup.h"

G_BEGIN_DECLS

GVariant *ocf_container_prepare (const OcfSetup *setup, GError **error);
void ocf_container_note_start (ClusterResource *resource, const OcfSetup *setup);
gboolean ocf_container_finish_stop (const OcfSetup *setup, gboolean is_forced, GError **error);
char *ocf_container_find_copy (const OcfSetup *setup);

G_END_DECLS
