/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-ledger.h"

/* The room on each node during one round of decisions: the ledger, and what the round has changed so far. */
typedef struct _CsRoom
{
  const CsLedger *ledger;
  CsModel *model;
  CsAmounts *used;    /* by the index of the account */
  CsAmounts *staying; /* likewise */
  GHashTable *places; /* CsClaim -> the CsAccount that it was put on, or NULL */
  gboolean is_quiet;  /* nobody reads the reasons of a placement, which are costly */
} CsRoom;

CsRoom *cs_room_new (CsModel *model);
void cs_room_reset (CsRoom *self, const CsLedger *ledger);
void cs_room_free (CsRoom *self);
const CsAccount *cs_room_get_place (const CsRoom *self, const CsClaim *claim);
void cs_room_put (CsRoom *self, const CsGroup *group, const CsNode *node);
gboolean cs_room_fits (const CsLedger *ledger, const CsAccount *account, const CsAmounts *taken, const CsAmounts *need);
char *
cs_room_describe_lack (const CsLedger *ledger, const CsAccount *account, const CsAmounts *taken, const CsAmounts *need);
char *cs_room_why_not (const CsRoom *self, const CsGroup *group, const CsNode *node);
char *cs_room_why_not_all (const CsRoom *self, const GPtrArray *groups, const CsNode *node);
double cs_room_get_fill (const CsRoom *self, const CsAccount *account, const CsClaim *claim, int factor);
void cs_room_sort (CsModel *model, GPtrArray *groups);
void cs_room_sort_by (const CsLedger *ledger, GPtrArray *groups);
