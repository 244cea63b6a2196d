/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gio/gio.h>

#include "cs-bus-signals.h"
#include "cs-bus-table.h"
#include "cs-path.h"

G_BEGIN_DECLS

/**
 * CsBusObject:
 * @kind: its kind
 * @id: its id
 * @path: its path
 * @values: what was told last
 * @entry: (nullable): the same as an entry of GetManagedObjects, from when that was asked for until the next change
 * @is_told: InterfacesAdded was
 * @is_finished: it is a job, and Finished was told
 * @shared: (nullable): what other objects show of it: the owner of a group, the name of a resource
 * @link: (nullable): its place in the queue of those to tell about
 * @is_ahead: @link is in the queue that no rush holds up
 *
 * One object on the bus.
 */
typedef struct
{
  CsObjectKind kind;
  char *id;
  char *path;
  CsBusTable *values;
  GVariant *entry;
  gboolean is_told;
  gboolean is_finished;
  char *shared;
  GList *link;
  gboolean is_ahead;
} CsBusObject;

CsBusObject *cs_bus_object_new          (CsObjectKind kind, const char *id, CsBusTable *sibling);
void         cs_bus_object_free         (CsBusObject *self);
GVariant    *cs_bus_object_get          (CsBusObject *self, const char *interface);
GVariant    *cs_bus_object_get_entry    (CsBusObject *self);
void         cs_bus_object_tell         (CsBusObject *self, CsBusSignals *signals);
void         cs_bus_object_tell_removed (CsBusObject *self, CsBusSignals *signals);

G_END_DECLS
