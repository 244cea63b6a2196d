/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-anti-affinity.h"
#include "cs-engine-state.h"
#include "cs-placement-tags.h"

/* A placement's index of the AntiAffinity tags, so that a question about one group does not scan all others. */

/* One word of AntiAffinity. */
typedef struct
{
  GPtrArray *groups;
  int counts[]; /* of those groups on each node */
} Tag;

static void
tag_free (gpointer tag)
{
  g_ptr_array_unref (((Tag *) tag)->groups);
  g_free (tag);
}

static void
index_tags (CsPlacement *self)
{
  g_autoptr (GPtrArray) groups = cs_anti_affinity_list_tagged (self->engine->model);

  self->words = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, tag_free);
  self->tagged = g_hash_table_new_full (NULL, NULL, NULL, (GDestroyNotify) g_slist_free);
  for (guint i = 0; i < groups->len; i++)
    {
      g_autofree const char **words = cs_anti_affinity_get_tags (groups->pdata[i]);
      int at = cs_placement_index_of (self, cs_placement_get_place (self, groups->pdata[i]));
      GSList *tags = NULL;

      for (guint j = 0; words[j] != NULL; j++)
        {
          Tag *tag = g_hash_table_lookup (self->words, words[j]);

          if (tag == NULL)
            {
              tag = g_malloc0 (sizeof (Tag) + self->nodes->len * sizeof (int));
              tag->groups = g_ptr_array_new ();
              g_hash_table_insert (self->words, g_strdup (words[j]), tag);
            }
          g_ptr_array_add (tag->groups, groups->pdata[i]);
          if (at >= 0)
            tag->counts[at]++;
          tags = g_slist_append (tags, tag);
        }
      g_hash_table_insert (self->tagged, groups->pdata[i], tags);
    }
}

/* Returns: (transfer none) (element-type Tag): the tags that apply to @group */
static const GSList *
get_tags (CsPlacement *self, CsGroup *group)
{
  if (self->tagged == NULL && cs_anti_affinity_is_tagged (group))
    index_tags (self);
  return self->tagged != NULL ? g_hash_table_lookup (self->tagged, group) : NULL;
}

/* Returns: (transfer container): the groups that have a tag of @group, once for each such tag */
GPtrArray *
cs_placement_list_peers (CsPlacement *self, CsGroup *group)
{
  GPtrArray *peers = g_ptr_array_new ();

  for (const GSList *link = get_tags (self, group); link != NULL; link = link->next)
    g_ptr_array_extend (peers, ((Tag *) link->data)->groups, NULL, NULL);
  return peers;
}

static void
count_words (CsPlacement *self, CsGroup *group, const char *node, int by)
{
  int at = cs_placement_index_of (self, node);

  for (const GSList *link = get_tags (self, group); link != NULL && at >= 0; link = link->next)
    ((Tag *) link->data)->counts[at] += by;
}

/* Call this before @group is assigned to @node. */
void
cs_placement_move_tags (CsPlacement *self, CsGroup *group, CsNode *node)
{
  if (self->tagged == NULL)
    return;
  count_words (self, group, cs_placement_get_place (self, group), -1);
  count_words (self, group, node->id, 1);
}

/* Whether another group there shares a word of AntiAffinity. */
gboolean
cs_placement_is_crossed (CsPlacement *self, CsGroup *group, CsNode *node)
{
  guint at;

  for (const GSList *link = get_tags (self, group); link != NULL && g_ptr_array_find (self->nodes, node, &at);
       link = link->next)
    {
      int others = ((Tag *) link->data)->counts[at];

      if (others > 1 || (others == 1 && !g_str_equal (cs_placement_get_place (self, group), node->id)))
        return TRUE;
    }
  return FALSE;
}
