/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-expression.h"
#include "cs-group.h"
#include "cs-health-state.h"
#include "cs-resource-state.h"
#include "cs-resource-type.h"
#include "cs-why.h"

G_BEGIN_DECLS

/* Common properties of a resource; the order is that of cs_resource_specs. */
enum
{
  CLUSTER_RESOURCE_PROPERTIES (CS_PROPERTY_CONSTANT)
};

extern const ClusterPropertySpec cs_resource_specs[];

/**
 * CsResource:
 * @id: 16 hexadecimal digits, stable for life
 * @path: on the bus
 * @path_value: the same, `o`
 * @properties: see the enumeration
 * @private_properties: name → value as stored; secret ones too, never show those (cs_resource_type_is_secret())
 * @revision: of its last change
 * @group: (nullable): its group
 * @type: (nullable): its type; %NULL when no module offers it
 * @expression: (nullable): its dependencies
 * @dependents: (element-type CsResource): who depends on it; not owned
 * @state: run-time state
 * @state_since_us: when it entered it, microseconds UTC
 * @detail: (nullable): progress or error text of that state
 * @why: (nullable): why it is in that state, when that is not what was asked for; set it with cs_why_store()
 * @reason: (nullable): the text of @why
 * @cannot_stop: it was terminated on its owner, and is not known to be gone
 * @degradations: (nullable): `a(sss)`, never empty: key, message and control command (or "") of each condition that its module reports
 * @remedies: (nullable): `a{sa{sv}}`, never empty: by key, the fields that the module gives for the remedy of a condition
 * @figures: (nullable): `a{sv}`, never empty: its module's measurements
 * @check: the last result of its health check
 * @monitor_process: pid of its resource monitor, 0: none
 * @failures: (element-type gint64): times of failures within RestartPeriodMs, microseconds
 * @definition: (nullable): in a part of a clone: the resource that the user defined. See cs-clone.h
 * @parts: (element-type CsResource): the resources that have it as their @definition; not owned
 * @is_role: it stands for the primary role of @definition: to start it is to promote, and to stop it is to demote
 * @is_provisional: a trial has created this part
 * @engine: what the engine keeps about it
 */
typedef struct _CsResource CsResource;

struct _CsResource
{
  char *id;
  char *path;
  GVariant *path_value;
  CsProperties properties;
  GHashTable *private_properties;
  guint64 revision;
  CsGroup *group;
  CsResourceType *type;
  CsExpression *expression;
  GPtrArray *dependents;

  CsResourceState state;
  gint64 state_since_us;
  char *detail;
  CsWhy *why;
  const char *reason;
  gboolean cannot_stop;
  GVariant *degradations;
  GVariant *remedies;
  GVariant *figures;
  CsHealthResult check;
  guint monitor_process;
  GArray *failures;
  CsResource *definition;
  GPtrArray *parts;
  gboolean is_role;
  gboolean is_primary; /* the resource of an instance, as its monitor last reported */
  gboolean is_replica;
  gboolean is_provisional;

  gpointer engine;
  GDestroyNotify engine_free;
};

CsResource *cs_resource_new            (const char *id, const CsPropertyTable *table);
void        cs_resource_free           (CsResource *self);
const char *cs_resource_get_name       (CsResource *self);
const char *cs_resource_get_type_name  (CsResource *self);
guint       cs_resource_get_effective  (CsResource *self, guint property);
gboolean cs_resource_allows_owner (const CsResource *self, const char *node);
gboolean cs_resource_is_started (CsResource *resource);
gboolean cs_resource_set_health (CsResource *self, GVariant *health);

G_END_DECLS
