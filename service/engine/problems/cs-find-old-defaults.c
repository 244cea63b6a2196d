/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-remedy.h"
#include "cs-engine-state.h"
#include "cs-find.h"
#include "cs-level.h"
#include "cs-migrate.h"
#include "cs-object-keys.h"
#include "cs-phrase.h"
#include "cs-safety.h"
#include "cs-traits.h"

/* Objects that still have the default of an earlier release; see CsChangedDefault. Setting any value ends that. */

static gboolean
is_inherited (CsProblemSet *set, CsObjectKind kind, const char *id, const char *property)
{
  g_autofree char *key = cs_engine_key (kind, id, property);

  return cs_migrate_is_inherited (cs_model_get_tree (set->engine->model), key);
}

/* @command lacks only the setting. */
static void
offer (CsProblem *problem, const char *path, const char *description, const char *command, const char *setting)
{
  g_autofree char *whole = g_strjoin (" ", command, setting, NULL);
  GVariant *remedy = cluster_remedy_to_variant (&(ClusterRemedy){
    "properties", path, .description = description, .command = whole, .settings = (const char *[]){ setting, NULL } });

  g_ptr_array_add (problem->remedies, g_variant_ref_sink (remedy));
}

static void
check_cluster (CsProblemSet *set)
{
  gboolean terminates = is_inherited (set, CS_OBJECT_CLUSTER, "", "OnLeaseLost");
  gboolean blocks = is_inherited (set, CS_OBJECT_CLUSTER, "", "OnStopFailure");
  g_autoptr (GString) details = g_string_new (NULL);
  CsProblem *problem;

  if (!terminates && !blocks)
    return;
  problem = cs_problem_set_add_for_cluster (set, CS_PROBLEM_OLD_DEFAULT);
  if (terminates)
    {
      g_string_append (details, _ ("Without quorum, as while a switch reboots, every node terminates all its groups. "
                                   "To keep that, set OnLeaseLost=terminate."));
      offer (problem, problem->path, _ ("Stop only what must stop"), "cluster cluster set", "OnLeaseLost=auto");
    }
  if (blocks)
    {
      g_string_append_printf (details, "%s%s", terminates ? " " : "",
                              _ ("A group that cannot be stopped stays out of service. To keep that, set "
                                 "OnStopFailure=block."));
      offer (problem, problem->path, _ ("Fence a node that cannot stop a group"), "cluster cluster set",
             "OnStopFailure=fence");
    }
  cs_problem_describe (problem, details->str, _ ("The cluster has old defaults that can cause an outage"));
}

static gboolean
lacks_only_setting (CsProblemSet *set, const CsResource *resource)
{
  return cs_resource_has_trait (resource, CS_TRAIT_SAFE_WITHOUT_FENCING)
         && is_inherited (set, CS_OBJECT_RESOURCE, resource->id, "SafeWithoutFencing");
}

/* The setting changes nothing while another resource of the group needs fencing. */
static void
check_group (CsProblemSet *set, CsGroup *group)
{
  CsProblem *problem = NULL;

  for (guint i = 0; i < group->resources->len; i++)
    if (!cs_safety_is_resource_safe (group->resources->pdata[i])
        && !lacks_only_setting (set, group->resources->pdata[i]))
      return;
  for (guint i = 0; i < group->resources->len; i++)
    {
      CsResource *resource = group->resources->pdata[i];

      if (cs_safety_is_resource_safe (resource))
        continue;
      if (problem == NULL)
        problem = cs_problem_set_add (set, CS_PROBLEM_OLD_DEFAULT, group->path, cs_group_get_name (group), NULL);
      g_ptr_array_add (problem->related, g_strdup (resource->path));
      offer (problem, resource->path, _ ("Let it fail over without fencing"),
             CS_FORMAT ("cluster resource set %s", CS_WORD (cs_resource_get_name (resource))),
             "SafeWithoutFencing=auto");
    }
  if (problem != NULL)
    cs_problem_describe (
      problem, _ ("A copy on an isolated node would be harmless. To keep waiting, set SafeWithoutFencing=no."),
      _ ("Group “%s” has an old default, so its failover waits for fencing"), problem->name);
}

/* The remedies work only after an upgrade has ended. */
void
cs_find_old_defaults (CsProblemSet *set, const GPtrArray *groups)
{
  CsModel *model = set->engine->model;
  g_autoptr (GPtrArray) nodes = cs_model_list (model, CS_OBJECT_NODE);

  if (nodes->len < 2 || !cs_level_is_reached (model, CS_LEVEL_7))
    return;
  check_cluster (set);
  if (g_str_equal (cs_properties_get_string (cs_model_get_cluster (model), CS_CLUSTER_ON_LEASE_LOST), "keep"))
    return;
  for (guint i = 0; i < groups->len; i++)
    check_group (set, groups->pdata[i]);
}
