/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-checkpoint.h"
#include "cs-definitions.h"
#include "cs-engine-state.h"
#include "cs-maintenance.h"
#include "cs-presence.h"
#include "cs-reviews.h"
#include "cs-run.h"
#include "cs-traits.h"

static const CsNode *
find_admitted (CsEngine *self, GVariant *state, const char *key)
{
  g_autofree char *name = NULL, *id = NULL;
  CsNode *node;

  if (g_variant_lookup (state, key, "s", &name) && *name != '\0')
    id = cs_model_find (self->model, CS_OBJECT_NODE, name);
  node = id != NULL ? cs_model_get_node (self->model, id) : NULL;
  return node != NULL && node->is_up && cs_node_is_admitted (node) ? node : NULL;
}

/* Whether the nodes sync the definition of @resource. */
gboolean
cs_definitions_apply (CsEngine *self, CsResource *resource)
{
  return cs_resource_has_trait (resource, CS_TRAIT_HAS_DEFINITION) && resource->type->is_available
         && resource->group != NULL && resource->definition == NULL && resource->parts->len == 0
         && self->reviews->is_enabled;
}

/* Returns: (transfer none) (nullable): the saved state, if @resource has a definition. @revision is optional */
GVariant *
cs_definitions_get_state (CsEngine *self, CsResource *resource, guint64 *revision)
{
  g_autofree char *key = NULL;
  GVariant *state;

  if (!cs_resource_has_trait (resource, CS_TRAIT_HAS_DEFINITION))
    return NULL;
  key = cs_checkpoint_build_key (resource->id, "state");
  state = cs_tree_lookup (cs_model_get_tree (self->model), key, revision);
  return state != NULL && g_variant_is_of_type (state, G_VARIANT_TYPE_VARDICT) ? state : NULL;
}

/* Returns: (nullable): a CS_DEFINITION_TROUBLES_TYPE that is not empty */
GVariant *
cs_definitions_dup_troubles (CsEngine *self, CsResource *resource)
{
  GVariant *state = cs_definitions_get_state (self, resource, NULL);
  g_autoptr (GVariant) troubles =
    state != NULL ? g_variant_lookup_value (state, "troubles", G_VARIANT_TYPE (CS_DEFINITION_TROUBLES_TYPE)) : NULL;

  return troubles != NULL && g_variant_n_children (troubles) > 0 ? g_steal_pointer (&troubles) : NULL;
}

/* Returns: (nullable): why @resource must not start until an operator has chosen a definition */
char *
cs_definitions_dup_conflict (CsEngine *self, CsResource *resource)
{
  g_autoptr (GVariant) troubles = cs_definitions_dup_troubles (self, resource);

  for (gsize i = 0; troubles != NULL && i < g_variant_n_children (troubles); i++)
    {
      g_autofree char *node = NULL;
      gboolean blocks;

      g_variant_get_child (troubles, i, "{s(sbas)}", &node, NULL, &blocks, NULL);
      if (blocks)
        return g_strdup_printf (_ ("the definition of “%s” has a conflict on node “%s”"),
                                cs_resource_get_name (resource), node);
    }
  return NULL;
}

/* Whether the definition is still on its way from the node @from, or from any node if that is NULL, to a new owner. */
gboolean
cs_definitions_are_moving (CsEngine *self, CsResource *resource, const CsNode *from)
{
  GVariant *state = cs_definitions_apply (self, resource) ? cs_definitions_get_state (self, resource, NULL) : NULL;
  g_autoptr (GVariant) troubles = state != NULL ? cs_definitions_dup_troubles (self, resource) : NULL;
  const CsNode *owner, *behind;

  if (state == NULL || troubles != NULL || !g_variant_lookup (state, "generation", "t", NULL)
      || self->now.steady_us >= cs_engine_resource_run (resource)->sync.follows_until_us
      || cs_resource_is_maintained (resource))
    return FALSE;
  owner = cs_model_get_node (self->model, cs_group_get_owner (resource->group));
  behind = find_admitted (self, state, "node");
  if (behind == owner)
    behind = find_admitted (self, state, "former");
  return owner != NULL && behind != NULL && behind != owner && (from == NULL || behind == from);
}

gboolean
cs_definitions_follow_group (CsEngine *self, const CsGroup *group)
{
  for (guint i = 0; i < group->resources->len; i++)
    if (cs_definitions_are_moving (self, group->resources->pdata[i], NULL))
      return TRUE;
  return FALSE;
}

/* Whether this node still has a definition of a group that has just left it. */
gboolean
cs_definitions_are_leaving (CsEngine *self)
{
  g_autoptr (GPtrArray) resources = cs_model_list (self->model, CS_OBJECT_RESOURCE);
  const CsNode *here = cs_presence_get_local_node (self);

  for (guint i = 0; here != NULL && i < resources->len; i++)
    if (cs_definitions_are_moving (self, resources->pdata[i], here))
      return TRUE;
  return FALSE;
}
