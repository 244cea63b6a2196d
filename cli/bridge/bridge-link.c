/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <fcntl.h>
#include <glib/gi18n-lib.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "bridge-link.h"

/*
 * Whole messages are passed on as they are, with a thread for each direction. Calls of the bridge itself come between those of the bus, under a name that
 * nobody has there: the bus gives each message the sender's own.
 */
#define BRIDGE_NAME "org.cluster.Bridge"
#define BRIDGE_PATH "/org/cluster/Bridge"

/* The beginning of a message, which says how long it is; its second byte says of what type. */
#define HEAD_SIZE 16
#define TYPE_AT 1

typedef struct
{
  BridgeAnswered answered;
  gpointer user_data;
  char *answer; /* (owned) (nullable) */
} Question;

struct _BridgeLink
{
  FILE *from_bus;        /* (owned) */
  FILE *from_workstation;
  int to_bus;
  GMutex lock;           /* for standard output and all below */
  guint32 last_serial;
  GHashTable *questions; /* (owned) (element-type guint Question): that wait for an answer, by serial */
};

static gboolean
write_all (int           fd,
           const guint8 *data,
           gsize         length)
{
  while (length > 0)
    {
      ssize_t written = TEMP_FAILURE_RETRY (write (fd, data, length));

      if (written < 0)
        return FALSE;
      data += written;
      length -= (gsize) written;
    }
  return TRUE;
}

/* FALSE: the other side is gone, or does not speak D-Bus. */
static gboolean
read_message (FILE       *from,
              GByteArray *message)
{
  gssize size;

  g_byte_array_set_size (message, HEAD_SIZE);
  if (fread (message->data, 1, HEAD_SIZE, from) != HEAD_SIZE)
    return FALSE;
  size = g_dbus_message_bytes_needed (message->data, HEAD_SIZE, NULL);
  if (size < HEAD_SIZE)
    return FALSE;
  g_byte_array_set_size (message, (guint) size);
  return fread (message->data + HEAD_SIZE, 1, (gsize) size - HEAD_SIZE, from) == (gsize) size - HEAD_SIZE;
}

/* ---- questions ---- */

static gboolean
answered_cb (gpointer user_data)
{
  Question *question = user_data;

  question->answered (question->answer, question->user_data);
  if (question->answer != NULL)
    explicit_bzero (question->answer, strlen (question->answer));
  g_free (question->answer);
  g_free (question);
  return G_SOURCE_REMOVE;
}

/* Whether @bytes is an answer to the bridge itself. A client of the bus hardly ever sends replies, so only these are looked into. */
static gboolean
take_answer (BridgeLink *self,
             GByteArray *bytes)
{
  guint8 type = bytes->data[TYPE_AT];
  g_autoptr(GDBusMessage) message = NULL;
  gpointer question = NULL;
  GVariant *body;

  if (type != G_DBUS_MESSAGE_TYPE_METHOD_RETURN && type != G_DBUS_MESSAGE_TYPE_ERROR)
    return FALSE;
  message = g_dbus_message_new_from_blob (bytes->data, bytes->len, G_DBUS_CAPABILITY_FLAGS_NONE, NULL);
  if (message == NULL || g_strcmp0 (g_dbus_message_get_destination (message), BRIDGE_NAME) != 0)
    return FALSE;

  g_mutex_lock (&self->lock);
  g_hash_table_steal_extended (self->questions, GUINT_TO_POINTER (g_dbus_message_get_reply_serial (message)), NULL, &question);
  g_mutex_unlock (&self->lock);
  body = g_dbus_message_get_body (message);
  if (question != NULL && type == G_DBUS_MESSAGE_TYPE_METHOD_RETURN && body != NULL && g_variant_is_of_type (body, G_VARIANT_TYPE ("(s)")))
    g_variant_get (body, "(s)", &((Question *) question)->answer);
  if (question != NULL)
    g_idle_add (answered_cb, question);
  explicit_bzero (bytes->data, bytes->len); /* a password may be in it */
  return TRUE;
}

/**
 * bridge_link_ask:
 * @self: a link
 * @question: what to ask the person at the workstation
 * @is_visible: whether what is typed may be seen
 * @answered: told the answer
 * @user_data: for @answered
 *
 * Asks.
 */
void
bridge_link_ask (BridgeLink     *self,
                 const char     *question,
                 gboolean        is_visible,
                 BridgeAnswered  answered,
                 gpointer        user_data)
{
  g_autoptr(GDBusMessage) call = g_dbus_message_new_method_call (NULL, BRIDGE_PATH, BRIDGE_NAME, "Ask");
  Question *waiting = g_new0 (Question, 1);
  g_autofree guint8 *bytes = NULL;
  gsize size;

  waiting->answered = answered;
  waiting->user_data = user_data;
  g_dbus_message_set_sender (call, BRIDGE_NAME);
  g_dbus_message_set_body (call, g_variant_new ("(sb)", question, is_visible));

  g_mutex_lock (&self->lock);
  g_dbus_message_set_serial (call, ++self->last_serial);
  bytes = g_dbus_message_to_blob (call, &size, G_DBUS_CAPABILITY_FLAGS_NONE, NULL);
  g_hash_table_insert (self->questions, GUINT_TO_POINTER (self->last_serial), waiting);
  /* When it does not get there, the workstation is gone, and with it this process. */
  write_all (STDOUT_FILENO, bytes, size);
  g_mutex_unlock (&self->lock);
}

/* ---- the two directions ---- */

static gpointer
workstation_thread (gpointer data)
{
  BridgeLink *self = data;
  g_autoptr(GByteArray) message = g_byte_array_new ();

  while (read_message (self->from_workstation, message))
    if (!take_answer (self, message) && !write_all (self->to_bus, message->data, message->len))
      break;
  _exit (0);
}

static gpointer
bus_thread (gpointer data)
{
  BridgeLink *self = data;
  g_autoptr(GByteArray) message = g_byte_array_new ();
  gboolean is_written = TRUE;

  while (is_written && read_message (self->from_bus, message))
    {
      g_mutex_lock (&self->lock);
      is_written = write_all (STDOUT_FILENO, message->data, message->len);
      g_mutex_unlock (&self->lock);
    }
  _exit (0);
}

/**
 * bridge_link_start:
 * @self: a link
 *
 * Passes messages on from now on. The process ends when either side does.
 */
void
bridge_link_start (BridgeLink *self)
{
  g_thread_unref (g_thread_new ("workstation", workstation_thread, self));
  g_thread_unref (g_thread_new ("bus", bus_thread, self));
}

/* The bus knows by the socket who is there; the words are those of the D-Bus specification. */
static gboolean
log_in (BridgeLink  *self,
        GError     **error)
{
  g_autofree char *uid = g_strdup_printf ("%u", geteuid ());
  g_autoptr(GString) words = g_string_new_len ("\0AUTH EXTERNAL ", 15);
  char line[256] = "";

  for (const char *p = uid; *p != '\0'; p++)
    g_string_append_printf (words, "%02x", (guint) *p);
  g_string_append (words, "\r\n");
  if (write_all (self->to_bus, (const guint8 *) words->str, words->len) && fgets (line, sizeof line, self->from_bus) != NULL
      && g_str_has_prefix (line, "OK ") && write_all (self->to_bus, (const guint8 *) "BEGIN\r\n", 7))
    return TRUE;
  g_set_error (error, G_IO_ERROR, G_IO_ERROR_PERMISSION_DENIED, _("The message bus rejected user %s: %s"), uid, g_strchomp (line));
  return FALSE;
}

/**
 * bridge_link_open:
 * @address: D-Bus address of the bus
 * @error: there is no bus, or it does not let this user in
 *
 * Connects to the bus, in the name of the user of this process.
 *
 * Returns: (transfer full) (nullable): a link, which lives as long as the process
 */
BridgeLink *
bridge_link_open (const char  *address,
                  GError     **error)
{
  g_autoptr(GIOStream) stream = g_dbus_address_get_stream_sync (address, NULL, NULL, error);
  BridgeLink *self;
  int fd;

  if (stream == NULL)
    return NULL;
  fd = fcntl (g_socket_get_fd (g_socket_connection_get_socket (G_SOCKET_CONNECTION (stream))), F_DUPFD_CLOEXEC, 3);
  fcntl (fd, F_SETFL, fcntl (fd, F_GETFL) & ~O_NONBLOCK);
  self = g_new0 (BridgeLink, 1);
  self->to_bus = fd;
  self->from_bus = fdopen (fd, "r");
  self->from_workstation = stdin;
  self->questions = g_hash_table_new (NULL, NULL);
  g_mutex_init (&self->lock);
  if (log_in (self, error))
    return self;
  fclose (self->from_bus);
  g_hash_table_unref (self->questions);
  g_free (self);
  return NULL;
}
