/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "ocf-instance.h"

G_BEGIN_DECLS

/* Entry points */
ClusterResourceResult ocf_role_promote (ClusterResource *resource, GError **error);
ClusterResourceResult ocf_role_demote (ClusterResource *resource, GError **error);
ClusterResourceResult
ocf_role_notify (ClusterResource *resource, ClusterNotifyPhase phase, ClusterNotifyAction action, GError **error);
ClusterRole ocf_role_get (ClusterResource *resource, GError **error);

/* For the other entry points */
ClusterResourceResult ocf_role_prepare (ClusterResource *resource, const OcfSetup *setup, GError **error);
gboolean ocf_role_is_promoted (OcfExit code);
gboolean ocf_role_is_running (ClusterResource *resource, const OcfSetup *setup, OcfExit code);
void ocf_role_observe (ClusterResource *resource, const OcfSetup *setup, OcfExit code);
OcfExit ocf_role_stop_finally (ClusterResource *resource, OcfSetup *setup, char **reason);

G_END_DECLS
