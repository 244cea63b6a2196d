/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-attributes.h"
#include "cs-checkpoint.h"
#include "cs-clone.h"
#include "cs-engine-state.h"
#include "cs-group-links.h"
#include "cs-ledger.h"
#include "cs-migration-record.h"
#include "cs-problem-scope.h"
#include "cs-proof.h"
#include "cs-run.h"
#include "cs-runtime.h"

/* A group leaves the scope when the rules find it steady, unlinked and without a problem. It returns when the engine
 * reconciles it, or when something changes that can concern every group. No result of a rule is kept. */

/* The engine reconciles the groups that a key in these folders concerns, if there are any. */
static const char *const narrow_folders[] = {
  "/groups/",
  "/resources/",
  "/durations/",
  "/problems/raised/",
  CS_ACKNOWLEDGEMENTS_FOLDER,
  CS_ATTRIBUTES_FOLDER,
  CS_LAST_RAN_FOLDER,
  CS_CHECKPOINT_VERSIONS,
  CS_CHECKS_PASSED_FOLDER,
  CS_OPEN_PROBLEMS_FOLDER,
  (CS_INCIDENTS_FOLDER),
};

static int
compare_ids (gconstpointer first, gconstpointer second)
{
  return strcmp ((*(CsGroup *const *) first)->id, (*(CsGroup *const *) second)->id);
}

/* A group in any other state can become a problem merely by lasting. */
static gboolean
is_steady (CsGroup *group)
{
  return (group->state == CS_GROUP_ONLINE || group->state == CS_GROUP_OFFLINE) && !cs_migration_is_active (group);
}

/* The failover of such a group also depends on other groups, or on the instances and scores of every node. */
static gboolean
is_linked (CsModel *model, CsGroup *group)
{
  return cs_group_is_clone (group) || cs_group_links_has_any (model, group);
}

/* Returns NULL if @problem is about neither a group nor a resource. */
static CsGroup *
find_group (CsModel *model, const CsProblem *problem)
{
  g_autofree char *id = NULL;
  CsResource *resource;
  CsObjectKind kind;

  if (!cs_path_parse (problem->path, &kind, &id))
    return NULL;
  if (kind == CS_OBJECT_GROUP)
    return cs_model_get_group (model, id);
  resource = kind == CS_OBJECT_RESOURCE ? cs_model_get_resource (model, id) : NULL;
  return resource != NULL ? resource->group : NULL;
}

void
cs_problem_scope_init (CsProblemScope *self)
{
  self->ids = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  self->has_all = TRUE;
}

void
cs_problem_scope_clear (CsProblemScope *self)
{
  g_hash_table_unref (self->ids);
}

/* @group is nullable. A part stands for its clone. */
void
cs_problem_scope_add (CsProblemScope *self, const CsGroup *group)
{
  if (group != NULL && group->clone != NULL)
    group = group->clone;
  if (group != NULL && !self->has_all && !g_hash_table_contains (self->ids, group->id))
    g_hash_table_add (self->ids, g_strdup (group->id));
}

/* @key has changed in the database. */
void
cs_problem_scope_add_key (CsProblemScope *self, const char *key)
{
  for (guint i = 0; i < G_N_ELEMENTS (narrow_folders); i++)
    if (g_str_has_prefix (key, narrow_folders[i]))
      return;
  self->has_all = TRUE;
}

/* Empties the scope. Returns its groups in the order of their ids. */
GPtrArray *
cs_problem_scope_take (CsProblemScope *self, CsEngine *engine)
{
  const GPtrArray *dirty = engine->runs->dirty;
  GPtrArray *groups;
  GHashTableIter iter;
  gpointer id;

  /* With enforced anti-affinity or with demands, the place of any group can decide whether another can fail over. */
  self->has_all |= cs_group_links_is_any_enforcing (engine->model) || cs_ledger_get (engine->model) != NULL;
  groups = self->has_all ? cs_model_list (engine->model, CS_OBJECT_GROUP) : g_ptr_array_new ();
  for (guint i = 0; i < dirty->len; i++) /* a method can ask in the middle of a turn */
    cs_problem_scope_add (self, cs_model_get_group (engine->model, dirty->pdata[i]));
  g_hash_table_iter_init (&iter, self->ids);
  while (!self->has_all && g_hash_table_iter_next (&iter, &id, NULL))
    if (cs_model_get_group (engine->model, id) != NULL)
      g_ptr_array_add (groups, cs_model_get_group (engine->model, id));
  if (!self->has_all)
    g_ptr_array_sort (groups, compare_ids);
  g_hash_table_remove_all (self->ids);
  self->has_all = FALSE;
  return groups;
}

/* Adds the groups that the next run of the rules must examine even if they do not change. */
void
cs_problem_scope_keep (CsProblemScope *self, const GPtrArray *examined, const CsProblemSet *found)
{
  for (guint i = 0; i < examined->len; i++)
    if (!is_steady (examined->pdata[i]) || is_linked (found->engine->model, examined->pdata[i]))
      cs_problem_scope_add (self, examined->pdata[i]);
  for (guint i = 0; i < found->problems->len; i++)
    cs_problem_scope_add (self, find_group (found->engine->model, found->problems->pdata[i]));
}
