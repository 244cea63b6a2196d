/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* The English messages that have a translation into this process's language. */
typedef struct _ClusterCatalog ClusterCatalog;

ClusterCatalog *cluster_catalog_open (void);
void cluster_catalog_free (ClusterCatalog *self);
guint cluster_catalog_get_size (ClusterCatalog *self);
const char *cluster_catalog_get (ClusterCatalog *self, guint index, const char **plural);

G_END_DECLS
