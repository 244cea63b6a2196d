/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cluster-remedy.h"

G_BEGIN_DECLS

/* A command that a message advises. The message gives a name in place of the remedy's object. */
typedef struct
{
  ClusterRemedy remedy; /* its action is NULL if the command can only be copied */
  const char *noun;     /* "cluster", "group", "resource" or "volume"; a volume has the name of its group */
  const char *name;     /* NULL for the cluster */
  char *command;
  char **words; /* of the command; the other fields point into them */
} ClusterAdvice;

ClusterAdvice *cluster_advice_new (const char *command);
void cluster_advice_free (ClusterAdvice *self);
GPtrArray *cluster_plain_advice_list (const char *text);
gboolean cluster_plain_advice_has_command (const char *text);
char *cluster_plain_advice_split (const char *text, const char **remedy);
char *cluster_plain_advice_remove (const char *text);
char *cluster_plain_advice_remove_from_sentence (const char *sentence);
char *cluster_plain_advice_rename_option (const char *text, const char *option, const char *label);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (ClusterAdvice, cluster_advice_free)

G_END_DECLS
