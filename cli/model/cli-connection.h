/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-endpoint.h"
#include "cluster-remote.h"

G_BEGIN_DECLS

#define CLI_CALL_TIMEOUT_MS (120 * 1000)

/**
 * CliConnectionLost:
 * @user_data: as given
 *
 * The service or the way to it is gone.
 */
typedef void (*CliConnectionLost) (gpointer user_data);

/**
 * CliConnection:
 * @bus: the message bus
 * @remote: (nullable): the way to it, when it is on another machine
 * @timeout_ms: how long a call may take; polkit may be asking a person meanwhile
 * @may_ask: whether polkit may ask a person
 * @lost: (nullable): see cli_connection_watch()
 * @lost_data: for @lost
 * @watches: what tells @lost
 *
 * The connection to the cluster service of a node.
 */
typedef struct
{
  GDBusConnection *bus;
  ClusterRemote *remote;
  int timeout_ms;
  gboolean may_ask;
  CliConnectionLost lost;
  gpointer lost_data;
  gulong watches[2];
} CliConnection;

CliConnection *cli_connection_open (const char     *address,
                                    GError        **error);
CliConnection *cli_connection_open_remote (ClusterRemote *remote,
                                           GError       **error);
void           cli_connection_free (CliConnection  *self);
void           cli_connection_watch (CliConnection     *self,
                                     CliConnectionLost  lost,
                                     gpointer           user_data);
GVariant      *cli_connection_call (CliConnection  *self,
                                    const char     *path,
                                    const char     *interface,
                                    const char     *method,
                                    GVariant       *parameters,
                                    const char     *reply_type,
                                    GError        **error);
GVariant      *cli_connection_read (CliConnection         *self,
                                    const char            *path,
                                    const ClusterKindInfo *kind,
                                    GError               **error);
GVariant      *cli_connection_list (CliConnection  *self,
                                    GError        **error);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CliConnection, cli_connection_free)

G_END_DECLS
