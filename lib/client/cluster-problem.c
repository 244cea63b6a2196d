/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include "cluster-client-private.h"
#include "cluster-problem-list.h"
#include "cluster-problem.h"

/**
 * ClusterProblem:
 *
 * An immutable record of an outage, or of something that would prevent a failover.
 */
struct _ClusterProblem
{
  GObject parent_instance;

  GVariant *fields;
  GVariant *remedies;
};

G_DEFINE_FINAL_TYPE (ClusterProblem, cluster_problem, G_TYPE_OBJECT)

static const char *
get_path (gpointer object)
{
  return cluster_object_get_path (object);
}

static GVariant *
get_value (gpointer object, const char *property)
{
  return cluster_object_get_value (object, property);
}

static void
cluster_problem_finalize (GObject *object)
{
  g_clear_pointer (&CLUSTER_PROBLEM (object)->fields, g_variant_unref);
  g_clear_pointer (&CLUSTER_PROBLEM (object)->remedies, g_variant_unref);
  G_OBJECT_CLASS (cluster_problem_parent_class)->finalize (object);
}

static void
cluster_problem_class_init (ClusterProblemClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = cluster_problem_finalize;
}

static void
cluster_problem_init (ClusterProblem *self)
{
}

/**
 * cluster_client_list_problems:
 * @self: a client
 *
 * Lists the cluster's problems from the client's cache. Outages come first, and consequences follow their cause.
 * For a past state, the list has only what the states of the objects show.
 *
 * Returns: (transfer full) (element-type ClusterProblem): the problems
 */
GPtrArray *
cluster_client_list_problems (ClusterClient *self)
{
  g_autoptr (GPtrArray) list = NULL;
  GPtrArray *problems;

  g_return_val_if_fail (CLUSTER_IS_CLIENT (self), NULL);
  list =
    cluster_problem_list_read (&(ClusterProblemSource){ cluster_store_get_cache (self->store), get_path, get_value });
  problems = g_ptr_array_new_with_free_func (g_object_unref);
  for (guint i = 0; i < list->len; i++)
    {
      ClusterProblem *problem = g_object_new (CLUSTER_TYPE_PROBLEM, NULL);

      problem->fields = g_variant_ref (list->pdata[i]);
      if (!g_variant_lookup (problem->fields, "remedies", "@aa{sv}", &problem->remedies))
        problem->remedies = g_variant_ref_sink (g_variant_new ("aa{sv}", NULL));
      g_ptr_array_add (problems, problem);
    }
  return problems;
}

/**
 * cluster_problem_get_id:
 * @self: a problem
 *
 * Gets the ID, which stays the same while the problem lasts.
 *
 * Returns: (transfer none): the ID, such as `standby-failed:web:n2`
 */
const char *
cluster_problem_get_id (ClusterProblem *self)
{
  g_return_val_if_fail (CLUSTER_IS_PROBLEM (self), NULL);
  return cluster_problem_field (self->fields, "id");
}

/**
 * cluster_problem_get_kind:
 * @self: a problem
 *
 * Gets the kind of problem. Later releases may add kinds.
 *
 * Returns: (transfer none): the kind, such as `group-down`
 */
const char *
cluster_problem_get_kind (ClusterProblem *self)
{
  g_return_val_if_fail (CLUSTER_IS_PROBLEM (self), NULL);
  return cluster_problem_field (self->fields, "kind");
}

/**
 * cluster_problem_get_severity:
 * @self: a problem
 *
 * Gets the severity, which is at least that of the worst consequence.
 *
 * Returns: (transfer none): `critical` for an outage, `error` or `warning`
 */
const char *
cluster_problem_get_severity (ClusterProblem *self)
{
  g_return_val_if_fail (CLUSTER_IS_PROBLEM (self), NULL);
  return cluster_problem_field (self->fields, "severity");
}

/**
 * cluster_problem_get_object_path:
 * @self: a problem
 *
 * Gets the path of the affected object.
 *
 * Returns: (transfer none): the object path
 */
const char *
cluster_problem_get_object_path (ClusterProblem *self)
{
  g_return_val_if_fail (CLUSTER_IS_PROBLEM (self), NULL);
  return cluster_problem_field (self->fields, "object");
}

/**
 * cluster_problem_get_name:
 * @self: a problem
 *
 * Gets the name of the affected object.
 *
 * Returns: (transfer none): the name
 */
const char *
cluster_problem_get_name (ClusterProblem *self)
{
  g_return_val_if_fail (CLUSTER_IS_PROBLEM (self), NULL);
  return cluster_problem_field (self->fields, "name");
}

/**
 * cluster_problem_get_node:
 * @self: a problem
 *
 * Gets the node on which the problem occurs.
 *
 * Returns: (transfer none): the name of the node, or an empty string
 */
const char *
cluster_problem_get_node (ClusterProblem *self)
{
  g_return_val_if_fail (CLUSTER_IS_PROBLEM (self), NULL);
  return cluster_problem_field (self->fields, "node");
}

/**
 * cluster_problem_get_summary:
 * @self: a problem
 *
 * Gets a one-line description.
 *
 * Returns: (transfer none): the translated text
 */
const char *
cluster_problem_get_summary (ClusterProblem *self)
{
  g_return_val_if_fail (CLUSTER_IS_PROBLEM (self), NULL);
  return cluster_problem_field (self->fields, "summary");
}

/**
 * cluster_problem_get_details:
 * @self: a problem
 *
 * Gets the cause or the effect.
 *
 * Returns: (transfer none): the translated text, which may be empty
 */
const char *
cluster_problem_get_details (ClusterProblem *self)
{
  g_return_val_if_fail (CLUSTER_IS_PROBLEM (self), NULL);
  return cluster_problem_field (self->fields, "details");
}

/**
 * cluster_problem_get_caused_by:
 * @self: a problem
 *
 * Gets the problem under which this one is listed.
 *
 * Returns: (transfer none): the ID of that problem, or an empty string
 */
const char *
cluster_problem_get_caused_by (ClusterProblem *self)
{
  g_return_val_if_fail (CLUSTER_IS_PROBLEM (self), NULL);
  return cluster_problem_field (self->fields, "caused-by");
}

/**
 * cluster_problem_get_since_us:
 * @self: a problem
 *
 * Gets the time at which the problem began.
 *
 * Returns: microseconds UTC since 1970, or 0 if unknown
 */
guint64
cluster_problem_get_since_us (ClusterProblem *self)
{
  guint64 since_us = 0;

  g_return_val_if_fail (CLUSTER_IS_PROBLEM (self), 0);
  g_variant_lookup (self->fields, "since", "t", &since_us);
  return since_us;
}

/**
 * cluster_problem_get_acknowledged:
 * @self: a problem
 *
 * Gets whether an operator has acknowledged the problem or its cause.
 *
 * Returns: %TRUE if it is acknowledged
 */
gboolean
cluster_problem_get_acknowledged (ClusterProblem *self)
{
  g_return_val_if_fail (CLUSTER_IS_PROBLEM (self), FALSE);
  return cluster_problem_is_acknowledged (self->fields);
}

/**
 * cluster_problem_get_remedies:
 * @self: a problem
 *
 * Gets the remedies, the most suitable first.
 *
 * Returns: (transfer none): an `aa{sv}` with the keys `action`, `object`, `node`, `description` and `command`
 */
GVariant *
cluster_problem_get_remedies (ClusterProblem *self)
{
  g_return_val_if_fail (CLUSTER_IS_PROBLEM (self), NULL);
  return self->remedies;
}

/**
 * cluster_problem_get_fields:
 * @self: a problem
 *
 * Gets all fields, as in the D-Bus property `Problems`.
 *
 * Returns: (transfer none): an `a{sv}`
 */
GVariant *
cluster_problem_get_fields (ClusterProblem *self)
{
  g_return_val_if_fail (CLUSTER_IS_PROBLEM (self), NULL);
  return self->fields;
}
