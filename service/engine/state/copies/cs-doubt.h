/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

/* The type of a node's key Probed: the last round that it has probed, and the resources that are still in doubt there.
 */
#define CS_DOUBT_RECORD_TYPE "(tas)"

typedef struct
{
  guint64 round;
  GHashTable *open; /* set of resource ids */
} CsDoubtRecord;

typedef struct _CsDoubts
{
  guint64 last_round;  /* of any resource */
  GHashTable *records; /* node id -> CsDoubtRecord: a cache of the database */

  /* Written by cs-doubt-record.c. */
  gboolean is_committing;
  gboolean has_failed;
  gint64 next_us;
} CsDoubts;

CsDoubts *cs_doubts_new (void);
void cs_doubts_free (CsDoubts *self);
void cs_doubts_load (CsEngine *self);
void cs_doubts_applied (CsEngine *self, const CsApplied *applied);
void cs_doubts_add_rounds (CsEngine *self, CsTransaction *change);

const CsDoubtRecord *cs_doubt_get_record (CsEngine *self, const CsNode *node);
guint64 cs_doubt_get_round (CsEngine *self, CsResource *resource);
gboolean cs_doubt_is_node_off (CsEngine *self, const CsNode *node);
gboolean cs_doubt_is_waived (CsEngine *self, CsResource *resource, const CsNode *node, guint64 since);
gboolean cs_doubt_is_excused (CsEngine *self, CsResource *resource, const CsNode *node, guint64 since);
gboolean cs_doubt_is_recorded (CsEngine *self, const CsNode *node);
gboolean cs_doubt_is_open (CsEngine *self, CsResource *resource, const CsNode *node);
gboolean cs_doubt_is_open_here (CsEngine *self, CsResource *resource);
gboolean cs_doubt_is_node_awaited (CsEngine *self, const CsNode *node);
CsNode *cs_doubt_find_node (CsEngine *self, CsResource *resource, const char *except);
gboolean cs_doubt_may_run_anywhere (CsEngine *self, CsResource *resource);
gboolean cs_doubt_accepts_role (CsEngine *self, CsResource *resource);
gboolean cs_doubt_awaits_check (CsEngine *self, CsResource *resource);

G_END_DECLS
