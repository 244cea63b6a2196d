/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-properties.h"
#include "cs-why.h"

G_BEGIN_DECLS

/* Common properties of a group; the order is that of cs_group_specs. */
enum
{
  CLUSTER_GROUP_PROPERTIES (CS_PROPERTY_CONSTANT)
};

extern const ClusterPropertySpec cs_group_specs[];

/**
 * CsGroupState:
 *
 * Derived from the resources: any failed → failed; any pending → pending; all online → online; all offline → offline; else partial.
 * blocked: waits for something outside (no possible owner, fencing); unknown: its owner cannot be asked. An empty group is online
 * when it is meant to be, else offline.
 */
typedef enum
{
  CS_GROUP_OFFLINE,
  CS_GROUP_ONLINE,
  CS_GROUP_FAILED,
  CS_GROUP_PARTIAL,
  CS_GROUP_PENDING,
  CS_GROUP_BLOCKED,
  CS_GROUP_UNKNOWN,
} CsGroupState;

/* What a group is to its clone. See cs-clone.h. */
typedef enum
{
  CS_PART_NONE,
  CS_PART_INSTANCE,
  CS_PART_PRIMARY,
} CsPart;

/* What differs between a plain group and the parts of a clone. */
typedef struct
{
  gboolean may_be_vacant;     /* it is normal that it has no owner */
  gboolean is_pinned;         /* only one node can own it, so it stops where other groups move */
  gboolean shares_failovers;  /* its clone stores one record of failovers for all such parts */
  gboolean needs_instance;    /* it starts after its owner's instance, and stops before it */
  gboolean is_scored;         /* promotion scores choose its node */
  gboolean has_primary_rules; /* PrimaryRules apply to it as well */
  const char *releasing;      /* untranslated format for Explain: node, group, reason */
  const char *released;       /* untranslated format of the event: group, node, reason */
  const char *released_kind;  /* the kind of that event */
} CsPartTraits;

/* Indexed by CsPart. */
extern const CsPartTraits cs_parts[];

/**
 * CsGroup:
 * @id: 16 hexadecimal digits, stable for life
 * @path: on the bus
 * @properties: see the enumeration
 * @cluster: (nullable): the properties of the cluster
 * @private_properties: name → value, free
 * @resources: (element-type CsResource): in the order of their ids; not owned
 * @revision: of its last change
 * @state: derived
 * @why: (nullable): why it is in that state, when that is not what was asked for; set it with cs_why_store()
 * @reason: (nullable): the text of @why
 * @failovers: (element-type gint64): times of the last failovers
 * @part: what it is to @clone
 * @clone: (nullable): the clone that it is a part of
 * @node: (nullable): of an instance: the id of the only node that can own it
 * @instances: (nullable) (element-type CsGroup): of a clone: one for each node, in the order of the nodes' ids
 * @primaries: (nullable) (element-type CsGroup): of a clone: its primary roles
 * @is_provisional: a trial has created this part
 * @stand_in: (nullable): the id of this node, while it runs the group on its own judgment; see cs-stand-in.c
 * @engine: what the engine keeps about it
 */
typedef struct _CsGroup
{
  char *id;
  char *path;
  CsProperties properties;
  const CsProperties *cluster;
  GHashTable *private_properties;
  GPtrArray *resources;
  guint64 revision;
  CsGroupState state;
  CsWhy *why;
  const char *reason;
  GArray *failovers;
  CsPart part;
  struct _CsGroup *clone;
  char *node;
  GPtrArray *instances;
  GPtrArray *primaries;
  gboolean is_provisional;
  const char *stand_in;

  gpointer engine;
  GDestroyNotify engine_free;
} CsGroup;

CsGroup    *cs_group_new             (const char *id, const CsPropertyTable *table);
void        cs_group_free            (CsGroup *self);
const char *cs_group_get_name        (CsGroup *self);
const char *cs_group_get_owner       (CsGroup *self);
const char *cs_group_get_holder      (CsGroup *self);
const char *cs_group_state_to_string (CsGroupState state);
CsGroupState cs_group_derive_state   (CsGroup *self);
gboolean    cs_group_is_held         (CsGroup *self);
void        cs_group_read_failovers  (CsGroup *self);
gboolean cs_group_allows_owner (const CsGroup *self, const char *node);
gboolean cs_group_is_desired (CsGroup *group);

G_END_DECLS
