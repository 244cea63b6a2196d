/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <net/if.h>
#include <netinet/in.h>
#include <string.h>

#include "address-place.h"
#include "cluster-error.h"

/* The same address may have been put on several interfaces by hand. */
#define REMOVALS_MAX 16

/* Whether the address is in the subnet of @entry. */
gboolean
address_place_is_in_subnet (const AddressOptions *options,
                            const AddressEntry   *entry)
{
  guint whole = entry->prefix / 8;
  guint rest = entry->prefix % 8;
  guint8 mask = (guint8) (0xff00 >> rest);

  if (entry->family != options->family || memcmp (entry->bytes, options->bytes, whole) != 0)
    return FALSE;
  return rest == 0 || (entry->bytes[whole] & mask) == (options->bytes[whole] & mask);
}

static gboolean
is_same (const AddressOptions *options,
         const AddressEntry   *entry)
{
  return entry->family == options->family && memcmp (entry->bytes, options->bytes, address_options_get_size (options)) == 0;
}

static gboolean
is_link_local (const AddressOptions *options)
{
  return options->family == AF_INET6 && options->bytes[0] == 0xfe && (options->bytes[1] & 0xc0) == 0x80;
}

/* A subnet of one or two addresses has no broadcast address (RFC 3021). */
static gboolean
is_broadcast (const AddressEntry *entry)
{
  guint32 address;

  memcpy (&address, entry->bytes, sizeof address);
  return entry->family == AF_INET && entry->prefix < 31 && (~g_ntohl (address) << entry->prefix) == 0;
}

static const AddressLink *
find_link (GArray     *links,
           const char *name,
           int         index)
{
  for (guint i = 0; i < links->len; i++)
    {
      const AddressLink *link = &g_array_index (links, AddressLink, i);

      if (name != NULL ? g_str_equal (link->name, name) : link->index == index)
        return link;
    }
  return NULL;
}

/* The narrowest subnet that the address is in, on @index or, when that is 0, on any interface; addresses that stand alone (/32, /128) tell of none.
 * An address of ours that is there already tells of its subnet only where nothing else does. */
static const AddressEntry *
find_subnet (const AddressOptions *options,
             GArray               *entries,
             int                   index)
{
  const AddressEntry *best = NULL;

  for (guint i = 0; i < entries->len; i++)
    {
      const AddressEntry *entry = &g_array_index (entries, AddressEntry, i);

      if ((index != 0 && entry->index != index) || !address_place_is_in_subnet (options, entry) || entry->prefix >= address_options_get_size (options) * 8)
        continue;
      if (best == NULL || entry->prefix > best->prefix || (entry->prefix == best->prefix && best->is_ours && !entry->is_ours))
        best = entry;
    }
  return best;
}

static const AddressLink *
choose_link (const AddressOptions  *options,
             GArray                *links,
             const AddressEntry    *subnet,
             GError               **error)
{
  const AddressLink *link = NULL;

  if (*options->interface != '\0')
    {
      link = find_link (links, options->interface, 0);
      if (link == NULL)
        g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND, _("interface '%s' does not exist on this node; correct Interface or leave it empty"),
                     options->interface);
    }
  else if (is_link_local (options))
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("%s is a link-local address, so its interface cannot be detected; set Interface"),
                 options->text);
  else
    {
      link = subnet != NULL ? find_link (links, NULL, subnet->index) : NULL;
      if (link == NULL)
        g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND,
                     _("no interface on this node is in the subnet of %s; set Interface and PrefixLength, or add an address in that subnet to an interface"),
                     options->text);
    }
  return link;
}

static void
find_present (const AddressOptions *options,
              GArray               *entries,
              AddressPlace         *place)
{
  for (guint i = 0; i < entries->len && !place->is_found; i++)
    {
      const AddressEntry *entry = &g_array_index (entries, AddressEntry, i);

      /* The same link-local address may be on several interfaces, each time another one. */
      place->is_found = is_same (options, entry) && (!is_link_local (options) || entry->index == place->link.index);
      if (place->is_found)
        place->found = *entry;
    }
}

/**
 * address_place_find:
 * @options: an address
 * @place: (out): where it belongs on this node
 * @error: %CLUSTER_ERROR_NOT_FOUND: nowhere; %CLUSTER_ERROR_INVALID_ARGUMENT: it cannot be told; %CLUSTER_ERROR_FAILED: the kernel does not say
 *
 * Returns: whether there is a place
 */
gboolean
address_place_find (const AddressOptions  *options,
                    AddressPlace          *place,
                    GError               **error)
{
  g_autoptr(GArray) links = address_kernel_list_links (error);
  g_autoptr(GArray) entries = links != NULL ? address_kernel_list_entries (options->family, error) : NULL;
  const AddressLink *link;
  const AddressEntry *subnet;

  memset (place, 0, sizeof *place);
  if (entries == NULL)
    return FALSE;
  link = choose_link (options, links, find_subnet (options, entries, 0), error);
  if (link == NULL)
    {
      place->lacking = *options->interface != '\0' || is_link_local (options) ? "Interface" : "PrefixLength";
      return FALSE;
    }

  place->link = *link;
  find_present (options, entries, place);
  subnet = find_subnet (options, entries, link->index);
  if (options->prefix == 0 && subnet == NULL)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND, _("interface '%s' has no address in the subnet of %s; set PrefixLength"), link->name,
                   options->text);
      place->lacking = "PrefixLength";
      return FALSE;
    }
  place->entry.index = link->index;
  place->entry.family = options->family;
  place->entry.prefix = options->prefix != 0 ? options->prefix : subnet->prefix;
  memcpy (place->entry.bytes, options->bytes, sizeof place->entry.bytes);
  /* An address that is configured already must still be found by a probe. */
  if (is_broadcast (&place->entry) && !place->is_found)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                   _("%s is the broadcast address of its /%u subnet; choose a different address"), options->text, place->entry.prefix);
      return FALSE;
    }
  return TRUE;
}

/**
 * address_place_fetch:
 * @options: an address
 * @entry: (out): how the kernel has it
 * @error: %CLUSTER_ERROR_NOT_FOUND: it is not there; %CLUSTER_ERROR_FAILED
 *
 * Looks for the address where this module has put it.
 *
 * Returns: whether it is on this node and ours
 */
gboolean
address_place_fetch (const AddressOptions  *options,
                     AddressEntry          *entry,
                     GError               **error)
{
  g_autoptr(GArray) entries = address_kernel_list_entries (options->family, error);
  int index = is_link_local (options) ? (int) if_nametoindex (options->interface) : 0;

  for (guint i = 0; entries != NULL && i < entries->len; i++)
    {
      const AddressEntry *candidate = &g_array_index (entries, AddressEntry, i);

      if (candidate->is_ours && is_same (options, candidate) && (index == 0 || candidate->index == index))
        {
          *entry = *candidate;
          return TRUE;
        }
    }
  if (entries != NULL && g_file_test ("/run/systemd/netif/state", G_FILE_TEST_EXISTS))
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND,
                 _("address %s is not configured on this node; if systemd-networkd has removed it, set KeepConfiguration=static in the .network file"), options->text);
  else if (entries != NULL)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND, _("address %s is not configured on this node"), options->text);
  return FALSE;
}

/* Removes the address wherever this module has put it. */
gboolean
address_place_remove (const AddressOptions  *options,
                      GError               **error)
{
  AddressEntry entry;

  for (guint i = 0; i < REMOVALS_MAX; i++)
    {
      g_autoptr(GError) problem = NULL;

      if (!address_place_fetch (options, &entry, &problem))
        {
          if (g_error_matches (problem, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND))
            return TRUE;
          g_propagate_error (error, g_steal_pointer (&problem));
          return FALSE;
        }
      if (!address_kernel_remove (&entry, error))
        return FALSE;
    }
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("%s reappears each time it is removed; find and stop the program that adds it"), options->text);
  return FALSE;
}
