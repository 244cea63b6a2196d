/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-bus-action.h"
#include "cs-method.h"

G_BEGIN_DECLS

/**
 * CsBusRule:
 * @interface: name of the interface
 * @method: name of the method
 * @action: what the caller must be allowed to do
 * @flags: how the call is handled
 * @options: (nullable): its own options as `name:type name:type`, types as D-Bus signatures
 * @is_answered_here: the bus layer answers it itself
 *
 * What the bus layer needs of a row in cs-method-table.h.
 */
typedef struct
{
  const char *interface;
  const char *method;
  CsBusAction action;
  CsMethodFlags flags;
  const char *options;
  gboolean is_answered_here;
} CsBusRule;

const CsBusRule *cs_bus_rule_lookup      (const char *interface, const char *method);
gboolean         cs_bus_rule_find_option (const CsBusRule *self, const char *name, char **type);

G_END_DECLS
