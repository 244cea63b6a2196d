/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <ifaddrs.h>
#include <netinet/in.h>
#include <stdlib.h>
#include <string.h>

#include "cluster-resource-private.h"
#include "cluster-text-order.h"
#include "site-network.h"

/* The unicast ranges that the internet does not route. Source: IANA's registries of special-purpose addresses. */
static const char *const private_ranges[] = {
  "10.0.0.0/8",    "100.64.0.0/10",  "127.0.0.0/8",   "169.254.0.0/16",  "172.16.0.0/12",
  "192.0.2.0/24",  "192.168.0.0/16", "198.18.0.0/15", "198.51.100.0/24", "203.0.113.0/24",
  "2001:db8::/32", "fc00::/7",       "fe80::/10",
};

static void
add_once (GPtrArray *list, const char *text)
{
  if (!g_ptr_array_find_with_equal_func (list, text, g_str_equal, NULL))
    g_ptr_array_add (list, g_strdup (text));
}

static char **
finish (GPtrArray *list)
{
  g_ptr_array_add (list, NULL);
  return (char **) g_ptr_array_free (list, FALSE);
}

static void
add_address (GPtrArray *list, GInetAddress *address)
{
  g_autofree char *text = g_inet_address_to_string (address);

  add_once (list, text);
}

static char **
dup_own_addresses (ClusterResource *resource)
{
  char **addresses = cluster_resource_dup_node_addresses (resource, cluster_resource_get_node_name (resource));

  /* The order changes when a network fails. */
  qsort (addresses, g_strv_length (addresses), sizeof *addresses, cluster_text_order);
  return addresses;
}

static char *
format_subnet (GInetAddress *address, guint prefix)
{
  gsize size = g_inet_address_get_native_size (address);
  g_autofree guint8 *bytes = g_memdup2 (g_inet_address_to_bytes (address), size);
  g_autoptr (GInetAddress) first = NULL;
  g_autofree char *text = NULL;

  for (guint bit = prefix; bit < size * 8; bit++)
    bytes[bit / 8] &= (guint8) ~(0x80U >> bit % 8);
  first = g_inet_address_new_from_bytes (bytes, g_inet_address_get_family (address));
  text = g_inet_address_to_string (first);
  return g_strdup_printf ("%s/%u", text, prefix);
}

static const guint8 *
get_bytes (const struct sockaddr *address, GSocketFamily family)
{
  const void *any = address;

  return family == G_SOCKET_FAMILY_IPV4 ? (const guint8 *) &((const struct sockaddr_in *) any)->sin_addr
                                        : (const guint8 *) &((const struct sockaddr_in6 *) any)->sin6_addr;
}

/* The longest prefix of an attached subnet that has @address, or 0. A single address is no subnet. */
static guint
find_prefix (GInetAddress *address)
{
  GSocketFamily family = g_inet_address_get_family (address);
  gsize size = g_inet_address_get_native_size (address);
  const guint8 *wanted = g_inet_address_to_bytes (address);
  struct ifaddrs *all = NULL;
  guint longest = 0;

  if (getifaddrs (&all) != 0)
    return 0;
  for (const struct ifaddrs *one = all; one != NULL; one = one->ifa_next)
    {
      guint prefix = 0, difference = 0;

      if (one->ifa_addr == NULL || one->ifa_netmask == NULL || one->ifa_addr->sa_family != family)
        continue;
      for (gsize i = 0; i < size; i++)
        {
          guint8 mask = get_bytes (one->ifa_netmask, family)[i];

          prefix += (guint) __builtin_popcount (mask);
          difference |= (get_bytes (one->ifa_addr, family)[i] ^ wanted[i]) & mask;
        }
      if (difference == 0 && prefix < size * 8)
        longest = MAX (longest, prefix);
    }
  freeifaddrs (all);
  return longest;
}

static void
add_subnet (GPtrArray *list, const char *text, guint prefix)
{
  g_autoptr (GInetAddress) address = g_inet_address_new_from_string (text);
  g_autofree char *subnet = NULL;

  if (address == NULL)
    return;
  if (prefix == 0 || prefix >= g_inet_address_get_native_size (address) * 8)
    prefix = find_prefix (address);
  if (prefix == 0)
    return;
  subnet = format_subnet (address, prefix);
  add_once (list, subnet);
}

char **
site_network_resolve (const char *const *names)
{
  g_autoptr (GResolver) resolver = g_resolver_get_default ();
  GPtrArray *list = g_ptr_array_new ();

  for (guint i = 0; names[i] != NULL; i++)
    {
      g_autofree char *name = g_strndup (names[i], strcspn (names[i], "%"));
      g_autolist (GInetAddress) found = NULL;

      if (g_str_equal (name, "*"))
        {
          add_once (list, "0.0.0.0");
          add_once (list, "::");
        }
      else if (g_str_equal (name, "localhost"))
        {
          add_once (list, "127.0.0.1");
          add_once (list, "::1");
        }
      else if (*name != '\0')
        found = g_resolver_lookup_by_name (resolver, name, NULL, NULL);
      for (GList *one = found; one != NULL; one = one->next)
        add_address (list, one->data);
    }
  return finish (list);
}

char **
site_network_list_addresses (ClusterResource *resource, const char *const *served)
{
  static const char *const everywhere[] = { "0.0.0.0", "::", NULL };
  g_autoptr (GVariant) virtual = cluster_resource_dup_virtual_addresses (resource);
  g_autoptr (GPtrArray) all = g_ptr_array_new ();
  g_auto (GStrv) own = dup_own_addresses (resource);
  GPtrArray *list = g_ptr_array_new ();
  const char *text;

  /* While the cluster service has not named them, the server must stay reachable at the virtual addresses. */
  if (virtual == NULL)
    served = everywhere;
  for (guint i = 0; served[i] != NULL; i++)
    g_ptr_array_add (all, (gpointer) served[i]);
  for (guint i = 0; own[i] != NULL; i++)
    g_ptr_array_add (all, own[i]);
  for (gsize i = 0; virtual != NULL && i < g_variant_n_children (virtual); i++)
    {
      g_variant_get_child (virtual, i, "(&su)", &text, NULL);
      g_ptr_array_add (all, (gpointer) text);
    }
  for (guint i = 0; i < all->len; i++)
    {
      g_autoptr (GInetAddress) address = g_inet_address_new_from_string (all->pdata[i]);
      const char *any = strchr (all->pdata[i], ':') != NULL ? "::" : "0.0.0.0";

      if (g_strv_contains (served, any))
        add_once (list, any);
      else if (address != NULL)
        add_address (list, address);
    }
  return finish (list);
}

char **
site_network_list_subnets (ClusterResource *resource)
{
  g_autoptr (GVariant) virtual = cluster_resource_dup_virtual_addresses (resource);
  gsize count = virtual != NULL ? g_variant_n_children (virtual) : 0;
  g_auto (GStrv) own = dup_own_addresses (resource);
  GPtrArray *list = g_ptr_array_new ();

  for (gsize i = 0; i < count; i++)
    {
      const char *text;
      guint prefix;

      g_variant_get_child (virtual, i, "(&su)", &text, &prefix);
      add_subnet (list, text, prefix);
    }
  for (guint i = 0; count == 0 && own[i] != NULL; i++)
    add_subnet (list, own[i], 0);
  g_ptr_array_sort (list, cluster_text_order);
  return finish (list);
}

gboolean
site_network_is_public (const char *subnet)
{
  g_autoptr (GInetAddressMask) given = g_inet_address_mask_new_from_string (subnet, NULL);

  for (guint i = 0; given != NULL && i < G_N_ELEMENTS (private_ranges); i++)
    {
      g_autoptr (GInetAddressMask) range = g_inet_address_mask_new_from_string (private_ranges[i], NULL);

      if (g_inet_address_mask_matches (range, g_inet_address_mask_get_address (given))
          && g_inet_address_mask_get_length (given) >= g_inet_address_mask_get_length (range))
        return FALSE;
    }
  return TRUE;
}
