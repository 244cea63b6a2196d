/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include "cluster-question.h"
#include "cluster-remote-answer.h"

/*
 * cluster-bridge puts calls of its own between the messages of the bus: Ask (s question, b visible) → (s answer). They come from a name that nobody on the
 * bus can have, since the bus gives each message the sender's own. They are answered whatever the main loop does: a call that waits for polkit may block it.
 */
#define BRIDGE_NAME "org.cluster.Bridge"
/* One node needs no more. */
#define QUESTION_MAX 500
#define WAITING_MAX 8

typedef struct
{
  char *host;
  char *askpass;
  gboolean may_ask;
  GMutex one_at_a_time;
  int n_waiting; /* atomic */
} Answerer;

typedef struct
{
  Answerer *answerer; /* (owned) */
  GDBusConnection *connection; /* (owned) */
  GDBusMessage *call; /* (owned) */
} Question;

static void
clear_answerer (gpointer data)
{
  Answerer *self = data;

  g_free (self->host);
  g_free (self->askpass);
  g_mutex_clear (&self->one_at_a_time);
}

static void
release_answerer (gpointer data)
{
  g_atomic_rc_box_release_full (data, clear_answerer);
}

/* Whether it could steer the terminal, or turn what is written around. */
static gboolean
is_steering (gunichar c)
{
  return g_unichar_iscntrl (c) || (c >= 0x2028 && c <= 0x202e) || (c >= 0x2066 && c <= 0x2069);
}

/*
 * As ssh does it: whoever wrote the question, a person sees who asks. With one line break, as cluster-bridge makes it: more, or a long text, would push that
 * out of sight.
 */
static char *
make_question (const char *host,
               const char *text)
{
  GString *question = g_string_new (NULL);
  guint n_lines = 0;

  g_string_printf (question, "(%s) ", host);
  for (guint n = 0; *text != '\0' && n < QUESTION_MAX; text = g_utf8_next_char (text), n++)
    {
      gunichar c = g_utf8_get_char (text);

      g_string_append_unichar (question, (c == '\n' ? n_lines++ > 0 : is_steering (c)) ? '?' : c);
    }
  return g_string_free (question, FALSE);
}

static GDBusMessage *
make_reply (Question *self)
{
  GVariant *arguments = g_dbus_message_get_body (self->call);
  g_autoptr(GError) error = NULL;
  g_autofree char *question = NULL, *answer = NULL;
  GDBusMessage *reply;
  const char *text;
  gboolean is_visible;

  if (!self->answerer->may_ask || arguments == NULL || !g_variant_is_of_type (arguments, G_VARIANT_TYPE ("(sb)")))
    return g_dbus_message_new_method_error_literal (self->call, "org.freedesktop.DBus.Error.NotSupported", "The client cannot prompt for a password");
  g_variant_get (arguments, "(&sb)", &text, &is_visible);
  question = make_question (self->answerer->host, text);
  g_mutex_lock (&self->answerer->one_at_a_time);
  if (g_dbus_connection_is_closed (self->connection))
    g_set_error_literal (&error, G_IO_ERROR, G_IO_ERROR_CLOSED, "The prompt was canceled");
  else
    answer = cluster_question_ask (self->answerer->askpass, question, is_visible, &error);
  g_mutex_unlock (&self->answerer->one_at_a_time);
  if (answer == NULL)
    return g_dbus_message_new_method_error_literal (self->call, "org.freedesktop.DBus.Error.Failed", error->message);
  reply = g_dbus_message_new_method_reply (self->call);
  g_dbus_message_set_body (reply, g_variant_new ("(s)", answer));
  explicit_bzero (answer, strlen (answer));
  return reply;
}

static gpointer
answer_thread (gpointer data)
{
  Question *self = data;
  g_autoptr(GDBusMessage) reply = make_reply (self);

  g_atomic_int_add (&self->answerer->n_waiting, -1);
  g_dbus_connection_send_message (self->connection, reply, G_DBUS_SEND_MESSAGE_FLAGS_NONE, NULL, NULL);
  g_object_unref (self->connection);
  g_object_unref (self->call);
  release_answerer (self->answerer);
  g_free (self);
  return NULL;
}

static GDBusMessage *
filter (GDBusConnection *connection,
        GDBusMessage    *message,
        gboolean         is_incoming,
        gpointer         user_data)
{
  Answerer *self = user_data;
  Question *question;

  if (!is_incoming || g_dbus_message_get_message_type (message) != G_DBUS_MESSAGE_TYPE_METHOD_CALL
      || g_strcmp0 (g_dbus_message_get_sender (message), BRIDGE_NAME) != 0)
    return message;
  if (g_atomic_int_add (&self->n_waiting, 1) >= WAITING_MAX)
    {
      g_atomic_int_add (&self->n_waiting, -1);
      g_object_unref (message);
      return NULL;
    }
  question = g_new0 (Question, 1);
  question->answerer = g_atomic_rc_box_acquire (self);
  question->connection = g_object_ref (connection);
  question->call = message;
  g_thread_unref (g_thread_new ("question", answer_thread, question));
  return NULL;
}

/*
 * cluster_remote_answer:
 * @connection: to a node's message bus, through cluster-bridge
 * @host: that node, as the person at this machine calls it
 * @askpass: (nullable): as for cluster_question_ask()
 * @may_ask: whether anybody may be asked
 *
 * Answers the questions of the node from now on, in threads of their own.
 */
void
cluster_remote_answer (GDBusConnection *connection,
                       const char      *host,
                       const char      *askpass,
                       gboolean         may_ask)
{
  Answerer *self = g_atomic_rc_box_new0 (Answerer);

  self->host = g_strdup (host);
  self->askpass = g_strdup (askpass);
  self->may_ask = may_ask;
  g_mutex_init (&self->one_at_a_time);
  g_dbus_connection_add_filter (connection, filter, self, release_answerer);
}
