/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <gio/gio.h>

G_BEGIN_DECLS

/* ClusterPulse: notices that a node at the other end of ssh has fallen silent, and that it speaks again. */
typedef struct _ClusterPulse ClusterPulse;

typedef void (*ClusterPulseChanged) (gpointer user_data);

ClusterPulse *cluster_pulse_new       (GDBusConnection     *connection,
                                       ClusterPulseChanged  changed,
                                       gpointer             user_data);
void          cluster_pulse_free      (ClusterPulse        *self);
gboolean      cluster_pulse_is_silent (ClusterPulse        *self);

G_END_DECLS
