/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <inttypes.h>
#include <time.h>

#include "cluster-error.h"
#include "cs-clocks.h"
#include "cs-cluster.h"
#include "cs-database-cluster.h"
#include "cs-forward.h"
#include "cs-lease-record.h"
#include "cs-links.h"
#include "cs-listening.h"
#include "cs-machine.h"
#include "cs-roll-call.h"

#define INTRODUCE_S 60 /* clocks are set while the service runs */

struct _CsCluster
{
  GObject parent_instance;

  guint32 node;
  CsPeers *peers;
  CsMembers *members;
  CsForward *forward;
  CsDatabase *database;
  CsEngine *engine;
  char *run_dir;
  char *boot_id;
  gint64 started_us; /* when this machine was; CLOCK_BOOTTIME; -1: not known */
  gint64 lease_us;   /* until when this node may run what it owns; 0: none was had since the boot */
  gint64 lease_from_us; /* what it is counted from; 0: it is a predecessor's */
  char **types;
  GVariant *links; /* (nullable): how its network interfaces are */
  GVariant *said; /* what this node last said about itself */
  gboolean said_synced; /* with it */
  gboolean said_leaving;
  GHashTable *skewed; /* set of nodes whose clocks show another time */
  guint introduce_id;
};

G_DEFINE_FINAL_TYPE (CsCluster, cs_cluster, G_TYPE_OBJECT)

enum
{
  DECIDE,
  HEARD,
  REQUEST,
  FENCE,
  STRANGER,
  N_SIGNALS,
};

static guint signals[N_SIGNALS];

static CsClock
read_clock (void)
{
  struct timespec time;
  CsClock clock;

  clock_gettime (CLOCK_BOOTTIME, &time);
  clock.steady_us = (gint64) time.tv_sec * G_USEC_PER_SEC + time.tv_nsec / 1000;
  clock.wall_us = g_get_real_time ();
  return clock;
}

/*
 * The lease, when there is one; a service that was started anew has its predecessor's until it gets one of its own. One that never was
 * is not over: nothing runs that could have to end.
 */
static void
tell_lease (CsCluster     *self,
            guint64        applied,
            const CsClock *now)
{
  guint64 commit = 0;
  gint64 lease_us = cs_database_get_lease (self->database, &commit);

  if (lease_us > self->lease_us || (lease_us != 0 && self->lease_us == G_MAXINT64))
    {
      self->lease_us = lease_us;
      self->lease_from_us = cs_database_get_lease_start (self->database);
      cs_lease_record_save (self->run_dir, lease_us, !cs_engine_leaves_running (self->engine));
    }
  if (self->lease_us != 0)
    cs_engine_set_lease (self->engine, self->lease_from_us, self->lease_us, lease_us != 0 && applied >= commit && !cs_database_is_evicted (self->database), now);
}

static void
tell_engine (CsCluster *self)
{
  g_autoptr(CsMembership) membership = cs_roll_call_take (self->members, cs_engine_get_model (self->engine), self->database, self->peers);
  CsClock now = read_clock ();

  cs_listening_set_rival (self->engine, cs_database_get_rival (self->database));
  cs_engine_set_membership (self->engine, membership, &now);
  tell_lease (self, cs_database_get_revision (self->database), &now);
  g_signal_emit (self, signals[DECIDE], 0);
}

/* Says what this node is to all, when that changed or somebody came who does not know. */
static void
introduce (CsCluster *self,
           gboolean   anew)
{
  g_autoptr(GVariant) facts = NULL;
  GVariantDict told;

  self->said_leaving = cs_engine_is_shutting_down (self->engine);
  facts = g_variant_ref_sink (cs_members_describe (self->database, cs_peers_get_driver (self->peers), self->boot_id, (const char *const *) self->types, self->links,
                                                   !self->said_leaving));
  self->said_synced = cs_database_is_synced (self->database);
  if (!anew && self->said != NULL && g_variant_equal (facts, self->said))
    return;
  g_clear_pointer (&self->said, g_variant_unref);
  self->said = g_variant_ref (facts);
  g_variant_dict_init (&told, facts);
  if (self->started_us >= 0)
    g_variant_dict_insert (&told, "up-us", "t", (guint64) (read_clock ().steady_us - self->started_us));
  g_variant_dict_insert (&told, "clock", "x", g_get_real_time ());
  if (cs_peers_take_missed (self->peers))
    g_variant_dict_insert (&told, "missed", "b", TRUE);
  cs_peers_send_new (self->peers, CS_MESSAGE_MEMBER, 0, g_variant_dict_end (&told));
}

/* Passes @view to the database. A node that is alone adds how well it could serve, which decides who gets the witness. */
static void
tell_database (CsCluster    *self,
               const CsView *view)
{
  g_autoptr(CsView) rated = cs_view_copy (view);

  if (view->nodes->len == 1 && cs_database_get_witness_state (self->database) != CS_WITNESS_NONE)
    {
      CsDriverFacts *facts = cs_driver_get_facts (cs_peers_get_driver (self->peers));

      rated->is_unplugged = facts != NULL && cs_links_is_unplugged (facts);
      rated->serves_less = cs_engine_serves_less (self->engine);
    }
  cs_database_view (self->database, rated);
}

static void
view_cb (CsPeers   *peers,
         CsView    *view,
         CsCluster *self)
{
  CsClock now = read_clock ();
  gboolean has_newcomer;

  cs_forward_keep (self->forward, view->nodes);
  has_newcomer = cs_members_view (self->members, view);
  if (has_newcomer)
    introduce (self, TRUE); /* first of all: only then do the others know whose messages come behind it */
  tell_database (self, view);
  if (has_newcomer)
    cs_engine_greet (self->engine, &now);
  tell_engine (self);
}

/* Repeats this node's introduction and its complete status. Nobody asks for either of them again. */
static void
repeat_news (CsCluster *self)
{
  CsClock now = read_clock ();

  introduce (self, TRUE);
  cs_engine_greet (self->engine, &now);
  g_signal_emit (self, signals[DECIDE], 0);
}

/* A node notices a loss only if it misses its own message too, so it also repeats its news at an interval. */
static gboolean
introduce_cb (gpointer user_data)
{
  CsCluster *self = user_data;

  if (cs_peers_skip_repeat (self->peers, cs_engine_get_model (self->engine)))
    introduce (self, TRUE);
  else
    repeat_news (self);
  return G_SOURCE_CONTINUE;
}

static void
hear_status (CsCluster *self,
             CsMessage *message)
{
  g_autofree char *id = g_strdup_printf ("%" PRIu32, message->from);
  CsClock now = read_clock ();

  if (message->from == self->node)
    return;
  cs_engine_hear (self->engine, id, message->payload, &now);
  g_signal_emit (self, signals[HEARD], 0);
}

static void
message_cb (CsPeers   *peers,
            CsMessage *message,
            CsCluster *self)
{
  switch (message->type)
    {
    case CS_MESSAGE_MEMBER:
      if (message->from != self->node)
        cs_clocks_compare (self->skewed, cs_engine_get_model (self->engine), message->from, message->payload);
      if (cs_members_hear (self->members, message->from, message->payload))
        tell_engine (self);
      break;
    case CS_MESSAGE_COPY:
      if (g_str_equal (g_variant_get_string (message->payload, NULL), self->boot_id))
        g_signal_emit (self, signals[STRANGER], 0, self->node);
      break;
    case CS_MESSAGE_STATUS:
      hear_status (self, message);
      break;
    case CS_MESSAGE_CALL:
      cs_forward_called (self->forward, message->from, message->payload);
      break;
    case CS_MESSAGE_ANSWER:
      cs_forward_answered (self->forward, message->from, message->payload);
      break;
    case CS_MESSAGE_FENCE_RUN:
    case CS_MESSAGE_FENCE_RESULT:
      if (message->type == CS_MESSAGE_FENCE_RUN || message->from != self->node) /* of its own it knows */
        g_signal_emit (self, signals[FENCE], 0, message->type == CS_MESSAGE_FENCE_RESULT, message->payload);
      break;
    default:
      cs_database_message (self->database, message);
      break;
    }
}

static void
stranger_cb (CsPeers   *peers,
             guint      node,
             CsCluster *self)
{
  g_signal_emit (self, signals[STRANGER], 0, node);
}

static void
send_cb (CsDatabase *database,
         GPtrArray  *messages,
         CsCluster  *self)
{
  cs_peers_send (self->peers, (CsMessage **) messages->pdata, messages->len);
}

static void
tell_all (CsCluster *self)
{
  introduce (self, FALSE);
  tell_engine (self);
}

/* A node is up to date once it has applied enough, and may start what it was given once it has applied all that its lease was given for. */
static void
applied_cb (CsDatabase *database,
            CsApplied  *applied,
            CsCluster  *self)
{
  CsClock now = read_clock ();

  if (self->said == NULL || cs_database_is_synced (database) != self->said_synced || cs_engine_is_shutting_down (self->engine) != self->said_leaving)
    introduce (self, FALSE);
  tell_lease (self, applied->index, &now);
}

static void
links_cb (CsDriver  *driver,
          CsCluster *self)
{
  GVariant *links = g_variant_ref_sink (cs_links_describe (cs_driver_get_facts (driver), self->links));

  g_clear_pointer (&self->links, g_variant_unref);
  self->links = links;
  introduce (self, FALSE);
}

static void
send_forwarded (guint32   node,
                gboolean  is_answer,
                GVariant *payload,
                gpointer  user_data)
{
  CsCluster *self = user_data;

  cs_peers_send_new (self->peers, is_answer ? CS_MESSAGE_ANSWER : CS_MESSAGE_CALL, node, payload);
}

static void
handle_forwarded (CsRequest *request,
                  gpointer   user_data)
{
  g_signal_emit (user_data, signals[REQUEST], 0, request);
}

static void
cs_cluster_finalize (GObject *object)
{
  CsCluster *self = CS_CLUSTER (object);

  g_clear_handle_id (&self->introduce_id, g_source_remove);
  g_clear_pointer (&self->forward, cs_forward_free);
  g_clear_pointer (&self->members, cs_members_free);
  g_clear_pointer (&self->links, g_variant_unref);
  g_clear_pointer (&self->said, g_variant_unref);
  g_clear_object (&self->peers);
  g_clear_object (&self->database);
  g_hash_table_unref (self->skewed);
  g_strfreev (self->types);
  g_free (self->boot_id);
  g_free (self->run_dir);
  G_OBJECT_CLASS (cs_cluster_parent_class)->finalize (object);
}

static void
cs_cluster_class_init (CsClusterClass *class)
{
  G_OBJECT_CLASS (class)->finalize = cs_cluster_finalize;
  signals[DECIDE] = g_signal_new ("decide", CS_TYPE_CLUSTER, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
  signals[HEARD] = g_signal_new ("heard", CS_TYPE_CLUSTER, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
  signals[REQUEST] = g_signal_new ("request", CS_TYPE_CLUSTER, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 1, G_TYPE_POINTER);
  signals[FENCE] = g_signal_new ("fence", CS_TYPE_CLUSTER, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 2, G_TYPE_BOOLEAN, G_TYPE_VARIANT);
  signals[STRANGER] = g_signal_new ("stranger", CS_TYPE_CLUSTER, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 1, G_TYPE_UINT);
}

static void
cs_cluster_init (CsCluster *self)
{
  self->types = g_new0 (char *, 1);
  self->skewed = g_hash_table_new (NULL, NULL);
}

/**
 * cs_cluster_new:
 * @identity: what this machine is
 * @boot_id: (nullable): of a machine that is only played, and was started just now; %NULL: this one's
 * @run_dir: the service's folder that is emptied at boot
 * @driver: the Cluster Network Driver, not open yet
 * @database: the database, open
 * @engine: the engine; outlives the object
 *
 * Returns: (transfer full): alone before cs_cluster_open()
 */
CsCluster *
cs_cluster_new (const CsIdentity *identity,
                const char       *boot_id,
                const char       *run_dir,
                CsDriver         *driver,
                CsDatabase       *database,
                CsEngine         *engine)
{
  CsCluster *self = g_object_new (CS_TYPE_CLUSTER, NULL);

  self->node = identity->node;
  self->database = g_object_ref (database);
  self->engine = engine;
  self->boot_id = boot_id != NULL ? g_strdup (boot_id) : cs_machine_dup_boot_id ();
  self->started_us = boot_id != NULL ? read_clock ().steady_us : cs_machine_get_start ();
  self->run_dir = g_strdup (run_dir);
  self->lease_us = cs_lease_record_load (run_dir);
  self->members = cs_members_new (identity->node);
  self->forward = cs_forward_new (send_forwarded, handle_forwarded, self);
  self->peers = cs_peers_new (driver, run_dir, identity->node, cs_identity_get_tag (identity->cluster_id), cs_database_get_incarnation (database), cs_database_get_understood (database));
  cs_peers_set_exclusive (self->peers, (CsPeersIsExclusive) cs_database_is_exclusive, database);
  return self;
}

/**
 * cs_cluster_open:
 * @self: a new one
 * @error: why not
 *
 * Begins to take part. Whether the others can be heard is seen later.
 *
 * Returns: whether the driver could be opened
 */
gboolean
cs_cluster_open (CsCluster  *self,
                 GError    **error)
{
  g_signal_connect_object (self->peers, "view", G_CALLBACK (view_cb), self, 0);
  g_signal_connect_object (self->peers, "message", G_CALLBACK (message_cb), self, 0);
  g_signal_connect_object (self->peers, "unheard", G_CALLBACK (repeat_news), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (self->peers, "stranger", G_CALLBACK (stranger_cb), self, 0);
  g_signal_connect_object (self->database, "send", G_CALLBACK (send_cb), self, 0);
  g_signal_connect_object (self->database, "leader-changed", G_CALLBACK (tell_all), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (self->database, "storage-full", G_CALLBACK (tell_all), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (self->database, "witness-changed", G_CALLBACK (tell_all), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (self->database, "lease-changed", G_CALLBACK (tell_engine), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (self->database, "voters-changed", G_CALLBACK (tell_engine), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (self->database, "applied", G_CALLBACK (applied_cb), self, 0);
  g_signal_connect_object (cs_peers_get_driver (self->peers), "links", G_CALLBACK (links_cb), self, 0);
  self->introduce_id = g_timeout_add_seconds (INTRODUCE_S, introduce_cb, self);
  return cs_peers_open (self->peers, error);
}

/**
 * cs_cluster_close:
 * @self: one that takes part
 *
 * Leaves the others.
 */
void
cs_cluster_close (CsCluster *self)
{
  g_signal_handlers_disconnect_by_data (self->database, self);
  g_signal_handlers_disconnect_by_data (self->peers, self);
  g_signal_handlers_disconnect_by_data (cs_peers_get_driver (self->peers), self);
  g_clear_handle_id (&self->introduce_id, g_source_remove);
  cs_peers_close (self->peers);
}

/**
 * cs_cluster_gossip:
 * @self: one that takes part
 * @status: (transfer none): of %CS_ACTION_GOSSIP
 *
 * Tells the others what became of the resources here.
 */
void
cs_cluster_gossip (CsCluster *self,
                   GVariant  *status)
{
  cs_peers_send_new (self->peers, CS_MESSAGE_STATUS, 0, status);
}

/**
 * cs_cluster_set_types:
 * @self: one that takes part
 * @types: names of the resource types that this node has modules for
 *
 * Groups go only where all their types are.
 */
void
cs_cluster_set_types (CsCluster         *self,
                      const char *const *types)
{
  g_strfreev (self->types);
  self->types = g_strdupv ((char **) types);
  introduce (self, FALSE);
}

/**
 * cs_cluster_forward:
 * @self: one that takes part
 * @request: a call
 * @node_id: where it is to be carried out
 *
 * Has another node carry out @request, which is then answered in time.
 *
 * Returns: %FALSE when that node is this one
 */
gboolean
cs_cluster_forward (CsCluster  *self,
                    CsRequest  *request,
                    const char *node_id)
{
  guint64 node = 0;

  if (!g_ascii_string_to_unsigned (node_id, 10, 1, G_MAXUINT32, &node, NULL) || node == self->node)
    return FALSE;
  if (cs_peers_has (self->peers, (guint32) node))
    cs_forward_call (self->forward, (guint32) node, request);
  else
    cs_request_return_new_error (request, CLUSTER_ERROR_NODE_DOWN, _("Node %s must handle this request, but it is "
                                                                     "unreachable. Try again when it is up"), node_id);
  return TRUE;
}

/**
 * cs_cluster_get_peers:
 * @self: one that takes part
 *
 * Returns: (transfer none): the other nodes
 */
CsPeers *
cs_cluster_get_peers (CsCluster *self)
{
  return self->peers;
}

/**
 * cs_cluster_get_members:
 * @self: one that takes part
 *
 * Returns: (transfer none): what every node says of itself
 */
CsMembers *
cs_cluster_get_members (CsCluster *self)
{
  return self->members;
}
