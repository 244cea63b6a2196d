/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-engine-state.h"
#include "cs-migration.h"
#include "cs-ownership.h"
#include "cs-presence.h"
#include "cs-probe-state.h"
#include "cs-serving.h"
#include "cs-step-outage.h"
#include "cs-ties.h"

/* Measures for how long the group of a drill does not serve. An outage can span several steps, and belongs to the one
 * in which it ends. Only its changes are stored, because each is a commit. */

/* In the data of the sequence: the service whose steady clock was read, the start, and the end or 0. */
#define KEY "outage"

typedef struct
{
  gint64 since_us;
  gint64 until_us;
} Outage;

typedef struct
{
  gboolean is_stopped;
  gboolean has_failed; /* it runs, or was found dead */
  gint64 silent_us;    /* for how long a check has missed */
} Sight;

static char *
name_clock (CsEngine *self)
{
  const CsNode *here = cs_presence_get_local_node (self);

  return g_strdup_printf ("%s-%" G_GUINT64_FORMAT, here->id, here->incarnation);
}

static gboolean
load (CsStepRun *run, Outage *outage)
{
  g_autofree char *own = name_clock (run->engine);
  const char *clock;

  return g_variant_dict_lookup (run->sequence->data, KEY, "(&sxx)", &clock, &outage->since_us, &outage->until_us)
         && g_str_equal (clock, own);
}

static void
store (CsStepRun *run, Outage outage)
{
  g_autofree char *clock = name_clock (run->engine);

  g_variant_dict_insert (run->sequence->data, KEY, "(sxx)", clock, outage.since_us, outage.until_us);
}

static Sight
look (CsStepRun *run)
{
  g_autoptr (GPtrArray) members = cs_ties_collect (run->engine->model, run->group);
  Sight sight = { 0 };

  for (guint i = 0; i < members->len; i++)
    {
      CsGroup *member = members->pdata[i];
      g_auto (CsServing) serving = cs_serving_judge_server (run->engine, member);

      sight.is_stopped |= cs_ownership_is_moving (member) || cs_migration_is_active (member);
      sight.has_failed |= serving.state == CS_SERVING_FAILED;
      sight.silent_us = MAX (sight.silent_us, serving.silent_us);
      for (guint j = 0; j < member->resources->len; j++)
        {
          CsResource *resource = member->resources->pdata[j];

          sight.is_stopped |= resource->state != CS_RESOURCE_ONLINE && cs_probe_is_desired (resource);
          sight.has_failed |= resource->state == CS_RESOURCE_FAILED && cs_probe_is_desired (resource);
        }
    }
  return sight;
}

/* The step is about to stop its group. If that is down already, its outage goes on. */
void
cs_step_outage_begin (CsStepRun *run)
{
  Outage outage;

  if (load (run, &outage))
    store (run, (Outage){ outage.since_us, 0 });
  else if (!look (run).is_stopped)
    store (run, (Outage){ run->engine->now.steady_us, 0 });
}

/* A group can be online before a check shows that it has never served there, so an end holds only once it is reported.
 */
void
cs_step_outage_follow (CsStepRun *run)
{
  gint64 now_us = run->engine->now.steady_us;
  Sight sight = look (run);
  gboolean is_down = sight.is_stopped || sight.has_failed || sight.silent_us != 0;
  Outage outage;

  if (!load (run, &outage))
    {
      if (sight.has_failed)
        store (run, (Outage){ now_us - sight.silent_us, 0 });
    }
  else if (is_down != (outage.until_us == 0))
    store (run, (Outage){ outage.since_us, is_down ? 0 : now_us });
}

/* The step ends, and gets the outage. One that goes on counts until now. */
void
cs_step_outage_report (CsStepRun *run)
{
  Outage outage;

  if (load (run, &outage))
    g_variant_dict_insert (
      run->step->data, "outage-ms", "u",
      (guint) (((outage.until_us != 0 ? outage.until_us : run->engine->now.steady_us) - outage.since_us)
               / G_TIME_SPAN_MILLISECOND));
  g_variant_dict_remove (run->sequence->data, KEY);
}
