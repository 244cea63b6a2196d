/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-definitions.h"
#include "cs-engine-state.h"
#include "cs-find.h"
#include "cs-phrase.h"

/* Turns the troubles that modules have saved with a definition into problems. */

/* Any node can discard the claim of a node that is down or was evicted. Only the node itself can read its definition.
 */
static void
offer (CsProblem *problem, const char *verb, gboolean is_up)
{
  gboolean is_saved = g_str_equal (verb, "use-saved");
  g_autofree char *command = NULL;
  GVariant *remedy;

  if (!is_saved && (!is_up || !g_str_equal (verb, "use-local")))
    return;
  command = g_strconcat ("cluster resource control ", CS_WORD (problem->name), " ", verb,
                         " node=", CS_WORD (problem->node), is_up ? " --node=" : NULL, CS_WORD (problem->node), NULL);
  remedy = g_variant_new_parsed (
    "{'action': <'control'>, 'object': <%o>, 'node': <%s>, 'description': <%s>, 'command': <%s>, 'control': <%s>}",
    problem->path, problem->node,
    is_saved ? _ ("Use the definition that the cluster has saved")
             : CS_FORMAT (_ ("Or use the definition on node “%s”"), problem->node),
    command, verb);
  g_ptr_array_add (problem->remedies, g_variant_ref_sink (remedy));
}

static void
add_trouble (CsProblemSet *set, CsResource *resource, GVariant *trouble)
{
  g_autofree char *name = NULL, *message = NULL, *id = NULL, *general_id = NULL;
  g_auto (GStrv) verbs = NULL;
  CsProblem *problem;
  gboolean blocks;
  CsNode *node;

  g_variant_get (trouble, "{s(sb^as)}", &name, &message, &blocks, &verbs);
  id = cs_model_find (set->engine->model, CS_OBJECT_NODE, name);
  node = id != NULL ? cs_model_get_node (set->engine->model, id) : NULL;
  if (!blocks && (node == NULL || !node->is_up))
    return;
  problem = cs_problem_new (blocks ? CS_PROBLEM_DEFINITION_CONFLICT : CS_PROBLEM_DEFINITION_UNSYNCED, resource->path,
                            cs_resource_get_name (resource), NULL);
  general_id = problem->id;
  problem->id = g_strconcat (general_id, ":", name, NULL);
  g_free (problem->node);
  problem->node = g_strdup (name);
  cs_problem_set_take (set, problem);
  g_ptr_array_add (problem->related, g_strdup (resource->group->path));
  cs_problem_describe (problem, message,
                       blocks ? _ ("Resource “%s” cannot start until its conflict on node “%s” is resolved")
                              : _ ("The definition of “%s” is out of sync on node “%s”"),
                       problem->name, name);
  for (guint i = 0; verbs[i] != NULL; i++)
    offer (problem, verbs[i], node != NULL && node->is_up);
  if (verbs[0] == NULL)
    cs_problem_offer (problem, CS_REMEDY_LOG);
}

void
cs_find_definition_problems (CsProblemSet *set, const GPtrArray *groups)
{
  for (guint i = 0; i < groups->len; i++)
    for (guint j = 0; j < ((CsGroup *) groups->pdata[i])->resources->len; j++)
      {
        CsResource *resource = ((CsGroup *) groups->pdata[i])->resources->pdata[j];
        g_autoptr (GVariant) troubles = cs_definitions_dup_troubles (set->engine, resource);

        for (gsize k = 0; troubles != NULL && k < g_variant_n_children (troubles); k++)
          {
            g_autoptr (GVariant) trouble = g_variant_get_child_value (troubles, k);

            add_trouble (set, resource, trouble);
          }
      }
}
