/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster.h"

G_BEGIN_DECLS

/**
 * AdminSeverity:
 * @ADMIN_SEVERITY_NONE: well, or as somebody wanted it
 * @ADMIN_SEVERITY_WARNING: somebody should look
 * @ADMIN_SEVERITY_ERROR: something does not work
 */
typedef enum
{
  ADMIN_SEVERITY_NONE,
  ADMIN_SEVERITY_WARNING,
  ADMIN_SEVERITY_ERROR,
} AdminSeverity;

/**
 * AdminState:
 * @name: as on the bus
 * @word: what people read, to be translated: admin_state_get_word()
 * @icon_name: its shape
 * @style: class of its colour
 * @severity: how bad it is
 *
 * How a state is shown: shape, word and colour, never colour alone. One table for all kinds of objects, so that a shape means one thing everywhere.
 */
typedef struct
{
  const char *name;
  const char *word;
  const char *icon_name;
  const char *style;
  AdminSeverity severity;
} AdminState;

const AdminState *admin_state_find     (const char       *name);
const AdminState *admin_state_of       (ClusterObject    *object);
const char       *admin_state_get_word (const AdminState *self);
char             *admin_state_describe (ClusterObject    *object,
                                        const AdminState *state);

G_END_DECLS
