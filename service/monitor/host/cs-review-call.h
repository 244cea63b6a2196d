/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-hosted-secrets.h"
#include "cs-hosted.h"
#include "cs-path-watch.h"

G_BEGIN_DECLS

/* A handle like that of a review: it has the current properties, no instance, and a process tree of its own. */
ClusterResource *cs_review_call_new_handle (const CsHostedContext *context,
                                            const ClusterResourceTable *table,
                                            GVariant *config,
                                            CsHostedSecrets *secrets);
void cs_review_call_free_handle (ClusterResource *resource);
void cs_review_call_run (const CsHostedContext *context,
                         const ClusterResourceTable *table,
                         CsPathWatch *watch,
                         GVariant *config,
                         gboolean is_replaced,
                         GDBusMethodInvocation *invocation);

G_END_DECLS
