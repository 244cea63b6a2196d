/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"
#include "cs-model.h"

G_BEGIN_DECLS

typedef enum
{
  CS_PROBLEM_NO_QUORUM,
  CS_PROBLEM_QUORUM_AT_RISK,
  CS_PROBLEM_WITNESS_FAILED,
  CS_PROBLEM_COROSYNC_FAILED,
  CS_PROBLEM_NODE_DOWN, /* from here to NODE_STOPPED, the node starts no groups */
  CS_PROBLEM_NODE_UNCLEAN,
  CS_PROBLEM_NODE_JOINING,
  CS_PROBLEM_NODE_PAUSED,
  CS_PROBLEM_NODE_STOPPED,
  CS_PROBLEM_DISK_FULL,
  CS_PROBLEM_NO_FENCING,
  CS_PROBLEM_FENCING_FAILED,
  CS_PROBLEM_FENCE_DEVICE_FAILED,
  CS_PROBLEM_FENCING_UNPROVEN,
  CS_PROBLEM_FENCING_NEEDS_POWER,
  CS_PROBLEM_FENCING_UNTIMED,
  CS_PROBLEM_NETWORK_FAILED,
  CS_PROBLEM_INTERFACE_FAILED,
  CS_PROBLEM_ALERT_FAILED,
  CS_PROBLEM_TYPE_UNUSABLE,
  CS_PROBLEM_MAINTENANCE,
  CS_PROBLEM_GROUP_DOWN,
  CS_PROBLEM_GROUP_UNREACHABLE,
  CS_PROBLEM_GROUP_DEGRADED,
  CS_PROBLEM_GROUP_WAITING,
  CS_PROBLEM_GROUP_HELD,
  CS_PROBLEM_NO_PRIMARY,
  CS_PROBLEM_NO_REPLICA,
  CS_PROBLEM_NO_STANDBY,
  CS_PROBLEM_NO_ROOM,
  CS_PROBLEM_OVER_CAPACITY,
  CS_PROBLEM_STANDBY_FAILED,
  CS_PROBLEM_STANDBY_UNREACHABLE,
  CS_PROBLEM_OUTSIDE_UNPROVEN,
  CS_PROBLEM_RESOURCE_FAILED,
  CS_PROBLEM_RESOURCE_UNSTABLE,
  CS_PROBLEM_RESOURCE_DEGRADED,
  CS_PROBLEM_CHECK_FAILING,
  CS_PROBLEM_CHECK_UNPROVEN,
  CS_PROBLEM_CHECK_UNKNOWN,
  CS_PROBLEM_SHELL_SYNTAX,
  CS_PROBLEM_RESOURCE_MAINTENANCE,
  CS_PROBLEM_CHECKPOINT_FAILED,
  CS_PROBLEM_CHECKPOINT_UNSAVED,
  CS_PROBLEM_CHECKPOINT_REPLACED,
  CS_PROBLEM_PROBE_UNANSWERED,
  CS_PROBLEM_STRAY_COPY,
  CS_PROBLEM_OWN_SERVER,
  CS_PROBLEM_UPDATE_FAILED,
  CS_PROBLEM_RESOURCE_AT_RISK,
  CS_PROBLEM_IDENTITY_SHARED,
  CS_PROBLEM_RESTART_PENDING,
  CS_PROBLEM_CONFIGURATION_DIFFERS,
  CS_PROBLEM_MONITOR_OUTDATED,
  CS_PROBLEM_DISK_NEARLY_FULL,
  CS_PROBLEM_PROBE_PORT_FAILED,
  CS_PROBLEM_DEFINITION_CONFLICT,
  CS_PROBLEM_DEFINITION_UNSYNCED,
  CS_PROBLEM_KEY_EXPOSED,
  CS_PROBLEM_KEY_MISSED,
  CS_PROBLEM_OLD_DEFAULT,
  CS_N_PROBLEM_KINDS
} CsProblemKind;

/* The severity of a problem. The numbers are stored. */
typedef enum
{
  CS_RANK_WARNING,
  CS_RANK_ERROR,
  CS_RANK_CRITICAL, /* an outage */
} CsRank;

/* When a warning is raised, which sends its alerts. Every problem is listed at once, and an error is always prompt. */
typedef enum
{
  CS_URGENCY_PROMPT,
  CS_URGENCY_RESERVE, /* prompt, but lasting while an update takes nodes out of service and lets them catch up */
  CS_URGENCY_LASTING, /* routine work causes it for some minutes */
  CS_URGENCY_LISTED,  /* never, because it waits for a moment that a person chooses */
} CsUrgency;

typedef enum
{
  CS_REMEDY_ONLINE,
  CS_REMEDY_RETRY,
  CS_REMEDY_EXPLAIN,
  CS_REMEDY_CLEAR,
  CS_REMEDY_CLEAR_NODE,
  CS_REMEDY_RELEASE,
  CS_REMEDY_PRIORITY,
  CS_REMEDY_END_GROUP_MAINTENANCE,
  CS_REMEDY_END_CLUSTER_MAINTENANCE,
  CS_REMEDY_END_MAINTENANCE,
  CS_REMEDY_CONFIRM_OFFLINE,
  CS_REMEDY_CONFIRM_ABSENT,
  CS_REMEDY_EXPLAIN_RESOURCE,
  CS_REMEDY_SHOW_RESOURCE,
  CS_REMEDY_SET_CHECK,
  CS_REMEDY_CONFIRM_DOWN,
  CS_REMEDY_EXPLAIN_NODE,
  CS_REMEDY_RESUME,
  CS_REMEDY_START_NODE,
  CS_REMEDY_QUORUM,
  CS_REMEDY_CAPACITY,
  CS_REMEDY_REBALANCE,
  CS_REMEDY_ADD_WITNESS,
  CS_REMEDY_ADD_FENCING,
  CS_REMEDY_FENCING_POLICY,
  CS_REMEDY_LIST_DEVICES,
  CS_REMEDY_SHOW_DEVICE,
  CS_REMEDY_RUN_SBD,
  CS_REMEDY_TEST_DEVICE,
  CS_REMEDY_TEST_ALERT,
  CS_REMEDY_FENCE,
  CS_REMEDY_TIME_DEVICE,
  CS_REMEDY_PROBE,
  CS_REMEDY_STOP_COPY,
  CS_REMEDY_IGNORE_COPY,
  CS_REMEDY_REMOVE_OWNER,
  CS_REMEDY_ADD_OWNER,
  CS_REMEDY_RESTART,
  CS_REMEDY_RELOAD,
  CS_REMEDY_DIFF,
  CS_REMEDY_SYNC,
  CS_REMEDY_SYNC_BACK,
  CS_REMEDY_ACCEPT,
  CS_REMEDY_DRAIN,
  CS_REMEDY_NO_OUTSIDE_CHECK,
  CS_REMEDY_LOG,
  CS_REMEDY_SHOW_UPDATE,
} CsRemedy;

/* See the property Cluster.Problems. It has no pointers into the model, so it may outlive its object. */
typedef struct _CsProblem
{
  char *id;
  CsProblemKind kind;
  CsRank rank;
  CsUrgency urgency;
  gboolean may_affect_clients; /* although it is no outage */
  char *path;
  char *name;
  char *node;
  GPtrArray *nodes; /* the names of all nodes that have it */
  char *summary;
  char *details;
  gint64 since_us;
  struct _CsProblem *cause;  /* (nullable): in the same set */
  GPtrArray *remedies;       /* a{sv} */
  GPtrArray *related;        /* paths of other objects whose validation reports it */
  GVariant *acknowledgement; /* (nullable): CS_ACKNOWLEDGEMENT_TYPE */
} CsProblem;

/* The end in microseconds UTC, the highest CsRank that it covers, the reason, the author and the id. */
#define CS_ACKNOWLEDGEMENT_TYPE "(tusss)"
#define CS_ACKNOWLEDGEMENTS_FOLDER "/problems/acknowledged/"

const char *cs_problem_kind_to_string (CsProblemKind kind);
const char *cs_problem_kind_get_meaning (CsProblemKind kind);
const char *cs_rank_to_string (CsRank rank);
char *cs_problem_build_id (CsProblemKind kind, const char *name, CsNode *node);
char *cs_problem_dup_common_id (const CsProblem *self);
char *cs_problem_build_key (const char *folder, const char *id);

CsProblem *cs_problem_new (CsProblemKind kind, const char *path, const char *name, CsNode *node);
gboolean cs_problem_is_mergeable (const CsProblem *problem);
CsProblem *cs_problem_new_common (CsModel *model, const GPtrArray *members);
void cs_problem_free (CsProblem *self);
void cs_problem_describe (CsProblem *self, const char *details, const char *format, ...) G_GNUC_PRINTF (3, 4);
void cs_problem_offer (CsProblem *self, CsRemedy remedy);
void cs_problem_offer_for (CsProblem *self, CsRemedy remedy, const char *path, const char *name);
void cs_problem_offer_on (CsProblem *self, CsRemedy remedy, const char *path, const char *name, const char *node);
void cs_problem_offer_check (CsProblem *self, CsResource *resource);
void cs_problem_offer_control (CsProblem *self, const char *verb);
char *cs_problem_quote_nodes (const CsProblem *self);
char *cs_problem_to_text (const CsProblem *self);
GVariant *cs_problem_to_variant (const CsProblem *self);

G_END_DECLS
