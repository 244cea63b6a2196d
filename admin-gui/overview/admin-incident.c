/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-incident.h"
#include "admin-problems.h"
#include "cluster-problem-list.h"

/* Groups the problems of a cluster: a cause takes its consequences, and identical problems are merged. */

AdminIncident *
admin_incident_new (AdminRemark *cause)
{
  AdminIncident *self = g_new (AdminIncident, 1);

  *self =
    (AdminIncident){ cause, g_ptr_array_new (), g_ptr_array_new_with_free_func ((GDestroyNotify) admin_incident_free) };
  return self;
}

void
admin_incident_free (AdminIncident *self)
{
  g_ptr_array_unref (self->effects);
  g_ptr_array_unref (self->twins);
  g_free (self);
}

/* Returns: (nullable): the resource whose log explains @remark */
static ClusterObject *
find_logger (AdminRemark *remark)
{
  ClusterObject *object = admin_remark_get_object (remark);
  ClusterProblem *problem = admin_remark_get_problem (remark);
  GVariant *remedies = cluster_problem_get_remedies (problem);

  if (CLUSTER_IS_RESOURCE_OBJECT (object) && g_str_equal (cluster_problem_get_kind (problem), "resource-failed"))
    return object;
  for (gsize i = 0; CLUSTER_IS_GROUP (object) && i < g_variant_n_children (remedies); i++)
    {
      g_autoptr (GVariant) remedy = g_variant_get_child_value (remedies, i);

      if (g_str_equal (cluster_problem_field (remedy, "action"), "log"))
        return cluster_client_get_object (cluster_object_get_client (object), cluster_problem_field (remedy, "object"));
    }
  return NULL;
}

/* Returns: (nullable): the resource whose failure is behind the incident. @source is the problem that names it. */
ClusterObject *
admin_incident_find_failure (const AdminIncident *self, AdminRemark **source)
{
  ClusterObject *resource = find_logger (*source = self->cause);

  for (guint i = 0;
       resource == NULL && CLUSTER_IS_GROUP (admin_remark_get_object (self->cause)) && i < self->effects->len; i++)
    resource = find_logger (*source = self->effects->pdata[i]);
  return resource;
}

/* Returns: (nullable): what identical incidents share. An incident with its own log, copies or consequences has no
 * twin. */
static char *
dup_likeness (const AdminIncident *self)
{
  ClusterProblem *problem = admin_remark_get_problem (self->cause);
  g_autofree char *quoted = g_strdup_printf ("“%s”", cluster_problem_get_name (problem));
  GString *text;

  if (self->effects->len > 0 || find_logger (self->cause) != NULL
      || g_str_equal (cluster_problem_get_kind (problem), "no-primary"))
    return NULL;
  text = g_string_new (NULL);
  g_string_printf (text, "%s %s %s\n%s", cluster_problem_get_kind (problem), admin_remark_get_state (self->cause)->name,
                   admin_remark_get_title (self->cause), admin_remark_get_text (self->cause));
  g_string_replace (text, quoted, "", 0);
  return g_string_free (text, FALSE);
}

/* @problems as from admin_problems_list(). Returns: (element-type AdminIncident): in the same order */
GPtrArray *
admin_incident_list (GPtrArray *problems)
{
  GPtrArray *incidents = g_ptr_array_new_with_free_func ((GDestroyNotify) admin_incident_free);
  g_autoptr (GHashTable) by_likeness = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  for (guint i = 0; i < problems->len;)
    {
      AdminIncident *incident = admin_incident_new (problems->pdata[i++]), *first;
      g_autofree char *likeness = NULL;

      while (i < problems->len && admin_problems_is_consequence (problems->pdata[i]))
        g_ptr_array_add (incident->effects, problems->pdata[i++]);
      likeness = dup_likeness (incident);
      first = likeness != NULL ? g_hash_table_lookup (by_likeness, likeness) : NULL;
      g_ptr_array_add (first != NULL ? first->twins : incidents, incident);
      if (likeness != NULL && first == NULL)
        g_hash_table_insert (by_likeness, g_steal_pointer (&likeness), incident);
    }
  return incidents;
}
