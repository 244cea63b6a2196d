/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gio/gio.h>

#include "cs-bus-rule.h"

G_BEGIN_DECLS

/* Bounds of a call; the transport's own are wider. */
#define CS_BUS_REQUEST_SIZE_MAX (16 * 1024 * 1024)
#define CS_BUS_REQUEST_VALUES_MAX 250000
#define CS_BUS_REQUEST_DEPTH_MAX 32
#define CS_BUS_REQUEST_ID_MAX 128
#define CS_BUS_REASON_MAX 4096

gboolean cs_bus_options_check_size  (GVariant *parameters, GError **error);
gboolean cs_bus_options_check_depth (GVariant *parameters, GError **error);
gboolean cs_bus_options_split       (const CsBusRule *rule, GVariant *parameters, GVariant **arguments, GVariant **options,
                                     GError **error);

G_END_DECLS
