/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

/*
 * What the owner of a group tells all others of it, a{sv}:
 *   incarnation t   of its service
 *   number t        of the gossip, rises by one
 *   complete b      all that it owns, else what changed
 *   groups          CS_GOSSIP_GROUPS_TYPE: id, token, state, since, reason ("": none), held since the cold start
 *   resources       CS_GOSSIP_RESOURCES_TYPE: id, token, state, since, detail, reason ("": none), process of its monitor, times of failures,
 *                   how often it came online, when it is tried again (0: never), given up
 *   health          optional, a{s CS_HEALTH_TYPE}: for those of the above resources that report any
 *   checks          optional, a{s CS_HEALTH_RESULT_TYPE}: likewise
 *   diagnoses       optional, a{s CS_HEALTH_DIAGNOSIS_TYPE}: the full form of some of the checks
 *   steps           optional, a{s(yy)}: CsRecoveryStep and CsEvidence
 * The token is the index of the log entry that gave the group to its owner: what is said of another ownership does not count.
 */
#define CS_GOSSIP_GROUP_TYPE "(styxsb)"
#define CS_GOSSIP_GROUPS_TYPE "a" CS_GOSSIP_GROUP_TYPE
#define CS_GOSSIP_RESOURCE_TYPE "(styxssuaxtxb)"
#define CS_GOSSIP_RESOURCES_TYPE "a" CS_GOSSIP_RESOURCE_TYPE

/* The parts of a reason: cause, remedy, whether that is external, and whether the resource cannot be stopped. Every status has both of
 * these dictionaries, by id. They omit the items whose reason is only a cause. */
#define CS_GOSSIP_PARTS_TYPE "(ssbb)"
#define CS_GOSSIP_GROUP_PARTS "group-reasons"
#define CS_GOSSIP_RESOURCE_PARTS "resource-reasons"

/* What the next gossip must contain. */
typedef struct _CsGossip
{
  GHashTable *resources; /* set of ids */
  GHashTable *groups; /* set of ids */
  gboolean sends_all; /* everything that this node owns */
  gboolean has_machine_changed; /* this machine has gained a link, an address or a disk */
  guint64 last_number;
} CsGossip;

void    cs_gossip_note_resource (CsEngine *engine, CsResource *resource);
void    cs_gossip_note_group    (CsEngine *engine, CsGroup *group);
void cs_gossip_note_remote_round (CsGroup *group, gint64 round_us);
void    cs_gossip_flush         (CsEngine *engine);

CsGossip *cs_gossip_new (void);
void cs_gossip_free (CsGossip *self);

G_END_DECLS
