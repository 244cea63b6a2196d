/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <gio/gio.h>
#include <linux/filter.h>
#include <netinet/ip.h>
#include <netinet/ip6.h>
#include <string.h>
#include <sys/pidfd.h>
#include <unistd.h>

#include "site-filter.h"

/* A server opens its listening sockets first, and may have thousands of clients. */
#define FD_MAX 64

static void
emit (GArray *program, guint16 code, guint32 operand, guint8 skipped_if_false)
{
  struct sock_filter instruction = { .code = code, .jf = skipped_if_false, .k = operand };

  g_array_append_val (program, instruction);
}

/* Accepts the packet if its destination begins with @count units of @bytes, each of @unit bytes: 1 or 4. */
static void
emit_match (GArray *program, GSocketFamily family, const guint8 *bytes, guint count, guint unit)
{
  guint32 offset = family == G_SOCKET_FAMILY_IPV4 ? offsetof (struct iphdr, daddr) : offsetof (struct ip6_hdr, ip6_dst);

  for (guint i = 0; i < count; i++)
    {
      guint32 value = 0;

      for (guint j = 0; j < unit; j++)
        value = value << 8 | bytes[i * unit + j];
      emit (program, BPF_LD | BPF_ABS | (unit == 1 ? BPF_B : BPF_W), (guint32) SKF_NET_OFF + offset + i * unit, 0);
      emit (program, BPF_JMP | BPF_JEQ | BPF_K, value, (guint8) (2 * (count - i) - 1));
    }
  emit (program, BPF_RET | BPF_K, G_MAXUINT32, 0);
}

/* Both servers set IPV6_V6ONLY, so a socket gets only packets of its own family. */
static GArray *
compile (GSocketFamily family, const char *const *addresses)
{
  g_autoptr (GInetAddress) loopback = g_inet_address_new_loopback (family);
  GArray *program = g_array_new (FALSE, FALSE, sizeof (struct sock_filter));
  gboolean is_ipv4 = family == G_SOCKET_FAMILY_IPV4;

  emit_match (program, family, g_inet_address_to_bytes (loopback), is_ipv4 ? 1 : 4, is_ipv4 ? 1 : 4);
  for (guint i = 0; addresses[i] != NULL; i++)
    {
      g_autoptr (GInetAddress) address = g_inet_address_new_from_string (addresses[i]);

      if (address != NULL && g_inet_address_get_family (address) == family)
        emit_match (program, family, g_inet_address_to_bytes (address),
                    g_inet_address_get_is_any (address) ? 0 : (guint) g_inet_address_get_native_size (address) / 4, 4);
    }
  emit (program, BPF_RET | BPF_K, 0, 0);
  return program;
}

/* SO_GET_FILTER counts instructions, not bytes. */
static gboolean
attach (int fd, GSocketFamily family, const char *const *addresses)
{
  g_autoptr (GArray) program = compile (family, addresses);
  g_autofree struct sock_filter *present = g_new0 (struct sock_filter, program->len);
  struct sock_fprog wanted = { (unsigned short) program->len, &g_array_index (program, struct sock_filter, 0) };
  socklen_t count = program->len;

  return (getsockopt (fd, SOL_SOCKET, SO_GET_FILTER, present, &count) == 0 && count == program->len
          && memcmp (present, wanted.filter, count * sizeof *present) == 0)
         || setsockopt (fd, SOL_SOCKET, SO_ATTACH_FILTER, &wanted, sizeof wanted) == 0;
}

static gboolean
is_admitted (GInetAddress *address, const char *const *addresses)
{
  g_autofree char *text = g_inet_address_to_string (address);

  return g_inet_address_get_is_loopback (address) || g_strv_contains (addresses, text)
         || g_strv_contains (addresses, strchr (text, ':') != NULL ? "::" : "0.0.0.0");
}

static int
get_option (int fd, int name)
{
  int value = 0;

  getsockopt (fd, SOL_SOCKET, name, &value, &(socklen_t){ sizeof value });
  return value;
}

/* NULL unless @fd is a TCP socket. GSocket would change the flags that the server's descriptor shares. */
static GInetSocketAddress *
dup_local_address (int fd)
{
  struct sockaddr_storage address;
  socklen_t size = sizeof address;

  if (get_option (fd, SO_PROTOCOL) != IPPROTO_TCP || getsockname (fd, (struct sockaddr *) &address, &size) != 0
      || (address.ss_family != AF_INET && address.ss_family != AF_INET6))
    return NULL;
  return G_INET_SOCKET_ADDRESS (g_socket_address_new_from_native (&address, size));
}

/* Returns 0 or an errno. @ports collects those of the listening sockets, which precede the connections. */
static int
treat_socket (int fd, const char *const *addresses, GPtrArray *ports)
{
  g_autoptr (GInetSocketAddress) local = dup_local_address (fd);
  GInetAddress *address = local != NULL ? g_inet_socket_address_get_address (local) : NULL;
  gpointer port = local != NULL ? GUINT_TO_POINTER (g_inet_socket_address_get_port (local)) : NULL;

  if (local == NULL)
    return 0;
  if (get_option (fd, SO_ACCEPTCONN))
    {
      g_ptr_array_add (ports, port);
      return attach (fd, g_inet_address_get_family (address), addresses) ? 0 : errno;
    }
  if (g_ptr_array_find (ports, port, NULL) && !g_inet_address_get_is_any (address) && !is_admitted (address, addresses))
    shutdown (fd, SHUT_RDWR);
  return 0;
}

/* Closing a copy of another kind of file could wait for its disk. */
static int
treat_descriptor (int pid, int pidfd, int number, const char *const *addresses, GPtrArray *ports)
{
  g_autofree char *path = g_strdup_printf ("/proc/%d/fd/%d", pid, number);
  char target[8] = "";
  int fd, code;

  if (readlink (path, target, sizeof target - 1) < 0)
    return errno == ENOENT ? 0 : errno;
  if (!g_str_equal (target, "socket:"))
    return 0;
  fd = pidfd_getfd (pidfd, number, 0);
  if (fd < 0)
    return errno == EBADF || errno == ESRCH ? 0 : errno;
  code = treat_socket (fd, addresses, ports);
  close (fd);
  return code;
}

int
site_filter_apply (int pid, int pidfd, const char *const *addresses, GError **error)
{
  g_autoptr (GPtrArray) ports = g_ptr_array_new ();

  for (int number = STDERR_FILENO + 1; number < FD_MAX; number++)
    {
      int code = treat_descriptor (pid, pidfd, number, addresses, ports);

      if (code == 0)
        continue;
      g_set_error_literal (error, G_IO_ERROR, (int) g_io_error_from_errno (code), g_strerror (code));
      return -1;
    }
  return (int) ports->len;
}
