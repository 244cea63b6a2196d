/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cli-outlook.h"

G_BEGIN_DECLS

/**
 * CliOverview:
 * @context: where and how it is shown
 * @model: the objects
 * @problems: only what is not well
 * @by_node: groups below their nodes
 * @filter: (nullable): only groups and resources with this in their names, whatever the case
 * @is_new: the cluster has just been created or joined
 *
 * The whole cluster at a glance, as `status` and `watch` show it.
 */
typedef struct
{
  CliContext *context;
  CliModel *model;
  gboolean problems;
  gboolean by_node;
  const char *filter;
  gboolean is_new;

  /*< private >*/
  GHashTable *members; /* (element-type char* GPtrArray) resources by path of their group */
  GHashTable *troubled; /* paths of the objects that have a problem */
  CliOutlook *outlook;
} CliOverview;

void       cli_overview_print         (CliOverview *self);

G_END_DECLS
