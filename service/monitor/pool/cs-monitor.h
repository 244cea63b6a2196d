/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-call-culprit.h"
#include "cs-monitor-pool.h"
#include "cs-monitor-process.h"

G_BEGIN_DECLS

/**
 * CsMonitor:
 *
 * clusterd's end of one resource monitor: its process, the connection, what is to be sent. Calls back, always from the main loop:
 * once @attached, any number of the others, once @gone.
 */
#define CS_TYPE_MONITOR (cs_monitor_get_type ())
G_DECLARE_FINAL_TYPE (CsMonitor, cs_monitor, CS, MONITOR, GObject)

/**
 * CsMonitorEvents:
 * @attached: it answers; @types `aa{sv}`, @held `a(stus)`, @problem empty unless its module could not be used
 * @reported: one report, checked
 * @quorum_lost: a quorum device was lost
 * @asked: a module has called Ask; takes over the invocation
 * @list_held: ids of the resources it may have something running for
 * @gone: its process and all of its resources' processes are gone; @culprit (nullable): the call to blame. With @error something may be left:
 *   it is tried again, and @gone comes again
 */
typedef struct
{
  void (*attached) (CsMonitor *monitor, GVariant *types, GVariant *held, const char *problem, gpointer user_data);
  void (*reported) (CsMonitor *monitor, CsReport *report, gpointer user_data);
  void (*quorum_lost) (CsMonitor *monitor, const char *resource_id, const char *message, gpointer user_data);
  void (*asked) (CsMonitor *monitor, GDBusMethodInvocation *invocation, gpointer user_data);
  GStrv (*list_held) (CsMonitor *monitor, gpointer user_data);
  void (*gone) (CsMonitor *monitor, const char *message, const CsCallCulprit *culprit, const GError *error, gpointer user_data);
} CsMonitorEvents;

CsMonitor        *cs_monitor_new             (CsMonitorProcess       *process,
                                              const CsMonitorLimits  *limits,
                                              const CsMonitorEvents  *events,
                                              gpointer                user_data);
void              cs_monitor_start           (CsMonitor              *self);
void              cs_monitor_await           (CsMonitor              *self);
void              cs_monitor_connect         (CsMonitor              *self,
                                              GIOStream              *stream,
                                              int                     pid);
void              cs_monitor_give            (CsMonitor              *self,
                                              CsOrder                *order);
void              cs_monitor_control         (CsMonitor              *self,
                                              GVariant               *call,
                                              guint                   timeout_ms,
                                              GTask                  *task);
void              cs_monitor_leave           (CsMonitor              *self);
void              cs_monitor_end             (CsMonitor              *self,
                                              const char             *message);
void              cs_monitor_detach          (CsMonitor              *self);
gboolean          cs_monitor_is_usable       (CsMonitor              *self);
guint             cs_monitor_get_protocol    (CsMonitor              *self);
void              cs_monitor_fill_held_role  (CsMonitor              *self,
                                              CsReport               *report);
gboolean          cs_monitor_is_attached     (CsMonitor              *self);
const char       *cs_monitor_get_instance    (CsMonitor              *self);
const char       *cs_monitor_get_descriptor  (CsMonitor              *self);
guint             cs_monitor_get_pid         (CsMonitor              *self);
CsMonitorProcess *cs_monitor_get_process     (CsMonitor              *self);

G_END_DECLS
