/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "admin-cause.h"
#include "admin-maintenance.h"
#include "admin-sequence.h"
#include "admin-state.h"
#include "admin-value.h"

/* Why an object is in its state: the cause first, then the cluster's reaction. */

/* Returns: (nullable): @text with a capital first letter */
static char *
capitalize (const char *text)
{
  GString *sentence;

  if (admin_value_is_nothing (text) || *text == '\0')
    return NULL;
  sentence = g_string_new (NULL);
  g_string_append_unichar (sentence, g_unichar_totitle (g_utf8_get_char (text)));
  g_string_append (sentence, g_utf8_next_char (text));
  return g_string_free (sentence, FALSE);
}

static char *
dup_sentence (ClusterObject *object, const char *property)
{
  g_autofree char *text = admin_value_of (object, property);

  return capitalize (text);
}

/* Returns: (nullable): ReasonParts. A past state or a snapshot may lack it, and it is empty if there is no reason. */
static GVariant *
get_parts (ClusterObject *object)
{
  g_autoptr (GVariant) parts = cluster_object_get_value (object, "ReasonParts");

  return parts != NULL && g_variant_n_children (parts) > 0 ? g_steal_pointer (&parts) : NULL;
}

/* Returns the Reason without a remedy for which the Administrator has a button. */
char *
admin_cause_dup_reason (ClusterObject *object)
{
  g_autoptr (GVariant) parts = get_parts (object);
  g_autofree char *reason = dup_sentence (object, "Reason"), *cause = NULL;
  gboolean is_external = FALSE;

  if (parts == NULL)
    return g_steal_pointer (&reason);
  g_variant_lookup (parts, "external", "b", &is_external);
  if (is_external || !g_variant_lookup (parts, "cause", "s", &cause))
    return g_steal_pointer (&reason);
  return capitalize (admin_value_flatten (cause));
}

/* Whether @resource was terminated and is not known to be gone. */
gboolean
admin_cause_cannot_stop (ClusterObject *resource)
{
  g_autoptr (GVariant) parts = get_parts (resource);
  g_autofree char *reason = dup_sentence (resource, "Reason");
  gboolean cannot_stop = FALSE;

  /* A past state has no parts. An ordinary stop has no reason. */
  if (parts == NULL)
    return admin_value_is (resource, "State", "offline-pending") && reason != NULL;
  g_variant_lookup (parts, "cannot-stop", "b", &cannot_stop);
  return cannot_stop;
}

static char *
dup_of_resource (ClusterObject *resource)
{
  g_autofree char *error = admin_value_is (resource, "State", "failed") ? dup_sentence (resource, "StateDetail") : NULL;
  g_autofree char *reason = admin_cause_dup_reason (resource);

  if (error == NULL)
    return g_steal_pointer (&reason);
  if (reason == NULL || strstr (reason, error + 1) != NULL)
    return g_strdup (reason != NULL ? reason : error);
  return g_strconcat (error, g_str_has_suffix (error, ".") ? " " : ". ", reason, NULL);
}

static char *
dup_group_reason (ClusterObject *group)
{
  g_autofree char *maintenance = admin_maintenance_describe (group);
  char *reason = admin_cause_dup_reason (group);

  return reason != NULL || maintenance == NULL ? reason : g_strdup_printf (_ ("In maintenance mode. %s"), maintenance);
}

static char *
dup_of_group (ClusterObject *group)
{
  ClusterObject *failed =
    admin_value_is (group, "State", "failed") ? admin_cause_find_resource (CLUSTER_GROUP (group), "failed") : NULL;
  g_autofree char *cause = failed != NULL ? dup_of_resource (failed) : NULL;

  if (cause == NULL)
    return dup_group_reason (group);
  return admin_value_flatten (g_strdup_printf (_ ("“%s”: %s"), cluster_object_get_name (failed), cause));
}

static gboolean
survives_next_failure (ClusterObject *node)
{
  ClusterClient *client = cluster_object_get_client (node);
  ClusterQuorum *quorum = client != NULL ? cluster_client_get_quorum (client) : NULL;
  g_autoptr (GVariant) value =
    quorum != NULL ? cluster_object_get_value (CLUSTER_OBJECT (quorum), "SurvivesNext") : NULL;

  return value != NULL && g_variant_get_boolean (value);
}

static gboolean
has_unfinished_update (ClusterObject *node)
{
  g_autoptr (AdminSequence) update = admin_sequence_read (cluster_object_get_client (node), "LastUpdate");

  for (guint i = 0; update != NULL && i < update->steps->len; i++)
    {
      const AdminStep *step = update->steps->pdata[i];

      if (g_str_equal (step->node_path, cluster_object_get_path (node))
          && (g_str_equal (step->state, "running") || g_str_equal (step->state, "failed")))
        return TRUE;
    }
  return FALSE;
}

static char *
dup_of_node (ClusterObject *node)
{
  const char *state = admin_state_of (node)->name;

  if (g_str_equal (state, "unclean"))
    return g_strdup (_ ("The node is unreachable, and its resources may still be running."));
  if (g_str_equal (state, "drained") && has_unfinished_update (node))
    return g_strdup (_ ("No groups run on the node. Its update has not finished."));
  if (g_str_equal (state, "drained") && survives_next_failure (node))
    return g_strdup (_ ("No groups run on the node. It is safe to reboot."));
  if (g_str_equal (state, "drained"))
    return g_strdup (_ ("No groups run on the node, but the cluster may lose quorum without it."));
  if (g_str_equal (state, "paused") && admin_value_is (node, "Drain", "failed"))
    return g_strdup (_ ("The drain is incomplete: some groups are on hold or cannot run on another node."));
  return dup_sentence (node, "StatusInformation");
}

static char *
dup_last_failure (ClusterObject *object, const char *property)
{
  g_autoptr (GVariant) test = cluster_object_get_value (object, property);
  char *message = NULL;

  if (test != NULL && admin_value_is (object, "State", "failed") && g_variant_lookup (test, "message", "s", &message))
    admin_value_flatten (message);
  if (message != NULL && *message == '\0')
    g_clear_pointer (&message, g_free);
  return message;
}

/**
 * admin_cause_dup:
 * @object: an object of any kind
 *
 * Returns: (transfer full) (nullable): why it is in its state; %NULL if there is nothing to say
 */
char *
admin_cause_dup (ClusterObject *object)
{
  if (CLUSTER_IS_RESOURCE_OBJECT (object))
    return dup_of_resource (object);
  if (CLUSTER_IS_GROUP (object))
    return dup_of_group (object);
  if (CLUSTER_IS_NODE (object))
    return dup_of_node (object);
  if (CLUSTER_IS_FENCE_DEVICE (object))
    return dup_last_failure (object, "LastTest");
  if (CLUSTER_IS_ALERT (object))
    return dup_last_failure (object, "LastDelivery");
  return dup_sentence (object, "Problem");
}

/**
 * admin_cause_find_resource:
 * @group: a group
 * @state: a state as on the bus
 *
 * Returns: (transfer none) (nullable): a resource of the group in that state, preferably one that has a reason
 */
ClusterObject *
admin_cause_find_resource (ClusterGroup *group, const char *state)
{
  ClusterClient *client = cluster_object_get_client (CLUSTER_OBJECT (group));
  g_autoptr (GVariant) paths = cluster_object_get_value (CLUSTER_OBJECT (group), "Resources");
  ClusterObject *found = NULL;

  for (gsize i = 0; client != NULL && paths != NULL && i < g_variant_n_children (paths); i++)
    {
      ClusterObject *resource;
      const char *path;

      g_variant_get_child (paths, i, "&o", &path);
      resource = cluster_client_get_object (client, path);
      if (resource == NULL || !admin_value_is (resource, "State", state))
        continue;
      if (!admin_value_is (resource, "Reason", ""))
        return resource;
      if (found == NULL)
        found = resource;
    }
  return found;
}
