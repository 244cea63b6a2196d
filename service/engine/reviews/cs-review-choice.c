/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-chosen-check.h"
#include "cs-clone.h"
#include "cs-commit.h"
#include "cs-engine-state.h"
#include "cs-event.h"
#include "cs-health-url.h"
#include "cs-level.h"
#include "cs-local-data.h"
#include "cs-maintenance.h"
#include "cs-object-keys.h"
#include "cs-ownership-change.h"
#include "cs-phrase.h"
#include "cs-record.h"
#include "cs-review-choice.h"
#include "cs-reviews.h"
#include "cs-run.h"

/* Has a review choose the health check of a running resource that has none. A server may need time before it answers,
 * and it may log the requests that it does not understand. So the pause between attempts grows. */

#define FIRST_PAUSE_MS 2000
#define LONGEST_PAUSE_MS (24 * 60 * 60 * 1000)

static gboolean
tests_only_port (const char *check)
{
  return g_str_has_prefix (check, "tcp:");
}

/* Whether the server listens elsewhere than when the check was chosen. Any other failure is the server's. */
static gboolean
is_outdated (const CsHealthResult *check)
{
  gboolean has_passed = check->passed != NULL && *check->passed != '\0';

  return check->state >= CS_HEALTH_FAILING
         && (check->evidence == CS_EVIDENCE_OUTDATED || (check->evidence == CS_EVIDENCE_NOT_LISTENING && !has_passed));
}

static gboolean
needs_choice (CsEngine *self, CsResource *part)
{
  return cs_level_is_reached (self->model, CS_LEVEL_7) && cs_engine_resource_run (part)->here == CS_RESOURCE_ONLINE
         && cs_chosen_check_is_wanted (part) && cs_local_data_is_inspected (self, part)
         && !cs_resource_is_maintained (part)
         && (!cs_chosen_check_is_used (part) || tests_only_port (cs_resource_get_health_check (part))
             || is_outdated (&part->check));
}

gboolean
cs_review_choice_is_due (CsEngine *self, const CsReviewChoice *choice, CsResource *part)
{
  return needs_choice (self, part)
         && (choice->run != cs_engine_resource_run (part)->run || self->now.steady_us >= choice->next_us);
}

/* Adds ChooseCheck to the @config of a review: the time in milliseconds after which the next attempt is due. */
void
cs_review_choice_ask (CsEngine *self, CsReviewChoice *choice, CsResource *part, GVariantDict *config)
{
  if (choice->run != cs_engine_resource_run (part)->run)
    *choice = (CsReviewChoice){ cs_engine_resource_run (part)->run };
  choice->pause_ms = CLAMP (2 * choice->pause_ms, FIRST_PAUSE_MS, LONGEST_PAUSE_MS);
  choice->next_us = self->now.steady_us + choice->pause_ms * G_TIME_SPAN_MILLISECOND;
  g_variant_dict_insert (config, "ChooseCheck", "u", choice->pause_ms);
}

/* If the commit fails, the next attempt repeats it. */
static void
committed_cb (CsEngine *self, const char *subject, const GError *error)
{
}

/* @items are from a review during which @part has run. A hung server passes a test of its port, so that replaces no
 * better check. */
void
cs_review_choice_take (CsEngine *self, CsResource *part, const CsReviewAnswer *items)
{
  g_autoptr (GVariant) chosen = cs_review_dup_items (items, CLUSTER_REVIEW_CHECK);
  const char *before = cs_resource_get_health_check (part), *check;
  CsResource *resource = cs_resource_get_definition (part);
  CsTransaction *change;

  if (!g_variant_lookup (chosen, "HealthCheck", "&s", &check) || !cs_health_is_url (check) || !needs_choice (self, part)
      || g_str_equal (check, before) || (tests_only_port (check) && *before != '\0' && !tests_only_port (before)))
    return;
  change = cs_engine_new_change (self, NULL);
  cs_ownership_require_same (self, change, CS_OBJECT_RESOURCE, resource->id, "Name");
  cs_engine_set (change, CS_OBJECT_RESOURCE, resource->id, "ChosenCheck", chosen);
  cs_engine_commit_own (self, change, committed_cb, resource->id);
  cs_engine_record (self, cs_event_new (self->now.wall_us, "info", "check-chosen", resource->path,
                                        cs_resource_get_name (resource), "HealthCheck", NULL,
                                        CS_FORMAT (_ ("The health check %s was chosen"), check)));
}
