/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-corosync-problem.h"

static void
add_line (GString    *text,
          const char *line)
{
  if (text->len > 0)
    g_string_append_c (text, '\n');
  g_string_append (text, line);
}

static char *
describe_code (cs_error_t code)
{
  switch (code)
    {
    case CS_ERR_ACCESS:
    case CS_ERR_SECURITY:
      return g_strdup (_("Corosync does not let this user in: /etc/corosync/uidgid.d must have a file that names it; install one and restart Corosync"));
    case CS_ERR_LIBRARY:
    case CS_ERR_NOT_EXIST:
    case CS_ERR_BAD_HANDLE:
      return g_strdup (_("Corosync is not running on this node, so that it is in no cluster: start it (systemctl start corosync), and look at its journal"));
    default:
      return g_strdup_printf (_("Corosync cannot be talked to, so that this node is in no cluster: %s; it is tried again"), cs_strerror (code));
    }
}

/**
 * cs_corosync_problem_to_string:
 * @self: what is wrong
 *
 * Returns: (transfer full) (nullable): a line for each; %NULL: nothing
 */
char *
cs_corosync_problem_to_string (const CsCorosyncProblem *self)
{
  g_autoptr(GString) text = g_string_new (NULL);

  if (self->code != CS_OK)
    {
      g_autofree char *line = describe_code (self->code);

      add_line (text, line);
    }
  if (self->is_slow)
    add_line (text, _("This service does not keep up with what the others send, and left them; it comes back when it has: look at the load of this node"));
  if (self->pause_ms != 0)
    {
      g_autofree char *line = g_strdup_printf (_("Corosync did not get to run for %u ms, so that this node may be taken for dead: look at its load, "
                                                 "and at the host of a virtual machine"), self->pause_ms);

      add_line (text, line);
    }
  if (self->is_blocked)
    add_line (text, _("Corosync tries over and over to form a cluster, and fails: look at the firewall and the network adapters of this node"));
  if (self->double_node != 0)
    {
      g_autofree char *line = g_strdup_printf (_("Two cluster services run on node %u, so that it is in no cluster: stop one of them"), self->double_node);

      add_line (text, line);
    }
  if (self->has_no_votes)
    add_line (text, _("Corosync counts no votes, so that nothing is ever started: corosync.conf needs 'provider: corosync_votequorum' in 'quorum'"));
  if (self->is_plain)
    add_line (text, _("Whoever reaches the cluster's networks can give this cluster orders: what the nodes tell each other is not encrypted; "
                      "set 'crypto_cipher: aes256' and 'crypto_hash: sha256' in 'totem' of corosync.conf"));
  return text->len > 0 ? g_string_free (g_steal_pointer (&text), FALSE) : NULL;
}

/**
 * cs_corosync_problem_explains_silence:
 * @self: what is wrong
 *
 * Returns: whether nothing is delivered for a reason other than a wedged Corosync
 */
gboolean
cs_corosync_problem_explains_silence (const CsCorosyncProblem *self)
{
  gboolean is_busy = self->code == CS_OK || self->code == CS_ERR_TRY_AGAIN || self->code == CS_ERR_TIMEOUT || self->code == CS_ERR_BUSY;

  return !is_busy || self->is_slow || self->double_node != 0 || self->has_no_votes;
}
