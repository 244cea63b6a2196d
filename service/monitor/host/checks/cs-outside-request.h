/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

GVariant *cs_outside_request_run (GVariant *input, GError **error);

G_END_DECLS
