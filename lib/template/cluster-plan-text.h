/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* The wording of a plan, as Cluster.Plan and Cluster.Adopt return it. */

/* Each step has an action, an object, its name, a node and the expected milliseconds. */
#define CLUSTER_PLAN_STEPS_TYPE G_VARIANT_TYPE ("a(sossu)")

char *cluster_plan_describe_step (const char *action, const char *name, const char *node);
char *cluster_plan_title_step (const char *action, const char *name, const char *node);
gboolean cluster_plan_is_measured (GVariant *plan, const char *group);

G_END_DECLS
