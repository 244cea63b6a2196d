/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-bus-caller.h"

G_BEGIN_DECLS

/* Questions that polkit has at once; the others wait. The bus allows the service 128 pending replies in all. */
#define CS_BUS_GATE_USER_QUESTIONS_MAX 8
#define CS_BUS_GATE_QUESTIONS_MAX 64

#define CS_TYPE_BUS_GATE (cs_bus_gate_get_type ())
G_DECLARE_FINAL_TYPE (CsBusGate, cs_bus_gate, CS, BUS_GATE, GObject)

CsBusGate *cs_bus_gate_new          (GDBusConnection *connection);
gboolean   cs_bus_gate_is_open      (CsBusGate *self, CsBusCaller *caller, CsBusAction action);
void       cs_bus_gate_check_async  (CsBusGate *self, CsBusCaller *caller, CsBusAction action, gboolean may_ask,
                                     GVariant *details, GAsyncReadyCallback callback, gpointer user_data);
gboolean   cs_bus_gate_check_finish (CsBusGate *self, GAsyncResult *result, GError **error);

G_END_DECLS
