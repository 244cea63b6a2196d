/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* The witness is the voter of no node. */
#define CS_WITNESS_NODE 0

/**
 * CsVoter:
 * @node: its node; %CS_WITNESS_NODE: the witness
 * @database: identity of that node's database file: a new file is another voter, since it has forgotten what the old one promised;
 *   of the witness that of what is written on it
 * @votes: how often it counts; at least 1
 */
typedef struct
{
  guint32 node;
  char *database;
  guint votes;
} CsVoter;

/**
 * CsVoters:
 * @voters: (element-type CsVoter): in the order of the entry that made them
 *
 * Whose disks count. An index is decided when those that have it have more than half of the votes.
 */
typedef struct
{
  GPtrArray *voters;
} CsVoters;

/**
 * CsAcknowledged:
 * @voter: a voter
 * @user_data: as given
 *
 * Returns: the highest index that voter is known to have on its disk, identical with the leader's; 0: none
 */
typedef guint64 (*CsAcknowledged) (const CsVoter *voter, gpointer user_data);

CsVoters *cs_voters_new          (void);
CsVoters *cs_voters_copy         (CsVoters *self);
void      cs_voters_free         (CsVoters *self);
CsVoter  *cs_voters_add          (CsVoters *self, guint32 node, const char *database);
gboolean  cs_voters_contains     (CsVoters *self, guint32 node, const char *database);
CsVoter  *cs_voters_lookup       (CsVoters *self, guint32 node);
void      cs_voters_remove       (CsVoters *self, guint32 node);
guint     cs_voters_get_total    (const CsVoters *self);
guint     cs_voters_get_majority (const CsVoters *self);
gboolean  cs_voters_are_even     (CsVoters *self);
guint64   cs_voters_get_decided  (CsVoters *self, CsAcknowledged acknowledged, gpointer user_data);
GVariant *cs_voters_to_variant   (CsVoters *self);
CsVoters *cs_voters_from_variant (GVariant *variant);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsVoters, cs_voters_free)

G_END_DECLS
