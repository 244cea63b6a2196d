/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-configuration-files.h"

G_BEGIN_DECLS

#define CS_CONFIGURATION_BACKUPS "/var/backups/cluster"

GVariant *cs_configuration_copy_read (const CsConfigurationFiles *list, const char *const *paths, GError **error);
GVariant *
cs_configuration_copy_write (const CsConfigurationFiles *list, GVariant *input, const char *backups, GError **error);

G_END_DECLS
