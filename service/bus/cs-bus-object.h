/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gio/gio.h>

#include "cs-path.h"

G_BEGIN_DECLS

/**
 * CsBusObject:
 * @kind: its kind
 * @id: its id
 * @path: its path
 * @entry: (nullable): what was told last: one entry of GetManagedObjects, `{oa{sa{sv}}}`; %NULL: nobody was told of it
 * @shared: (nullable): what other objects show of it: the owner of a group, the name of a resource
 * @link: (nullable): its place in the queue of those to tell about
 *
 * One object on the bus.
 */
typedef struct
{
  CsObjectKind kind;
  char *id;
  char *path;
  GVariant *entry;
  char *shared;
  GList *link;
} CsBusObject;

CsBusObject *cs_bus_object_new          (CsObjectKind kind, const char *id);
void         cs_bus_object_free         (CsBusObject *self);
GVariant    *cs_bus_object_get          (CsBusObject *self, const char *interface);
void         cs_bus_object_update       (CsBusObject *self, GDBusConnection *connection, GVariant *interfaces);
void         cs_bus_object_tell_removed (CsBusObject *self, GDBusConnection *connection);

G_END_DECLS
