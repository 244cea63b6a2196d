/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "backup-task.h"

/* Calls to the cluster service. An object is the a{sv} of its properties, with the further entry "path". Floating
 * arguments are consumed. */

#define BACKUP_CLUSTER_PATH "/org/cluster/Cluster"

/* Reads all objects. The other functions use this copy. */
gboolean backup_bus_load (BackupTask *task, GError **error);
/* @interface lacks its prefix. The list ends with NULL. */
GVariant **backup_bus_list (BackupTask *task, const char *interface);
/* Returns the object whose @key is @value, or NULL. */
GVariant *backup_bus_find (BackupTask *task, const char *interface, const char *key, const char *value);
GVariant *backup_bus_get_cluster (BackupTask *task);
GVariant *backup_bus_get_local_node (BackupTask *task);
GVariant **backup_bus_list_resources (BackupTask *task, GVariant *group);
/* Returns the group of the task. With @is_here, it must run on this node. */
GVariant *backup_bus_get_group (BackupTask *task, gboolean is_here, GError **error);
/* Returns the backup resource of @group, or NULL. */
GVariant *backup_bus_find_backup (BackupTask *task, GVariant *group);
/* Returns the resource of @group that is a replicated volume, or NULL. */
GVariant *backup_bus_find_volume (BackupTask *task, GVariant *group);
const char *backup_bus_get_path (GVariant *object, const char *key);

/* Returns the last value of the reply. The last of the @arguments is the options, which get a reason if the
 * method makes a change. */
GVariant *backup_bus_call (BackupTask *task,
                           const char *path,
                           const char *interface,
                           const char *method,
                           GVariant *arguments,
                           GError **error);
/* Calls a method of a group or a resource that takes @argument (nullable) and no options. */
gboolean backup_bus_change (BackupTask *task, GVariant *object, const char *method, GVariant *argument, GError **error);
/* Sends a verb to the type @type on @node, or on this node if that is NULL. A problem in the reply is an error. */
GVariant *backup_bus_control (BackupTask *task,
                              const char *type,
                              GVariant *node,
                              const char *verb,
                              GVariant *input,
                              GError **error);
