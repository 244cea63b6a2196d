/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>
#include <sys/stat.h>

#include "cluster-resource.h"

G_BEGIN_DECLS

#define CS_CONFIGURATION_FILES_MAX 10000

typedef struct
{
  char *path;
  struct stat info;
  gboolean is_compared; /* FALSE for a checkpoint or an accepted difference, which only the test depends on */
} CsConfigurationFile;

/* The files below a resource's ConfigurationPaths on this node. A directory precedes its contents. */
typedef struct
{
  GArray *files; /* CsConfigurationFile */
  guint n_compared;
  GPtrArray *roots;    /* the declared paths, whether or not they exist */
  GPtrArray *excluded; /* the checkpoints */
  GPtrArray *mounts;   /* the group's mount points, whose files move with it */
  GVariant *accepted;  /* (nullable) */
  GRegex *node_lines;  /* (nullable): see cluster-node-lines.h */
  char *directory;     /* (nullable): holds files that only another node's module may list */
  char *problem;       /* (nullable): why the list is incomplete */
} CsConfigurationFiles;

GVariant *
cs_configuration_files_ask_module (const ClusterResourceTable *table, ClusterResource *resource, GVariant *config);
CsConfigurationFiles *cs_configuration_files_list (GVariant *config);
void cs_configuration_files_free (CsConfigurationFiles *self);
gboolean cs_configuration_files_covers (const CsConfigurationFiles *self, const char *path);
gboolean cs_configuration_files_knows (const CsConfigurationFiles *self, const char *path);
gboolean cs_configuration_files_may_arrive (const CsConfigurationFiles *self, const char *path);
char *cs_configuration_files_encode (const char *path);
char *cs_configuration_files_decode (const char *name);
GBytes *cs_configuration_files_dup_common (const CsConfigurationFiles *self, GBytes *content);
GBytes *cs_configuration_files_merge (const CsConfigurationFiles *self, GBytes *incoming, GBytes *own);
GBytes *cs_configuration_files_read (const char *path, gsize limit);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsConfigurationFiles, cs_configuration_files_free)

G_END_DECLS
