/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-clone.h"
#include "cs-commit.h"
#include "cs-engine-state.h"
#include "cs-failed-starts.h"
#include "cs-group-links.h"
#include "cs-probe-state.h"
#include "cs-record.h"
#include "cs-reviews.h"
#include "cs-run.h"
#include "cs-traits.h"

/* Remembers the nodes on which the last start of a resource failed, as FOLDER/RESOURCE/NODE. The changes are committed
 * together with the events that report them. */

#define FOLDER "/problems/starts/"
#define PROMOTION "/promotion"
#define CRASH "/crash-"
#define MISSING "/missing"
#define CHECK "/check"
/* A program that exits this soon after its start has not really started. */
#define SHORT_RUN_US (2 * G_TIME_SPAN_SECOND)

typedef struct
{
  CsEngine *engine;
  GArray *starts;
  CsTransaction *cleanup;
} Listing;

static char *
build_key (CsResource *resource, const char *node)
{
  return g_strconcat (FOLDER, cs_resource_get_definition (resource)->id, "/", node, resource->is_role ? PROMOTION : "",
                      NULL);
}

static gboolean
unpack (CsEngine *self, const char *resource, const char *node, GVariant *value, CsFailedStart *start)
{
  if (value == NULL || !g_variant_is_of_type (value, G_VARIANT_TYPE ("(ts)")))
    return FALSE;
  start->resource = cs_model_get_resource (self->model, resource);
  start->node = cs_model_get_node (self->model, node);
  g_variant_get (value, "(t&s)", &start->time_us, &start->message);
  return start->resource != NULL && start->resource->group != NULL && start->node != NULL;
}

static gboolean
list_cb (const char *key, GVariant *value, guint64 revision, gpointer user_data)
{
  Listing *listing = user_data;
  g_auto (GStrv) ids = g_strsplit (key + strlen (FOLDER), "/", 3);
  CsFailedStart start = { .is_promotion = g_str_has_suffix (key, PROMOTION),
                          .is_crash = strstr (key, CRASH) != NULL,
                          .is_sick = g_str_has_suffix (key, CHECK),
                          .is_missing = g_str_has_suffix (key, MISSING) };

  if (g_strv_length (ids) >= 2 && unpack (listing->engine, ids[0], ids[1], value, &start))
    g_array_append_val (listing->starts, start);
  else if (listing->cleanup != NULL)
    cs_transaction_delete (listing->cleanup, key);
  return TRUE;
}

static gboolean
delete_cb (const char *key, GVariant *value, guint64 revision, gpointer change)
{
  cs_transaction_delete (change, key);
  return TRUE;
}

/* Each node keeps its last crashes, so this returns a free key or that of the oldest. */
static char *
choose_crash_key (CsEngine *self, const char *prefix)
{
  guint64 oldest_us = G_MAXUINT64;
  guint oldest = 0;

  for (guint i = 0; i < CS_CRASH_LIMIT; i++)
    {
      g_autofree char *key = g_strdup_printf ("%s" CRASH "%u", prefix, i);
      GVariant *value = cs_tree_lookup (cs_model_get_tree (self->model), key, NULL);
      guint64 time_us = 0;

      if (value != NULL && g_variant_is_of_type (value, G_VARIANT_TYPE ("(ts)")))
        g_variant_get_child (value, 0, "t", &time_us);
      if (time_us < oldest_us)
        oldest = i;
      oldest_us = MIN (oldest_us, time_us);
    }
  return g_strdup_printf ("%s" CRASH "%u", prefix, oldest);
}

static void
store (CsEngine *self, const char *key, const char *message)
{
  cs_transaction_set (cs_engine_get_record (self), key,
                      g_variant_new ("(ts)", (guint64) self->now.wall_us, message != NULL ? message : ""));
}

/* @resource has failed on this node after it had run for a while. */
void
cs_failed_starts_note_crash (CsEngine *self, CsResource *resource, const char *message)
{
  g_autofree char *prefix = build_key (resource, cs_model_get_local_node_id (self->model));
  g_autofree char *key = choose_crash_key (self, prefix);

  store (self, key, message);
}

/* @resource has failed on this node. Call this before its state changes. */
void
cs_failed_starts_note_failure (CsEngine *self, CsResource *resource, const char *message)
{
  const CsResourceRun *run = cs_engine_resource_run (resource);
  g_autofree char *key = build_key (resource, cs_model_get_local_node_id (self->model));
  gboolean was_short = (resource->state == CS_RESOURCE_ONLINE || run->is_failing) && !resource->is_role
                       && ABS (self->now.wall_us - run->last_online.since_us) < SHORT_RUN_US;

  if (resource->state == CS_RESOURCE_ONLINE_PENDING || was_short)
    store (self, key, message);
  else if (!resource->is_role)
    cs_failed_starts_note_crash (self, resource, message);
}

/* The group of @resource leaves this node, because a start has not passed the health check. */
void
cs_failed_starts_note_sick (CsEngine *self, CsResource *resource, const char *message)
{
  g_autofree char *prefix = build_key (resource, cs_model_get_local_node_id (self->model));
  g_autofree char *key = g_strconcat (prefix, CHECK, NULL);

  store (self, key, message);
}

/* Forgets that the health check of @resource failed on the node with the id @node. The record may still be on its way
 * into the tree. */
void
cs_failed_starts_forget_sick (CsEngine *self, CsResource *resource, const char *node)
{
  g_autofree char *prefix = build_key (resource, node), *key = g_strconcat (prefix, CHECK, NULL);

  if (resource->failures->len > 0 || cs_tree_lookup (cs_model_get_tree (self->model), key, NULL) != NULL)
    cs_transaction_delete (cs_engine_get_record (self), key);
}

/* @message says which software of @resource the node with the id @node lacks. It is NULL if nothing is missing. */
void
cs_failed_starts_note_missing (CsEngine *self, CsResource *resource, const char *node, const char *message)
{
  g_autofree char *key = g_strconcat (FOLDER, cs_resource_get_definition (resource)->id, "/", node, MISSING, NULL);
  CsFailedStart known = { NULL };

  unpack (self, resource->id, node, cs_tree_lookup (cs_model_get_tree (self->model), key, NULL), &known);
  if (g_strcmp0 (known.message, message) == 0)
    return;
  if (message == NULL)
    cs_transaction_delete (cs_engine_get_record (self), key);
  else
    store (self, key, message);
}

/* After a recent failure, the record may still be on its way into the tree. */
void
cs_failed_starts_note_success (CsEngine *self, CsResource *resource)
{
  g_autofree char *key = build_key (resource, cs_model_get_local_node_id (self->model));

  cs_failed_starts_note_missing (self, resource, cs_model_get_local_node_id (self->model), NULL);
  cs_failed_starts_forget_sick (self, resource, cs_model_get_local_node_id (self->model));
  if (resource->failures->len > 0 || cs_tree_lookup (cs_model_get_tree (self->model), key, NULL) != NULL)
    cs_transaction_delete (cs_engine_get_record (self), key);
}

/* Forgets the last start on this node if it failed between these wall times, because its cause has passed. */
void
cs_failed_starts_note_repair (CsEngine *self, CsResource *resource, gint64 from_us, gint64 to_us)
{
  const char *node = cs_model_get_local_node_id (self->model);
  g_autofree char *start_key = build_key (resource, node), *check_key = g_strconcat (start_key, CHECK, NULL);
  const char *keys[] = { start_key, check_key };
  CsFailedStart start;

  for (guint i = 0; i < G_N_ELEMENTS (keys); i++)
    if (unpack (self, resource->id, node, cs_tree_lookup (cs_model_get_tree (self->model), keys[i], NULL), &start)
        && from_us < (gint64) start.time_us && (gint64) start.time_us < to_us)
      cs_transaction_delete (cs_engine_get_record (self), keys[i]);
}

/* Returns an array of CsFailedStart. @cleanup (nullable) deletes the records of resources and nodes that are gone. */
GArray *
cs_failed_starts_list (CsEngine *self, CsTransaction *cleanup)
{
  Listing listing = { self, g_array_new (FALSE, FALSE, sizeof (CsFailedStart)), cleanup };

  cs_tree_visit (cs_model_get_tree (self->model), FOLDER, list_cb, &listing);
  return listing.starts;
}

static gboolean
exists_cb (const char *key, GVariant *value, guint64 revision, gpointer exists)
{
  *(gboolean *) exists = strstr (key, CRASH) == NULL;
  return !*(gboolean *) exists;
}

/* A quick test of whether cs_failed_starts_find() can find anything. */
gboolean
cs_failed_starts_exist (CsEngine *self)
{
  gboolean exists = FALSE;

  cs_tree_visit (cs_model_get_tree (self->model), FOLDER, exists_cb, &exists);
  return exists || cs_reviews_exist (self);
}

/* A standby does not see a program on shared storage. Units and agents are always installed on the node itself. */
gboolean
cs_failed_starts_may_be_on_storage (CsModel *model, CsResource *resource)
{
  const GPtrArray *others = resource->group->resources;

  if (cs_resource_has_trait (resource, CS_TRAIT_INSTALLED_ON_NODE))
    return FALSE;
  /* Any dependency may create a device or an interface. */
  if (resource->expression != NULL && cs_resource_has_trait (resource, CS_TRAIT_NEEDS_DEVICE))
    return TRUE;
  for (guint i = 0; i < others->len && resource->expression != NULL; i++)
    if (others->pdata[i] != resource && !cs_resource_has_trait (others->pdata[i], CS_TRAIT_PROVIDES_NO_FILES))
      return TRUE;
  return cs_group_links_get (model, resource->group)->len > 0;
}

/* Whether the last review or probe on the node with the id @node found an obstacle for a resource of @group. */
gboolean
cs_failed_starts_find_obstacle (CsEngine *self, CsGroup *group, const char *node, CsFailedStart *found)
{
  CsNode *reviewer = cs_model_get_node (self->model, node);

  found->is_missing = TRUE;
  for (guint i = 0; reviewer != NULL && i < group->resources->len; i++)
    {
      CsResource *resource = group->resources->pdata[i];
      g_autofree char *key = build_key (resource, node), *missing_key = g_strconcat (key, MISSING, NULL);
      const char *obstacle = cs_review_find (cs_reviews_get (self, resource, reviewer), CLUSTER_REVIEW_OBSTACLE);

      if (obstacle != NULL && cs_probe_is_desired (resource))
        {
          *found = (CsFailedStart){ .resource = resource, .node = reviewer, .message = obstacle, .is_missing = TRUE };
          return TRUE;
        }
      if (unpack (self, resource->id, node, cs_tree_lookup (cs_model_get_tree (self->model), missing_key, NULL), found)
          && !cs_failed_starts_may_be_on_storage (self->model, resource))
        return TRUE;
    }
  return FALSE;
}

/* Whether the last start of a resource of @group failed on the node with the id @node. */
gboolean
cs_failed_starts_find_failure (CsEngine *self, CsGroup *group, const char *node, CsFailedStart *found)
{
  found->is_missing = FALSE;
  for (guint i = 0; i < group->resources->len; i++)
    {
      CsResource *resource = group->resources->pdata[i];
      g_autofree char *key = build_key (resource, node), *check_key = g_strconcat (key, CHECK, NULL);

      if (unpack (self, resource->id, node, cs_tree_lookup (cs_model_get_tree (self->model), key, NULL), found)
          || unpack (self, resource->id, node, cs_tree_lookup (cs_model_get_tree (self->model), check_key, NULL),
                     found))
        return TRUE;
    }
  return FALSE;
}

gboolean
cs_failed_starts_find (CsEngine *self, CsGroup *group, const char *node, CsFailedStart *found)
{
  return cs_failed_starts_find_failure (self, group, node, found)
         || cs_failed_starts_find_obstacle (self, group, node, found);
}

/* Makes @change delete the records of @resource on @node, or on all nodes if that is NULL. */
void
cs_failed_starts_clear (CsEngine *self, CsTransaction *change, CsResource *resource, CsNode *node)
{
  g_autofree char *key = build_key (resource, node != NULL ? node->id : "");
  g_autofree char *prefix = g_strconcat (key, node != NULL ? "/" : "", NULL);

  if (node != NULL)
    cs_transaction_delete (change, key);
  cs_tree_visit (cs_model_get_tree (self->model), prefix, delete_cb, change);
}
