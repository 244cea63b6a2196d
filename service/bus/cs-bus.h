/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-model.h"
#include "cs-request.h"

G_BEGIN_DECLS

/**
 * CsBusHandler:
 * @request: a call that passed the gate, with its options checked; take a reference to answer it later
 * @user_data: as given
 *
 * Carries out a call. A request that nobody holds any more is answered with an error.
 */
typedef void (*CsBusHandler) (CsRequest *request, gpointer user_data);

/**
 * CsBus:
 *
 * The model on D-Bus: its objects below %CS_PATH_ROOT, an ObjectManager of our own, one dispatcher and one gate for every call.
 */
#define CS_TYPE_BUS (cs_bus_get_type ())
G_DECLARE_FINAL_TYPE (CsBus, cs_bus, CS, BUS, GObject)

CsBus   *cs_bus_new          (CsModel *model, GDBusConnection *connection, CsBusHandler handler, gpointer user_data);
void     cs_bus_set_alone    (CsBus *self);
gboolean cs_bus_export       (CsBus *self, GError **error);
void     cs_bus_close        (CsBus *self);
void     cs_bus_set_fact     (CsBus *self, const char *interface, const char *property, GVariant *value);
void     cs_bus_emit_event   (CsBus *self, GVariant *event);
void     cs_bus_tell_step    (CsBus *self);
void     cs_bus_run_later    (CsBus *self, GSourceFunc function, gpointer user_data);
void     cs_bus_emit_changed (CsBus *self, guint64 revision, const char *const *keys);

G_END_DECLS
