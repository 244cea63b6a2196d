/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cluster-kind.h"

G_BEGIN_DECLS

const ClusterKindInfo *cluster_database_key_parse (const char *key, char **id, const char **property);
gboolean cluster_database_key_is_internal (const char *key);

G_END_DECLS
