/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster.h"

G_BEGIN_DECLS

/**
 * AdminColumn:
 * @interface: that of the objects in the list, without `org.cluster.`
 * @property: its name on the bus
 * @title: what people read: admin_column_get_title()
 *
 * A column of a list of objects. The first is the name, with the state before it.
 */
typedef struct
{
  const char *interface;
  const char *property;
  const char *title;
} AdminColumn;

const AdminColumn *admin_column_next         (GType              item_type,
                                              const AdminColumn *previous);
const char        *admin_column_get_title    (const AdminColumn *self);
char              *admin_column_dup_text     (const AdminColumn *self,
                                              ClusterObject     *object);
char              *admin_column_dup_sort_key (const AdminColumn *self,
                                              ClusterObject     *object);
gboolean           admin_column_is_touched   (const AdminColumn *self,
                                              const char * const *properties);

G_END_DECLS
