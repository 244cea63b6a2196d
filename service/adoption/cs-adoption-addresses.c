/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <ifaddrs.h>
#include <netinet/in.h>
#include <string.h>

#include "cluster-error.h"
#include "cs-adoption-private.h"

/* Whether the virtual IP addresses are free, and whether the servers will answer at them. */

/* Returns FALSE if it has refused the request. */
gboolean
cs_adoption_read_addresses (CsAdoption *self)
{
  CS_EACH_TEXT (text, self, self->request->options, "addresses")
    {
      const char *slash = strchrnul (*text, '/');
      g_autofree char *host = g_strndup (*text, slash - *text);
      g_autoptr (GInetAddress) address = g_inet_address_new_from_string (host);
      g_auto (GVariantDict) properties = G_VARIANT_DICT_INIT (NULL);
      guint64 prefix = 0;

      if (address == NULL || (*slash == '/' && !g_ascii_string_to_unsigned (slash + 1, 10, 1, 128, &prefix, NULL)))
        {
          cs_request_return_new_error (self->request, CLUSTER_ERROR_INVALID_ARGUMENT,
                                       _ ("“%s” is not an IP address, such as 192.0.2.10 or 192.0.2.10/24"), *text);
          return FALSE;
        }
      g_variant_dict_insert_value (&properties, "Address",
                                   g_variant_new_take_string (g_inet_address_to_string (address)));
      if (prefix != 0)
        g_variant_dict_insert (&properties, "PrefixLength", "u", (guint) prefix);
      g_ptr_array_add (self->addresses, cs_adoption_hold (self, g_variant_dict_end (&properties)));
    }
  return TRUE;
}

/* Whether this node has the address already. */
gboolean
cs_adoption_has_address (CsAdoption *self, guint address)
{
  gboolean is_found = FALSE;
  struct ifaddrs *all;

  if (getifaddrs (&all) != 0)
    return FALSE;
  for (const struct ifaddrs *item = all; item != NULL; item = item->ifa_next)
    if (item->ifa_addr != NULL && (item->ifa_addr->sa_family == AF_INET || item->ifa_addr->sa_family == AF_INET6))
      {
        g_autoptr (GSocketAddress) own =
          g_socket_address_new_from_native (item->ifa_addr, sizeof (struct sockaddr_in6));
        g_autofree char *text =
          g_inet_address_to_string (g_inet_socket_address_get_address (G_INET_SOCKET_ADDRESS (own)));

        is_found |= g_str_equal (text, cs_adoption_get_text (self->addresses->pdata[address], "Address"));
      }
  freeifaddrs (all);
  return is_found;
}

static void
judge_vacancy (CsAdoption *self, guint index, const char *address)
{
  g_autoptr (GPtrArray) resources = cs_model_list (self->model, CS_OBJECT_RESOURCE);
  GVariant *check = self->nodes[0].addresses[index]->output;
  GVariant *problem = cs_adoption_get_entries (self, check, "problems")[0];

  for (guint i = 0; i < index; i++)
    if (g_str_equal (cs_adoption_get_text (self->addresses->pdata[i], "Address"), address))
      cs_adoption_refuse (self, "addresses", _ ("%s is given more than once"), address);
  for (guint i = 0; i < resources->len; i++)
    {
      CsResource *resource = resources->pdata[i];
      GVariant *value = g_hash_table_lookup (resource->private_properties, "Address");

      if (value == NULL || resource->group == NULL || !g_variant_is_of_type (value, G_VARIANT_TYPE_STRING)
          || !g_str_equal (g_variant_get_string (value, NULL), address))
        continue;
      cs_adoption_refuse (self, "addresses",
                          _ ("%s belongs to another group. To share it, replace --address by --with=%s"), address,
                          CS_WORD (cs_group_get_name (resource->group)));
      return;
    }
  if (problem != NULL || (!cs_adoption_get_flag (check, "free") && !cs_adoption_has_address (self, index)))
    cs_adoption_refuse (self, "addresses", _ ("The address cannot be used: %s"),
                        cs_adoption_get_text (problem != NULL ? problem : check, "message"));
  else if (cs_adoption_has_address (self, index))
    cs_adoption_warn (self,
                      _ ("Node “%s” already has %s. Remove it from the network configuration and from any other "
                         "cluster manager, or it returns at boot"),
                      self->nodes[0].name, address);
}

static guint
get_port (GVariant *listener)
{
  guint port = 0;

  g_variant_lookup (listener, "port", "u", &port);
  return port;
}

static gboolean
is_own_address (const char *text)
{
  g_autoptr (GInetAddress) address = g_inet_address_new_from_string (text);

  return address != NULL && !g_inet_address_get_is_loopback (address) && !g_inet_address_get_is_any (address)
         && !g_inet_address_get_is_multicast (address);
}

/* A server that watches the node's addresses may open a socket for a new one. The trial shows whether it does. */
static gboolean
covers (GVariant *unit, GVariant *listener, const char *address)
{
  const char *bound = cs_adoption_get_text (listener, "address");

  return g_str_equal (bound, address) || g_str_equal (bound, strchr (address, ':') != NULL ? "::" : "0.0.0.0")
         || (cs_adoption_get_flag (unit, "follows-addresses") && is_own_address (bound));
}

/* Whether @unit has a TCP port at @address that clients could use instead of @port. */
static gboolean
has_other_port (CsAdoption *self, GVariant *unit, const char *address, guint port)
{
  gboolean has_other = FALSE;

  CS_EACH_ENTRY (listener, self, unit, "listeners")
    if (g_str_equal (cs_adoption_get_text (*listener, "protocol"), "tcp") && covers (unit, *listener, address))
      {
        if (get_port (*listener) == port)
          return FALSE;
        has_other = TRUE;
      }
  return has_other;
}

/* With the check "none", the user vouches for the server. */
static void
object (CsAdoption *self, gboolean is_minor, const char *message)
{
  if (is_minor || g_str_equal (cs_adoption_get_text (self->request->options, "check"), "none"))
    cs_adoption_warn (self, "%s", message);
  else
    cs_adoption_refuse (self, "addresses", "%s", message);
}

static gboolean
is_virtual (CsAdoption *self, const char *address)
{
  for (guint i = 0; i < self->addresses->len; i++)
    if (g_str_equal (cs_adoption_get_text (self->addresses->pdata[i], "Address"), address))
      return TRUE;
  return FALSE;
}

/* Returns whether @listener answers at @address. */
static gboolean
judge_listener (CsAdoption *self, guint unit, GVariant *listener, const char *address)
{
  const char *name = cs_adoption_get_unit (self, unit), *bound = cs_adoption_get_text (listener, "address");
  gboolean is_covered = covers (self->units[unit], listener, address);

  if (!is_covered && is_own_address (bound) && !is_virtual (self, bound))
    cs_adoption_warn (self, _ ("%s listens on %s, which the other nodes do not have"), name, bound);
  return is_covered;
}

static void
judge_listeners (CsAdoption *self, const char *address)
{
  const char *fault = NULL;
  gboolean answers = FALSE;

  for (guint i = 0; i < self->n_units; i++)
    CS_EACH_ENTRY (listener, self, self->units[i], "listeners")
      if (judge_listener (self, i, *listener, address))
        answers = TRUE;
      else if (fault == NULL && get_port (*listener) != 0)
        fault = cs_adoption_format (self,
                                    _ ("%s listens on port %u of %s, so it will not answer at %s. Let it listen on all "
                                       "addresses (%s), and restart it"),
                                    cs_adoption_get_unit (self, i), get_port (*listener),
                                    cs_adoption_get_text (*listener, "address"), address,
                                    strchr (address, ':') != NULL ? "::" : "0.0.0.0");
  if (!answers)
    object (self, fault == NULL,
            fault != NULL ? fault : CS_FORMAT (_ ("No port was found that answers at %s"), address));
}

static gboolean
files_contain (const CsErrand *reading, const char *address)
{
  g_autoptr (GRegex) regex = g_regex_new (CS_FORMAT ("\\b\\Q%s\\E\\b", address), G_REGEX_RAW, 0, NULL);
  gssize size = (gssize) g_variant_get_size (reading->output);

  return size > 0 && g_regex_match_full (regex, g_variant_get_data (reading->output), size, 0, 0, NULL, NULL);
}

/* Returns an address of @node on which the units listen, and that is in @files but not in @others. Or else NULL. */
static const char *
find_configured_address (CsAdoption *self, guint node, const CsErrand *files, const CsErrand *others)
{
  for (guint i = 0; i < self->n_units; i++)
    CS_EACH_ENTRY (listener, self, self->nodes[node].units[i]->output, "listeners")
      {
        const char *bound = cs_adoption_get_text (*listener, "address");

        if (is_own_address (bound) && !is_virtual (self, bound) && files_contain (files, bound)
            && !files_contain (others, bound))
          return bound;
      }
  return NULL;
}

/* Refuses to replace the address on which @node serves by that of this node. The files must have been read. */
void
cs_adoption_judge_copy (CsAdoption *self, guint node)
{
  const CsAdoptionNode *other = &self->nodes[node];
  const char *ours =
    other->changes != NULL ? find_configured_address (self, 0, other->new_files, other->old_files) : NULL;
  const char *theirs = ours != NULL ? find_configured_address (self, node, other->old_files, other->new_files) : NULL;

  if (theirs != NULL)
    cs_adoption_refuse (
      self, "copy-configuration",
      _ (
        "The copy would make node “%s” listen on %s instead of its own %s. Leave out --copy-configuration. "
        "Then accept the file with the address (cluster resource accept), and copy the others (cluster resource sync)"),
      other->name, ours, theirs);
}

void
cs_adoption_judge_addresses (CsAdoption *self)
{
  for (guint i = 0; i < self->addresses->len; i++)
    {
      const char *address = cs_adoption_get_text (self->addresses->pdata[i], "Address");

      judge_vacancy (self, i, address);
      if (self->n_units > 0 && cs_adoption_get_flag (self->units[0], "running"))
        judge_listeners (self, address);
    }
  for (guint i = 0; i < self->n_units; i++)
    CS_EACH_ENTRY (port, self, self->units[i], "misdirected")
      object (self, has_other_port (self, self->units[i], cs_adoption_get_text (*port, "address"), get_port (*port)),
              CS_FORMAT (_ ("%s: %s. If it sends no replies, add --check=none"), cs_adoption_get_unit (self, i),
                         cs_adoption_get_text (*port, "message")));
}
