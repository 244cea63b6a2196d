/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/*
 * An event is an a{sv}: what happened or was decided, kept in the database, shown by Cluster.Events and told by the signal Cluster.Event.
 *   time t        microseconds UTC
 *   severity s    info, notice, warning, error, critical
 *   kind s        resource-online, resource-failed, group-online, restart, gave-up, configuration, …
 *   object o      what it is about
 *   name s        its name then
 *   message s     a sentence
 *   rule s        (decisions) the rule that decided
 *   inputs a{sv}  (decisions) what it was decided from
 *   node s        (some) the name of the node that reported it
 * The database adds: id t (rises; unique).
 */

#define CS_EVENT_INFO "info"
#define CS_EVENT_NOTICE "notice"
#define CS_EVENT_WARNING "warning"
#define CS_EVENT_ERROR "error"
#define CS_EVENT_CRITICAL "critical"

GVariant *cs_event_new (gint64 time_us, const char *severity, const char *kind, const char *object, const char *name,
                        const char *rule, GVariant *inputs, const char *message);

G_END_DECLS
