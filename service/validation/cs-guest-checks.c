/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-findings.h"
#include "cs-guest-checks.h"
#include "cs-reviews.h"
#include "cs-saved-state.h"
#include "cs-validate.h"

/* The findings of Validate that need the saved state of guests, which the engine does not read. */

/* Returns: the keys of the disks that the last reviews have found -> an array of the guests that write to each */
GHashTable *
cs_guest_checks_map_disks (CsEngine *engine)
{
  g_autoptr (GPtrArray) resources = cs_model_list (cs_engine_get_model (engine), CS_OBJECT_RESOURCE);
  g_autoptr (GPtrArray) nodes = cs_model_list (cs_engine_get_model (engine), CS_OBJECT_NODE);
  GHashTable *writers = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) g_ptr_array_unref);
  CsReviewItem item;

  for (guint i = 0; i < resources->len; i++)
    for (guint j = 0; j < nodes->len; j++)
      for (gsize at = 0; cs_review_next (cs_reviews_get (engine, resources->pdata[i], nodes->pdata[j]), &at,
                                         CLUSTER_REVIEW_DISK, &item);)
        {
          if (!g_hash_table_contains (writers, item.name))
            g_hash_table_insert (writers, g_strdup (item.name), g_ptr_array_new ());
          g_ptr_array_add (g_hash_table_lookup (writers, item.name), resources->pdata[i]);
        }
  return writers;
}

/* Adds a message to @messages if a guest other than @guest writes to the disk @name, which has @key. */
void
cs_guest_checks_compare_disk (GHashTable *writers,
                              const char *guest,
                              const char *key,
                              const char *name,
                              GPtrArray *messages)
{
  const GPtrArray *others = g_hash_table_lookup (writers, key);

  for (guint i = 0; others != NULL && i < others->len; i++)
    {
      const char *other = cs_resource_get_name (others->pdata[i]);
      g_autofree char *message = NULL;

      if (g_str_equal (other, guest))
        continue;
      message = g_strdup_printf (_ ("“%s” and “%s” have the same writable disk “%s”, so running both corrupts it"),
                                 guest, other, name);
      if (!g_ptr_array_find_with_equal_func (messages, message, g_str_equal, NULL))
        g_ptr_array_add (messages, g_steal_pointer (&message));
    }
}

static void
check_disks (CsEngine *engine,
             CsResource *resource,
             const GPtrArray *nodes,
             GHashTable *writers,
             GVariantBuilder *findings)
{
  g_autoptr (GPtrArray) messages = g_ptr_array_new_with_free_func (g_free);
  CsReviewItem item;

  for (guint i = 0; i < nodes->len; i++)
    for (gsize at = 0;
         cs_review_next (cs_reviews_get (engine, resource, nodes->pdata[i]), &at, CLUSTER_REVIEW_DISK, &item);)
      cs_guest_checks_compare_disk (writers, cs_resource_get_name (resource), item.name, item.text, messages);
  for (guint i = 0; i < messages->len; i++)
    cs_validate_find (
      findings, resource->path, "error",
      _ ("Give each guest its own disk. If the guests coordinate their writes, mark the disk as shareable."), "%s",
      (const char *) messages->pdata[i]);
}

/* @only_object (nullable) is the path of the one resource or group to report on. */
void
cs_guest_checks_add (CsEngine *engine, const char *only_object, GVariantBuilder *findings)
{
  CsModel *model = cs_engine_get_model (engine);
  g_autoptr (GPtrArray) resources = cs_model_list (model, CS_OBJECT_RESOURCE);
  g_autoptr (GPtrArray) nodes = cs_model_list (model, CS_OBJECT_NODE);
  g_autoptr (GHashTable) writers = cs_guest_checks_map_disks (engine);

  for (guint i = 0; i < resources->len; i++)
    {
      CsResource *resource = resources->pdata[i];

      if (resource->group == NULL
          || (only_object != NULL && !g_str_equal (only_object, resource->path)
              && !g_str_equal (only_object, resource->group->path)))
        continue;
      check_disks (engine, resource, nodes, writers, findings);
      cs_validate_guest (findings, resource, cs_saved_state_look_up (model, resource->id, NULL));
    }
}
