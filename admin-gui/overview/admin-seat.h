/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-state.h"

G_BEGIN_DECLS

/**
 * AdminSeatKind:
 * @ADMIN_SEAT_NEVER: the group cannot run there
 * @ADMIN_SEAT_UNAVAILABLE: it is allowed there, but the node is down, paused or lacks a module
 * @ADMIN_SEAT_FULL: the free capacity of the node is less than its demands
 * @ADMIN_SEAT_FAILED: it may run there, but its last start there failed
 * @ADMIN_SEAT_POSSIBLE: it may run there
 * @ADMIN_SEAT_PREFERRED: it would rather run there
 * @ADMIN_SEAT_INCOMING: it is migrating there
 * @ADMIN_SEAT_TAKEN: the node owns it, or has an instance of it
 */
typedef enum
{
  ADMIN_SEAT_NEVER,
  ADMIN_SEAT_UNAVAILABLE,
  ADMIN_SEAT_FULL,
  ADMIN_SEAT_FAILED,
  ADMIN_SEAT_POSSIBLE,
  ADMIN_SEAT_PREFERRED,
  ADMIN_SEAT_INCOMING,
  ADMIN_SEAT_TAKEN,
} AdminSeatKind;

/**
 * AdminSeat:
 * @kind: what the node is to the group
 * @choice: its place among the preferred nodes, from 1; 0 when it has none
 * @state: (nullable): that of the group on its owner, or the state that makes the node unavailable
 * @role: (nullable): the role of its instance of a clone, translated
 * @has_history: whether the node is a standby or a replica, and the cluster records where groups ran
 * @last_ran_us: when the group last ran on that standby, or was primary on that replica; 0: never
 *
 * What a node is to a group: a cell of the board that shows who runs what.
 */
typedef struct
{
  AdminSeatKind kind;
  guint choice;
  const AdminState *state;
  const char *role;
  gboolean has_history;
  guint64 last_ran_us;
} AdminSeat;

AdminSeat admin_seat_of        (ClusterGroup    *group,
                                ClusterNode     *node);
char     *admin_seat_dup_text  (const AdminSeat *self);
char     *admin_seat_dup_proof (const AdminSeat *self);
char     *admin_seat_dup_words (ClusterGroup    *group);

G_END_DECLS
