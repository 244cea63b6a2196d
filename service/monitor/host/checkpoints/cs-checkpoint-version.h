/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-checkpoint.h"

G_BEGIN_DECLS

/* A version that clusterd has sent. All fields are %NULL if there is none. */
typedef struct
{
  GVariant *files;   /* as this node would read them */
  GVariant *chunks;  /* (nullable): as they are stored; an earlier release stored none */
  GVariant *digests; /* (nullable): of @chunks, if these hold exactly @files */
  GVariant *index;   /* (nullable): of @files, once it was needed */
} CsCheckpointVersion;

/* The index of the last version that was hashed or saved. It spares the next pass the hashing of every file. */
typedef struct
{
  GVariant *digests; /* (nullable) */
  GVariant *index;
} CsCheckpointMemo;

gboolean cs_checkpoint_version_init (CsCheckpointVersion *self,
                                     const char *path,
                                     GVariant *state,
                                     const char *key,
                                     GError **error);
void cs_checkpoint_version_clear (CsCheckpointVersion *self);
GVariant *cs_checkpoint_version_index (CsCheckpointVersion *self, GVariant *files, CsCheckpointMemo *memo);
void cs_checkpoint_memo_set (CsCheckpointMemo *self, GVariant *digests, GVariant *index);

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (CsCheckpointVersion, cs_checkpoint_version_clear)

G_END_DECLS
