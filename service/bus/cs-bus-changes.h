/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-bus-objects.h"

G_BEGIN_DECLS

typedef struct _CsBusChanges CsBusChanges;

CsBusChanges *cs_bus_changes_new  (CsBusSignals *signals, CsBusObjects *objects);
void          cs_bus_changes_free (CsBusChanges *self);
void          cs_bus_changes_add  (CsBusChanges *self, guint64 revision, const char *const *keys);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsBusChanges, cs_bus_changes_free)

G_END_DECLS
