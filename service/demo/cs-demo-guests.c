/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-demo-guests.h"

const CsDemoGuest cs_demo_guests[] = {
  { "accounting", 24, 8, 1 }, { "intranet", 16, 4, 2 }, { "monitoring", 8, 2, 3 }, { "staging", 4, 2, 0 }, { NULL },
};

/* Returns: (transfer floating): the answer to `choices` for the property Domain */
GVariant *
cs_demo_guests_list_choices (void)
{
  g_auto (GVariantBuilder) list = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("aa{sv}"));

  for (const CsDemoGuest *guest = cs_demo_guests; guest->name != NULL; guest++)
    {
      g_autofree char *size = g_strdup_printf ("%u CPUs, %u GiB", guest->n_cpus, guest->memory_gib);

      g_variant_builder_add_parsed (&list, "{'value': <%s>, 'description': <%s>}", guest->name, size);
    }
  return g_variant_new_parsed ("{'choices': <%*>}", g_variant_builder_end (&list));
}

/**
 * cs_demo_guests_dup_health:
 * @values: (nullable): the private properties of a resource
 *
 * The figures have no UUID, so that no client opens a console at the address of a simulated node.
 *
 * Returns: (transfer full) (nullable): the health that the resource reports if it is a guest
 */
GVariant *
cs_demo_guests_dup_health (GVariant *values)
{
  const char *domain;

  if (values == NULL || !g_variant_lookup (values, "Domain", "&s", &domain))
    return NULL;
  for (const CsDemoGuest *guest = cs_demo_guests; guest->name != NULL; guest++)
    if (g_str_equal (guest->name, domain))
      {
        guint number = (guint) (guest - cs_demo_guests);
        g_autofree char *address = g_strdup_printf ("192.0.2.%u", 11 + number);

        return g_variant_ref_sink (g_variant_new_parsed (
          "(@a(sss) [], {'name': <%s>, 'memory-bytes': <%t>, 'cpus': <%u>, 'process-id': <%u>, 'addresses': <%s>})",
          domain, (guint64) guest->memory_gib << 30, guest->n_cpus, CS_DEMO_FIRST_PID + number, address));
      }
  return NULL;
}
