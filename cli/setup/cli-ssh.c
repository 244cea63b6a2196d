/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cli-exit.h"
#include "cli-ssh.h"
#include "cluster-ssh-caller.h"

#define SSH_PORT 22
#define SSH_FAILED 255

#define READY "cluster-join-ready"
/* sudo reports an attempt by a user who may not use it, so those who need none make none. */
#define CHOOSE_SUDO "{ [ \"$(id -u)\" = 0 ] || id -nG | grep -qw cluster-admin || ! sudo -n -l cluster >/dev/null 2>&1 || set -- sudo -n; }"

/*
 * The far side's shell puts the words together again. It says when it is there, and gets the time only then: however long the
 * way in took, the clocks can be compared.
 */
static char *
quote_all (const char *const *words)
{
  GString *line = g_string_new (CHOOSE_SUDO " && echo " READY " && read -r clock && exec \"$@\"");

  for (; *words != NULL; words++)
    {
      g_autofree char *quoted = g_shell_quote (*words);

      g_string_append_printf (line, " %s", quoted);
    }
  g_string_append (line, " --clock=\"$clock\"");
  return g_string_free (line, FALSE);
}

static GSubprocess *
start (const char  *host,
       const char  *line,
       gboolean     may_ask,
       gboolean     is_for_caller,
       GError     **error)
{
  const char *words[] = { "ssh", "-T", "-o", "ConnectTimeout=10", "-o", may_ask ? "BatchMode=no" : "BatchMode=yes", "--", host, line, NULL };
  g_auto(GStrv) wrapped = is_for_caller ? cluster_ssh_caller_wrap (words) : NULL;

  return g_subprocess_newv (wrapped != NULL ? (const char *const *) wrapped : words, G_SUBPROCESS_FLAGS_STDIN_PIPE | G_SUBPROCESS_FLAGS_STDOUT_PIPE | G_SUBPROCESS_FLAGS_STDERR_PIPE, error);
}

/* Whatever a profile there may write first is passed over. Byte by byte: what comes behind it is read by another. */
static gboolean
await_ready (GSubprocess *process)
{
  g_autoptr(GString) line = g_string_new (NULL);
  char c;

  while (g_input_stream_read (g_subprocess_get_stdout_pipe (process), &c, 1, NULL, NULL) == 1)
    if (c != '\n')
      g_string_append_c (line, c);
    else if (g_str_equal (line->str, READY))
      return TRUE;
    else
      g_string_truncate (line, 0);
  return FALSE;
}

/* ssh gives the cause last, after any banner and notes about host keys. */
static const char *
find_cause (char *said)
{
  if (g_str_has_suffix (said, "."))
    said[strlen (said) - 1] = '\0';
  if (*said == '\0')
    return _("this user may not run commands");
  return strrchr (said, '\n') != NULL ? strrchr (said, '\n') + 1 : said;
}

/* @is_ready: (out): whether the command was started */
static char *
run (const char  *host,
     const char  *line,
     gboolean     may_ask,
     gboolean     is_for_caller,
     gboolean    *is_ready,
     GError     **error)
{
  g_autofree char *output = NULL, *said = NULL, *clock = NULL;
  g_autoptr(GSubprocess) process = start (host, line, may_ask, is_for_caller, error);
  int status;

  *is_ready = process != NULL && await_ready (process);
  clock = *is_ready ? g_strdup_printf ("%" G_GINT64_FORMAT "\n", g_get_real_time ()) : NULL;
  if (process == NULL || !g_subprocess_communicate_utf8 (process, clock, NULL, &output, &said, error))
    return NULL;
  g_strstrip (said);
  status = g_subprocess_get_if_exited (process) ? g_subprocess_get_exit_status (process) : -1;
  if (*is_ready && status == 0)
    return g_steal_pointer (&output);
  if (!*is_ready || status == SSH_FAILED)
    g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_UNREACHABLE,
                 _("network: Cannot connect to “%s” with ssh: %s. Joining needs TCP port 22, and a login as root or "
                   "as a user with sudo: “sudo cluster join USER@HOST”. Without ssh, run “cluster node add NAME --address=ADDRESS” on that node, then "
                   "“cluster join --token-file=FILE” here"), host, find_cause (said));
  else if (status == CLI_EXIT_NOT_PERMITTED)
    g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_REFUSED,
                 _("“%s” is not authorized to add a node. That needs sudo without a password, or the group cluster-admin. Or run "
                   "“sudo cluster node add NAME --address=ADDRESS” on that node, then “cluster join --token-file=FILE” here"), host);
  else
    g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_REFUSED, "%s: %s", host, g_strdelimit (said, "\r\n", ' '));
  return NULL;
}

/**
 * cli_ssh_run:
 * @host: another machine, as ssh(1) takes it
 * @words: (array zero-terminated=1): a `cluster` command that takes --clock
 * @may_ask: ssh may ask for a password or about a key
 * @error: %CLI_EXIT_UNREACHABLE: ssh does not come there; %CLI_EXIT_REFUSED: the command failed, and what it said
 *
 * Runs a command there, with the time of this machine, and waits.
 *
 * Returns: (transfer full) (nullable): what it wrote
 */
char *
cli_ssh_run (const char         *host,
             const char *const  *words,
             gboolean            may_ask,
             GError            **error)
{
  g_autofree char *line = quote_all (words);
  gboolean is_for_caller = cluster_ssh_caller_applies (host), is_ready;
  g_autoptr(GError) first = NULL, second = NULL;
  char *output = run (host, line, may_ask, is_for_caller, &is_ready, &first);

  /* The key may be root's. */
  if (is_for_caller && !is_ready)
    output = run (host, line, FALSE, FALSE, &is_ready, &second);
  if (output == NULL)
    g_propagate_error (error, is_ready && second != NULL ? g_steal_pointer (&second) : g_steal_pointer (&first));
  return output;
}

/**
 * cli_ssh_find_own_address:
 * @host: another machine, as ssh(1) takes it
 * @error: it cannot be found
 *
 * Returns: (transfer full) (nullable): the address of this machine that faces @host; nothing is sent
 */
char *
cli_ssh_find_own_address (const char  *host,
                          GError     **error)
{
  const char *at = strrchr (host, '@');
  g_autoptr(GError) problem = NULL;
  g_autoptr(GNetworkAddress) name = G_NETWORK_ADDRESS (g_network_address_new (at != NULL ? at + 1 : host, SSH_PORT));
  g_autoptr(GSocketAddressEnumerator) list = g_socket_connectable_enumerate (G_SOCKET_CONNECTABLE (name));
  g_autoptr(GSocketAddress) far = g_socket_address_enumerator_next (list, NULL, &problem), own = NULL;
  g_autoptr(GSocket) socket = NULL;

  if (far == NULL)
    {
      g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_REFUSED, _("name: Cannot resolve “%s” (%s). Add the name to DNS or "
                                                              "/etc/hosts, or use an IP address"), host, problem->message);
      return NULL;
    }
  socket = g_socket_new (g_socket_address_get_family (far), G_SOCKET_TYPE_DATAGRAM, G_SOCKET_PROTOCOL_UDP, error);
  if (socket == NULL || !g_socket_connect (socket, far, NULL, &problem))
    {
      g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_REFUSED, _("network: No route to “%s”: %s"), host, problem != NULL ? problem->message : "");
      return NULL;
    }
  own = g_socket_get_local_address (socket, error);
  return own != NULL ? g_inet_address_to_string (g_inet_socket_address_get_address (G_INET_SOCKET_ADDRESS (own))) : NULL;
}
