/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-active-record.h"
#include "cs-monitor-listener.h"
#include "cs-monitor-pool.h"
#include "cs-monitor.h"
#include "cs-mount-guard.h"
#include "cs-type-catalog.h"

G_BEGIN_DECLS

#define CS_POOL_UNSUPPORTED_MESSAGE \
  N_("the resource runs in a monitor of a release before 0.5, which can only stop it; drain its node once")

/**
 * CsPoolMember:
 * @monitor: (owned): a monitor of the pool
 * @pool: (unowned): whose
 * @is_awaited: it was there before this clusterd, and has not come back yet
 * @is_asked: types wait for what it says
 * @is_outdated: it has an older protocol, or an upgrade has replaced its code. It keeps its resources and gets no new ones
 * @is_unsupported: it is outdated, and older than %CS_MONITOR_PROTOCOL_OLDEST. Its resources run on until they are stopped, but it gets no
 *   control call, probe or new migration
 * @role_orders: (owned) (element-type CsOrder): the role and migration orders that it has not answered yet
 * @probes: (owned): the probe orders that it has not answered yet, see cs-pool-probe.c
 * @last_probe: the run number of the latest of them
 * @n_active: resources in it that are neither offline nor failed
 * @idle_timeout: running while it has nothing to do
 */
typedef struct
{
  CsMonitor *monitor;
  CsMonitorPool *pool;
  gboolean is_awaited;
  gboolean is_asked;
  gboolean has_attached; /* before, it gets no order */
  gboolean is_outdated;
  gboolean is_unsupported;
  GPtrArray *role_orders;
  GHashTable *probes;
  guint64 last_probe;
  guint n_active;
  guint idle_timeout;
} CsPoolMember;

/**
 * CsPoolRoute:
 * @id: the resource
 * @type: its type
 * @member: (unowned): the monitor that holds it
 * @run: number of the last order
 * @state: as last reported
 * @may_hold_copy: it has had a migration order, so a copy may be on this node although @state says otherwise
 * @is_closing: the engine wants nothing of it any more
 */
typedef struct
{
  char *id;
  char *type;
  CsPoolMember *member;
  guint64 run;
  CsResourceState state;
  gboolean may_hold_copy;
  gboolean is_closing;
} CsPoolRoute;

typedef struct _CsPoolAgain CsPoolAgain;

struct _CsMonitorPool
{
  CsMonitors          parent_instance;

  char               *run_dir;          /* (owned) */
  char               *type_dir;         /* (owned) */
  char               *program;          /* (owned) */
  gboolean            use_systemd;
  CsMonitorLimits     limits;
  CsTypeCatalog      *catalog;          /* (owned) */
  GFileMonitor *type_monitor; /* (owned) (nullable): finds newly installed modules */
  guint reload_id;
  CsMonitorListener  *listener;         /* (owned) (nullable) */
  CsActiveRecord     *active;           /* (owned) (nullable): once it is started */
  CsMountGuard       *mount_guard;      /* (owned) (nullable): under systemd */
  GPtrArray          *members;          /* (owned): CsPoolMember */
  GHashTable         *routes;           /* (owned): id → CsPoolRoute */
  GHashTable         *isolated;         /* (owned): ids of resources that took a monitor down: they get one of their own */
  GHashTable         *deaths;           /* (owned): descriptor or resource id → GArray of gint64, when its monitors died */
  GHashTable         *kept;             /* (owned): descriptors whose monitors stay when they have nothing to do */
  GHashTable         *again;            /* (owned): descriptors → CsPoolAgain: modules that could not be asked */
  GDBusConnection    *bus;              /* (owned) (nullable): while polkit's rules matter */
  guint               rules_changed;
  GTask              *stopping;         /* (owned) (nullable) */
  gboolean            is_settled;
  gboolean            are_types_known;
};

/* cs-pool-roster.c: which monitors there are */
extern const CsMonitorEvents cs_pool_member_events;
CsPoolMember *cs_pool_member_start    (CsMonitorPool          *pool,
                                       const CsTypeDescriptor *descriptor,
                                       const char             *resource_id);
CsPoolMember *cs_pool_member_adopt    (CsMonitorPool          *pool,
                                       CsMonitorRecord        *record);
CsPoolMember *cs_pool_member_choose   (CsMonitorPool          *pool,
                                       const CsTypeDescriptor *descriptor,
                                       const char             *resource_id);
void          cs_pool_member_rest     (CsPoolMember           *member);
void          cs_pool_member_free     (CsPoolMember           *member);
gboolean      cs_pool_has_died_often  (CsMonitorPool          *pool,
                                       const char             *family);
void          cs_pool_check_settled   (CsMonitorPool          *pool);
void          cs_pool_check_types     (CsMonitorPool          *pool);

/* cs-pool-again.c: modules that could not be asked */
void          cs_pool_ask_again       (CsMonitorPool          *pool,
                                       const char             *name);
void          cs_pool_ask_no_more     (CsMonitorPool          *pool);
void          cs_pool_again_free      (CsPoolAgain            *again);

/* cs-pool-orders.c: orders, put to the right monitor */
void          cs_pool_give            (CsMonitors             *monitors,
                                       CsOrder                *order);

/* cs-pool-role.c */
void          cs_pool_give_role_order (CsMonitorPool          *pool,
                                       CsOrder                *order);
void          cs_pool_take_answer     (CsMonitorPool          *pool,
                                       CsPoolMember           *member,
                                       CsReport               *report);
void          cs_pool_fail_role_orders (CsMonitorPool         *pool,
                                        CsPoolMember          *member,
                                        const char            *message);

/* cs-pool-migration.c */
CsReport     *cs_pool_send_migration_order  (CsPoolRoute *route, CsOrder *order);
void          cs_pool_note_migration_report (CsPoolMember *member, const CsReport *report);
gboolean      cs_pool_member_may_hold_copy  (CsPoolMember *member);

/* cs-pool-probe.c */
GHashTable   *cs_pool_probes_new      (void);
void          cs_pool_take_probed     (CsPoolMember *member, const CsReport *answer);
void          cs_pool_fail_probes     (CsPoolMember *member, const char *message);
void          cs_pool_give_probe      (CsMonitorPool          *pool,
                                       CsOrder                *order);

/* cs-pool-ready.c: which stay when they have nothing to do */
void          cs_pool_keep            (CsMonitors             *monitors,
                                       const char *const      *types);
gboolean      cs_pool_member_is_kept  (CsPoolMember           *member);

/* cs-pool-routes.c: where each resource is */
CsPoolMember *cs_pool_member_for_call (CsMonitorPool *pool, const char *type_name, const char *resource_id, GVariant *config, GError **error);
CsPoolRoute  *cs_pool_route_add       (CsMonitorPool          *pool,
                                       const char             *id,
                                       const char             *type,
                                       CsPoolMember           *member);
void          cs_pool_route_set_state (CsPoolRoute            *route,
                                       CsResourceState         state);
void          cs_pool_route_leave (CsPoolRoute *route);
void          cs_pool_route_free      (CsPoolRoute            *route);
void          cs_pool_emit_report     (CsMonitorPool          *pool,
                                       CsReport               *report);
void          cs_pool_emit_later      (CsMonitorPool          *pool,
                                       CsReport               *report);
void          cs_pool_emit_types      (CsMonitorPool          *pool,
                                       GPtrArray              *descriptions);
void          cs_pool_take_report     (CsMonitorPool          *pool,
                                       CsPoolMember           *member,
                                       CsReport               *report);
void          cs_pool_take_held       (CsMonitorPool          *pool,
                                       CsPoolMember           *member,
                                       GVariant               *held);
void          cs_pool_report_left     (CsMonitorPool          *pool);
char         *cs_pool_dup_death       (const char             *message,
                                       const CsCallCulprit    *culprit,
                                       const char             *resource_id);
void          cs_pool_lose            (CsMonitorPool          *pool,
                                       CsPoolMember           *member,
                                       const char             *message,
                                       const CsCallCulprit    *culprit);
GStrv         cs_pool_list_held       (CsMonitorPool          *pool,
                                       CsPoolMember           *member);

G_END_DECLS
