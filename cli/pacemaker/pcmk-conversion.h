/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "pcmk-cib.h"
#include "pcmk-convert.h"
#include "pcmk-section.h"

G_BEGIN_DECLS

/* Locations of a group, or of a clone's primary. */
typedef struct
{
  GPtrArray *rules;        /* for PlacementRules or PrimaryRules */
  GHashTable *node_scores; /* node name -> sum of the finite scores */
  GPtrArray *allowed;      /* conditions with a score that is not negative, for an opt-in cluster */
  int highest_weight;      /* of the preferences in @rules */
} PcmkPlacement;

/* A top-level resource of the CIB, which becomes a group. */
typedef struct
{
  xmlNode *element;
  PcmkSection *section;
  gboolean is_clone;
  gboolean is_promotable;
  gboolean is_interleaved;
  gboolean is_stopped;
  gboolean has_stopped_member;
  int stickiness; /* of all its resources */
  PcmkPlacement placement;
  PcmkPlacement primary_placement;
  GPtrArray *tags;         /* AntiAffinity */
  GPtrArray *dependencies; /* PcmkDependency */
  guint visit;
} PcmkGroup;

/* Anything that a constraint can name: a primitive, a group or a clone. */
typedef struct
{
  xmlNode *element;
  PcmkGroup *group;     /* NULL for a fence device, and for what was left out */
  PcmkSection *section; /* of a primitive */
  GPtrArray *providers; /* of a primitive: PcmkResource in the same group */
  gboolean is_fence_device;
  guint visit;
} PcmkResource;

typedef struct
{
  PcmkCib *cib;
  PcmkConvertFlags flags;
  gboolean has_fencing;
  gboolean is_opt_in;
  gboolean has_utilization;
  const char *fence_action;
  GPtrArray *sections;
  GPtrArray *nodes;             /* PcmkSection */
  GPtrArray *devices;           /* PcmkResource */
  GPtrArray *groups;            /* PcmkGroup */
  GPtrArray *resources;         /* PcmkResource, in the CIB's order */
  GHashTable *by_id;            /* id -> PcmkResource */
  GHashTable *reported;         /* so that a default is reported once, not for each resource */
  GHashTable *fence_parameters; /* agent -> names, separated by blanks */
  GPtrArray *findings;          /* GVariant (bsss): is a loss, id, element, message */
  guint visit;
} PcmkConversion;

PcmkConversion *pcmk_conversion_new (PcmkCib *cib, PcmkConvertFlags flags);
void pcmk_conversion_free (PcmkConversion *self);
xmlNode *pcmk_conversion_get_part (PcmkConversion *self, const char *name);
PcmkSection *pcmk_conversion_add_section (PcmkConversion *self, const char *kind, const char *name);
PcmkGroup *pcmk_conversion_add_group (PcmkConversion *self, xmlNode *element, const char *name);
PcmkResource *pcmk_conversion_add_resource (PcmkConversion *self, xmlNode *element, PcmkGroup *group);
PcmkSection *pcmk_conversion_find_node (PcmkConversion *self, const char *name);
GPtrArray *pcmk_conversion_find_resources (PcmkConversion *self, const char *id);

/* A loss drops a resource, a constraint or a protection. A note asks for a step, or says where the cluster is stricter
 * or recovers differently. */
void pcmk_loss (PcmkConversion *self, xmlNode *element, const char *format, ...) G_GNUC_PRINTF (3, 4);
void pcmk_note (PcmkConversion *self, xmlNode *element, const char *format, ...) G_GNUC_PRINTF (3, 4);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (PcmkConversion, pcmk_conversion_free)

G_END_DECLS
