/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <linux/rtnetlink.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <stdio.h>
#include <string.h>

#include "service-inspect-parts.h"
#include "service-member.h"
#include "service-unit.h"

/* Finds the listeners among the sockets of the processes, in the tables of /proc/net. Source: proc(5). */

#define COLUMNS_MAX 10
#define FIRST_EPHEMERAL_PORT 32768
#define UNIX_ACCEPTS 0x10000

typedef struct
{
  ServiceSurvey *survey;
  GPtrArray *listeners;       /* a{sv} */
  gboolean follows_addresses; /* a process hears of new addresses from the kernel */
} Scan;

static GVariant *
new_listener (const char *protocol, const char *address, guint port)
{
  return g_variant_ref_sink (
    g_variant_new_parsed ("{'protocol': <%s>, 'address': <%s>, 'port': <%u>}", protocol, address, port));
}

static gboolean
has_listener (Scan *scan, const char *protocol, const char *address, guint port)
{
  g_autoptr (GVariant) listener = new_listener (protocol, address, port);

  return g_ptr_array_find_with_equal_func (scan->listeners, listener, g_variant_equal, NULL);
}

/* The tables do not show IPV6_V6ONLY. A separate listener for loopback would not have this address. */
static gboolean
accepts_ipv4 (guint port)
{
  g_autoptr (GSocket) socket = g_socket_new (G_SOCKET_FAMILY_IPV4, G_SOCKET_TYPE_STREAM, 0, NULL);
  g_autoptr (GSocketAddress) target = g_inet_socket_address_new_from_string ("127.0.0.2", port);

  if (socket == NULL)
    return FALSE;
  g_socket_set_timeout (socket, 1);
  return g_socket_connect (socket, target, NULL, NULL);
}

static void
add_listener (Scan *scan, const char *protocol, const char *address, guint port)
{
  if (has_listener (scan, protocol, address, port))
    return;
  if (g_str_equal (address, "::") && !has_listener (scan, protocol, "0.0.0.0", port)
      && (g_str_equal (protocol, "udp") || accepts_ipv4 (port)))
    g_ptr_array_add (scan->listeners, new_listener (protocol, "0.0.0.0", port));
  g_ptr_array_add (scan->listeners, new_listener (protocol, address, port));
}

static guint
parse_hex (const char *text)
{
  return (guint) g_ascii_strtoull (text, NULL, 16);
}

/* @local is ADDRESS:PORT, with the address in words of the machine's byte order. */
static void
add_port (Scan *scan, const char *protocol, const char *local)
{
  gsize length = strcspn (local, ":");
  guint port = local[length] == ':' ? parse_hex (local + length + 1) : 0;
  g_autoptr (GInetAddress) address = NULL;
  g_autofree char *text = NULL;
  guint32 words[4] = { 0 };

  /* The kernel has chosen such a port, and it will be another one after a restart. */
  if (port == 0
      || (port >= FIRST_EPHEMERAL_PORT && !g_hash_table_contains (scan->survey->numbers, GUINT_TO_POINTER (port))))
    return;
  for (gsize i = 0; i < MIN (length / 8, G_N_ELEMENTS (words)); i++)
    {
      g_autofree char *word = g_strndup (local + i * 8, 8);

      words[i] = parse_hex (word);
    }
  address =
    g_inet_address_new_from_bytes ((const guint8 *) words, length > 8 ? G_SOCKET_FAMILY_IPV6 : G_SOCKET_FAMILY_IPV4);
  text = g_inet_address_to_string (address);
  add_listener (scan, protocol, g_str_has_prefix (text, "::ffff:") ? text + strlen ("::ffff:") : text, port);
}

/* Returns FALSE at the first connection in a TCP table, which lists the listeners first. */
static gboolean
read_row (Scan *scan, const char *table, const char *const *columns)
{
  gboolean is_unix = g_str_equal (table, "unix");
  gboolean is_own = g_hash_table_contains (scan->survey->sockets, columns[is_unix ? 6 : 9]);
  guint state = parse_hex (columns[3]);

  if (g_str_has_prefix (table, "tcp") && state != TCP_LISTEN)
    return FALSE;
  if (!is_own)
    return TRUE;
  if (g_str_has_prefix (table, "tcp"))
    add_port (scan, "tcp", columns[1]);
  else if (g_str_has_prefix (table, "udp") && state != TCP_ESTABLISHED)
    add_port (scan, "udp", columns[1]);
  else if (is_unix && (state & UNIX_ACCEPTS) != 0 && *columns[7] == '/' && g_utf8_validate (columns[7], -1, NULL))
    add_listener (scan, "unix", columns[7], 0);
  else if (g_str_equal (table, "netlink") && parse_hex (columns[1]) == NETLINK_ROUTE)
    scan->follows_addresses |= (state & (RTMGRP_IPV4_IFADDR | RTMGRP_IPV6_IFADDR)) != 0;
  return TRUE;
}

static void
read_table (Scan *scan, const char *table)
{
  g_autofree char *path = g_build_filename ("/proc/net", table, NULL);
  FILE *file = fopen (path, "re");
  gboolean has_more;
  char line[512];

  if (file == NULL)
    return;
  has_more = fgets (line, sizeof line, file) != NULL; /* the headings */
  while (has_more && fgets (line, sizeof line, file) != NULL)
    {
      const char *columns[COLUMNS_MAX];
      char *rest = NULL;

      for (guint i = 0; i < COLUMNS_MAX; i++)
        {
          const char *column = strtok_r (i == 0 ? line : NULL, " \n", &rest);

          columns[i] = column != NULL ? column : "";
        }
      has_more = read_row (scan, table, columns);
    }
  (void) fclose (file);
}

/* systemd holds the ports of a socket unit while its service is idle. */
static void
read_socket_unit (Scan *scan, const ServiceMember *member)
{
  g_autoptr (GVariant) entries = NULL;

  if (g_str_has_suffix (member->name, ".socket") && service_member_is_active (member))
    entries = service_unit_get_own (member->name, member->path, "Listen", "a(ss)", NULL);
  for (gsize i = 0; entries != NULL && i < g_variant_n_children (entries); i++)
    {
      g_autoptr (GNetworkAddress) parsed = NULL;
      const char *kind, *text;

      g_variant_get_child (entries, i, "(&s&s)", &kind, &text);
      parsed = g_str_equal (kind, "Stream") ? (GNetworkAddress *) g_network_address_parse (text, 0, NULL) : NULL;
      if (parsed != NULL && g_hostname_is_ip_address (g_network_address_get_hostname (parsed)))
        add_listener (scan, "tcp", g_network_address_get_hostname (parsed), g_network_address_get_port (parsed));
    }
}

/* Adds `listeners` and `follows-addresses` to @result. */
void
service_inspect_sockets (ServiceSurvey *survey, GVariantDict *result)
{
  static const char *const tables[] = { "tcp", "tcp6", "udp", "udp6", "unix", "netlink" };
  g_autoptr (GPtrArray) listeners = g_ptr_array_new_with_free_func ((GDestroyNotify) g_variant_unref);
  Scan scan = { survey, listeners };

  for (guint i = 0; i < G_N_ELEMENTS (tables) && g_hash_table_size (survey->sockets) > 0; i++)
    read_table (&scan, tables[i]);
  for (guint i = 0; i < survey->family->len; i++)
    read_socket_unit (&scan, survey->family->pdata[i]);
  for (guint i = 0; i < survey->published->len; i++)
    add_listener (&scan, "tcp", "0.0.0.0", g_array_index (survey->published, guint16, i));
  g_variant_dict_insert_value (
    result, "listeners", g_variant_new_array (G_VARIANT_TYPE_VARDICT, (GVariant **) listeners->pdata, listeners->len));
  g_variant_dict_insert (result, "follows-addresses", "b", scan.follows_addresses);
}
