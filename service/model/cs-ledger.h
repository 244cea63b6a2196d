/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-amount.h"
#include "cs-model.h"

/* The capacities of the nodes and the demands of the groups, as the log has them. It is the same on every node. */

/* Indexed like CsLedger.names. */
typedef struct
{
  gint64 of[CS_AMOUNT_NAMES_MAX];
} CsAmounts;

/* One node. */
typedef struct
{
  CsNode *node;
  guint index;
  CsAmounts size;    /* configured or detected; otherwise CS_AMOUNT_UNLIMITED */
  CsAmounts limit;   /* the size, where it is enforced */
  CsAmounts used;    /* a moving group counts on both nodes */
  CsAmounts staying; /* a moving group counts on its target */
  GPtrArray *claims; /* CsClaim: the groups that it owns or that are moving to it */
  GPtrArray *ranked; /* see cs_account_rank_claims() */
} CsAccount;

/* One group that has demands. */
typedef struct
{
  CsGroup *group;
  CsAmounts amounts;
  CsAccount *owner;    /* nullable */
  CsAccount *target;   /* nullable */
  gboolean is_wanted;  /* some resource of it should be online */
  gboolean is_waiting; /* AwaitsRoom: it must not run */
  gboolean is_counted; /* wanted and not waiting */
  guint priority;      /* the highest Priority among it and the groups that need it */
  guint depth;         /* the longest chain of groups that need it */
} CsClaim;

typedef struct _CsLedger
{
  GPtrArray *names;    /* memory, cpu, and the others that a node has */
  GPtrArray *accounts; /* CsAccount */
  GPtrArray *claims;   /* CsClaim */
  GHashTable *index;   /* CsNode -> CsAccount, and CsGroup -> CsClaim */
  guint lowest_priority;
} CsLedger;

typedef void (*CsClaimFunc) (CsClaim *claim, const CsLedger *ledger, gpointer user_data);

const CsLedger *cs_ledger_get (CsModel *model);
CsLedger *cs_ledger_copy (const CsLedger *ledger, CsClaimFunc amend, gpointer user_data);
void cs_ledger_free (CsLedger *self);
CsAccount *cs_ledger_get_account (const CsLedger *self, const CsNode *node);
CsClaim *cs_ledger_get_claim (const CsLedger *self, const CsGroup *group);
void cs_ledger_add (const CsLedger *self, CsAmounts *sum, const CsAmounts *amounts, int factor);
int cs_claim_compare_sizes (const CsClaim *a, const CsClaim *b);
const GPtrArray *cs_account_rank_claims (CsAccount *account);
guint cs_ledger_get_priority (CsModel *model, CsGroup *group);
guint64 cs_ledger_get_generation (CsModel *model);
gboolean cs_ledger_has_name (CsModel *model, const char *name);
GVariant *cs_ledger_render_load (CsModel *model, const CsNode *node);
GVariant *cs_ledger_render_demands (CsGroup *group);
