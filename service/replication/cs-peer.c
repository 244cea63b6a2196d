/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-peer.h"

/**
 * cs_peer_new:
 * @node: a node
 *
 * Returns: (transfer full): a peer nothing is known of
 */
CsPeer *
cs_peer_new (guint32 node)
{
  CsPeer *self = g_new0 (CsPeer, 1);

  self->node = node;
  return self;
}

/**
 * cs_peer_free:
 * @self: (transfer full): a peer
 */
void
cs_peer_free (CsPeer *self)
{
  g_free (self->database);
  g_free (self->lineage);
  g_free (self);
}

/**
 * cs_peer_forget:
 * @self: a peer
 *
 * Its process is another one, or gone: what it said does not count any more. When it was heard last does.
 */
void
cs_peer_forget (CsPeer *self)
{
  self->has_state = FALSE;
  self->vote_epoch = self->match_epoch = self->match = self->next = self->heartbeat = self->suspect_epoch = 0;
  self->snapshot = CS_PEER_SNAPSHOT_NONE;
  self->check_index = self->request_sequence = 0;
  self->fork = (CsPeerFork) { 0 };
}

/**
 * cs_peer_set_database:
 * @self: a peer
 * @database: its database
 *
 * Takes note of its database. With another one it has forgotten what it acknowledged.
 */
void
cs_peer_set_database (CsPeer     *self,
                      const char *database)
{
  if (g_strcmp0 (self->database, database) == 0)
    return;
  if (self->database != NULL)
    self->vote_epoch = self->match_epoch = self->match = 0;
  g_free (self->database);
  self->database = g_strdup (database);
}
