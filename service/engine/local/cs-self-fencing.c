/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-activity.h"
#include "cs-commit.h"
#include "cs-due.h"
#include "cs-engine-state.h"
#include "cs-event.h"
#include "cs-lease.h"
#include "cs-object-keys.h"
#include "cs-ownership-change.h"
#include "cs-ownership.h"
#include "cs-phrase.h"
#include "cs-presence.h"
#include "cs-run.h"
#include "cs-self-fencing.h"
#include "cs-shutdown-state.h"
#include "cs-watch.h"

/*
 * A node with a watchdog promises in the log that whatever it runs has ended so and so long after it lost contact, whatever becomes of it: its
 * resources are terminated when its lease ends, or the machine is started anew by the watchdog. From before a promise can be in the log until
 * after it is out of it, the watchdog is armed whenever something runs: so what stands in the log is true, and a node that is cut off keeps it.
 */

#define TERMINATE_MS 5000    /* of a node without groups */

CsWatch *
cs_watch_new (void)
{
  CsWatch *self = g_new0 (CsWatch, 1);

  self->least_ms = G_MAXUINT;
  return self;
}

void
cs_watch_free (CsWatch *self)
{
  g_free (self->watchdog);
  g_free (self->busy_id);
  if (self->strangers != NULL)
    g_hash_table_unref (self->strangers);
  if (self->unknown_leftovers != NULL)
    g_ptr_array_unref (self->unknown_leftovers);
  g_free (self);
}

/* Whether this node may be running a group; @terminate_ms: how long terminating all of them may take. */
gboolean
cs_self_fencing_has_group (CsEngine *self,
                           guint    *terminate_ms)
{
  g_autoptr(GPtrArray) groups = cs_model_list_runnable (self->model, CS_OBJECT_GROUP);
  guint longest_ms = 0;

  for (guint i = 0; i < groups->len; i++)
    if (cs_ownership_may_run_here (self, groups->pdata[i]))
      longest_ms = MAX (longest_ms, cs_properties_get_uint (&((CsGroup *) groups->pdata[i])->properties, CS_GROUP_TERMINATE_TIMEOUT));
  *terminate_ms = longest_ms != 0 ? longest_ms : TERMINATE_MS;
  return longest_ms != 0;
}

/* A promise stops groups, so OnLeaseLost=auto makes none that the cluster would not rely on. */
static gboolean
is_pointless (CsEngine *self)
{
  return cs_lease_runs_on (self)
         || (cs_lease_is_selective (self) && g_strcmp0 (self->watch->watchdog, "hardware") != 0
             && !cs_properties_get_boolean (cs_model_get_cluster (self->model), CS_CLUSTER_ALLOW_WEAK_WATCHDOG));
}

/* What this node can keep now; (transfer floating). */
static GVariant *
make_promise (CsEngine            *self,
              const CsSelfFencing *before)
{
  CsWatch *watch = self->watch;
  gint64 lease_ms = self->lease->until_us != G_MAXINT64 ? (self->lease->until_us - self->lease->from_us) / 1000 : 0;
  guint terminate_ms, sum_ms;
  gboolean is_idle = !cs_self_fencing_has_group (self, &terminate_ms);

  /* The only voter keeps its promise. It costs nothing while no other node can lead, and protects the node as soon as one returns. */
  if (self->lease->until_us == G_MAXINT64 && !watch->is_withdrawn && watch->timeout_ms != 0 && !is_pointless (self)
      && before->generation == self->presence->membership->generation && cs_presence_get_only_node (self) == NULL)
    return g_variant_new ("(sut)", watch->watchdog, before->stops_ms, before->generation);
  if (watch->is_withdrawn || watch->timeout_ms == 0 || lease_ms == 0 || self->lease->from_us == 0 || is_pointless (self))
    return g_variant_new ("(sut)", watch->watchdog != NULL ? watch->watchdog : "none", 0, self->presence->membership->generation);
  sum_ms = cs_protection_make_promise (lease_ms, terminate_ms, watch->timeout_ms);
  /* Without a group the last one's time is as good as any. */
  if (is_idle && before->stops_ms >= cs_protection_make_promise (lease_ms, 0, watch->timeout_ms) && before->stops_ms < sum_ms)
    sum_ms = before->stops_ms;
  return g_variant_new ("(sut)", watch->watchdog, sum_ms, self->presence->membership->generation);
}

static void
promised (CsEngine     *self,
          const char   *subject,
          const GError *error)
{
  CsSelfFencing promise;

  self->watch->is_under_way = FALSE;
  self->due->promise = TRUE;
  if (error != NULL && !cs_engine_may_repeat (error))
    {
      self->due->promise = FALSE;
      cs_engine_try_again (self);
    }
  if (error != NULL || cs_presence_get_local_node (self) == NULL)
    return;
  /* It is applied, and so is whatever was in doubt before it. */
  cs_protection_get_promise (cs_presence_get_local_node (self), &promise);
  self->watch->least_ms = promise.stops_ms != 0 ? promise.stops_ms : G_MAXUINT;
}

static void
add_event (CsEngine      *self,
           CsTransaction *change,
           CsNode        *node,
           const char    *watchdog,
           guint          stops_ms)
{
  g_autofree char *message = NULL;
  GVariantDict inputs;

  if (stops_ms != 0)
    message = g_strdup_printf (_("The watchdog of node “%s” (%s) resets the node within %s if it loses contact with the "
                                 "cluster"),
                               cs_node_get_name (node), watchdog, CS_DURATION ((stops_ms + 999) / 1000 * 1000));
  else if (g_str_equal (watchdog, "busy"))
    message = g_strdup_printf (_("The watchdog of node “%s” is in use by another program (systemd with "
                                 "RuntimeWatchdogSec, corosync or sbd). Turn it off there, and the cluster uses it "
                                 "automatically"), cs_node_get_name (node));
  else
    message = g_strdup_printf (_("Node “%s” is no longer protected by a watchdog"), cs_node_get_name (node));
  g_variant_dict_init (&inputs, NULL);
  g_variant_dict_insert (&inputs, "watchdog", "s", watchdog);
  g_variant_dict_insert (&inputs, "stops-ms", "u", stops_ms);
  cs_transaction_add_event (change, cs_event_new (self->now.wall_us, stops_ms != 0 ? CS_EVENT_NOTICE : CS_EVENT_WARNING,
                                                  g_str_equal (watchdog, "busy") ? "watchdog-busy" : "watchdog", node->path, cs_node_get_name (node), "SelfFencing",
                                                  g_variant_dict_end (&inputs), message));
}

/* Says in the log what is true now. The watchdog is armed accordingly before that can be in it: see cs_self_fencing_get_deadline(). */
void
cs_self_fencing_look (CsEngine *self)
{
  CsNode *here = cs_presence_get_local_node (self);
  g_autoptr(GVariant) wanted = NULL;
  CsTransaction *change;
  CsSelfFencing before;
  const char *watchdog;
  guint stops_ms;

  if (!self->due->promise || self->watch->is_under_way || !self->is_started || self->shutdown->is_begun || self->watch->watchdog == NULL || here == NULL ||
      !self->presence->membership->has_quorum || !cs_lease_is_held (self) || !cs_node_is_admitted (here))
    return;
  self->due->promise = FALSE;
  cs_protection_get_promise (here, &before);
  wanted = g_variant_ref_sink (make_promise (self, &before));
  if (g_variant_equal (wanted, cs_properties_get (&here->properties, CS_NODE_SELF_FENCING)))
    return;
  g_variant_get (wanted, "(&sut)", &watchdog, &stops_ms, NULL);
  if (stops_ms != 0)
    self->watch->least_ms = MIN (self->watch->least_ms, stops_ms);
  change = cs_engine_new_change (self, NULL);
  cs_ownership_require_node (self, change, here);
  cs_engine_set (change, CS_OBJECT_NODE, here->id, "SelfFencing", wanted);
  if ((stops_ms == 0) != (before.stops_ms == 0) || (g_str_equal (watchdog, "busy") && !g_str_equal (before.watchdog, "busy")))
    add_event (self, change, here, watchdog, stops_ms);
  self->watch->is_under_way = TRUE;
  cs_engine_commit_own (self, change, promised, "");
}

/* The shortest promise that others may count on; G_MAXUINT: none. */
static guint
get_promised_ms (CsEngine *self)
{
  CsNode *here = cs_presence_get_local_node (self);
  CsSelfFencing promise = { NULL };

  if (here != NULL)
    cs_protection_get_promise (here, &promise);
  return MIN (promise.stops_ms != 0 ? promise.stops_ms : G_MAXUINT, self->watch->least_ms);
}

static gint64
get_promised_deadline (CsEngine *self,
                       guint     promised_ms)
{
  return self->lease->from_us + cs_protection_get_deadline_ms (promised_ms, self->watch->timeout_ms) * 1000;
}

/* Why nothing is started here, as far as the watchdog is concerned, or NULL. */
char *
cs_self_fencing_why_not (CsEngine *self)
{
  guint promised_ms = get_promised_ms (self);

  if (promised_ms == G_MAXUINT)
    return NULL;
  if (self->watch->timeout_ms == 0)
    return g_strdup (_("the cluster relies on this node's watchdog, which is no longer available"));
  /*
   * After a change of Detection, the lease can be longer than the promise assumes, so a device that was fed just now would be late. A lease
   * inherited from the previous service has no start, and gives no deadline.
   */
  if (self->lease->until_us == G_MAXINT64
      || (self->lease->from_us != 0 && self->now.steady_us + CS_PROTECTION_LEAD_MS * G_TIME_SPAN_MILLISECOND <= get_promised_deadline (self, promised_ms)))
    return NULL;
  self->lease->is_start_awaited = TRUE;
  return g_strdup (_("this node is waiting for its lease to be renewed"));
}

/* See cs_engine_set_watchdog(). */
void
cs_self_fencing_set_watchdog (CsEngine      *self,
                              const char    *watchdog,
                              guint          timeout_ms)
{
  if (g_strcmp0 (self->watch->watchdog, watchdog) == 0 && self->watch->timeout_ms == timeout_ms)
    return;
  g_free (self->watch->watchdog);
  self->watch->watchdog = g_strdup (watchdog);
  self->watch->timeout_ms = timeout_ms;
  self->due->promise = TRUE;
  if (self->is_started)
    cs_engine_mark_all (self);
}

/* See cs_engine_get_deadline(). */
gint64
cs_self_fencing_get_deadline (CsEngine *self)
{
  guint promised_ms = get_promised_ms (self);

  if (self->watch->timeout_ms == 0 || !cs_activity_needs_watchdog (self))
    return G_MAXINT64;
  /*
   * A predecessor may have left something running, and has set the time. Until this service is admitted it does not know what was promised: a last
   * promise may come into the log, or the database here was lost.
   */
  if (cs_presence_get_local_node (self) == NULL || !cs_node_is_admitted (cs_presence_get_local_node (self)))
    return 0;
  if (promised_ms == G_MAXUINT || self->lease->until_us == G_MAXINT64)
    return G_MAXINT64;
  if (self->lease->from_us == 0)
    return 0;
  return get_promised_deadline (self, promised_ms);
}

/* See cs_engine_is_counted_on(). */
gboolean
cs_self_fencing_is_counted_on (CsEngine *self)
{
  return get_promised_ms (self) != G_MAXUINT;
}

/* See cs_engine_withdraw(). */
void
cs_self_fencing_withdraw (CsEngine *self)
{
  self->watch->is_withdrawn = self->due->promise = TRUE;
}
