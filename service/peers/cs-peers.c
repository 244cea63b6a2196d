/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <inttypes.h>

#include "cs-boot-time.h"
#include "cs-copies.h"
#include "cs-peers.h"
#include "cs-replica.h"

/* Of frames that cannot be used one in so much time is spoken of. */
#define COMPLAIN_US (60 * G_USEC_PER_SEC)
#define RESOURCES_PER_REPEAT 1000

struct _CsPeers
{
  GObject parent_instance;

  CsDriver *driver;
  guint32 node;
  guint64 tag;
  guint64 incarnation;
  guint64 sequence;
  GArray *news;      /* guint64, sequences of what nobody would ask for again, until it has come back */
  GHashTable *counted; /* node -> guint, the sequence of its last frame */
  gboolean has_missed; /* a frame of another node, and has not said so yet */
  gboolean has_skipped; /* the last repeat of this node's news */
  guint skips_left;
  guint level;
  CsPeersIsExclusive is_exclusive; /* (nullable) */
  gpointer exclusive_data;
  CsView *view;
  GHashTable *heard; /* node -> gint64, monotonic time of its last frame, to whomever */
  GHashTable *left;  /* set of nodes whose Corosync was stopped in order */
  CsCopies *copies;
  guint64 stranger;   /* incarnation of the copy that was told of last */
  gint64 complained_us;
  guint dropped;
};

G_DEFINE_FINAL_TYPE (CsPeers, cs_peers, G_TYPE_OBJECT)

enum
{
  VIEW,
  MESSAGE,
  STRANGER,
  UNHEARD,
  N_SIGNALS,
};

static guint signals[N_SIGNALS];

static void
complain (CsPeers      *self,
          guint         node,
          const GError *error)
{
  gint64 now_us = g_get_monotonic_time ();

  self->dropped++;
  if (self->complained_us != 0 && now_us - self->complained_us < COMPLAIN_US)
    return;
  g_warning (_("Ignored a message from node %u (%u so far): %s"), node, self->dropped, error->message);
  self->complained_us = now_us;
}

/*
 * A node that died was silent for the whole time that the network takes to notice it. One whose Corosync is stopped says so, and is gone from
 * the view at once: then its last heartbeat, or answer to one, is younger than half of that time. With a short detection time, the limit must
 * still exceed the interval between heartbeats. A recent frame alone proves nothing, because it may have been delivered or read late.
 */
static gboolean
has_said_so (CsPeers *self,
             guint32  node)
{
  const gint64 *heard_us = g_hash_table_lookup (self->heard, GUINT_TO_POINTER (node));
  gint64 detection_us = cs_driver_get_timing (self->driver)->detection_ms * G_TIME_SPAN_MILLISECOND;
  gint64 limit_us = MAX (detection_us / 2, MIN (detection_us * 4 / 5, CS_REPLICA_TIMING_DEFAULT.heartbeat_us * 3 / 2));

  return heard_us != NULL && g_get_monotonic_time () - *heard_us < limit_us;
}

static void
note_left (CsPeers *self,
           CsView  *view)
{
  for (guint i = 0; i < view->machines->len; i++)
    g_hash_table_remove (self->left, GUINT_TO_POINTER (g_array_index (view->machines, guint32, i)));
  for (guint i = 0; i < self->view->machines->len; i++)
    {
      guint32 node = g_array_index (self->view->machines, guint32, i);

      if (!cs_view_has_machine (view, node) && !view->follows_timeout && has_said_so (self, node))
        g_hash_table_add (self->left, GUINT_TO_POINTER (node));
    }
}

static void
note_heard (CsPeers *self,
            guint    node)
{
  gint64 now_us = g_get_monotonic_time ();

  g_hash_table_insert (self->heard, GUINT_TO_POINTER (node), g_memdup2 (&now_us, sizeof now_us));
}

static void
take_out (GArray  *nodes,
          guint32  node)
{
  for (guint i = nodes->len; i > 0; i--)
    if (g_array_index (nodes, guint32, i - 1) == node)
      g_array_remove_index (nodes, i - 1);
}

/* A copy is gone for everybody above, until the network says anew who is there. */
static void
leave_out (CsPeers *self,
           guint32  node)
{
  if (!cs_view_contains (self->view, node))
    return;
  take_out (self->view->nodes, node);
  take_out (self->view->machines, node);
  g_signal_emit (self, signals[VIEW], 0, self->view);
}

static void
learn_of_copy (CsPeers   *self,
               CsMessage *message)
{
  if (message->type != CS_MESSAGE_COPY || !cs_copies_learn (self->copies, message->to, g_variant_get_string (message->payload, NULL)))
    return;
  leave_out (self, message->to);
  g_signal_emit (self, signals[STRANGER], 0, message->to);
}

/* Whether the one who speaks is who it says. */
static gboolean
is_genuine (CsPeers   *self,
            CsMessage *message)
{
  gint64 now_us = cs_boot_time_get ();
  const char *boot_id;
  guint64 up_us = 0;
  gint64 clock_us = 0;

  if (message->type != CS_MESSAGE_MEMBER || !g_variant_is_of_type (message->payload, G_VARIANT_TYPE_VARDICT) ||
      !g_variant_lookup (message->payload, "boot-id", "&s", &boot_id))
    return cs_copies_hear (self->copies, message->from, message->incarnation, now_us);
  g_variant_lookup (message->payload, "up-us", "t", &up_us);
  g_variant_lookup (message->payload, "clock", "x", &clock_us);
  if (message->from == self->node
      || cs_copies_meet (self->copies, message->from, message->incarnation, boot_id, (gint64) MIN (up_us, G_MAXINT64), CLAMP (clock_us, 0, G_MAXINT64 / 4), now_us))
    return TRUE;
  cs_peers_send_new (self, CS_MESSAGE_COPY, message->from, g_variant_new_string (boot_id));
  leave_out (self, message->from);
  if (message->incarnation != self->stranger)
    {
      self->stranger = message->incarnation;
      g_signal_emit (self, signals[STRANGER], 0, message->from);
    }
  return FALSE;
}

/* This node's own messages come back in their order, a heartbeat or an answer to one at the latest. */
static void
came_back (CsPeers *self,
           guint64  sequence)
{
  gboolean is_lost = self->news->len > 0 && g_array_index (self->news, guint64, 0) < sequence;

  while (self->news->len > 0 && g_array_index (self->news, guint64, 0) <= sequence)
    g_array_remove_index (self->news, 0);
  if (is_lost)
    g_signal_emit (self, signals[UNHEARD], 0);
}

/* Another node may lack this node's news. A repeat that was skipped is made up for now, and the next one is not skipped. */
static void
end_skipping (CsPeers *self)
{
  gboolean has_skipped = self->has_skipped;

  self->skips_left = 0;
  self->has_skipped = FALSE;
  if (has_skipped)
    g_signal_emit (self, signals[UNHEARD], 0);
}

/* Every frame comes to every node, so a gap in a node's sequence is a loss. The lost frame may itself have reported one.
 * @message is NULL for a frame that is not read. */
static void
count_frame (CsPeers   *self,
             guint      node,
             CsMessage *message)
{
  guint expected = GPOINTER_TO_UINT (g_hash_table_lookup (self->counted, GUINT_TO_POINTER (node))) + 1;
  guint sequence = message != NULL ? (guint) message->sequence : expected;

  g_hash_table_insert (self->counted, GUINT_TO_POINTER (node), GUINT_TO_POINTER (sequence));
  if (message == NULL || node == self->node)
    return;
  self->has_missed |= sequence != expected;
  if (sequence != expected || (message->type == CS_MESSAGE_MEMBER && g_variant_is_of_type (message->payload, G_VARIANT_TYPE_VARDICT)
                               && g_variant_lookup (message->payload, "missed", "b", NULL)))
    end_skipping (self);
}

static void
message_cb (CsDriver *driver,
            guint     node,
            GBytes   *frame,
            CsPeers  *self)
{
  g_autoptr(GError) error = NULL;
  g_autoptr(CsMessage) message = NULL;

  note_heard (self, node);
  if (cs_message_frame_passes_by (frame, self->node))
    {
      count_frame (self, node, NULL);
      return;
    }
  message = cs_message_from_frame (frame, self->tag, node, &error);
  if (message != NULL && self->is_exclusive != NULL && self->is_exclusive (self->exclusive_data) && !cs_message_check_sender (message, &error))
    g_clear_pointer (&message, cs_message_unref);
  if (message == NULL)
    complain (self, node, error);
  if (message == NULL || !is_genuine (self, message))
    return;
  count_frame (self, node, message);
  if (message->from == self->node && message->incarnation == self->incarnation)
    came_back (self, message->sequence);
  if (message->to == 0 || message->to == self->node)
    g_signal_emit (self, signals[MESSAGE], 0, message);
  else
    learn_of_copy (self, message);
}

static void
view_cb (CsDriver *driver,
         CsView   *view,
         CsPeers  *self)
{
  note_left (self, view);
  cs_copies_view (self->copies, view, cs_driver_get_timing (driver)->detection_ms * G_TIME_SPAN_MILLISECOND);
  g_clear_pointer (&self->view, cs_view_free);
  self->view = cs_view_copy (view);
  g_signal_emit (self, signals[VIEW], 0, self->view);
}

static void
cs_peers_finalize (GObject *object)
{
  CsPeers *self = CS_PEERS (object);

  g_clear_pointer (&self->view, cs_view_free);
  g_array_unref (self->news);
  g_hash_table_unref (self->counted);
  cs_copies_free (self->copies);
  g_hash_table_unref (self->heard);
  g_hash_table_unref (self->left);
  g_clear_object (&self->driver);
  G_OBJECT_CLASS (cs_peers_parent_class)->finalize (object);
}

static void
cs_peers_class_init (CsPeersClass *class)
{
  G_OBJECT_CLASS (class)->finalize = cs_peers_finalize;
  signals[VIEW] = g_signal_new ("view", CS_TYPE_PEERS, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 1, G_TYPE_POINTER);
  signals[MESSAGE] = g_signal_new ("message", CS_TYPE_PEERS, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 1, G_TYPE_POINTER);
  signals[STRANGER] = g_signal_new ("stranger", CS_TYPE_PEERS, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 1, G_TYPE_UINT);
  signals[UNHEARD] = g_signal_new ("unheard", CS_TYPE_PEERS, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
}

static void
cs_peers_init (CsPeers *self)
{
  self->view = cs_view_new ();
  self->news = g_array_new (FALSE, FALSE, sizeof (guint64));
  self->counted = g_hash_table_new (NULL, NULL);
  self->heard = g_hash_table_new_full (NULL, NULL, NULL, g_free);
  self->left = g_hash_table_new (NULL, NULL);
}

/**
 * cs_peers_new:
 * @driver: the Cluster Network Driver, not open yet
 * @run_dir: the service's folder that is emptied at boot
 * @node: number of this node
 * @tag: of the cluster, see cs_identity_get_tag()
 * @incarnation: of this service: rises with every start on this node
 * @level: highest level of the protocol that it understands; every message says it
 *
 * Returns: (transfer full): nobody's peer yet
 */
CsPeers *
cs_peers_new (CsDriver   *driver,
              const char *run_dir,
              guint32     node,
              guint64     tag,
              guint64     incarnation,
              guint       level)
{
  CsPeers *self = g_object_new (CS_TYPE_PEERS, NULL);
  g_autofree char *heard = g_strdup_printf ("%s/heard-%016" PRIx64, run_dir, tag); /* in another cluster the same numbers are other machines */

  self->copies = cs_copies_new (heard);
  self->driver = g_object_ref (driver);
  self->node = node;
  self->tag = tag;
  self->incarnation = incarnation;
  self->level = level;
  return self;
}

/**
 * cs_peers_open:
 * @self: peers
 * @error: why not
 *
 * Begins to listen. Views and messages come later.
 *
 * Returns: whether the driver could be opened
 */
gboolean
cs_peers_open (CsPeers  *self,
               GError  **error)
{
  g_signal_connect_object (self->driver, "view", G_CALLBACK (view_cb), self, 0);
  g_signal_connect_object (self->driver, "message", G_CALLBACK (message_cb), self, 0);
  return cs_driver_open (self->driver, error);
}

/**
 * cs_peers_close:
 * @self: peers
 *
 * Leaves the other nodes.
 */
void
cs_peers_close (CsPeers *self)
{
  g_signal_handlers_disconnect_by_data (self->driver, self);
  cs_driver_close (self->driver);
}

/**
 * cs_peers_send:
 * @self: peers
 * @messages: (array length=count): what to say; who says it is filled in
 * @count: how many
 *
 * Sends to all members, this node too. Never waits.
 */
void
cs_peers_send (CsPeers    *self,
               CsMessage **messages,
               guint       count)
{
  GQueue frames = G_QUEUE_INIT;

  for (guint i = 0; i < count; i++)
    {
      self->incarnation = MAX (self->incarnation, messages[i]->incarnation); /* a replica that has begun anew has a higher one */
      messages[i]->level = self->level;
      messages[i]->is_exclusive = self->is_exclusive != NULL && self->is_exclusive (self->exclusive_data);
      messages[i]->from = self->node;
      messages[i]->incarnation = self->incarnation;
      messages[i]->sequence = ++self->sequence;
      if (messages[i]->type == CS_MESSAGE_MEMBER || messages[i]->type == CS_MESSAGE_STATUS)
        g_array_append_val (self->news, self->sequence);
      g_queue_push_tail (&frames, cs_message_to_frame (messages[i], self->tag));
    }
  cs_driver_send_all (self->driver, &frames);
}

/**
 * cs_peers_send_new:
 * @self: peers
 * @type: what it is
 * @to: for whom, 0: all
 * @payload: (transfer floating): what to say
 *
 * Sends a message that is not the replica's.
 */
void
cs_peers_send_new (CsPeers       *self,
                   CsMessageType  type,
                   guint32        to,
                   GVariant      *payload)
{
  g_autoptr(CsMessage) message = cs_message_new (type, self->node, to, payload);

  cs_peers_send (self, &message, 1);
}

/**
 * cs_peers_get_view:
 * @self: peers
 *
 * Returns: (transfer none): who is a member now
 */
const CsView *
cs_peers_get_view (CsPeers *self)
{
  return self->view;
}

/**
 * cs_peers_has:
 * @self: peers
 * @node: number of a node
 *
 * Returns: whether it is a member now
 */
gboolean
cs_peers_has (CsPeers *self,
              guint32  node)
{
  return cs_view_contains (self->view, node);
}

/**
 * cs_peers_add_left:
 * @self: peers
 * @membership: gets the nodes whose Corosync was stopped in order, and is not back
 */
void
cs_peers_add_left (CsPeers      *self,
                   CsMembership *membership)
{
  GHashTableIter iter;
  gpointer node;

  g_hash_table_iter_init (&iter, self->left);
  while (g_hash_table_iter_next (&iter, &node, NULL))
    g_ptr_array_add (membership->left_ring, g_strdup_printf ("%" PRIu32, GPOINTER_TO_UINT (node)));
}

/**
 * cs_peers_get_driver:
 * @self: peers
 *
 * Returns: (transfer none): the driver below
 */
CsDriver *
cs_peers_get_driver (CsPeers *self)
{
  return self->driver;
}

/* While @is_exclusive returns TRUE, this node and those of releases before 0.6 do not hear each other. */
void
cs_peers_set_exclusive (CsPeers            *self,
                        CsPeersIsExclusive  is_exclusive,
                        gpointer            user_data)
{
  self->is_exclusive = is_exclusive;
  self->exclusive_data = user_data;
}

/* See cs_copies_note_fenced(). */
void
cs_peers_note_fenced (CsPeers *self,
                      guint32  node,
                      guint64  incarnation)
{
  cs_copies_note_fenced (self->copies, node, incarnation);
}

/* It is time to repeat this node's news. Returns whether to skip its complete status. A large cluster skips so many
 * that they cost no more than in a small one, unless a message is lost. */
gboolean
cs_peers_skip_repeat (CsPeers *self,
                      CsModel *model)
{
  g_autoptr(GPtrArray) resources = cs_model_list (model, CS_OBJECT_RESOURCE);
  guint n_skips = resources->len > 0 ? (resources->len - 1) / RESOURCES_PER_REPEAT : 0;

  self->has_skipped = self->skips_left > 0;
  self->skips_left = self->has_skipped ? self->skips_left - 1 : n_skips;
  return self->has_skipped;
}

/* Whether this node has missed a message since the last call. Its introduction must then have the key "missed". */
gboolean
cs_peers_take_missed (CsPeers *self)
{
  gboolean has_missed = self->has_missed;

  self->has_missed = FALSE;
  return has_missed;
}
