/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cluster-template.h"

G_BEGIN_DECLS

/**
 * ClusterBlueprintResource:
 * @from: what it was made from
 * @name: its name
 * @needs: (element-type GArray): of each clause of what it depends on, the places in the list of those that would do
 * @properties: a{sv}: common properties
 * @private_properties: a{sv}: those of its type
 *
 * A resource that is not there yet.
 */
typedef struct
{
  const ClusterTemplateResource *from;
  char *name;
  GPtrArray *needs;
  GVariant *properties;
  GVariant *private_properties;
} ClusterBlueprintResource;

/**
 * ClusterBlueprintGroup:
 * @from: the template's description of it
 * @name: its name
 * @properties: a{sv}: common properties
 *
 * A dependent group that is to be created.
 */
typedef struct
{
  const ClusterTemplateGroup *from;
  char *name;
  GVariant *properties;
} ClusterBlueprintGroup;

/**
 * ClusterBlueprint:
 * @name: name of the application, and of its group
 * @resources: (element-type ClusterBlueprintResource): each after those it needs, of all groups
 * @properties: (nullable): a{sv}: common properties of the application's group
 * @dependents: (element-type ClusterBlueprintGroup): further groups
 * @warnings: (element-type utf8): properties of the template that are unknown, and have no value with these answers
 *
 * What a template makes of answers. The template must stay as long as it.
 */
typedef struct
{
  char *name;
  GPtrArray *resources;
  GVariant *properties;
  GPtrArray *dependents;
  GPtrArray *warnings;
} ClusterBlueprint;

ClusterBlueprint *cluster_blueprint_new             (const ClusterTemplate  *template,
                                                     GHashTable             *answers,
                                                     GHashTable             *types,
                                                     GError                **error);
ClusterBlueprint *cluster_blueprint_new_so_far      (const ClusterTemplate  *template,
                                                     GHashTable             *answers,
                                                     GHashTable             *types);
void              cluster_blueprint_free            (ClusterBlueprint       *self);
GVariant         *cluster_blueprint_to_arguments    (const ClusterBlueprint *self,
                                                     GVariant               *properties);
const char       *cluster_blueprint_get_common_type (const char             *property);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (ClusterBlueprint, cluster_blueprint_free)

G_END_DECLS
