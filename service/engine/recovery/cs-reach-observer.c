/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-action.h"
#include "cs-chosen-check.h"
#include "cs-engine-state.h"
#include "cs-observation.h"
#include "cs-ownership.h"
#include "cs-presence.h"
#include "cs-reach-gossip.h"
#include "cs-reach-observer.h"
#include "cs-reach-targets.h"

/* Schedules this node's observations, and turns their results into sightings. */

#define INTERVAL_US (5 * G_TIME_SPAN_SECOND)
#define ALERT_INTERVAL_US G_TIME_SPAN_SECOND
/* For the ports of other nodes, and for a request that has never passed. A firewall may log each attempt. */
#define RARE_INTERVAL_US (30 * G_TIME_SPAN_SECOND)
/* With many addresses the interval grows, so that a node makes at most ten regular observations a second. */
#define SPACING_US (100 * G_TIME_SPAN_MILLISECOND)
#define RUNNING_MAX 8
#define MISSES_MIN 3
#define GATEWAY_PATIENCE_US (4 * G_TIME_SPAN_SECOND)
/* Without a HealthCheck, nothing else tells a closed port from a server that is restarting. */
#define RESET_PATIENCE_US (30 * G_TIME_SPAN_SECOND)
/* A back end that fails now and then must not pass inside and miss outside by chance. */
#define ERROR_FACTOR 3
#define CALL_MARGIN_MS 15000

typedef enum
{
  WATCH_PATH,    /* the gateway, and the previous node in the ring */
  WATCH_REQUEST, /* at the virtual IP address */
  WATCH_PORT,    /* at the own address of the previous node */
} WatchKind;

typedef struct
{
  guint count;
  gint64 since_us;
} Misses;

typedef struct
{
  char *key;
  WatchKind kind;
  guint64 token;
  char *subject;  /* the node whose port is tested, or the gateway that has answered */
  guint pass;     /* the last one that wanted it */
  guint64 ticket; /* 0: no observation is running */
  gint64 began_us, ended_us;
  gint64 first_miss_us; /* of a request: how long the first of the present misses took */
  gint64 interval_us;
  gint64 patience_us;
  gint64 reset_patience_us;
  gboolean is_connected; /* this node was, at every pass since the observation began */
  guint best;            /* of a path: the highest CsGatewayLevel. Of a port: whether it has been open */
  Misses misses, sure_misses;
} Watch;

struct _CsObserver
{
  GHashTable *watches; /* key -> Watch */
  GHashTable *running; /* ticket -> the key of its watch, which may be gone */
  guint64 last_ticket;
  guint pass;
};

/* An observation that is due. */
typedef struct
{
  Watch *watch;
  const CsReachAddress *address;
  const CsReachRequest *request;
  const char *peer; /* the own address of the previous node, or "" */
  gint64 due_us;
} Due;

typedef struct
{
  CsEngine *engine;
  const CsNode *here;
  const CsReachGroup *entry;
  GArray *due;
  gint64 next_us;
} Pass;

static void
watch_free (gpointer data)
{
  Watch *watch = data;

  g_free (watch->key);
  g_free (watch->subject);
  g_free (watch);
}

CsObserver *
cs_observer_new (void)
{
  CsObserver *self = g_new0 (CsObserver, 1);

  self->watches = g_hash_table_new_full (g_str_hash, g_str_equal, NULL, watch_free);
  self->running = g_hash_table_new_full (g_int64_hash, g_int64_equal, g_free, g_free);
  return self;
}

void
cs_observer_free (CsObserver *self)
{
  g_hash_table_unref (self->watches);
  g_hash_table_unref (self->running);
  g_free (self);
}

static const CsSighting *
get_own (CsEngine *engine, const Watch *watch)
{
  return cs_reach_get_sighting (engine, cs_model_get_local_node_id (engine->model), watch->key);
}

/* A watch begins again when its group has a new owner, or its port belongs to another @node. */
static Watch *
want (CsEngine *engine, const char *key, WatchKind kind, guint64 token, const char *node)
{
  Watch *watch = g_hash_table_lookup (engine->observer->watches, key);

  if (watch == NULL || watch->token != token || (node != NULL && !g_str_equal (watch->subject, node)))
    {
      cs_reach_gossip_publish (engine, key, NULL);
      watch = g_memdup2 (&(Watch){ g_strdup (key), kind, token, g_strdup (node != NULL ? node : "") }, sizeof (Watch));
      g_hash_table_replace (engine->observer->watches, watch->key, watch);
    }
  watch->pass = engine->observer->pass;
  return watch;
}

static gint64
get_due (const Pass *pass, const Watch *watch, gint64 interval_us)
{
  gint64 spread_us = g_hash_table_size (pass->engine->observer->watches) * SPACING_US;

  if (watch->ended_us == 0)
    return 0;
  return watch->ended_us
         + (pass->engine->now.steady_us < pass->entry->alert_us ? ALERT_INTERVAL_US : MAX (interval_us, spread_us));
}

static void
schedule (Pass *pass, Due due, gint64 interval_us)
{
  due.due_us = get_due (pass, due.watch, interval_us);
  if (due.watch->ticket != 0)
    return;
  if (due.due_us <= pass->engine->now.steady_us)
    g_array_append_val (pass->due, due);
  else
    pass->next_us = MIN (pass->next_us, due.due_us);
}

static void
want_request (Pass *pass, CsGroup *group, Due due)
{
  CsEngine *engine = pass->engine;
  const CsResource *resource = cs_model_get_resource (engine->model, due.request->resource);
  const CsProperties *properties = &resource->properties;
  gint64 inside_us = cs_properties_get_uint (properties, CS_RESOURCE_HEALTH_CHECK_INTERVAL) * G_TIME_SPAN_MILLISECOND;
  gint64 misses = cs_properties_get_uint (properties, CS_RESOURCE_HEALTH_CHECK_MISSES);
  Watch *watch = want (engine, due.request->key, WATCH_REQUEST, cs_ownership_get_token (engine, group), NULL);

  watch->patience_us = watch->reset_patience_us = inside_us * misses;
  if (!cs_resource_has_common_check (resource))
    watch->reset_patience_us = MAX (watch->patience_us, RESET_PATIENCE_US);
  watch->is_connected &= cs_reach_is_connected (engine, due.address, pass->here);
  due.watch = watch;
  schedule (pass, due,
            get_own (engine, watch)->sight == CS_SIGHT_LOST && !cs_reach_has_passed (engine, group, due.request)
              ? RARE_INTERVAL_US
              : MAX (INTERVAL_US, 2 * inside_us));
}

static void
want_port (Pass *pass, const CsNode *peer, Due due)
{
  due.watch = want (pass->engine, due.request->port_key, WATCH_PORT, 0, peer->id);
  due.watch->is_connected &= cs_reach_get_sighting (pass->engine, pass->here->id, due.address->path_key)->is_sure;
  schedule (pass, due, RARE_INTERVAL_US);
}

static void
want_address (Pass *pass, const CsReachAddress *address, const GPtrArray *nodes)
{
  CsEngine *engine = pass->engine;
  CsGroup *group = cs_model_get_group (engine->model, pass->entry->id);
  g_autoptr (GPtrArray) ring = cs_reach_list_ring (engine, address, nodes);
  const CsNode *peer = cs_reach_get_neighbor (ring, pass->here->id, -1);
  Due due = { want (engine, address->path_key, WATCH_PATH, 0, NULL), address, NULL,
              peer != NULL ? cs_reach_get_sighting (engine, peer->id, address->path_key)->subject : "" };
  gboolean is_observer = FALSE;

  schedule (pass, due, INTERVAL_US);
  for (int i = 1; i <= CS_REACH_OBSERVERS; i++)
    is_observer |= cs_reach_get_neighbor (ring, cs_group_get_owner (group), i) == pass->here;
  for (guint i = 0; i < address->requests->len; i++)
    {
      due.request = address->requests->pdata[i];
      if (is_observer && cs_reach_is_served (engine, address, due.request))
        want_request (pass, group, due);
      if (*due.peer != '\0' && cs_reach_has_passed (engine, group, due.request))
        want_port (pass, peer, due);
    }
}

static GVariant *
build_path_input (CsResource *resource, const char *peer)
{
  GVariantDict input;
  GHashTableIter iter;
  gpointer name, value;

  g_variant_dict_init (&input, NULL);
  g_hash_table_iter_init (&iter, resource->private_properties);
  while (g_hash_table_iter_next (&iter, &name, &value))
    g_variant_dict_insert_value (&input, name, value);
  g_variant_dict_insert (&input, "peer", "s", peer);
  return g_variant_dict_end (&input);
}

static void
begin (const Pass *pass, const Due *due)
{
  CsEngine *engine = pass->engine;
  CsResource *resource = cs_model_get_resource (engine->model, due->address->resource);
  Watch *watch = due->watch;
  gboolean is_port = watch->kind == WATCH_PORT;
  guint timeout_ms = 0;
  GVariant *input;
  CsAction *action;

  if (due->request != NULL)
    {
      timeout_ms = cs_properties_get_uint (&cs_model_get_resource (engine->model, due->request->resource)->properties,
                                           CS_RESOURCE_HEALTH_CHECK_TIMEOUT);
      input = g_variant_new_parsed ("{'url': <%s>, 'address': <%s>, 'timeout-ms': <%u>, 'port-only': <%b>}",
                                    due->request->url, is_port ? due->peer : due->address->text, timeout_ms, is_port);
    }
  else
    input = build_path_input (resource, due->peer);
  watch->is_connected = is_port ? cs_reach_get_sighting (engine, pass->here->id, due->address->path_key)->is_sure
                                : cs_reach_is_connected (engine, due->address, pass->here);
  watch->began_us = engine->now.steady_us;
  watch->ticket = ++engine->observer->last_ticket;
  g_hash_table_insert (engine->observer->running, g_memdup2 (&watch->ticket, sizeof watch->ticket),
                       g_strdup (watch->key));
  action = cs_action_add (engine, CS_ACTION_OBSERVE,
                          g_variant_new ("(ss@a{sv})", cs_resource_get_type_name (resource),
                                         due->request != NULL ? CS_OBSERVE_REQUEST : CS_OBSERVE_PATH, input));
  action->ticket = watch->ticket;
  action->timeout_ms = MIN (timeout_ms, G_MAXINT - CALL_MARGIN_MS) + CALL_MARGIN_MS;
}

static int
compare_due (gconstpointer a, gconstpointer b)
{
  const Due *first = a, *second = b;

  return (first->due_us > second->due_us) - (first->due_us < second->due_us);
}

static gboolean
drop_unwanted_cb (gpointer key, gpointer value, gpointer user_data)
{
  CsEngine *engine = user_data;

  if (((Watch *) value)->pass == engine->observer->pass)
    return FALSE;
  cs_reach_gossip_publish (engine, key, NULL);
  return TRUE;
}

/* Begins the observations that are due. @nodes are those that are up. Returns the steady time of the next one. */
gint64
cs_observer_look (CsEngine *engine, const GPtrArray *nodes)
{
  CsObserver *self = engine->observer;
  g_autoptr (GArray) due = g_array_new (FALSE, FALSE, sizeof (Due));
  Pass pass = { engine, cs_presence_get_local_node (engine), NULL, due, G_MAXINT64 };

  self->pass++;
  for (guint i = 0; i < engine->reach->order->len && pass.here != NULL && cs_presence_get_only_node (engine) == NULL;
       i++)
    {
      pass.entry = engine->reach->order->pdata[i];
      for (guint j = 0; j < pass.entry->addresses->len; j++)
        {
          const CsReachAddress *address = pass.entry->addresses->pdata[j];

          if (address->path_key != NULL && cs_group_is_desired (cs_model_get_group (engine->model, pass.entry->id)))
            want_address (&pass, address, nodes);
        }
    }
  g_array_sort (due, compare_due);
  for (guint i = 0; i < due->len && g_hash_table_size (self->running) < RUNNING_MAX; i++)
    begin (&pass, &g_array_index (due, Due, i));
  g_hash_table_foreach_remove (self->watches, drop_unwanted_cb, engine);
  return pass.next_us;
}

/* Counts a miss, or with FALSE ends the run of misses. Returns whether the run is long enough to count. */
static gboolean
count (CsEngine *engine, Misses *misses, gboolean is_miss, gint64 patience_us, guint factor)
{
  misses->count = is_miss ? misses->count + 1 : 0;
  if (misses->count == 1)
    misses->since_us = engine->now.steady_us;
  return misses->count >= MISSES_MIN * factor && engine->now.steady_us - misses->since_us >= patience_us * factor;
}

static char *
describe_gateway (const Watch *watch, const char *gateway, guint level)
{
  if (level == CS_GATEWAY_NO_ROUTE)
    return g_strdup_printf (_ ("the route to the gateway %s is gone"), watch->subject);
  return g_strdup_printf (_ ("the gateway %s does not answer"), gateway);
}

/* A gateway that has never answered a ping is not expected to. */
static GVariant *
judge_path (CsEngine *engine, Watch *watch, GVariant *output)
{
  const char *own = "", *gateway = "";
  g_autofree char *message = NULL;
  gboolean hears_peer = FALSE, is_miss, is_lost;
  CsSight sight = CS_SIGHT_UNKNOWN;
  guint level = 0;

  g_variant_lookup (output, "gateway", "&s", &gateway);
  g_variant_lookup (output, "peer-answers", "b", &hears_peer);
  g_variant_lookup (output, "gateway-level", "u", &level);
  if (!g_variant_lookup (output, "own-address", "&s", &own))
    sight = CS_SIGHT_ELSEWHERE;
  level = MIN (level, CS_GATEWAY_ANSWERS);
  if (level >= CS_GATEWAY_ON_LINK)
    {
      watch->best = g_str_equal (watch->subject, gateway) ? MAX (watch->best, level) : level;
      g_free (watch->subject);
      watch->subject = g_strdup (gateway);
      sight = CS_SIGHT_GOOD;
    }
  is_miss = sight != CS_SIGHT_ELSEWHERE && (level < watch->best || level == CS_GATEWAY_SILENT);
  is_lost = count (engine, &watch->misses, is_miss, GATEWAY_PATIENCE_US, 1);
  if (is_miss)
    {
      sight = !is_lost ? CS_SIGHT_MISSED : watch->best != 0 ? CS_SIGHT_LOST : CS_SIGHT_NEVER;
      message = describe_gateway (watch, gateway, level);
    }
  else if (g_variant_lookup (output, "no-gateway", "b", NULL))
    message = g_strdup (_ ("it has no default gateway"));
  return g_variant_new (CS_SIGHTING_TYPE, sight, level, hears_peer, G_GUINT64_CONSTANT (0), own,
                        message != NULL ? message : "");
}

static GVariant *
judge_request (CsEngine *engine, Watch *watch, CsRequestResult result, const char *message)
{
  gint64 patience_us = result == CS_REQUEST_RESET ? watch->reset_patience_us : watch->patience_us;
  guint factor = result == CS_REQUEST_ERROR ? ERROR_FACTOR : 1;
  gboolean is_miss = result >= CS_REQUEST_ERROR;
  /* Any answer of the server proves that this node is connected. */
  gboolean is_connected = watch->is_connected || result != CS_REQUEST_BLOCKED;
  gboolean is_lost = count (engine, &watch->misses, is_miss, patience_us, factor);
  gboolean is_sure = count (engine, &watch->sure_misses, is_miss && is_connected, patience_us, factor);
  CsSight sight = is_lost ? CS_SIGHT_LOST : is_miss ? CS_SIGHT_MISSED : CS_SIGHT_GOOD;
  g_autofree char *took = NULL;

  if (watch->misses.count == 1)
    watch->first_miss_us = watch->ended_us - watch->began_us;
  took = g_strdup_printf ("%" G_GINT64_FORMAT, watch->first_miss_us / G_TIME_SPAN_MILLISECOND);
  return g_variant_new (CS_SIGHTING_TYPE, result == CS_REQUEST_UNKNOWN ? CS_SIGHT_UNKNOWN : sight,
                        result == CS_REQUEST_RESET, is_sure, watch->token, is_miss ? took : "", is_miss ? message : "");
}

/* Nothing listens on a standby, so a reset shows that its port is open. */
static GVariant *
judge_port (CsEngine *engine, Watch *watch, CsRequestResult result, const char *message)
{
  gboolean is_miss = result == CS_REQUEST_BLOCKED && watch->is_connected;
  gboolean is_lost = count (engine, &watch->misses, is_miss, 0, 1);
  CsSight sight = !is_lost ? CS_SIGHT_MISSED : watch->best != 0 ? CS_SIGHT_LOST : CS_SIGHT_NEVER;

  if (!is_miss)
    sight = result == CS_REQUEST_BLOCKED || result == CS_REQUEST_UNKNOWN ? CS_SIGHT_UNKNOWN : CS_SIGHT_GOOD;
  watch->best |= sight == CS_SIGHT_GOOD;
  return g_variant_new (CS_SIGHTING_TYPE, sight, 0, FALSE, G_GUINT64_CONSTANT (0), watch->subject,
                        is_miss ? message : "");
}

/* See cs_engine_observed(). */
void
cs_observer_take (CsEngine *engine, guint64 ticket, GVariant *output)
{
  const char *key = g_hash_table_lookup (engine->observer->running, &ticket), *message = "";
  Watch *watch = key != NULL ? g_hash_table_lookup (engine->observer->watches, key) : NULL;
  guint result = CS_REQUEST_UNKNOWN;

  g_hash_table_remove (engine->observer->running, &ticket);
  engine->reach->is_due = TRUE;
  if (watch == NULL || watch->ticket != ticket)
    return;
  watch->ticket = 0;
  watch->ended_us = engine->now.steady_us;
  if (watch->kind == WATCH_PATH)
    {
      cs_reach_gossip_publish (engine, watch->key, output != NULL ? judge_path (engine, watch, output) : NULL);
      return;
    }
  if (output != NULL && g_variant_lookup (output, "message", "&s", &message))
    g_variant_lookup (output, "result", "u", &result);
  if (result > CS_REQUEST_BLOCKED)
    result = CS_REQUEST_UNKNOWN;
  cs_reach_gossip_publish (engine, watch->key,
                           (watch->kind == WATCH_PORT ? judge_port : judge_request) (engine, watch, result, message));
}
