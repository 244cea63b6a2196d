/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

/* The values of the key Asked: a request to the owner that is no property. The owner acts when it applies the change.
 */
#define CS_ASKED_AFRESH                                                                                                \
  "afresh"                         /* failures, delays and giving up are forgotten, also of what a resource depends on \
                                    */
#define CS_ASKED_RESET "reset"     /* of a resource: the same, of it alone */
#define CS_ASKED_RESTART "restart" /* of a resource: down, then up */
#define CS_ASKED_RESTART_ON "restart-on:" /* of a cloned resource: the same, only on the node whose id follows */
#define CS_ASKED_FAIL "fail"              /* of a resource: as if it failed */
#define CS_ASKED_GONE "gone"              /* of a resource that cannot be stopped: it counts as offline */
#define CS_ASKED_CANCEL "cancel"          /* what has not come to its end stays where it is */
#define CS_ASKED_SHUTDOWN "shutdown"      /* of the cluster: everything goes offline, all services end */

char *cs_engine_key (CsObjectKind kind, const char *id, const char *property);
void cs_engine_set (CsTransaction *change, CsObjectKind kind, const char *id, const char *property, GVariant *value);
void cs_engine_unset (CsTransaction *change, CsObjectKind kind, const char *id, const char *property);
guint64 cs_engine_get_revision (CsEngine *self, CsObjectKind kind, const char *id, const char *property);

G_END_DECLS
