/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cs-drift.h"
#include "cs-engine-state.h"
#include "cs-local-data.h"
#include "cs-phrase.h"
#include "cs-probe-state.h"
#include "cs-reviews.h"

/* Whether a group would start without its data on another node, by the reviews of its inspected units. Source:
 * docs/drift.md. */

/* Whether the @answer of a standby shows no files in @directory. Without an answer, that is unknown. */
static gboolean
is_empty (GVariant *answer, const char *directory)
{
  CsReviewItem item;

  for (gsize position = 0; cs_review_next (answer, &position, CLUSTER_REVIEW_FACT, &item);)
    if ((g_str_has_prefix (item.name, CS_FACT_STANDBY_DATA) || g_str_has_prefix (item.name, CS_FACT_DATA))
        && g_str_has_prefix (CS_FORMAT ("%s/", directory), CS_FORMAT ("%s/", strchr (item.name, ':') + 1)))
      return FALSE;
  return answer != NULL;
}

gboolean
cs_local_data_is_accepted (CsResource *resource, const char *fact)
{
  return cs_drift_is_accepted (cs_properties_get (&resource->properties, CS_RESOURCE_ACCEPTED_DIFFERENCES), fact);
}

/* Whether a review could find data that keeps @group on its node. */
gboolean
cs_local_data_is_possible (CsGroup *group)
{
  for (guint i = 0; i < group->resources->len && cs_group_is_desired (group); i++)
    {
      CsResource *resource = group->resources->pdata[i];
      g_autofree const char **packages = cs_properties_get_strv (&resource->properties, CS_RESOURCE_PACKAGES);

      for (guint j = 0; packages[j] != NULL; j++)
        if (g_str_has_prefix (packages[j], "unit:") && !cs_local_data_is_accepted (resource, CS_FACT_ALL_DATA))
          return TRUE;
    }
  return FALSE;
}

/* Returns the owner, or else the last one, or NULL. */
CsNode *
cs_local_data_get_node (CsEngine *self, CsGroup *group)
{
  const char *id = cs_group_get_owner (group);

  return cs_model_get_node (self->model,
                            *id != '\0' ? id : cs_properties_get_string (&group->properties, CS_GROUP_LAST_OWNER));
}

/* Returns the data that @target lacks and the fix, or NULL. With @may_be_older, any files in its place will do. */
char *
cs_local_data_why_not (CsEngine *self, CsGroup *group, const CsNode *target, gboolean may_be_older)
{
  CsNode *node = cs_local_data_get_node (self, group);
  const CsReviewer *reviewer =
    node != NULL && node != target ? g_hash_table_lookup (self->reviews->nodes, node->id) : NULL;
  CsReviewItem item;

  for (guint i = 0; reviewer != NULL && i < group->resources->len; i++)
    {
      CsResource *resource = group->resources->pdata[i];
      GVariant *answer = g_hash_table_lookup (reviewer->answers, resource->id);

      for (gsize position = 0; cs_review_next (answer, &position, CLUSTER_REVIEW_FACT, &item);)
        if (g_str_has_prefix (item.name, CS_FACT_DATA) && !g_str_equal (item.text, CS_DATA_DOUBTFUL)
            && cs_probe_is_desired (resource) && !cs_local_data_is_accepted (resource, item.name)
            && ((g_str_equal (item.text, CS_DATA_WRITTEN) && !may_be_older)
                || is_empty (cs_reviews_get (self, resource, target), item.name + strlen (CS_FACT_DATA))))
          return g_strdup_printf (
            _("the data in %s would stay on node “%s”; put it on a shared disk or, if each node may "
                                    "keep its own, run: cluster resource accept %s %s"),
               item.name + strlen (CS_FACT_DATA), cs_node_get_name (node), CS_WORD (cs_resource_get_name (resource)),
               CS_WORD (item.name));
    }
  return NULL;
}
