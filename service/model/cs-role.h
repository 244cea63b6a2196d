/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/**
 * CsRole:
 * @CS_ROLE_NONE: the resource is not promotable, is not in a clone with primaries, or does not run
 * @CS_ROLE_REPLICA: it is promotable and runs as a replica
 * @CS_ROLE_PRIMARY: it runs as a primary
 * @CS_ROLE_UNKNOWN: a promotion or demotion is running or has failed, so it may be a primary
 *
 * The role of one resource on one node, as its monitor knows it. The numbers are those of #ClusterRole, and are sent
 * between processes.
 */
typedef enum
{
  CS_ROLE_NONE,
  CS_ROLE_REPLICA,
  CS_ROLE_PRIMARY,
  CS_ROLE_UNKNOWN,
} CsRole;

G_END_DECLS
