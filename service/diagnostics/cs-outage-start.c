/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-engine.h"
#include "cs-group-links.h"
#include "cs-outage-start.h"
#include "cs-phase.h"
#include "cs-presence.h"

/* An unplanned outage starts with the first missed check or the silence of the node, not with their detection. */

static CsNode *
find_node (CsModel *model, const char *name)
{
  g_autoptr (GPtrArray) nodes = cs_model_list (model, CS_OBJECT_NODE);

  for (guint i = 0; i < nodes->len; i++)
    if (g_str_equal (cs_node_get_name (nodes->pdata[i]), name))
      return nodes->pdata[i];
  return NULL;
}

/* A node on which no group waits for fencing is lost only for a moment. An event then shows that it has failed. */
static gboolean
is_lost (CsEngine *engine, CsNode *node, gboolean has_failed)
{
  const char *membership = cs_properties_get_string (&node->properties, CS_NODE_MEMBERSHIP);

  return g_str_equal (membership, CS_MEMBERSHIP_LOST) || g_str_equal (membership, CS_MEMBERSHIP_FENCED)
         || (has_failed && !cs_presence_is_member (engine, node->id));
}

/* Returns why @group could not stay on @node, if a failure is the cause. Otherwise the result is not failed. */
static CsServing
judge_node (CsEngine *engine, CsGroup *group, CsNode *node, gboolean has_failed)
{
  g_autoptr (GPtrArray) followed = cs_serving_list_followed (engine, group, node->id);
  CsServing left = { .state = CS_SERVING_FAILED, .cause = "dependency" };

  if (is_lost (engine, node, has_failed))
    {
      left.cause = "node-lost";
      left.text = g_strdup_printf (_ ("Node “%s” was lost"), cs_node_get_name (node));
      left.silent_us = cs_serving_get_detection_us (engine);
    }
  for (guint i = 0; i < followed->len && left.text == NULL; i++)
    {
      g_auto (CsServing) provider = cs_serving_judge_server (engine, followed->pdata[i]);
      CsPhase phase = cs_phase_read (engine, followed->pdata[i]);

      /* An instance sends its dependents away before its check has failed. */
      if (provider.state == CS_SERVING_FAILED)
        left.text = g_steal_pointer (&provider.text);
      else if (provider.state != CS_SERVING_PENDING && phase.kind == CS_PHASE_ONLINE && phase.is_stalled)
        left.text = g_strdup_printf (_ ("“%s” misses its health check on node “%s”"),
                                     cs_group_get_name (followed->pdata[i]), cs_node_get_name (node));
      left.silent_us = provider.silent_us;
    }
  if (left.text == NULL)
    left.state = CS_SERVING_ONLINE;
  return left;
}

/* Whether @group must run beside @provider, or beside a part of it. Both are configured groups. */
gboolean
cs_outage_start_is_follower (CsModel *model, CsGroup *group, const CsGroup *provider)
{
  const GArray *links = cs_group_links_get (model, group);

  for (guint i = 0; i < links->len; i++)
    {
      const CsLink *link = &g_array_index (links, CsLink, i);

      if (g_str_equal (link->provider, provider->id) && cs_link_is_binding (link) && (link->flags & CS_LINK_SAME_NODE))
        return TRUE;
    }
  return FALSE;
}

/* Begins an unplanned outage if @group has just stopped serving on a node that has failed it. A quick failover shows no
 * failure in @serving, which describes the next node. @has_failed says that an event has reported a failure. */
void
cs_outage_start_note_departure (CsOutageLog *log,
                                CsEngine *engine,
                                CsGroup *group,
                                const CsServing *serving,
                                gboolean has_failed,
                                gint64 now_us)
{
  CsTrack *track = cs_outage_log_get (log, group->id, NULL);
  const CsPeriod *last = cs_track_get_last (track, 0);
  const CsPeriod *served = cs_track_get_last (track, last->kind == CS_PERIOD_UNKNOWN);
  g_auto (CsServing) left = { 0 };
  gint64 start_us;
  CsNode *node;

  if (served->kind != CS_PERIOD_ONLINE || *served->node == '\0' || serving->state == CS_SERVING_STOPPED
      || serving->state == CS_SERVING_FAILED || g_str_equal (serving->node, served->node))
    return;
  node = find_node (cs_engine_get_model (engine), served->node);
  if (node != NULL)
    left = judge_node (engine, group, node, has_failed);
  if (left.state != CS_SERVING_FAILED)
    return;
  start_us = MIN (now_us - MAX (left.silent_us, 1), last != served ? last->start_us : now_us);
  cs_outage_log_begin (
    log, track,
    CS_PERIOD (MAX (start_us, served->start_us + 1), CS_PERIOD_UNPLANNED, served->node, left.cause, left.text));
}

/* Moves the start of the last unplanned outage back to @silent_us, which this keeps up to date: the time since which
 * the group may not have served, or 0. @has_failed says that an event's failure has yet to be recorded. */
void
cs_outage_start_backdate (CsOutageLog *log,
                          CsTrack *track,
                          const CsServing *serving,
                          gint64 *silent_us,
                          gboolean has_failed,
                          gint64 now_us)
{
  int back = cs_track_get_last (track, 0)->kind == CS_PERIOD_ONLINE && serving->silent_us == 0;
  CsPeriod outage = *cs_track_get_last (track, back);
  const CsPeriod *before = cs_track_get_last (track, back + 1);
  gint64 end_us = outage.start_us;

  if (serving->silent_us != 0)
    {
      gint64 since_us =
        MAX (now_us - serving->silent_us, (outage.kind == CS_PERIOD_ONLINE ? &outage : before)->start_us + 1);

      *silent_us = *silent_us != 0 ? MIN (*silent_us, since_us) : since_us;
    }
  if (*silent_us == 0)
    return;
  outage.start_us = *silent_us;
  if (outage.kind == CS_PERIOD_UNPLANNED && before->kind == CS_PERIOD_ONLINE && outage.start_us < end_us)
    cs_outage_log_paint (log, track, &outage, end_us);
  if (outage.kind == CS_PERIOD_UNPLANNED || serving->state == CS_SERVING_STOPPED
      || serving->state == CS_SERVING_UNCHECKED || (back && !has_failed))
    *silent_us = 0;
}
