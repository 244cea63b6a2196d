/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-demo-outages.h"

/* Gives the groups of the demo a past. */

#define AGE_US (31 * G_TIME_SPAN_DAY)

static const struct
{
  const char *group;
  guint minutes_ago;
  guint seconds;
  CsPeriodKind kind;
  const char *node; /* that served the group until then, or NULL for the same as now */
  const char *cause;
  const char *text;
} outages[] = {
  { "database", 13000, 1500, CS_PERIOD_PLANNED, NULL, "offline", N_ ("Taken offline") },
  { "mail", 4400, 9, CS_PERIOD_PLANNED, "1", "move", N_ ("Moving to another node") },
  { "sessions", 2900, 240, CS_PERIOD_UNPLANNED, "3", "node-lost", NULL },
  { "web-shop", 2900, 41, CS_PERIOD_UNPLANNED, "3", "node-lost", NULL },
  { "wiki", 310, 75, CS_PERIOD_UNPLANNED, NULL, "resource-failed", N_ ("The process was killed") },
};

static void
add_outages (CsModel *model, CsTrack *track, gint64 now_us)
{
  for (guint i = 0; i < G_N_ELEMENTS (outages); i++)
    {
      const char *other = outages[i].node != NULL ? cs_model_get_name (model, CS_OBJECT_NODE, outages[i].node) : NULL;
      const char *node = other != NULL ? other : cs_periods_get (track->periods, 0)->node;
      gint64 start_us = now_us - outages[i].minutes_ago * G_TIME_SPAN_MINUTE;
      g_autofree char *text = NULL;

      if (!g_str_equal (track->name, outages[i].group))
        continue;
      text =
        outages[i].text != NULL ? g_strdup (_ (outages[i].text)) : g_strdup_printf (_ ("Node “%s” was lost"), node);
      cs_periods_paint (track->periods, CS_PERIOD (start_us, outages[i].kind, node, outages[i].cause, text),
                        start_us + outages[i].seconds * G_TIME_SPAN_SECOND);
      cs_periods_paint (track->periods, CS_PERIOD (now_us - AGE_US, CS_PERIOD_ONLINE, node, "", ""), start_us);
    }
}

/* Whether @service has recorded all groups of the table as online. A node learns that a little after their owners. */
gboolean
cs_demo_outages_can_add (CsService *service)
{
  CsOutageLog *log = cs_service_get_outage_log (service);

  for (guint i = 0; i < G_N_ELEMENTS (outages); i++)
    {
      g_autofree char *id = cs_model_find (cs_service_get_model (service), CS_OBJECT_GROUP, outages[i].group);
      const CsTrack *track = id != NULL ? g_tree_lookup (log->tracks, id) : NULL;

      if (track == NULL || cs_periods_get (track->periods, (int) track->periods->len - 1)->kind != CS_PERIOD_ONLINE)
        return FALSE;
    }
  return TRUE;
}

/* A group that is online now has been so for a month, apart from the outages of the table. */
void
cs_demo_outages_add (CsService *service, gint64 now_us)
{
  CsOutageLog *log = cs_service_get_outage_log (service);

  for (GTreeNode *node = g_tree_node_first (log->tracks); node != NULL; node = g_tree_node_next (node))
    {
      CsTrack *track = g_tree_node_value (node);
      CsPeriod last = *cs_periods_get (track->periods, (int) track->periods->len - 1);
      gint64 end_us = last.start_us;

      if (last.kind != CS_PERIOD_ONLINE && last.kind != CS_PERIOD_UNPLANNED)
        continue;
      last.start_us = now_us - AGE_US;
      last.kind = CS_PERIOD_ONLINE;
      cs_periods_paint (track->periods, &last, end_us);
      add_outages (cs_service_get_model (service), track, now_us);
      cs_outage_log_touch (log, track);
    }
}
