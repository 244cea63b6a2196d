/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-action.h"

G_BEGIN_DECLS

/**
 * AdminChoice:
 * @ADMIN_CHOICE_NODE: path of the node, or of the group; none: the best one
 * @ADMIN_CHOICE_TEXT: the name, the revision, a number, or a path
 * @ADMIN_CHOICE_TYPE: name of the resource type, of its module, or of the fence agent; a control command; the ID of a problem; `server` for a witness server;
 *   the reboot policy of an update
 * @ADMIN_CHOICE_REASON: why, for the log
 * @ADMIN_CHOICE_CONFIRM: the name of the cluster, as typed
 * @ADMIN_CHOICE_FAILBACK: whether what was drained comes back: none, immediately or policy
 * @ADMIN_CHOICE_NODES: paths of nodes or groups, with spaces between them
 * @ADMIN_CHOICE_CONTENT: what is in the chosen file; the token of a witness server; the command of an update
 * @ADMIN_CHOICE_MERGE: `yes`: what the file does not mention stays
 * @ADMIN_CHOICE_LEVELS: names of fence devices, an `aas` as text; none: no device
 * @ADMIN_CHOICE_FLAGS: options of the method that are switched on, separated by blanks
 * @ADMIN_N_CHOICES: how many there are
 *
 * What can be chosen or typed for an action.
 */
typedef enum
{
  ADMIN_CHOICE_NODE,
  ADMIN_CHOICE_TEXT,
  ADMIN_CHOICE_TYPE,
  ADMIN_CHOICE_REASON,
  ADMIN_CHOICE_CONFIRM,
  ADMIN_CHOICE_FAILBACK,
  ADMIN_CHOICE_NODES,
  ADMIN_CHOICE_CONTENT,
  ADMIN_CHOICE_MERGE,
  ADMIN_CHOICE_LEVELS,
  ADMIN_CHOICE_FLAGS,
  ADMIN_N_CHOICES,
} AdminChoice;

/**
 * AdminChoices:
 * @values: (nullable): by #AdminChoice; none is empty
 * @until_us: when it takes itself back, microseconds UTC; 0: never
 *
 * What was chosen and typed.
 */
typedef struct
{
  char *values[ADMIN_N_CHOICES];
  gint64 until_us;
} AdminChoices;

void      admin_choices_clear         (AdminChoices       *self);
gboolean  admin_choices_set           (AdminChoices       *self,
                                       AdminChoice         choice,
                                       const char         *value);
void      admin_choices_set_objects   (AdminChoices       *self,
                                       GPtrArray          *objects);
gboolean  admin_choices_are_enough    (const AdminChoices *self,
                                       const AdminAction  *action);
GVariant *admin_choices_parse_levels  (const char         *text);
GVariant *admin_choices_get_arguments (const AdminChoices *self,
                                       const AdminAction  *action);
GVariant *admin_choices_get_options   (const AdminChoices *self,
                                       const AdminAction  *action,
                                       const char         *request_id);
char     *admin_choices_get_command   (const AdminChoices *self,
                                       const AdminAction  *action,
                                       ClusterObject      *object);
gboolean  admin_choices_name_server   (const AdminChoices *self);

G_END_DECLS
