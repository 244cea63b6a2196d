/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-adoption-private.h"
#include "cs-clone.h"
#include "cs-object-keys.h"
#include "cs-path.h"
#include "cs-traits.h"

/* Whether the units can be adopted on this node. */

/* Returns the name of a group that got a member of the inspected @unit before that revision, or NULL. */
const char *
cs_adoption_find_manager (CsAdoption *self, GVariant *unit, guint64 before_revision)
{
  g_autoptr (GPtrArray) resources = cs_model_list (self->model, CS_OBJECT_RESOURCE);
  const char **members = cs_adoption_get_texts (self, unit, "members");

  for (guint i = 0; i < resources->len; i++)
    {
      CsResource *resource = resources->pdata[i];
      const char *name = cs_resource_get_trait_value (resource, CS_TRAIT_UNIT);

      if (name != NULL && resource->group != NULL
          && cs_engine_get_revision (self->host.engine, CS_OBJECT_RESOURCE, resource->id, "Type") < before_revision
          && (g_strv_contains (members, name) || g_strv_contains (members, CS_FORMAT ("%s.service", name))))
        return cs_group_get_name (resource->group);
    }
  return NULL;
}

/* Returns the first of the units that @name is a member of, or their number. */
static guint
find_family (CsAdoption *self, const char *name)
{
  guint i = 0;

  while (i < self->n_units && !g_strv_contains (cs_adoption_get_texts (self, self->units[i], "members"), name))
    i++;
  return i;
}

static void
judge_relations (CsAdoption *self, GVariant *unit, const char *name)
{
  CS_EACH_TEXT (other, self, unit, "required-by")
    if (find_family (self, *other) == self->n_units)
      cs_adoption_refuse (self, "units",
                          _ ("%s requires %s, so it would start it on every node and stop when it moves. "
                             "Adopt both: cluster adopt %s %s"),
                          *other, name, *other, name);
  CS_EACH_TEXT (other, self, unit, "back-ends")
    if (find_family (self, *other) == self->n_units)
      cs_adoption_warn (self,
                        _ ("%s uses %s, which the cluster will not start or check. To include it, name both units"),
                        name, *other);
}

static void
judge_unit (CsAdoption *self, guint index)
{
  GVariant *unit = self->units[index];
  const char *name = cs_adoption_get_unit (self, index), *node = self->nodes[0].name;
  const char *essential = cs_adoption_get_text (unit, "essential"),
             *manager = cs_adoption_find_manager (self, unit, G_MAXUINT64);

  if (g_str_equal (cs_adoption_get_text (unit, "load-state"), "not-found"))
    cs_adoption_refuse (self, "units", _ ("%s does not exist on node “%s”. To list the candidates, run: cluster adopt"),
                        name, node);
  else if (*essential != '\0')
    cs_adoption_refuse (self, "units",
                        _ ("Every node needs %s, because %s. The cluster would stop it on the other nodes. "
                           "Give the application a separate unit, and adopt that"),
                        name, essential);
  else if (manager != NULL)
    cs_adoption_refuse (
      self, "units",
      _ ("%s already belongs to group “%s”. To adopt it again, first run: cluster group delete %s --keep-running"),
      name, manager, CS_WORD (manager));
  else if (!cs_adoption_get_flag (unit, "running"))
    cs_adoption_refuse (self, "units",
                        _ ("%s is not running on node “%s”, so it cannot be inspected. Name its node with "
                           "--node, or run: systemctl start %s"),
                        name, node, name);
  else if (g_str_equal (cs_adoption_get_text (unit, "file-state"), "transient"))
    cs_adoption_refuse (self, "units",
                        _ ("%s is a transient unit, so it cannot be started again. Write a unit file for it"), name);
  else if (find_family (self, name) < index)
    cs_adoption_refuse (self, "units", _ ("%s is already included in %s. Leave it out"), name,
                        cs_adoption_get_unit (self, find_family (self, name)));
  else if (g_str_has_suffix (name, ".timer") && cs_adoption_get_flag (self->request->options, "clone"))
    cs_adoption_refuse (self, "clone", _ ("A clone would run the jobs of %s on every node. Leave out --clone"), name);
  else
    judge_relations (self, unit, name);
}

static gboolean
is_here (CsGroup *group, gboolean as_primary, const char *node)
{
  if (as_primary)
    return cs_clone_get_primary (group, node) != NULL;
  return cs_properties_get_boolean (&group->properties, CS_GROUP_CLONE)
         || g_str_equal (cs_group_get_owner (group), node);
}

static guint
find_destination (CsAdoption *self, CsGroup *group, gboolean as_primary)
{
  for (guint i = 0; i < self->n_nodes; i++)
    {
      g_autofree char *id = cs_model_find (self->model, CS_OBJECT_NODE, self->nodes[i].name);

      if (id != NULL && is_here (group, as_primary, id))
        return i;
    }
  return 0;
}

/* A timer has no process to keep, so it may go to the other group's node. */
static void
judge_provider (CsAdoption *self, const char *path)
{
  gboolean as_primary = cs_adoption_get_flag (self->request->options, "primary"), must_stay = FALSE;
  g_autofree char *id = NULL;
  CsObjectKind kind;
  CsGroup *group =
    cs_path_parse (path, &kind, &id) && kind == CS_OBJECT_GROUP ? cs_model_get_group (self->model, id) : NULL;
  const char *name = group != NULL ? cs_group_get_name (group) : path;

  for (guint i = 0; i < self->n_units; i++)
    must_stay |= !g_str_has_suffix (cs_adoption_get_unit (self, i), ".timer");
  if (group == NULL || (group->state != CS_GROUP_ONLINE && group->state != CS_GROUP_PARTIAL))
    cs_adoption_refuse (self, "with", _ ("Group “%s” is not online, so the units would stop. Run: cluster online %s"),
                        name, CS_WORD (name));
  else if (as_primary && cs_properties_get_uint (&group->properties, CS_GROUP_PRIMARY_COUNT) == 0)
    cs_adoption_refuse (self, "primary", _ ("Group “%s” has no primary. Leave out --primary"), name);
  else if (must_stay && !is_here (group, as_primary, cs_model_get_local_node_id (self->model)))
    cs_adoption_refuse (self, "with",
                        _ ("Group “%s” is on another node, so the units would restart there. Run: cluster move %s %s"),
                        name, CS_WORD (name), CS_WORD (self->nodes[0].name));
  else
    self->destination = find_destination (self, group, as_primary);
}

void
cs_adoption_judge_units (CsAdoption *self)
{
  CsNode *node = cs_model_get_node (self->model, cs_model_get_local_node_id (self->model));
  g_autofree char *existing = cs_model_find (self->model, CS_OBJECT_GROUP, self->group);
  const char *provider, *trial = cs_adoption_name_numbered (self, "trial", 0);
  g_autofree char *remains = cs_model_find (self->model, CS_OBJECT_GROUP, trial);

  for (guint i = 0; i < self->n_units; i++)
    judge_unit (self, i);
  if (existing != NULL && self->refusals->len == 0)
    cs_adoption_refuse (self, "group", _ ("Group “%s” already exists. Choose another name with --group=NAME"),
                        self->group);
  if (remains != NULL)
    cs_adoption_refuse (
      self, "group",
      _ (
        "Group “%s” exists, so another adoption may be under way. Try again later, or choose another name with --group=NAME"),
      trial);
  if (node == NULL || !cs_properties_get_boolean (&node->properties, CS_NODE_CAN_HOST)
      || cs_properties_get_boolean (&node->properties, CS_NODE_PAUSED))
    cs_adoption_refuse (self, "node", _ ("Node “%s” is paused or has CanHost=no, so the service could not stay on it"),
                        self->nodes[0].name);
  if (g_variant_lookup (self->request->options, "with", "&o", &provider))
    judge_provider (self, provider);
  else if (cs_adoption_get_flag (self->request->options, "primary"))
    cs_adoption_refuse (self, "with", "%s", _ ("--primary needs --with=GROUP"));
}

static const char *
test_first (CsAdoption *self, const char *id)
{
  guint64 revision = cs_engine_get_revision (self->host.engine, CS_OBJECT_RESOURCE, id, "Type");

  for (guint i = 0; i < self->n_units; i++)
    {
      const char *manager = cs_adoption_find_manager (self, self->units[i], revision);

      if (manager != NULL)
        return cs_adoption_format (self, _ ("Group “%s” has taken %s in the meantime"), manager,
                                   cs_adoption_get_unit (self, i));
    }
  return NULL;
}

/* Follows the creation of the group. Of two adoptions of one unit, the earlier one in the log goes on. */
void
cs_adoption_queue_claim (CsAdoption *self)
{
  cs_adoption_queue (self,
                     cs_errand_new_wait (self, CS_OBJECT_RESOURCE, cs_adoption_name_service (self, 0), test_first))
    ->patience_s = 0;
}
