/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* The question that every template has without saying so: the name of the application, which is that of its group. */
#define CLUSTER_TEMPLATE_NAME "name"

/**
 * ClusterTemplatePage:
 *
 * Where a question stands among the others.
 */
typedef enum
{
  CLUSTER_TEMPLATE_ADDRESS,
  CLUSTER_TEMPLATE_STORAGE,
  CLUSTER_TEMPLATE_PROGRAM,
  CLUSTER_TEMPLATE_N_PAGES,
} ClusterTemplatePage;

/**
 * ClusterTemplateForm:
 * @CLUSTER_TEMPLATE_TEXT: one line
 * @CLUSTER_TEMPLATE_NUMBER: a whole number, not negative
 * @CLUSTER_TEMPLATE_SWITCH: `yes` or `no`, which counts as no answer
 * @CLUSTER_TEMPLATE_CHOICE: one of some words
 * @CLUSTER_TEMPLATE_LINES: several lines
 * @CLUSTER_TEMPLATE_WORDS: one line that an agent splits at blanks, without quoting or other shell syntax
 *
 * What an answer looks like.
 */
typedef enum
{
  CLUSTER_TEMPLATE_TEXT,
  CLUSTER_TEMPLATE_NUMBER,
  CLUSTER_TEMPLATE_SWITCH,
  CLUSTER_TEMPLATE_CHOICE,
  CLUSTER_TEMPLATE_LINES,
  CLUSTER_TEMPLATE_WORDS,
} ClusterTemplateForm;

/**
 * ClusterTemplateChoice:
 * @value: the word
 * @label: what people read
 */
typedef struct
{
  char *value;
  char *label;
} ClusterTemplateChoice;

/**
 * ClusterTemplateQuestion:
 * @id: its name in the template and on a command line
 * @label: what people read
 * @help: a sentence about it; may be empty
 * @fallback: the answer when there is none; may name other questions in braces; may be empty
 * @suggestions: better ones, if the nodes know them
 * @when: conditions under which it is asked
 * @needs: questions that must be answered, too, when this one is: `a|b` is one of two
 * @substitutes: (nullable): questions whose answer makes up for a missing one to this required question
 * @advice: (nullable): what is said if it is required and has no answer, or if `none` is chosen to evade such a question
 * @is_required: whether there must be an answer
 * @is_advanced: whether few people need it
 * @is_secret: whether the answer is a password, which is neither shown nor saved
 * @choices: (element-type ClusterTemplateChoice)
 */
typedef struct
{
  char *id;
  char *label;
  char *help;
  char *fallback;
  char **suggestions;
  char **when;
  char **needs;
  char **substitutes;
  char *advice;
  ClusterTemplatePage page;
  ClusterTemplateForm form;
  gboolean is_required;
  gboolean is_advanced;
  gboolean is_secret;
  GPtrArray *choices;
} ClusterTemplateQuestion;

/**
 * ClusterTemplateSetting:
 * @name: name of a property
 * @text: (nullable): its value with questions in braces; %NULL: it is a list for sure
 * @list: the same, should it be a list
 * @when: (nullable): conditions under which it is set
 */
typedef struct
{
  char *name;
  char *text;
  char **list;
  char **when;
} ClusterTemplateSetting;

/**
 * ClusterTemplateGroup:
 * @id: its name in the template
 * @name: its name in the cluster, with questions in braces
 * @when: conditions under which it is created
 * @dependency: how it depends on the application's group, such as `same-node primary`
 * @properties: (element-type ClusterTemplateSetting): its common properties
 *
 * A further group, which depends on the application's own.
 */
typedef struct
{
  char *id;
  char *name;
  char **when;
  char *dependency;
  GPtrArray *properties;
} ClusterTemplateGroup;

/**
 * ClusterTemplateResource:
 * @id: its name in the template
 * @type: name of its resource type
 * @name: its name in the cluster, with questions in braces
 * @when: conditions under which it is made
 * @dependencies: ids of resources before it that it needs: `a|b` is one of two; those that are not made do not count
 * @provides: ids of earlier resources that it stands for in the dependencies of later ones
 * @generated: private properties that get a random password unless they are set
 * @each: a question whose answer is a list, with one resource for each item; or empty
 * @group: (nullable): its group, if that is not the application's own
 * @is_checked: whether the nodes can tell beforehand if it would work there
 * @properties: (element-type ClusterTemplateSetting): common ones
 * @private_properties: (element-type ClusterTemplateSetting): those of its type
 */
typedef struct
{
  char *id;
  char *type;
  char *name;
  char **when;
  char **dependencies;
  char **provides;
  char **generated;
  char *each;
  const ClusterTemplateGroup *group;
  gboolean is_checked;
  GPtrArray *properties;
  GPtrArray *private_properties;
} ClusterTemplateResource;

/**
 * ClusterTemplate:
 * @id: its name on a command line: that of its file
 * @path: its file
 * @label: what people read
 * @help: what it makes, in a sentence
 * @preparation: (nullable): what people must have done on the nodes before
 * @icon: (nullable): name of an icon
 * @category: what it is about, as `database`
 * @questions: (element-type ClusterTemplateQuestion): in order
 * @resources: (element-type ClusterTemplateResource): each after those it needs
 * @group_properties: (element-type ClusterTemplateSetting): common properties of the application's group
 * @resource_properties: (element-type ClusterTemplateSetting): common properties of all resources in that group
 * @dependents: (element-type ClusterTemplateGroup): further groups
 *
 * How an application of a certain sort is made: what has to be asked, and which resources come of the answers.
 */
typedef struct
{
  char *id;
  char *path;
  char *label;
  char *help;
  char *preparation;
  char *icon;
  char *category;
  GPtrArray *questions;
  GPtrArray *resources;
  GPtrArray *group_properties;
  GPtrArray *resource_properties;
  GPtrArray *dependents;
} ClusterTemplate;

ClusterTemplate         *cluster_template_new           (void);
void                     cluster_template_free          (ClusterTemplate       *self);
ClusterTemplateQuestion *cluster_template_find_question (const ClusterTemplate *self,
                                                         const char            *id);
ClusterTemplateResource *cluster_template_find_resource (const ClusterTemplate *self,
                                                         const char            *id);
const char              *cluster_template_find_missing  (const ClusterTemplate *self,
                                                         GHashTable            *types);

/* cluster-template-read.c */
ClusterTemplate         *cluster_template_read          (const char         *path,
                                                         const char *const  *folders,
                                                         GError            **error);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (ClusterTemplate, cluster_template_free)

G_END_DECLS
