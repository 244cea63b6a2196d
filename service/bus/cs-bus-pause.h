/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-bus-objects.h"
#include "cs-bus-signals.h"
#include "cs-model.h"

G_BEGIN_DECLS

#define CS_BUS_PAUSE_MS 200

/* Pauses signals at the beginning of a move. The bus daemon and the clients would otherwise compete with the move for
 * the processors while the group is down. */
typedef struct CsBusPause CsBusPause;

CsBusPause *cs_bus_pause_new (CsBusSignals *signals, CsModel *model);
void cs_bus_pause_free (CsBusPause *self);
void cs_bus_pause_note_group (CsBusPause *self, const char *id);
gboolean cs_bus_pause_is_for_group (CsBusPause *self, const char *id);
void cs_bus_pause_note_rendered (CsBusPause *self, CsObjectKind kind, const char *id);
void cs_bus_pause_note_event (CsBusPause *self, GVariant *event);
void cs_bus_pause_run_later (CsBusPause *self, CsBusObjects *objects, GSourceFunc function, gpointer user_data);
void cs_bus_pause_end (CsBusPause *self);

G_END_DECLS
