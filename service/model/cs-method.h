/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/**
 * CsMethodFlags:
 * @CS_METHOD_CHANGES: the last argument is `options`, which may hold the options of every changing method
 * @CS_METHOD_OPTIONS: the last argument holds only the method's own options
 * @CS_METHOD_FENCING_POLICY: needs the action `force` when its properties set FencingPolicy to `none`
 * @CS_METHOD_EXCLUSIVE: changes the structure, so the engine runs it alone
 * @CS_METHOD_SHARED: adds to the structure, so the engine runs it beside other additions only
 * @CS_METHOD_LARGE: reads the whole cluster, partly after its turn has ended, so each user has one such call at a time
 *
 * The flags of a row in cs-method-table.h.
 */
typedef enum
{
  CS_METHOD_CHANGES = 1 << 0,
  CS_METHOD_OPTIONS = 1 << 1,
  CS_METHOD_FENCING_POLICY = 1 << 2,
  CS_METHOD_EXCLUSIVE = 1 << 3,
  CS_METHOD_SHARED = 1 << 4,
  CS_METHOD_LARGE = 1 << 5,
} CsMethodFlags;

G_END_DECLS
