/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <cluster.h>

G_BEGIN_DECLS

typedef struct
{
  char *node;       /* (nullable): a name; NULL for the cluster's version of a checkpoint */
  const char *text; /* (nullable): NULL if it is withheld, or if this is no file */
  guint64 time_us;  /* of its last edit; 0 if unknown */
} AdminVersion;

/* A file, package or user that differs between two nodes. The constant strings belong to @fields. */
typedef struct
{
  GVariant *fields; /* an item of the reply to Resource.Compare */
  const char *name;
  const char *message;
  const char *checkpoint; /* empty if it is in none */
  const char *withheld;   /* why the texts are missing, or empty */
  gboolean is_planned;    /* the second side replaces the first */
  AdminVersion sides[2];
} AdminVersions;

/* A row of two texts side by side. A side without a line has the number 0, and so have both where lines are folded. */
typedef struct
{
  guint numbers[2];
  gboolean is_changed;
} AdminVersionsRow;

GPtrArray *admin_versions_list_compared (GVariant *reply, ClusterClient *client);
GPtrArray *admin_versions_list_planned (GVariant *plan, ClusterClient *client);
GArray *admin_versions_align (const char *first, const char *second, gboolean is_whole, GError **error);

G_END_DECLS
