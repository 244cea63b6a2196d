/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-state.h"

G_BEGIN_DECLS

/* The copy of a replicated database on one node. */
typedef struct
{
  char *node;
  char *title;
  GString *text;
  const AdminState *state;
  gboolean is_primary; /* or being promoted */
  gboolean is_reachable;
  gboolean awaits_fencing;
  gboolean is_streaming;
  gboolean has_data;
  double progress;        /* of a full copy, from 0 to 1; negative if none is running */
  guint64 position_bytes; /* 0 if unknown */
} AdminCopy;

ClusterObject *admin_copy_find_database (ClusterObject *group);
GPtrArray *admin_copy_list (ClusterObject *group, ClusterObject *database);

G_END_DECLS
