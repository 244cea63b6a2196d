/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gio/gio.h>

#include "cs-order.h"
#include "cs-report.h"

G_BEGIN_DECLS

#define CS_MONITOR_INTERFACE "org.cluster.ResourceMonitor"
#define CS_MONITOR_PATH "/org/cluster/ResourceMonitor"
#define CS_MONITOR_SOCKET "monitor.sock"

/* Versions of the protocol; org.cluster.ResourceMonitor.xml has the rules. 6: release 0.5. 7: release 0.6.
 * Every release raises it, because that is how clusterd recognizes a monitor with an old module. */
#define CS_MONITOR_PROTOCOL_OLDEST 6
#define CS_MONITOR_PROTOCOL 7

#define CS_WIRE_ORDER "(usta{sv})"
#define CS_WIRE_REPORT "(ustuuus)"
/* A report about an instance of a clone: the above, then role, succeeded and wants_notify. */
#define CS_WIRE_ROLE_REPORT "(" CS_WIRE_REPORT "ubb)"
/* A report about a live migration: a plain report, then copy and succeeded. */
#define CS_WIRE_MIGRATION_REPORT "(" CS_WIRE_REPORT "ub)"
#define CS_WIRE_HEALTH_REPORT "(s" CS_HEALTH_TYPE ")"
#define CS_WIRE_CHECK_REPORT "(s" CS_HEALTH_RESULT_TYPE ")"
#define CS_WIRE_DIAGNOSIS_REPORT "(s" CS_HEALTH_DIAGNOSIS_TYPE ")"
/* The answer to a probe order: resource ID, run number, result, role, message. */
#define CS_WIRE_PROBE_REPORT "(stuus)"
#define CS_WIRE_HELD_ROLES "a{s(ub)}"
#define CS_WIRE_HELD "(stus)"

/* A monitor runs a probe as Control with this verb, which a clusterd of release 0.5 also sends. Output: result u (#CsProbeResult), message s, role u. */
#define CS_WIRE_PROBE_VERB "org.cluster.probe"
/* A review travels as Control with this verb, and its input is the configuration. Output: items (%CLUSTER_REVIEW_TYPE), and replaced b: an upgrade has
 * replaced the monitor's program or module. */
#define CS_WIRE_REVIEW_VERB "org.cluster.review"
#define CS_WIRE_REVIEW_MAX (256 * 1024)

/* Control of a type with this verb has the host take a step with a resource's declared files. Input: step s, config
 * a{sv}, input a{sv}. Only clusterd may send it, because the output can hold secrets. */
#define CS_WIRE_CONFIGURATION_VERB "org.cluster.configuration"

/* For a type with the verb `inspect`, whose input it takes. The output is the common properties of a health check. */
#define CS_WIRE_CHOOSE_CHECK_VERB "org.cluster.choose-check"

/* The longest message of a report, in bytes: more than anybody reads, less than what would fill clusterd. */
#define CS_WIRE_MESSAGE_MAX 4096
/* The largest health report, in bytes. The limits of the Resource API keep a module below it. */
#define CS_WIRE_HEALTH_MAX 65536

GVariant *cs_order_to_wire           (const CsOrder   *order);
CsOrder  *cs_order_from_wire         (GVariant        *wire,
                                      GError         **error);
gboolean  cs_order_lookup_priority   (const CsOrder *order, guint *priority);
guint     cs_order_get_probe_timeout (const CsOrder *order);
void      cs_report_take_probe_output (CsReport *report, GVariant *output, const GError *error);
GVariant *cs_report_to_wire          (const CsReport  *report);
CsReport *cs_report_from_wire        (GVariant        *wire,
                                      GError         **error);
gboolean  cs_resource_id_is_valid    (const char      *id);
char     *cs_wire_dup_message        (const char      *message);

G_END_DECLS
