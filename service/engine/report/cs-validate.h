/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

/* drbd-fence-peer sets such an attribute only while a node is outdated. */
#define CS_DRBD_MARK_PREFIX "drbd-outdated-"

void cs_validate_cluster (CsEngine *self, GPtrArray *nodes, const char *only_object, GVariantBuilder *findings);
gboolean cs_validate_is_unchecked_guest (const CsResource *resource);
gboolean cs_validate_has_agent (CsResource *resource, const char *name);
void cs_validate_guest (GVariantBuilder *findings, CsResource *guest, GVariant *state);
void cs_validate_agent (CsResource *resource, GVariantBuilder *findings);
void cs_validate_disks (GPtrArray *resources, const char *only_object, GVariantBuilder *findings);
void cs_validate_mounts (GPtrArray *resources, const char *only_object, GVariantBuilder *findings);
void cs_validate_networks (CsEngine *self, const char *only_object, GVariantBuilder *findings);
void cs_validate_stored (CsEngine *self, const char *only_object, GVariantBuilder *findings);
GVariant *cs_validate (CsEngine *self, const char *only_object, gboolean lists_passed);
void cs_validate_clone (CsEngine *self, CsGroup *group, GVariantBuilder *findings);
void cs_validate_rules (CsEngine *self, CsGroup *group, GVariantBuilder *findings);
void cs_validate_demands (CsEngine *self, CsGroup *group, GVariantBuilder *findings);
void cs_validate_problems (CsEngine *self, guint n_nodes, const char *only_object, GVariantBuilder *findings);

G_END_DECLS
