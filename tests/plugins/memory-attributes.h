/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gio/gio.h>

GVariant *memory_attributes_ask (gpointer unused,
                                 const char *method,
                                 GVariant *arguments,
                                 GVariant *options,
                                 GCancellable *cancellable,
                                 GError **error);
