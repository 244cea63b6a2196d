/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-resource.h"

G_BEGIN_DECLS

/**
 * ServiceFollow:
 *
 * Follows a stop or restart of a resource's units that a package, logrotate or an operator has ordered.
 */
typedef struct _ServiceFollow ServiceFollow;

ServiceFollow *service_follow_new (ClusterResource *resource);
void service_follow_free (ServiceFollow *self);
void service_follow_enable (ServiceFollow *self);
void service_follow_disable (ServiceFollow *self);
gboolean service_follow_judge (ServiceFollow *self,
                               GPtrArray *units,
                               gboolean was_ordered,
                               const GError *problem,
                               GError **error);
gboolean service_follow_start (ServiceFollow *self, GPtrArray *units, GError **error);
void service_follow_note_order (ServiceFollow *self);
gboolean service_follow_take_exit (ServiceFollow *self);

G_END_DECLS
