/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cluster-remedy.h"
#include "cs-path.h"
#include "cs-resource.h"
#include "cs-traits.h"

#define SHORTEST_MS 10 /* the original's lower bound of intervals and time limits */

/* Defaults and units: Microsoft's resource common properties. 0 in a time limit or interval: as the type says. */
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
  cs_health_result_set (&self->check, NULL);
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
  gboolean follows = self->group != NULL && cs_properties_get_boolean (&self->properties, CS_RESOURCE_PRIMARY_ONLY);

  /* A node without a copy of the group's volume is neither probed nor reviewed. */
  for (guint i = 0; follows && i < self->group->resources->len; i++)
    {
      const CsResource *other = self->group->resources->pdata[i];

      if (cs_resource_get_trait (other, CS_TRAIT_DIRECTORIES) != NULL && !cs_properties_get_boolean (&other->properties, CS_RESOURCE_PRIMARY_ONLY)
          && !cs_resource_allows_owner (other, node))
        return FALSE;
    }
  return possible[0] == NULL || g_strv_contains (possible, node);
}

gboolean
cs_resource_is_started (CsResource *resource)
{
  return resource->state == CS_RESOURCE_ONLINE || resource->state == CS_RESOURCE_ONLINE_PENDING;
}

/* Takes @value, which is nullable. */
static gboolean
set_health_field (GVariant **field,
                  GVariant  *value)
{
  g_autoptr(GVariant) old = *field;

  *field = value;
  if (*field != NULL && g_variant_n_children (*field) == 0)
    g_clear_pointer (field, g_variant_unref);
  return old != NULL && *field != NULL ? !g_variant_equal (old, *field) : old != *field;
}

/* Sets the degradations, remedies and figures from @health, which is a %CS_HEALTH_TYPE or NULL. Returns whether they have changed. */
gboolean
cs_resource_set_health (CsResource *self,
                        GVariant   *health)
{
  GVariant *remedies = NULL;
  g_autoptr(GVariant) rest = health != NULL ? cluster_remedy_split_health (health, &remedies) : NULL;
  gboolean is_changed = set_health_field (&self->remedies, remedies);

  is_changed |= set_health_field (&self->degradations, rest != NULL ? g_variant_get_child_value (rest, 0) : NULL);
  return set_health_field (&self->figures, rest != NULL ? g_variant_get_child_value (rest, 1) : NULL) || is_changed;
}
