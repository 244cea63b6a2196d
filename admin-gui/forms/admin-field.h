/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/**
 * AdminFieldForm:
 * @ADMIN_FIELD_TEXT: one line
 * @ADMIN_FIELD_SECRET: one line that nobody is shown
 * @ADMIN_FIELD_SWITCH: yes or no
 * @ADMIN_FIELD_CHOICE: one of some words
 * @ADMIN_FIELD_NUMBER: a whole number
 * @ADMIN_FIELD_DURATION: a time with its unit
 * @ADMIN_FIELD_LINES: several texts, one a line
 * @ADMIN_FIELD_HOURS: the first and the last hour of the day
 * @ADMIN_FIELD_NODES: names of nodes, one a line
 * @ADMIN_FIELD_OTHER: anything else, as GVariant text
 *
 * How a property is written.
 */
typedef enum
{
  ADMIN_FIELD_TEXT,
  ADMIN_FIELD_SECRET,
  ADMIN_FIELD_SWITCH,
  ADMIN_FIELD_CHOICE,
  ADMIN_FIELD_NUMBER,
  ADMIN_FIELD_DURATION,
  ADMIN_FIELD_LINES,
  ADMIN_FIELD_HOURS,
  ADMIN_FIELD_NODES,
  ADMIN_FIELD_OTHER,
} AdminFieldForm;

/**
 * AdminFieldRoad:
 * @ADMIN_ROAD_COMMON: SetProperties
 * @ADMIN_ROAD_PRIVATE: SetPrivateProperties
 * @ADMIN_ROAD_NAME: Rename
 * @ADMIN_ROAD_PREFERRED: SetPreferredOwners
 * @ADMIN_ROAD_POSSIBLE: AddPossibleOwner and RemovePossibleOwner
 * @ADMIN_ROAD_DEPENDENCIES: SetDependencyExpression
 *
 * What changes a property.
 */
typedef enum
{
  ADMIN_ROAD_COMMON,
  ADMIN_ROAD_PRIVATE,
  ADMIN_ROAD_NAME,
  ADMIN_ROAD_PREFERRED,
  ADMIN_ROAD_POSSIBLE,
  ADMIN_ROAD_DEPENDENCIES,
} AdminFieldRoad;

/**
 * AdminFieldFlags:
 * @ADMIN_FIELD_REQUIRED: nothing works without it
 * @ADMIN_FIELD_HIDDEN: a secret: once set, nobody is shown it
 * @ADMIN_FIELD_RESTART: a change counts from the next start of the resource
 * @ADMIN_FIELD_ADVANCED: seldom changed
 * @ADMIN_FIELD_SINGLE: of one object, never of several together
 * @ADMIN_FIELD_UNDECLARED: private, and no resource type declares it
 * @ADMIN_FIELD_NEW: of an object that is still to be made: there was nothing before
 * @ADMIN_FIELD_COVERED: another widget edits it, so its section has no row for it
 * @ADMIN_FIELD_JOINT: valid only in combination with others, so it is checked and sent with them
 */
typedef enum
{
  ADMIN_FIELD_REQUIRED = 1 << 0,
  ADMIN_FIELD_HIDDEN = 1 << 1,
  ADMIN_FIELD_RESTART = 1 << 2,
  ADMIN_FIELD_ADVANCED = 1 << 3,
  ADMIN_FIELD_SINGLE = 1 << 4,
  ADMIN_FIELD_UNDECLARED = 1 << 5,
  ADMIN_FIELD_NEW = 1 << 6,
  ADMIN_FIELD_COVERED = 1 << 7,
  ADMIN_FIELD_JOINT = 1 << 8,
} AdminFieldFlags;

/**
 * AdminField:
 * @name: as on the bus and for the command
 * @type: its type on the bus; owners are names here, `as`
 * @label: what people read
 * @help: a sentence about it; may be empty
 * @section: title of the section it stands in
 * @placeholder: what an empty text means; empty: nothing of its own
 * @unit: its unit, as the resource type declares it
 * @fallback: (nullable): its default
 * @minimum: the smallest number
 * @maximum: the largest; both 0: any
 * @choices: the words allowed; none: any
 * @choice_labels: the same for people
 *
 * What is known of a property apart from its value.
 */
typedef struct
{
  char *name;
  char *type;
  char *label;
  char *help;
  char *section;
  char *placeholder;
  char *unit;
  GVariant *fallback;
  gint64 minimum;
  gint64 maximum;
  char **choices;
  char **choice_labels;
  guint flags;
  AdminFieldRoad road;
  AdminFieldForm form;
} AdminField;

GPtrArray  *admin_field_list_common    (const char *kind);
GPtrArray  *admin_field_list_declared  (GVariant   *table,
                                        const char *section);
AdminField *admin_field_new_undeclared (const char     *name,
                                        GVariant       *value,
                                        AdminFieldRoad  road,
                                        const char     *section);
void        admin_field_free           (AdminField *self);
void        admin_field_choose_form    (AdminField *self);
char       *admin_field_make_label     (const char *name);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (AdminField, admin_field_free)

G_END_DECLS
