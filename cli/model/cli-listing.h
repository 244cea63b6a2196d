/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cli-connection.h"

G_BEGIN_DECLS

GVariant *cli_listing_read (CliConnection *connection, GError **error);

G_END_DECLS
