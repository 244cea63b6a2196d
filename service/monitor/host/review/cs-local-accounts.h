/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-configuration-files.h"

G_BEGIN_DECLS

GVariant *cs_local_accounts_list (GVariant *config, const CsConfigurationFiles *list, GVariant *facts);
GVariant *cs_local_accounts_read_passwords (const char *const *users, GError **error);
gboolean cs_local_accounts_create (ClusterResource *resource, GVariant *changes, GVariant *passwords, GError **error);
gboolean cs_local_accounts_remove (ClusterResource *resource, GVariant *changes, GError **error);

G_END_DECLS
