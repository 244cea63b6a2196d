/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-remedy-request.h"
#include "admin-versions.h"
#include "admin-volume.h"
#include "cluster-problem-list.h"

/* The requests that carry out remedies. */

#define NAMES_SHOWN 5

static AdminRequest *
new_request (const AdminAction *action, ClusterObject *target)
{
  g_autoptr (GPtrArray) targets = g_ptr_array_new ();

  g_ptr_array_add (targets, target);
  return admin_request_new (action, targets);
}

/* Returns a request that adds @names to AcceptedDifferences. Its subject lists the first of them. */
static AdminRequest *
new_accept_request (ClusterObject *resource, const char *const *names, guint count)
{
  g_autoptr (GVariant) before = cluster_object_get_value (resource, "AcceptedDifferences"), after = NULL;
  g_autofree const char **accepted = before != NULL ? g_variant_get_strv (before, NULL) : NULL;
  g_autoptr (GString) subject = g_string_new (cluster_object_get_name (resource));
  AdminRequest *request = new_request (admin_action_find ("accept"), resource);
  GVariantBuilder all = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE_STRING_ARRAY);
  guint n_more = count - MIN (count, NAMES_SHOWN);
  g_autofree char *text = NULL;

  for (guint i = 0; accepted != NULL && accepted[i] != NULL; i++)
    g_variant_builder_add (&all, "s", accepted[i]);
  for (guint i = 0; i < count; i++)
    {
      g_variant_builder_add (&all, "s", names[i]);
      if (i < NAMES_SHOWN)
        g_string_append_printf (subject, "%s%s", i == 0 ? " (" : ", ", names[i]);
    }
  if (n_more > 0)
    g_string_append_printf (subject, g_dngettext (GETTEXT_PACKAGE, " and %u more", " and %u more", n_more), n_more);
  after = g_variant_ref_sink (g_variant_builder_end (&all));
  text = g_variant_print (after, TRUE);
  admin_request_set (request, ADMIN_CHOICE_TEXT, g_string_append (subject, count > 0 ? ")" : "")->str);
  admin_request_set (request, ADMIN_CHOICE_TYPE, count == 1 ? names[0] : NULL);
  admin_request_set (request, ADMIN_CHOICE_CONTENT, text);
  return request;
}

/* Accepts @differences (element-type AdminVersions), except those of checkpoints, which must be resolved. */
AdminRequest *
admin_remedy_request_new_accept (ClusterObject *resource, const GPtrArray *differences)
{
  g_autoptr (GPtrArray) names = g_ptr_array_new ();

  for (guint i = 0; i < differences->len; i++)
    {
      const AdminVersions *versions = differences->pdata[i];

      if (*versions->checkpoint == '\0' && !g_ptr_array_find_with_equal_func (names, versions->name, g_str_equal, NULL))
        g_ptr_array_add (names, (gpointer) versions->name);
    }
  return new_accept_request (resource, (const char *const *) names->pdata, names->len);
}

/* Sends the control command @verb to @resource. @node is a name, and may be empty. The command runs on that node. If
 * the node is down, the service chooses another. */
AdminRequest *
admin_remedy_request_new_control (ClusterObject *resource, const char *verb, const char *node)
{
  /* Another type may mean something else by the verbs of a volume. */
  g_autofree char *name = g_strconcat (admin_volume_find (resource) == resource ? "volume-" : "", verb, NULL);
  const AdminAction *action = admin_action_find_remedy (name);
  gboolean is_known = action != NULL && action->argument == ADMIN_ARGUMENT_CONTROL;
  AdminRequest *request = new_request (is_known ? action : admin_action_find ("control"), resource);
  ClusterNode *host = cluster_client_find_node (cluster_object_get_client (resource), node);
  const char *state = host != NULL ? cluster_node_get_state (host) : NULL;

  if (state != NULL && !g_str_equal (state, "down") && !g_str_equal (state, "unclean"))
    admin_request_set (request, ADMIN_CHOICE_NODE, cluster_object_get_path (CLUSTER_OBJECT (host)));
  admin_request_set (request, ADMIN_CHOICE_TYPE, verb);
  admin_request_set (request, ADMIN_CHOICE_TEXT, node);
  return request;
}

/* Acknowledges @problem, or takes that back. */
AdminRequest *
admin_remedy_request_new_acknowledge (ClusterClient *client, ClusterProblem *problem)
{
  const AdminAction *action =
    admin_action_find (cluster_problem_get_acknowledged (problem) ? "unacknowledge" : "acknowledge");
  AdminRequest *request = new_request (action, CLUSTER_OBJECT (cluster_client_get_cluster (client)));

  admin_request_set (request, ADMIN_CHOICE_TYPE, cluster_problem_get_id (problem));
  admin_request_set (request, ADMIN_CHOICE_TEXT, cluster_problem_get_summary (problem));
  return request;
}

/* Returns: (nullable): the action that carries out @remedy */
static const AdminAction *
find_action (ClusterClient *client, GVariant *remedy)
{
  const char *name = cluster_problem_field (remedy, "action");

  if (!g_str_equal (name, "resolve-checkpoint"))
    return admin_action_find (g_str_equal (name, "release-hold") ? "release" : name);
  if (cluster_client_find_node (client, cluster_problem_field (remedy, "node")) == NULL)
    return NULL;
  return admin_action_find (g_str_equal (cluster_problem_field (remedy, "version"), "local") ? "resolve-local"
                                                                                             : "resolve-cluster");
}

/* Some problems of one node are cleared for the whole group. */
static gboolean
is_for_all_nodes (GVariant *remedy)
{
  gboolean is_for_all = FALSE;

  g_variant_lookup (remedy, "all-nodes", "b", &is_for_all);
  return is_for_all;
}

static AdminRequest *
new_action_request (const AdminAction *action, ClusterObject *target, GVariant *remedy)
{
  const char *node_name = is_for_all_nodes (remedy) ? "" : cluster_problem_field (remedy, "node");
  ClusterNode *node = cluster_client_find_node (cluster_object_get_client (target), node_name);
  AdminRequest *request = new_request (action, target);

  if (node != NULL && (action->argument == ADMIN_ARGUMENT_NODE || action->argument == ADMIN_ARGUMENT_ASKED_NODE))
    admin_request_set (request, ADMIN_CHOICE_NODE, cluster_object_get_path (CLUSTER_OBJECT (node)));
  if (node != NULL && admin_action_get_node_option (action) != NULL)
    {
      g_autofree char *subject = g_strdup_printf (_ ("%s on %s"), cluster_object_get_name (target), node_name);

      admin_request_set (request, ADMIN_CHOICE_NODE, cluster_object_get_path (CLUSTER_OBJECT (node)));
      admin_request_set (request, ADMIN_CHOICE_TEXT, subject);
    }
  if (action->argument == ADMIN_ARGUMENT_VERSION || action->argument == ADMIN_ARGUMENT_FILE)
    admin_request_set (request, ADMIN_CHOICE_TEXT, cluster_problem_field (remedy, "path"));
  if (action->argument == ADMIN_ARGUMENT_VERSION)
    admin_request_set (request, ADMIN_CHOICE_TYPE, cluster_problem_field (remedy, "version"));
  return request;
}

/* Returns: (nullable): the request for @remedy, which is as in Cluster.Problems. There is none for a remedy that only
 * shows something or needs a comparison first, or that this release does not know. */
AdminRequest *
admin_remedy_request_new (ClusterClient *client, GVariant *remedy)
{
  ClusterObject *target = cluster_client_get_object (client, cluster_problem_field (remedy, "object"));
  const AdminAction *action = find_action (client, remedy);
  const char *path = cluster_problem_field (remedy, "path");

  if (action != NULL && (action->scope & ADMIN_SCOPE_CLUSTER) && (action->scope & ADMIN_SCOPE_BELOW))
    target = CLUSTER_OBJECT (cluster_client_get_cluster (client));
  if (target == NULL || action == NULL || !admin_action_is_for (action, target))
    return NULL;
  if (g_str_equal (action->name, "accept"))
    return *path != '\0' ? new_accept_request (target, &path, 1) : NULL;
  if (g_str_equal (action->name, "control"))
    return admin_remedy_request_new_control (target, cluster_problem_field (remedy, "control"),
                                             cluster_problem_field (remedy, "node"));
  return new_action_request (action, target, remedy);
}
