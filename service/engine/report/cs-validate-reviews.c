/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-engine-state.h"
#include "cs-findings.h"
#include "cs-phrase.h"
#include "cs-probe-state.h"
#include "cs-problem-watch.h"
#include "cs-review-gossip.h"
#include "cs-reviews.h"
#include "cs-timers.h"
#include "cs-validate-reviews.h"
#include "cs-validate.h"

/* Holds a call until every node has reviewed the resources. Their answers reach Validate through the problems. */

/* The answer must arrive within the 25 s that D-Bus clients wait by default. */
#define PATIENCE_US (15 * G_TIME_SPAN_SECOND)
/* A change may be urgent, and also needs time for its commit. */
#define CHANGE_PATIENCE_US (5 * G_TIME_SPAN_SECOND)

typedef struct
{
  CsRequest *request;
  guint64 round;
  gint64 deadline_us;
  CsValidationsGoOn go_on; /* NULL for Validate */
} Validation;

struct _CsValidations
{
  GQueue waiting; /* Validation, oldest first */
};

static void
validation_free (gpointer data)
{
  cs_request_unref (((Validation *) data)->request);
  g_free (data);
}

static const char *
get_object (const CsRequest *request)
{
  const char *object = NULL;

  g_variant_lookup (request->options, "object", "&o", &object);
  return object;
}

static void
add_items (GVariantBuilder *findings,
           CsResource *resource,
           CsNode *node,
           const CsReviewAnswer *answer,
           ClusterReviewKind kind)
{
  CsReviewItem item;

  for (gsize position = 0; cs_review_next (answer, &position, kind, &item);)
    cs_validate_find (findings, resource->path, "warning", "", _ ("“%s” on node “%s”: %s"),
                      cs_resource_get_name (resource), cs_node_get_name (node), item.text);
}

/* Adds what is no problem: advice, and what would hinder a resource that is meant to be offline. */
static void
add_advice (CsEngine *self, const char *object, const GPtrArray *nodes, guint index, GVariantBuilder *findings)
{
  g_autoptr (GPtrArray) resources = cs_model_list (self->model, CS_OBJECT_RESOURCE);
  CsNode *node = nodes->pdata[index];

  for (guint i = 0; i < resources->len; i++)
    {
      CsResource *resource = resources->pdata[i];
      const CsReviewAnswer *answer = cs_reviews_get (self, resource, node);
      g_autofree char *shared = NULL;

      if (answer == NULL
          || (object != NULL && !g_str_equal (object, resource->path) && !g_str_equal (object, resource->group->path)))
        continue;
      add_items (findings, resource, node, answer, CLUSTER_REVIEW_ADVICE);
      if (cs_probe_is_desired (resource))
        continue;
      add_items (findings, resource, node, answer, CLUSTER_REVIEW_OBSTACLE);
      add_items (findings, resource, node, answer, CLUSTER_REVIEW_WARNING);
      shared = cs_reviews_find_shared_identity (self, resource, nodes, index);
      if (shared != NULL)
        cs_validate_find (findings, resource->path, "error", "", "%s", shared);
    }
}

static void
answer (CsEngine *self, CsRequest *request, guint64 round)
{
  g_autoptr (GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);
  g_autoptr (GVariant) found = NULL;
  gboolean lists_passed = FALSE;
  GVariantBuilder findings;

  g_variant_lookup (request->options, "passed", "b", &lists_passed);
  found = g_variant_ref_sink (cs_validate (self, get_object (request), lists_passed));
  g_variant_builder_init (&findings, G_VARIANT_TYPE ("aa{sv}"));
  for (gsize i = 0; i < g_variant_n_children (found); i++)
    {
      g_autoptr (GVariant) finding = g_variant_get_child_value (found, i);

      g_variant_builder_add_value (&findings, finding);
    }
  for (guint i = 0; i < nodes->len && self->reviews->is_enabled; i++)
    {
      CsNode *node = nodes->pdata[i];

      add_advice (self, get_object (request), nodes, i, &findings);
      if (cs_review_gossip_is_awaited (self, round, node))
        cs_validate_find (&findings, node->path, "info", _ ("Validate again, or validate one resource at a time."),
                          _ ("Not all resources on node “%s” were checked: %s"), cs_node_get_name (node),
                          _ ("the checks took too long"));
    }
  cs_request_return (request, g_variant_new ("(aa{sv})", &findings));
}

static gboolean
is_finished (CsEngine *self, const Validation *validation)
{
  g_autoptr (GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);

  for (guint i = 0; i < nodes->len && self->now.steady_us < validation->deadline_us; i++)
    if (cs_review_gossip_is_awaited (self, validation->round, nodes->pdata[i]))
      return FALSE;
  return TRUE;
}

CsValidations *
cs_validations_new (void)
{
  return g_new0 (CsValidations, 1);
}

void
cs_validations_free (CsValidations *self)
{
  g_queue_clear_full (&self->waiting, validation_free);
  g_free (self);
}

static void
hold (CsEngine *self, CsRequest *request, const char *object, gint64 patience_us, CsValidationsGoOn go_on)
{
  Validation validation = { cs_request_ref (request), cs_review_gossip_begin_round (self, object),
                            self->now.steady_us + patience_us, go_on };

  g_queue_push_tail (&self->validations->waiting, g_memdup2 (&validation, sizeof validation));
}

/* Answers @request, a call of Cluster.Validate, now or later. */
void
cs_validations_begin (CsEngine *self, CsRequest *request)
{
  const char *object = get_object (request);

  if (self->reviews->is_enabled)
    hold (self, request, object != NULL ? object : "", PATIENCE_US, NULL);
  else
    answer (self, request, 0);
}

/* Returns whether @request waits for new reviews of the path @object. It is then passed to @go_on, and waits only once.
 */
gboolean
cs_validations_await (CsEngine *self, CsRequest *request, const char *object, CsValidationsGoOn go_on)
{
  if (!self->reviews->is_enabled || request->plan || request->has_awaited_reviews)
    return FALSE;
  request->has_awaited_reviews = TRUE;
  hold (self, request, object, CHANGE_PATIENCE_US, go_on);
  return TRUE;
}

/* Runs at the end of every turn. */
void
cs_validations_look (CsEngine *self)
{
  GQueue *waiting = &self->validations->waiting;
  gint64 deadline_us = G_MAXINT64;

  for (guint i = waiting->length; i > 0; i--)
    {
      Validation *validation = g_queue_pop_head (waiting);

      if (!is_finished (self, validation))
        {
          deadline_us = MIN (deadline_us, validation->deadline_us);
          g_queue_push_tail (waiting, validation);
          continue;
        }
      if (validation->go_on != NULL)
        validation->go_on (self, validation->request);
      else
        {
          cs_problem_watch_refresh (self);
          answer (self, validation->request, validation->round);
        }
      cs_review_gossip_end_round (self, validation->round);
      validation_free (validation);
    }
  if (deadline_us != G_MAXINT64)
    cs_timers_set (self->timers, CS_TIMER_REVIEW, "validate", deadline_us);
}
