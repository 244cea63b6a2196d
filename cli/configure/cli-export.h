/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

/* Returns the database keys and their values in @text, which Cluster.Export has written in format 1. */
GVariantDict *cli_export_read_keys (const char *text);
