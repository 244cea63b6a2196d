/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-review-kind.h"
#include "cs-monitor-pool-private.h"
#include "cs-monitor-wire.h"

/*
 * A probe needs no route, and it always ends, even if the monitor dies. Probes travel in batches with the other orders.
 * A probe order with the key Review is a control call instead, and ends with a %CS_REPORT_REVIEWED.
 */

#define REVIEW_TIMEOUT_MS 90000

typedef struct
{
  CsPoolMember *member;
  guint64 serial;   /* its run number on the wire: the engine's probes and health checks count separately */
  CsReport *report; /* for the engine; its result is unknown until the monitor answers */
  guint timeout;
} Probe;

static void
probe_free (gpointer data)
{
  Probe *probe = data;

  g_clear_handle_id (&probe->timeout, g_source_remove);
  g_clear_pointer (&probe->report, cs_report_free);
  g_free (probe);
}

static void
finish (Probe *probe, const char *message)
{
  CsPoolMember *member = probe->member;
  CsReport *report = g_steal_pointer (&probe->report);

  report->message = g_strdup (message);
  g_hash_table_remove (member->probes, &probe->serial);
  cs_pool_emit_report (member->pool, report);
}

static gboolean
timeout_cb (gpointer user_data)
{
  Probe *probe = user_data;

  probe->timeout = 0;
  finish (probe, _ ("the module did not respond in time; the call may still be running"));
  return G_SOURCE_REMOVE;
}

static CsPoolMember *
find_holder (CsMonitorPool *pool, const char *resource_id)
{
  CsPoolRoute *route = g_hash_table_lookup (pool->routes, resource_id);

  return route != NULL && route->state == CS_RESOURCE_ONLINE ? route->member : NULL;
}

static GVariant *
add_old_code (GVariant *items)
{
  GVariantBuilder all;

  g_variant_builder_init (&all, G_VARIANT_TYPE (CLUSTER_REVIEW_TYPE));
  for (gsize i = 0; i < g_variant_n_children (items); i++)
    {
      g_autoptr (GVariant) item = g_variant_get_child_value (items, i);

      g_variant_builder_add_value (&all, item);
    }
  g_variant_builder_add (&all, "(yss)", CLUSTER_REVIEW_OLD_CODE, "", "");
  return g_variant_ref_sink (g_variant_builder_end (&all));
}

/* The monitor keeps its resources, gets no new ones, and exits when they have left. */
static void
retire (CsPoolMember *member)
{
  member->is_outdated = TRUE;
  if (member->n_active == 0)
    cs_pool_member_rest (member);
}

typedef struct
{
  CsReport *report;
  CsMonitor *monitor; /* (nullable): the one that was asked */
} Review;

static void
reviewed_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  CsMonitorPool *pool = CS_MONITOR_POOL (source);
  g_autofree Review *review = user_data;
  g_autoptr (CsMonitor) monitor = review->monitor;
  g_autoptr (GError) error = NULL;
  g_autoptr (GVariant) output = cs_monitors_control_finish (CS_MONITORS (source), result, &error);
  g_autoptr (GVariant) items =
    output != NULL ? g_variant_lookup_value (output, "items", G_VARIANT_TYPE (CLUSTER_REVIEW_TYPE)) : NULL;
  CsReport *report = review->report;
  CsPoolMember *holder = find_holder (pool, report->resource_id);
  gboolean is_replaced = FALSE;

  if (output != NULL)
    g_variant_lookup (output, "replaced", "b", &is_replaced);
  for (guint i = 0; is_replaced && i < pool->members->len; i++)
    if (((CsPoolMember *) pool->members->pdata[i])->monitor == monitor)
      retire (pool->members->pdata[i]);
  if (items == NULL || g_variant_get_size (items) > CS_WIRE_REVIEW_MAX)
    report->message = cs_wire_dup_message (error != NULL ? error->message : _ ("the review is too large"));
  else
    report->review = holder != NULL && holder->is_outdated ? add_old_code (items) : g_variant_ref (items);
  cs_pool_emit_report (pool, report);
}

static GVariant *
build_input (CsMonitorPool *pool, const CsOrder *order)
{
  g_autoptr (GVariant) properties = g_variant_lookup_value (order->config, "Private", G_VARIANT_TYPE_VARDICT);
  g_autoptr (GVariant) started = NULL;
  GVariantDict input;

  if (properties != NULL && find_holder (pool, order->resource_id) != NULL)
    started = cs_active_record_read_started (pool->active, order->resource_id, properties);
  if (started == NULL)
    return g_variant_ref (order->config);
  g_variant_dict_init (&input, order->config);
  g_variant_dict_insert_value (&input, "Started", started);
  return g_variant_ref_sink (g_variant_dict_end (&input));
}

/* @order: a %CS_ORDER_PROBE with the key Review. An outdated monitor is not asked. */
static void
give_review (CsMonitorPool *pool, const CsOrder *order)
{
  g_autoptr (GVariant) input = build_input (pool, order);
  CsPoolRoute *route = g_hash_table_lookup (pool->routes, order->resource_id);
  const char *id = route != NULL && route->member->is_outdated ? NULL : order->resource_id, *type = "";
  Review *review = g_new0 (Review, 1);
  CsPoolMember *member;

  g_variant_lookup (input, "Type", "&s", &type);
  member = cs_pool_member_for_call (pool, type, id, input, NULL);
  review->monitor = member != NULL ? g_object_ref (member->monitor) : NULL;
  review->report = cs_report_new (CS_REPORT_REVIEWED, order->resource_id, order->run);
  cs_monitors_control_async (CS_MONITORS (pool), type, id, id != NULL ? input : NULL, CS_WIRE_REVIEW_VERB, input,
                             REVIEW_TIMEOUT_MS, NULL, reviewed_cb, review);
}

/* Returns: (transfer full): a table for CsPoolMember.probes */
GHashTable *
cs_pool_probes_new (void)
{
  return g_hash_table_new_full (g_int64_hash, g_int64_equal, NULL, probe_free);
}

/* @order: (transfer full): a %CS_ORDER_PROBE */
void
cs_pool_give_probe (CsMonitorPool *pool, CsOrder *order)
{
  g_autoptr (CsOrder) owned = order;
  g_autoptr (GError) error = NULL;
  const char *type = "";
  CsPoolMember *member;
  CsReport *report;
  Probe *probe;

  if (g_variant_lookup (order->config, "Review", "&s", NULL))
    {
      give_review (pool, order);
      return;
    }
  report = cs_report_new (CS_REPORT_PROBED, order->resource_id, order->run);
  report->probe = CS_PROBE_UNKNOWN;
  g_variant_lookup (order->config, "Type", "&s", &type);
  member = cs_pool_member_for_call (pool, type, order->resource_id, order->config, &error);
  if (member == NULL)
    {
      report->message = g_strdup (error->message);
      cs_pool_emit_later (pool, report);
      return;
    }
  order->run = ++member->last_probe;
  probe = g_new (Probe, 1);
  *probe = (Probe){ member, order->run, report, g_timeout_add (cs_order_get_probe_timeout (order), timeout_cb, probe) };
  g_hash_table_insert (member->probes, &probe->serial, probe);
  cs_monitor_give (member->monitor, g_steal_pointer (&owned));
}

/* @answer: a %CS_REPORT_PROBED from @member. It is dropped if the probe has timed out, or was never given to @member.
 */
void
cs_pool_take_probed (CsPoolMember *member, const CsReport *answer)
{
  Probe *probe = g_hash_table_lookup (member->probes, &answer->run);

  if (probe == NULL || !g_str_equal (probe->report->resource_id, answer->resource_id))
    return;
  probe->report->probe = answer->probe;
  probe->report->role = answer->role;
  finish (probe, answer->message);
}

/* Answers the open probes of a monitor that has ended. */
void
cs_pool_fail_probes (CsPoolMember *member, const char *message)
{
  g_autoptr (GList) probes = g_hash_table_get_values (member->probes);

  for (GList *link = probes; link != NULL; link = link->next)
    finish (link->data, message);
}
