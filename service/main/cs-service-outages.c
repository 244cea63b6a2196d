/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-outage-file.h"
#include "cs-outage-recorder.h"
#include "cs-outage-report.h"
#include "cs-service-private.h"

/* Drives the record of outages: saves it, and fills its gaps from the other nodes. Nothing of it is committed. */

#define TICK_S 2
/* Without a tick for this long, the machine was suspended or its clock was set. */
#define STALL_US (8 * G_TIME_SPAN_SECOND)
/* A node alone has no other reason to wake up, and no other node can act while it stalls. */
#define TICK_ALONE_S 30
#define SEEN_US (30 * G_TIME_SPAN_SECOND)
#define SAVE_PAUSE_PER_GROUP_US (5 * G_TIME_SPAN_MILLISECOND)
#define EXPIRE_US G_TIME_SPAN_HOUR

struct CsOutages
{
  CsOutageLog *log;
  CsOutageFile *file;
  CsOutageRecorder *recorder;
  GHashTable *asked; /* set of the nodes and their incarnations that were asked since @sight_us */
  gint64 sight_us;   /* the end of the last gap */
  gint64 looked_us, saved_us, expired_us, asked_us;
  guint tick_id;
  guint tick_s;
  char *peer; /* (nullable): the id of the node whose answer is awaited */
};

static void ask (CsService *self, const char *after);
static gboolean tick_cb (gpointer user_data);

static void
answered_cb (CsRequest *request, GVariant *result, const GError *error, gpointer user_data)
{
  g_autoptr (CsService) self = user_data;
  CsOutages *outages = self->outages;
  g_autoptr (GVariant) tracks = NULL;
  gint64 now_us = g_get_real_time (), then_us;
  const char *after = "";
  gboolean is_in_step;

  if (outages == NULL)
    return;
  if (result != NULL && g_variant_is_of_type (result, G_VARIANT_TYPE ("(xs" CS_TRACKS_TYPE ")")))
    {
      g_variant_get (result, "(x&s@" CS_TRACKS_TYPE ")", &then_us, &after, &tracks);
      is_in_step = then_us >= outages->asked_us - CS_CLOCK_SLACK_US && then_us <= now_us + CS_CLOCK_SLACK_US;
      cs_outage_log_fill (outages->log, tracks, is_in_step ? 0 : now_us - then_us, now_us);
    }
  if (*after != '\0')
    ask (self, after);
  else
    g_clear_pointer (&outages->peer, g_free);
}

static void
ask (CsService *self, const char *after)
{
  CsOutages *outages = self->outages;
  g_autoptr (CsRequest) request = NULL;

  outages->asked_us = g_get_real_time ();
  request =
    cs_request_new (CS_OBJECT_CLUSTER, "", "org.cluster.Cluster", "ReadOutages",
                    g_variant_new ("(x@a(xx)s)", outages->asked_us, cs_outage_log_list_gaps (outages->log), after),
                    g_variant_new ("a{sv}", NULL), answered_cb, g_object_ref (self));
  cs_cluster_forward (self->cluster, request, outages->peer);
}

/* Asks one node at a time, and each once after a gap here or a restart there. */
static void
fill_gaps (CsService *self, gint64 now_us)
{
  CsOutages *outages = self->outages;
  const GArray *sight = cs_outage_log_get (outages->log, CS_TRACK_OBSERVER, NULL)->periods;
  const CsPeriod *last = cs_periods_get (sight, (int) sight->len - 1);
  g_autoptr (GPtrArray) nodes = NULL;

  if (self->cluster == NULL || outages->peer != NULL || last->kind != CS_PERIOD_ONLINE
      || now_us - last->start_us < G_TIME_SPAN_SECOND)
    return;
  if (last->start_us > outages->sight_us)
    g_hash_table_remove_all (outages->asked);
  outages->sight_us = last->start_us;
  nodes = cs_model_list (self->model, CS_OBJECT_NODE);
  for (guint i = 0; i < nodes->len; i++)
    {
      CsNode *node = nodes->pdata[i];

      if (node->is_local || !cs_node_is_admitted (node)
          || !g_hash_table_add (outages->asked, g_strdup_printf ("%s %" G_GUINT64_FORMAT, node->id, node->incarnation)))
        continue;
      outages->peer = g_strdup (node->id);
      ask (self, "");
      return;
    }
}

static void
schedule_tick (CsService *self)
{
  CsOutages *outages = self->outages;
  guint tick_s = self->identity != NULL || outages->log->is_unsaved ? TICK_S : TICK_ALONE_S;

  if (outages->tick_id != 0 && tick_s == outages->tick_s)
    return;
  g_clear_handle_id (&outages->tick_id, g_source_remove);
  outages->tick_s = tick_s;
  outages->tick_id = g_timeout_add_seconds (tick_s, tick_cb, self);
}

static gboolean
tick_cb (gpointer user_data)
{
  CsService *self = user_data;
  CsOutages *outages = self->outages;
  gint64 now_us = g_get_real_time ();
  gint64 pause_us = outages->log->is_unsaved ? g_tree_nnodes (outages->log->tracks) * SAVE_PAUSE_PER_GROUP_US : SEEN_US;

  cs_outage_recorder_review (outages->recorder);
  cs_service_look_at_outages (self);
  if (ABS (now_us - outages->expired_us) >= EXPIRE_US)
    {
      cs_outage_log_expire (outages->log, now_us);
      outages->expired_us = now_us;
    }
  if (ABS (now_us - outages->saved_us) + G_TIME_SPAN_SECOND >= pause_us && !cs_outage_file_is_busy (outages->file))
    {
      cs_outage_file_save (outages->file, outages->log, outages->looked_us);
      outages->saved_us = now_us;
    }
  fill_gaps (self, now_us);
  return G_SOURCE_CONTINUE;
}

void
cs_service_begin_outages (CsService *self)
{
  CsOutages *outages = self->outages = g_new0 (CsOutages, 1);
  GVariant *id = cs_tree_lookup (cs_model_get_tree (self->model), "/cluster/Id", NULL);
  const char *stored =
    id != NULL && g_variant_is_of_type (id, G_VARIANT_TYPE_STRING) ? g_variant_get_string (id, NULL) : "";

  outages->log = cs_outage_log_new ();
  outages->file =
    cs_outage_file_new (self->options.state_dir, self->identity != NULL ? self->identity->cluster_id : stored);
  outages->recorder = cs_outage_recorder_new (self->engine, outages->log);
  outages->asked = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  cs_outage_file_load (outages->file, outages->log, g_get_real_time ());
  outages->looked_us = g_get_real_time ();
  schedule_tick (self);
}

/* Waits for the disk. */
void
cs_service_end_outages (CsService *self)
{
  g_autofree CsOutages *outages = g_steal_pointer (&self->outages);

  if (outages == NULL)
    return;
  g_clear_handle_id (&outages->tick_id, g_source_remove);
  cs_outage_file_save (outages->file, outages->log, outages->looked_us);
  cs_outage_file_free (outages->file);
  cs_outage_recorder_free (outages->recorder);
  cs_outage_log_free (outages->log);
  g_hash_table_unref (outages->asked);
  g_free (outages->peer);
}

void
cs_service_look_at_outages (CsService *self)
{
  CsOutages *outages = self->outages;
  gint64 now_us = g_get_real_time (),
         stall_us = STALL_US + (self->identity != NULL ? 0 : TICK_ALONE_S * G_USEC_PER_SEC);

  if (outages == NULL)
    return;
  if (now_us < outages->looked_us || now_us - outages->looked_us > stall_us)
    cs_outage_recorder_interrupt (outages->recorder, MIN (outages->looked_us, now_us));
  outages->looked_us = now_us;
  cs_outage_recorder_look (outages->recorder, now_us);
  schedule_tick (self);
}

void
cs_service_explain_outages (CsService *self, GVariant *event)
{
  if (self->outages != NULL)
    cs_outage_recorder_add_event (self->outages->recorder, event, g_get_real_time ());
}

void
cs_service_get_outages (CsService *self, CsRequest *request)
{
  cs_service_look_at_outages (self);
  cs_request_return (request,
                     cs_outage_report_make (self->outages->log, self->model, request->options, g_get_real_time ()));
}

/* Answers ask() of another node. */
void
cs_service_read_outages (CsService *self, CsRequest *request)
{
  g_autoptr (GVariant) gaps = NULL;
  const char *after;
  gint64 then_us;

  cs_service_look_at_outages (self);
  g_variant_get (request->parameters, "(x@a(xx)&s)", &then_us, &gaps, &after);
  cs_request_return (request,
                     cs_outage_log_extract (self->outages->log, gaps, after, then_us, self->outages->looked_us));
}

/* The demo gives its groups a past. */
CsOutageLog *
cs_service_get_outage_log (CsService *self)
{
  return self->outages->log;
}
