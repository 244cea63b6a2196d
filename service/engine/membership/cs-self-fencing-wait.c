/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-decision.h"
#include "cs-doubt.h"
#include "cs-due.h"
#include "cs-engine-state.h"
#include "cs-fencing-order.h"
#include "cs-ownership-change.h"
#include "cs-ownership.h"
#include "cs-phrase.h"
#include "cs-presence.h"
#include "cs-protection.h"
#include "cs-self-fencing-wait.h"

/*
 * What a lost node promised is waited for. A lease is dated from an answer of the node to whoever led. This leader counts from the last answer
 * that it got itself, or from when a majority made it leader, whichever was later: no lease began after that (service/replication/protocol.md).
 */

/* Steady time when all that the node ran has ended; G_MAXINT64: nothing sees to that, or it may be heard again at any moment. */
static gint64
ended_us (CsEngine *self,
          CsNode   *node)
{
  const CsMembership *membership = self->presence->membership;
  CsSelfFencing promise;
  gint64 heard_us;

  cs_protection_get_promise (node, &promise);
  if (!cs_protection_is_trusted (self->model, node) || membership->leads_since_us == 0 || promise.generation != membership->generation ||
      !cs_membership_is_silent (membership, node->id, &heard_us))
    return G_MAXINT64;
  return MAX (heard_us, membership->leads_since_us) + (gint64) promise.stops_ms * 1000;
}

/* A watchdog says nothing about what was started by hand. If only that is in question, fencing must go on. */
static gboolean
needs_device (CsEngine *self,
              CsNode   *node)
{
  g_autoptr(GHashTable) hosts = cs_ownership_collect_hosts (self);

  return !g_hash_table_contains (hosts, node->id) && cs_fencing_has_levels (self, node) && cs_doubt_is_node_awaited (self, node);
}

/* A part of what the node that leads decides: whose time is over is known to have stopped. */
void
cs_self_fencing_decide (CsDecision *self)
{
  CsEngine *engine = self->engine;
  g_autoptr(GPtrArray) nodes = cs_model_list (engine->model, CS_OBJECT_NODE);

  for (guint i = 0; i < nodes->len; i++)
    {
      CsNode *node = nodes->pdata[i];
      gint64 when_us;

      if (!g_str_equal (cs_properties_get_string (&node->properties, CS_NODE_MEMBERSHIP), CS_MEMBERSHIP_LOST) || g_hash_table_contains (self->admitted, node->id))
        continue;
      when_us = ended_us (engine, node);
      if (when_us == G_MAXINT64 || needs_device (engine, node))
        continue;
      if (when_us > engine->now.steady_us)
        {
          cs_due_coordinate_at (engine, when_us);
          continue;
        }
      cs_ownership_require_same (engine, cs_decision_get_change (self), CS_OBJECT_NODE, node->id, "SelfFencing");
      cs_decision_note_stopped (self, node, "watchdog");
    }
}

/* In how many seconds that is so at the latest; other nodes than the one that leads go by when the loss was noticed. -1: never. */
int
cs_self_fencing_get_rest (CsEngine *self,
                          CsNode   *node)
{
  gint64 when_us = cs_presence_leads (self) ? ended_us (self, node) : G_MAXINT64, rest_us;
  CsSelfFencing promise;

  cs_protection_get_promise (node, &promise);
  if (!cs_protection_is_trusted (self->model, node) || (cs_presence_leads (self) && when_us == G_MAXINT64))
    return -1;
  rest_us = when_us != G_MAXINT64 ? when_us - self->now.steady_us
                                  : (gint64) cs_properties_get_uint64 (&node->properties, CS_NODE_LOST_AT) + (gint64) promise.stops_ms * 1000 - self->now.wall_us;
  return (int) (CLAMP (rest_us, 0, (gint64) promise.stops_ms * 1000) / G_USEC_PER_SEC) + 1;
}

/* For people: what its watchdog does about the groups of a lost node, or NULL. */
char *
cs_self_fencing_describe (CsEngine *self,
                          CsNode   *node)
{
  CsSelfFencing promise;

  cs_protection_get_promise (node, &promise);
  if (!cs_protection_is_trusted (self->model, node))
    return NULL;
  return g_strdup_printf (_("its watchdog resets it within %s of the last contact, and failover follows"),
                          CS_DURATION ((promise.stops_ms + 999) / 1000 * 1000));
}
