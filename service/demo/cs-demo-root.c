/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <gio/gunixsocketaddress.h>
#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-alert-wire.h"
#include "cs-corosync-conf.h"
#include "cs-demo-agents.h"
#include "cs-demo-root.h"
#include "cs-fence-operations.h"
#include "cs-setup-wire.h"

#define REQUEST_MAX (256 * 1024)
#define N_THREADS 16
#define SWITCH_US (700 * G_TIME_SPAN_MILLISECOND) /* a power supply takes its time */

struct _CsDemoRoot
{
  char *setup_socket;
  char *fence_socket;
  char *alert_socket;
  GSocketService *setup;
  GSocketService *fence;
  GSocketService *alert;
  CsDemoRootAsked asked;
  CsDemoRootTask task;
  gpointer user_data;
};

/* A question of a thread to the main loop. */
typedef struct
{
  CsDemoRoot *root;
  const char *operation;
  const char *name;
  GVariant *nodes;
  GVariant *task_fields; /* set for a task, whose answer is task_result */
  GVariant *task_result;
  gboolean answer;
  gboolean is_answered;
  GMutex lock;
  GCond cond;
} Question;

static gboolean
answer_cb (gpointer user_data)
{
  Question *question = user_data;
  CsDemoRoot *root = question->root;

  if (question->task_fields != NULL)
    question->task_result = root->task (question->operation, question->task_fields, root->user_data);
  else
    question->answer = root->asked (question->operation, question->name, question->nodes, root->user_data);
  g_mutex_lock (&question->lock);
  question->is_answered = TRUE;
  g_cond_signal (&question->cond);
  g_mutex_unlock (&question->lock);
  return G_SOURCE_REMOVE;
}

static void
await_answer (Question *question)
{
  g_mutex_init (&question->lock);
  g_cond_init (&question->cond);
  g_idle_add_full (G_PRIORITY_DEFAULT, answer_cb, question, NULL);
  g_mutex_lock (&question->lock);
  while (!question->is_answered)
    g_cond_wait (&question->cond, &question->lock);
  g_mutex_unlock (&question->lock);
  g_mutex_clear (&question->lock);
  g_cond_clear (&question->cond);
}

static gboolean
ask (CsDemoRoot *self,
     const char *operation,
     const char *name,
     GVariant   *nodes)
{
  Question question = { self, operation, name, nodes };

  await_answer (&question);
  return question.answer;
}

static GVariant *
nothing (void)
{
  return g_variant_new_array (G_VARIANT_TYPE ("{sv}"), NULL, 0);
}

static GVariant *
refuse (const char *what)
{
  g_autofree char *message = g_strdup_printf (_("Demo machines are simulated and do not support “%s”"), what);

  return g_variant_new ("(us@a{sv})", CLUSTER_ERROR_UNSUPPORTED + 1, message, nothing ());
}

static gboolean
setup_cb (GThreadedSocketService *service,
          GSocketConnection      *connection,
          GObject                *source,
          gpointer                user_data)
{
  static const char *const tasks[] = { "start-command", "poll-command", "read-output", "reboot", NULL };
  CsDemoRoot *self = user_data;
  GSocket *socket = g_socket_connection_get_socket (connection);
  g_autoptr(GVariant) request = cs_setup_wire_read (socket, CS_SETUP_REQUEST_TYPE, NULL), fields = NULL, nodes = NULL;
  const char *operation;

  if (request == NULL)
    return TRUE;
  g_variant_get (request, "(&s@a{sv})", &operation, &fields);
  nodes = g_variant_lookup_value (fields, "nodes", CS_COROSYNC_NODES_TYPE);
  if (g_str_equal (operation, "update") && nodes != NULL)
    ask (self, "nodes", "", nodes);
  else if (g_str_equal (operation, "remove"))
    ask (self, operation, "", NULL);
  else if (g_strv_contains (tasks, operation))
    {
      Question question = { .root = self, .operation = operation, .task_fields = fields };

      await_answer (&question);
      cs_setup_wire_write (socket, g_variant_new ("(us@a{sv})", 0, "", question.task_result), NULL);
      return TRUE;
    }
  else if (g_str_equal (operation, "read-key"))
    {
      /* Messages never leave the process: any key will do. */
      cs_setup_wire_write (socket, g_variant_new_parsed ("(uint32 0, '', {'key': <b'demo'>})"), NULL);
      return TRUE;
    }
  else if (!g_str_equal (operation, "write-key") && !g_str_equal (operation, "reload") && !g_str_equal (operation, "leave"))
    {
      cs_setup_wire_write (socket, refuse (operation), NULL);
      return TRUE;
    }
  cs_setup_wire_write (socket, g_variant_new ("(us@a{sv})", 0, "", nothing ()), NULL);
  return TRUE;
}

static GVariant *
run_agent (CsDemoRoot *self,
           GVariant   *request)
{
  const char *operation, *agent, *name, *plug;
  gboolean has_power = FALSE;
  GVariantDict result;

  g_variant_get (request, "(&s&s&s&su@a{ss})", &operation, &agent, &name, &plug, NULL, NULL);
  if (g_str_equal (operation, "metadata") || g_str_equal (operation, "agents"))
    {
      GVariant *told = g_str_equal (operation, "agents") ? cs_demo_agents_list () : cs_demo_agents_describe (agent);

      return told != NULL ? g_variant_new ("(us@a{sv})", 0, "", told) : refuse (agent);
    }
  if (g_str_equal (operation, "list"))
    return refuse (operation);
  if (g_str_equal (operation, "reboot") || g_str_equal (operation, "hold-off"))
    operation = "off"; /* the simulated agents never prefer a reset */
  if (g_str_equal (operation, "off") || g_str_equal (operation, "on"))
    g_usleep (SWITCH_US);
  if (!g_str_equal (operation, "monitor"))
    has_power = ask (self, operation, name, NULL);
  g_variant_dict_init (&result, NULL);
  g_variant_dict_insert (&result, "status", "s", !g_str_equal (operation, "status") ? "" : has_power ? "on" : "off");
  g_variant_dict_insert (&result, "output", "s", "");
  g_variant_dict_insert (&result, "verified", "b", g_str_equal (operation, "off"));
  return g_variant_new ("(us@a{sv})", 0, "", g_variant_dict_end (&result));
}

/* As cluster-fence: a service keeps its connection for the next call. */
static gboolean
fence_cb (GThreadedSocketService *service,
          GSocketConnection      *connection,
          GObject                *source,
          gpointer                user_data)
{
  GSocket *socket = g_socket_connection_get_socket (connection);
  gssize n;

  do
    {
      char *data = g_malloc (REQUEST_MAX);
      g_autoptr(GVariant) request = NULL, answer = NULL;

      n = g_socket_receive (socket, data, REQUEST_MAX, NULL, NULL);
      request = g_variant_ref_sink (g_variant_new_from_data (CS_FENCE_REQUEST_TYPE, data, MAX (n, 0), FALSE, g_free, data));
      if (n <= 0 || !g_variant_is_normal_form (request))
        break;
      answer = g_variant_ref_sink (run_agent (user_data, request));
      n = g_socket_send (socket, g_variant_get_data (answer), g_variant_get_size (answer), NULL, NULL);
    }
  while (n > 0);
  return TRUE;
}

/* As cluster-alert, but nothing leaves the machine. */
static gboolean
alert_cb (GThreadedSocketService *service,
          GSocketConnection      *connection,
          GObject                *source,
          gpointer                user_data)
{
  g_autoptr(GVariant) reply = g_variant_ref_sink (g_variant_new ("(us)", CS_ALERT_DELIVERED, ""));
  GSocket *socket = g_socket_connection_get_socket (connection);
  char ignored[4096];

  while (g_socket_receive (socket, ignored, sizeof ignored, NULL, NULL) > 0)
    continue;
  g_socket_send (socket, g_variant_get_data (reply), g_variant_get_size (reply), NULL, NULL);
  return TRUE;
}

static GSocketService *
listen_at (const char   *path,
           GSocketType   type,
           GCallback     run,
           CsDemoRoot   *self,
           GError      **error)
{
  g_autoptr(GSocketAddress) address = g_unix_socket_address_new (path);
  g_autoptr(GSocket) socket = g_socket_new (G_SOCKET_FAMILY_UNIX, type, G_SOCKET_PROTOCOL_DEFAULT, error);
  g_autoptr(GSocketService) service = g_threaded_socket_service_new (N_THREADS);

  if (socket == NULL || !g_socket_bind (socket, address, TRUE, error) || !g_socket_listen (socket, error) ||
      !g_socket_listener_add_socket (G_SOCKET_LISTENER (service), socket, NULL, error))
    return NULL;
  g_signal_connect (service, "run", run, self);
  g_socket_service_start (service);
  return g_steal_pointer (&service);
}

/**
 * cs_demo_root_new:
 * @folder: where to listen
 * @asked: carries out what is asked for
 * @task: simulates the steps of an update
 * @user_data: for @asked and @task
 * @error: nothing can listen there
 *
 * Returns: (transfer full) (nullable): ready to be asked
 */
CsDemoRoot *
cs_demo_root_new (const char       *folder,
                  CsDemoRootAsked   asked,
                  CsDemoRootTask    task,
                  gpointer          user_data,
                  GError          **error)
{
  g_autoptr(CsDemoRoot) self = g_new0 (CsDemoRoot, 1);

  self->asked = asked;
  self->task = task;
  self->user_data = user_data;
  self->setup_socket = g_build_filename (folder, "setup", NULL);
  self->fence_socket = g_build_filename (folder, "fence", NULL);
  self->alert_socket = g_build_filename (folder, "alert", NULL);
  self->setup = listen_at (self->setup_socket, G_SOCKET_TYPE_STREAM, G_CALLBACK (setup_cb), self, error);
  if (self->setup != NULL)
    self->fence = listen_at (self->fence_socket, G_SOCKET_TYPE_SEQPACKET, G_CALLBACK (fence_cb), self, error);
  if (self->fence != NULL)
    self->alert = listen_at (self->alert_socket, G_SOCKET_TYPE_STREAM, G_CALLBACK (alert_cb), self, error);
  return self->alert != NULL ? g_steal_pointer (&self) : NULL;
}

static void
stop (GSocketService *service)
{
  if (service == NULL)
    return;
  g_socket_service_stop (service);
  g_socket_listener_close (G_SOCKET_LISTENER (service));
  g_object_unref (service);
}

/**
 * cs_demo_root_free:
 * @self: (transfer full): at the end of the program: who still waits for an answer gets none
 */
void
cs_demo_root_free (CsDemoRoot *self)
{
  stop (self->setup);
  stop (self->fence);
  stop (self->alert);
  g_free (self->alert_socket);
  g_free (self->setup_socket);
  g_free (self->fence_socket);
  g_free (self);
}

/**
 * cs_demo_root_get_setup_socket:
 * @self: an object
 *
 * Returns: (transfer none): where cluster-setup is asked
 */
const char *
cs_demo_root_get_setup_socket (CsDemoRoot *self)
{
  return self->setup_socket;
}

/**
 * cs_demo_root_get_fence_socket:
 * @self: an object
 *
 * Returns: (transfer none): where cluster-fence is asked
 */
const char *
cs_demo_root_get_fence_socket (CsDemoRoot *self)
{
  return self->fence_socket;
}

const char *
cs_demo_root_get_alert_socket (CsDemoRoot *self)
{
  return self->alert_socket;
}
