/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/**
 * AdminDatabaseKey:
 * @kind: (nullable): kind of the object that it belongs to, as the command calls it; %NULL: none
 * @id: the object; of what belongs to none, what people call its place
 * @property: the property, a private one as `private/NAME`; of what belongs to no object, the rest of the key
 *
 * A key of the cluster database taken apart.
 */
typedef struct
{
  const char *kind;
  char *id;
  char *property;
} AdminDatabaseKey;

AdminDatabaseKey *admin_database_key_parse   (const char       *key);
void              admin_database_key_free    (AdminDatabaseKey *self);
const char       *admin_database_key_kind_of (const char       *interface);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (AdminDatabaseKey, admin_database_key_free)

G_END_DECLS
