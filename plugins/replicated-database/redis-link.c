/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "redis-link.h"

#define REPLY_SIZE_MAX (1 << 20)

struct _RedisLink
{
  GSocketConnection *connection;
  GString *received;
};

static gboolean
convert_error (GError *problem, GError **error)
{
  if (g_error_matches (problem, G_IO_ERROR, G_IO_ERROR_TIMED_OUT))
    g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_TIMED_OUT, _ ("Redis does not respond"));
  else if (problem == NULL)
    g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
                         _ ("Redis closed the connection or sent an invalid reply"));
  else if (g_error_matches (problem, G_IO_ERROR, G_IO_ERROR_CONNECTION_REFUSED))
    g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY, problem->message);
  else
    g_propagate_error (error, g_error_copy (problem));
  return FALSE;
}

static gboolean
receive (RedisLink *link, GCancellable *cancellable, GError **error)
{
  GInputStream *input = g_io_stream_get_input_stream (G_IO_STREAM (link->connection));
  g_autoptr (GError) problem = NULL;
  char buffer[4096];
  gssize count = g_input_stream_read (input, buffer, sizeof buffer, cancellable, &problem);

  if (count <= 0 || link->received->len > REPLY_SIZE_MAX)
    return convert_error (problem, error);
  g_string_append_len (link->received, buffer, count);
  return TRUE;
}

/* Removes @length bytes and the line end after them. A negative length takes one line. */
static char *
take (RedisLink *link, gssize length, GCancellable *cancellable, GError **error)
{
  GString *received = link->received;
  char *text;

  while (length < 0 ? strstr (received->str, "\r\n") == NULL : received->len < (gsize) length + 2)
    if (!receive (link, cancellable, error))
      return NULL;
  if (length < 0)
    length = strstr (received->str, "\r\n") - received->str;
  text = g_utf8_make_valid (received->str, length);
  g_string_erase (received, 0, length + 2);
  return text;
}

static int
classify_error (const char *line)
{
  if (g_str_has_prefix (line, "-BUSY") || g_str_has_prefix (line, "-ERR max number of clients"))
    return CLUSTER_ERROR_BUSY;
  return g_str_has_prefix (line, "-LOADING") ? CLUSTER_ERROR_NOT_READY : CLUSTER_ERROR_FAILED;
}

/* @all, unless it is NULL, gets every element of an array. */
static char *
read_reply (RedisLink *link, GString *all, GCancellable *cancellable, GError **error)
{
  g_autofree char *value = NULL;

  for (gint64 left = 1; left > 0; left--)
    {
      g_autofree char *line = take (link, -1, cancellable, error);
      gint64 number;

      if (line == NULL)
        return NULL;
      if (*line == '-' || *line == '\0')
        {
          g_set_error (error, CLUSTER_ERROR, classify_error (line), _ ("Redis reports: %s"), line + (*line == '-'));
          return NULL;
        }
      number = CLAMP (g_ascii_strtoll (line + 1, NULL, 10), -1, REPLY_SIZE_MAX);
      if (*line == '*')
        left += MAX (number, 0);
      g_free (value);
      value = *line == '$' && number >= 0 ? take (link, (gssize) number, cancellable, error) : g_strdup (line + 1);
      if (value == NULL)
        return NULL;
      if (all != NULL && *line != '*')
        g_string_append_printf (all, "%s\n", value);
    }
  return g_steal_pointer (&value);
}

static char *
call (RedisLink *link, const char *const *words, GString *all, GCancellable *cancellable, GError **error)
{
  GOutputStream *output = g_io_stream_get_output_stream (G_IO_STREAM (link->connection));
  g_autoptr (GString) request = g_string_new (NULL);
  g_autoptr (GError) problem = NULL;

  g_string_printf (request, "*%u\r\n", g_strv_length ((char **) words));
  for (guint i = 0; words[i] != NULL; i++)
    g_string_append_printf (request, "$%zu\r\n%s\r\n", strlen (words[i]), words[i]);
  if (g_output_stream_write_all (output, request->str, request->len, NULL, cancellable, &problem))
    return read_reply (link, all, cancellable, error);
  convert_error (problem, error);
  return NULL;
}

RedisLink *
redis_link_open (const char *address, guint16 port, guint timeout_s, GCancellable *cancellable, GError **error)
{
  g_autoptr (GSocketClient) client =
    g_object_new (G_TYPE_SOCKET_CLIENT, "timeout", timeout_s, "enable-proxy", FALSE, NULL);
  g_autoptr (GSocketAddress) target = g_inet_socket_address_new_from_string (address, port);
  g_autoptr (GError) problem = NULL;
  GSocketConnection *connection =
    g_socket_client_connect (client, G_SOCKET_CONNECTABLE (target), cancellable, &problem);
  RedisLink *link;

  if (connection == NULL)
    {
      convert_error (problem, error);
      return NULL;
    }
  link = g_new (RedisLink, 1);
  link->connection = connection;
  link->received = g_string_new (NULL);
  return link;
}

char *
redis_link_call (RedisLink *link, const char *const *words, GCancellable *cancellable, GError **error)
{
  return call (link, words, NULL, cancellable, error);
}

char *
redis_link_list (RedisLink *link, const char *const *words, GCancellable *cancellable, GError **error)
{
  GString *all = g_string_new (NULL);
  g_autofree char *last = call (link, words, all, cancellable, error);

  return g_string_free (all, last == NULL);
}

void
redis_link_free (RedisLink *link)
{
  g_object_unref (link->connection);
  g_string_free (link->received, TRUE);
  g_free (link);
}

char *
redis_link_get_field (const char *info, const char *name)
{
  g_autofree char *label = g_strconcat ("\n", name, ":", NULL);
  const char *value = strstr (info, label);

  if (value == NULL)
    return g_strdup ("");
  value += strlen (label);
  return g_strndup (value, strcspn (value, "\r\n"));
}
