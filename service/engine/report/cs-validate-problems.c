/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-engine-state.h"
#include "cs-findings.h"
#include "cs-problem-watch.h"
#include "cs-validate.h"

/* Reports the current problems as findings, whether or not they are acknowledged. */

#define KIND(name) (G_GUINT64_CONSTANT (1) << CS_PROBLEM_##name)
/* These make `cluster validate` fail. The others do so only with --strict. */
#define ERRORS                                                                                                         \
  (KIND (DISK_FULL) | KIND (FENCE_DEVICE_FAILED) | KIND (IDENTITY_SHARED) | KIND (NO_PRIMARY) | KIND (RESOURCE_FAILED))

/* A problem belongs to the first check that has its kind. */
/* clang-format off */
static const struct
{
  guint64 kinds;
  guint min_nodes;
  const char *passed;
} checks[] = {
  { KIND (NO_QUORUM) | KIND (QUORUM_AT_RISK) | KIND (WITNESS_FAILED), 2, N_("The cluster keeps quorum if a node fails") },
  { KIND (NO_FENCING) | KIND (FENCING_FAILED) | KIND (FENCE_DEVICE_FAILED) | KIND (FENCING_NEEDS_POWER), 2, N_("Every node can be fenced") },
  { KIND (NETWORK_FAILED) | KIND (INTERFACE_FAILED), 2, N_("No network interface is down") },
  { KIND (NODE_PAUSED), 1, N_("No node is paused") },
  { G_MAXUINT64, 2, N_("No other problem prevents a failover") },
};
/* clang-format on */

static void
report (const CsProblem *problem, GVariantBuilder *findings)
{
  g_autofree char *text = cs_problem_to_text (problem), *advice = NULL;
  const char *description = "", *command = NULL;

  if (problem->remedies->len > 0)
    {
      g_variant_lookup (problem->remedies->pdata[0], "description", "&s", &description);
      g_variant_lookup (problem->remedies->pdata[0], "command", "&s", &command);
    }
  advice = g_strjoin (": ", description, command, NULL);
  /* Clients end the finding with a period, so whole sentences go into the advice. */
  if (g_str_has_suffix (problem->details, "."))
    {
      g_autofree char *remedy = advice;

      advice = g_strjoin (" ", problem->details, command != NULL ? remedy : NULL, NULL);
      text[strlen (problem->summary)] = '\0';
    }
  cs_validate_find (findings, problem->path, ERRORS >> problem->kind & 1 ? "error" : "warning", advice, "%s", text);
}

static gboolean
concerns (const CsProblem *problem, const char *object)
{
  return object == NULL || g_str_equal (problem->path, object)
         || g_ptr_array_find_with_equal_func (problem->related, object, g_str_equal, NULL);
}

void
cs_validate_problems (CsEngine *self, guint n_nodes, const char *only_object, GVariantBuilder *findings)
{
  g_autoptr (GPtrArray) groups = cs_validate_list (self, CS_OBJECT_GROUP, only_object);
  g_autoptr (GPtrArray) resources = cs_validate_list (self, CS_OBJECT_RESOURCE, only_object);
  g_autoptr (CsProblemSet) set = NULL;
  guint64 reported = 0;

  if (only_object != NULL && resources->len == 1 && ((CsResource *) resources->pdata[0])->group != NULL)
    g_ptr_array_add (groups, ((CsResource *) resources->pdata[0])->group);
  set = cs_problem_watch_find (self, groups);
  for (guint i = 0; i < G_N_ELEMENTS (checks); i++)
    {
      cs_validate_begin (findings, n_nodes >= checks[i].min_nodes ? _ (checks[i].passed) : NULL);
      for (guint j = 0; j < set->problems->len; j++)
        {
          const CsProblem *problem = set->problems->pdata[j];

          if (((checks[i].kinds & ~reported) >> problem->kind & 1) && concerns (problem, only_object))
            report (problem, findings);
        }
      reported |= checks[i].kinds;
    }
}
