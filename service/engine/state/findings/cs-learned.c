/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-clone.h"
#include "cs-drift.h"
#include "cs-engine-state.h"
#include "cs-learned.h"
#include "cs-level.h"
#include "cs-record.h"
#include "cs-reviews.h"
#include "cs-runtime.h"
#include "cs-traits.h"

/* The paths that the reviews of a running unit have learned, for the reviews of all nodes. They are an a{ss} of paths
 * and the module's kinds, oldest first. Source: plugins/generic-service/observer/README.md. */

#define PATHS_MAX 500
/* Names the unit that the paths belong to. */
#define UNIT_ENTRY "unit"

static const char *
get_unit (CsResource *resource)
{
  const char *unit = cs_resource_get_trait_value (resource, CS_TRAIT_UNIT);

  return unit != NULL ? unit : "";
}

static char *
build_key (CsResource *resource)
{
  return g_strconcat (CS_LEARNED_FOLDER, cs_resource_get_definition (resource)->id, NULL);
}

/* Returns: (transfer none) (nullable) */
GVariant *
cs_learned_get (CsEngine *self, CsResource *resource)
{
  g_autofree char *key = build_key (resource);
  GVariant *paths = cs_tree_lookup (cs_model_get_tree (self->model), key, NULL);
  const char *unit;

  if (paths == NULL || !g_variant_is_of_type (paths, G_VARIANT_TYPE ("a{ss}"))
      || !g_variant_lookup (paths, UNIT_ENTRY, "&s", &unit) || !g_str_equal (unit, get_unit (resource)))
    return NULL;
  return paths;
}

static GVariant *
list_news (const CsReviewAnswer *answer)
{
  GVariantBuilder news = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("a{ss}"));
  CsReviewItem item;
  guint count = 0;

  for (gsize position = 0; count < PATHS_MAX && cs_review_next (answer, &position, CLUSTER_REVIEW_FILE, &item);)
    if (g_str_has_prefix (item.name, CS_NOTE_LEARNED "/"))
      {
        g_variant_builder_add (&news, "{ss}", item.name + strlen (CS_NOTE_LEARNED), item.text);
        count++;
      }
  return g_variant_ref_sink (g_variant_builder_end (&news));
}

/* Adds the entries of @paths (nullable) to @entries, except those of which @newer (nullable) has another version. */
static void
add_entries (GPtrArray *entries, GVariant *paths, GVariant *newer)
{
  for (gsize i = 0; paths != NULL && i < g_variant_n_children (paths); i++)
    {
      const char *path;

      g_variant_get_child (paths, i, "{&s&s}", &path, NULL);
      if (*path == '/' && (newer == NULL || !g_variant_lookup (newer, path, "&s", NULL)))
        g_ptr_array_add (entries, g_variant_get_child_value (paths, i));
    }
}

/* @answer is this node's review of the running @resource. If the commit fails, the next review repeats it. */
void
cs_learned_store (CsEngine *self, CsResource *resource, const CsReviewAnswer *answer)
{
  g_autoptr (GVariant) news = list_news (answer);
  g_autoptr (GPtrArray) entries = NULL;
  g_autofree char *key = NULL;

  if (g_variant_n_children (news) == 0 || !cs_level_is_reached (self->model, CS_LEVEL_7))
    return;
  entries = g_ptr_array_new_with_free_func ((GDestroyNotify) g_variant_unref);
  add_entries (entries, cs_learned_get (self, resource), news);
  add_entries (entries, news, NULL);
  if (entries->len > PATHS_MAX)
    g_ptr_array_remove_range (entries, 0, entries->len - PATHS_MAX);
  g_ptr_array_insert (entries, 0, g_variant_ref_sink (g_variant_new ("{ss}", UNIT_ENTRY, get_unit (resource))));
  key = build_key (resource);
  cs_transaction_set (cs_engine_get_record (self), key,
                      g_variant_new_array (NULL, (GVariant *const *) entries->pdata, entries->len));
}
