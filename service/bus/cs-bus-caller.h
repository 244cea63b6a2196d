/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gio/gio.h>

#include "cs-bus-action.h"

G_BEGIN_DECLS

/* Calls of one caller under way at once; the bus itself allows 128 pending replies. */
#define CS_BUS_CALLER_CALLS_MAX 64

/**
 * CsBusCaller:
 * @name: unique name on the bus
 * @is_known: the bus has said who it is; what follows is then filled in
 * @is_trusted: root, or the service's own user: not asked about
 * @receives_signals: by the bus's policy for one of its groups, or by relay
 * @uid: its uid
 * @author: who that is, for the log
 * @n_calls: calls under way
 * @granted_until_us: when polkit's yes to each action is forgotten, monotonic time
 * @gone: cancelled when it leaves the bus
 * @waiting: (element-type GTask): who waits until it is known
 *
 * A program that calls us. Reference counted; forgotten when it leaves the bus.
 */
typedef struct
{
  char *name;
  gboolean is_known;
  gboolean is_trusted;
  gboolean receives_signals;
  guint uid;
  char *author;
  guint n_calls;
  gint64 granted_until_us[CS_BUS_N_ACTIONS];
  GCancellable *gone;
  GPtrArray *waiting;
} CsBusCaller;

CsBusCaller *cs_bus_caller_new   (const char *name);
CsBusCaller *cs_bus_caller_ref   (CsBusCaller *self);
void         cs_bus_caller_unref (CsBusCaller *self);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsBusCaller, cs_bus_caller_unref)

G_END_DECLS
