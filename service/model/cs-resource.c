/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-level.h"
#include "cs-path.h"
#include "cs-resource.h"

#define SHORTEST_MS 10 /* the original's lower bound of intervals and time limits */

/* Defaults and units: Microsoft's resource common properties. 0 in a time limit or interval: as the type says. */
const ClusterPropertySpec cs_resource_specs[] = {
  [CS_RESOURCE_NAME] = { "Name", "s", "''", 0, 0, NULL, NULL, CS_PROPERTY_READ_ONLY, N_("Name of the resource") },
  [CS_RESOURCE_DESCRIPTION] = { "Description", "s", "''", 0, 0, NULL, NULL, 0, N_("Free-form description") },
  [CS_RESOURCE_SECRET_PROPERTIES] = { "SecretProperties", "as", "@as []", 0, 0, NULL, NULL, 0, N_("Private properties and parameters whose values are never shown") },
  [CS_RESOURCE_TYPE] = { "Type", "s", "''", 0, 0, NULL, NULL, CS_PROPERTY_READ_ONLY, N_("Resource type") },
  [CS_RESOURCE_GROUP] = { "Group", "s", "''", 0, 0, NULL, NULL, CS_PROPERTY_HIDDEN, N_("Group that contains the resource") },
  [CS_RESOURCE_DEPENDENCY_EXPRESSION] = { "DependencyExpression", "s", "''", 0, 0, NULL, NULL, CS_PROPERTY_HIDDEN, N_("Resources that this resource depends on") },
  [CS_RESOURCE_POSSIBLE_OWNERS] = { "PossibleOwners", "as", "@as []", 0, 0, NULL, NULL, CS_PROPERTY_HIDDEN, N_("Nodes that may run the resource; all nodes if empty") },
  [CS_RESOURCE_CHECKPOINTS] = { "Checkpoints", "as", "@as []", 0, 0, NULL, NULL, CS_PROPERTY_READ_ONLY, N_("Files and directories that are copied to the node where the resource starts") },
  [CS_RESOURCE_REPORTED_DEMANDS] = { "ReportedDemands", "a{ss}", "@a{ss} {}", 0, 0, NULL, NULL, CS_PROPERTY_READ_ONLY, N_("Capacity that the resource needs, as its type reports") },
  [CS_RESOURCE_PERSISTENT_STATE] = { "PersistentState", "s", "'group'", 0, 0, "group|online|offline", NULL, CS_PROPERTY_READ_ONLY, N_("Desired state: follow the group, online or offline") },
  [CS_RESOURCE_RESTART_ACTION] = { "RestartAction", "s", "'failover'", 0, 0, "none|restart|failover", NULL, 0, N_("Action after a failure: do nothing (none), only restart (restart), or restart and then fail over the group "
                                                                                                                  "(failover)") },
  [CS_RESOURCE_RESTART_THRESHOLD] = { "RestartThreshold", "u", "3", 0, G_MAXUINT32, NULL, NULL, 0, N_("Number of failures tolerated within RestartPeriodMs") },
  [CS_RESOURCE_RESTART_PERIOD] = { "RestartPeriodMs", "u", "900000", 0, G_MAXUINT32, NULL, "ms", 0, N_("Sliding period over which failures are counted") },
  [CS_RESOURCE_RESTART_DELAY] = { "RestartDelayMs", "u", "500", 0, G_MAXUINT32, NULL, "ms", 0, N_("Delay before a restart; the first restart within RestartPeriodMs is immediate") },
  [CS_RESOURCE_RETRY_PERIOD] = { "RetryPeriodOnFailureMs", "u", "3600000", 0, G_MAXUINT32, NULL, "ms", 0, N_("Maximum interval between retries after all restarts and failovers have failed; 4294967295 disables retries") },
  [CS_RESOURCE_PENDING_TIMEOUT] = { "PendingTimeoutMs", "u", "0", 0, G_MAXUINT32, NULL, "ms", 0, N_("Time that a start or stop may go without progress; 0 uses the type's default") },
  [CS_RESOURCE_DEADLOCK_TIMEOUT] = { "DeadlockTimeoutMs", "u", "0", 0, G_MAXUINT32, NULL, "ms", 0, N_("Time after which a call in the resource monitor counts as hung; 0 uses the type's default") },
  [CS_RESOURCE_LOOKS_ALIVE_POLL] = { "LooksAlivePollIntervalMs", "u", "0", 0, G_MAXUINT32, NULL, "ms", 0, N_("Interval between quick health checks; 0 uses the type's default") },
  [CS_RESOURCE_IS_ALIVE_POLL] = { "IsAlivePollIntervalMs", "u", "0", 0, G_MAXUINT32, NULL, "ms", 0, N_("Interval between thorough health checks; 0 uses the type's default") },
  [CS_RESOURCE_SEPARATE_MONITOR] = { "SeparateMonitor", "b", "false", 0, 0, NULL, NULL, 0, N_("Run the resource in its own resource monitor process") },
  [CS_RESOURCE_ON_STRAY_COPY] = { "OnStrayCopy", "s", "'stop'", 0, 0, "stop|ignore", NULL, 0, N_("Action for a copy that the cluster did not start: stop it unless it can be adopted (stop), or do not probe for "
                                                                                                 "copies (ignore)") },
  [CS_RESOURCE_MAINTENANCE] = { "Maintenance", "b", "false", 0, 0, NULL, NULL, CS_PROPERTY_READ_ONLY, N_("Maintenance mode: failures are logged but not acted on") },
  [CS_RESOURCE_MAINTENANCE_UNTIL] = { "MaintenanceUntil", "t", "0", 0, 0, NULL, "us", CS_PROPERTY_READ_ONLY, N_("When maintenance ends automatically; 0 means never") },
  [CS_RESOURCE_OFFLINE_UNTIL] = { "OfflineUntil", "t", "0", 0, 0, NULL, "us", CS_PROPERTY_HIDDEN, N_("When the group is brought online again automatically; 0 means never") },
  [CS_RESOURCE_ON_STOP_FAILURE] = { "OnStopFailure", "s", "'cluster'", 0, 0, "cluster|block|fence", NULL, 0, N_("Action when the resource cannot be stopped: use the cluster's setting, block its group or fence its node") },
  [CS_RESOURCE_PRIMARY_ONLY] = { "PrimaryOnly", "b", "false", 0, 0, NULL, NULL, CS_PROPERTY_LEVEL_3,
                                 N_("In a clone with primaries, run the resource only on a primary") },
  [CS_RESOURCE_PROMOTABLE] = { "Promotable", "b", "true", 0, 0, NULL, NULL, CS_PROPERTY_LEVEL_3,
                               N_("In a clone with primaries, promote the resource if its type has roles") },
  [CS_RESOURCE_ALLOW_MIGRATE] = { "AllowMigrate", "s", "'auto'", 0, 0, "auto|yes|no", NULL, CS_PROPERTY_LEVEL_4,
                                  N_("Whether a planned move migrates the resource live; auto leaves it to the resource type") },
  [CS_RESOURCE_FENCE_ON_FAILURE] = { "FenceOnFailure", "b", "false", 0, 0, NULL, NULL, CS_PROPERTY_LEVEL_4,
                                     N_("Fence the node when the running resource fails") },
  { NULL },
};

/**
 * cs_resource_new:
 * @id: 16 hexadecimal digits
 * @table: made from cs_resource_specs
 *
 * Returns: (transfer full): an offline resource
 */
CsResource *
cs_resource_new (const char            *id,
                 const CsPropertyTable *table)
{
  CsResource *self = g_new0 (CsResource, 1);

  self->id = g_strdup (id);
  self->path = cs_path_build (CS_OBJECT_RESOURCE, id);
  self->path_value = g_variant_ref_sink (g_variant_new_object_path (self->path));
  self->private_properties = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) g_variant_unref);
  self->dependents = g_ptr_array_new ();
  self->parts = g_ptr_array_new ();
  self->failures = g_array_new (FALSE, FALSE, sizeof (gint64));
  cs_properties_init (&self->properties, table);
  return self;
}

/**
 * cs_resource_free:
 * @self: (transfer full): a resource
 *
 * Frees @self.
 */
void
cs_resource_free (CsResource *self)
{
  if (self->engine_free != NULL)
    self->engine_free (self->engine);
  cs_properties_clear (&self->properties);
  g_hash_table_unref (self->private_properties);
  g_clear_pointer (&self->expression, cs_expression_free);
  g_ptr_array_unref (self->dependents);
  g_ptr_array_unref (self->parts);
  g_array_unref (self->failures);
  g_free (self->id);
  g_free (self->path);
  g_variant_unref (self->path_value);
  g_free (self->detail);
  cs_why_free (self->why);
  cs_resource_set_health (self, NULL);
  g_free (self);
}

/**
 * cs_resource_get_name:
 * @self: a resource
 *
 * Returns: (transfer none): its name
 */
const char *
cs_resource_get_name (CsResource *self)
{
  return cs_properties_get_string (&self->properties, CS_RESOURCE_NAME);
}

/**
 * cs_resource_get_type_name:
 * @self: a resource
 *
 * Returns: (transfer none): name of its type
 */
const char *
cs_resource_get_type_name (CsResource *self)
{
  return cs_properties_get_string (&self->properties, CS_RESOURCE_TYPE);
}

static guint
type_says (CsResourceType *type,
           guint           property)
{
  struct
  {
    guint resource, common, module, fallback;
  } rows[] = {
    { CS_RESOURCE_LOOKS_ALIVE_POLL, CS_RESOURCE_TYPE_LOOKS_ALIVE_POLL, type != NULL ? type->looks_alive_poll_ms : 0, 5000 },
    { CS_RESOURCE_IS_ALIVE_POLL, CS_RESOURCE_TYPE_IS_ALIVE_POLL, type != NULL ? type->is_alive_poll_ms : 0, 60000 },
    { CS_RESOURCE_PENDING_TIMEOUT, CS_RESOURCE_TYPE_PENDING_TIMEOUT, type != NULL ? type->pending_timeout_ms : 0, 180000 },
    { CS_RESOURCE_DEADLOCK_TIMEOUT, CS_RESOURCE_TYPE_DEADLOCK_TIMEOUT, type != NULL ? type->deadlock_timeout_ms : 0, 300000 },
  };

  for (guint i = 0; i < G_N_ELEMENTS (rows); i++)
    {
      guint common;

      if (rows[i].resource != property)
        continue;
      common = type != NULL ? cs_properties_get_uint (&type->properties, rows[i].common) : 0;
      if (common != 0)
        return common;
      return rows[i].module != 0 ? rows[i].module : rows[i].fallback;
    }
  g_return_val_if_reached (0);
}

/* A module may wait in its online for as long as the administrator allows the start: that is no hang. */
static guint
get_inherited_deadlock (CsResource *self)
{
  guint deadlock = type_says (self->type, CS_RESOURCE_DEADLOCK_TIMEOUT);
  guint64 pending = cs_properties_get_uint (&self->properties, CS_RESOURCE_PENDING_TIMEOUT);

  if (pending == 0 && self->type != NULL)
    pending = cs_properties_get_uint (&self->type->properties, CS_RESOURCE_TYPE_PENDING_TIMEOUT);
  return pending < deadlock ? deadlock : (guint) MIN (pending + deadlock, G_MAXUINT32);
}

/**
 * cs_resource_get_effective:
 * @self: a resource
 * @property: an interval or time limit, %CS_RESOURCE_PENDING_TIMEOUT to %CS_RESOURCE_IS_ALIVE_POLL
 *
 * Returns: milliseconds, at least 10: its own, else its type's in the database, else what the module says, else the original's default. A
 *   DeadlockTimeoutMs that is not its own outlasts a PendingTimeoutMs that was set
 */
guint
cs_resource_get_effective (CsResource *self,
                           guint       property)
{
  guint own = cs_properties_get_uint (&self->properties, property);

  if (own == 0 && property == CS_RESOURCE_DEADLOCK_TIMEOUT)
    own = get_inherited_deadlock (self);
  return MAX (own != 0 ? own : type_says (self->type, property), SHORTEST_MS);
}

/* Whether PossibleOwners allows the node with the id @node. An empty list allows all. */
gboolean
cs_resource_allows_owner (const CsResource *self,
                          const char       *node)
{
  g_autofree const char **possible = cs_properties_get_strv (&self->properties, CS_RESOURCE_POSSIBLE_OWNERS);

  return possible[0] == NULL || g_strv_contains (possible, node);
}

gboolean
cs_resource_is_started (CsResource *resource)
{
  return resource->state == CS_RESOURCE_ONLINE || resource->state == CS_RESOURCE_ONLINE_PENDING;
}

static gboolean
set_health_field (GVariant **field,
                  GVariant  *health,
                  gsize      index)
{
  g_autoptr(GVariant) old = *field;

  *field = health != NULL ? g_variant_get_child_value (health, index) : NULL;
  if (*field != NULL && g_variant_n_children (*field) == 0)
    g_clear_pointer (field, g_variant_unref);
  return old != NULL && *field != NULL ? !g_variant_equal (old, *field) : old != *field;
}

/* Sets the degradations and figures from @health, which is a %CS_HEALTH_TYPE or NULL. Returns whether they have changed. */
gboolean
cs_resource_set_health (CsResource *self,
                        GVariant   *health)
{
  gboolean is_changed = set_health_field (&self->degradations, health, 0);

  return set_health_field (&self->figures, health, 1) || is_changed;
}
