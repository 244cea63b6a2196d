/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <arpa/inet.h>
#include <glib/gi18n-lib.h>
#include <net/if.h>
#include <netinet/in.h>
#include <string.h>

#include "address-options.h"
#include "cluster-error.h"

/* An address that one machine of several can own: not a group's, not everybody's */
static gboolean
is_unicast (const AddressOptions *options)
{
  struct in6_addr address;

  if (options->family == AF_INET)
    return options->bytes[0] != 0 && options->bytes[0] < 224;
  memcpy (&address, options->bytes, sizeof address);
  return !IN6_IS_ADDR_MULTICAST (&address) && !IN6_IS_ADDR_UNSPECIFIED (&address) && !IN6_IS_ADDR_V4MAPPED (&address);
}

static gboolean
parse_address (AddressOptions  *options,
               const char      *text,
               GError         **error)
{
  options->family = text != NULL && strchr (text, ':') != NULL ? AF_INET6 : AF_INET;
  if (text == NULL || *text == '\0')
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("Address is empty; set it to an IPv4 or IPv6 address"));
  else if (inet_pton (options->family, text, options->bytes) != 1)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                 _("'%.64s' is not a valid IPv4 or IPv6 address; use a form such as 192.0.2.7 or 2001:db8::7, and set the prefix length in PrefixLength"), text);
  else if (!is_unicast (options))
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("'%.64s' is not a unicast host address; choose a different address"), text);
  else
    return inet_ntop (options->family, options->bytes, options->text, sizeof options->text) != NULL;
  return FALSE;
}

static gboolean
check_rest (const AddressOptions  *options,
            GError               **error)
{
  guint longest = (guint) address_options_get_size (options) * 8;

  if (options->prefix > longest)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("PrefixLength %u exceeds the %u bits of %s"), options->prefix,
                   longest, options->text);
      return FALSE;
    }
  if (strlen (options->interface) >= IFNAMSIZ || strchr (options->interface, '/') != NULL)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("'%.64s' is not a valid interface name; the limit is %d bytes"),
                   options->interface, IFNAMSIZ - 1);
      return FALSE;
    }
  return TRUE;
}

/**
 * address_options_read:
 * @resource: a resource
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT: a property is wrong on every node
 *
 * Returns: (transfer full): its properties, or %NULL with @error
 */
AddressOptions *
address_options_read (ClusterResource  *resource,
                      GError          **error)
{
  g_autoptr(AddressOptions) options = g_new0 (AddressOptions, 1);
  g_autofree char *text = cluster_resource_dup_string (resource, "Address");

  options->interface = cluster_resource_dup_string (resource, "Interface");
  if (options->interface == NULL)
    options->interface = g_strdup ("");
  options->prefix = (guint) cluster_resource_get_integer (resource, "PrefixLength");
  options->is_checked = cluster_resource_get_boolean (resource, "ConflictCheck");
  options->check_ms = (guint) cluster_resource_get_integer (resource, "ConflictTimeoutMs");
  options->n_announcements = (guint) cluster_resource_get_integer (resource, "Announce");
  if (!parse_address (options, text, error) || !check_rest (options, error))
    return NULL;
  return g_steal_pointer (&options);
}

/**
 * address_options_parse:
 * @properties: `a{sv}` of a resource that may not exist yet
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT
 *
 * Returns: (transfer full): the same from what somebody is about to set
 */
AddressOptions *
address_options_parse (GVariant  *properties,
                       GError   **error)
{
  g_autoptr(AddressOptions) options = g_new0 (AddressOptions, 1);
  const char *text = NULL;

  options->is_checked = TRUE;
  options->check_ms = ADDRESS_CHECK_MS;
  g_variant_lookup (properties, "Address", "&s", &text);
  if (!g_variant_lookup (properties, "Interface", "s", &options->interface))
    options->interface = g_strdup ("");
  g_variant_lookup (properties, "PrefixLength", "u", &options->prefix);
  g_variant_lookup (properties, "ConflictTimeoutMs", "u", &options->check_ms);
  if (!parse_address (options, text, error) || !check_rest (options, error))
    return NULL;
  return g_steal_pointer (&options);
}

/**
 * address_options_get_size:
 * @options: options
 *
 * Returns: the bytes of its address: 4 or 16
 */
gsize
address_options_get_size (const AddressOptions *options)
{
  return options->family == AF_INET ? 4 : 16;
}

/**
 * address_options_free:
 * @options: (transfer full): options
 *
 * Frees @options.
 */
void
address_options_free (AddressOptions *options)
{
  g_free (options->interface);
  g_free (options);
}
