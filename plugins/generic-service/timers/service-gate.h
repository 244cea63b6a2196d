/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

/* Holds each start of a service until the cluster lets it pass. Use it from one thread at a time. */
typedef struct ServiceGate ServiceGate;

ServiceGate *service_gate_new (const char *unit, GError **error);
void service_gate_free (ServiceGate *self);
void service_gate_pass (ServiceGate *self, const char *skipped_invocation);
void service_gate_tidy (ServiceGate *self);
char *service_gate_dup_last_result (const char *unit);
void service_gate_uninstall (const char *unit);
