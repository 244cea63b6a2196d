/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

void service_order_before_cluster (const char *path);

G_END_DECLS
