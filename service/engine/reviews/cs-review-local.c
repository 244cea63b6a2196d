/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-action.h"
#include "cs-activity.h"
#include "cs-clone.h"
#include "cs-doubt.h"
#include "cs-engine-state.h"
#include "cs-failed-starts.h"
#include "cs-group-links.h"
#include "cs-health-check.h"
#include "cs-learned.h"
#include "cs-local-data.h"
#include "cs-local-state.h"
#include "cs-maintenance.h"
#include "cs-migration-record.h"
#include "cs-migration.h"
#include "cs-ownership.h"
#include "cs-phrase.h"
#include "cs-presence.h"
#include "cs-probe-local.h"
#include "cs-probe-state.h"
#include "cs-probe-twin.h"
#include "cs-provider-paths.h"
#include "cs-resource-config.h"
#include "cs-resource-query.h"
#include "cs-review-local.h"
#include "cs-reviews.h"
#include "cs-rules.h"
#include "cs-run.h"
#include "cs-traits.h"

/*
 * One review on this node: the module's review, then a probe if the resource is not active here. The probe's result
 * does not enter the state of the probes, so no start ever waits for it. A copy is a reason to order a real probe.
 */

/* One failure may be a busy machine. */
#define FAILURES_TOLERATED 1
/* A copy that is back after each stop is then only reported. Its probe may pass on every node. */
#define ESCALATIONS_MAX 5
/* A failed start is reviewed within this time. */
#define REVIEW_DELAY_US G_TIME_SPAN_MINUTE

static CsNode *
get_here (CsEngine *self)
{
  return cs_model_get_node (self->model, cs_model_get_local_node_id (self->model));
}

static const CsReviewAnswer *
get_answer (CsEngine *self, const char *id)
{
  return g_hash_table_lookup (cs_reviews_get_reviewer (self, cs_model_get_local_node_id (self->model))->answers, id);
}

static gboolean
is_online_here (CsEngine *self, CsResource *resource)
{
  return cs_local_state_is_up (cs_probes_get_part (cs_resource_get_definition (resource), get_here (self)));
}

static gboolean
is_network (const CsResource *resource)
{
  return resource->type != NULL && g_strcmp0 (resource->type->class_name, "network") == 0;
}

/* An address needs an interface. A promotion brings none, and neither does a clone that runs here already. */
static gboolean
has_all_interfaces (CsEngine *self, CsResource *definition)
{
  const GArray *links = cs_group_links_get (self->model, definition->group);

  if (!is_network (definition) || definition->expression != NULL)
    return FALSE;
  for (guint i = 0; i < links->len; i++)
    {
      CsGroup *provider = cs_model_get_group (self->model, g_array_index (links, CsLink, i).provider);
      CsGroup *instance = cs_group_is_clone (provider) ? cs_clone_get_instance (provider, get_here (self)->id) : NULL;

      if (instance == NULL || instance->state != CS_GROUP_ONLINE)
        return FALSE;
    }
  return TRUE;
}

/* Whether a provider of @resource, direct or not, is offline here. @seen keeps the search linear. */
static gboolean
lacks_provider (CsEngine *self, CsResource *resource, gboolean ignores_network, GHashTable *seen)
{
  g_autoptr (GPtrArray) ids = resource->expression != NULL ? cs_expression_get_ids (resource->expression) : NULL;

  for (guint i = 0; ids != NULL && i < ids->len; i++)
    {
      CsResource *provider = cs_model_get_resource (self->model, ids->pdata[i]);

      if (provider == NULL || !g_hash_table_add (seen, provider) || is_online_here (self, provider))
        continue;
      if (!ignores_network || !is_network (provider) || lacks_provider (self, provider, TRUE, seen))
        return TRUE;
    }
  return FALSE;
}

static gboolean
may_lack (CsEngine *self, CsResource *definition, gboolean ignores_network)
{
  g_autoptr (GHashTable) seen = NULL;

  if (is_online_here (self, definition) || (!ignores_network && has_all_interfaces (self, definition)))
    return FALSE;
  if (cs_properties_get_boolean (&definition->properties, CS_RESOURCE_PRIMARY_ONLY)
      || cs_group_links_get (self->model, definition->group)->len > 0)
    return TRUE;
  if (definition->expression == NULL)
    return FALSE;
  seen = g_hash_table_new (NULL, NULL);
  return lacks_provider (self, definition, ignores_network, seen);
}

/* Whether the resource needs nothing but disks, which every node sees also while they are offline. */
static gboolean
needs_only_disks (CsEngine *self, CsResource *definition, GVariant *disks)
{
  g_autoptr (GPtrArray) ids = definition->expression != NULL ? cs_expression_get_ids (definition->expression) : NULL;

  for (guint i = 0; ids != NULL && i < ids->len; i++)
    {
      CsResource *provider = cs_model_get_resource (self->model, ids->pdata[i]);

      if (provider == NULL || provider->expression != NULL)
        return FALSE;
    }
  return (ids != NULL ? ids->len : 0) == g_variant_n_children (disks) / 2
         && !cs_properties_get_boolean (&definition->properties, CS_RESOURCE_PRIMARY_ONLY)
         && cs_group_links_get (self->model, definition->group)->len == 0;
}

static void
add_missing_storage (CsEngine *self, CsResource *definition, GVariantDict *config)
{
  g_auto (GStrv) paths = may_lack (self, definition, TRUE) ? cs_provider_paths_list_missing (self, definition) : NULL;

  g_variant_dict_insert (config, "MayLackStorage", "b", paths != NULL && paths[0] != NULL);
  if (paths != NULL)
    g_variant_dict_insert (config, "MayLackPaths", "^as", paths);
}

static void
give_order (CsEngine *self, CsReviewRun *review, CsResource *part, gboolean is_probe)
{
  g_autoptr (GVariant) plain = g_variant_ref_sink (cs_resource_config_new (self, part, FALSE));
  g_autoptr (GVariant) disks = g_variant_ref_sink (cs_probes_list_disks (self, part));
  CsResource *definition = cs_resource_get_definition (part);
  GVariantDict config;

  g_variant_dict_init (&config, plain);
  g_variant_dict_insert_value (&config, "Disks", disks);
  if (is_probe)
    {
      g_variant_dict_insert (&config, "Routine", "b", TRUE);
      g_variant_dict_insert (&config, "Twin", "b", review->has_twin);
      g_variant_dict_insert_value (&config, "NodeAddresses",
                                   cs_properties_get (&get_here (self)->properties, CS_NODE_ADDRESSES));
    }
  else
    {
      g_variant_dict_insert (&config, "Review", "s", part->id);
      g_variant_dict_insert (&config, "IsRoutineReview", "b", review->is_routine);
      g_variant_dict_insert (&config, "Running", "b", cs_local_state_is_up (part));
      add_missing_storage (self, definition, &config);
      /* The choice takes seconds, and a job may be waiting for the first inspection. */
      if (!cs_local_data_is_missing (self, part) && cs_review_choice_is_due (self, &review->choice, part))
        cs_review_choice_ask (self, &review->choice, part, &config);
      g_variant_dict_insert (&config, "MayLackProviders", "b", may_lack (self, definition, FALSE));
      g_variant_dict_insert_value (&config, "VirtualAddresses", cs_health_check_list_addresses (self, part));
      g_variant_dict_insert (&config, "NeedsOnlyDisks", "b", needs_only_disks (self, definition, disks));
      g_variant_dict_insert (&config, "CanMigrate", "b",
                             cs_resource_can_migrate (definition) && self->presence->membership->members->len > 1
                               && cs_group_find_guest (self->model, definition->group, NULL) == definition);
    }
  review->serial = ++self->probes->last_serial;
  cs_action_add_order (self, CS_ORDER_PROBE, part->id, review->serial, g_variant_dict_end (&config));
}

/* Whatever the cluster starts, stops or migrates here is no stray copy, and neither is an operator's work. */
static gboolean
may_probe (CsEngine *self, const CsReviewRun *review, CsResource *part)
{
  return cs_probe_applies (self, part, get_here (self)) && cs_engine_resource_run (part)->run == review->run
         && cs_activity_of_resource (part) == CS_ACTIVITY_NONE && !cs_migration_involves (self, part)
         && !cs_resource_is_maintained (part) && !cs_doubt_is_open_here (self, part)
         && !g_hash_table_contains (self->probes->stopping, part->id);
}

/* Whether a real probe should decide about the copy, which usually stops it. A check that the user wrote may be seeing
 * the owner's instance. A copy of an offline or held resource may be the only one, and an operator's work. */
static gboolean
may_escalate (CsResource *part, CsProbeResult result)
{
  return result != CS_PROBE_PRESUMED && cs_probe_is_desired (part) && !cs_group_is_held (part->group);
}

/* Returns the description of a stray copy, or NULL. */
static const char *
take_probe (CsEngine *self, CsReviewRun *review, CsResource *part, const CsReport *report)
{
  const CsProbeEntry *entry = cs_probe_get_entry (self, part);

  review->n_unknown = report->probe == CS_PROBE_UNKNOWN ? review->n_unknown + 1 : 0;
  if (review->n_unknown == 0 || review->n_unknown > FAILURES_TOLERATED)
    cs_probes_note_obstacle (self, part, report);
  if (cs_probe_result_is_found (report->probe))
    {
      if (review->n_escalations < ESCALATIONS_MAX && may_escalate (part, report->probe))
        {
          review->n_escalations++;
          cs_probe_enqueue (self, part);
        }
      return report->message != NULL ? report->message : "";
    }
  if (report->probe == CS_PROBE_UNKNOWN)
    return NULL;
  review->n_escalations = 0;
  if (!entry->is_queued && entry->serial == 0
      && (cs_probe_result_is_found (entry->own.result) || entry->own.result == CS_PROBE_UNKNOWN))
    cs_probe_enqueue (self, part); /* what the last real probe found is gone */
  return NULL;
}

/* Adds the items of @answer (nullable) whose kind is not in the bit set @omitted. Only a failure has a name among the
 * warnings and the advice. */
static void
add_items (GVariantBuilder *items, GVariant *answer, guint omitted)
{
  for (gsize i = 0; answer != NULL && i < g_variant_n_children (answer); i++)
    {
      const char *name, *text;
      guchar kind;

      g_variant_get_child (answer, i, "(y&s&s)", &kind, &name, &text);
      if ((kind <= CLUSTER_REVIEW_FILE || kind == CLUSTER_REVIEW_REMEDY) && (omitted >> kind & 1) == 0
          && !((kind == CLUSTER_REVIEW_WARNING || kind == CLUSTER_REVIEW_ADVICE) && *name != '\0'))
        g_variant_builder_add (items, "(yss)", kind, name, text);
    }
}

static gboolean
differs_only_in_numbers (const char *first, const char *second)
{
  for (;; first++, second++)
    {
      first += strspn (first, "0123456789");
      second += strspn (second, "0123456789");
      if (*first != *second || *first == '\0')
        return *first == *second;
    }
}

/* The output of a configuration test has a new time and process ID in every review. */
static gboolean
is_repetition (GVariant *before, GVariant *after)
{
  if (before == NULL || g_variant_n_children (before) != g_variant_n_children (after))
    return FALSE;
  for (gsize i = 0; i < g_variant_n_children (after); i++)
    {
      const char *names[2], *texts[2];
      guchar kinds[2];

      g_variant_get_child (before, i, "(y&s&s)", &kinds[0], &names[0], &texts[0]);
      g_variant_get_child (after, i, "(y&s&s)", &kinds[1], &names[1], &texts[1]);
      if (kinds[0] != kinds[1] || !g_str_equal (names[0], names[1])
          || !(kinds[0] == CLUSTER_REVIEW_FACT ? g_str_equal (texts[0], texts[1])
                                               : differs_only_in_numbers (texts[0], texts[1])))
        return FALSE;
    }
  return TRUE;
}

/* A file, a package or a user has changed if the facts differ between two reviews as a standby. */
static void
follow_facts (CsEngine *self,
              CsReviewRun *review,
              CsResource *part,
              const CsReviewAnswer *before,
              const CsReviewAnswer *after)
{
  g_autoptr (GVariant) old_facts = cs_review_dup_facts (before), facts = cs_review_dup_facts (after);

  if (!g_variant_equal (old_facts, facts))
    review->changed_us = MAX (review->changed_us, review->standby_us);
  review->standby_us = cs_ownership_is_mine (self, part->group) ? 0 : self->now.wall_us;
}

/* A passing review ends the record of a failed start if the obstacle of that time is gone, or if something that the
 * start needs has changed since. Otherwise it only shows that reviews cannot see the cause. */
static void
follow_obstacle (CsEngine *self, CsReviewRun *review, CsResource *part, gboolean has_obstacle)
{
  gint64 device_us = cs_resource_has_trait (part, CS_TRAIT_NEEDS_DEVICE) ? self->reviews->machine_changed_us : 0;

  if (has_obstacle && review->blocked_since_us == 0)
    review->blocked_since_us = self->now.wall_us;
  if (has_obstacle || review->failure != NULL)
    return;
  if (review->blocked_since_us != 0)
    cs_failed_starts_note_repair (self, part, review->blocked_since_us - REVIEW_DELAY_US, G_MAXINT64);
  else if (review->standby_us != 0)
    cs_failed_starts_note_repair (self, part, 0, MAX (review->changed_us, device_us));
  review->blocked_since_us = 0;
}

/* @probed is NULL if the resource was not probed. */
static void
finish (CsEngine *self, CsReviewRun *review, CsResource *part, const CsReport *probed)
{
  const char *copy = probed != NULL ? take_probe (self, review, part, probed) : NULL;
  const CsReviewAnswer *before = get_answer (self, review->id);
  g_autoptr (CsReviewAnswer) reported = cs_review_answer_new (review->items), after = NULL;
  gboolean saw_run = cs_local_state_is_up (part) && cs_engine_resource_run (part)->run == review->run;
  guint omitted = 1U << CLUSTER_REVIEW_COPY;
  g_autoptr (GVariant) answer = NULL;
  GVariantBuilder items;

  if (!saw_run)
    omitted |= 1U << CLUSTER_REVIEW_PENDING | 1U << CLUSTER_REVIEW_OLD_CODE;
  /* Without quorum, a module cannot read the cluster database. That is no fault of the resource. */
  review->n_failures = review->failure != NULL ? review->n_failures + self->presence->membership->has_quorum : 0;
  if (saw_run)
    cs_learned_store (self, part, reported);
  g_variant_builder_init (&items, G_VARIANT_TYPE (CLUSTER_REVIEW_TYPE));
  add_items (&items, review->failure != NULL ? cs_review_get_value (before) : review->items, omitted);
  if (review->failure != NULL)
    g_variant_builder_add (&items, "(yss)",
                           review->n_failures > FAILURES_TOLERATED ? CLUSTER_REVIEW_WARNING : CLUSTER_REVIEW_ADVICE,
                           CS_REVIEW_FAILURE, CS_FORMAT (_ ("the review failed: %s"), review->failure));
  else
    cs_local_data_store (self, part, reported, saw_run && cs_resource_find_degradation (part, "outage") == NULL);
  if (saw_run)
    cs_review_choice_take (self, part, reported);
  if (copy != NULL)
    g_variant_builder_add (&items, "(yss)", CLUSTER_REVIEW_COPY, "", copy);
  answer = g_variant_ref_sink (g_variant_builder_end (&items));
  after = cs_review_answer_new (answer);
  follow_facts (self, review, part, before, after);
  if (!review->is_routine || !is_repetition (cs_review_get_value (before), answer))
    cs_reviews_set (self, cs_model_get_local_node_id (self->model), review->id, answer);
  if (!cs_probe_applies (self, part, get_here (self)))
    cs_failed_starts_note_missing (self, part, cs_model_get_local_node_id (self->model), NULL);
  follow_obstacle (
    self, review, part,
    cs_review_find (after, CLUSTER_REVIEW_OBSTACLE) != NULL
      || (probed != NULL && copy == NULL && probed->probe != CS_PROBE_SHARED && probed->message != NULL));
}

void
cs_review_run_free (gpointer data)
{
  CsReviewRun *review = data;

  g_clear_pointer (&review->items, g_variant_unref);
  g_free (review->failure);
  g_free (review->id);
  g_free (review);
}

/* Returns the resource that this node reviews for @definition (nullable), or NULL if it reviews none. */
CsResource *
cs_review_get_part (CsEngine *self, CsResource *definition)
{
  CsNode *here = get_here (self);
  CsResource *part;

  if (definition == NULL || here == NULL || definition->type == NULL || !definition->type->is_available
      || !cs_reviews_apply (definition, here)
      || !cs_rules_allow (self->model, definition->group, CS_GROUP_PLACEMENT_RULES, here))
    return NULL;
  part = cs_probes_get_part (definition, here);
  if (cs_resource_is_cloned (part) || (cs_resource_is_instance (part) && !g_str_equal (part->group->node, here->id)))
    return NULL;
  return part;
}

/* Returns whether an order was given. */
gboolean
cs_review_begin (CsEngine *self, CsReviewRun *review)
{
  CsResource *part = cs_review_get_part (self, cs_model_get_resource (self->model, review->id));

  review->is_routine = !review->is_due;
  review->is_due = review->has_twin = FALSE;
  review->began_us = self->now.steady_us;
  if (part == NULL)
    {
      cs_reviews_set (self, cs_model_get_local_node_id (self->model), review->id, NULL);
      return FALSE;
    }
  review->run = cs_engine_resource_run (part)->run;
  give_order (self, review, part, FALSE);
  return TRUE;
}

/* Takes the answer to the review's order. Returns whether another order was given. */
gboolean
cs_review_continue (CsEngine *self, CsReviewRun *review, const CsReport *report)
{
  CsResource *part = cs_review_get_part (self, cs_model_get_resource (self->model, review->id));

  review->serial = 0;
  if (part == NULL || !g_str_equal (part->id, report->resource_id))
    return FALSE;
  if (report->kind == CS_REPORT_REVIEWED && report->review != NULL)
    review->items = g_variant_ref (report->review);
  else if (report->kind == CS_REPORT_REVIEWED)
    review->failure = g_strdup (report->message != NULL ? report->message : _ ("no reason was given"));
  if (may_probe (self, review, part)
      && (report->kind == CS_REPORT_REVIEWED
          || (cs_probe_result_is_found (report->probe) && !review->has_twin && cs_probe_find_twin (self, part))))
    {
      review->has_twin = report->kind != CS_REPORT_REVIEWED;
      give_order (self, review, part, TRUE);
      return TRUE;
    }
  finish (self, review, part, report->kind == CS_REPORT_PROBED && may_probe (self, review, part) ? report : NULL);
  g_clear_pointer (&review->items, g_variant_unref);
  g_clear_pointer (&review->failure, g_free);
  return FALSE;
}

/* @resource has started or stopped here, which ends what was said about the previous run. */
void
cs_review_note_state (CsEngine *self, CsResource *resource)
{
  const char *id = cs_resource_get_definition (resource)->id;
  GVariant *before = cs_review_get_value (get_answer (self, id));
  guint omitted = 1U << CLUSTER_REVIEW_COPY | 1U << CLUSTER_REVIEW_PENDING | 1U << CLUSTER_REVIEW_OLD_CODE;
  GVariantBuilder items;

  if (before == NULL)
    return;
  g_variant_builder_init (&items, G_VARIANT_TYPE (CLUSTER_REVIEW_TYPE));
  add_items (&items, before, omitted);
  cs_reviews_set (self, cs_model_get_local_node_id (self->model), id, g_variant_builder_end (&items));
}
