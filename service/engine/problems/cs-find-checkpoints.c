/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cs-checkpoint.h"
#include "cs-engine-state.h"
#include "cs-find.h"
#include "cs-phrase.h"
#include "cs-sequence.h"

/* Turns what the nodes have recorded about their checkpoints into problems. */

typedef struct
{
  CsProblemSet *set;
  CsResource *resource;
  const char *path;
} Subject;

static CsProblem *
add (const Subject *subject, CsProblemKind kind, CsNode *node)
{
  CsProblem *problem = cs_problem_new (kind, subject->resource->path, cs_resource_get_name (subject->resource), node);
  g_autofree char *id = problem->id;

  problem->id = g_strconcat (id, ":", subject->path, NULL);
  cs_problem_set_take (subject->set, problem);
  return problem;
}

static void
offer (CsProblem *problem, const char *path, const char *version, const char *description)
{
  g_autofree char *command =
    g_strdup_printf ("cluster resource resolve-checkpoint %s %s %s --node=%s", CS_WORD (problem->name), CS_WORD (path),
                     version, CS_WORD (problem->node));
  GVariant *remedy = g_variant_new_parsed (
    "{'action': <'resolve-checkpoint'>, 'object': <%o>, 'node': <%s>, 'description': <%s>, 'command': <%s>,"
    " 'path': <%s>, 'version': <%s>}",
    problem->path, problem->node, description, command, path, version);

  g_ptr_array_add (problem->remedies, g_variant_ref_sink (remedy));
}

static GVariant *
get_record (const Subject *subject, const char *node_id)
{
  g_autofree char *folder = cs_checkpoint_build_folder (CS_CHECKPOINT_VERSIONS, subject->resource->id, subject->path);
  GVariant *record =
    cs_tree_lookup (cs_model_get_tree (subject->set->engine->model), CS_FORMAT ("%s/nodes/%s", folder, node_id), NULL);

  return record != NULL && g_variant_is_of_type (record, G_VARIANT_TYPE_VARDICT) ? record : NULL;
}

static gint64
get_time (const Subject *subject, const CsNode *node, const char *key)
{
  GVariant *record = get_record (subject, node->id);
  gint64 time_us = 0;

  if (record != NULL)
    g_variant_lookup (record, key, "x", &time_us);
  return time_us;
}

/* Whether the kept changes of @node were made after all that have been saved. */
static gboolean
is_copy_newest (const Subject *subject, const CsNode *node)
{
  g_autoptr (GPtrArray) nodes = cs_model_list (subject->set->engine->model, CS_OBJECT_NODE);
  gint64 saved_us = 0;

  for (guint i = 0; i < nodes->len; i++)
    saved_us = MAX (saved_us, get_time (subject, nodes->pdata[i], "edited"));
  return saved_us != 0 && get_time (subject, node, "copy-edited") > saved_us;
}

/* Changes that fail the test cannot be saved, so they are not offered. */
static void
offer_for_unsaved (const Subject *subject, CsProblem *problem, const CsNode *node)
{
  GVariant *record = get_record (subject, node->id);
  gboolean is_rejected = FALSE;

  if (record != NULL)
    g_variant_lookup (record, "is-rejected", "b", &is_rejected);
  if (is_rejected)
    offer (problem, subject->path, "cluster",
           _ ("Unless you correct the changes, go back to the cluster's version, and keep a copy"));
  else
    {
      offer (problem, subject->path, "local", _ ("Use the changes on all nodes"));
      offer (problem, subject->path, "cluster", _ ("Or go back to the cluster's version, and keep a copy"));
    }
  cs_problem_offer (problem, CS_REMEDY_DIFF);
}

static void
check_copies (const Subject *subject, CsNode *node, GVariantIter *copies)
{
  g_autoptr (GString) details = g_string_new (NULL);
  const char *copy, *cause;
  CsProblem *problem;

  while (g_variant_iter_next (copies, "(&s&s)", &copy, &cause))
    {
      g_string_append (details, details->len > 0 ? ". " : "");
      g_string_append_printf (details, _ ("%s. The replaced files are kept in %s"), cause, copy);
    }
  if (details->len == 0)
    return;
  problem = add (subject, CS_PROBLEM_CHECKPOINT_REPLACED, node);
  cs_problem_describe (problem, details->str, _ ("Checkpoint %s of “%s” has replaced changes on node “%s”"),
                       subject->path, problem->name, problem->node);
  if (is_copy_newest (subject, node))
    {
      offer (problem, subject->path, "local", _ ("Use the kept changes, which are newer, on all nodes"));
      offer (problem, subject->path, "cluster", _ ("Or accept the cluster's version"));
    }
  else
    {
      offer (problem, subject->path, "cluster", _ ("Accept the cluster's version"));
      offer (problem, subject->path, "local", _ ("Or use the kept changes on all nodes"));
    }
  cs_problem_offer (problem, CS_REMEDY_DIFF);
}

/* An update changes the files of one node after the other. */
static gboolean
is_updating (CsProblemSet *set)
{
  g_autoptr (CsSequence) sequence = cs_sequence_read_active (cs_model_get_tree (set->engine->model));

  return sequence != NULL && sequence->kind == CS_SEQUENCE_UPDATE;
}

static gboolean
check_node_cb (const char *key, GVariant *value, guint64 revision, gpointer user_data)
{
  const Subject *subject = user_data;
  CsNode *node = cs_model_get_node (subject->set->engine->model, strrchr (key, '/') + 1);
  g_autofree char *failed = NULL, *unsaved = NULL;
  g_autoptr (GVariantIter) copies = NULL;
  CsProblem *problem;

  if (node == NULL || !node->is_up || !cs_group_allows_owner (subject->resource->group, node->id)
      || !g_variant_is_of_type (value, G_VARIANT_TYPE (CS_CHECKPOINT_TROUBLES_TYPE)))
    return TRUE;
  g_variant_get (value, CS_CHECKPOINT_TROUBLES_TYPE, &failed, &unsaved, &copies);
  if (*failed != '\0')
    {
      problem = add (subject, CS_PROBLEM_CHECKPOINT_FAILED, node);
      cs_problem_describe (problem, failed, _ ("Checkpoint %s of “%s” cannot be saved or restored on node “%s”"),
                           subject->path, problem->name, problem->node);
      cs_problem_offer (problem, CS_REMEDY_EXPLAIN_RESOURCE);
    }
  else if (*unsaved != '\0' && !is_updating (subject->set))
    {
      problem = add (subject, CS_PROBLEM_CHECKPOINT_UNSAVED, node);
      cs_problem_describe (problem, unsaved,
                           _ ("Checkpoint %s of “%s” has changes on node “%s” that the other nodes lack"),
                           subject->path, problem->name, problem->node);
      offer_for_unsaved (subject, problem, node);
    }
  check_copies (subject, node, copies);
  return TRUE;
}

void
cs_find_checkpoint_problems (CsProblemSet *set, const GPtrArray *groups)
{
  for (guint i = 0; i < groups->len; i++)
    {
      const CsGroup *group = groups->pdata[i];

      for (guint j = 0; j < group->resources->len; j++)
        {
          CsResource *resource = group->resources->pdata[j];
          GVariant *paths = cs_properties_get (&resource->properties, CS_RESOURCE_CHECKPOINTS);

          for (gsize k = 0; k < g_variant_n_children (paths); k++)
            {
              g_autoptr (GVariant) path = g_variant_get_child_value (paths, k);
              Subject subject = { set, resource, g_variant_get_string (path, NULL) };
              g_autofree char *folder = cs_checkpoint_build_folder (CS_CHECKPOINT_TROUBLES, resource->id, subject.path);

              cs_tree_visit (cs_model_get_tree (set->engine->model), folder, check_node_cb, &subject);
            }
        }
    }
}
