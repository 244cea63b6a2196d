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
 */
typedef struct
{
  CsObjectKind kind;
  char *id;
  char *name;
  char *property;
  char *message;
} CsProblem;

/**
 * CsSubject:
 * @kind: resource or fence device
 * @id: id of the object
 * @name: its name
 * @examiner: its resource type or fence agent
 * @values: `a{sv}`, all its private properties
 * @changed: `a{sv}`, those to report on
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
