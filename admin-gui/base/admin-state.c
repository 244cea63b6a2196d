/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "admin-clone.h"
#include "admin-migration.h"
#include "admin-state.h"
#include "admin-value.h"

#define RUNS "admin-state-runs-symbolic"
#define RESTS "admin-state-rests-symbolic"
#define FAILED "admin-state-failed-symbolic"
#define DONE "admin-state-done-symbolic"
#define PARTIAL "admin-state-partial-symbolic"
#define CHANGES "admin-state-changes-symbolic"
#define PAUSED "admin-state-paused-symbolic"
#define GONE "admin-state-gone-symbolic"
#define WARNS "admin-state-warns-symbolic"
#define WAITS "admin-state-waits-symbolic"
#define TELLS "admin-state-tells-symbolic"
#define UNKNOWN "admin-state-unknown-symbolic"

/* Of objects, then how bad an event or a problem is. The last is that of a state which a later version has. */
static const AdminState states[] = {
  { "online", N_("Online"), RUNS, "success", ADMIN_SEVERITY_NONE },
  { "up", N_("Up"), RUNS, "success", ADMIN_SEVERITY_NONE },
  { "ready", N_("Ready"), RUNS, "success", ADMIN_SEVERITY_NONE },
  { "passed", N_("Passed"), RUNS, "success", ADMIN_SEVERITY_NONE },
  { "healthy", N_("Healthy"), RUNS, "success", ADMIN_SEVERITY_NONE },
  { "quorate", N_("Has Quorum"), RUNS, "success", ADMIN_SEVERITY_NONE },
  { "done", N_("Done"), DONE, "success", ADMIN_SEVERITY_NONE },
  { "offline", N_("Offline"), RESTS, "dim-label", ADMIN_SEVERITY_NONE },
  { "stopped", N_("Stopped"), RESTS, "dim-label", ADMIN_SEVERITY_NONE },
  { "disabled", N_("Disabled"), RESTS, "dim-label", ADMIN_SEVERITY_NONE },
  { "absent", N_("Not Installed"), RESTS, "dim-label", ADMIN_SEVERITY_NONE },
  { "failed", N_("Failed"), FAILED, "error", ADMIN_SEVERITY_ERROR },
  { "not-serving", N_("Not Serving"), FAILED, "error", ADMIN_SEVERITY_ERROR },
  { "unusable", N_("Unusable"), FAILED, "error", ADMIN_SEVERITY_ERROR },
  { "inquorate", N_("No Quorum"), FAILED, "error", ADMIN_SEVERITY_ERROR },
  { "down", N_("Down"), GONE, "error", ADMIN_SEVERITY_ERROR },
  { "unclean", N_("Unclean"), GONE, "error", ADMIN_SEVERITY_ERROR },
  { "unreachable", N_("Unreachable"), GONE, "error", ADMIN_SEVERITY_ERROR },
  { "partial", N_("Partially Online"), PARTIAL, "warning", ADMIN_SEVERITY_WARNING },
  { "partitioned", N_("Partitioned"), WARNS, "warning", ADMIN_SEVERITY_WARNING },
  { "blocked", N_("Blocked"), WAITS, "warning", ADMIN_SEVERITY_WARNING },
  { "pending", N_("Pending…"), CHANGES, "accent", ADMIN_SEVERITY_NONE },
  { "online-pending", N_("Online Pending…"), CHANGES, "accent", ADMIN_SEVERITY_NONE },
  { "offline-pending", N_("Offline Pending…"), CHANGES, "accent", ADMIN_SEVERITY_NONE },
  { "joining", N_("Joining…"), CHANGES, "accent", ADMIN_SEVERITY_NONE },
  { "paused", N_("Paused"), PAUSED, "warning", ADMIN_SEVERITY_WARNING },
  { "draining", N_("Draining…"), PAUSED, "warning", ADMIN_SEVERITY_WARNING },
  { "drained", N_("Drained"), PAUSED, "warning", ADMIN_SEVERITY_WARNING },
  { "unavailable", N_("Unavailable"), UNKNOWN, "dim-label", ADMIN_SEVERITY_NONE },
  { "untested", N_("Untested"), UNKNOWN, "dim-label", ADMIN_SEVERITY_NONE },
  { "info", N_("Information"), TELLS, "dim-label", ADMIN_SEVERITY_NONE },
  { "notice", N_("Notice"), TELLS, "accent", ADMIN_SEVERITY_NONE },
  { "warning", N_("Warning"), WARNS, "warning", ADMIN_SEVERITY_WARNING },
  { "error", N_("Error"), FAILED, "error", ADMIN_SEVERITY_ERROR },
  { "critical", N_("Critical"), FAILED, "error", ADMIN_SEVERITY_ERROR },
  { "unknown", N_("Unknown"), UNKNOWN, "dim-label", ADMIN_SEVERITY_WARNING },
};

/**
 * admin_state_find:
 * @name: a state as on the bus
 *
 * Returns: (transfer none): how it is shown; that of `unknown` for a state of a later version
 */
const AdminState *
admin_state_find (const char *name)
{
  for (guint i = 0; name != NULL && i < G_N_ELEMENTS (states); i++)
    if (g_str_equal (states[i].name, name))
      return &states[i];
  return &states[G_N_ELEMENTS (states) - 1];
}

static gboolean
has_text (ClusterObject *object,
          const char    *property)
{
  g_autoptr(GVariant) value = cluster_object_get_value (object, property);

  return value != NULL && g_variant_is_of_type (value, G_VARIANT_TYPE_STRING) && *g_variant_get_string (value, NULL) != '\0';
}

static const AdminState *
state_of_cluster (ClusterObject *object)
{
  ClusterClient *client = cluster_object_get_client (object);
  ClusterQuorum *quorum = client != NULL ? cluster_client_get_quorum (client) : NULL;
  g_autoptr(GVariant) quorate = quorum != NULL ? cluster_object_get_value (CLUSTER_OBJECT (quorum), "Quorate") : NULL;

  if (quorate == NULL)
    return admin_state_find ("unknown");
  return admin_state_find (g_variant_get_boolean (quorate) ? "quorate" : "inquorate");
}

static gboolean
is_unreachable (ClusterObject *node)
{
  g_autoptr(GVariant) unreachable = cluster_object_get_value (node, "Unreachable");

  return unreachable != NULL && g_variant_get_boolean (unreachable);
}

/**
 * admin_state_of:
 * @object: an object of any kind
 *
 * Returns: (transfer none): its state, as people should see it
 */
const AdminState *
admin_state_of (ClusterObject *object)
{
  g_autoptr(GVariant) state = NULL;

  if (CLUSTER_IS_CLUSTER (object))
    return state_of_cluster (object);
  if (CLUSTER_IS_RESOURCE_TYPE (object))
    return admin_state_find (has_text (object, "Problem") ? "unusable" : has_text (object, "Class") ? "ready" : "absent");
  if (CLUSTER_IS_NODE (object) && is_unreachable (object))
    return admin_state_find ("unreachable");
  /* The drain of a node that has since been lost or shut down no longer matters. */
  if (CLUSTER_IS_NODE (object) && admin_value_is (object, "State", "paused") && admin_value_is (object, "Drain", "draining"))
    return admin_state_find ("draining");
  if (CLUSTER_IS_NODE (object) && admin_value_is (object, "State", "paused") && admin_value_is (object, "Drain", "drained"))
    return admin_state_find ("drained");
  state = cluster_object_get_value (object, "State");
  /* Tests of fence devices run periodically, and their past results are not recorded. */
  if ((CLUSTER_IS_FENCE_DEVICE (object) || CLUSTER_IS_ALERT (object)) && (state == NULL || admin_value_is (object, "State", "unknown")))
    return admin_state_find ("untested");
  return admin_state_find (state != NULL ? g_variant_get_string (state, NULL) : NULL);
}

/**
 * admin_state_get_word:
 * @self: a state
 *
 * Returns: (transfer none): what people read
 */
const char *
admin_state_get_word (const AdminState *self)
{
  return _(self->word);
}

/**
 * admin_state_describe:
 * @object: an object of any kind
 * @state: its state
 *
 * Returns: (transfer full): how it is, and where if it runs somewhere
 */
char *
admin_state_describe (ClusterObject    *object,
                      const AdminState *state)
{
  g_autoptr(GVariant) owner = cluster_object_get_value (object, "OwnerNode");
  g_autofree char *name = owner != NULL ? admin_value_of (object, "OwnerNode") : NULL;

  const char *word = admin_state_get_word (state);
  g_autofree char *bare = g_strndup (word, strlen (word) - (g_str_has_suffix (word, "…") ? strlen ("…") : 0));
  g_autofree char *instances = admin_clone_dup_nodes (object);
  ClusterObject *target = admin_migration_get_target (object);

  if (name == NULL || admin_value_is_nothing (name))
    return g_strdup (word);
  if (instances != NULL && !g_str_equal (state->name, "online"))
    /* Translators: the state of a clone, and the nodes where it still runs */
    return g_strdup_printf (_("%s · running on %s"), bare, name);
  if (target != NULL)
    return g_strdup_printf (_("%s on %s · migrating to %s"), bare, name, cluster_object_get_name (target));
  /* Translators: a state and the node, as in “Online on alpha”. */
  return g_strdup_printf (_("%s on %s"), bare, name);
}
