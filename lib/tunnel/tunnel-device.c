/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <glob.h>
#include <net/if.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <unistd.h>

#include "cluster-run.h"
#include "tunnel-checks.h"
#include "tunnel-device.h"
#include "tunnel-rules.h"

#define DIRECTORY CLUSTER_RUN_DIR "-tunnel"
#define USERS DIRECTORY "/users"
/* The start of the paths that a hand-back writes */
#define KEPT "/etc/wireguard/" TUNNEL_INTERFACE
#define KEPT_UNIT "wg-quick@" TUNNEL_INTERFACE ".service"
#define TABLE "inet cluster-tunnel"
#define DELETE_TABLE "add table " TABLE "\ndelete table " TABLE "\n"
#define RECEIPTS "chain receipts {\n type filter hook input priority 500\n%s}\n"
#define INSIDE "{ \"lo\", \"" TUNNEL_INTERFACE "\" }"
/* Without the interface, packets must not take the default route. */
#define DEAD_END "unreachable " TUNNEL_SUBNET
#define TIMEOUT_MS 60000
#define HANDED_BACK_MTU 1280

typedef int Lock;
G_DEFINE_AUTO_CLEANUP_FREE_FUNC (Lock, close, -1)

static Lock
take_lock (GError **error)
{
  int fd = g_mkdir_with_parents (USERS, 0700) == 0 ? open (DIRECTORY, O_RDONLY | O_CLOEXEC) : -1;

  if (fd < 0)
    g_set_error (error, G_FILE_ERROR, (int) g_file_error_from_errno (errno), "%s: %s", DIRECTORY, g_strerror (errno));
  while (fd >= 0 && flock (fd, LOCK_EX) != 0 && errno == EINTR)
    continue;
  return fd;
}

static char *
ask (const char *const *argv, const char *input, GError **error)
{
  return cluster_run_for_output (&(ClusterRun){ .argv = argv, .input = input }, TIMEOUT_MS, error);
}

static gboolean
run (const char *const *argv, const char *input, GError **error)
{
  g_autofree char *output = ask (argv, input, error);

  return output != NULL;
}

static char *
read_file (const char *path, GError **error)
{
  char *text = NULL;

  g_file_get_contents (path, &text, NULL, error);
  return text;
}

static gboolean
write_file (const char *path, const char *text, int mode, GError **error)
{
  g_autofree char *directory = g_path_get_dirname (path);

  g_mkdir_with_parents (directory, (mode & S_IROTH) != 0 ? 0755 : 0700);
  return text != NULL
         && g_file_set_contents_full (path, text, -1, G_FILE_SET_CONTENTS_CONSISTENT | G_FILE_SET_CONTENTS_DURABLE,
                                      mode, error);
}

static gboolean
copy_file (const char *from, const char *to, GError **error)
{
  g_autofree char *text = read_file (from, error);

  return write_file (to, text, 0600, error);
}

/* A user's file has the lines "user NAME", "port UID PORT", "peer ADDRESS" and "pin ADDRESS ENDPOINT". Returns those
 * that begin with @prefix, without it, from all files that match @pattern. */
static char **
read_lines (const char *pattern, const char *prefix)
{
  g_autoptr (GStrvBuilder) values = g_strv_builder_new ();
  glob_t found = { 0 };

  glob (pattern, GLOB_BRACE, NULL, &found);
  for (gsize i = 0; i < found.gl_pathc; i++)
    {
      g_autofree char *text = read_file (found.gl_pathv[i], NULL);
      g_auto (GStrv) lines = g_strsplit (text != NULL ? text : "", "\n", -1);

      for (guint j = 0; lines[j] != NULL; j++)
        if (g_str_has_prefix (lines[j], prefix))
          g_strv_builder_add (values, lines[j] + strlen (prefix));
    }
  globfree (&found);
  return g_strv_builder_end (values);
}

static char **
read_users (const char *prefix)
{
  return read_lines ("{" USERS "," KEPT ".users}/*", prefix);
}

static gboolean
register_user (const TunnelUser *user, GError **error)
{
  g_autofree char *path = g_build_filename (USERS, user->name, NULL);
  g_autoptr (GString) text = g_string_new (NULL);

  g_string_printf (text, "user %s\n", user->name);
  if (user->port != 0)
    g_string_append_printf (text, "port %u %u\n", user->uid, user->port);
  for (guint i = 0; i < user->peers->len; i++)
    {
      const TunnelPeer *peer = user->peers->pdata[i];

      g_string_append_printf (text, "peer %s\n", peer->address);
      if (peer->is_pinned)
        g_string_append_printf (text, "pin %s %s\n", peer->address, peer->endpoints[0]);
    }
  return write_file (path, text->str, 0600, error) && write_file (DIRECTORY "/endpoint", user->endpoint, 0600, error);
}

/* Returns the public key. The peers of a tunnel that was handed back know only the key that it had then. */
static char *
provide_key (GError **error)
{
  g_autofree char *key = read_file (DIRECTORY "/key", NULL);
  char *public = key != NULL ? read_file (DIRECTORY "/public", NULL) : NULL;

  if (public != NULL)
    return g_strchomp (public);
  if (key == NULL)
    key = read_file (KEPT ".key", NULL);
  if (key == NULL)
    key = ask (CLUSTER_ARGV ("wg", "genkey"), NULL, error);
  if (write_file (DIRECTORY "/key", key, 0600, error))
    public = ask (CLUSTER_ARGV ("wg", "pubkey"), key, error);
  write_file (DIRECTORY "/public", public, 0600, NULL);
  return public != NULL ? g_strchomp (public) : NULL;
}

/* It only drops packets, so it cannot open the site's firewall. The kernel's own sockets match no user. */
static char *
format_filter (void)
{
  g_auto (GStrv) ports = read_users ("port ");
  g_autofree char *receipts = tunnel_checks_format_receipts ();
  GString *text = g_string_new (NULL);

  g_string_printf (text,
                   DELETE_TABLE "table " TABLE " {\n" RECEIPTS "chain input {\n type filter hook input priority 500\n"
                                " ip daddr " TUNNEL_SUBNET " iifname != " INSIDE " drop\n}\n"
                                "chain output {\n type filter hook output priority 500\n"
                                " ip saddr != " TUNNEL_SUBNET " ip daddr != " TUNNEL_SUBNET " accept\n"
                                " meta nfproto ipv6 accept\n"
                                " oifname != " INSIDE " drop\n",
                   receipts);
  for (guint i = 0; ports[i] != NULL; i++)
    {
      char *rest;
      unsigned long uid = strtoul (ports[i], &rest, 10), port = strtoul (rest, NULL, 10);

      g_string_append_printf (text, " meta skuid %lu tcp dport %lu accept\n meta skuid %lu tcp sport %lu accept\n", uid,
                              port, uid, port);
    }
  return g_string_free (g_string_append (text, " meta skuid != 0 drop\n}\n}\n"), FALSE);
}

/* Adds the peer to the arguments of `wg set`, and its route to the commands for `ip`. */
static void
add_peer (const TunnelPeer *peer, GStrvBuilder *arguments, GString *commands)
{
  g_autofree char *prefix = g_strdup_printf ("pin %s ", peer->address), *endpoint = NULL;
  g_auto (GStrv) pins = read_users (prefix);
  char **hosts = pins[0] != NULL ? pins : peer->endpoints;
  const char *host = pins[0] != NULL ? pins[0] : hosts[peer->attempt % g_strv_length (hosts)];
  guint mtu = G_MAXUINT;

  /* A connection keeps its segment size when the tunnel changes its network. */
  for (guint i = 0; hosts[i] != NULL; i++)
    mtu = MIN (tunnel_checks_get_path_mtu (hosts[i]), mtu);
  g_string_append_printf (commands, "route replace %s dev " TUNNEL_INTERFACE " mtu %u\n", peer->address,
                          tunnel_rules_fit_mtu (mtu));
  endpoint = g_strdup_printf (strchr (host, ':') != NULL ? "[%s]:%u" : "%s:%u", host, TUNNEL_PORT);
  g_strv_builder_add_many (arguments, "peer", peer->key, "allowed-ips", peer->address, NULL);
  if (peer->is_sought || pins[0] != NULL)
    g_strv_builder_add_many (arguments, "endpoint", endpoint, NULL);
}

static gboolean
configure (const TunnelUser *user, GError **error)
{
  g_autoptr (GStrvBuilder) arguments = g_strv_builder_new ();
  g_autoptr (GString) commands = g_string_new (NULL);
  g_auto (GStrv) argv = NULL;

  g_strv_builder_add_many (arguments, "wg", "set", TUNNEL_INTERFACE, "listen-port", G_STRINGIFY (TUNNEL_PORT),
                           "private-key", DIRECTORY "/key", NULL);
  g_string_printf (commands,
                   "route replace " DEAD_END "\naddress replace %s/32 dev " TUNNEL_INTERFACE " scope link\n"
                   "link set " TUNNEL_INTERFACE " mtu %u up\n",
                   user->address, TUNNEL_MTU_MAX);
  for (guint i = 0; i < user->peers->len; i++)
    add_peer (user->peers->pdata[i], arguments, commands);
  argv = g_strv_builder_end (arguments);
  return run ((const char *const *) argv, NULL, error)
         && run (CLUSTER_ARGV ("ip", "-batch", "-"), commands->str, error);
}

/* A server that was handed back goes on replicating with its peers, also after they have left the cluster. */
static char **
list_admitted (const TunnelUser *user)
{
  g_autoptr (GStrvBuilder) addresses = g_strv_builder_new ();
  g_auto (GStrv) kept = read_lines (KEPT ".users/*", "peer ");

  g_strv_builder_addv (addresses, (const char **) user->members);
  g_strv_builder_addv (addresses, (const char **) kept);
  return g_strv_builder_end (addresses);
}

/* Removes evicted nodes, and the keys of earlier boots, which have lost their address to the new key. */
static gboolean
remove_strangers (const TunnelUser *user, GError **error)
{
  g_autofree char *listing = ask (CLUSTER_ARGV ("wg", "show", TUNNEL_INTERFACE, "allowed-ips"), NULL, error);
  g_auto (GStrv) admitted = list_admitted (user);
  g_auto (GStrv) keys = listing != NULL ? tunnel_rules_list_strangers (listing, (const char *const *) admitted) : NULL;

  for (guint i = 0; keys != NULL && keys[i] != NULL; i++)
    if (!run (CLUSTER_ARGV ("wg", "set", TUNNEL_INTERFACE, "peer", keys[i], "remove"), NULL, error))
      return FALSE;
  return keys != NULL;
}

gboolean
tunnel_device_send_receipts (GError **error)
{
  g_autofree char *receipts = tunnel_checks_format_receipts ();
  g_autofree char *text = g_strdup_printf ("table " TABLE " {\n" RECEIPTS "}\nflush chain " TABLE " receipts\n"
                                           "table " TABLE " {\n" RECEIPTS "}\n",
                                           "", receipts);

  return run (CLUSTER_ARGV ("nft", "-f", "-"), text, error);
}

char *
tunnel_device_apply (const TunnelUser *user, GError **error)
{
  g_auto (Lock) lock = take_lock (error);
  gboolean exists = if_nametoindex (TUNNEL_INTERFACE) != 0;
  g_autofree char *key = NULL, *filter = NULL;

  if (lock < 0 || (!exists && !tunnel_checks_find_software (error)) || !register_user (user, error))
    return NULL;
  key = provide_key (error);
  filter = format_filter ();
  if (key == NULL || !run (CLUSTER_ARGV ("nft", "-f", "-"), filter, error)
      || (!exists && !run (CLUSTER_ARGV ("ip", "link", "add", TUNNEL_INTERFACE, "type", "wireguard"), NULL, error))
      || !configure (user, error) || !remove_strangers (user, error))
    return NULL;
  return g_steal_pointer (&key);
}

void
tunnel_device_leave (const char *name)
{
  g_autofree char *path = g_build_filename (USERS, name, NULL);
  g_auto (Lock) lock = g_file_test (path, G_FILE_TEST_EXISTS) ? take_lock (NULL) : -1;
  g_auto (GStrv) users = lock >= 0 && unlink (path) == 0 ? read_users ("user ") : NULL;

  if (users == NULL || users[0] != NULL)
    return;
  run (CLUSTER_ARGV ("ip", "-force", "-batch", "-"), "link delete " TUNNEL_INTERFACE "\nroute delete " DEAD_END "\n",
       NULL);
  run (CLUSTER_ARGV ("nft", "-f", "-"), DELETE_TABLE, NULL);
}

gboolean
tunnel_device_hand_back (const char *name, const char *address, const char *unit, GError **error)
{
  g_auto (Lock) lock = take_lock (error);
  g_autofree char *present = lock >= 0 ? ask (CLUSTER_ARGV ("wg", "showconf", TUNNEL_INTERFACE), NULL, error) : NULL;
  g_autofree char *user = g_build_filename (USERS, name, NULL), *kept = g_build_filename (KEPT ".users", name, NULL);
  g_autofree char *drop_in = g_strdup_printf ("/etc/systemd/system/" KEPT_UNIT ".d/%s.conf", name);
  g_autofree char *order = g_strdup_printf ("[Unit]\nBefore=clusterd.service %s\n", unit != NULL ? unit : "");
  g_autofree char *settings = g_strdup_printf ("[Interface]\nAddress = %s/32\nMTU = %u\nPreUp = nft -f " KEPT ".nft\n"
                                               "PreUp = ip route replace " DEAD_END "\n",
                                               address, HANDED_BACK_MTU);
  g_autofree char *filter = format_filter ();
  g_autoptr (GString) text = g_string_new (present);

  g_string_replace (text, "[Interface]\n", settings, 1);
  return present != NULL && copy_file (DIRECTORY "/key", KEPT ".key", error) && copy_file (user, kept, error)
         && write_file (KEPT ".nft", filter, 0600, error) && write_file (KEPT ".conf", text->str, 0600, error)
         && write_file (drop_in, order, 0644, error)
         && run (CLUSTER_ARGV ("systemctl", "enable", KEPT_UNIT), NULL, error);
}

char *
tunnel_device_dup_endpoint (void)
{
  return read_file (DIRECTORY "/endpoint", NULL);
}
