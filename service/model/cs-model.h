/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib-object.h>

#include "cs-alert.h"
#include "cs-fence-device.h"
#include "cs-job.h"
#include "cs-network-interface.h"
#include "cs-network.h"
#include "cs-node.h"
#include "cs-path.h"
#include "cs-resource.h"
#include "cs-transaction.h"

G_BEGIN_DECLS

/**
 * CsModel:
 *
 * The cluster as this node sees it: objects made from the committed tree, plus run-time state that the engine keeps in them.
 *
 * Signals, each emitted on the thread that changes the model:
 * `added` (guint kind, const char *id), `changed` (guint kind, const char *id), `removed` (guint kind, const char *id).
 * A listener must not change the model.
 */
#define CS_TYPE_MODEL (cs_model_get_type ())
G_DECLARE_FINAL_TYPE (CsModel, cs_model, CS, MODEL, GObject)

/* Common properties of the cluster; the order is that of cs_cluster_specs. All but the first three are its Settings. */
enum
{
  CLUSTER_CLUSTER_PROPERTIES (CS_PROPERTY_CONSTANT)
};

extern const ClusterPropertySpec cs_cluster_specs[];
/* The common properties of each kind; NULL for a kind that is not in the database. */
extern const ClusterPropertySpec *const cs_common_specs[CS_N_OBJECT_KINDS];

CsModel        *cs_model_new                (const char *local_node_id);
CsTree         *cs_model_get_tree           (CsModel *self);
const char     *cs_model_get_local_node_id  (CsModel *self);
guint64         cs_model_get_revision       (CsModel *self);
CsProperties   *cs_model_get_cluster        (CsModel *self);
guint64         cs_model_get_cluster_revision (CsModel *self);
GHashTable     *cs_model_get_cluster_private (CsModel *self);

/* what is committed comes in here */
void            cs_model_load               (CsModel *self, guint64 revision);
void            cs_model_applied            (CsModel *self, CsApplied *applied);
void            cs_model_describe_type      (CsModel *self, GVariant *description);
void            cs_model_set_type_owners    (CsModel *self, const char *name, const char *const *nodes);

/* the engine says what it changed in an object's run-time state */
void            cs_model_touch              (CsModel *self, CsObjectKind kind, const char *id);
void            cs_model_add_job            (CsModel *self, CsJob *job);
void            cs_model_remove_job         (CsModel *self, const char *id);
gboolean        cs_model_set_links          (CsModel *self, const char *node, GVariant *links);

CsNode         *cs_model_get_node           (CsModel *self, const char *id);
CsGroup        *cs_model_get_group          (CsModel *self, const char *id);
CsResource     *cs_model_get_resource       (CsModel *self, const char *id);
CsFenceDevice  *cs_model_get_fence_device   (CsModel *self, const char *id);
CsAlert        *cs_model_get_alert          (CsModel *self, const char *id);
CsNetwork      *cs_model_get_network        (CsModel *self, const char *id);
CsNetworkInterface *cs_model_get_interface  (CsModel *self, const char *id);
CsResourceType *cs_model_get_type_by_name   (CsModel *self, const char *name);
CsJob          *cs_model_get_job            (CsModel *self, const char *id);
GPtrArray      *cs_model_list               (CsModel *self, CsObjectKind kind);
GPtrArray *cs_model_list_runnable (CsModel *self, CsObjectKind kind);
GPtrArray *cs_model_get_clones (CsModel *self);
GPtrArray *cs_model_get_retired (CsModel *self);
GPtrArray      *cs_model_list_interfaces    (CsModel *self, const char *node, const char *network);
CsNetworkInterface *cs_model_choose_interface (CsModel *self, const char *from, const char *to);
gboolean cs_model_is_interface_unused (CsModel *self, const CsNetworkInterface *interface);
char           *cs_model_find               (CsModel *self, CsObjectKind kind, const char *name);
const char     *cs_model_get_name           (CsModel *self, CsObjectKind kind, const char *id);
guint64         cs_model_get_object_revision (CsModel *self, CsObjectKind kind, const char *id);
const CsPropertyTable *cs_model_get_table   (CsModel *self, CsObjectKind kind);

G_END_DECLS
