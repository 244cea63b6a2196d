/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-request.h"

G_BEGIN_DECLS

/**
 * CsSetupCalls:
 *
 * The calls of org.cluster.Setup: they make a node of this machine, or take it out, by cluster-setup, which has the rights for it.
 */
typedef struct _CsSetupCalls CsSetupCalls;

/**
 * CsSetupAgain:
 * @user_data: as given
 *
 * What this machine is has changed: the service must begin anew. Called after the caller has its answer.
 */
typedef void (*CsSetupAgain) (gpointer user_data);

/**
 * CsSetupMayRemove:
 * @error: why not
 * @user_data: as given
 *
 * Returns: whether this node can be taken out of its cluster now
 */
typedef gboolean (*CsSetupMayRemove) (GError **error, gpointer user_data);

CsSetupCalls *cs_setup_calls_new            (const char *socket_path, guint level, CsSetupAgain again, gpointer user_data);
void          cs_setup_calls_free           (CsSetupCalls *self);
void          cs_setup_calls_set_configured (CsSetupCalls *self, const char *cluster_name);
void          cs_setup_calls_set_may_remove (CsSetupCalls *self, CsSetupMayRemove may_remove, gpointer user_data);
gboolean      cs_setup_calls_dispatch       (CsSetupCalls *self, CsRequest *request);
gboolean      cs_setup_calls_check_level    (guint spoken, const char *by_version, guint understood, const char *version, GError **error);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsSetupCalls, cs_setup_calls_free)

G_END_DECLS
