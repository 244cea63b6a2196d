/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-agent-calls.h"
#include "cs-monitors.h"

G_BEGIN_DECLS

/**
 * CsProblem:
 * @kind: resource or fence device
 * @id: id of the object
 * @name: its name
 * @property: the private property; empty if the module names none
 * @message: what is wrong, without secrets
 * @key: (nullable): the key to blame, if it is not a property of this object
 */
typedef struct
{
  CsObjectKind kind;
  char *id;
  char *name;
  char *property;
  char *message;
  char *key;
} CsProblem;

/**
 * CsSubject:
 * @kind: resource or fence device
 * @id: id of the object
 * @name: its name
 * @examiner: its resource type or fence agent
 * @values: `a{sv}`, all its private properties
 * @changed: `a{sv}`, those to report on
 * @former: `a{sv}`, its private properties before the change
 * @level_key: (nullable): `FenceLevels` of a node that the change makes rely on this fence device or its new agent
 * @shared_level_key: (nullable): likewise, where the device shares a level with another one
 * @secrets: (element-type utf8): texts that must not be in a message
 * @needs_examiner: whether a fence agent that is not installed, or cannot fence, is a problem
 */
typedef struct
{
  CsObjectKind kind;
  char *id;
  char *name;
  char *examiner;
  GVariant *values;
  GVariant *changed;
  GVariant *former;
  char *level_key;
  char *shared_level_key;
  GPtrArray *secrets;
  gboolean needs_examiner;
} CsSubject;

/* @problems: (element-type CsProblem) (nullable): %NULL if the examination was cancelled. */
typedef void (*CsExaminationDone) (GPtrArray *problems, gpointer user_data);

CsSubject *cs_subject_new (CsObjectKind kind, const char *id, const char *name, const char *examiner);
void cs_subject_free (gpointer data);
void cs_examination_run (CsMonitors *monitors,
                         CsAgentCalls *agents,
                         GPtrArray *subjects,
                         GCancellable *cancellable,
                         CsExaminationDone done,
                         gpointer user_data);

G_END_DECLS
