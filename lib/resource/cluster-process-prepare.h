/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <sys/types.h>

#include "cluster-process.h"

G_BEGIN_DECLS

/**
 * ClusterProcessUser:
 * @is_switched: whether the program runs as another user than this process
 *
 * Whom a program runs as, looked up before it is started.
 */
typedef struct
{
  gboolean is_switched;
  uid_t uid;
  gid_t gid;
  GArray *groups; /* of gid_t */
  char *name;
  char *home;
  char *shell;
} ClusterProcessUser;

/**
 * ClusterProcessEnvironment:
 * @own: (element-type utf8): entries that were made for it
 * @entries: NAME=VALUE, ended by %NULL, ready for execve(2); each belongs to @own or to who asked for it
 *
 * The environment of one program.
 */
typedef struct
{
  GPtrArray *own;
  GPtrArray *entries;
} ClusterProcessEnvironment;

ClusterProcessUser *cluster_process_prepare_user        (const char                  *name,
                                                         GError                     **error);
void                cluster_process_user_free           (ClusterProcessUser          *user);
gboolean            cluster_process_prepare_environment (ClusterProcessEnvironment   *environment,
                                                         ClusterResource             *resource,
                                                         const ClusterProcessUser    *user,
                                                         const ClusterProcessOptions *options,
                                                         GError                     **error);
void                cluster_process_environment_clear   (ClusterProcessEnvironment   *environment);
char               *cluster_process_prepare_path        (const char                  *program,
                                                         char                       **environment,
                                                         GError                     **error);
int                 cluster_process_prepare_null        (GError                     **error);
int                 cluster_process_prepare_input       (const char                  *input,
                                                         gsize                        size,
                                                         int                         *own,
                                                         GError                     **error);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (ClusterProcessUser, cluster_process_user_free)
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (ClusterProcessEnvironment, cluster_process_environment_clear)

G_END_DECLS
