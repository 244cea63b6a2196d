/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster.h"

G_BEGIN_DECLS

char *admin_value_format    (ClusterClient *client,
                             const char    *name,
                             GVariant      *value);
char *admin_value_of        (ClusterObject *object,
                             const char    *name);
gboolean admin_value_is_nothing (const char    *text);
gboolean admin_value_is (ClusterObject *object, const char *name, const char *text);
GPtrArray *admin_value_list_objects (ClusterObject *object, const char *name);
char *admin_value_flatten   (char          *text);
char *admin_value_dup_person (const char *author);

G_END_DECLS
