/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <corosync/cfg.h>
#include <corosync/cmap.h>
#include <corosync/votequorum.h>
#include <string.h>

#include "cs-corosync-configuration.h"
#include "cs-corosync-facts.h"

/* cmap_keys(7); not there before the first. */
#define LAST_PAUSE "stats.schedmiss.0."

struct _CsCorosyncFacts
{
  cmap_handle_t configuration; /* 0: not open, as with all handles */
  cmap_handle_t statistics;
  votequorum_handle_t votes;
  corosync_cfg_handle_t links;
  int fd;
  gboolean is_changed;         /* the configuration is to be read again */
  CsDriverFacts *facts;        /* (owned): read last */
  guint64 paused_at;           /* of the last pause that is known, as Corosync has it */
};

static void
changed_cb (cmap_handle_t             handle,
            cmap_track_handle_t       track,
            int32_t                   event,
            const char               *key,
            struct cmap_notify_value  new_value,
            struct cmap_notify_value  old_value,
            void                     *user_data)
{
  CsCorosyncFacts *self = user_data;

  self->is_changed = TRUE;
}

static cs_error_t
follow (CsCorosyncFacts *self)
{
  static const char *const prefixes[] = { "totem.", "nodelist.", "runtime.config.totem.", "quorum.device." };
  cmap_track_handle_t track;
  cs_error_t code = CS_OK;

  for (guint i = 0; i < G_N_ELEMENTS (prefixes) && code == CS_OK; i++)
    code = cmap_track_add (self->configuration, prefixes[i], CMAP_TRACK_ADD | CMAP_TRACK_DELETE | CMAP_TRACK_MODIFY | CMAP_TRACK_PREFIX, changed_cb, self,
                           &track);
  return code;
}

static cs_error_t
open_all (CsCorosyncFacts *self)
{
  votequorum_callbacks_t no_callbacks = { NULL };
  corosync_cfg_callbacks_t no_shutdown = { NULL };
  cs_error_t code;

  code = cmap_initialize (&self->configuration);
  if (code == CS_OK)
    code = cmap_fd_get (self->configuration, &self->fd);
  if (code == CS_OK)
    code = follow (self);
  if (code == CS_OK)
    code = cmap_initialize_map (&self->statistics, CMAP_MAP_STATS);
  if (code == CS_OK)
    cmap_get_uint64 (self->statistics, LAST_PAUSE "timestamp", &self->paused_at);
  if (code == CS_OK)
    code = corosync_cfg_initialize (&self->links, &no_shutdown);
  /* Without a quorum provider there are no votes, which is told as a problem elsewhere. */
  if (code == CS_OK && votequorum_initialize (&self->votes, &no_callbacks) != CS_OK)
    self->votes = 0;
  return code;
}

/**
 * cs_corosync_facts_new:
 * @error: (out): a code of Corosync's
 *
 * Returns: (transfer full) (nullable): a reader; it has read nothing
 */
CsCorosyncFacts *
cs_corosync_facts_new (cs_error_t *error)
{
  g_autoptr(CsCorosyncFacts) self = g_new0 (CsCorosyncFacts, 1);

  self->facts = cs_driver_facts_new ();
  self->is_changed = TRUE;
  *error = open_all (self);
  return *error == CS_OK ? g_steal_pointer (&self) : NULL;
}

/**
 * cs_corosync_facts_free:
 * @self: (transfer full) (nullable): a reader
 */
void
cs_corosync_facts_free (CsCorosyncFacts *self)
{
  if (self == NULL)
    return;
  if (self->links != 0)
    corosync_cfg_finalize (self->links);
  if (self->votes != 0)
    votequorum_finalize (self->votes);
  if (self->statistics != 0)
    cmap_finalize (self->statistics);
  if (self->configuration != 0)
    cmap_finalize (self->configuration);
  cs_driver_facts_unref (self->facts);
  g_free (self);
}

/**
 * cs_corosync_facts_get_fd:
 * @self: a reader
 *
 * Returns: readable when the configuration changed
 */
int
cs_corosync_facts_get_fd (CsCorosyncFacts *self)
{
  return self->fd;
}

/**
 * cs_corosync_facts_dispatch:
 * @self: a reader
 *
 * Returns: a code of Corosync's
 */
cs_error_t
cs_corosync_facts_dispatch (CsCorosyncFacts *self)
{
  return cmap_dispatch (self->configuration, CS_DISPATCH_ALL);
}

static void
read_configuration (CsCorosyncFacts *self,
                    CsDriverFacts   *facts)
{
  if (self->is_changed)
    {
      self->is_changed = FALSE;
      cs_corosync_configuration_read (self->configuration, facts);
      return;
    }
  g_free (facts->cluster);
  facts->cluster = g_strdup (self->facts->cluster);
  facts->is_encrypted = self->facts->is_encrypted;
  facts->has_device = self->facts->has_device;
  facts->has_witness = self->facts->has_witness;
  memcpy (facts->priorities, self->facts->priorities, sizeof facts->priorities);
  facts->timing = self->facts->timing;
  g_ptr_array_unref (facts->peers);
  facts->peers = g_ptr_array_ref (self->facts->peers);
}

static cs_error_t
read_votes (CsCorosyncFacts *self,
            CsDriverFacts   *facts)
{
  CsDriverQuorum *quorum = &facts->quorum;
  struct votequorum_info info = { 0 };
  cs_error_t code;

  if (self->votes == 0)
    return CS_OK;
  code = votequorum_getinfo (self->votes, facts->node, &info);
  if (code != CS_OK)
    {
      const char *device = self->facts->quorum.device;

      g_free (quorum->device);
      *quorum = self->facts->quorum;
      quorum->device = g_strdup (device);
      return code;
    }
  quorum->votes = info.total_votes;
  quorum->expected = info.highest_expected;
  quorum->needed = info.quorum;
  quorum->is_two_node = (info.flags & VOTEQUORUM_INFO_TWONODE) != 0;
  quorum->is_wait_for_all = (info.flags & VOTEQUORUM_INFO_WAIT_FOR_ALL) != 0;
  quorum->has_last_man_standing = (info.flags & VOTEQUORUM_INFO_LAST_MAN_STANDING) != 0;
  quorum->has_tie_breaker = (info.flags & VOTEQUORUM_INFO_AUTO_TIE_BREAKER) != 0;
  quorum->is_device_alive = (info.flags & VOTEQUORUM_INFO_QDEVICE_ALIVE) != 0;
  quorum->has_device_vote = (info.flags & VOTEQUORUM_INFO_QDEVICE_CAST_VOTE) != 0;
  if ((info.flags & VOTEQUORUM_INFO_QDEVICE_REGISTERED) == 0)
    return CS_OK;
  quorum->device_votes = info.qdevice_votes;
  g_free (quorum->device);
  quorum->device = g_utf8_make_valid (info.qdevice_name, strnlen (info.qdevice_name, sizeof (info.qdevice_name)));
  return CS_OK;
}

static guint
get_statistic (CsCorosyncFacts *self,
               guint32          node,
               guint            link,
               const char      *name)
{
  g_autofree char *key = g_strdup_printf ("stats.knet.node%u.link%u.%s", node, link, name);

  return cs_corosync_configuration_get_number (self->statistics, key);
}

static void
read_link (CsCorosyncFacts                           *self,
           CsDriverFacts                             *facts,
           guint32                                    node,
           guint                                      number,
           const struct corosync_knet_link_status_v1 *status,
           gboolean                                   with_latency)
{
  const CsDriverLink *before = cs_driver_facts_get_link (self->facts, node, number);
  CsDriverLink *link = cs_driver_facts_add_link (facts, node, number);

  g_free (link->address);
  g_free (link->local_address);
  link->address = g_utf8_make_valid (status->dst_ipaddr, strnlen (status->dst_ipaddr, CFG_MAX_HOST_LEN));
  link->local_address = g_utf8_make_valid (status->src_ipaddr, strnlen (status->src_ipaddr, CFG_MAX_HOST_LEN));
  link->is_enabled = status->enabled;
  link->is_connected = status->connected;
  link->mtu = status->mtu;
  if (!with_latency && before != NULL && before->is_connected == link->is_connected)
    {
      link->latency_us = before->latency_us;
      link->latency_max_us = before->latency_max_us;
      link->down_count = before->down_count;
      return;
    }
  link->latency_us = get_statistic (self, node, number, "latency_ave");
  link->latency_max_us = get_statistic (self, node, number, "latency_max");
  link->down_count = get_statistic (self, node, number, "down_count");
}

static gboolean
is_gone (cs_error_t code)
{
  return code == CS_ERR_LIBRARY || code == CS_ERR_BAD_HANDLE;
}

static cs_error_t
read_links (CsCorosyncFacts *self,
            CsDriverFacts   *facts,
            gboolean         with_latency)
{
  for (guint i = 0; i < facts->peers->len; i++)
    {
      const CsDriverPeer *peer = facts->peers->pdata[i];
      struct corosync_cfg_node_status_v1 status = { 0 };
      cs_error_t code;

      if (peer->node == facts->node)
        continue;
      code = corosync_cfg_node_status_get (self->links, peer->node, CFG_NODE_STATUS_V1, &status);
      if (is_gone (code))
        return code;
      if (code != CS_OK)
        continue;
      for (guint number = 0; number < CFG_MAX_LINKS; number++)
        if (status.link_status[number].enabled)
          read_link (self, facts, peer->node, number, &status.link_status[number], with_latency);
    }
  return CS_OK;
}

/**
 * cs_corosync_facts_read:
 * @self: a reader
 * @with_latency: whether what changes all the time is read, too
 *
 * What Corosync does not answer now stays as it was.
 *
 * Returns: %CS_OK; %CS_ERR_LIBRARY, %CS_ERR_BAD_HANDLE: it is gone; else try again
 */
cs_error_t
cs_corosync_facts_read (CsCorosyncFacts *self,
                        gboolean         with_latency)
{
  g_autoptr(CsDriverFacts) facts = cs_driver_facts_new ();
  cs_error_t code;

  code = corosync_cfg_local_get (self->links, &facts->node);
  if (code != CS_OK)
    return code;
  read_configuration (self, facts);
  code = read_votes (self, facts);
  if (!is_gone (code))
    code = read_links (self, facts, with_latency);
  if (is_gone (code))
    return code;
  cs_driver_facts_unref (self->facts);
  self->facts = g_steal_pointer (&facts);
  return CS_OK;
}

/**
 * cs_corosync_facts_get:
 * @self: a reader
 *
 * Returns: (transfer none): what was read last
 */
CsDriverFacts *
cs_corosync_facts_get (CsCorosyncFacts *self)
{
  return self->facts;
}

/**
 * cs_corosync_facts_read_problem:
 * @self: facts
 * @problem: gets what Corosync has noticed itself; a pause once
 *
 * Waits for Corosync.
 */
void
cs_corosync_facts_read_problem (CsCorosyncFacts   *self,
                                CsCorosyncProblem *problem)
{
  guint64 before = self->paused_at;
  float pause_ms = 0;

  if (cmap_get_uint64 (self->statistics, LAST_PAUSE "timestamp", &self->paused_at) == CS_OK && self->paused_at != before)
    cmap_get_float (self->statistics, LAST_PAUSE "delay", &pause_ms);
  problem->pause_ms = (guint) CLAMP ((double) pause_ms, 0, G_MAXINT);
  problem->is_blocked = cs_corosync_configuration_get_number (self->statistics, "stats.srp.firewall_enabled_or_nic_failure") != 0;
}
