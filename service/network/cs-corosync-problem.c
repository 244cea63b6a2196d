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
      return g_strdup (_("Corosync denies access to the cluster service's user. Add a file for that user to /etc/corosync/uidgid.d, then run: systemctl restart corosync"));
    case CS_ERR_LIBRARY:
    case CS_ERR_NOT_EXIST:
    case CS_ERR_BAD_HANDLE:
      return g_strdup (_("Corosync is not running on this node, so the node is not a cluster member. Check “journalctl -u corosync”, then run “systemctl start corosync”. If this machine is a copy of a node, run “cluster setup remove” instead, and join it as a new node"));
    default:
      return g_strdup_printf (_("Cannot communicate with Corosync, so this node is not a cluster member: %s. Retrying"), cs_strerror (code));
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
    add_line (text, _("The cluster service cannot keep up with messages from the other nodes and has left the cluster until it catches up. Check the load on this node"));
  if (self->pause_ms != 0)
    {
      g_autofree char *line = g_strdup_printf (_("Corosync was not scheduled for %u ms, so the other nodes may consider this node lost. Check the load on this node and, if "
                                                 "it is a virtual machine, on its host"), self->pause_ms);

      add_line (text, line);
    }
  if (self->is_blocked)
    add_line (text, _("Corosync repeatedly fails to form a cluster. Check the firewall and the network adapters of this node"));
  if (self->double_node != 0)
    {
      g_autofree char *line = g_strdup_printf (_("Two cluster services are running on node %u, so it cannot be a cluster member. Stop one of them"), self->double_node);

      add_line (text, line);
    }
  if (self->has_no_votes)
    add_line (text, _("Corosync has no quorum provider, so no group can start. Set 'provider: corosync_votequorum' in the 'quorum' section of corosync.conf"));
  if (self->is_plain)
    add_line (text, _("Cluster traffic is not encrypted, so anyone with access to the cluster networks can control the cluster. Set 'crypto_cipher: aes256' and "
                      "'crypto_hash: sha256' in the 'totem' section of corosync.conf"));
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
