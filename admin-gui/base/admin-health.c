/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-application-groups.h"
#include "admin-cause.h"
#include "admin-health.h"
#include "admin-problems.h"
#include "admin-service.h"
#include "admin-value.h"
#include "cluster-problem-list.h"

/* Thousands of objects may change at once. */
#define GATHER_MS 50
#define MAX_NAMED 3

/**
 * AdminHealth:
 *
 * The current problems of one cluster. The headline, the sidebar and the overview share it, so they always agree.
 * It emits `changed` shortly after the cluster has changed.
 */
struct _AdminHealth
{
  GObject parent_instance;

  ClusterClient *client; /* (weak): owns this */
  GPtrArray *problems;   /* (owned) (nullable) (element-type AdminRemark): NULL if out of date */
  GHashTable *by_object; /* (owned): ClusterObject -> its @problems, and those of its resources and its addresses */
  guint gather_id;
};

static guint changed_signal;

G_DEFINE_FINAL_TYPE (AdminHealth, admin_health, G_TYPE_OBJECT)

static gboolean
gathered_cb (gpointer user_data)
{
  AdminHealth *self = user_data;

  self->gather_id = 0;
  g_signal_emit (self, changed_signal, 0);
  return G_SOURCE_REMOVE;
}

static void
changed_cb (AdminHealth *self)
{
  g_clear_pointer (&self->problems, g_ptr_array_unref);
  if (self->gather_id == 0)
    self->gather_id = g_timeout_add (GATHER_MS, gathered_cb, self);
}

static void
admin_health_finalize (GObject *object)
{
  AdminHealth *self = ADMIN_HEALTH (object);

  g_clear_handle_id (&self->gather_id, g_source_remove);
  g_clear_weak_pointer (&self->client);
  g_hash_table_unref (self->by_object);
  g_clear_pointer (&self->problems, g_ptr_array_unref);
  G_OBJECT_CLASS (admin_health_parent_class)->finalize (object);
}

static void
admin_health_class_init (AdminHealthClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = admin_health_finalize;
  changed_signal = g_signal_new ("changed", ADMIN_TYPE_HEALTH, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
}

static void
admin_health_init (AdminHealth *self)
{
  self->by_object = g_hash_table_new_full (NULL, NULL, NULL, (GDestroyNotify) g_ptr_array_unref);
}

/**
 * admin_health_of:
 * @client: a client
 *
 * Returns: (transfer none): the health of its cluster
 */
AdminHealth *
admin_health_of (ClusterClient *client)
{
  static const char *const signals[] = { "object-added", "object-changed", "object-removed", "ready" };
  AdminHealth *self = g_object_get_data (G_OBJECT (client), "admin-health");

  if (self != NULL)
    return self;
  self = g_object_new (ADMIN_TYPE_HEALTH, NULL);
  g_set_weak_pointer (&self->client, client);
  g_object_set_data_full (G_OBJECT (client), "admin-health", self, g_object_unref);
  for (guint i = 0; i < G_N_ELEMENTS (signals); i++)
    g_signal_connect_object (client, signals[i], G_CALLBACK (changed_cb), self, G_CONNECT_SWAPPED);
  return self;
}

static void
index_problem (AdminHealth *self, gpointer object, AdminRemark *problem)
{
  if (!g_hash_table_contains (self->by_object, object))
    g_hash_table_insert (self->by_object, object, g_ptr_array_new ());
  g_ptr_array_add (g_hash_table_lookup (self->by_object, object), problem);
}

/**
 * admin_health_get_problems:
 * @self: the health of a cluster
 *
 * Returns: (transfer none) (element-type AdminRemark): its problems, the worst first; valid until the cluster changes
 */
GPtrArray *
admin_health_get_problems (AdminHealth *self)
{
  if (self->problems != NULL)
    return self->problems;
  self->problems = self->client != NULL ? admin_problems_list (self->client) : g_ptr_array_new ();
  g_hash_table_remove_all (self->by_object);
  for (guint i = 0; i < self->problems->len; i++)
    {
      gpointer object = admin_remark_get_object (self->problems->pdata[i]);

      index_problem (self, object, self->problems->pdata[i]);
      if (CLUSTER_IS_RESOURCE_OBJECT (object))
        index_problem (self, object = cluster_resource_object_get_group (object), self->problems->pdata[i]);
      if (CLUSTER_IS_GROUP (object) && admin_application_groups_is_part (object))
        index_problem (self, admin_application_groups_get_main (object), self->problems->pdata[i]);
    }
  return self->problems;
}

/* Returns: (transfer full) (element-type AdminRemark): the causes that are not acknowledged, the worst first */
GPtrArray *
admin_health_list_open (AdminHealth *self)
{
  GPtrArray *all = admin_health_get_problems (self), *open = g_ptr_array_new_with_free_func (g_object_unref);

  for (guint i = 0; i < all->len; i++)
    if (admin_problems_is_open (all->pdata[i]))
      g_ptr_array_add (open, g_object_ref (all->pdata[i]));
  return open;
}

/* Returns: (transfer none) (nullable) (element-type AdminRemark): the problems of @object and of what belongs to it */
GPtrArray *
admin_health_get_own (ClusterObject *object)
{
  ClusterClient *client = cluster_object_get_client (object);
  AdminHealth *self = client != NULL ? admin_health_of (client) : NULL;

  return self != NULL && admin_health_get_problems (self)->len > 0 ? g_hash_table_lookup (self->by_object, object)
                                                                   : NULL;
}

/* Returns: (transfer container): the unacknowledged problems of an object whose state alone looks healthy */
static GPtrArray *
list_hidden (ClusterObject *object)
{
  gboolean looks_healthy = !CLUSTER_IS_CLUSTER (object) && g_str_equal (admin_state_of (object)->style, "success");
  GPtrArray *own = looks_healthy ? admin_health_get_own (object) : NULL, *hidden = g_ptr_array_new ();

  for (guint i = 0; own != NULL && i < own->len; i++)
    if (admin_remark_get_state (own->pdata[i])->severity != ADMIN_SEVERITY_NONE)
      g_ptr_array_add (hidden, own->pdata[i]);
  return hidden;
}

/* @kind and @node (a name) may be NULL to match any problem of @object. */
gboolean
admin_health_has_problem (ClusterObject *object, const char *kind, const char *node)
{
  GPtrArray *own = admin_health_get_own (object);

  for (guint i = 0; own != NULL && i < own->len; i++)
    {
      ClusterProblem *problem = admin_remark_get_problem (own->pdata[i]);

      if ((kind == NULL || g_str_equal (kind, cluster_problem_get_kind (problem)))
          && (node == NULL || g_str_equal (node, cluster_problem_get_node (problem))))
        return TRUE;
    }
  return FALSE;
}

/* Whether @action on @object is the remedy of any problem. @object must have its client. */
gboolean
admin_health_offers (ClusterObject *object, const char *action)
{
  GPtrArray *problems = admin_health_get_problems (admin_health_of (cluster_object_get_client (object)));

  for (guint i = 0; i < problems->len; i++)
    {
      GVariant *remedies = cluster_problem_get_remedies (admin_remark_get_problem (problems->pdata[i]));

      for (gsize j = 0; j < g_variant_n_children (remedies); j++)
        {
          g_autoptr (GVariant) remedy = g_variant_get_child_value (remedies, j);

          if (g_str_equal (cluster_problem_field (remedy, "action"), action)
              && g_str_equal (cluster_problem_field (remedy, "object"), cluster_object_get_path (object)))
            return TRUE;
        }
    }
  return FALSE;
}

/* Returns: (nullable): the health, if @object is a cluster */
static AdminHealth *
find_health (ClusterObject *object)
{
  ClusterClient *client = CLUSTER_IS_CLUSTER (object) ? cluster_object_get_client (object) : NULL;

  return client != NULL ? admin_health_of (client) : NULL;
}

static AdminRemark *
find_worst (ClusterObject *object)
{
  AdminHealth *self = find_health (object);

  if (self == NULL || admin_health_get_problems (self)->len == 0)
    return NULL;
  for (guint i = 0; i < self->problems->len; i++)
    if (admin_problems_is_open (self->problems->pdata[i]))
      return self->problems->pdata[i];
  return self->problems->pdata[0];
}

/* The cluster does not record every kind of problem for a past time. */
static gboolean
is_fully_known (ClusterObject *cluster)
{
  g_autoptr (GVariant) fencing = cluster_object_get_value (cluster, "FencingState");

  return fencing != NULL;
}

/**
 * admin_health_get_source:
 * @object: an object of any kind
 *
 * Returns: (transfer none): what emits `changed` when the following functions have a new answer for @object
 */
GObject *
admin_health_get_source (ClusterObject *object)
{
  ClusterClient *client = cluster_object_get_client (object);

  return client != NULL ? G_OBJECT (admin_health_of (client)) : G_OBJECT (object);
}

/* A clone that has failed on some nodes, and serves on others, has only lost redundancy. */
static gboolean
is_partly_failed (ClusterObject *object)
{
  g_autoptr (GPtrArray) nodes = NULL;

  if (!CLUSTER_IS_GROUP (object) || !admin_value_is (object, "State", "failed"))
    return FALSE;
  nodes = admin_service_list_nodes (object);
  return nodes->len > 0 && admin_health_has_problem (object, "group-degraded", NULL) && !admin_service_is_down (object);
}

/* Returns: (transfer none): the state that names @object in words. It is never "Online" for what does not serve. */
const AdminState *
admin_health_get_named_state (ClusterObject *object)
{
  const AdminState *state = admin_state_of (object);

  return g_str_equal (state->name, "online") && admin_service_is_down (object) ? admin_state_find ("not-serving")
                                                                               : state;
}

/* Returns: (transfer none): likewise, for the instance of a clone or of one of its resources */
const AdminState *
admin_health_get_instance_state (ClusterObject *object, const AdminInstance *instance)
{
  g_autofree char *fault =
    g_str_equal (instance->state, "online") ? admin_service_dup_fault (object, instance->node) : NULL;

  return admin_state_find (fault != NULL ? "not-serving" : instance->state);
}

/**
 * admin_health_get_state:
 * @object: an object of any kind
 *
 * Returns: (transfer none): the state of its icon. A cluster has the severity of its worst problem,
 *   what does not serve is red, and no object with a problem is green.
 */
const AdminState *
admin_health_get_state (ClusterObject *object)
{
  const AdminState *state = admin_state_of (object);
  AdminRemark *worst = find_worst (object);
  g_autoptr (GPtrArray) hidden = list_hidden (object);

  if (state->severity != ADMIN_SEVERITY_ERROR && admin_service_is_down (object))
    return admin_state_find ("not-serving");
  if (hidden->len > 0 || is_partly_failed (object)
      || (state->severity == ADMIN_SEVERITY_NONE && admin_service_is_impaired (object)))
    return admin_state_find ("warning");
  if (!CLUSTER_IS_CLUSTER (object) || g_str_equal (state->name, "inquorate"))
    return state;
  if (worst != NULL)
    return admin_remark_get_state (worst);
  return g_str_equal (state->name, "quorate") && is_fully_known (object) ? admin_state_find ("healthy")
                                                                         : admin_state_find ("unknown");
}

/**
 * admin_health_dup_headline:
 * @object: an object of any kind
 *
 * Returns: (transfer full): its state in a line. For a cluster, that is a verdict, and the overview has the problems.
 */
char *
admin_health_dup_headline (ClusterObject *object)
{
  AdminRemark *worst = find_worst (object);

  if (!CLUSTER_IS_CLUSTER (object))
    return admin_state_describe (object, admin_health_get_named_state (object));
  if (worst != NULL && !admin_problems_is_open (worst))
    return g_strdup (_ ("All problems are acknowledged"));
  if (worst != NULL)
    return g_strdup (g_str_equal (admin_remark_get_state (worst)->name, "critical")
                       ? _ ("The cluster has an outage")
                       : _ ("The cluster needs attention"));
  return g_strdup (admin_health_get_state (object) == admin_state_find ("healthy") ? _ ("The cluster is healthy")
                                                                                   : _ ("No recorded problems"));
}

static char *
dup_cause (ClusterObject *object)
{
  g_autoptr (GPtrArray) nodes = CLUSTER_IS_RESOURCE_OBJECT (object) ? admin_service_list_nodes (object) : NULL;

  for (guint i = 0; nodes != NULL && i < nodes->len; i++)
    {
      g_autofree char *fault = admin_service_dup_fault (object, nodes->pdata[i]);

      if (fault != NULL)
        return g_strdup_printf (_ ("%s: %s"), cluster_object_get_name (nodes->pdata[i]), fault);
    }
  return admin_cause_dup (object);
}

/**
 * admin_health_dup_details:
 * @object: an object of any kind
 *
 * Returns: (transfer full) (nullable): the line below the headline
 */
char *
admin_health_dup_details (ClusterObject *object)
{
  AdminHealth *self = find_health (object);
  g_autoptr (GVariant) stale = cluster_object_get_value (object, "Stale");

  if (self == NULL)
    return dup_cause (object);
  if (!is_fully_known (object))
    return g_strdup (_ ("Lost redundancy, such as failed fencing, is not shown for past times."));
  if (stale != NULL && g_variant_get_boolean (stale))
    return g_strdup (
      _ ("This view may be out of date, because the connected node has not caught up with the cluster."));
  return NULL;
}

/* A consequence follows its cause in @problems. If that is there, it speaks for both. */
static void
drop_consequences (GPtrArray *problems)
{
  const char *cause = NULL;

  for (guint i = 0; i < problems->len;)
    {
      ClusterProblem *problem = admin_remark_get_problem (problems->pdata[i]);

      if (!admin_problems_is_consequence (problems->pdata[i]))
        cause = cluster_problem_get_id (problem);
      if (g_strcmp0 (cluster_problem_get_caused_by (problem), cause) == 0)
        g_ptr_array_remove_index (problems, i);
      else
        i++;
    }
}

/* Returns: (transfer full): a line for each problem that the state of @object does not show; may be empty */
char *
admin_health_dup_problems (ClusterObject *object, gboolean with_details)
{
  g_autoptr (GPtrArray) hidden = list_hidden (object);
  GString *text = g_string_new (NULL);
  guint n_named, rest;

  drop_consequences (hidden);
  n_named = MIN (hidden->len, MAX_NAMED);
  rest = hidden->len - n_named;
  for (guint i = 0; i < n_named; i++)
    {
      const char *details = with_details ? admin_remark_get_text (hidden->pdata[i]) : "";

      g_string_append_printf (text, "%s%s%s\n", admin_remark_get_title (hidden->pdata[i]), *details != '\0' ? ": " : "",
                              details);
    }
  if (rest > 0)
    g_string_append_printf (text, g_dngettext (GETTEXT_PACKAGE, "%u more problem", "%u more problems", rest), rest);
  return g_strchomp (g_string_free (text, FALSE));
}
