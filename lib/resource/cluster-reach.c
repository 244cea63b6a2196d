/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <glib/gi18n-lib.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "cluster-reach.h"
#include "cluster-resource-health.h"
#include "cluster-resource-private.h"

#define WAIT_S 3
/* The next call gets an answer that came late, unless it is older than this. */
#define FRESH_US (10 * G_TIME_SPAN_SECOND)
/* After an outage, the nodes reconnect at different times. TCP retransmits at least this often. */
#define RECONNECT_US (2 * G_TIME_SPAN_MINUTE)
#define BLOCK_BYTES 4096

/* A read can block for any time, so it has a thread of its own. Each storage has at most one. */
typedef struct
{
  char *storage;
  gint64 began;
  gint64 ended; /* 0 while the thread runs */
  gboolean is_delivered;
  ClusterReach result;
} Test;

static GMutex lock;
static GCond ended;
static GHashTable *tests; /* storage -> Test */

/* Bypasses the page cache. Returns: 0 or an errno */
static int
read_block (const char *path)
{
  _Alignas (BLOCK_BYTES) char block[BLOCK_BYTES];
  struct stat info;
  int fd, code;

  if (stat (path, &info) != 0)
    return errno;
  if (!S_ISREG (info.st_mode) && !S_ISBLK (info.st_mode))
    return ENOTBLK;
  fd = open (path, O_RDONLY | O_DIRECT | O_NONBLOCK | O_CLOEXEC);
  if (fd < 0)
    return errno;
  code = read (fd, block, sizeof block) < 0 ? errno : 0;
  close (fd);
  return code;
}

static ClusterReach
test_path (const char *path)
{
  int code = read_block (path);
  struct statvfs info;

  /* An export may refuse root, and a file system may lack direct I/O. This call also reaches the server. */
  if (code == EACCES || code == EINVAL)
    code = statvfs (path, &info) == 0 ? 0 : errno;
  if (code == EIO || code == ETIMEDOUT || code == ENOTCONN || code == EHOSTDOWN || code == ESTALE)
    return CLUSTER_REACH_FAILS;
  return code == 0 ? CLUSTER_REACH_ANSWERS : CLUSTER_REACH_UNKNOWN;
}

static ClusterReach
test_server (const char *address)
{
  g_autoptr (GSocketClient) client =
    g_object_new (G_TYPE_SOCKET_CLIENT, "enable-proxy", FALSE, "timeout", WAIT_S, NULL);
  g_autoptr (GSocketConnection) connection = g_socket_client_connect_to_host (client, address, 0, NULL, NULL);

  return connection != NULL ? CLUSTER_REACH_ANSWERS : CLUSTER_REACH_FAILS;
}

static gpointer
run (gpointer data)
{
  Test *test = data;
  ClusterReach result = g_path_is_absolute (test->storage) ? test_path (test->storage) : test_server (test->storage);
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&lock);

  test->result = result;
  test->ended = g_get_monotonic_time ();
  g_cond_broadcast (&ended);
  return NULL;
}

/* @storage is the path of a file or device, or HOST:PORT. Blocks for at most 3 s. */
ClusterReach
cluster_reach_test (const char *storage)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&lock);
  gint64 now = g_get_monotonic_time ();
  Test *test;

  if (tests == NULL)
    tests = g_hash_table_new (g_str_hash, g_str_equal);
  test = g_hash_table_lookup (tests, storage);
  if (test == NULL)
    {
      test = g_new (Test, 1);
      *test = (Test){ g_strdup (storage), .is_delivered = TRUE };
      g_hash_table_insert (tests, test->storage, test);
    }
  if (test->is_delivered || (test->ended != 0 && now - test->ended > FRESH_US))
    {
      *test = (Test){ test->storage, now, .result = CLUSTER_REACH_SILENT };
      g_thread_unref (g_thread_new ("reach", run, test));
    }
  while (test->ended == 0 && g_cond_wait_until (&ended, &lock, test->began + WAIT_S * G_TIME_SPAN_SECOND))
    continue;
  test->is_delivered = test->ended != 0;
  return test->result;
}

/* Answers CLUSTER_REACH_VERB for cluster_reach_compare(). */
ClusterResourceResult
cluster_reach_control (GVariant *input, GVariant **output, GError **error)
{
  const char *storage;
  gboolean is_reachable = g_variant_lookup (input, "storage", "&s", &storage) && *storage != '\0'
                          && cluster_reach_test (storage) == CLUSTER_REACH_ANSWERS;

  *output = g_variant_new_parsed ("{'reachable': <%b>}", is_reachable);
  return CLUSTER_RESOURCE_DONE;
}

/* Sends the floating @input to the other possible owners. Blocks. Returns: the names of those that answer with yes */
char **
cluster_reach_ask_standbys (ClusterResource *resource, GVariant *input)
{
  g_autoptr (GVariant) arguments = g_variant_ref_sink (g_variant_new ("(s)", resource->id));
  g_autoptr (GVariant) options =
    g_variant_ref_sink (g_variant_new_parsed ("{'type': <%s>, 'input': %v}", resource->type_name, input));
  g_autoptr (GVariant) reply = NULL;

  if (resource->ask != NULL)
    reply = resource->ask (resource->ask_data, "PollStandbys", arguments, options,
                           cluster_resource_get_cancellable (resource), NULL);
  if (reply == NULL || !g_variant_is_of_type (reply, G_VARIANT_TYPE_STRING_ARRAY))
    return g_new0 (char *, 1);
  return g_variant_dup_strv (reply, NULL);
}

/* Call it at each check while this node lacks @storage. Unless a standby reaches that, it advances @excused_until, the
 * monotonic time before which a failover would be pointless. Returns: whether that time is still ahead */
gboolean
cluster_reach_compare (ClusterResource *resource, const char *storage, gint64 *excused_until)
{
  g_auto (GStrv) nodes = cluster_reach_ask_standbys (resource, g_variant_new_parsed ("{'storage': <%s>}", storage));

  if (nodes[0] == NULL)
    *excused_until = g_get_monotonic_time () + RECONNECT_US;
  return g_get_monotonic_time () < *excused_until;
}

/* Whether a storage resource may outlast its check's timeout. A value that the user has set keeps its meaning. */
gboolean
cluster_reach_may_wait (ClusterResource *resource)
{
  return cluster_resource_was_started (resource) && !cluster_resource_is_cancelled (resource)
         && !cluster_resource_is_set (resource, "CheckTimeoutMs");
}

/* Lists the wait for the storage of @path as an outage. NULL ends it. */
void
cluster_reach_report_wait (ClusterResource *resource, const char *path)
{
  g_autofree char *message = NULL;

  if (path != NULL)
    message = g_strdup_printf (
      _ ("The storage of “%s” does not respond. A failover would not help, so the cluster waits"), path);
  cluster_resource_set_degraded (resource, "outage", message, NULL);
}
