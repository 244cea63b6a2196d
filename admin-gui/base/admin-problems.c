/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "admin-cause.h"
#include "admin-maintenance.h"
#include "admin-problems.h"

/* The cluster's list of problems, as remarks. The service decides what a problem is. */

/* libcluster derives the problems of a past time from states. These have no start time. */
static gboolean
is_derived (ClusterProblem *problem)
{
  return cluster_problem_get_since_us (problem) == 0;
}

/* Whether the details of @problem are the Reason of @object, whose remedy the problem's buttons replace. */
static gboolean
has_buttons_for_reason (ClusterProblem *problem, ClusterObject *object)
{
  g_autoptr (GVariant) reason = cluster_object_get_value (object, "Reason");

  return reason != NULL && g_variant_n_children (cluster_problem_get_remedies (problem)) > 0
         && g_str_equal (g_variant_get_string (reason, NULL), cluster_problem_get_details (problem));
}

/* The object knows the reason and the end of its maintenance, and whether a drained node is safe to reboot. */
static char *
dup_details (ClusterProblem *problem, ClusterObject *object)
{
  const char *kind = cluster_problem_get_kind (problem);
  gboolean is_drained = g_str_equal (kind, "node-paused") && admin_state_of (object) == admin_state_find ("drained");
  char *details = NULL;

  if (g_str_equal (kind, "maintenance"))
    details = admin_maintenance_describe (object);
  else if (is_derived (problem) || is_drained)
    details = admin_cause_dup (object);
  else if (has_buttons_for_reason (problem, object)
           || (g_str_equal (kind, "group-down") && admin_state_of (object) == admin_state_find ("failed")))
    details = admin_cause_dup_reason (object);
  return details != NULL ? details : g_strdup (cluster_problem_get_details (problem));
}

/* Cuts the details of a cause from the end of those of its consequence. Returns: @text */
static char *
cut_cause (char *text, const char *cause)
{
  gsize length = strlen (text) - (g_str_has_suffix (text, cause) ? strlen (cause) : 0);

  while (length > 0 && strchr (" ;:,", text[length - 1]) != NULL)
    length--;
  text[length] = '\0';
  return text;
}

/* The Administrator may be connected to any node, so "this node" needs a name. */
static char *
dup_summary (ClusterProblem *problem, ClusterObject *object)
{
  ClusterNode *node = cluster_cluster_get_local_node (cluster_client_get_cluster (cluster_object_get_client (object)));

  if (node != NULL && g_str_equal (cluster_problem_get_kind (problem), "no-quorum"))
    return g_strdup_printf (_ ("Node “%s” has no quorum"), cluster_object_get_name (CLUSTER_OBJECT (node)));
  return g_strdup (cluster_problem_get_summary (problem));
}

static AdminRemark *
describe (ClusterProblem *problem, ClusterObject *object, const char *cause)
{
  g_autofree char *title = dup_summary (problem, object);
  g_autofree char *details = cut_cause (dup_details (problem, object), cause);
  const char *severity = cluster_problem_get_acknowledged (problem) ? "notice" : cluster_problem_get_severity (problem);
  AdminRemark *remark = admin_remark_new (object, admin_state_find (severity), title, details);

  admin_remark_set_problem (remark, problem);
  return remark;
}

/* The cause of a failed group is that of its resource. */
static gboolean
repeats_group (ClusterObject *object)
{
  ClusterGroup *group =
    CLUSTER_IS_RESOURCE_OBJECT (object) ? cluster_resource_object_get_group (CLUSTER_RESOURCE_OBJECT (object)) : NULL;

  return group != NULL && admin_state_of (CLUSTER_OBJECT (group))->severity == ADMIN_SEVERITY_ERROR;
}

/* Returns: (transfer full) (element-type AdminRemark): the worst first, and each consequence after its cause */
GPtrArray *
admin_problems_list (ClusterClient *client)
{
  g_autoptr (GPtrArray) problems = cluster_client_list_problems (client);
  GPtrArray *remarks = g_ptr_array_new_with_free_func (g_object_unref);
  ClusterObject *cluster = CLUSTER_OBJECT (cluster_client_get_cluster (client));
  const char *cause = "";

  for (guint i = 0; cluster != NULL && i < problems->len; i++)
    {
      ClusterObject *object = cluster_client_get_object (client, cluster_problem_get_object_path (problems->pdata[i]));
      gboolean is_cause = *cluster_problem_get_caused_by (problems->pdata[i]) == '\0';

      if (is_cause)
        cause = cluster_problem_get_details (problems->pdata[i]);
      if (!is_derived (problems->pdata[i]) || !repeats_group (object))
        g_ptr_array_add (remarks,
                         describe (problems->pdata[i], object != NULL ? object : cluster, is_cause ? "" : cause));
    }
  return remarks;
}

gboolean
admin_problems_is_consequence (AdminRemark *remark)
{
  return admin_remark_get_problem (remark) != NULL
         && *cluster_problem_get_caused_by (admin_remark_get_problem (remark)) != '\0';
}

/* Whether @remark is a cause that nobody has acknowledged. Only these are counted and announced. */
gboolean
admin_problems_is_open (AdminRemark *remark)
{
  return !admin_problems_is_consequence (remark)
         && !cluster_problem_get_acknowledged (admin_remark_get_problem (remark));
}
