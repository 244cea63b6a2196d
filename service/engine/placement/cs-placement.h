/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"
#include "cs-room.h"

G_BEGIN_DECLS

/**
 * CsPlaceCase:
 * @CS_PLACE_FAILURE: a resource failed on the owner: the next node of the group's list below it, round at the end; not where it failed lately
 * @CS_PLACE_NODE_LOSS: the owner has stopped: likewise; without preferred owners the node with the fewest groups
 * @CS_PLACE_BEST: an operator asks for the best node, or the owner is emptied: the first preferred one that is possible, else the one with
 *   the fewest groups; never the owner
 * @CS_PLACE_START: nobody runs it: likewise, and before the node with the fewest groups the one that had it last
 *
 * Why a group needs a node. The list of a group is its preferred owners in order, then the other nodes by id.
 */
typedef enum
{
  CS_PLACE_FAILURE,
  CS_PLACE_NODE_LOSS,
  CS_PLACE_BEST,
  CS_PLACE_START,
} CsPlaceCase;

/* Which of the groups that share an AntiAffinity tag count. */
typedef enum
{
  CS_RIVAL_ANY,
  CS_RIVAL_ENFORCED,
  CS_RIVAL_BLOCKING, /* enforced, and the group cannot displace it */
  CS_RIVAL_STAYING,  /* enforced or not, and the group cannot displace it */
} CsRivalKind;

/* Which room a group with demands may take. */
typedef enum
{
  CS_ROOM_FREE,
  CS_ROOM_DISPLACING, /* also that of groups with a lower priority */
  CS_ROOM_IGNORED,
} CsRoomMode;

/**
 * CsPlacement:
 *
 * @engine: whose
 * @admitted: (nullable): set of ids of nodes that are being admitted with the same transaction
 * @missing: (nullable): set of ids of nodes that are thought of as gone
 * @owners: (nullable): only in a forecast: CsGroup → id of its supposed owner, or ""
 * @ready: (nullable): only in a forecast: set of the instances that have started on their supposed owners
 * @is_quiet: nobody reads the reasons and the inputs of a choice, which are costly
 * @is_live: guests must keep running, so a node to which their migration has failed is barred
 * @is_maintenance: a drill or an update drains the node, so a node with a known obstacle is barred
 * @leaves_data: (nullable): a group that may go to a node without its local data
 * @has_findings: a failed start or a review may speak against some node
 * @nodes: (element-type CsNode): by their numbers
 * @is_counted: @loads is known; it is counted when it is first asked for
 * @loads: for each, how many groups that are to be online it has or is about to get
 * @words: (nullable): word of AntiAffinity → its groups, and their number on each node
 * @assigned: (nullable): CsGroup → id of the node that cs_placement_assign() has counted it on
 * @tagged: (nullable): CsGroup → list of its entries in @words; both are made when first needed
 * @is_recovery: the groups have lost their node, so each gets one even if its same-node providers cannot follow. They move no primary
 * @ignores_failures: an operator has named the node, so primaries may go where they have recently failed
 * @accepts_loss: the move ends an outage, so it does not matter what a switchover loses
 * @n_released: so many instances of the clone that is being placed lose their nodes in the same transaction
 * @room: (nullable): %NULL if no group has demands
 * @room_mode: which room the groups may take
 * @asked: (nullable): the group that was asked about last
 * @choosy: (element-type CsResource): those of its resources that may be particular about the node: the first of each type, and those with
 *   possible owners
 *
 * Chooses nodes for groups, many at a time: what was chosen counts for what is chosen after it. The same cluster gives the same answer on
 * every node.
 */
typedef struct
{
  CsEngine *engine;
  GHashTable *admitted;
  GHashTable *missing;
  GHashTable *owners;
  GHashTable *ready;
  gboolean is_quiet;
  gboolean is_live;
  gboolean is_maintenance;
  const CsGroup *leaves_data;
  gboolean has_findings;
  GPtrArray *nodes;
  gboolean is_counted;
  guint *loads;
  GHashTable *words;
  GHashTable *assigned;
  GHashTable *tagged;
  gboolean is_recovery;
  gboolean ignores_failures;
  gboolean accepts_loss;
  guint n_released;
  CsGroup *asked;
  GPtrArray *choosy;
  CsRoom *room;
  CsRoomMode room_mode;
} CsPlacement;

/**
 * CsPlace:
 * @node: (nullable): the node chosen; %NULL: none is possible
 * @rule: what decided
 * @inputs: (owned) (nullable): `a{sv}`, from what: from s, candidates as, excluded a{ss} (name of a node → why not)
 * @why_not: (owned) (nullable): with no node, why, for people
 */
typedef struct
{
  CsNode *node;
  const char *rule;
  GVariant *inputs;
  char *why_not;
} CsPlace;

CsPlacement *cs_placement_new       (CsEngine *engine, GHashTable *admitted);
CsPlacement *cs_placement_new_for_adoption (CsEngine *engine);
void         cs_placement_free      (CsPlacement *self);
gboolean     cs_placement_choose    (CsPlacement *self, CsGroup *group, CsPlaceCase which, const char *from, CsPlace *place);
gboolean     cs_placement_is_possible (CsPlacement *self, CsGroup *group);
void         cs_placement_assign    (CsPlacement *self, CsGroup *group, CsNode *node);
int          cs_placement_index_of  (CsPlacement *self, const char *id);
guint        cs_placement_get_load  (CsPlacement *self, CsNode *node);
gboolean     cs_placement_is_crossed (CsPlacement *self, CsGroup *group, CsNode *node);
gboolean     cs_placement_would_share (CsPlacement *self, CsGroup *group, CsNode *node);
char        *cs_placement_why_not   (CsPlacement *self, CsGroup *group, CsNode *node);
const char  *cs_placement_get_owner (const CsPlacement *self, CsGroup *group);
gboolean     cs_placement_has_moved (const CsPlacement *self, CsGroup *group);
void         cs_placement_look_again (CsPlacement *self, gint64 wait_us);
const char  *cs_placement_get_place (CsPlacement *self, CsGroup *group);
const CsClaim *cs_placement_get_claim (CsPlacement *self, const CsGroup *group);
CsGroup     *cs_placement_find_rival (CsPlacement *self, CsGroup *group, CsNode *node, CsRivalKind kind);
CsGroup     *cs_placement_find_stuck_rival (CsPlacement *self, CsGroup *group, CsNode *node);
void         cs_place_clear         (CsPlace *place);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsPlacement, cs_placement_free)
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (CsPlace, cs_place_clear)

G_END_DECLS
