/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-form.h"

G_BEGIN_DECLS

/**
 * AdminChange:
 * @index: which object of the form
 * @path: that object
 * @method: a changing method of its interface
 * @arguments: what the method is given, without the options
 *
 * A call that makes a part of what was written in a form come true.
 */
typedef struct
{
  guint index;
  char *path;
  const char *method;
  GVariant *arguments;
} AdminChange;

GPtrArray *admin_change_list         (AdminForm     *form,
                                      GHashTable    *nodes,
                                      AdminProperty *only);
char      *admin_change_list_command (AdminForm  *form,
                                      GHashTable *nodes);
char      *admin_change_list_creation (AdminForm         *form,
                                       GHashTable        *nodes,
                                       const char *const *options);

G_END_DECLS
