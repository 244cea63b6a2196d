/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gio/gio.h>

G_BEGIN_DECLS

GVariant *cs_monitor_ask (gpointer uplink,
                          const char *method,
                          GVariant *arguments,
                          GVariant *options,
                          GCancellable *cancellable,
                          GError **error);

G_END_DECLS
