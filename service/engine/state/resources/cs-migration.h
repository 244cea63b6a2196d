/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"
#include "cs-migration-record.h"
#include "cs-why.h"

G_BEGIN_DECLS

/* After a failed migration, automatic moves leave the guest alone for this long. */
#define CS_MIGRATION_PAUSE_US (5 * G_TIME_SPAN_MINUTE)

/* A node that shuts down migrates for this long. systemd allows 25 minutes, and the remaining guests must still stop.
 */
#define CS_MIGRATION_SHUTDOWN_US (20 * G_TIME_SPAN_MINUTE)

gint64 cs_migration_get_age (CsEngine *self, CsGroup *group);
gboolean cs_migration_is_abandoned (CsEngine *self, CsGroup *group);
gboolean cs_migration_is_declined (CsEngine *self, CsGroup *group);
CsResource *cs_migration_get_guest (CsEngine *self, CsGroup *group);
gboolean cs_migration_involves (CsEngine *self, CsResource *resource);
gboolean cs_migration_awaits_log (CsEngine *self, CsResource *resource);
gboolean cs_migration_controls (CsEngine *self, CsResource *resource);
CsWhy *cs_migration_why (CsEngine *self, CsGroup *group);
char *cs_migration_describe (CsEngine *self, CsGroup *group);
char *cs_migration_describe_failure (CsEngine *self, CsGroup *group);
void cs_migration_add_config (CsEngine *self, CsResource *resource, gboolean is_start, GVariantBuilder *config);
gboolean cs_migration_has_stayed (CsEngine *self, CsGroup *group);

G_END_DECLS
