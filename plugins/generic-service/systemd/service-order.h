/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

#define SERVICE_ORDER_PREFIX "cluster-order-"

void service_order_before_cluster (GPtrArray *family);
void service_order_forget (const char *unit);

G_END_DECLS
