/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <gio/gio.h>

G_BEGIN_DECLS
#pragma GCC visibility push(default)

#define CLUSTER_TYPE_EVENT (cluster_event_get_type ())
G_DECLARE_FINAL_TYPE (ClusterEvent, cluster_event, CLUSTER, EVENT, GObject)

ClusterEvent *cluster_event_new             (GVariant     *fields);
guint64       cluster_event_get_id          (ClusterEvent *self);
guint64       cluster_event_get_time_us     (ClusterEvent *self);
const char   *cluster_event_get_severity    (ClusterEvent *self);
const char   *cluster_event_get_kind        (ClusterEvent *self);
const char   *cluster_event_get_object_path (ClusterEvent *self);
const char   *cluster_event_get_name        (ClusterEvent *self);
const char   *cluster_event_get_message     (ClusterEvent *self);
const char   *cluster_event_get_rule        (ClusterEvent *self);
GVariant     *cluster_event_get_fields      (ClusterEvent *self);

#pragma GCC visibility pop
G_END_DECLS
