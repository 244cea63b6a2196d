/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster.h"

G_BEGIN_DECLS

/* The lane of one group. Time that none of its periods covers is unknown. */
typedef struct
{
  char *title;
  GVariant *availability; /* a{sv} */
  GPtrArray *periods;     /* ClusterOutage, newest first */
} AdminTrack;

GPtrArray *admin_tracks_make (GPtrArray *periods, GVariant *availability);
guint64 admin_track_get_time (const AdminTrack *self, const char *kind);

G_END_DECLS
