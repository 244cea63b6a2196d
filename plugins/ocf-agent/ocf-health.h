/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "ocf-setup.h"

G_BEGIN_DECLS

gboolean ocf_health_check (ClusterResource *resource, const OcfSetup *setup, GError **error);

G_END_DECLS
