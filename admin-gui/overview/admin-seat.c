/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-clone.h"
#include "admin-exclusions.h"
#include "admin-health.h"
#include "admin-migration.h"
#include "admin-moment.h"
#include "admin-seat.h"
#include "admin-sequence.h"

/* The place of @path in the list, from 1; 0: it is not there. */
static guint
find_path (ClusterObject *object,
           const char    *property,
           const char    *path,
           gboolean      *is_empty)
{
  g_autoptr(GVariant) paths = cluster_object_get_value (object, property);
  gsize n = paths != NULL ? g_variant_n_children (paths) : 0;

  *is_empty = n == 0;
  for (gsize i = 0; i < n; i++)
    {
      const char *other;

      g_variant_get_child (paths, i, "&o", &other);
      if (g_str_equal (other, path))
        return (guint) i + 1;
    }
  return 0;
}

static gboolean
is_possible_owner (ClusterObject *object,
                   ClusterNode   *node)
{
  gboolean is_empty;

  return find_path (object, "PossibleOwners", cluster_object_get_path (CLUSTER_OBJECT (node)), &is_empty) > 0 || is_empty;
}

/* Where modules were installed in the past is not recorded. */
static gboolean
lacks_module (ClusterObject *resource,
              ClusterNode   *node)
{
  ClusterClient *client = cluster_object_get_client (resource);
  g_autoptr(GVariant) name = cluster_object_get_value (resource, "Type");
  ClusterResourceType *type = name != NULL ? cluster_client_find_resource_type (client, g_variant_get_string (name, NULL)) : NULL;
  g_autoptr(GVariant) owners = type != NULL ? cluster_object_get_value (CLUSTER_OBJECT (type), "PossibleOwners") : NULL;
  gboolean is_empty;

  return owners != NULL && cluster_client_get_record_time (client) == 0
         && find_path (CLUSTER_OBJECT (type), "PossibleOwners", cluster_object_get_path (CLUSTER_OBJECT (node)), &is_empty) == 0;
}

static gboolean
may_run (ClusterGroup *group,
         ClusterNode  *node,
         gboolean     *is_module_missing)
{
  ClusterClient *client = cluster_object_get_client (CLUSTER_OBJECT (group));
  g_autoptr(GVariant) can_host = cluster_object_get_value (CLUSTER_OBJECT (node), "CanHost");
  g_autoptr(GVariant) resources = cluster_object_get_value (CLUSTER_OBJECT (group), "Resources");

  if (can_host != NULL && !g_variant_get_boolean (can_host))
    return FALSE;
  for (gsize i = 0; resources != NULL && i < g_variant_n_children (resources); i++)
    {
      const char *path;
      ClusterObject *resource;

      g_variant_get_child (resources, i, "&o", &path);
      resource = cluster_client_get_object (client, path);
      if (resource != NULL && !is_possible_owner (resource, node))
        return FALSE;
      *is_module_missing = *is_module_missing || (resource != NULL && lacks_module (resource, node));
    }
  return TRUE;
}

static gboolean
lacks_room (ClusterGroup *group,
            ClusterNode  *node)
{
  g_autoptr(GVariant) demands = cluster_object_get_value (CLUSTER_OBJECT (group), "EffectiveDemands");
  g_autoptr(GVariant) load = cluster_object_get_value (CLUSTER_OBJECT (node), "Load");

  for (gsize i = 0; demands != NULL && load != NULL && i < g_variant_n_children (demands); i++)
    {
      const char *name, *amount;
      guint64 used, size;
      gboolean is_enforced;

      g_variant_get_child (demands, i, "{&s&s}", &name, &amount);
      if (g_variant_lookup (load, name, "(ttb)", &used, &size, &is_enforced) && is_enforced && g_ascii_strtoull (amount, NULL, 10) > size - MIN (used, size))
        return TRUE;
    }
  return FALSE;
}

static void
read_history (AdminSeat     *self,
              ClusterObject *group,
              ClusterObject *node)
{
  g_autoptr(GVariant) times = cluster_object_get_value (group, "LastRan");

  self->has_history = times != NULL && admin_sequence_is_supported (cluster_object_get_client (group));
  if (self->has_history)
    g_variant_lookup (times, cluster_object_get_path (node), "t", &self->last_ran_us);
}

/**
 * admin_seat_of:
 * @group: a group
 * @node: a node of the same cluster
 *
 * Returns: what the node is to the group at the moment
 */
AdminSeat
admin_seat_of (ClusterGroup *group,
               ClusterNode  *node)
{
  AdminSeat seat = { ADMIN_SEAT_NEVER, 0, NULL, NULL, FALSE, 0 };
  g_autoptr(GPtrArray) instances = admin_clone_list_instances (CLUSTER_OBJECT (group));
  const AdminInstance *instance = admin_clone_find_instance (instances, node);
  const AdminState *node_state = admin_state_of (CLUSTER_OBJECT (node));
  gboolean is_empty, is_module_missing = FALSE;

  seat.choice = find_path (CLUSTER_OBJECT (group), "PreferredOwners", cluster_object_get_path (CLUSTER_OBJECT (node)), &is_empty);
  if (instance != NULL)
    {
      seat.kind = ADMIN_SEAT_TAKEN;
      seat.state = admin_state_find (instance->state);
      seat.role = admin_clone_get_role_word (instance->role);
    }
  else if (cluster_group_get_owner (group) == node)
    {
      seat.kind = ADMIN_SEAT_TAKEN;
      seat.state = admin_state_of (CLUSTER_OBJECT (group));
    }
  else if (admin_migration_get_target (CLUSTER_OBJECT (group)) == CLUSTER_OBJECT (node))
    {
      seat.kind = ADMIN_SEAT_INCOMING;
      seat.state = admin_state_find ("pending");
    }
  else if (!may_run (group, node, &is_module_missing))
    seat.kind = ADMIN_SEAT_NEVER;
  else if (!g_str_equal (node_state->name, "up") || is_module_missing)
    {
      seat.kind = ADMIN_SEAT_UNAVAILABLE;
      seat.state = g_str_equal (node_state->name, "up") ? admin_state_find ("absent") : node_state;
    }
  else if (lacks_room (group, node))
    seat.kind = ADMIN_SEAT_FULL;
  else if (admin_exclusions_contain (CLUSTER_OBJECT (group), CLUSTER_OBJECT (node)))
    seat.kind = ADMIN_SEAT_NEVER;
  else if (admin_health_has_problem (CLUSTER_OBJECT (group), "standby-failed", cluster_object_get_name (CLUSTER_OBJECT (node))))
    seat.kind = ADMIN_SEAT_FAILED;
  else
    seat.kind = seat.choice > 0 ? ADMIN_SEAT_PREFERRED : ADMIN_SEAT_POSSIBLE;
  if (seat.kind == ADMIN_SEAT_PREFERRED || seat.kind == ADMIN_SEAT_POSSIBLE
      || (instance != NULL && g_str_equal (instance->role, "replica") && g_str_equal (instance->state, "online")))
    read_history (&seat, CLUSTER_OBJECT (group), CLUSTER_OBJECT (node));
  return seat;
}

static char *
describe_kind (const AdminSeat *self)
{
  switch (self->kind)
    {
    case ADMIN_SEAT_TAKEN:
      if (self->role == NULL)
        return g_strdup (admin_state_get_word (self->state));
      if (g_str_equal (self->state->name, "online") || g_str_equal (self->state->name, "pending"))
        return g_strdup (self->role);
      return g_strdup_printf (_("%s, %s"), self->role, admin_state_get_word (self->state));
    case ADMIN_SEAT_UNAVAILABLE:
      /* Translators: %s is the state of a node, as in “Node Paused” */
      return g_str_equal (self->state->name, "absent") ? g_strdup (_("Module Missing")) : g_strdup_printf (_("Node %s"), admin_state_get_word (self->state));
    case ADMIN_SEAT_INCOMING:
      return g_strdup (_("Migrating Here"));
    case ADMIN_SEAT_FULL:
      return g_strdup (_("No Room"));
    case ADMIN_SEAT_FAILED:
      return g_strdup (_("Last Start Failed"));
    case ADMIN_SEAT_PREFERRED:
      /* Translators: of the nodes where a group should rather run, this is the first, second, … */
      return g_strdup_printf (_("Preferred (#%u)"), self->choice);
    case ADMIN_SEAT_POSSIBLE:
      return g_strdup (_("Standby"));
    default:
      return g_strdup (_("Not Allowed"));
    }
}

/* Returns: the text of the cell */
char *
admin_seat_dup_text (const AdminSeat *self)
{
  g_autofree char *kind = describe_kind (self);

  if (!self->has_history)
    return g_steal_pointer (&kind);
  /* Translators: %s is “Standby”, “Preferred (#2)” or “Replica” */
  return g_strdup_printf (self->last_ran_us != 0 ? _("%s, proven") : _("%s, untried"), kind);
}

/* Returns: (nullable): a sentence that says why the standby is proven or untried */
char *
admin_seat_dup_proof (const AdminSeat *self)
{
  g_autofree char *time = admin_moment_format (self->last_ran_us);

  if (!self->has_history)
    return NULL;
  if (self->last_ran_us != 0)
    return g_strdup_printf (self->role != NULL ? _("Last primary here: %s") : _("Last ran here: %s"), time);
  return g_strdup (self->role != NULL ? _("This replica is not known to have been the primary. A drill tests it.")
                                      : _("The group is not known to have run here. A drill tests it."));
}

static char *
list_others (ClusterGroup *group)
{
  GListModel *nodes = cluster_client_get_nodes (cluster_object_get_client (CLUSTER_OBJECT (group)));
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < g_list_model_get_n_items (nodes); i++)
    {
      g_autoptr(ClusterNode) node = g_list_model_get_item (nodes, i);
      AdminSeat seat = admin_seat_of (group, node);

      if (seat.kind != ADMIN_SEAT_POSSIBLE && seat.kind != ADMIN_SEAT_PREFERRED)
        continue;
      g_string_append (text, text->len > 0 ? ", " : "");
      /* Translators: %s is a node on which the group has never run */
      g_string_append_printf (text, seat.has_history && seat.last_ran_us == 0 ? _("%s (untried)") : "%s", cluster_object_get_name (CLUSTER_OBJECT (node)));
    }
  return g_string_free (text, FALSE);
}

/**
 * admin_seat_dup_words:
 * @group: a group
 *
 * Returns: (transfer full): its row of the board in words
 */
char *
admin_seat_dup_words (ClusterGroup *group)
{
  const char *state = admin_state_get_word (admin_state_of (CLUSTER_OBJECT (group)));
  ClusterNode *owner = cluster_group_get_owner (group);
  g_autofree char *others = list_others (group);
  /* Translators: a state and the node, as in “Online on alpha”. */
  g_autofree char *here = owner != NULL ? g_strdup_printf (_("%s on %s"), state, cluster_object_get_name (CLUSTER_OBJECT (owner))) : g_strdup (state);

  if (cluster_group_is_clone (group) || admin_migration_get_target (CLUSTER_OBJECT (group)) != NULL)
    {
      g_free (here);
      here = admin_state_describe (CLUSTER_OBJECT (group));
    }
  /* Translators: where a group runs, then names of nodes. */
  return *others != '\0' ? g_strdup_printf (_("%s · can also run on %s"), here, others) : g_steal_pointer (&here);
}
