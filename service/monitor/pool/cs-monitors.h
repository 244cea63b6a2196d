/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gio/gio.h>

#include "cs-order.h"
#include "cs-report.h"

G_BEGIN_DECLS

/**
 * CsMonitors:
 *
 * What runs the resources of one node: #CsMonitorPool on a machine, a simulation elsewhere. Lives in one main context, which it never blocks.
 *
 * Signals:
 *  - `report` (const CsReport *): see #CsReport
 *  - `type` (GVariant *): a resource type is known, or known better: `a{sv}` with
 *    Name s, DisplayName s, Description s, Module s, Version s, RunAs s (`root`, `dynamic` or a user), Class s (`storage`, `network`, `generic`),
 *    Flags u (#ClusterResourceFlags), CanProbe b (optional), LooksAlivePollIntervalMs u, IsAlivePollIntervalMs u, PendingTimeoutMs u, DeadlockTimeoutMs u,
 *    Properties a(ssvxxssus): name, type, default (a value of type `g`: none), minimum, maximum, choices, unit, flags (#ClusterPropertyFlags),
 *    description; and Problem s in place of all but Name, Module and RunAs when the module could not be used
 *  - `types-known` (): every type found at the start has been given by `type`; once
 *  - `quorum-lost` (const char *resource_id, const char *message): the defence of a quorum device failed
 *  - `asked` (GDBusMethodInvocation *): a module has called ResourceMonitor.Ask; the one handler takes over the invocation
 */
#define CS_TYPE_MONITORS (cs_monitors_get_type ())
G_DECLARE_DERIVABLE_TYPE (CsMonitors, cs_monitors, CS, MONITORS, GObject)

/**
 * CsMonitorsClass:
 * @start_async: begins; answers a #GTask of gboolean
 * @keep: (nullable): types whose monitors are to stay when they have nothing to do
 * @give: (transfer full): an order
 * @control_async: a verb for a module, or for a resource; answers a #GTask of #GVariant
 *
 * What there is to implement.
 */
struct _CsMonitorsClass
{
  GObjectClass parent_class;

  void (*start_async)   (CsMonitors *self, GCancellable *cancellable, GAsyncReadyCallback callback, gpointer user_data);
  void (*keep)          (CsMonitors *self, const char *const *types);
  void (*give)          (CsMonitors *self, CsOrder *order);
  void (*control_async) (CsMonitors *self, const char *type_name, const char *resource_id, GVariant *config, const char *verb, GVariant *input,
                         guint timeout_ms, GCancellable *cancellable, GAsyncReadyCallback callback, gpointer user_data);

  gboolean is_real; /* the resources run on this machine, and are not simulated */
};

void      cs_monitors_start_async    (CsMonitors *self, GCancellable *cancellable, GAsyncReadyCallback callback, gpointer user_data);
gboolean  cs_monitors_start_finish   (CsMonitors *self, GAsyncResult *result, GError **error);
void      cs_monitors_keep           (CsMonitors *self, const char *const *types);
void      cs_monitors_give           (CsMonitors *self, CsOrder *order);
void      cs_monitors_control_async  (CsMonitors *self, const char *type_name, const char *resource_id, GVariant *config, const char *verb, GVariant *input,
                                      guint timeout_ms, GCancellable *cancellable, GAsyncReadyCallback callback, gpointer user_data);
GVariant *cs_monitors_control_finish (CsMonitors *self, GAsyncResult *result, GError **error);

G_END_DECLS
