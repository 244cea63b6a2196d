/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gio/gio.h>

G_BEGIN_DECLS

typedef struct
{
  guint64 id;
  char *name;
  gboolean is_member;
  gboolean is_local;
} CompatNode;

GPtrArray *compat_nodes_list (const char *local_name, GError **error);

G_END_DECLS
