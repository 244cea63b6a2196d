/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cluster-excerpt.h"
#include "cs-monitor-wire.h"
#include "cs-secret.h"

#define ID_LENGTH 16
#define PROBE_TIMEOUT_MS 180000

/**
 * cs_resource_id_is_valid:
 * @id: text
 *
 * Returns: whether it is a resource's id: 16 lower-case hexadecimal digits. It becomes part of file and cgroup names
 */
gboolean
cs_resource_id_is_valid (const char *id)
{
  return strlen (id) == ID_LENGTH && strspn (id, "0123456789abcdef") == ID_LENGTH;
}

/**
 * cs_wire_dup_message:
 * @message: (nullable): what a module said: any bytes
 *
 * A monitor of an earlier release hides only the secrets that it was given, so the receiver calls this too.
 *
 * Returns: (transfer full): @message without recognizable passwords, as valid UTF-8 of at most %CS_WIRE_MESSAGE_MAX
 *   bytes; empty for %NULL
 */
char *
cs_wire_dup_message (const char *message)
{
  g_autofree char *scrubbed = cs_secret_scrub (message != NULL ? message : "", NULL);

  return cluster_excerpt_bytes (scrubbed, CS_WIRE_MESSAGE_MAX);
}

/**
 * cs_order_to_wire:
 * @order: an order
 *
 * Returns: (transfer floating): what org.cluster.ResourceMonitor.Give carries for it
 */
GVariant *
cs_order_to_wire (const CsOrder *order)
{
  GVariant *config = order->config != NULL ? order->config : g_variant_new_array (G_VARIANT_TYPE ("{sv}"), NULL, 0);

  return g_variant_new ("(ust@a{sv})", order->kind, order->resource_id, order->run, config);
}

/**
 * cs_order_from_wire:
 * @wire: anything
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT: it is no order
 *
 * Returns: (transfer full): the order
 */
CsOrder *
cs_order_from_wire (GVariant  *wire,
                    GError   **error)
{
  g_autoptr(GVariant) config = NULL, copy = NULL;
  g_autoptr(GBytes) bytes = NULL;
  const char *id;
  guint64 run;
  guint kind;

  if (!g_variant_is_of_type (wire, G_VARIANT_TYPE (CS_WIRE_ORDER)))
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("rejected a command of type '%s'; expected '%s'"),
                   g_variant_get_type_string (wire), CS_WIRE_ORDER);
      return NULL;
    }
  g_variant_get (wire, "(u&st@a{sv})", &kind, &id, &run, &config);
  if (kind >= CS_ORDER_N_KINDS || (kind == CS_ORDER_PROBE && g_variant_n_children (config) == 0) || !cs_resource_id_is_valid (id))
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("rejected unknown command %u for resource '%.32s'"), kind, id);
      return NULL;
    }
  if (g_variant_n_children (config) == 0)
    return cs_order_new (kind, id, run, NULL);
  if (kind == CS_ORDER_PROBE)
    return cs_order_new (kind, id, run, config);
  /* A resource keeps its configuration, which would otherwise keep the whole batch of orders in memory. */
  bytes = g_bytes_new (g_variant_get_data (config), g_variant_get_size (config));
  copy = g_variant_ref_sink (g_variant_new_from_bytes (G_VARIANT_TYPE_VARDICT, bytes, g_variant_is_normal_form (config)));
  return cs_order_new (kind, id, run, copy);
}

/* Returns: whether @order is a start that waits for its turn. The end of a live migration does not, because the guest is paused. */
gboolean
cs_order_lookup_priority (const CsOrder *order,
                          guint         *priority)
{
  return order->kind == CS_ORDER_ONLINE && order->config != NULL && g_variant_lookup (order->config, "Priority", "u", priority)
         && !g_variant_lookup (order->config, "Resume", "b", NULL);
}

/* Returns: how long clusterd waits for the answer to a probe, in milliseconds */
guint
cs_order_get_probe_timeout (const CsOrder *order)
{
  guint timeout_ms = 0;

  g_variant_lookup (order->config, "DeadlockTimeoutMs", "u", &timeout_ms);
  return timeout_ms != 0 ? timeout_ms : PROBE_TIMEOUT_MS;
}

/* Anything but a known result is unknown. */
static void
set_probe (CsReport   *report,
           guint       result,
           guint       role,
           const char *message)
{
  report->probe = result > CS_PROBE_NONE && result <= CS_PROBE_MANAGED ? result : CS_PROBE_UNKNOWN;
  report->role = cs_probe_result_is_found (report->probe) || report->probe == CS_PROBE_MANAGED ? MIN (role, CS_ROLE_UNKNOWN) : CS_ROLE_NONE;
  report->message = *message != '\0' ? cs_wire_dup_message (message) : NULL;
}

/* Completes a %CS_REPORT_PROBED with the @output of %CS_WIRE_PROBE_VERB, or with its @error. */
void
cs_report_take_probe_output (CsReport     *report,
                             GVariant     *output,
                             const GError *error)
{
  guint result = CS_PROBE_UNKNOWN, role = CS_ROLE_NONE;
  const char *message = error != NULL ? error->message : "";

  if (error == NULL)
    {
      g_variant_lookup (output, "result", "u", &result);
      g_variant_lookup (output, "role", "u", &role);
      g_variant_lookup (output, "message", "&s", &message);
    }
  set_probe (report, result, role, message);
}

/**
 * cs_report_to_wire:
 * @report: a report; its @culprit and @process are clusterd's to know and not carried
 *
 * Returns: (transfer floating): what org.cluster.ResourceMonitor.Reported carries for it, or one of the other …Reported signals, depending on its type
 */
GVariant *
cs_report_to_wire (const CsReport *report)
{
  g_autofree char *message = cs_wire_dup_message (report->message);
  GVariant *plain;

  if (report->kind == CS_REPORT_HEALTH)
    return g_variant_new ("(s@" CS_HEALTH_TYPE ")", report->resource_id, report->health != NULL ? report->health : g_variant_new (CS_HEALTH_TYPE, NULL, NULL));
  if (report->kind == CS_REPORT_CHECK)
    return g_variant_new ("(s*)", report->resource_id, report->health);
  if (report->kind == CS_REPORT_PROBED)
    return g_variant_new (CS_WIRE_PROBE_REPORT, report->resource_id, report->run, report->probe, report->role, message);
  plain = g_variant_new (CS_WIRE_REPORT, report->kind, report->resource_id, report->run, report->state, report->verdict, report->checkpoint, message);
  if (cs_report_kind_is_migration (report->kind))
    return g_variant_new ("(@" CS_WIRE_REPORT "ub)", plain, report->copy, report->succeeded);
  if (report->kind != CS_REPORT_ANSWERED && report->role == CS_ROLE_NONE && !report->wants_notify)
    return plain;
  return g_variant_new ("(@" CS_WIRE_REPORT "ubb)", plain, report->role, report->succeeded, report->wants_notify);
}

static CsReport *
plain_report_from_wire (GVariant  *wire,
                        GError   **error)
{
  const char *id;
  const char *message;
  guint64 run;
  guint kind;
  guint state;
  guint verdict;
  guint checkpoint;
  CsReport *report;

  if (!g_variant_is_of_type (wire, G_VARIANT_TYPE (CS_WIRE_REPORT)))
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("rejected a report of type '%s'; expected '%s'"),
                   g_variant_get_type_string (wire), CS_WIRE_REPORT);
      return NULL;
    }
  g_variant_get (wire, "(u&stuuu&s)", &kind, &id, &run, &state, &verdict, &checkpoint, &message);
  if ((kind > CS_REPORT_FAILED && kind != CS_REPORT_ANSWERED && kind != CS_REPORT_REVIEW_DUE && !cs_report_kind_is_migration (kind))
      || state >= CS_RESOURCE_UNKNOWN || verdict > CS_VERDICT_CONFLICT || !cs_resource_id_is_valid (id))
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                   _("rejected unknown report %u (state %u, verdict %u) for resource '%.32s'"), kind, state, verdict, id);
      return NULL;
    }
  report = cs_report_new (kind, id, run);
  report->state = state;
  report->verdict = verdict;
  report->checkpoint = checkpoint;
  report->message = message[0] != '\0' ? cs_wire_dup_message (message) : NULL;
  return report;
}

static CsReport *
role_report_from_wire (GVariant  *wire,
                       GError   **error)
{
  g_autoptr(GVariant) plain = g_variant_get_child_value (wire, 0);
  CsReport *report = plain_report_from_wire (plain, error);
  guint role;

  if (report == NULL)
    return NULL;
  g_variant_get (wire, "(@" CS_WIRE_REPORT "ubb)", NULL, &role, &report->succeeded, &report->wants_notify);
  report->role = MIN (role, CS_ROLE_UNKNOWN);
  return report;
}

static CsReport *
migration_report_from_wire (GVariant  *wire,
                            GError   **error)
{
  g_autoptr(GVariant) plain = g_variant_get_child_value (wire, 0);
  CsReport *report = plain_report_from_wire (plain, error);
  guint copy;

  if (report == NULL)
    return NULL;
  g_variant_get (wire, "(@" CS_WIRE_REPORT "ub)", NULL, &copy, &report->succeeded);
  report->copy = copy <= CS_COPY_DEPARTED ? copy : CS_COPY_UNKNOWN;
  report->checkpoint = MIN (report->checkpoint, 100);
  return report;
}

static CsReport *
health_report_from_wire (CsReportKind   kind,
                         GVariant      *wire,
                         GError       **error)
{
  g_autoptr(CsReport) report = cs_report_new (kind, NULL, 0);

  g_variant_get (wire, "(s*)", &report->resource_id, &report->health);
  if (cs_resource_id_is_valid (report->resource_id) && g_variant_get_size (report->health) <= CS_WIRE_HEALTH_MAX)
    return g_steal_pointer (&report);
  g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("rejected a health report that is too large or has an invalid resource ID"));
  return NULL;
}

/* The receiver compares the resource ID with that of its probe. */
static CsReport *
probe_report_from_wire (GVariant *wire)
{
  CsReport *report = cs_report_new (CS_REPORT_PROBED, NULL, 0);
  const char *message;
  guint result, role;

  g_variant_get (wire, "(stuu&s)", &report->resource_id, &report->run, &result, &role, &message);
  set_probe (report, result, role, message);
  return report;
}

/**
 * cs_report_from_wire:
 * @wire: anything; a monitor holds a vendor's code, so nothing in it is believed
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT: it is no report that a monitor may make
 *
 * Returns: (transfer full): the report
 */
CsReport *
cs_report_from_wire (GVariant  *wire,
                     GError   **error)
{
  if (g_variant_is_of_type (wire, G_VARIANT_TYPE (CS_WIRE_ROLE_REPORT)))
    return role_report_from_wire (wire, error);
  if (g_variant_is_of_type (wire, G_VARIANT_TYPE (CS_WIRE_MIGRATION_REPORT)))
    return migration_report_from_wire (wire, error);
  if (g_variant_is_of_type (wire, G_VARIANT_TYPE (CS_WIRE_HEALTH_REPORT)))
    return health_report_from_wire (CS_REPORT_HEALTH, wire, error);
  if (g_variant_is_of_type (wire, G_VARIANT_TYPE (CS_WIRE_CHECK_REPORT)) || g_variant_is_of_type (wire, G_VARIANT_TYPE (CS_WIRE_DIAGNOSIS_REPORT)))
    return health_report_from_wire (CS_REPORT_CHECK, wire, error);
  if (g_variant_is_of_type (wire, G_VARIANT_TYPE (CS_WIRE_PROBE_REPORT)))
    return probe_report_from_wire (wire);
  return plain_report_from_wire (wire, error);
}
