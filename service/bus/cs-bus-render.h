/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-bus-facts.h"
#include "cs-model.h"

G_BEGIN_DECLS

/* Model object → its properties on the bus; one file a kind. */
void     cs_bus_render_cluster           (CsBusTable *values, CsModel *model, CsBusFacts *facts);
void     cs_bus_render_quorum            (CsBusTable *values, CsBusFacts *facts);
void     cs_bus_render_database          (CsBusTable *values, CsModel *model, CsBusFacts *facts);
void     cs_bus_render_setup             (CsBusTable *values, CsBusFacts *facts);
void     cs_bus_render_node              (CsBusTable *values, CsModel *model, CsNode *node);
void     cs_bus_render_group             (CsBusTable *values, CsModel *model, CsGroup *group);
void     cs_bus_render_resource          (CsBusTable *values, CsModel *model, CsResource *resource);
void     cs_bus_render_resource_type     (CsBusTable *values, CsModel *model, CsResourceType *type);
void     cs_bus_render_fence_device      (CsBusTable *values, CsModel *model, CsFenceDevice *device);
void     cs_bus_render_alert             (CsBusTable *values, CsModel *model, CsAlert *alert);
void     cs_bus_render_network           (CsBusTable *values, CsModel *model, CsNetwork *network);
void     cs_bus_render_network_interface (CsBusTable *values, CsModel *model, CsNetworkInterface *interface);
void     cs_bus_render_job               (CsBusTable *values, CsJob *job);

gboolean cs_bus_render                   (CsBusTable *values, CsModel *model, CsBusFacts *facts, CsObjectKind kind, const char *id);

G_END_DECLS
