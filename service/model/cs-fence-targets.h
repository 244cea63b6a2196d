/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-fence-agents.h"
#include "cs-model.h"

G_BEGIN_DECLS

/* The message of a passed check of sbd whose watchdog is not hardware, and the key for that in the property Sbd. */
#define CS_SBD_WEAK "weak-watchdog"

gboolean cs_fence_targets_has (CsFenceDevice *device, CsNode *node);
ClusterFenceProof cs_fence_targets_get_proof (CsFenceDevice *device);
char *cs_fence_targets_make_sbd_key (CsFenceDevice *device, CsNode *node);
char *cs_fence_targets_find_hazard (CsModel *model, CsFenceDevice *device, CsNode *node);
char *cs_fence_targets_find_fault (CsModel *model, CsFenceDevice *device, CsNode *node);
gboolean cs_fence_targets_check_plugs (CsModel *model, const char *device_id, GVariant *values, GError **error);
GPtrArray *cs_fence_targets_list_unfenced (CsModel *model, CsFenceDevice *device);
gboolean cs_fence_targets_is_discredited (CsModel *model, CsFenceDevice *device);

G_END_DECLS
