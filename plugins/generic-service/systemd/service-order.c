/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "service-bus.h"
#include "service-member.h"
#include "service-order.h"
#include "service-unit.h"

#define CLUSTERD "clusterd.service"
/* It is ordered after clusterd, and stops the resources if clusterd does not run. */
#define SHUTDOWN "cluster-shutdown.service"

static char *
build_name (const char *unit)
{
  return g_strdelimit (g_strconcat (SERVICE_ORDER_PREFIX, unit, g_str_has_suffix (unit, ".service") ? "" : ".service", NULL), "@", ':');
}

/* Returns: (transfer full) (nullable): the units that are ordered directly after @unit; %NULL when systemd does not say */
static GStrv
list_followers (const char *unit)
{
  g_autofree char *path = service_unit_load (unit, NULL);
  g_autoptr(GVariant) reply = NULL;
  g_autoptr(GVariant) value = NULL;

  if (path != NULL)
    reply = service_bus_call (path, "org.freedesktop.DBus.Properties", "Get", g_variant_new ("(ss)", "org.freedesktop.systemd1.Unit", "Before"), "(v)", NULL);
  if (reply == NULL)
    return NULL;
  g_variant_get (reply, "(v)", &value);
  return g_variant_is_of_type (value, G_VARIANT_TYPE_STRING_ARRAY) ? g_variant_dup_strv (value, NULL) : NULL;
}

/* Whether @unit is ordered after @first, through however many others, or that is not known. */
static gboolean
may_follow (const char *unit,
            const char *first,
            GHashTable *seen)
{
  g_auto(GStrv) followers = NULL;

  if (g_str_equal (unit, first))
    return TRUE;
  if (!g_hash_table_add (seen, g_strdup (first)))
    return FALSE;
  followers = list_followers (first);
  for (guint i = 0; followers != NULL && followers[i] != NULL; i++)
    if (may_follow (unit, followers[i], seen))
      return TRUE;
  return followers == NULL;
}

/**
 * service_order_before_cluster:
 * @family: (element-type ServiceMember): the family of a unit that runs
 *
 * Keeps systemd from stopping them at a shutdown before the cluster does, in the order of their group. An empty transient unit stands between them and
 * clusterd until the first is stopped; a drop-in would take a reload of systemd at every online.
 *
 * A unit that is ordered after clusterd is left alone: systemd would break the ring by leaving out the stop of any one of them. Then, and when systemd
 * refuses, the unit is only stopped sooner, which is not worth an error. Waits as service_bus_call(), several times.
 */
void
service_order_before_cluster (GPtrArray *family)
{
  g_autoptr(GPtrArray) held = g_ptr_array_new_null_terminated (family->len, NULL, TRUE);
  const char *unit = ((ServiceMember *) family->pdata[0])->name;
  g_autofree char *name = NULL;
  GVariant *reply;

  for (guint i = 0; i < family->len; i++)
    {
      g_autoptr(GHashTable) seen = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
      const ServiceMember *member = family->pdata[i];

      if (service_member_get_flag (member, "CanStop", TRUE) && !may_follow (member->name, CLUSTERD, seen))
        g_ptr_array_add (held, member->name);
    }
  if (held->len == 0)
    return;
  name = build_name (unit);
  reply = service_bus_call (NULL, NULL, "StartTransientUnit",
                            g_variant_new_parsed ("(%s, 'fail', [('After', <%^as>), ('PartOf', <[%s]>), ('Before', <[%s, %s]>), ('RemainAfterExit', <true>),"
                                                  " ('CollectMode', <'inactive-or-failed'>), ('ExecStart', <[('/bin/true', ['true'], true)]>)], @a(sa(sv)) [])",
                                                  name, held->pdata, unit, CLUSTERD, SHUTDOWN),
                            NULL, NULL);
  g_clear_pointer (&reply, g_variant_unref);
}

/* Undoes service_order_before_cluster() for a @unit that keeps running. */
void
service_order_forget (const char *unit)
{
  g_autofree char *name = build_name (unit);
  GVariant *reply = service_bus_call (NULL, NULL, "StopUnit", g_variant_new ("(ss)", name, "replace"), NULL, NULL);

  g_clear_pointer (&reply, g_variant_unref);
}
