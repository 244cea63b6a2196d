/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <arpa/inet.h>
#include <ifaddrs.h>
#include <inttypes.h>
#include <net/if.h>
#include <netinet/in.h>
#include <string.h>

#include "cs-links.h"
#include "cs-network-interface.h"

/* A time there and back is told anew when it is twice or half of what was told, and by more than this. */
#define LATENCY_STEP_US 200

static const void *
bytes_of (const struct sockaddr *address)
{
  if (address->sa_family == AF_INET)
    return &((const struct sockaddr_in *) address)->sin_addr;
  return &((const struct sockaddr_in6 *) address)->sin6_addr;
}

static gboolean
has_address (const struct ifaddrs *entry,
             const char           *text)
{
  guint8 bytes[16];
  int family = strchr (text, ':') != NULL ? AF_INET6 : AF_INET;

  return entry->ifa_addr != NULL && entry->ifa_addr->sa_family == family && inet_pton (family, text, bytes) == 1 &&
         memcmp (bytes, bytes_of (entry->ifa_addr), family == AF_INET ? 4 : 16) == 0;
}

static guint
get_prefix (const struct ifaddrs *entry)
{
  const guint8 *mask = entry->ifa_netmask != NULL ? bytes_of (entry->ifa_netmask) : NULL;
  guint size = entry->ifa_addr->sa_family == AF_INET ? 4 : 16, prefix = 0;

  for (guint i = 0; mask != NULL && i < size; i++)
    for (guint8 rest = mask[i]; rest != 0; rest <<= 1)
      prefix++;
  return prefix;
}

static guint
get_latency_before (GVariant *before,
                    guint     link,
                    guint32   node)
{
  for (gsize i = 0; before != NULL && i < g_variant_n_children (before); i++)
    {
      g_autoptr(GVariantIter) heard = NULL;
      guint32 number, other, latency_us;

      g_variant_get_child (before, i, "(usussa(uu))", &number, NULL, NULL, NULL, NULL, &heard);
      while (number == link && g_variant_iter_next (heard, "(uu)", &other, &latency_us))
        if (other == node)
          return latency_us;
    }
  return 0;
}

static void
add_heard (GVariantBuilder *links,
           CsDriverFacts   *facts,
           guint            number,
           GVariant        *before)
{
  g_variant_builder_open (links, G_VARIANT_TYPE ("a(uu)"));
  for (guint i = 0; i < facts->links->len; i++)
    {
      const CsDriverLink *link = facts->links->pdata[i];
      guint told, now = link->latency_us;

      if (link->link != number || !link->is_connected)
        continue;
      told = get_latency_before (before, number, link->node);
      if (told != 0 && now != 0 && ((now < told * 2 && now > told / 2) || ABS ((gint64) now - told) < LATENCY_STEP_US))
        now = told;
      g_variant_builder_add (links, "(uu)", link->node, now);
    }
  g_variant_builder_close (links);
}

static void
add_card (GVariantBuilder      *links,
          const struct ifaddrs *entry)
{
  g_variant_builder_add (links, "u", entry != NULL ? get_prefix (entry) : 0);
  g_variant_builder_add (links, "s", entry != NULL ? entry->ifa_name : "");
  g_variant_builder_add (links, "s", entry == NULL ? "unknown" : (entry->ifa_flags & IFF_RUNNING) != 0 ? "up" : "down");
}

static void
add_played_card (GVariantBuilder *links,
                 const char      *adapter,
                 guint            number)
{
  g_variant_builder_add (links, "u", 24);
  g_variant_builder_add_value (links, g_variant_new_take_string (g_strdup_printf ("%s%u", adapter, number)));
  g_variant_builder_add (links, "s", "up");
}

/**
 * cs_links_describe:
 * @facts: what the network driver knows
 * @before: (nullable): what was said last
 *
 * Times that hardly differ from @before stay as they were, so that they are no news.
 *
 * Returns: (transfer floating): what this node says of its network interfaces, %CS_LINKS_TYPE
 */
GVariant *
cs_links_describe (CsDriverFacts *facts,
                   GVariant      *before)
{
  CsDriverPeer *self = cs_driver_facts_get_peer (facts, facts->node);
  struct ifaddrs *entries = NULL;
  GVariantBuilder links;

  g_variant_builder_init (&links, CS_LINKS_TYPE);
  if (getifaddrs (&entries) != 0)
    entries = NULL;
  for (guint i = 0; self != NULL && self->addresses[i] != NULL; i++)
    {
      const struct ifaddrs *entry = entries;

      if (*self->addresses[i] == '\0')
        continue;
      while (entry != NULL && !has_address (entry, self->addresses[i]))
        entry = entry->ifa_next;
      g_variant_builder_open (&links, g_variant_type_element (CS_LINKS_TYPE));
      g_variant_builder_add (&links, "u", i);
      g_variant_builder_add (&links, "s", self->addresses[i]);
      if (facts->adapter != NULL)
        add_played_card (&links, facts->adapter, i);
      else
        add_card (&links, entry);
      add_heard (&links, facts, i, before);
      g_variant_builder_close (&links);
    }
  if (entries != NULL)
    freeifaddrs (entries);
  return g_variant_builder_end (&links);
}

/**
 * cs_links_is_unplugged:
 * @facts: what the network driver knows
 *
 * Asks the kernel, because the driver may learn of a lost link later than of the lost node.
 *
 * Returns: whether this node has cluster addresses, and none of them is on an adapter with a link
 */
gboolean
cs_links_is_unplugged (CsDriverFacts *facts)
{
  g_autoptr(GVariant) links = g_variant_ref_sink (cs_links_describe (facts, NULL));

  for (gsize i = 0; i < g_variant_n_children (links); i++)
    {
      const char *state;

      g_variant_get_child (links, i, "(u&su&s&sa(uu))", NULL, NULL, NULL, NULL, &state, NULL);
      if (g_str_equal (state, "up"))
        return FALSE;
    }
  return g_variant_n_children (links) > 0;
}
