/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <corosync/cpg.h>
#include <string.h>
#include <unistd.h>

#include "cs-boot-time.h"
#include "cs-corosync-group.h"
#include "cs-corosync-inbox.h"
#include "cs-corosync-outbox.h"
#include "cs-corosync-votes.h"

/* So many messages are read before the thread looks at something else. */
#define READ_AT_ONCE 256
#define JOIN_RETRY_US (50 * G_TIME_SPAN_MILLISECOND)

struct _CsCorosyncGroup
{
  cpg_handle_t cpg;         /* 0: not open */
  int cpg_fd;
  struct cpg_name name;
  guint32 node;
  gboolean has_joined;
  gint64 join_at;
  gint64 regroup_us;
  gint64 token_us;
  gint64 awake_at;          /* when the thread last checked for a pause; 0: not yet */

  CsCorosyncPort *port;     /* (owned) */
  CsCorosyncInbox *inbox;   /* (owned) */
  CsViewBuilder *builder;   /* (owned) (nullable) */
  CsCorosyncVotes *votes;   /* (owned) (nullable) */
  CsCorosyncOutbox *outbox; /* (owned) (nullable) */
  gboolean was_told;
  gboolean is_over;         /* what comes now is not passed on */
};

static gboolean
is_gone (cs_error_t code)
{
  return code != CS_OK && code != CS_ERR_TRY_AGAIN && code != CS_ERR_BUSY && code != CS_ERR_INTERRUPT;
}

/* The other nodes drop a node that is silent for longer than a token. The process can be suspended anywhere, also in the
 * middle of a step, so this is checked before every message too. */
static void
notice_pause (CsCorosyncGroup *self,
              gint64           now)
{
  if (self->awake_at != 0 && self->token_us != 0 && now - self->awake_at > self->token_us)
    cs_view_builder_pause (self->builder, now);
  self->awake_at = now;
}

/* Tells the view if it is time; always before anything that comes after it. */
static void
settle (CsCorosyncGroup *self,
        gint64           now)
{
  CsView *view = cs_view_builder_take (self->builder, now);

  if (view == NULL)
    return;
  self->was_told |= view->nodes->len > 1;
  cs_corosync_inbox_tell (self->inbox, view);
}

static void
deliver_cb (cpg_handle_t           handle,
            const struct cpg_name *name,
            uint32_t               node,
            uint32_t               process,
            void                  *data,
            size_t                 length)
{
  gint64 now = cs_boot_time_get ();
  CsCorosyncGroup *self;

  cpg_context_get (handle, (void **) &self);
  if (self->is_over)
    return;
  notice_pause (self, now);
  cs_view_builder_note_delivery (self->builder, now);
  settle (self, now);
  if (node == self->node && process == (uint32_t) getpid ())
    cs_corosync_outbox_came_back (self->outbox, data, length);
  if (cs_process_group_accepts (cs_view_builder_get_group (self->builder), node, process))
    cs_corosync_inbox_add (self->inbox, node, data, length, cs_view_builder_is_settling (self->builder));
}

static CsGroupProcess *
read_processes (const struct cpg_address *list,
                size_t                    length)
{
  CsGroupProcess *processes = g_new0 (CsGroupProcess, length + 1);

  for (size_t i = 0; i < length; i++)
    {
      processes[i].node = list[i].nodeid;
      processes[i].process = list[i].pid;
      processes[i].is_node_change = list[i].reason == CPG_REASON_NODEDOWN || list[i].reason == CPG_REASON_NODEUP;
    }
  return processes;
}

static void
group_cb (cpg_handle_t              handle,
          const struct cpg_name    *name,
          const struct cpg_address *members,
          size_t                    n_members,
          const struct cpg_address *left,
          size_t                    n_left,
          const struct cpg_address *joined,
          size_t                    n_joined)
{
  g_autofree CsGroupProcess *all = read_processes (members, n_members);
  g_autofree CsGroupProcess *gone = read_processes (left, n_left);
  g_autofree CsGroupProcess *came = read_processes (joined, n_joined);
  CsCorosyncGroup *self;

  cpg_context_get (handle, (void **) &self);
  for (size_t i = 0; i < n_left; i++)
    cs_corosync_inbox_forget (self->inbox, left[i].nodeid);
  cs_view_builder_set_group (self->builder, cs_boot_time_get (), all, n_members, gone, n_left, came, n_joined);
}

static void
ring_cb (cpg_handle_t        handle,
         struct cpg_ring_id  ring,
         uint32_t            n_nodes,
         const uint32_t     *nodes)
{
  CsCorosyncGroup *self;

  cpg_context_get (handle, (void **) &self);
  cs_view_builder_set_ring (self->builder, cs_boot_time_get (), ring.nodeid, ring.seq, nodes, n_nodes);
}

static cs_error_t
open_group (CsCorosyncGroup *self)
{
  cpg_model_v1_data_t model = {
    .model = CPG_MODEL_V1,
    .cpg_deliver_fn = deliver_cb,
    .cpg_confchg_fn = group_cb,
    .cpg_totem_confchg_fn = ring_cb,
    .flags = CPG_MODEL_V1_DELIVER_INITIAL_TOTEM_CONF,
  };
  cs_error_t code = cpg_model_initialize (&self->cpg, CPG_MODEL_V1, (cpg_model_data_t *) &model, self);

  if (code == CS_OK)
    code = cpg_fd_get (self->cpg, &self->cpg_fd);
  if (code == CS_OK)
    code = cpg_local_get (self->cpg, &self->node);
  return code;
}

/**
 * cs_corosync_group_new:
 * @port: where views and messages go, and frames come from
 * @name: of the group
 * @was_away: this process was in a view before, and lost its Corosync since
 * @error: (out): a code of Corosync's
 *
 * Connects; it joins in the first step.
 *
 * Returns: (transfer full) (nullable): a group
 */
CsCorosyncGroup *
cs_corosync_group_new (CsCorosyncPort *port,
                       const char     *name,
                       gboolean        was_away,
                       cs_error_t     *error)
{
  g_autoptr(CsCorosyncGroup) self = g_new0 (CsCorosyncGroup, 1);

  self->port = cs_corosync_port_ref (port);
  self->inbox = cs_corosync_inbox_new (port);
  self->name.length = MIN (strlen (name), CPG_MAX_NAME_LENGTH);
  memcpy (self->name.value, name, self->name.length);
  *error = open_group (self);
  if (*error == CS_OK)
    {
      self->builder = cs_view_builder_new (self->node, was_away, 0);
      self->outbox = cs_corosync_outbox_new (port, self->cpg);
      self->votes = cs_corosync_votes_new (self->builder, error);
    }
  return *error == CS_OK ? g_steal_pointer (&self) : NULL;
}

/**
 * cs_corosync_group_free:
 * @self: (transfer full) (nullable): a group
 *
 * Leaves it, if Corosync is there; the others see that at once.
 */
void
cs_corosync_group_free (CsCorosyncGroup *self)
{
  if (self == NULL)
    return;
  if (self->cpg != 0)
    {
      /* Waits for seconds for a Corosync that is dead, if it was not this connection that noticed. */
      self->is_over = TRUE;
      cpg_dispatch (self->cpg, CS_DISPATCH_ONE_NONBLOCKING);
      cpg_finalize (self->cpg);
    }
  cs_corosync_votes_free (self->votes);
  cs_corosync_inbox_free (self->inbox);
  cs_view_builder_free (self->builder);
  cs_corosync_outbox_free (self->outbox);
  cs_corosync_port_unref (self->port);
  g_free (self);
}

static cs_error_t
join (CsCorosyncGroup *self,
      gint64           now)
{
  cs_error_t code;

  if (self->has_joined || now < self->join_at)
    return CS_OK;
  code = cpg_join (self->cpg, &self->name);
  if (code == CS_OK)
    self->has_joined = TRUE;
  else
    self->join_at = now + JOIN_RETRY_US;
  return code;
}

static cs_error_t
read_messages (CsCorosyncGroup *self)
{
  cs_error_t code = CS_OK;

  for (guint i = 0; i < READ_AT_ONCE && code == CS_OK; i++)
    code = cpg_dispatch (self->cpg, CS_DISPATCH_ONE_NONBLOCKING);
  return code;
}

/**
 * cs_corosync_group_step:
 * @self: a group
 * @now: microseconds of CLOCK_BOOTTIME
 * @with_votes: whether to ask who counts votes, too
 *
 * Reads, tells and sends what there is.
 *
 * Returns: %CS_OK; else it is to be freed, and a new one made
 */
cs_error_t
cs_corosync_group_step (CsCorosyncGroup *self,
                        gint64           now,
                        gboolean         with_votes)
{
  cs_error_t code;

  notice_pause (self, cs_boot_time_get ());
  code = with_votes ? cs_corosync_votes_dispatch (self->votes) : CS_OK;
  if (!is_gone (code))
    code = join (self, now);
  if (!is_gone (code))
    code = read_messages (self);
  if (!is_gone (code) && self->has_joined)
    code = cs_corosync_outbox_flush (self->outbox, now);
  if (is_gone (code))
    return code;
  settle (self, cs_boot_time_get ());
  cs_corosync_inbox_complain (self->inbox, now, cs_corosync_outbox_take_lost (self->outbox));
  return cs_corosync_outbox_is_stuck (self->outbox, now, self->regroup_us) ? CS_ERR_TIMEOUT : CS_OK;
}

/**
 * cs_corosync_group_get_fds:
 * @self: a group
 * @fds: (out caller-allocates): %CS_COROSYNC_GROUP_FDS descriptors to poll, that of the messages first; a step is due when one is ready
 */
void
cs_corosync_group_get_fds (CsCorosyncGroup *self,
                           struct pollfd   *fds)
{
  fds[0] = (struct pollfd) { .fd = self->cpg_fd, .events = POLLIN };
  fds[1] = (struct pollfd) { .fd = cs_corosync_votes_get_fd (self->votes), .events = POLLIN };
}

/**
 * cs_corosync_group_get_deadline:
 * @self: a group
 *
 * Returns: when the next step is due if no descriptor is readable before
 */
gint64
cs_corosync_group_get_deadline (CsCorosyncGroup *self)
{
  gint64 deadline = MIN (cs_view_builder_get_deadline (self->builder), cs_corosync_outbox_get_deadline (self->outbox));

  return self->has_joined ? deadline : MIN (deadline, self->join_at);
}

/**
 * cs_corosync_group_set_timing:
 * @self: a group
 * @timing: how long a regroup takes
 */
void
cs_corosync_group_set_timing (CsCorosyncGroup      *self,
                              const CsDriverTiming *timing)
{
  self->token_us = timing->token_ms * G_TIME_SPAN_MILLISECOND;
  self->regroup_us = (timing->detection_ms + timing->device_wait_ms) * G_TIME_SPAN_MILLISECOND;
  cs_view_builder_set_detection (self->builder, timing->detection_ms * G_TIME_SPAN_MILLISECOND);
}

/**
 * cs_corosync_group_was_told:
 * @self: a group
 *
 * Returns: whether it told of a view with other nodes
 */
gboolean
cs_corosync_group_was_told (CsCorosyncGroup *self)
{
  return self->was_told;
}

/**
 * cs_corosync_group_is_drained:
 * @self: a group
 *
 * Returns: whether all that was to be sent has been
 */
gboolean
cs_corosync_group_is_drained (CsCorosyncGroup *self)
{
  return cs_corosync_outbox_is_empty (self->outbox);
}

/**
 * cs_corosync_group_get_problem:
 * @self: a group
 * @problem: filled in where the group knows better
 */
void
cs_corosync_group_get_problem (CsCorosyncGroup   *self,
                               CsCorosyncProblem *problem)
{
  problem->has_no_votes = cs_corosync_votes_is_free (self->votes);
  problem->double_node = cs_process_group_get_double (cs_view_builder_get_group (self->builder));
}
