/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <gio/gio.h>

#include "tunnel-rules.h"

#define FIRST_OCTET 212
#define N_HOSTS 1022
/* The headers of IPv6, UDP and WireGuard, which also pads a packet to a multiple of 16 bytes */
#define OVERHEAD 80
#define PADDING 16
#define MTU_MIN 576

char *
tunnel_rules_format_address (guint node_id)
{
  guint host = (node_id - 1) % N_HOSTS + 1;

  return g_strdup_printf ("169.254.%u.%u", FIRST_OCTET + host / 256, host % 256);
}

gboolean
tunnel_rules_is_address (const char *address)
{
  g_autoptr (GInetAddressMask) subnet = g_inet_address_mask_new_from_string (TUNNEL_SUBNET, NULL);
  g_autoptr (GInetAddress) host = address != NULL ? g_inet_address_new_from_string (address) : NULL;

  return host != NULL && g_inet_address_mask_matches (subnet, host);
}

char **
tunnel_rules_parse_announcement (const char *text)
{
  g_auto (GStrv) words = g_strsplit (text != NULL ? text : "", " ", 2);

  /* `wg` would refuse the other peers together with a key that it cannot decode. */
  if (words[0] == NULL || !g_regex_match_simple ("^[A-Za-z0-9+/]{42}[AEIMQUYcgkosw048]=\\z", words[0], 0, 0)
      || (words[1] != NULL && !g_hostname_is_ip_address (words[1])))
    return NULL;
  return g_steal_pointer (&words);
}

guint
tunnel_rules_fit_mtu (guint path_mtu)
{
  return (CLAMP (path_mtu, MTU_MIN + OVERHEAD, TUNNEL_MTU_MAX + OVERHEAD) - OVERHEAD) / PADDING * PADDING;
}

gboolean
tunnel_rules_is_required (const char *address, const char *peer_address)
{
  return (*address == '\0' && *peer_address == '\0') || tunnel_rules_is_address (address)
         || tunnel_rules_is_address (peer_address);
}

gboolean
tunnel_rules_choose (TunnelChoice *self, gboolean is_enabled, gboolean is_required)
{
  self->is_open &= is_enabled;
  self->is_used = is_enabled && (self->is_used || is_required || self->is_open);
  return self->is_used;
}

char **
tunnel_rules_list_strangers (const char *listing, const char *const *addresses)
{
  g_autoptr (GStrvBuilder) keys = g_strv_builder_new ();
  g_auto (GStrv) lines = g_strsplit (listing, "\n", -1);

  for (guint i = 0; lines[i] != NULL; i++)
    {
      g_auto (GStrv) words = g_strsplit (lines[i], "\t", 2);

      if (g_strv_length (words) == 2 && !g_strv_contains (addresses, g_strdelimit (words[1], "/", '\0')))
        g_strv_builder_add (keys, words[0]);
    }
  return g_strv_builder_end (keys);
}
