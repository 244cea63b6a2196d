/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "cs-adoption-private.h"
#include "cs-clone.h"
#include "cs-drift.h"
#include "cs-freeze-promise.h"
#include "cs-group-links.h"
#include "cs-local-data.h"
#include "cs-maintenance.h"
#include "cs-ownership.h"
#include "cs-probe-state.h"
#include "cs-reviews.h"
#include "cs-safety.h"
#include "cs-traits.h"
#include "cs-volumes.h"

/* The stages of Group.Replicate, from the last to the first. It runs on the node that has the data. The first pass of
 * the copy leaves the group alone, and one restart of the group is the last pass. */

/* After an interruption, the group comes online again by itself. */
#define OFFLINE_S 600

static CsGroup *
get_group (CsAdoption *self)
{
  return cs_model_get_group (self->model, self->request->object_id);
}

static CsResource *
find_volume (const CsGroup *group)
{
  for (guint i = 0; i < group->resources->len; i++)
    if (cs_resource_is_volume (group->resources->pdata[i]))
      return group->resources->pdata[i];
  return NULL;
}

/* Taking a group offline and online also starts the resources that a person has stopped. */
static const char *
test_undisturbed (CsAdoption *self, const char *id)
{
  CsGroup *group = cs_model_get_group (self->model, id);
  gboolean is_online = group->state == CS_GROUP_ONLINE && !cs_group_is_maintained (group) && !cs_group_is_held (group);

  for (guint i = 0; i < group->resources->len; i++)
    is_online &= cs_probe_is_desired (group->resources->pdata[i]);
  if (!is_online)
    return cs_adoption_format (
      self,
      _ ("Group “%s” must be fully online, and neither on hold nor in maintenance mode, so that its data is known"),
      self->group);
  if (!g_str_equal (cs_group_get_shown_owner (group), cs_model_get_local_node_id (self->model)))
    return cs_adoption_format (self, _ ("Group “%s” has moved to another node. Repeat the command"), self->group);
  return NULL;
}

static CsErrand *
new_group_call (CsAdoption *self, const char *group, const char *method)
{
  return cs_errand_new (self, CS_OBJECT_GROUP, group, method, NULL);
}

static CsErrand *
new_offline_wait (CsAdoption *self, const char *group)
{
  CsErrand *errand = cs_errand_new_wait (self, CS_OBJECT_GROUP, group, cs_adoption_test_offline);

  errand->patience_s = OFFLINE_S;
  return errand;
}

static CsErrand *
new_stop (CsAdoption *self)
{
  CsErrand *errand = new_group_call (self, self->group, "Offline");

  errand->until_s = OFFLINE_S;
  return errand;
}

static void
queue_stop (CsAdoption *self)
{
  cs_adoption_queue (self, cs_errand_new_wait (self, CS_OBJECT_GROUP, self->group, test_undisturbed))->patience_s = 0;
  cs_adoption_queue (self, new_stop (self))->undo = new_group_call (self, self->group, "Online");
  cs_adoption_queue (self, new_offline_wait (self, self->group));
}

static GVariant *
build_volume (CsAdoption *self, const char *name, const char *first_pass)
{
  g_autoptr (GVariant) entry = g_variant_ref_sink (cs_adoption_build_volume (self, NULL, ""));
  g_autoptr (GVariant) common = g_variant_get_child_value (entry, 3);
  g_auto (GVariantDict) properties = G_VARIANT_DICT_INIT (self->volume.properties);

  g_variant_dict_insert (&properties, "FirstPass", "s", first_pass);
  return g_variant_new ("(sss@a{sv}@a{sv})", name, self->volume.type, "", common, g_variant_dict_end (&properties));
}

/* A running group cannot become a clone, so the first pass has a group of its own. */
static GVariant *
build_import_group (CsAdoption *self)
{
  return g_variant_new_parsed (
    "(%s, {'Description': <%s>, 'Clone': <true>, 'InstanceCount': <@u 2>, 'PrimaryCount': <@u 1>}, [%*])",
    cs_adoption_name_numbered (self, "import", 0), cs_adoption_get_mark (self),
    build_volume (self, cs_adoption_name_numbered (self, "import-volume", 0), "only"));
}

static void
queue_first_pass (CsAdoption *self)
{
  const char *group = cs_adoption_name_numbered (self, "import", 0);

  cs_adoption_queue_creation (self, group, build_import_group (self));
  cs_adoption_queue_new_volume (self);
  cs_adoption_queue_undo (self, new_group_call (self, group, "Offline"));
  cs_adoption_queue_first_pass (self, group);
  cs_adoption_queue (self, new_group_call (self, group, "Offline"));
  cs_adoption_queue (self, new_offline_wait (self, group));
  cs_adoption_queue (self, cs_errand_new_deletion (self, group, "destroy"));
}

/* The errands that undo the change run from the last to the first. */
static void
queue_new_volume (CsAdoption *self)
{
  CsErrand *change = cs_errand_new (self, CS_OBJECT_GROUP, self->group, "Replicate", g_variant_new ("(as)", NULL));
  CsErrand *reset =
    cs_errand_new (self, CS_OBJECT_RESOURCE, self->volume.resource, "SetProperties", g_variant_new ("(a{sv})", NULL));

  change->options = cs_adoption_hold (
    self, g_variant_new_parsed ("{%s: %v}", CS_VOLUME_PLACED, build_volume (self, self->volume.resource, "done")));
  reset->options = cs_adoption_hold (self, g_variant_new_parsed ("{'reset': <['FirstPass']>}"));
  queue_first_pass (self);
  queue_stop (self);
  cs_adoption_queue (self, change);
  cs_adoption_queue_undo (self, cs_errand_new (self, CS_OBJECT_CLUSTER, "", "Undo", NULL))->reverts = change;
  cs_adoption_queue_retreat (self, new_stop (self));
  cs_adoption_queue_import (self);
  cs_adoption_queue_arrival (self);
  cs_adoption_queue (self, reset);
}

static CsErrand *
new_control (CsAdoption *self, const char *verb)
{
  CsErrand *errand = cs_errand_new_control (self, 0, self->volume.type, verb, self->volume.properties);

  errand->kind = CS_OBJECT_RESOURCE;
  errand->name = self->volume.resource;
  return errand;
}

/* A server must not start on a directory whose files may have been moved aside. */
static const char *
test_never (CsAdoption *self, const char *id)
{
  return _ ("the volume still lists the directories. Fix the cause, and repeat the command");
}

static void
queue_addition (CsAdoption *self, CsResource *volume)
{
  g_auto (GStrv) listed = cs_volume_dup_directories (volume);
  g_auto (GVariantDict) properties = G_VARIANT_DICT_INIT (NULL);
  const char *name = cs_resource_get_trait (volume, CS_TRAIT_DIRECTORIES);

  g_variant_dict_insert (&properties, name, "^as", listed);
  CS_EACH_TEXT (directory, self, self->volume.properties, "Directories")
    if (!g_strv_contains ((const char *const *) listed, *directory))
      cs_adoption_append (self, &properties, name, "", *directory);
  cs_adoption_queue (self, new_control (self, "copy"));
  queue_stop (self);
  cs_adoption_queue (self, cs_errand_new (self, CS_OBJECT_RESOURCE, self->volume.resource, "SetPrivateProperties",
                                          g_variant_new ("(@a{sv})", g_variant_dict_end (&properties))));
  cs_adoption_queue (self, new_group_call (self, self->group, "Online"));
  cs_adoption_queue_barrier (self, test_never);
  cs_adoption_queue_serving (self);
  cs_adoption_queue (self, new_control (self, "check-copied"));
  cs_adoption_add_import_steps (self);
}

static gboolean
fail_if_deleted (CsAdoption *self)
{
  if (get_group (self) != NULL && (find_volume (get_group (self)) != NULL) == self->volume.exists)
    return cs_adoption_fail_if_unanswered (self);
  cs_request_return_new_error (self->request, CLUSTER_ERROR_CONFLICT, _ ("Group “%s” has changed. Repeat the command"),
                               self->group);
  return TRUE;
}

static void
judge_second_node (CsAdoption *self)
{
  g_autofree char *id = cs_model_find (self->model, CS_OBJECT_NODE, self->nodes[1].name);

  if (id != NULL && !cs_group_allows_owner (get_group (self), id))
    cs_adoption_refuse (
      self, "second-node",
      _ ("Node “%s” is not a possible owner of group “%s”. Allow it, or name another with --second-node"),
      self->nodes[1].name, self->group);
  for (guint i = 0; i < self->n_units; i++)
    if (!g_str_equal (cs_adoption_get_text (self->nodes[1].units[i]->output, "load-state"), "loaded"))
      cs_adoption_add_lack (
        self, 1, cs_adoption_format (self, _ ("%s is missing or masked"), cs_adoption_get_unit (self, i)), "");
}

static void
conclude (CsAdoption *self)
{
  if (fail_if_deleted (self))
    return;
  cs_adoption_judge_durability (self);
  cs_adoption_judge_volume (self);
  judge_second_node (self);
  if (self->rehearsal != NULL && self->rehearsal->error != NULL && self->refusals->len == 0)
    cs_adoption_refuse (self, "group", "%s", self->rehearsal->error->message);
  if (self->volume.exists)
    queue_addition (self, find_volume (get_group (self)));
  else
    queue_new_volume (self);
  if (!cs_adoption_end_with_plan (self))
    cs_adoption_run_script (self);
}

static void
survey (CsAdoption *self)
{
  if (fail_if_deleted (self) || !cs_adoption_place_volume (self, self->nodes[0].name))
    return;
  cs_adoption_ask_durability (self);
  if (!self->volume.exists)
    self->rehearsal = cs_errand_send (cs_errand_new_creation (self, build_import_group (self), TRUE));
  cs_adoption_then (self, 0, conclude);
}

/* Adds the directories that the reviews have found and that no one has accepted. */
static void
add_local_data (CsAdoption *self, CsResource *resource, GVariantDict *properties)
{
  CsNode *here = cs_model_get_node (self->model, cs_model_get_local_node_id (self->model));
  const CsReviewAnswer *answer = cs_reviews_get (self->host.engine, resource, here);
  CsReviewItem item;

  if (cs_local_data_is_unknown (self->host.engine, resource))
    cs_adoption_refuse (self, "data", _ ("The cluster has not yet looked for the data of “%s”. Try again in a minute"),
                        cs_resource_get_name (resource));
  for (gsize position = 0; cs_review_next (answer, &position, CLUSTER_REVIEW_FACT, &item);)
    if (g_str_has_prefix (item.name, CS_FACT_DATA) && !g_str_equal (item.text, CS_DATA_DOUBTFUL)
        && !cs_local_data_is_accepted (resource, item.name))
      cs_adoption_append (self, properties, "Directories", "", item.name + strlen (CS_FACT_DATA));
}

static void
read_units (CsAdoption *self, const CsGroup *group)
{
  self->units = cs_adoption_keep (self, g_new0 (GVariant *, group->resources->len + 1));
  for (guint i = 0; i < group->resources->len; i++)
    {
      const char *unit = cs_resource_get_trait_value (group->resources->pdata[i], CS_TRAIT_UNIT);

      if (unit != NULL)
        self->units[self->n_units++] = cs_adoption_hold (self, g_variant_new_parsed ("{'unit': <%s>}", unit));
    }
}

/* A dependency on a clone has another meaning. */
static void
choose_new_volume (CsAdoption *self, CsGroup *group, GVariantDict *properties)
{
  const char **owners = cs_adoption_keep (self, g_new0 (const char *, 2));
  const GPtrArray *dependents = cs_group_links_get_dependent_ids (self->model, group);

  if (cs_group_is_clone (group))
    cs_adoption_refuse (self, "group", _ ("Group “%s” is a clone, so each instance keeps its own data"), self->group);
  if (cs_group_links_get (self->model, group)->len > 0 || (dependents != NULL && dependents->len > 0))
    cs_adoption_refuse (self, "group",
                        _ ("Group “%s” has dependencies with other groups. Remove them now, and add them for its "
                           "primary afterward"),
                        self->group);
  g_variant_dict_insert (properties, "VolumeName", "s",
                         g_strdelimit (cs_adoption_keep (self, g_strdup (self->group)), " /", '_'));
  g_variant_dict_insert (properties, "Size", "s", cs_adoption_get_text (self->request->options, "size"));
  g_variant_lookup (self->request->options, "second-node", "&s", &owners[0]);
  cs_adoption_set_volume (self, cs_adoption_name_numbered (self, "volume", 0),
                          cs_adoption_hold (self, g_variant_dict_end (properties)), owners);
  self->volume.is_unfenced = TRUE;
  for (guint i = 0; i < group->resources->len; i++)
    self->volume.is_unfenced &= cs_safety_is_resource_safe (group->resources->pdata[i])
                                || cs_freeze_is_default_on_volume (group->resources->pdata[i]);
  /* The resources keep what the user has set, so the command has no option for this. */
  self->volume.needs_fencing = !self->volume.is_unfenced;
  if (self->volume.is_kept)
    cs_adoption_refuse (self, "group",
                        _ ("A kept volume has the name of group “%s”, and would hide its data. Rename the group, or "
                           "destroy that volume with: cluster volume delete %s"),
                        self->group, CS_WORD (cs_adoption_get_text (self->volume.properties, "VolumeName")));
}

static void
choose_own_volume (CsAdoption *self, CsResource *volume, GVariantDict *properties)
{
  const char **owners = cs_adoption_keep (self, g_new0 (const char *, self->n_nodes + 1));
  GHashTableIter iter;
  gpointer name, value;
  guint count = 0;

  if (g_variant_lookup (self->request->options, "size", "&s", NULL)
      || g_variant_lookup (self->request->options, "second-node", "&s", NULL))
    cs_adoption_refuse (self, "size", _ ("Group “%s” has a volume already. Leave out --size and --second-node"),
                        self->group);
  for (g_hash_table_iter_init (&iter, volume->private_properties); g_hash_table_iter_next (&iter, &name, &value);)
    if (!g_str_equal (name, "Directories"))
      g_variant_dict_insert_value (properties, name, value);
  g_variant_dict_insert (properties, "is-addition", "b", TRUE);
  for (guint i = 0; i < self->n_nodes; i++)
    {
      g_autofree char *id = cs_model_find (self->model, CS_OBJECT_NODE, self->nodes[i].name);
      CsGroup *instance = id != NULL ? cs_clone_get_instance (volume->group, id) : NULL;

      if (instance != NULL && *cs_group_get_owner (instance) != '\0')
        {
          owners[count] = self->nodes[i].name;
          self->nodes[count++] = self->nodes[i];
        }
    }
  self->n_nodes = MAX (count, 1);
  cs_adoption_set_volume (self, cs_adoption_format (self, "%s", cs_resource_get_name (volume)),
                          cs_adoption_hold (self, g_variant_dict_end (properties)), owners);
  self->volume.is_kept = FALSE;
  self->volume.exists = TRUE;
}

/* A clone is not kept with its local data, so a new volume takes all of that. */
static void
choose_volume (CsAdoption *self, CsGroup *group)
{
  g_auto (GVariantDict) properties = G_VARIANT_DICT_INIT (NULL);
  g_autoptr (GVariant) named = g_variant_get_child_value (self->request->parameters, 0);
  CsResource *volume = find_volume (group);

  g_variant_dict_insert_value (&properties, "Directories", named);
  for (guint i = 0; i < group->resources->len && (volume == NULL || g_variant_n_children (named) == 0); i++)
    add_local_data (self, group->resources->pdata[i], &properties);
  if (self->refusals->len == 0
      && g_variant_n_children (cs_adoption_hold (self, g_variant_dict_lookup_value (&properties, "Directories", NULL)))
           == 0)
    cs_adoption_refuse (self, "data", _ ("No local data of group “%s” is known. Name its directories"), self->group);
  else if (volume != NULL)
    choose_own_volume (self, volume, &properties);
  else
    choose_new_volume (self, group, &properties);
}

static void
read_group (CsAdoption *self)
{
  const char *fault;

  if (!cs_adoption_is_clean (self, read_group))
    return;
  if (get_group (self) == NULL && fail_if_deleted (self))
    return;
  self->findings =
    cs_adoption_hold (self, g_variant_new_parsed ("{'group': <%s>, 'node': <%s>}", self->group, self->nodes[0].name));
  fault = test_undisturbed (self, self->request->object_id);
  if (fault != NULL)
    cs_adoption_refuse (self, "group", "%s", fault);
  else
    choose_volume (self, get_group (self));
  if (self->refusals->len > 0 && cs_adoption_end_with_plan (self))
    return;
  read_units (self, get_group (self));
  cs_adoption_check_space (self);
  cs_adoption_then (self, 0, survey);
}

void
cs_adoption_replicate (const CsAdoptionHost *host, CsRequest *request)
{
  CsAdoption *self = cs_adoption_new (host, request);

  if (self == NULL)
    return;
  self->group = cs_adoption_format (self, "%s", cs_model_get_name (self->model, CS_OBJECT_GROUP, request->object_id));
  cs_adoption_then (self, 0, read_group);
}
