/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "cs-health-dns.h"
#include "cs-health-url.h"

#define MAX_REDIRECTS 4
#define REFUSE(error, ...) (g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, __VA_ARGS__), FALSE)

static gboolean
is_host (const char *text)
{
  return g_hostname_is_ip_address (text)
         || (*text != '\0' && text[strspn (text, G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS "-._")] == '\0');
}

static char *
dup_authority (const char *host, guint port)
{
  const char *before = strchr (host, ':') != NULL ? "[" : "", *after = *before != '\0' ? "]" : "";

  return port != 0 ? g_strdup_printf ("%s%s%s:%u", before, host, after, port) : g_strconcat (before, host, after, NULL);
}

/* @text is like "200-299,401". */
static gboolean
parse_statuses (CsHealthUrl *self, const char *text)
{
  g_auto (GStrv) ranges = g_strsplit (text, ",", -1);

  g_array_set_size (self->statuses, 0);
  for (guint i = 0; ranges[i] != NULL; i++)
    {
      g_auto (GStrv) ends = g_strsplit (ranges[i], "-", 2);
      guint64 first, last;

      if (ends[0] == NULL || !g_ascii_string_to_unsigned (ends[0], 10, 200, 599, &first, NULL)
          || !g_ascii_string_to_unsigned (ends[1] != NULL ? ends[1] : ends[0], 10, first, 599, &last, NULL))
        return FALSE;
      g_array_append_vals (self->statuses, (guint[]){ (guint) first, (guint) last }, 2);
    }
  return self->statuses->len > 0;
}

/* The options are in the fragment, which no client sends. */
static gboolean
parse_options (CsHealthUrl *self, const char *fragment, GError **error)
{
  g_auto (GStrv) options = g_strsplit (fragment != NULL ? fragment : "", "&", -1);

  /* A server that asks for a password is serving. */
  parse_statuses (self, "200-399,401");
  self->redirects_left = (self->scheme->flags & CS_SCHEME_HTTP) ? MAX_REDIRECTS : 0;
  for (guint i = 0; options[i] != NULL; i++)
    if (g_str_has_prefix (options[i], "host=") && is_host (options[i] + strlen ("host=")))
      {
        g_free (self->server_name);
        self->server_name = g_strdup (options[i] + strlen ("host="));
      }
    else if (g_str_has_prefix (options[i], "status=") && parse_statuses (self, options[i] + strlen ("status=")))
      self->redirects_left = 0;
    else
      return REFUSE (error,
                     _ ("“%.64s” is not a valid option. Use options such as #status=200-399,401&host=example.com"),
                     options[i]);
  return TRUE;
}

static gboolean
take_socket_path (CsHealthUrl *self, GUri *uri, GError **error)
{
  self->path = g_uri_unescape_string (g_uri_get_path (uri), NULL);
  self->shown = g_strconcat (self->scheme->name, "://", g_uri_get_path (uri), NULL);
  return (self->path != NULL && strlen (self->path) < 108) || REFUSE (error, _ ("The path of the socket is not valid"));
}

static gboolean
take_target (CsHealthUrl *self, GUri *uri, const char *default_host, const char *address, GError **error)
{
  const char *host = g_uri_get_host (uri), *path = g_uri_get_path (uri), *query = g_uri_get_query (uri);
  int port = g_uri_get_port (uri) >= 0 ? g_uri_get_port (uri) : self->scheme->port;
  gboolean is_http = (self->scheme->flags & CS_SCHEME_HTTP) != 0;
  g_autofree char *place = NULL;

  self->has_default_host = host == NULL || *host == '\0';
  if (!is_http && (query != NULL || g_uri_get_fragment (uri) != NULL))
    return REFUSE (error, _ ("A %s:// check has only a host and a port"), self->scheme->name);
  if ((self->scheme->flags & CS_SCHEME_UNIX) && self->has_default_host && g_uri_get_port (uri) < 0 && strlen (path) > 1)
    return take_socket_path (self, uri, error);
  if ((self->scheme->flags & CS_SCHEME_DNS_NAME) && strlen (path) > 1 && !cs_health_is_dns_name (path + 1))
    return REFUSE (error, _ ("“%.64s” is not a domain name. Write the URL like dns://:53/www.example.com"), path + 1);
  if (!(self->scheme->flags & (CS_SCHEME_HTTP | CS_SCHEME_DNS_NAME)) && strlen (path) > 1)
    return REFUSE (error, _ ("A %s:// check has only a host and a port"), self->scheme->name);
  if (port == 0)
    return REFUSE (error, _ ("The URL needs a port, as in %s://:8080"), self->scheme->name);
  if (!self->has_default_host && !is_host (host))
    return REFUSE (error, _ ("“%.64s” is not a host name or an IP address"), host);
  if (self->has_default_host)
    host = default_host != NULL && *default_host != '\0' ? default_host : "127.0.0.1";
  self->host = g_strdup (address != NULL ? address : host);
  self->port = (guint16) port;
  self->server_name = g_strdup (g_hostname_is_ip_address (host) || g_str_equal (host, "localhost") ? self->host : host);
  if (!parse_options (self, g_uri_get_fragment (uri), error))
    return FALSE;
  self->path = g_strconcat (*path != '\0' ? path : "/", query != NULL ? "?" : NULL, query, NULL);
  self->authority = dup_authority (self->server_name, port != self->scheme->port ? self->port : 0);
  place = dup_authority (self->host, self->port);
  self->shown = g_strconcat (self->scheme->name, "://", place, path, NULL);
  return TRUE;
}

static gboolean
take_text (CsHealthUrl *self, const char *text, const char *default_host, const char *address, GError **error)
{
  g_autoptr (GUri) uri = NULL;

  for (const char *at = text; *at != '\0'; at++)
    if (!g_ascii_isgraph (*at))
      return REFUSE (error, _ ("A URL cannot contain blanks or non-ASCII characters. Encode them, as in %%20"));
  uri = g_uri_parse (text, G_URI_FLAGS_ENCODED, NULL);
  if (uri == NULL)
    return REFUSE (error, _ ("The URL is not valid. Write it like http://:8080/health or http://[2001:db8::10]/"));
  self->scheme = cs_health_scheme_find (g_uri_get_scheme (uri));
  if (self->scheme == NULL)
    {
      g_autofree char *names = cs_health_schemes_dup_names ();

      return REFUSE (error, _ ("%.32s:// is not supported. Use a command, or one of: %s"), g_uri_get_scheme (uri),
                     names);
    }
  if (g_uri_get_userinfo (uri) != NULL)
    return REFUSE (error, _ ("The URL cannot contain a user or password, because the check does not log "
                             "in. Status 401 passes. To log in, use a command such as curl -fsS --netrc URL"));
  return take_target (self, uri, default_host, address, error);
}

/* Whether the value of HealthCheck is meant as a URL. Otherwise it is a command. */
gboolean
cs_health_is_url (const char *check)
{
  gsize length = strspn (check, G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS "+-.");

  return length > 0 && check[length] == ':';
}

/* @default_host replaces an empty host; NULL or "" means the loopback address. */
CsHealthUrl *
cs_health_url_parse (const char *text, const char *default_host, GError **error)
{
  g_autoptr (CsHealthUrl) self = g_atomic_rc_box_new0 (CsHealthUrl);

  self->statuses = g_array_new (FALSE, FALSE, sizeof (guint));
  return take_text (self, text, default_host, NULL, error) ? g_steal_pointer (&self) : NULL;
}

/* Makes the same request, but connects to @address whichever host @text has. */
CsHealthUrl *
cs_health_url_parse_at (const char *text, const char *address, GError **error)
{
  g_autoptr (CsHealthUrl) self = g_atomic_rc_box_new0 (CsHealthUrl);

  self->statuses = g_array_new (FALSE, FALSE, sizeof (guint));
  return take_text (self, text, address, address, error) ? g_steal_pointer (&self) : NULL;
}

/*
 * Returns: (nullable): the request for the target of a redirect, sent to the same address as @self. NULL if the
 * target has both another name and another path, as a single sign-on has, and so belongs to another server.
 */
CsHealthUrl *
cs_health_url_follow (const CsHealthUrl *self, const char *location)
{
  g_autofree char *from = g_strconcat (self->scheme->name, "://", self->authority, self->path, NULL), *text = NULL;
  g_autoptr (GUri) base = g_uri_parse (from, G_URI_FLAGS_ENCODED, NULL);
  g_autoptr (GUri) target = base != NULL ? g_uri_parse_relative (base, location, G_URI_FLAGS_ENCODED, NULL) : NULL;
  g_autoptr (CsHealthUrl) next = NULL;

  if (self->redirects_left == 0 || target == NULL || g_uri_get_host (target) == NULL)
    return NULL;
  if (g_ascii_strcasecmp (g_uri_get_host (target), self->server_name) != 0
      && !g_str_equal (*g_uri_get_path (target) != '\0' ? g_uri_get_path (target) : "/", g_uri_get_path (base)))
    return NULL;
  text = g_uri_to_string_partial (target, G_URI_HIDE_FRAGMENT);
  next = cs_health_url_parse_at (text, self->host, NULL);
  if (next == NULL || !(next->scheme->flags & CS_SCHEME_HTTP))
    return NULL;
  /* The user has not chosen this page, so only an error of the server counts. */
  parse_statuses (next, "200-499");
  next->redirects_left = self->redirects_left - 1;
  next->is_redirected = TRUE;
  return g_steal_pointer (&next);
}

/* Returns: (nullable): the URL @text with another scheme and port */
char *
cs_health_url_rewrite (const char *text, const char *scheme, guint16 port)
{
  g_autofree char *host = NULL, *path = NULL, *query = NULL, *options = NULL;

  if (!g_uri_split (text, G_URI_FLAGS_ENCODED, NULL, NULL, &host, NULL, &path, &query, &options, NULL))
    return NULL;
  return g_uri_join (G_URI_FLAGS_ENCODED, scheme, NULL, host, port, path, query, options);
}

CsHealthUrl *
cs_health_url_ref (CsHealthUrl *self)
{
  return g_atomic_rc_box_acquire (self);
}

static void
url_clear (gpointer data)
{
  CsHealthUrl *self = data;

  g_free (self->host);
  g_free (self->path);
  g_free (self->server_name);
  g_free (self->authority);
  g_free (self->shown);
  g_array_unref (self->statuses);
}

void
cs_health_url_unref (CsHealthUrl *self)
{
  g_atomic_rc_box_release_full (self, url_clear);
}

gboolean
cs_health_url_accepts_status (const CsHealthUrl *self, guint status)
{
  for (guint i = 0; i < self->statuses->len; i += 2)
    if (status >= g_array_index (self->statuses, guint, i) && status <= g_array_index (self->statuses, guint, i + 1))
      return TRUE;
  return FALSE;
}
