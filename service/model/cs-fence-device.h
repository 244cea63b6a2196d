/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-properties.h"

G_BEGIN_DECLS

/*
 * An order to ask fence devices for something is an `a{sv}`: `id` (s), `verb` (s: `fence`, `status`, `monitor` or `sbd`), `executor` (s, id of the
 * node that runs the agents), `target` (s, name of the node that it is about), `levels`: in a level, of each device its name, agent, plug,
 * action, delay in ms and parameters. A check also has `running` (as), the nodes that a device must not report as off.
 */
#define CS_FENCE_LEVELS_TYPE "aa(ssssua{ss})"

/* Common properties of a fence device; the order is that of cs_fence_device_specs. */
enum
{
  CLUSTER_FENCE_DEVICE_PROPERTIES (CS_PROPERTY_CONSTANT)
};

extern const ClusterPropertySpec cs_fence_device_specs[];

/**
 * CsFenceDevice:
 * @id: stable for life
 * @path: on the bus
 * @properties: see the enumeration
 * @private_properties: name → value, parameters of the agent
 * @revision: of its last change
 * @targets: plug → #GStrv, a cache of cs-fence-targets.c that is emptied when the device is loaded
 *
 * What cuts nodes off. The values of LastTest are `ok` (b), `message` (s), `node` (s, which asked it) and `time` (t, microseconds UTC).
 * `attempt` (b) marks a failure to fence that no status check has shown.
 */
typedef struct
{
  char *id;
  char *path;
  CsProperties properties;
  GHashTable *private_properties;
  guint64 revision;
  GHashTable *targets;
} CsFenceDevice;

CsFenceDevice *cs_fence_device_new           (const char *id, const CsPropertyTable *table);
void           cs_fence_device_free          (CsFenceDevice *self);
const char    *cs_fence_device_get_name      (CsFenceDevice *self);
const char    *cs_fence_device_get_state     (CsFenceDevice *self);
const char    *cs_fence_device_get_plug      (CsFenceDevice *self, const char *node_name);
gboolean       cs_fence_device_is_secret     (const char *parameter);
gboolean       cs_fence_device_is_agent_name (const char *name);
char          *cs_fence_device_to_parameter  (GVariant *value);

G_END_DECLS
