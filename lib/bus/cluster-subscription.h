/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <gio/gio.h>

G_BEGIN_DECLS

typedef struct _ClusterSubscription ClusterSubscription;

/* The signals to receive. NULL matches anything. No value may contain an apostrophe. */
typedef struct
{
  const char *sender; /* a unique name or "org.freedesktop.DBus"; not NULL */
  const char *interface;
  const char *member;
  const char *path;
  const char *arg0;
} ClusterSignalMatch;

ClusterSubscription *cluster_subscription_new (GDBusConnection *connection,
                                               const ClusterSignalMatch *match,
                                               GDBusSignalCallback callback,
                                               gpointer user_data,
                                               GDestroyNotify destroy);
void cluster_subscription_free (ClusterSubscription *self);

G_END_DECLS
