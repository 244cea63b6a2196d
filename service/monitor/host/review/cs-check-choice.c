/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-check-choice.h"
#include "cs-health-request.h"
#include "cs-process-sockets.h"
#include "cs-process-work.h"

/* Chooses a health check for a running server by trying requests at its listeners, all listeners at once. */

#define TRIALS_MAX 16
#define FIRST_EPHEMERAL_PORT 32768
#define REQUEST_MS 1000
#define GREETING_US (250 * G_TIME_SPAN_MILLISECOND)

/* How much a passing request shows, in rising order. */
typedef enum
{
  PROOF_NONE,
  PROOF_PORT,
  PROOF_DATAGRAM,
  PROOF_CONNECTION,
  PROOF_HTTP,
  PROOF_PROTOCOL,
} Proof;

typedef struct
{
  const char *protocol;
  const char *address; /* where the requests go */
  guint port;
  gboolean is_public; /* it answers at the virtual IP address, so the URL needs no host */
  gboolean may_be_dns;
  GThread *thread;
  char *url;
  Proof proof;
} Trial;

static gboolean
attempt (Trial *trial, const char *scheme, const char *rest, Proof proof, CsHealthAnswer *answer)
{
  const char *host = trial->is_public ? "" : trial->address;
  g_autofree char *text = *host == '/'
                            ? g_strconcat (scheme, "://", host, NULL)
                            : g_strdup_printf (strchr (host, ':') != NULL ? "%s://[%s]:%u%s" : "%s://%s:%u%s", scheme,
                                               host, trial->port, rest);
  g_autoptr (CsHealthUrl) url = cs_health_url_parse (text, trial->address, NULL);
  g_autofree char *message = NULL;

  *answer = url != NULL ? cs_health_request_run (url, REQUEST_MS, &message) : CS_ANSWER_UNKNOWN;
  if (*answer != CS_ANSWER_PASSED)
    return FALSE;
  trial->url = g_steal_pointer (&text);
  trial->proof = proof;
  return TRUE;
}

/* A server that speaks first is no web server, and might log an HTTP request as an attack. */
static gboolean
greets (const Trial *trial)
{
  g_autoptr (GSocketAddress) target = g_inet_socket_address_new_from_string (trial->address, trial->port);
  g_autoptr (GSocket) socket = g_socket_new (g_socket_address_get_family (target), G_SOCKET_TYPE_STREAM, 0, NULL);

  if (socket == NULL)
    return FALSE;
  g_socket_set_blocking (socket, FALSE);
  g_socket_connect (socket, target, NULL, NULL);
  return g_socket_condition_timed_wait (socket, G_IO_IN, GREETING_US, NULL, NULL);
}

/* A server without a home page still proves that it works by rejecting the request. */
static gboolean
try_http (Trial *trial)
{
  static const char *const requests[][2] = {
    { "http", "/" }, { "https", "/" }, { "https", "/#status=200-499" }, { "http", "/#status=200-499" }
  };
  gboolean is_silent[2] = { FALSE, FALSE };
  CsHealthAnswer answer;

  for (guint i = 0; i < G_N_ELEMENTS (requests); i++)
    {
      gboolean is_tls = g_str_equal (requests[i][0], "https");

      if (is_silent[FALSE] || is_silent[is_tls])
        continue;
      if (attempt (trial, requests[i][0], requests[i][1], PROOF_HTTP, &answer))
        return TRUE;
      is_silent[is_tls] = answer == CS_ANSWER_TIMED_OUT;
    }
  return FALSE;
}

static gpointer
try_listener (gpointer data)
{
  static const char *const protocols[] = { "nfs", "postgresql", "redis", "smb" };
  Trial *trial = data;
  gboolean is_tcp = g_str_equal (trial->protocol, "tcp");
  CsHealthAnswer answer;

  if (g_str_equal (trial->protocol, "udp"))
    {
      if (!(trial->may_be_dns && attempt (trial, "dns", "", PROOF_PROTOCOL, &answer)))
        attempt (trial, "udp", "", PROOF_DATAGRAM, &answer);
      return NULL;
    }
  for (guint i = 0; is_tcp && i < G_N_ELEMENTS (protocols); i++)
    {
      const CsHealthScheme *scheme = cs_health_scheme_find (protocols[i]);

      if (scheme != NULL && scheme->port == trial->port && attempt (trial, scheme->name, "", PROOF_PROTOCOL, &answer))
        return NULL;
    }
  if (is_tcp && (greets (trial) ? attempt (trial, "greeting", "", PROOF_CONNECTION, &answer) : try_http (trial)))
    return NULL;
  if (!attempt (trial, "socket", "", PROOF_CONNECTION, &answer) && is_tcp)
    attempt (trial, "tcp", "", PROOF_PORT, &answer);
  return NULL;
}

static gboolean
is_loopback (const char *address)
{
  return g_str_has_prefix (address, "127.") || g_str_equal (address, "::1");
}

/* @port 0 is any port. */
static gboolean
has_listener (const GArray *all, const char *protocol, guint port, gboolean beyond_loopback)
{
  for (const Trial *other = (Trial *) all->data; other < (Trial *) all->data + all->len; other++)
    if (g_str_equal (other->protocol, protocol) && (port == 0 || other->port == port)
        && !(beyond_loopback && is_loopback (other->address)))
      return TRUE;
  return FALSE;
}

/* Returns whether a check of this listener would be valid on every node. */
static gboolean
aim (Trial *trial, const GArray *all, gboolean follows_addresses, const char *const *addresses)
{
  if (g_str_equal (trial->protocol, "unix"))
    return !has_listener (all, "tcp", 0, FALSE);
  /* A name server has the same port for both protocols. */
  trial->may_be_dns = trial->port == 53 || has_listener (all, "tcp", trial->port, FALSE);
  trial->is_public = g_str_equal (trial->address, "0.0.0.0")
                     || (follows_addresses && g_str_equal (trial->address, "127.0.0.1")
                         && has_listener (all, trial->protocol, trial->port, TRUE));
  if (trial->is_public || g_str_equal (trial->address, "::"))
    trial->address = trial->is_public ? "127.0.0.1" : "::1";
  return is_loopback (trial->address) || g_strv_contains (addresses, trial->address);
}

/* The best comes first. */
static int
compare_cb (gconstpointer a, gconstpointer b)
{
  const Trial *one = a, *other = b;

  if ((one->proof > PROOF_PORT) == (other->proof > PROOF_PORT) && one->is_public != other->is_public)
    return other->is_public - one->is_public;
  return one->proof != other->proof ? (int) other->proof - (int) one->proof : (int) one->port - (int) other->port;
}

/* For a module that knows only the server's main @process. It may listen at more addresses than the one that is tried.
 */
static void
add_ports_of (GArray *all, int process)
{
  g_autoptr (GArray) pids = cs_process_list_tree (process);
  g_autoptr (GHashTable) inodes = cs_process_list_sockets (pids);
  g_autoptr (GArray) sockets = cs_process_describe_sockets (inodes);

  for (guint i = 0; i < sockets->len; i++)
    {
      const CsTcpSocket *one = &g_array_index (sockets, CsTcpSocket, i);
      Trial trial = { .protocol = "tcp", .address = "127.0.0.1", .port = one->port };

      if (one->is_listener && one->port < FIRST_EPHEMERAL_PORT && !has_listener (all, "tcp", one->port, FALSE))
        g_array_append_val (all, trial);
    }
}

static GArray *
list_trials (GVariant *inspection, const char *const *addresses)
{
  g_autoptr (GVariant) listeners = g_variant_lookup_value (inspection, "listeners", G_VARIANT_TYPE ("aa{sv}"));
  g_autoptr (GArray) all = g_array_new (FALSE, FALSE, sizeof (Trial));
  GArray *trials = g_array_new (FALSE, FALSE, sizeof (Trial));
  gboolean follows_addresses = FALSE;
  int process;

  if (g_variant_lookup (inspection, "process", "i", &process))
    add_ports_of (all, process);
  g_variant_lookup (inspection, "follows-addresses", "b", &follows_addresses);
  for (gsize i = 0; listeners != NULL && i < g_variant_n_children (listeners); i++)
    {
      g_autoptr (GVariant) listener = g_variant_get_child_value (listeners, i);
      Trial trial = { 0 };

      if (g_variant_lookup (listener, "protocol", "&s", &trial.protocol)
          && g_variant_lookup (listener, "address", "&s", &trial.address)
          && g_variant_lookup (listener, "port", "u", &trial.port))
        g_array_append_val (all, trial);
    }
  for (guint i = 0; i < all->len; i++)
    {
      Trial trial = g_array_index (all, Trial, i);

      if (aim (&trial, all, follows_addresses, addresses))
        g_array_append_val (trials, trial);
    }
  g_array_sort (trials, compare_cb);
  return g_array_set_size (trials, MIN (trials->len, TRIALS_MAX));
}

/* Most servers log each HTTP request and each empty connection. Such checks run rarely, and the other nodes test only
 * the port, which the server does not notice. */
static void
describe (const Trial *trial, GVariantDict *properties)
{
  g_autofree char *port = g_strdup_printf ("tcp://:%u", trial->port);
  gboolean is_logged = trial->proof > PROOF_PORT && trial->proof < PROOF_PROTOCOL;

  g_variant_dict_insert (properties, "HealthCheck", "s", trial->url);
  if (is_logged)
    g_variant_dict_insert (properties, "HealthCheckIntervalMs", "u", trial->proof == PROOF_HTTP ? 10000 : 15000);
  if (is_logged && trial->proof != PROOF_HTTP)
    g_variant_dict_insert (properties, "HealthCheckMisses", "u", 2);
  if (is_logged || !trial->is_public)
    g_variant_dict_insert (properties, "OutsideCheck", "s",
                           trial->is_public && trial->proof != PROOF_DATAGRAM ? port : "gateway");
}

/* Returns the common properties of a check that passes now, as a floating a{sv} that may be empty. @inspection is the
 * output of the verb `inspect`, and @addresses are the virtual ones. Blocks for a few seconds at most. */
GVariant *
cs_check_choice_make (GVariant *inspection, const char *const *addresses)
{
  g_auto (GVariantDict) properties = G_VARIANT_DICT_INIT (NULL);
  g_autoptr (GArray) array = list_trials (inspection, addresses);
  Trial *trials = (Trial *) array->data;
  const Trial *best = NULL;

  for (guint i = 0; i < array->len; i++)
    trials[i].thread = g_thread_new ("check-choice", try_listener, &trials[i]);
  for (guint i = 0; i < array->len; i++)
    {
      g_thread_join (trials[i].thread);
      if (trials[i].url != NULL && (best == NULL || compare_cb (&trials[i], best) < 0))
        best = &trials[i];
    }
  if (best != NULL)
    describe (best, &properties);
  for (guint i = 0; i < array->len; i++)
    g_free (trials[i].url);
  return g_variant_dict_end (&properties);
}
