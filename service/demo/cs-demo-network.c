/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-corosync-conf.h"
#include "cs-demo-network.h"

/* So long a machine is silent before the others are told that it is gone. */
#define SILENCE_MS 1200

/* A machine. */
typedef struct
{
  guint32 node;
  CsDriver *driver;     /* (owned) (nullable): a service runs there */
  gboolean has_power;
  gboolean is_heard;    /* as the others were told last */
} Station;

/* What is on the wire: a message, or the news of who is there. */
typedef struct
{
  guint32 node;
  GBytes *frame;        /* (nullable) */
  CsView *view;         /* (nullable) */
} Packet;

struct _CsDemoNetwork
{
  GPtrArray *stations;
  GPtrArray *peers;     /* (element-type CsDriverPeer): as corosync.conf would say */
  guint detection_ms;   /* as the machines are told */
  GQueue wire;
  CsView *view;         /* as told last */
  guint64 sequence;
  guint deliver_id;
  GHashTable *waiting;  /* sources of machines that fell silent */
};

/* A machine falls silent. */
typedef struct
{
  CsDemoNetwork *network;
  Station *station;
} Silence;

static void
station_free (gpointer data)
{
  Station *station = data;

  g_clear_object (&station->driver);
  g_free (station);
}

static void
packet_free (Packet *packet)
{
  g_clear_pointer (&packet->frame, g_bytes_unref);
  g_clear_pointer (&packet->view, cs_view_free);
  g_free (packet);
}

static void
peer_free (gpointer data)
{
  CsDriverPeer *peer = data;

  g_free (peer->name);
  g_strfreev (peer->addresses);
  g_free (peer);
}

static Station *
find (CsDemoNetwork *self,
      guint32        node)
{
  for (guint i = 0; i < self->stations->len; i++)
    if (((Station *) self->stations->pdata[i])->node == node)
      return self->stations->pdata[i];
  return NULL;
}

static void
add_links (CsDriverFacts *facts,
           CsDriverPeer  *here,
           CsDriverPeer  *peer,
           gboolean       is_connected)
{
  for (guint i = 0; here != NULL && here->addresses[i] != NULL && peer->addresses[i] != NULL; i++)
    {
      CsDriverLink *link = cs_driver_facts_add_link (facts, peer->node, i);

      g_free (link->address);
      g_free (link->local_address);
      link->address = g_strdup (peer->addresses[i]);
      link->local_address = g_strdup (here->addresses[i]);
      link->is_enabled = TRUE;
      link->is_connected = is_connected;
      link->mtu = 1500;
      link->latency_us = 90 + 40 * i + 7 * (peer->node + here->node);
      link->latency_max_us = link->latency_us * 3;
    }
}

/* (transfer full): what Corosync would know on that machine */
static CsDriverFacts *
make_facts (CsDemoNetwork *self,
            guint32        node)
{
  CsDriverFacts *facts = cs_driver_facts_new ();
  CsDriverPeer *here = NULL;

  facts->node = node;
  facts->adapter = "eth";
  facts->is_encrypted = TRUE;
  facts->timing = (CsDriverTiming) { self->detection_ms / 2, self->detection_ms / 2, self->detection_ms };
  for (guint i = 0; i < self->peers->len; i++)
    {
      CsDriverPeer *known = self->peers->pdata[i], *peer = cs_driver_facts_add_peer (facts, known->node);

      g_free (peer->name);
      g_strfreev (peer->addresses);
      peer->name = g_strdup (known->name);
      peer->addresses = g_strdupv (known->addresses);
      peer->votes = known->votes;
      facts->quorum.expected += known->votes;
      facts->quorum.votes += cs_view_has_machine (self->view, known->node) ? known->votes : 0;
      if (known->node == node)
        here = known;
    }
  facts->quorum.needed = facts->quorum.expected / 2 + 1;
  for (guint i = 0; i < self->peers->len; i++)
    if (self->peers->pdata[i] != here)
      add_links (facts, here, self->peers->pdata[i], cs_view_has_machine (self->view, ((CsDriverPeer *) self->peers->pdata[i])->node));
  return facts;
}

static void
tell_facts (CsDemoNetwork *self)
{
  for (guint i = 0; i < self->stations->len; i++)
    {
      Station *station = self->stations->pdata[i];
      g_autoptr(CsDriver) driver = station->driver != NULL ? g_object_ref (station->driver) : NULL;
      g_autoptr(CsDriverFacts) facts = driver != NULL ? make_facts (self, station->node) : NULL;

      if (driver != NULL)
        cs_driver_tell_facts (driver, facts);
    }
}

/* Each of those who are there hears it; whoever goes meanwhile does not. */
static void
deliver (CsDemoNetwork *self,
         Packet        *packet)
{
  if (packet->view != NULL)
    {
      g_clear_pointer (&self->view, cs_view_free);
      self->view = cs_view_copy (packet->view);
      tell_facts (self);
    }
  else if (!cs_view_contains (self->view, packet->node))
    return;
  for (guint i = 0; i < self->stations->len; i++)
    {
      Station *station = self->stations->pdata[i];
      g_autoptr(CsDriver) driver = station->driver != NULL ? g_object_ref (station->driver) : NULL;

      if (driver == NULL || !cs_view_contains (self->view, station->node))
        continue;
      if (packet->view != NULL)
        cs_driver_tell_view (driver, packet->view);
      else
        cs_driver_tell_message (driver, packet->node, packet->frame);
    }
}

static gboolean
deliver_cb (gpointer user_data)
{
  CsDemoNetwork *self = user_data;

  /* What is sent meanwhile waits for the next turn. */
  for (guint left = self->wire.length; left > 0; left--)
    {
      Packet *packet = g_queue_pop_head (&self->wire);

      deliver (self, packet);
      packet_free (packet);
    }
  if (self->wire.length > 0)
    return G_SOURCE_CONTINUE;
  self->deliver_id = 0;
  return G_SOURCE_REMOVE;
}

static void
put (CsDemoNetwork *self,
     Packet        *packet)
{
  g_queue_push_tail (&self->wire, packet);
  if (self->deliver_id == 0)
    /* Before any timer: after a long turn of one machine the others hear what it said before they find that it was silent. */
    self->deliver_id = g_idle_add_full (G_PRIORITY_HIGH, deliver_cb, self, NULL);
}

static gboolean
has_majority (CsDemoNetwork *self,
              const CsView  *view)
{
  guint all = 0, there = 0;

  for (guint i = 0; i < self->peers->len; i++)
    {
      CsDriverPeer *peer = self->peers->pdata[i];

      all += peer->votes;
      there += cs_view_has_machine (view, peer->node) ? peer->votes : 0;
    }
  return there > all / 2;
}

/* Those who are there agree on who that is. */
static void
regroup (CsDemoNetwork *self)
{
  Packet *packet = g_new0 (Packet, 1);

  packet->view = cs_view_new ();
  packet->view->ring_sequence = ++self->sequence;
  for (guint i = 0; i < self->stations->len; i++)
    {
      Station *station = self->stations->pdata[i];

      if (!station->is_heard)
        continue;
      if (packet->view->ring_node == 0)
        packet->view->ring_node = station->node;
      if (station->driver != NULL)
        cs_view_add (packet->view, station->node);
      else
        cs_view_add_machine (packet->view, station->node);
    }
  packet->view->is_quorate = has_majority (self, packet->view);
  put (self, packet);
}

/**
 * cs_demo_network_new:
 * @patience_ms: how much longer than otherwise the machines are told to wait for one another: they take turns in one process
 *
 * Returns: (transfer full): a network with nobody on it
 */
CsDemoNetwork *
cs_demo_network_new (guint patience_ms)
{
  CsDemoNetwork *self = g_new0 (CsDemoNetwork, 1);

  self->detection_ms = SILENCE_MS + patience_ms;
  self->stations = g_ptr_array_new_with_free_func (station_free);
  self->peers = g_ptr_array_new_with_free_func (peer_free);
  self->view = cs_view_new ();
  self->waiting = g_hash_table_new (NULL, NULL);
  return self;
}

/**
 * cs_demo_network_free:
 * @self: (transfer full): a network that no driver uses any more
 */
void
cs_demo_network_free (CsDemoNetwork *self)
{
  GHashTableIter iter;
  gpointer source;

  g_hash_table_iter_init (&iter, self->waiting);
  while (g_hash_table_iter_next (&iter, &source, NULL))
    g_source_remove (GPOINTER_TO_UINT (source));
  g_hash_table_unref (self->waiting);
  g_clear_handle_id (&self->deliver_id, g_source_remove);
  g_queue_clear_full (&self->wire, (GDestroyNotify) packet_free);
  cs_view_free (self->view);
  g_ptr_array_unref (self->stations);
  g_ptr_array_unref (self->peers);
  g_free (self);
}

static void
add_peer (CsDemoNetwork     *self,
          guint32            node,
          const char        *name,
          guint              votes,
          const char *const *addresses)
{
  CsDriverPeer *peer = g_new0 (CsDriverPeer, 1);

  peer->node = node;
  peer->name = g_strdup (name);
  peer->votes = votes;
  peer->addresses = g_strdupv ((char **) addresses);
  g_ptr_array_add (self->peers, peer);
}

/**
 * cs_demo_network_add:
 * @self: a network
 * @node: number of a machine, without power
 * @name: its name
 * @addresses: on each link
 */
void
cs_demo_network_add (CsDemoNetwork     *self,
                     guint32            node,
                     const char        *name,
                     const char *const *addresses)
{
  Station *station = g_new0 (Station, 1);

  station->node = node;
  g_ptr_array_add (self->stations, station);
  add_peer (self, node, name, 1, addresses);
}

/**
 * cs_demo_network_set_nodes:
 * @self: a network
 * @nodes: %CS_COROSYNC_NODES_TYPE
 *
 * Who belongs to it, as the cluster wants corosync.conf to be.
 */
void
cs_demo_network_set_nodes (CsDemoNetwork *self,
                           GVariant      *nodes)
{
  g_ptr_array_set_size (self->peers, 0);
  for (gsize i = 0; i < g_variant_n_children (nodes); i++)
    {
      g_auto(GStrv) addresses = NULL;
      const char *name;
      guint32 node, votes;

      g_variant_get_child (nodes, i, "(u&su^as)", &node, &name, &votes, &addresses);
      add_peer (self, node, name, votes, (const char *const *) addresses);
    }
  tell_facts (self);
}

static gboolean
silence_cb (gpointer user_data)
{
  Silence *silence = user_data;
  CsDemoNetwork *self = silence->network;

  g_hash_table_remove (self->waiting, GUINT_TO_POINTER (g_source_get_id (g_main_current_source ())));
  if (silence->station->is_heard && !silence->station->has_power)
    {
      silence->station->is_heard = FALSE;
      regroup (self);
    }
  return G_SOURCE_REMOVE;
}

/**
 * cs_demo_network_set_power:
 * @self: a network
 * @node: number of a machine
 * @has_power: whether it has power from now on
 *
 * The others find out by themselves that a machine has none any more. Nothing it said last arrives.
 */
void
cs_demo_network_set_power (CsDemoNetwork *self,
                           guint32        node,
                           gboolean       has_power)
{
  Station *station = find (self, node);
  Silence *silence;

  station->has_power = has_power;
  if (has_power)
    {
      station->is_heard = TRUE;
      regroup (self);
      return;
    }
  g_clear_object (&station->driver);
  silence = g_new0 (Silence, 1);
  silence->network = self;
  silence->station = station;
  g_hash_table_add (self->waiting, GUINT_TO_POINTER (g_timeout_add_full (G_PRIORITY_DEFAULT, SILENCE_MS, silence_cb, silence, g_free)));
}

/**
 * cs_demo_network_join:
 * @self: a network
 * @node: number of a machine that has power
 * @driver: what its service hears by
 */
void
cs_demo_network_join (CsDemoNetwork *self,
                      guint32        node,
                      CsDriver      *driver)
{
  g_autoptr(CsDriverFacts) facts = make_facts (self, node);

  g_set_object (&find (self, node)->driver, driver);
  cs_driver_tell_facts (driver, facts);
  regroup (self);
}

/**
 * cs_demo_network_leave:
 * @self: a network
 * @node: number of a machine whose service ends; when the machine has power, the others are told at once
 */
void
cs_demo_network_leave (CsDemoNetwork *self,
                       guint32        node)
{
  Station *station = find (self, node);

  if (station->driver == NULL)
    return;
  g_clear_object (&station->driver);
  regroup (self);
}

/**
 * cs_demo_network_send:
 * @self: a network
 * @node: number of a machine
 * @frame: a message to all
 */
void
cs_demo_network_send (CsDemoNetwork *self,
                      guint32        node,
                      GBytes        *frame)
{
  Packet *packet;

  if (find (self, node)->driver == NULL)
    return; /* its last words without power */
  packet = g_new0 (Packet, 1);
  packet->node = node;
  packet->frame = g_bytes_ref (frame);
  put (self, packet);
}
