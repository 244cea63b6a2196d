/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <cluster.h>

G_BEGIN_DECLS

/**
 * AdminPlan:
 * @steps: (element-type utf8): what will happen, in order
 * @times: (element-type utf8): how long each step takes; an empty text where that is nothing
 * @effects: (element-type utf8): what clients notice, and where things run afterwards: sentences
 * @warnings: (element-type utf8): what speaks against it
 * @changes: (element-type AdminDifference): what will be different in the configuration, when only that is changed
 * @files: (element-type AdminVersions): the files that it replaces
 * @is_measured: whether every step has been timed before; else @duration_ms is only a lower bound
 * @interrupts: whether it stops or demotes a resource
 * @migrates: whether it migrates a resource live
 * @deletes: whether it deletes an object
 * @needs_consent: whether the service says that this undo needs confirmation
 * @needs_name: whether that confirmation is the name of the cluster
 * @duration_ms: how long all of it takes; 0: not told
 *
 * What a change would do, in words.
 */
typedef struct
{
  GPtrArray *steps;
  GPtrArray *times;
  GPtrArray *effects;
  GPtrArray *warnings;
  GPtrArray *changes;
  GPtrArray *files;
  guint duration_ms;
  gboolean is_measured;
  gboolean interrupts;
  gboolean migrates;
  gboolean deletes;
  gboolean needs_consent;
  gboolean needs_name;
} AdminPlan;

AdminPlan *admin_plan_new  (GVariant      *plan,
                            ClusterClient *client);
AdminPlan *admin_plan_new_full (GVariant      *plan,
                                ClusterClient *client,
                                gboolean       is_clean);
void       admin_plan_free (AdminPlan     *self);
char      *admin_plan_dup_time (GVariant   *plan,
                                const char *group,
                                guint       duration_ms);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (AdminPlan, admin_plan_free)

G_END_DECLS
