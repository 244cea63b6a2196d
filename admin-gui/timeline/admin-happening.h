/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster.h"

G_BEGIN_DECLS

/**
 * AdminMark:
 * @ADMIN_MARK_NONE: a step of something larger, which needs no mark
 * @ADMIN_MARK_CHANGE: somebody changed the configuration, or asked for something
 * @ADMIN_MARK_MOVE: a group got another owner, or was to get one
 * @ADMIN_MARK_FENCING: a node was cut off, or was to be
 * @ADMIN_MARK_FAILURE: something failed
 *
 * What a timeline shows of an event: the worst last.
 */
typedef enum
{
  ADMIN_MARK_NONE,
  ADMIN_MARK_CHANGE,
  ADMIN_MARK_MOVE,
  ADMIN_MARK_FENCING,
  ADMIN_MARK_FAILURE,
} AdminMark;

/**
 * AdminHappening:
 * @kind: of events, as on the bus
 * @mark: what is shown
 * @before: (nullable): the state in which the object must have been
 * @after: (nullable): the state in which it left the object; %NULL: as before
 *
 * What events of a kind mean for what they happened to.
 */
typedef struct
{
  const char *kind;
  AdminMark mark;
  const char *before;
  const char *after;
} AdminHappening;

const AdminHappening *admin_happening_of         (ClusterEvent *event);
const AdminHappening *admin_happening_of_change  (void);
const char           *admin_mark_get_word        (AdminMark     mark);

G_END_DECLS
