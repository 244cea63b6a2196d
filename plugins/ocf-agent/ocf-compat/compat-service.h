/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gio/gio.h>

G_BEGIN_DECLS

#define COMPAT_CLUSTER_PATH "/org/cluster/Cluster"
#define COMPAT_CLUSTER "org.cluster.Cluster"

const char *compat_get_node (void);
const char *compat_get_resource_name (const char *instance);
gboolean compat_service_exists (void);
gboolean compat_service_is_away (const GError *error);
GVariant *compat_service_call_once (const char *path,
                                    const char *interface,
                                    const char *method,
                                    GVariant *parameters,
                                    GError **error);
GVariant *
compat_service_call (const char *path, const char *interface, const char *method, GVariant *parameters, GError **error);
GVariant *compat_service_get_all (const char *path, const char *interface, GError **error);
char *compat_service_find (const char *kind, const char *name, GError **error);
int compat_fail (const GError *error);
int compat_refuse (const char *what);

G_END_DECLS
