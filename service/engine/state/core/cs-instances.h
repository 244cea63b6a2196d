/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-clone.h"
#include "cs-engine-types.h"
#include "cs-order.h"
#include "cs-role.h"

G_BEGIN_DECLS

/* What each node knows about the resources of all instances. It decides when something happens, never who may own a
 * role. */

/* The numbers are sent between nodes. */
typedef enum : guint8
{
  CS_INSTANCE_UNKNOWN,
  CS_INSTANCE_STOPPED,
  CS_INSTANCE_BLOCKED, /* it should run, and does not start by itself */
  CS_INSTANCE_STARTING,
  CS_INSTANCE_RUNNING,
  CS_INSTANCE_LEAVING, /* it runs, and is about to stop */
  CS_INSTANCE_STOPPING,
} CsInstancePhase;

/* Serial number, phase ("pre" or "post"), action, and the lists of the transition. A serial number of 0 means none. */
#define CS_NOTICE_TYPE "(tssa{sv})"

/* What a node says about one resource of its instance. */
typedef struct
{
  guint64 incarnation;
  guint64 number; /* of the message that carried it */
  CsInstancePhase phase;
  gint64 since_us;           /* steady time at which this node learned the phase */
  gboolean has_seen_primary; /* the clone has had a primary since then, as far as this node knows */
  CsRole role;
  gboolean wants_notify;
  gboolean is_restarting;
  guint64 restarted; /* it has carried out the restarts that were requested up to this revision */
  GVariant *notice;  /* (nullable): CS_NOTICE_TYPE, what the running instances are to be notified of */
  GVariant *answers; /* (nullable): a{st}, node id to the serial number of its last notice that was delivered here */
} CsInstanceStatus;

/* The state of a resource of this node's instance. */
typedef struct
{
  CsRole role;
  gboolean wants_notify;
  gboolean is_unsure; /* the previous service left it in an unknown role */
  gboolean is_doomed; /* a promotion or demotion has failed, and its monitor terminates it */
  guint64 order;      /* number of the promotion or demotion that is running; 0: none */
  CsOrderKind order_kind;
  GVariant *notice; /* (nullable): see CsInstanceStatus */
  gint64 notice_until_us;
  const char *action;     /* (nullable): the transition that it is in */
  GVariant *transition;   /* (nullable): its lists, a{sv} */
  GHashTable *seen;       /* node id -> guint64: the last notice that was passed to the monitor */
  GHashTable *answers;    /* the same, once the monitor has answered */
  GHashTable *deliveries; /* guint64 order number -> CsDelivery */
  gint64 stop_until_us;   /* its stop waits for a primary until then; 0: it does not wait */
  guint64 told;           /* fingerprint of the lists that its monitor has */
  gint64 upgrade_at_us;   /* it then asks for its restart after an upgrade; 0: it cannot yet */
  guint64 restarted;
  guint64 restart_due;   /* revision of a request to restart; 0: none */
  guint64 restart_count; /* times_online when its turn came */
  gboolean is_restarting;
  gboolean has_switched; /* it has tried to pass on its primary role for that restart */
  gboolean keeps_role;   /* no switchover is possible, so it restarts as the primary */
} CsInstanceRun;

typedef struct
{
  char *node;
  guint64 serial;
} CsDelivery;

typedef struct _CsInstances
{
  GHashTable *statuses; /* resource id -> CsInstanceStatus */
  GHashTable *runs;     /* resource id -> CsInstanceRun */
  GHashTable *changed;  /* ids of the resources whose status the other nodes have not been sent */
  guint64 last_number;
  guint64 last_order;
  guint64 last_notice;
} CsInstances;

CsInstances *cs_instances_new (void);
void cs_instances_free (CsInstances *self);
void cs_instances_forget (CsEngine *self, const char *id);
CsInstanceStatus *cs_instances_get_status (CsEngine *self, const char *id);
CsInstanceRun *cs_instances_get_run (CsEngine *self, CsResource *resource);
const CsInstanceStatus *cs_instances_get_current (CsEngine *self, CsResource *resource);
gboolean cs_instance_status_is_running (const CsInstanceStatus *status);
gboolean cs_instance_may_be_primary (CsRole role);
gboolean cs_instances_is_local (CsEngine *self, const CsResource *resource);
CsResource *cs_instances_get_local (CsEngine *self, CsResource *part);

G_END_DECLS
