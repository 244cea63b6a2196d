/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-due.h"
#include "cs-detection.h"
#include "cs-engine-state.h"
#include "cs-listening.h"
#include "cs-ownership.h"
#include "cs-phrase.h"
#include "cs-presence.h"
#include "cs-run.h"
#include "cs-timers.h"

/*
 * The quorum may have been forced while this machine was off, and it may be a majority of the old database all the same. Only the others can tell
 * it, and Corosync begins with a ring of one: so it listens for them before it admits, cuts off or starts anything. Source: docs/decisions/0023.
 */

/* In times that the network takes to notice a death: one for the links to come up, and two regroups. */
#define DETECTIONS 3

/* A node that is there with a database of a later generation, or NULL. */
static const char *
find_overruling (CsEngine *self)
{
  CsMembership *membership = self->presence->membership;

  for (guint i = 0; i < membership->members->len; i++)
    {
      CsMember *member = membership->members->pdata[i];
      const char *name;

      if (member->generation <= membership->generation || g_str_equal (member->node, cs_model_get_local_node_id (self->model)))
        continue;
      name = cs_model_get_name (self->model, CS_OBJECT_NODE, member->node);
      return name != NULL ? name : member->node;
    }
  return NULL;
}

/* On a machine that is there the groups may run on while its service is started anew. */
static gint64
get_patience (CsEngine *self,
              CsNode   *node)
{
  CsMembership *membership = self->presence->membership;
  /* Detection=fast does not make links come up sooner. */
  guint least_ms = cs_detection_get_configured (self->model) == CS_DETECTION_FAST ? cs_detection_get_time_ms (CS_DETECTION_NORMAL, 2) : 0;
  gint64 merge_us = ((gint64) DETECTIONS * MAX (membership->detection_ms, least_ms) + membership->device_wait_ms) * G_TIME_SPAN_MILLISECOND;

  return cs_membership_has_machine (membership, node->id) ? MAX (merge_us, CS_PRESENCE_AWAY_US) : merge_us;
}

/* Of the other nodes that have not spoken, the one that is waited for longest, or NULL. */
static CsNode *
find_unheard (CsEngine *self)
{
  g_autoptr(GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);
  CsMembership *membership = self->presence->membership;
  CsNode *unheard = NULL;

  for (guint i = 0; i < nodes->len; i++)
    {
      CsNode *node = nodes->pdata[i];

      if (!node->is_local && cs_membership_find (membership, node->id) == NULL &&
          (unheard == NULL || get_patience (self, node) > get_patience (self, unheard)))
        unheard = node;
    }
  return unheard;
}

/* Returns: (transfer full) (nullable): what is still waited for */
static char *
wait_for_others (CsEngine *self)
{
  CsListening *listening = self->listening;
  CsMembership *membership = self->presence->membership;
  CsNode *unheard = find_unheard (self);
  gint64 patience_us;

  if (unheard == NULL)
    return NULL;
  if (cs_membership_find (membership, cs_model_get_local_node_id (self->model)) == NULL)
    {
      listening->since_us = 0;
      return g_strdup (_("this node has not rejoined the cluster since its service started"));
    }
  if (listening->since_us == 0)
    listening->since_us = self->now.steady_us;
  patience_us = get_patience (self, unheard);
  if (membership->detection_ms == 0 || self->now.steady_us >= listening->since_us + patience_us || !cs_ownership_is_cold_start (self))
    return NULL;
  cs_timers_set (self->timers, CS_TIMER_LISTENING, "", listening->since_us + patience_us);
  return g_strdup_printf (_("this node has just started and waits for “%s” for up to %s, in case quorum was forced "
                            "there"),
                          cs_node_get_name (unheard), CS_DURATION ((patience_us + G_USEC_PER_SEC - 1) / G_USEC_PER_SEC * 1000));
}

CsListening *
cs_listening_new (void)
{
  return g_new0 (CsListening, 1);
}

void
cs_listening_free (CsListening *self)
{
  g_free (self->why);
  g_free (self);
}

/* Before anything else is decided. */
void
cs_listening_look (CsEngine *self)
{
  CsListening *listening = self->listening;
  g_autofree char *why = NULL, *rival = cs_listening_dup_rival_name (self);
  const char *overruling;

  if (!self->is_started)
    return;
  overruling = find_overruling (self);
  if (overruling != NULL)
    {
      listening->since_us = 0;
      why = g_strdup_printf (_("the cluster has continued without this node, which is waiting for the new database from “%s”"), overruling);
    }
  else if (rival != NULL)
    why = g_strdup_printf (_("the cluster database on “%s” has another history; see “cluster problems”"), rival);
  else if (!listening->is_over)
    {
      why = wait_for_others (self);
      listening->is_over = why == NULL;
    }
  if (g_strcmp0 (why, listening->why) == 0)
    return;
  g_free (listening->why);
  listening->why = g_steal_pointer (&why);
  cs_due_mark_all (self);
  cs_engine_mark_all (self);
}

/* (transfer full) (nullable): for people: what this node waits for. That it has no majority matters more than that it listens. */
char *
cs_listening_describe (CsEngine *self)
{
  const char *why = self->listening->why;

  return why != NULL && (self->presence->membership->has_quorum || self->listening->rival != 0 || find_overruling (self) != NULL) ? g_strdup (why) : NULL;
}

/* While two histories compete, neither side may start or fence anything. */
void
cs_listening_set_rival (CsEngine *self, guint32 node)
{
  self->listening->rival = node;
}

/* Returns NULL if there is no rival, and its ID if this history does not know the node. */
char *
cs_listening_dup_rival_name (CsEngine *self)
{
  g_autofree char *id = self->listening->rival != 0 ? g_strdup_printf ("%u", self->listening->rival) : NULL;
  const char *name = id != NULL ? cs_model_get_name (self->model, CS_OBJECT_NODE, id) : NULL;

  return g_strdup (name != NULL ? name : id);
}
