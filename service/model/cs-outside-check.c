/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "cs-outside-check.h"
#include "cs-secret.h"

/* The property OutsideCheck, and the request that follows from HealthCheck if it is empty. */

static guint16
parse_port (const char *text)
{
  guint64 port = 0;

  g_ascii_string_to_unsigned (text, 10, 1, G_MAXUINT16, &port, NULL);
  return (guint16) port;
}

static guint16
find_url_port (const char *word)
{
  g_autoptr (GUri) uri = g_uri_parse (word, G_URI_FLAGS_PARSE_RELAXED | G_URI_FLAGS_ENCODED, NULL);
  const CsHealthScheme *scheme = uri != NULL ? cs_health_scheme_find (g_uri_get_scheme (uri)) : NULL;

  if (uri != NULL && g_uri_get_port (uri) > 0)
    return (guint16) g_uri_get_port (uri);
  return scheme != NULL ? scheme->port : 0;
}

static gboolean
is_host (const char *word)
{
  return g_hostname_is_ip_address (word) || g_str_equal (word, "localhost");
}

/* Knows URLs, HOST:PORT, HOST PORT, and the usual options. Returns 0 if @word names no port. */
static guint16
find_word_port (const char *word, const char *next)
{
  static const char *const options[] = { "-p", "-P", "--port", NULL };
  g_autofree char *host = g_strndup (word, strcspn (word, ":/"));
  const char *rest = word + strlen (host);

  if (strstr (word, "://") != NULL)
    return find_url_port (word);
  if (g_str_has_prefix (word, "--port="))
    return parse_port (word + strlen ("--port="));
  if (next != NULL && (g_strv_contains (options, word) || is_host (word)))
    return parse_port (next);
  if (*rest == ':' && is_host (host))
    {
      g_autofree char *port = g_strndup (rest + 1, strcspn (rest + 1, "/"));

      return parse_port (port);
    }
  return 0;
}

/* Returns: (element-type guint16): the ports that @check, a URL or a command, names. Quotes only separate words here,
 * so that the script of `sh -c` is searched too. */
GArray *
cs_outside_check_list_ports (const char *check)
{
  g_auto (GStrv) words = g_regex_split_simple ("[\\s'\";|&]+", check, 0, 0);
  GArray *ports = g_array_new (FALSE, FALSE, sizeof (guint16));

  for (guint i = 0; words[i] != NULL; i++)
    {
      guint16 port = find_word_port (words[i], words[i + 1]);

      if (port != 0)
        g_array_append_val (ports, port);
    }
  return ports;
}

static guint16
find_port (const char *command)
{
  g_autoptr (GArray) ports = cs_outside_check_list_ports (command);

  return ports->len > 0 ? g_array_index (ports, guint16, 0) : 0;
}

static gboolean
is_remote (const CsHealthUrl *url)
{
  return url->host != NULL && !(url->scheme->flags & CS_SCHEME_LOCAL);
}

gboolean
cs_outside_check_validate (const char *setting, GError **error)
{
  g_autoptr (CsHealthUrl) url = NULL;

  if (*setting == '\0' || g_str_equal (setting, CS_OUTSIDE_CHECK_NONE)
      || g_str_equal (setting, CS_OUTSIDE_CHECK_GATEWAY) || g_str_equal (setting, CS_SECRET_PLACEHOLDER))
    return TRUE;
  if (cs_health_is_url (setting) && (url = cs_health_url_parse (setting, NULL, error)) == NULL)
    return FALSE;
  if (url != NULL && is_remote (url))
    return TRUE;
  g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                       _ ("Another node cannot make this request. Use a URL such as tcp://:3306, gateway or none"));
  return FALSE;
}

/* Returns the request that other nodes make at @address, or NULL. A command is never run there; its port is tested.
 * @is_guess is set if the server may well not listen at @address. */
char *
cs_outside_check_dup_url (const char *setting, const char *check, const char *address, gboolean *is_guess)
{
  const char *text = *setting != '\0' ? setting : check;
  g_autoptr (CsHealthUrl) url = cs_health_is_url (text) ? cs_health_url_parse (text, address, NULL) : NULL;
  guint16 port = *setting == '\0' && !cs_health_is_url (check) ? find_port (check) : 0;

  *is_guess = *setting == '\0' && (url == NULL || g_strcmp0 (url->host, address) != 0);
  if (url != NULL)
    return is_remote (url) ? g_strdup (text) : NULL;
  return port != 0 ? g_strdup_printf ("tcp://:%u", port) : NULL;
}
