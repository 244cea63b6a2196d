/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <arpa/inet.h>
#include <glib/gi18n-lib.h>
#include <netinet/in.h>
#include <string.h>

#include "address-check.h"
#include "address-choices.h"
#include "address-place.h"
#include "address-probe.h"
#include "cluster-error.h"
#include "cluster-reply.h"

/* The subnet that an entry tells of, as 192.0.2.0/24 */
static char *
describe_subnet (const AddressEntry *entry)
{
  guint8 bytes[16];
  char text[INET6_ADDRSTRLEN];

  memcpy (bytes, entry->bytes, sizeof bytes);
  for (guint bit = entry->prefix; bit < 128; bit++)
    bytes[bit / 8] &= (guint8) ~(0x80 >> (bit % 8));
  inet_ntop (entry->family, bytes, text, sizeof text);
  return g_strdup_printf ("%s/%u", text, entry->prefix);
}

static void
add_interface (GVariantBuilder   *choices,
               const AddressLink *link,
               GArray            *entries)
{
  g_autoptr(GString) description = g_string_new (address_kernel_is_usable (link) ? _("up") : _("down"));

  for (guint i = 0; i < entries->len; i++)
    {
      const AddressEntry *entry = &g_array_index (entries, AddressEntry, i);
      g_autofree char *subnet = entry->index == link->index ? describe_subnet (entry) : NULL;

      if (subnet != NULL)
        g_string_append_printf (description, ", %s", subnet);
    }
  cluster_reply_add_choice (choices, link->name, description->str);
}

static void
add_subnets (GVariantBuilder   *choices,
             const AddressLink *link,
             GArray            *entries)
{
  for (guint i = 0; i < entries->len; i++)
    {
      const AddressEntry *entry = &g_array_index (entries, AddressEntry, i);
      g_autofree char *subnet = NULL;

      if (entry->index != link->index || entry->prefix >= (entry->family == AF_INET ? 31 : 127))
        continue;
      subnet = describe_subnet (entry);
      cluster_reply_add_choice (choices, subnet, link->name);
    }
}

/**
 * address_choices_list:
 * @input: `property` s: `Interface` or `Address`
 * @output: (out): `choices` aa{sv}, each with `value` and `description`: the interfaces, or the subnets an address may be chosen from
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT: no choices for that property; %CLUSTER_ERROR_FAILED
 *
 * Returns: %CLUSTER_RESOURCE_DONE or %CLUSTER_RESOURCE_FAILED
 */
ClusterResourceResult
address_choices_list (GVariant  *input,
                      GVariant **output,
                      GError   **error)
{
  g_auto(GVariantBuilder) choices = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("aa{sv}"));
  g_autoptr(GArray) links = NULL;
  g_autoptr(GArray) entries = NULL;
  const char *property = "Interface";
  gboolean is_interface;

  g_variant_lookup (input, "property", "&s", &property);
  is_interface = g_str_equal (property, "Interface");
  if (!is_interface && !g_str_equal (property, "Address"))
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("no choices are available for '%.64s', only for Interface and Address"),
                   property);
      return CLUSTER_RESOURCE_FAILED;
    }
  links = address_kernel_list_links (error);
  entries = links != NULL ? address_kernel_list_entries (AF_UNSPEC, error) : NULL;
  if (entries == NULL)
    return CLUSTER_RESOURCE_FAILED;
  for (guint i = 0; i < links->len; i++)
    {
      const AddressLink *link = &g_array_index (links, AddressLink, i);

      if (is_interface)
        add_interface (&choices, link, entries);
      else
        add_subnets (&choices, link, entries);
    }
  *output = g_variant_ref_sink (g_variant_new_parsed ("{'choices': <%*>}", g_variant_builder_end (&choices)));
  return CLUSTER_RESOURCE_DONE;
}

/* Returns: (nullable): the first property that cannot be parsed together with those before it */
static const char *
find_malformed (GVariant *input)
{
  static const char *const names[] = { "Address", "PrefixLength", "Interface" };

  for (guint i = 0; i < G_N_ELEMENTS (names); i++)
    {
      g_auto(GVariantDict) dict = G_VARIANT_DICT_INIT (input);
      g_autoptr(GVariant) first = NULL;
      g_autoptr(AddressOptions) options = NULL;

      for (guint j = i + 1; j < G_N_ELEMENTS (names); j++)
        g_variant_dict_remove (&dict, names[j]);
      first = g_variant_ref_sink (g_variant_dict_end (&dict));
      options = address_options_parse (first, NULL);
      if (options == NULL)
        return names[i];
    }
  return NULL;
}

/* @error: (nullable): what is wrong with @input. @lacking: (nullable): as in AddressPlace */
static GVariant *
build_problems (GVariant     *input,
                const char   *lacking,
                const GError *error)
{
  g_auto(GVariantBuilder) problems = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("aa{sv}"));

  if (error != NULL)
    {
      const char *property = lacking != NULL ? lacking : "Address", *malformed = find_malformed (input);

      g_variant_builder_open (&problems, G_VARIANT_TYPE_VARDICT);
      g_variant_builder_add (&problems, "{sv}", "property", g_variant_new_string (malformed != NULL ? malformed : property));
      g_variant_builder_add (&problems, "{sv}", "message", g_variant_new_string (error->message));
      g_variant_builder_close (&problems);
    }
  return g_variant_builder_end (&problems);
}

/**
 * address_choices_validate:
 * @input: properties
 * @output: (out): `problems` aa{sv}
 * @error: not set
 *
 * Looks for what is wrong on every node.
 *
 * Returns: %CLUSTER_RESOURCE_DONE
 */
ClusterResourceResult
address_choices_validate (GVariant  *input,
                          GVariant **output,
                          GError   **error)
{
  g_autoptr(GError) problem = NULL;
  AddressOptions *options = address_options_parse (input, &problem);

  g_clear_pointer (&options, address_options_free);
  *output = g_variant_ref_sink (g_variant_new_parsed ("{'problems': <%*>}", build_problems (input, NULL, problem)));
  return CLUSTER_RESOURCE_DONE;
}

/* Returns: whether nobody is known to have the address */
static gboolean
is_free (const AddressOptions *options,
         char                **message,
         const char          **lacking,
         GError              **error)
{
  AddressPlace place;
  g_autoptr(AddressCheck) check = NULL;
  const char *owner = NULL;

  if (!address_place_find (options, &place, error))
    {
      *lacking = place.lacking;
      return FALSE;
    }
  if (place.is_found)
    {
      *message = g_strdup_printf (place.found.is_ours ? _("%s is already configured on this node by the cluster") : _("%s is one of this node's own addresses"),
                                  options->text);
      if (!place.found.is_ours && !address_probe_is_additional (options, &place.found)) /* it could not be adopted either */
        g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_EXISTS, *message);
      return FALSE;
    }
  if (options->family == AF_INET && place.link.is_ethernet)
    {
      check = address_check_new (options, &place, ADDRESS_CHECK_INQUIRE, error);
      if (check == NULL)
        return FALSE;
      if (!address_check_run (check, ADDRESS_CHECK_ALL, NULL, NULL))
        owner = address_check_get_owner (check);
    }
  if (owner != NULL)
    *message = g_strdup_printf (_("%s is in use on '%s' by the machine with MAC address %s"), options->text, place.link.name, owner);
  else
    *message = g_strdup_printf (_("%s is free on '%s' (prefix length %u)"), options->text, place.link.name, place.entry.prefix);
  return owner == NULL;
}

/**
 * address_choices_check:
 * @input: properties
 * @output: (out): `problems` aa{sv}; when there are none: `free` b and `message` s
 * @error: not set
 *
 * Asks this node and, for an IPv4 address, the link whether an address is free. Waits ConflictTimeoutMs.
 *
 * Returns: %CLUSTER_RESOURCE_DONE
 */
ClusterResourceResult
address_choices_check (GVariant  *input,
                       GVariant **output,
                       GError   **error)
{
  g_autoptr(GError) problem = NULL;
  g_autoptr(AddressOptions) options = address_options_parse (input, &problem);
  g_autofree char *message = NULL;
  const char *lacking = NULL;
  gboolean free = options != NULL && is_free (options, &message, &lacking, &problem);

  if (message == NULL)
    *output = g_variant_ref_sink (g_variant_new_parsed ("{'problems': <%*>}", build_problems (input, lacking, problem)));
  else
    *output = g_variant_ref_sink (g_variant_new_parsed ("{'problems': <%*>, 'free': <%b>, 'message': <%s>}", build_problems (input, lacking, problem), free, message));
  return CLUSTER_RESOURCE_DONE;
}
