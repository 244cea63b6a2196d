/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-model.h"

G_BEGIN_DECLS

/*
 * Node attributes. In all functions, @node is the id of a node, or "" for the values of the whole cluster.
 *
 *   /nodes/ID/Attributes, /cluster/Attributes   a{ss}: configured by an operator; exported, undone and restored
 *   /attributes/ID/LIFETIME/NAME                s: state, which hides a configured value; ID is "cluster" for the
 * cluster /attributes/ID/held/NAME                    (su): while a change is damped, the old value and the delay in ms
 *
 * An empty value means that the attribute is not set.
 */

#define CS_ATTRIBUTES_FOLDER "/attributes/"
#define CS_ATTRIBUTES_HELD "held"
#define CS_ATTRIBUTE_NAME_MAX 300
#define CS_ATTRIBUTE_VALUE_MAX 1024
#define CS_ATTRIBUTES_PER_NODE_MAX 1000
#define CS_ATTRIBUTE_DELAY_MAX_MS 3600000

#define CS_ATTRIBUTE_SCORE_PREFIX "master-"

/* The value of INFINITY, as in Pacemaker. */
#define CS_SCORE_INFINITY 1000000

typedef enum
{
  CS_ATTRIBUTE_PERMANENT,
  CS_ATTRIBUTE_REBOOT,  /* until the node is down or reboots */
  CS_ATTRIBUTE_PRIVATE, /* likewise, and placement does not see it */
  CS_N_ATTRIBUTE_LIFETIMES,
} CsAttributeLifetime;

typedef struct
{
  const char *value; /* NULL: not set. Valid until the model changes */
  CsAttributeLifetime lifetime;
  gboolean is_configured;
} CsAttribute;

const char *cs_attributes_get (CsModel *model, const char *node, const char *name);
gboolean cs_attributes_get_score (CsModel *model, const char *node, const char *resource_name, int *score);
gboolean cs_attributes_key_matters (const char *key);

CsAttribute cs_attributes_lookup (CsModel *model, const char *node, const char *name);
GVariant *cs_attributes_get_configured (CsModel *model, const char *node);
const char *cs_attributes_get_held (CsModel *model, const char *node, const char *name);
GPtrArray *cs_attributes_list_names (CsModel *model, const char *node);
char *cs_attributes_build_key (const char *node, const char *folder, const char *name);
void cs_attributes_put (CsTransaction *change,
                        const char *node,
                        const char *name,
                        const char *value,
                        CsAttributeLifetime lifetime);
void cs_attributes_require_same (CsModel *model, CsTransaction *change, const char *node, const char *name);
void cs_attributes_drop_transient (CsModel *model, CsTransaction *change, const char *node);
void cs_attributes_follow_nodes (CsModel *model, CsTransaction *change);

gboolean cs_attribute_check (const char *name, const char *value, GError **error);
gboolean cs_attribute_check_list (GVariant *attributes, GError **error);
gboolean cs_attribute_parse_number (const char *text, double *number);
const char *cs_attribute_lifetime_to_string (CsAttributeLifetime lifetime);

G_END_DECLS
