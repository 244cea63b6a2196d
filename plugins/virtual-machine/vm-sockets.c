/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <linux/inet_diag.h>
#include <linux/sock_diag.h>
#include <netinet/tcp.h>
#include <netlink/attr.h>
#include <netlink/msg.h>
#include <netlink/netlink.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include "vm-private.h"

/* Some waits of libvirt end only with their socket, which its API does not reveal. */

#define CONTROL_PORT 16514
#define PLAIN_PORT 16509
/* libvirt's own keepalive gives up after this time, but it starts only after the login. */
#define CONTROL_SILENCE_MS 30000
/* QEMU serves none of the guest's I/O while it waits. */
#define DATA_SILENCE_MS 10000
/* A connection that has sent more is past its handshake. */
#define HANDSHAKE_BYTES 65536
/* The position of tcpi_bytes_acked, which the C library's struct tcp_info lacks, in 64-bit words. */
#define BYTES_ACKED 15

typedef union
{
  struct tcp_info tcp;
  guint64 words[BYTES_ACKED + 1];
} Info;

typedef struct
{
  GHashTable *sockets; /* of the daemon */
  gboolean is_aborted;
  GArray *stuck; /* struct inet_diag_req_v2 */
} Search;

/* Returns: the sockets of process @pid, as a table from "socket:[INODE]" to the descriptor */
static GHashTable *
list_sockets (int pid)
{
  GHashTable *sockets = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  g_autofree char *directory = g_strdup_printf ("/proc/%d/fd", pid);
  g_autoptr (GDir) entries = g_dir_open (directory, 0, NULL);
  const char *name;

  while (entries != NULL && (name = g_dir_read_name (entries)) != NULL)
    {
      g_autofree char *path = g_build_filename (directory, name, NULL), *target = g_file_read_link (path, NULL);

      if (target != NULL && g_str_has_prefix (target, "socket:"))
        g_hash_table_insert (sockets, g_steal_pointer (&target), GINT_TO_POINTER (g_ascii_strtoll (name, NULL, 10)));
    }
  return sockets;
}

static gboolean
leads_to_daemon (int fd)
{
  struct sockaddr_un peer = { 0 };
  socklen_t size = sizeof peer - 1;

  return getpeername (fd, (struct sockaddr *) &peer, &size) == 0 && peer.sun_family == AF_UNIX
         && strstr (peer.sun_path, "/libvirt/") != NULL && g_str_has_suffix (peer.sun_path, "-sock");
}

/* Returns: how many sockets to a libvirt daemon are not in @before. @fd is one of them */
static guint
count_new_sockets (GHashTable *before, int *fd)
{
  g_autoptr (GHashTable) after = list_sockets (getpid ());
  GHashTableIter iter;
  gpointer name, value;
  guint count = 0;

  g_hash_table_iter_init (&iter, after);
  while (g_hash_table_iter_next (&iter, &name, &value))
    if (!g_hash_table_contains (before, name) && leads_to_daemon (GPOINTER_TO_INT (value)))
      {
        *fd = GPOINTER_TO_INT (value);
        count++;
      }
  return count;
}

/*
 * As virConnectOpen(). @fd receives the connection's own descriptor, or -1 if it has no socket to a local daemon. That
 * socket is the only one that appears during the call. If another thread has connected too, this starts again.
 */
virConnect *
vm_sockets_connect (const char *uri, int *fd)
{
  for (;;)
    {
      g_autoptr (GHashTable) before = list_sockets (getpid ());
      virConnect *connection = virConnectOpen (uri);

      *fd = -1;
      if (connection == NULL || count_new_sockets (before, fd) <= 1)
        return connection;
      virConnectClose (connection);
      g_usleep (g_random_int_range (1, 100) * G_TIME_SPAN_MILLISECOND);
    }
}

/* Returns: (nullable): the sockets of the daemon that runs guests */
static GHashTable *
list_daemon_sockets (void)
{
  static const char *const daemons[] = { "libvirtd", "virtqemud" };

  for (guint i = 0; i < G_N_ELEMENTS (daemons); i++)
    {
      g_autofree char *pid_file = g_strdup_printf ("/run/%s.pid", daemons[i]), *text = NULL, *name = NULL;
      int pid = g_file_get_contents (pid_file, &text, NULL, NULL) ? (int) g_ascii_strtoll (text, NULL, 10) : 0;
      g_autofree char *name_file = g_strdup_printf ("/proc/%d/comm", pid);

      if (g_file_get_contents (name_file, &name, NULL, NULL) && g_str_equal (g_strchomp (name), daemons[i]))
        return list_sockets (pid);
    }
  return NULL;
}

static gboolean
is_stuck (const Search *search, guint port, const Info *info)
{
  guint silence_ms = MIN (info->tcp.tcpi_last_data_recv, info->tcp.tcpi_last_data_sent);

  if (info->words[BYTES_ACKED] > HANDSHAKE_BYTES)
    return FALSE;
  if (port >= VM_FIRST_DATA_PORT && port <= VM_LAST_DATA_PORT)
    return silence_ms >= DATA_SILENCE_MS;
  return search->is_aborted && port == CONTROL_PORT && silence_ms >= CONTROL_SILENCE_MS;
}

static int
socket_found_cb (struct nl_msg *message, void *user_data)
{
  Search *search = user_data;
  const struct inet_diag_msg *found = nlmsg_data (nlmsg_hdr (message));
  struct nlattr *attribute = nlmsg_find_attr (nlmsg_hdr (message), sizeof *found, INET_DIAG_INFO);
  g_autofree char *name = g_strdup_printf ("socket:[%u]", found->idiag_inode);
  struct inet_diag_req_v2 request = { found->idiag_family, IPPROTO_TCP, .id = found->id };
  Info info = { .words = { 0 } };

  /* A client's own port can lie in the range of the data ports. */
  if (g_ntohs (found->id.idiag_sport) == CONTROL_PORT || g_ntohs (found->id.idiag_sport) == PLAIN_PORT)
    return NL_OK;
  if (attribute == NULL || !g_hash_table_contains (search->sockets, name))
    return NL_OK;
  nla_memcpy (&info, attribute, sizeof info);
  if (is_stuck (search, g_ntohs (found->id.idiag_dport), &info))
    g_array_append_val (search->stuck, request);
  return NL_OK;
}

/*
 * libvirtd and QEMU wait for a TLS handshake without a timeout, and aborting the migration does not interrupt them.
 * This has the kernel reset those connections. libvirtd keeps a descriptor of the one that it passes to QEMU.
 *
 * If keepalives are turned off, libvirtd's own connection is silent during a healthy migration too. So it is only
 * reset while a migration that @is_aborted does not end. Source: sock_diag(7).
 */
void
vm_sockets_end_handshakes (gboolean is_aborted)
{
  static const guint8 families[] = { AF_INET, AF_INET6 };
  g_autoptr (GHashTable) sockets = list_daemon_sockets ();
  g_autoptr (GArray) stuck = g_array_new (FALSE, FALSE, sizeof (struct inet_diag_req_v2));
  Search search = { sockets, is_aborted, stuck };
  struct nl_sock *kernel = sockets != NULL ? nl_socket_alloc () : NULL;

  if (kernel == NULL || nl_connect (kernel, NETLINK_SOCK_DIAG) < 0)
    {
      nl_socket_free (kernel);
      return;
    }
  nl_socket_disable_auto_ack (kernel);
  nl_socket_modify_cb (kernel, NL_CB_VALID, NL_CB_CUSTOM, socket_found_cb, &search);
  for (guint i = 0; i < G_N_ELEMENTS (families); i++)
    {
      struct inet_diag_req_v2 request = { families[i], IPPROTO_TCP, .idiag_ext = 1 << (INET_DIAG_INFO - 1),
                                          .idiag_states = 1 << TCP_ESTABLISHED };

      if (nl_send_simple (kernel, SOCK_DIAG_BY_FAMILY, NLM_F_DUMP, &request, sizeof request) >= 0)
        nl_recvmsgs_default (kernel);
    }
  for (guint i = 0; i < stuck->len; i++)
    nl_send_simple (kernel, SOCK_DESTROY, 0, &g_array_index (stuck, struct inet_diag_req_v2, i),
                    sizeof (struct inet_diag_req_v2));
  nl_socket_free (kernel);
}
