/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <gio/gio.h>

G_BEGIN_DECLS

#define CLUSTER_TYPE_HEARD_STREAM (cluster_heard_stream_get_type ())
G_DECLARE_FINAL_TYPE (ClusterHeardStream, cluster_heard_stream, CLUSTER, HEARD_STREAM, GFilterInputStream)

GInputStream *cluster_heard_stream_new  (GInputStream       *base);
gboolean      cluster_heard_stream_take (ClusterHeardStream *self);

G_END_DECLS
