/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-checkpoint.h"

G_BEGIN_DECLS

/* The copies that a node has kept of replaced files, and on which nobody has decided yet. */
typedef struct
{
  GPtrArray *open;  /* the items of CS_CHECKPOINT_COPIES_TYPE, oldest first */
  char *newest;     /* (nullable): the path of the last copy that was made, whether it is open or not */
  gint64 edited_us; /* when the changes of the last open copy were made; 0: unknown, or they have failed */
} CsCheckpointCopies;

void cs_checkpoint_copies_init (CsCheckpointCopies *self, GVariant *record);
void cs_checkpoint_copies_clear (CsCheckpointCopies *self);
void cs_checkpoint_copies_store (CsCheckpointCopies *self, GVariantDict *record);
gboolean cs_checkpoint_copies_make (CsCheckpointCopies *self, const char *path, GVariant *files, GError **error);
void cs_checkpoint_copies_open (CsCheckpointCopies *self, const char *cause, GVariant *displaced);
void cs_checkpoint_copies_prune (CsCheckpointCopies *self, GVariant *index);
GVariant *cs_checkpoint_copies_take (CsCheckpointCopies *self, GVariant *files, GError **error);

gboolean cs_checkpoint_is_packaged (const char *status, const char *path, GVariant *entry);

G_END_DECLS
