/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cli-model.h"
#include "cluster-cache.h"

G_BEGIN_DECLS

struct _CliModel
{
  ClusterCache *objects;     /* (element-type CliObject) */
  GHashTable *names;         /* (nullable): index of @objects by kind and name or id; rebuilt after a change */
  GSList *brief_types;       /* (element-type CliObject): see cli_model_lookup_type() */
  CliConnection *source;     /* (nullable): set while objects are read on demand */
  guint n_reads;             /* calls made to @source */
  CliConnection *connection; /* (nullable): while it is watched */
  guint subscriptions[2];
  CliModelChanged changed; /* (nullable): while it is watched */
  gpointer user_data;
};

gboolean cli_model_read_singly (CliModel *self);

G_END_DECLS
