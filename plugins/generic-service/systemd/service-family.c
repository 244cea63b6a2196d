/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "service-family.h"
#include "service-order.h"
#include "service-start.h"
#include "service-unit.h"

/* Source: systemd.unit(5), "Mapping of unit properties to their inverses". */
static const char *const parts[] = { "ConsistsOf", "BoundBy", "PropagatesStopTo", "Triggers", NULL };
static const char *const triggers[] = { "TriggeredBy", NULL };
static const char *const needs[] = { "Wants", "Requires", "BindsTo", "Upholds", NULL };
static const char *const users[] = { "WantedBy", "RequiredBy", "BoundBy", "UpheldBy", NULL };

typedef struct
{
  ClusterResource *resource; /* (nullable) */
  GPtrArray *family;
  GHashTable *units;  /* name -> ServiceMember: every unit read so far */
  GHashTable *shared; /* ServiceMember: optional members that turned out to be needed by others */
  GError *error;      /* the first one; no call is made after it */
} Search;

/**
 * service_family_find:
 * @family: a family
 * @unit: a unit's primary name
 *
 * Returns: (transfer none) (nullable): the member with that name
 */
ServiceMember *
service_family_find (GPtrArray *family, const char *unit)
{
  for (guint i = 0; i < family->len; i++)
    if (g_str_equal (((ServiceMember *) family->pdata[i])->name, unit))
      return family->pdata[i];
  return NULL;
}

/* Returns the units that the given properties of @member name. */
static GPtrArray *
list_related (const ServiceMember *member, const char *const *properties)
{
  GPtrArray *related = g_ptr_array_new ();

  for (guint i = 0; properties[i] != NULL; i++)
    {
      g_autofree const char **names = service_member_get_list (member, properties[i]);

      for (guint j = 0; names[j] != NULL; j++)
        g_ptr_array_add (related, (gpointer) names[j]);
    }
  return related;
}

static ServiceMember *
read_unit (Search *search, const char *name)
{
  ServiceMember *unit = g_hash_table_lookup (search->units, name);

  if (unit != NULL || search->error != NULL)
    return unit;
  unit = service_member_read (name, &search->error);
  if (unit != NULL)
    g_hash_table_insert (search->units, g_strdup (name), unit);
  return unit;
}

static gboolean
may_join (Search *search, ServiceMember *unit, gboolean is_optional)
{
  if (g_hash_table_contains (search->shared, unit) || service_member_is_system_target (unit))
    return FALSE;
  if (is_optional && !service_member_get_flag (unit, "CanStop", TRUE))
    return FALSE;
  return search->resource == NULL || !service_start_is_foreign (search->resource, unit->invocation);
}

/* Services get dependencies on slices and on the mounts of their directories without asking for them. */
static gboolean
may_be_needed (const ServiceMember *member, const char *name)
{
  return service_unit_has_supported_type (name)
         || (g_str_has_suffix (member->name, ".target") && g_str_has_suffix (name, ".mount"));
}

static void
add_related (Search *search, ServiceMember *member, const char *const *properties, gboolean is_optional)
{
  g_autoptr (GPtrArray) names = list_related (member, properties);

  for (guint i = 0; i < names->len; i++)
    {
      const char *name = names->pdata[i];
      ServiceMember *unit;

      if (g_str_has_prefix (name, SERVICE_ORDER_PREFIX) || service_family_find (search->family, name) != NULL
          || (properties == needs && !may_be_needed (member, name)))
        continue;
      unit = read_unit (search, name);
      if (unit == NULL || !may_join (search, unit, is_optional))
        continue;
      unit->is_optional = is_optional;
      g_ptr_array_add (search->family, service_member_ref (unit));
    }
}

/* A trigger is never optional by itself: it stays in the family exactly as long as the unit that it starts. */
static void
collect (Search *search, gboolean is_optional)
{
  for (guint i = 0; i < search->family->len && search->error == NULL; i++)
    {
      ServiceMember *member = search->family->pdata[i];

      add_related (search, member, parts, is_optional);
      add_related (search, member, triggers, FALSE);
      if (is_optional && search->error == NULL && service_member_stands_for_others (member, &search->error))
        add_related (search, member, needs, TRUE);
    }
}

/* System targets count whatever their state is: they are inactive early in a boot and during a shutdown. */
static gboolean
is_needed_outside (Search *search, const ServiceMember *member)
{
  g_autoptr (GPtrArray) names = list_related (member, users);

  for (guint i = 0; i < names->len; i++)
    {
      ServiceMember *user =
        service_family_find (search->family, names->pdata[i]) == NULL ? read_unit (search, names->pdata[i]) : NULL;

      if (user != NULL && (service_member_is_running (user) || service_member_is_system_target (user)))
        return TRUE;
    }
  return FALSE;
}

/* Returns whether it found one, in which case the family has to be collected again. */
static gboolean
find_shared (Search *search)
{
  guint n_before = g_hash_table_size (search->shared);

  for (guint i = 1; i < search->family->len; i++)
    {
      ServiceMember *member = search->family->pdata[i];

      if (member->is_optional && is_needed_outside (search, member))
        g_hash_table_add (search->shared, member);
    }
  return g_hash_table_size (search->shared) > n_before;
}

static void
mark_roles (GPtrArray *family)
{
  g_auto (GQueue) started = G_QUEUE_INIT;
  ServiceMember *member;

  for (guint i = 0; i < family->len; i++)
    {
      g_autofree const char **names = service_member_get_list (family->pdata[i], "Triggers");

      ((ServiceMember *) family->pdata[i])->is_trigger = names[0] != NULL;
    }
  for (member = family->pdata[0]; member != NULL; member = g_queue_pop_head (&started))
    {
      g_autoptr (GPtrArray) names = member->is_started ? g_ptr_array_new () : list_related (member, needs);

      member->is_started = TRUE;
      for (guint i = 0; i < names->len; i++)
        {
          ServiceMember *needed = service_family_find (family, names->pdata[i]);

          if (needed != NULL)
            g_queue_push_tail (&started, needed);
        }
    }
}

/**
 * service_family_read:
 * @resource: (nullable): the resource; units that other resources have started are left out
 * @unit: the resource's unit
 * @error: as service_bus_call()
 *
 * Finds all units that make up a resource. Starting from @unit, the family contains:
 *
 * - the units that systemd stops with a member (PartOf=, BindsTo=, StopPropagatedFrom=);
 * - the socket, timer and path units that start a member, and the units that they start;
 * - the units that a member pulls in if it only stands for others, unless a unit outside the family needs them too.
 *
 * Returns: (transfer full) (element-type ServiceMember): the members, @unit first
 */
GPtrArray *
service_family_read (ClusterResource *resource, const char *unit, GError **error)
{
  g_autoptr (GPtrArray) family = g_ptr_array_new_with_free_func (service_member_unref);
  g_autoptr (GHashTable) units = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, service_member_unref);
  g_autoptr (GHashTable) shared = g_hash_table_new (NULL, NULL);
  Search search = { resource, family, units, shared, NULL };
  ServiceMember *root = service_member_read (unit, error);

  if (root == NULL)
    return NULL;
  g_ptr_array_add (family, root);
  if (service_member_is_system_target (root))
    return g_steal_pointer (&family);
  do
    {
      g_ptr_array_set_size (family, 1);
      collect (&search, FALSE);
      collect (&search, TRUE);
    }
  while (find_shared (&search));
  if (search.error != NULL)
    {
      g_propagate_error (error, search.error);
      return NULL;
    }
  mark_roles (family);
  return g_steal_pointer (&family);
}
