/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-bundle.h"
#include "cs-driver.h"

typedef struct
{
  gboolean is_open;
  CsDriverFacts *facts; /* (owned) */
  char *problem;        /* (owned) (nullable) */
  gboolean was_wedged;
} CsDriverPrivate;

G_DEFINE_ABSTRACT_TYPE_WITH_PRIVATE (CsDriver, cs_driver, G_TYPE_OBJECT)

enum
{
  SIGNAL_VIEW,
  SIGNAL_MESSAGE,
  SIGNAL_LINKS,
  SIGNAL_PROBLEM,
  SIGNAL_WEDGED,
  N_SIGNALS
};

static guint signals[N_SIGNALS];

static void
cs_driver_dispose (GObject *object)
{
  cs_driver_close (CS_DRIVER (object));
  G_OBJECT_CLASS (cs_driver_parent_class)->dispose (object);
}

static void
cs_driver_finalize (GObject *object)
{
  CsDriverPrivate *priv = cs_driver_get_instance_private (CS_DRIVER (object));

  cs_driver_facts_unref (priv->facts);
  g_free (priv->problem);
  G_OBJECT_CLASS (cs_driver_parent_class)->finalize (object);
}

static void
cs_driver_class_init (CsDriverClass *class)
{
  GObjectClass *object_class = G_OBJECT_CLASS (class);

  object_class->dispose = cs_driver_dispose;
  object_class->finalize = cs_driver_finalize;
  signals[SIGNAL_VIEW] = g_signal_new ("view", CS_TYPE_DRIVER, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 1, G_TYPE_POINTER);
  signals[SIGNAL_MESSAGE] = g_signal_new ("message", CS_TYPE_DRIVER, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 2, G_TYPE_UINT, G_TYPE_BYTES);
  signals[SIGNAL_LINKS] = g_signal_new ("links", CS_TYPE_DRIVER, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
  signals[SIGNAL_PROBLEM] = g_signal_new ("problem", CS_TYPE_DRIVER, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 1, G_TYPE_STRING);
  signals[SIGNAL_WEDGED] = g_signal_new ("wedged", CS_TYPE_DRIVER, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
}

static void
cs_driver_init (CsDriver *self)
{
  CsDriverPrivate *priv = cs_driver_get_instance_private (self);

  priv->facts = cs_driver_facts_new ();
}

/**
 * cs_driver_open:
 * @self: a driver that is not open
 * @error: this machine cannot give what it needs; that the network is not there yet is no error
 *
 * Begins. The first view comes from the main loop, never from within.
 *
 * Returns: whether it did
 */
gboolean
cs_driver_open (CsDriver  *self,
                GError   **error)
{
  CsDriverPrivate *priv = cs_driver_get_instance_private (self);

  g_return_val_if_fail (!priv->is_open, FALSE);
  priv->is_open = CS_DRIVER_GET_CLASS (self)->open (self, error);
  return priv->is_open;
}

/**
 * cs_driver_send:
 * @self: a driver that is open
 * @frame: at most %CS_DRIVER_FRAME_MAX bytes
 *
 * Sends to all nodes of the view, this one too. Never waits; what cannot be sent now is queued. It is lost without a word
 * when there is no network, and when more is queued than memory is meant for: acknowledge, and send again.
 */
void
cs_driver_send (CsDriver *self,
                GBytes   *frame)
{
  CsDriverPrivate *priv = cs_driver_get_instance_private (self);

  g_return_if_fail (g_bytes_get_size (frame) <= CS_DRIVER_FRAME_MAX);
  if (priv->is_open)
    CS_DRIVER_GET_CLASS (self)->send (self, frame);
}

/**
 * cs_driver_send_all:
 * @self: a driver that is open
 * @frames: (element-type GBytes): is emptied
 *
 * As cs_driver_send() for each in its order, but small ones share a message of the network.
 */
void
cs_driver_send_all (CsDriver *self,
                    GQueue   *frames)
{
  while (!g_queue_is_empty (frames))
    {
      g_autoptr(GBytes) bundle = cs_bundle_pack (frames);

      cs_driver_send (self, bundle);
    }
}

/**
 * cs_driver_vote:
 * @self: a driver, open or not
 * @vote: how the witness votes from now on
 *
 * Tells a network that counts votes.
 */
void
cs_driver_vote (CsDriver     *self,
                CsDriverVote  vote)
{
  CsDriverPrivate *priv = cs_driver_get_instance_private (self);

  if (priv->is_open && CS_DRIVER_GET_CLASS (self)->vote != NULL)
    CS_DRIVER_GET_CLASS (self)->vote (self, vote);
}

/**
 * cs_driver_close:
 * @self: a driver, open or not
 *
 * Sends what is queued, as far as it goes in a second, and leaves; the others are told at once.
 */
void
cs_driver_close (CsDriver *self)
{
  CsDriverPrivate *priv = cs_driver_get_instance_private (self);

  if (!priv->is_open)
    return;
  priv->is_open = FALSE;
  CS_DRIVER_GET_CLASS (self)->close (self);
}

/**
 * cs_driver_get_node:
 * @self: a driver
 *
 * Returns: this node's id; 0: not known yet. It is known before the first view that has nodes
 */
guint32
cs_driver_get_node (CsDriver *self)
{
  return cs_driver_get_facts (self)->node;
}

/**
 * cs_driver_get_facts:
 * @self: a driver
 *
 * Returns: (transfer none): what is known now; the same until `links`
 */
CsDriverFacts *
cs_driver_get_facts (CsDriver *self)
{
  CsDriverPrivate *priv = cs_driver_get_instance_private (self);

  return priv->facts;
}

/**
 * cs_driver_get_timing:
 * @self: a driver
 *
 * Returns: (transfer none): how soon a dead node is noticed; until `links`
 */
const CsDriverTiming *
cs_driver_get_timing (CsDriver *self)
{
  return &cs_driver_get_facts (self)->timing;
}

/**
 * cs_driver_get_quorum:
 * @self: a driver
 *
 * Returns: (transfer none): the votes; until `links`
 */
const CsDriverQuorum *
cs_driver_get_quorum (CsDriver *self)
{
  return &cs_driver_get_facts (self)->quorum;
}

/**
 * cs_driver_get_links:
 * @self: a driver
 *
 * Returns: (transfer none) (element-type CsDriverLink): the links; until `links`
 */
GPtrArray *
cs_driver_get_links (CsDriver *self)
{
  return cs_driver_get_facts (self)->links;
}

/**
 * cs_driver_get_problem:
 * @self: a driver
 *
 * Returns: (transfer none) (nullable): what `problem` said last
 */
const char *
cs_driver_get_problem (CsDriver *self)
{
  CsDriverPrivate *priv = cs_driver_get_instance_private (self);

  return priv->problem;
}

/**
 * cs_driver_was_wedged:
 * @self: a driver
 *
 * Returns: whether the network is wedged, or was so recently that a missing node may only be restarting its part of it
 */
gboolean
cs_driver_was_wedged (CsDriver *self)
{
  CsDriverPrivate *priv = cs_driver_get_instance_private (self);

  return priv->was_wedged;
}

/**
 * cs_driver_tell_view:
 * @self: a driver
 * @view: a view
 *
 * For drivers: emits `view`.
 */
void
cs_driver_tell_view (CsDriver     *self,
                     const CsView *view)
{
  g_signal_emit (self, signals[SIGNAL_VIEW], 0, view);
}

/**
 * cs_driver_tell_message:
 * @self: a driver
 * @node: who sent it
 * @frame: a frame
 *
 * For drivers: emits `message`.
 */
void
cs_driver_tell_message (CsDriver *self,
                        guint32   node,
                        GBytes   *frame)
{
  g_autoptr(CsDriver) held = g_object_ref (self); /* who listens may close it and let it go */
  CsDriverPrivate *priv = cs_driver_get_instance_private (held);
  GQueue frames = G_QUEUE_INIT;

  if (!cs_bundle_unpack (frame, &frames))
    g_queue_push_tail (&frames, g_bytes_ref (frame)); /* for the listener to complain of */
  for (GList *link = frames.head; link != NULL && priv->is_open; link = link->next)
    g_signal_emit (self, signals[SIGNAL_MESSAGE], 0, node, link->data);
  g_queue_clear_full (&frames, (GDestroyNotify) g_bytes_unref);
}

/**
 * cs_driver_tell_facts:
 * @self: a driver
 * @facts: (transfer none): facts; nobody changes them any more
 *
 * For drivers: keeps them, and emits `links` when they say something new.
 */
void
cs_driver_tell_facts (CsDriver      *self,
                      CsDriverFacts *facts)
{
  CsDriverPrivate *priv = cs_driver_get_instance_private (self);
  gboolean is_new = !cs_driver_facts_equal (priv->facts, facts);

  cs_driver_facts_ref (facts);
  cs_driver_facts_unref (priv->facts);
  priv->facts = facts;
  if (is_new)
    g_signal_emit (self, signals[SIGNAL_LINKS], 0);
}

/**
 * cs_driver_tell_problem:
 * @self: a driver
 * @text: (nullable): lines; %NULL: none
 *
 * For drivers: keeps it, and emits `problem` when it is new.
 */
void
cs_driver_tell_problem (CsDriver   *self,
                        const char *text)
{
  CsDriverPrivate *priv = cs_driver_get_instance_private (self);

  if (g_strcmp0 (priv->problem, text) == 0)
    return;
  g_free (priv->problem);
  priv->problem = g_strdup (text);
  g_signal_emit (self, signals[SIGNAL_PROBLEM], 0, text);
}

/**
 * cs_driver_tell_wedged:
 * @self: a driver
 * @was_wedged: see cs_driver_was_wedged()
 * @needs_restart: emit `wedged`
 *
 * For drivers.
 */
void
cs_driver_tell_wedged (CsDriver *self,
                       gboolean  was_wedged,
                       gboolean  needs_restart)
{
  CsDriverPrivate *priv = cs_driver_get_instance_private (self);

  priv->was_wedged = was_wedged;
  if (needs_restart)
    g_signal_emit (self, signals[SIGNAL_WEDGED], 0);
}
