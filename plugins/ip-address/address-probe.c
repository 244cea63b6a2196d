/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <linux/if_addr.h>
#include <netinet/in.h>
#include <string.h>

#include "address-place.h"
#include "address-probe.h"
#include "cluster-error.h"
#include "cluster-resource-private.h"
#include "cluster-review.h"

/*
 * A copy is the address with the cluster's mark, or without it when somebody added it as a virtual IP address: by hand,
 * by keepalived or by IPaddr2. The node's own addresses are never a copy.
 */

static gboolean
is_node_address (ClusterResource *resource, const AddressOptions *options)
{
  for (guint i = 0; resource->node_addresses != NULL && resource->node_addresses[i] != NULL; i++)
    {
      g_autoptr (GInetAddress) address = g_inet_address_new_from_string (resource->node_addresses[i]);
      gsize size = address_options_get_size (options);

      if (address != NULL && g_inet_address_get_native_size (address) == size
          && memcmp (g_inet_address_to_bytes (address), options->bytes, size) == 0)
        return TRUE;
    }
  return FALSE;
}

/* Whether the interface had an address of its own in that subnet before this one was added. */
gboolean
address_probe_is_additional (const AddressOptions *options, const AddressEntry *found)
{
  g_autoptr (GArray) entries = address_kernel_list_entries (options->family, NULL);
  gboolean is_secondary = options->family == AF_INET && (found->flags & IFA_F_SECONDARY) != 0;

  for (guint i = 0; entries != NULL && i < entries->len; i++)
    {
      const AddressEntry *entry = &g_array_index (entries, AddressEntry, i);

      if (entry->index == found->index && !entry->is_ours && address_place_is_in_subnet (options, entry)
          && memcmp (entry->bytes, found->bytes, sizeof entry->bytes) != 0
          && (is_secondary || entry->created < found->created))
        return TRUE;
    }
  return FALSE;
}

static gboolean
find_copy (ClusterResource *resource, const AddressOptions *options, AddressPlace *place)
{
  if (!address_place_find (options, place, NULL) || !place->is_found)
    return FALSE;
  return place->found.is_ours
         || (place->found.index == place->link.index && (place->found.flags & IFA_F_PERMANENT) != 0
             && !is_node_address (resource, options) && address_probe_is_additional (options, &place->found));
}

/* Sets @error if this node has no working interface for the address. */
static void
check_link (const AddressOptions *options, GError **error)
{
  AddressPlace place;

  if (options != NULL && address_place_find (options, &place, error) && !address_kernel_is_usable (&place.link))
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _ ("interface '%s' is down or has no carrier"),
                 place.link.name);
}

/* The control "check-link". Unlike "check", it sends nothing and does not mind that the address is in use. */
ClusterResourceResult
address_probe_check_link (GVariant *input, GVariant **output, GError **error)
{
  g_autoptr (AddressOptions) options = address_options_parse (input, NULL);
  g_autoptr (GError) problem = NULL;

  check_link (options, &problem);
  *output = g_variant_ref_sink (
    problem == NULL
      ? g_variant_new_parsed ("{'problems': <@aa{sv} []>}")
      : g_variant_new_parsed ("{'problems': <[{'message': <%s>, 'missing': <true>}]>}", problem->message));
  return CLUSTER_RESOURCE_DONE;
}

/* A provider may create the interface. On the owner, the resource itself fails without one. */
void
address_probe_review (ClusterResource *resource, ClusterReview *review)
{
  g_autoptr (AddressOptions) options = address_options_read (resource, NULL);
  g_autoptr (GError) error = NULL;

  if (!cluster_review_may_lack_providers (review) && !cluster_review_is_running (review))
    check_link (options, &error);
  if (error != NULL)
    cluster_review_add_obstacle (review, "%s", error->message);
}

ClusterProbeResult
address_probe (ClusterResource *resource, char **finding, GError **error)
{
  g_autoptr (AddressOptions) options = address_options_read (resource, NULL);
  AddressPlace place;

  if (options == NULL || !find_copy (resource, options, &place))
    {
      check_link (options, error);
      return CLUSTER_PROBE_STOPPED;
    }
  *finding = g_strdup_printf (_ ("%s is configured on '%s'"), options->text, place.link.name);
  return (place.found.flags & IFA_F_DADFAILED) == 0 && address_kernel_is_usable (&place.link) ? CLUSTER_PROBE_RUNNING
                                                                                              : CLUSTER_PROBE_PARTIAL;
}

/* Puts the cluster's mark on the copy that a probe found, so that online and offline treat it as theirs. Does nothing
 * if no copy was found. */
gboolean
address_probe_claim (ClusterResource *resource, const AddressOptions *options, GError **error)
{
  AddressPlace place;
  AddressEntry marked;

  if (!cluster_resource_was_found (resource) || !find_copy (resource, options, &place) || place.found.is_ours)
    return TRUE;
  place.found.flags = (place.found.flags & IFA_F_NOPREFIXROUTE) | (options->family == AF_INET6 ? IFA_F_NODAD : 0);
  if (address_kernel_mark (&place.found) && address_place_fetch (options, &marked, NULL))
    return TRUE;
  /* Older kernels cannot change the mark of an IPv4 address. Open connections survive this gap. */
  return address_kernel_remove (&place.found, error) && address_kernel_add (&place.found, error);
}
