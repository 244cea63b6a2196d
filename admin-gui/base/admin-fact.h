/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/**
 * AdminFact:
 * @interface: that of the objects which have it, without `org.cluster.`
 * @group: what it stands under: admin_fact_get_group()
 * @property: its name on the bus
 * @title: what people read: admin_fact_get_title()
 *
 * A property that a page shows.
 */
typedef struct
{
  const char *interface;
  const char *group;
  const char *property;
  const char *title;
} AdminFact;

const AdminFact *admin_fact_next      (const char      *interface,
                                       const AdminFact *previous);
const char      *admin_fact_get_group (const AdminFact *self);
const char      *admin_fact_get_title (const AdminFact *self);

G_END_DECLS
