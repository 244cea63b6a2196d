/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

/*
 * What an operator asked the owner of a group to do at once, and which is no property of anything. It stands in the log with the rest of the
 * change, as Asked of the group, the resource or the cluster: what and when. Who owns the group acts when it applies it.
 */
#define CS_ASKED_AFRESH "afresh"   /* failures, delays and giving up are forgotten, also of what a resource depends on */
#define CS_ASKED_RESET "reset"     /* of a resource: the same, of it alone */
#define CS_ASKED_RESTART "restart" /* of a resource: down, then up */
#define CS_ASKED_RESTART_ON "restart-on:" /* of a cloned resource: the same, only on the node whose id follows */
#define CS_ASKED_FAIL "fail"       /* of a resource: as if it failed */
#define CS_ASKED_GONE "gone"       /* of a resource that cannot be stopped: it counts as offline */
#define CS_ASKED_CANCEL "cancel"   /* what has not come to its end stays where it is */
#define CS_ASKED_SHUTDOWN "shutdown" /* of the cluster: everything goes offline, all services end */

void cs_asked_add     (CsEngine *engine, CsTransaction *change, CsObjectKind kind, const char *id, const char *what);
void cs_asked_applied (CsEngine *engine, CsObjectKind kind, const char *id, GVariant *value);
void cs_asked_cancel  (CsEngine *engine, CsResource *resource, const char *why);

G_END_DECLS
