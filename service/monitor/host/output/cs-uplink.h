/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gio/gio.h>

G_BEGIN_DECLS

/**
 * CsUplink:
 *
 * A monitor's connection to clusterd: made, made again when clusterd comes back, for as long as the monitor lives.
 */
typedef struct _CsUplink CsUplink;

/**
 * CsUplinkEvents:
 * @method: a method call of clusterd; owns the invocation
 * @changed: connected (then @connection is set), or not any more
 */
typedef struct
{
  void (*method) (GDBusMethodInvocation *invocation, gpointer user_data);
  void (*changed) (GDBusConnection *connection, gpointer user_data);
} CsUplinkEvents;

CsUplink *cs_uplink_new (const char            *run_dir,
                         const CsUplinkEvents  *events,
                         gpointer               user_data);

G_END_DECLS
