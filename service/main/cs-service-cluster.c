/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <inttypes.h>

#include "cs-database-cluster.h"
#include "cs-event.h"
#include "cs-first-start.h"
#include "cs-lease-record.h"
#include "cs-level.h"
#include "cs-problem-watch.h"
#include "cs-service-private.h"
#include "cs-witness-vote.h"

/* This node among others: what is known of them and of the votes goes on the bus, and a founder makes the cluster. */

#define CLUSTER "org.cluster.Cluster"
#define QUORUM "org.cluster.Quorum"
/* Corosync stops within this time after its restart was announced. */
#define RESTART_NOTICE_S 10

static char *
path_of (guint32 node)
{
  g_autofree char *id = g_strdup_printf ("%" PRIu32, node);

  return node != 0 ? cs_path_build (CS_OBJECT_NODE, id) : g_strdup ("/");
}

static void
show_members (CsService *self)
{
  const CsView *view = cs_peers_get_view (cs_cluster_get_peers (self->cluster));
  g_autoptr(GPtrArray) paths = g_ptr_array_new_with_free_func (g_free);

  for (guint i = 0; i < view->nodes->len; i++)
    g_ptr_array_add (paths, path_of (g_array_index (view->nodes, guint32, i)));
  cs_bus_set_fact (self->bus, QUORUM, "Members", g_variant_new_objv ((const char *const *) paths->pdata, paths->len));
}

void
cs_service_show_witness (gpointer service)
{
  CsService *self = service;
  g_autoptr(GVariant) witness = NULL;
  const char *error = NULL;

  if (self->witness == NULL || self->cluster == NULL)
    return;
  cs_witness_vote_update (self->database, cs_cluster_get_peers (self->cluster), self->identity->node);
  if (self->bus == NULL)
    return;
  witness = g_variant_ref_sink (cs_witness_describe (self->witness));
  cs_bus_set_fact (self->bus, QUORUM, "Witness", witness);
  g_variant_lookup (witness, "problem", "&s", &error);
  if (cs_problem_watch_set_error (self->engine, CS_OUTSIDE_WITNESS, error))
    cs_service_schedule (self);
  if (cs_problem_watch_set_error (self->engine, CS_OUTSIDE_QUORUM, cs_witness_explain_refusal (self->witness)))
    cs_service_schedule (self);
}

/* Corosync does not expect the vote of the witness until it has been cast once. */
static guint
count_expected_votes (CsService            *self,
                      const CsDriverQuorum *quorum)
{
  CsWitnessState state = cs_database_get_witness_state (self->database);
  const CsVoters *voters = cs_database_get_voters (self->database);

  if (voters == NULL || (state != CS_WITNESS_VOTES && state != CS_WITNESS_AWAY && state != CS_WITNESS_AHEAD))
    return quorum->expected;
  return MAX (quorum->expected, cs_voters_get_total (voters));
}

static void
show_votes (CsService *self)
{
  CsDriver *driver = cs_peers_get_driver (cs_cluster_get_peers (self->cluster));
  const CsDriverQuorum *quorum = cs_driver_get_quorum (driver);
  const CsDriverTiming *timing = cs_driver_get_timing (driver);

  cs_bus_set_fact (self->bus, QUORUM, "Quorate", g_variant_new_boolean (cs_database_has_contact (self->database)));
  cs_bus_set_fact (self->bus, QUORUM, "Votes", g_variant_new_uint32 (quorum->votes));
  cs_bus_set_fact (self->bus, QUORUM, "ExpectedVotes", g_variant_new_uint32 (count_expected_votes (self, quorum)));
  cs_bus_set_fact (self->bus, QUORUM, "NeededVotes", g_variant_new_uint32 (quorum->needed));
  cs_bus_set_fact (self->bus, QUORUM, "SurvivesNext", g_variant_new_boolean (cs_engine_survives_next (self->engine)));
  if (cs_engine_is_shutting_down (self->engine))
    cs_alerts_note_shutdown (self->alerts);
  cs_alerts_look_at_cluster (self->alerts, quorum->needed > 0 && quorum->votes >= quorum->needed);
  cs_bus_set_fact (self->bus, CLUSTER, "DetectionTimeMs", g_variant_new_uint32 (timing->detection_ms + timing->device_wait_ms));
}

/* Until Corosync answers, the bus would show the quorum of a standalone cluster. */
static void
show_no_votes (CsService *self)
{
  const CsVoters *voters = cs_database_get_voters (self->database);

  cs_bus_set_fact (self->bus, QUORUM, "Quorate", g_variant_new_boolean (FALSE));
  cs_bus_set_fact (self->bus, QUORUM, "Votes", g_variant_new_uint32 (0));
  cs_bus_set_fact (self->bus, QUORUM, "ExpectedVotes", g_variant_new_uint32 (voters != NULL ? cs_voters_get_total (voters) : 0));
}

static void
set_lease (CsService *self)
{
  CsDriverFacts *network = cs_driver_get_facts (cs_peers_get_driver (cs_cluster_get_peers (self->cluster)));
  CsReplicaTiming timing = CS_REPLICA_TIMING_DEFAULT;
  guint lease_ms = cs_driver_facts_get_lease_ms (network, cs_detection_get_configured (self->model));

  if (self->restart_id != 0)
    lease_ms = MAX (lease_ms, cs_driver_facts_get_lease_ms (network, CS_DETECTION_NORMAL));
  if (network->timing.detection_ms != 0 && lease_ms != self->lease_ms)
    {
      self->lease_ms = lease_ms;
      timing.lease_us = (gint64) lease_ms * 1000;
      cs_database_set_timing (self->database, &timing);
    }
  cs_bus_set_fact (self->bus, CLUSTER, "LeaseMs",
                   g_variant_new_uint32 (cs_database_get_lease (self->database, NULL) != G_MAXINT64 ? self->lease_ms : 0));
}

static gboolean
end_restart_cb (gpointer user_data)
{
  CsService *self = user_data;

  self->restart_id = 0;
  cs_service_look_at_cluster (self);
  return G_SOURCE_REMOVE;
}

/* A restart of Corosync can outlast the lease of Detection=fast, so this node takes that of `normal` for a while. The
 * other nodes wait for its promise, which follows the lease. UnfencedTakeoverDelayMs does not follow it. */
void
cs_service_prepare_corosync_restart (CsService *self)
{
  if (self->cluster == NULL
      || g_str_equal (cs_properties_get_string (cs_model_get_cluster (self->model), CS_CLUSTER_FENCING_POLICY), "none"))
    return;
  g_clear_handle_id (&self->restart_id, g_source_remove);
  self->restart_id = g_timeout_add_seconds (RESTART_NOTICE_S, end_restart_cb, self);
  cs_service_look_at_cluster (self);
}

static void
show_leader (CsService *self)
{
  g_autofree char *leader = path_of (cs_database_get_leader (self->database));

  cs_bus_set_fact (self->bus, CLUSTER, "Coordinator", g_variant_new_object_path (leader));
  cs_bus_set_fact (self->bus, CLUSTER, "Epoch", g_variant_new_uint64 (cs_database_get_epoch (self->database)));
  cs_bus_set_fact (self->bus, CLUSTER, "Stale", g_variant_new_boolean (!cs_database_has_contact (self->database)));
}

static char **
addresses_of (CsService *self)
{
  CsDriver *driver = cs_peers_get_driver (cs_cluster_get_peers (self->cluster));
  CsDriverPeer *peer = cs_driver_facts_get_peer (cs_driver_get_facts (driver), self->identity->node);

  return peer != NULL ? g_strdupv (peer->addresses) : NULL;
}

static void
founded (guint64       index,
         const GError *error,
         gpointer      user_data)
{
  g_autoptr(CsService) self = user_data;

  self->is_founding = FALSE;
  if (error != NULL)
    g_warning ("The cluster could not be created: %s", error->message);
}

static void
settle (CsService *self)
{
  g_autoptr(GError) error = NULL;

  if (!cs_identity_settle (self->identity, self->options.state_dir, &error))
    g_warning ("%s", error->message);
}

static void
found (CsService *self)
{
  gboolean is_made = cs_tree_lookup (cs_model_get_tree (self->model), "/cluster/Name", NULL) != NULL;
  g_auto(GStrv) addresses = NULL;
  CsTransaction *first;

  if (self->identity->is_founder && is_made)
    settle (self);
  if (!self->identity->is_founder || self->is_founding || !cs_database_leads (self->database))
    return;
  addresses = addresses_of (self);
  self->is_founding = TRUE;
  first = cs_first_start_found (self->identity, (const char *const *) addresses);
  if (self->options.found != NULL)
    self->options.found (first, self->options.found_data);
  cs_first_start_set_level (self->database);
  cs_database_submit (self->database, first, 0, founded, g_object_ref (self));
}

static void
raised (guint64       index,
        const GError *error,
        gpointer      user_data)
{
  g_autoptr(CsService) self = user_data;

  self->is_raising = FALSE;
}

/* The nodes already act at this level. With the entry, an earlier release that returns does so too, or stops. */
static void
raise_to_oldest_level (CsService *self)
{
  if (self->is_raising || !cs_database_is_unraised (self->database) || !cs_database_leads (self->database)
      || cs_tree_lookup (cs_model_get_tree (self->model), "/cluster/Name", NULL) == NULL)
    return;
  self->is_raising = TRUE;
  cs_database_raise_level (self->database, CS_LEVEL_OLDEST, 0, raised, g_object_ref (self));
}

/* What opening the database found is for the record once there is one: a leader is known, and this node is up to date again. */
static void
record_recovery (CsService *self)
{
  const CsRecovery *recovery = cs_database_get_recovery (self->database);

  if (self->is_recovery_told || recovery == NULL || !cs_database_has_contact (self->database) || !cs_database_is_synced (self->database))
    return;
  self->is_recovery_told = TRUE;
  if (recovery->message != NULL)
    cs_service_note (self, TRUE, CS_EVENT_CRITICAL, "database-recovered", recovery->message);
}

/* Only other nodes can keep the record that this one's disk is full. */
static void
record_full (CsService *self)
{
  gboolean is_full = cs_database_is_full (self->database);

  if (is_full == self->is_full_told || !cs_database_has_contact (self->database) || (is_full && cs_database_leads (self->database)))
    return;
  self->is_full_told = is_full;
  if (is_full)
    cs_service_note (self, TRUE, CS_EVENT_CRITICAL, "storage-full",
                     _("The disk of the cluster database is full. This node cannot store changes, so the cluster may "
                       "lose quorum if another node fails. Free some space on the disk"));
  else
    cs_service_note (self, TRUE, CS_EVENT_NOTICE, "storage-free", _("The disk of the cluster database has free space "
                                                                    "again"));
}

/* Every node knows what there is to tell of the links; the one that leads does. */
static gboolean
tell_links_cb (gpointer user_data)
{
  CsService *self = user_data;
  g_autoptr(GPtrArray) events = cs_link_news_take (self->link_news, g_get_real_time ());
  CsTransaction *change;

  self->link_news_id = 0;
  if (events->len == 0 || !cs_database_leads (self->database))
    return G_SOURCE_REMOVE;
  change = cs_transaction_new ();
  for (guint i = 0; i < events->len; i++)
    cs_transaction_add_event (change, events->pdata[i]);
  cs_database_submit (self->database, change, 0, NULL, NULL);
  return G_SOURCE_REMOVE;
}

static void
show_links (CsService *self)
{
  if (cs_members_show_links (cs_cluster_get_members (self->cluster), self->model))
    {
      cs_engine_note_links (self->engine);
      cs_service_schedule (self);
    }
  if (!cs_link_news_has (self->link_news))
    g_clear_handle_id (&self->link_news_id, g_source_remove);
  else if (self->link_news_id == 0)
    self->link_news_id = g_timeout_add (CS_LINK_NEWS_SETTLE_US / 1000, tell_links_cb, self);
}

/* Who leads, who is there and what the votes are may be others now. */
void
cs_service_look_at_cluster (CsService *self)
{
  if (self->bus == NULL || self->cluster == NULL)
    return;
  show_leader (self);
  show_members (self);
  show_votes (self);
  set_lease (self);
  show_links (self);
  cs_service_show_network (self);
  cs_members_show_types (cs_cluster_get_members (self->cluster), self->model);
  cs_service_show_witness (self);
  found (self);
  raise_to_oldest_level (self);
  record_recovery (self);
  record_full (self);
  if (self->node_list != NULL)
    cs_node_list_look (self->node_list);
  if (self->rotate_key != NULL)
    cs_rotate_key_look (self->rotate_key);
}

void
cs_service_tell_types (CsService *self)
{
  g_autoptr(GPtrArray) types = NULL, names = NULL;

  if (self->cluster == NULL)
    return;
  types = cs_model_list (self->model, CS_OBJECT_RESOURCE_TYPE);
  names = g_ptr_array_new ();
  for (guint i = 0; i < types->len; i++)
    {
      CsResourceType *type = types->pdata[i];

      if (type->is_available && type->problem == NULL)
        g_ptr_array_add (names, type->name);
    }
  g_ptr_array_add (names, NULL);
  cs_cluster_set_types (self->cluster, (const char *const *) names->pdata);
}

static void
decide_cb (CsCluster *cluster,
           CsService *self)
{
  cs_service_look_at_cluster (self);
  cs_service_schedule (self);
}

/* A copy of a node's disk was booted. All hear it; the one that leads has it recorded. */
static void
stranger_cb (CsCluster *cluster,
             guint      node,
             CsService *self)
{
  g_autofree char *id = g_strdup_printf ("%u", node), *message = NULL;
  const char *name = cs_model_get_name (self->model, CS_OBJECT_NODE, id);

  if (g_str_equal (id, cs_model_get_local_node_id (self->model)))
    {
      message = g_strdup_printf (_("This machine's disk is a copy of node “%s”, which is also running, so Corosync is "
                                   "being disabled here. If it is not a copy, run “systemctl enable corosync” and reboot. To use a copy, run “cluster setup remove”, give it its "
                                   "own name and addresses, and join it to the cluster"), name != NULL ? name : id);
      if (self->node_list != NULL)
        cs_node_list_leave (self->node_list, message);
      return;
    }
  message = g_strdup_printf (_("Another machine claims to be node “%s” while that node is running, so its disk must be "
                               "a copy. It is being ignored. Power it off, or run “cluster setup remove” on it, give it "
                               "its own addresses and join it to the cluster"), name != NULL ? name : id);
  if (cs_database_leads (self->database))
    cs_service_note (self, FALSE, CS_EVENT_CRITICAL, "node-copied", message);
  else
    g_warning ("%s", message);
}

static void
request_cb (CsCluster *cluster,
            CsRequest *request,
            CsService *self)
{
  cs_service_handle_request (request, self);
}

gboolean
cs_service_open_cluster (CsService  *self,
                         GError    **error)
{
  CsDriver *driver = self->options.driver;
  gint64 lease_us = cs_lease_record_load (self->options.run_dir);
  CsClock now = cs_service_read_clock ();

  if (lease_us != 0) /* the predecessor's ends also when Corosync never says who is there */
    cs_engine_set_lease (self->engine, 0, lease_us, FALSE, &now);
  self->link_news = cs_link_news_new (self->model);
  self->cluster = cs_cluster_new (self->identity, self->options.boot_id, self->options.run_dir, driver, self->database, self->engine);
  g_signal_connect_object (self->cluster, "decide", G_CALLBACK (decide_cb), self, 0);
  g_signal_connect_object (self->cluster, "heard", G_CALLBACK (cs_service_schedule), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (self->cluster, "request", G_CALLBACK (request_cb), self, 0);
  g_signal_connect_object (self->cluster, "stranger", G_CALLBACK (stranger_cb), self, 0);
  show_no_votes (self);
  cs_service_watch_fences (self);
  g_signal_connect_object (driver, "links", G_CALLBACK (cs_service_look_at_cluster), self, G_CONNECT_SWAPPED);
  cs_service_watch_network (self);
  cs_service_open_node_list (self, driver);
  cs_service_tell_types (self);
  return cs_cluster_open (self->cluster, error);
}
