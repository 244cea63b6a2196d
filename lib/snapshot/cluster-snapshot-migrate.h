/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

GVariant *cluster_snapshot_migrate (GVariant *objects);

G_END_DECLS
