/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* Whether a resource runs Redis or Valkey on this node, and the names that follow from that. */

#include "cluster-resource.h"

typedef struct
{
  const char *name; /* redis or valkey, which is also the user */
  char *program;
  char *config;
  char *directory;
  char *unit; /* empty if there is none */
  guint16 port;
  gboolean has_port; /* the property is set */
  gboolean is_stock_directory;
  gboolean is_stock_unit;
} RedisLayout;

/* @properties are those that are set, without defaults. */
RedisLayout *redis_layout_new (GVariant *properties);
RedisLayout *redis_layout_new_for_resource (ClusterResource *resource);
void redis_layout_free (RedisLayout *self);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (RedisLayout, redis_layout_free)
