/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-checkpoint.h"

G_BEGIN_DECLS

/* Compares versions of a checkpoint entry by entry. An index has a hash of each entry's name, and one of the whole
 * entry, which is 0 for an entry that was deleted. */

/* @entry is a local one, or %NULL if it was deleted. */
typedef gboolean (*CsCheckpointFilter) (GVariant *entry, gpointer user_data);

typedef struct
{
  GVariant *files;     /* the result */
  GVariant *displaced; /* the index of the local changes that it lacks */
  GPtrArray *edits;    /* the names of the local changes that it keeps */
  gboolean is_local;   /* the result equals the local files */
} CsCheckpointMerge;

CsCheckpointMerge *cs_checkpoint_merge_new (GVariant *local,
                                            GVariant *base,
                                            GVariant *current,
                                            CsCheckpointFilter filter,
                                            gpointer user_data);
void cs_checkpoint_merge_free (CsCheckpointMerge *self);

/* Gets the two entries of a name that differs. One is %NULL if that version lacks the name. */
typedef void (*CsCheckpointVisit) (const char *name, GVariant *first, GVariant *second, gpointer user_data);

void cs_checkpoint_visit_changes (GVariant *first, GVariant *second, CsCheckpointVisit visit, gpointer user_data);
GVariant *cs_checkpoint_index_new (GVariant *files);
GVariant *cs_checkpoint_index_derive (GVariant *files, GVariant *known, GVariant *index);
gboolean cs_checkpoint_index_contains (GVariant *index, GVariant *changes);
GVariant *cs_checkpoint_take_changes (GVariant *files, GVariant *copy, GVariant *changes);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsCheckpointMerge, cs_checkpoint_merge_free)

G_END_DECLS
