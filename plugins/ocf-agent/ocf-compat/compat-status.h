/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gio/gio.h>

G_BEGIN_DECLS

typedef struct
{
  guint64 id;
  char *path;
  char *name;
  char *state;
  gboolean is_member;
} CompatNode;

typedef struct
{
  const CompatNode *node;
  const char *role; /* Started, Promoted or Unpromoted */
  gboolean has_failed;
} CompatInstance;

/* The nodes of the cluster, and where one resource is active. */
typedef struct
{
  GPtrArray *nodes; /* CompatNode, by id */
  gboolean has_quorum;
  GArray *instances; /* CompatInstance */
} CompatStatus;

CompatStatus *compat_status_read (const char *resource, GError **error);
void compat_status_free (CompatStatus *self);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CompatStatus, compat_status_free)

G_END_DECLS
