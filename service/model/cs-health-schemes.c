/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <stdlib.h>
#include <string.h>

#include "cs-health-dns.h"
#include "cs-health-protocols.h"
#include "cs-health-schemes.h"
#include "cs-health-url.h"

#define HTTP_TOO_MANY_REQUESTS 429
#define HTTP_SERVICE_UNAVAILABLE 503

static void
append_http_head (const CsHealthUrl *url, const char *method, GString *request)
{
  g_string_append_printf (request,
                          "%s %s HTTP/1.1\r\nHost: %s\r\nUser-Agent: cluster-health-check\r\nAccept: */*\r\n"
                          "Connection: close\r\n",
                          method, url->path, url->authority);
}

static void
ask_http (const CsHealthUrl *url, GString *request)
{
  append_http_head (url, "GET", request);
  g_string_append (request, "\r\n");
}

/* RFC 9112, 6.3: a server or proxy answers an invalid Content-Length with 400, and does not forward the request. */
static void
poke_http (const CsHealthUrl *url, GString *request)
{
  append_http_head (url, "HEAD", request);
  g_string_append (request, "Content-Length: none\r\n\r\n");
}

/* Returns: the status of the line at @text, or 0 */
static guint
parse_status (const char *text)
{
  if (!g_str_has_prefix (text, "HTTP/1.") || !g_ascii_isdigit (text[7]) || text[8] != ' '
      || strspn (text + 9, G_CSET_DIGITS) != 3)
    return 0;
  return (guint) strtoul (text + 9, NULL, 10);
}

/* Returns: (nullable): the response after any interim ones, such as 103 Early Hints, once its status has arrived */
static const char *
find_response (const GString *reply)
{
  const char *line = reply->str;

  for (;;)
    {
      if (strlen (line) <= strlen ("HTTP/1.1 200") && line + strlen (line) == reply->str + reply->len)
        return NULL;
      if (parse_status (line) / 100 != 1)
        return line;
      line = strstr (line, "\r\n\r\n");
      if (line == NULL)
        return NULL;
      line += 4;
    }
}

/* Returns: (nullable): the URL to request next, if @reply is a complete redirect that the check follows */
CsHealthUrl *
cs_health_schemes_find_redirect (const CsHealthUrl *url, const GString *reply)
{
  static const char field[] = "\r\nLocation:";
  const char *response = url->redirects_left > 0 ? find_response (reply) : NULL;
  const char *end = response != NULL && parse_status (response) / 100 == 3 ? strstr (response, "\r\n\r\n") : NULL;

  for (const char *at = response; end != NULL && at < end; at++)
    if (g_ascii_strncasecmp (at, field, strlen (field)) == 0)
      {
        const char *value = at + strlen (field);
        g_autofree char *location = g_strndup (value, strcspn (value, "\r"));

        return cs_health_url_follow (url, g_strstrip (location));
      }
  return NULL;
}

static CsHealthAnswer
judge_http (const CsHealthUrl *url, const GString *reply, gboolean is_end, char **message)
{
  const char *line = find_response (reply);
  guint status = line != NULL ? parse_status (line) : 0;

  if (line == NULL || (status / 100 == 3 && url->redirects_left > 0 && !is_end && strstr (line, "\r\n\r\n") == NULL))
    return CS_ANSWER_PENDING;
  *message = status != 0 ? g_strdup_printf ("HTTP %u", status) : g_strdup (_ ("the reply is not HTTP"));
  if (cs_health_url_accepts_status (url, status))
    return CS_ANSWER_PASSED;
  if (status == HTTP_SERVICE_UNAVAILABLE)
    return CS_ANSWER_CLOSED;
  /* A rate limit says nothing about the service, and a restart would not help. */
  return status == HTTP_TOO_MANY_REQUESTS ? CS_ANSWER_UNKNOWN : CS_ANSWER_MISSED;
}

static const CsHealthScheme schemes[] = {
  { "http", 80, CS_SCHEME_HTTP | CS_SCHEME_DRAIN, ask_http, judge_http, poke_http },
  { "https", 443, CS_SCHEME_HTTP | CS_SCHEME_DRAIN | CS_SCHEME_TLS, ask_http, judge_http, poke_http },
  { "tcp", 0, 0, NULL, NULL, NULL },
  { "socket", 0, CS_SCHEME_HALF_CLOSE | CS_SCHEME_DRAIN | CS_SCHEME_UNIX, NULL, cs_health_judge_socket, NULL },
  { "nfs", 2049, 0, cs_health_ask_nfs, cs_health_judge_nfs, NULL },
  { "postgresql", 5432, CS_SCHEME_HALF_CLOSE | CS_SCHEME_DRAIN, cs_health_ask_postgresql, cs_health_judge_postgresql,
    NULL },
  { "redis", 6379, 0, cs_health_ask_redis, cs_health_judge_redis, NULL },
  { "smb", 445, 0, cs_health_ask_smb, cs_health_judge_smb, NULL },
  { "dns", 53, CS_SCHEME_UDP | CS_SCHEME_DNS_NAME, cs_health_ask_dns, cs_health_judge_dns, cs_health_poke_dns,
    cs_health_rephrase_dns },
  { "greeting", 0, CS_SCHEME_HALF_CLOSE | CS_SCHEME_DRAIN, NULL, cs_health_judge_greeting, NULL },
  { "udp", 0, CS_SCHEME_UDP | CS_SCHEME_LOCAL, NULL, cs_health_judge_socket, NULL },
};

const CsHealthScheme *
cs_health_scheme_find (const char *name)
{
  for (guint i = 0; i < G_N_ELEMENTS (schemes); i++)
    if (g_ascii_strcasecmp (schemes[i].name, name) == 0)
      return &schemes[i];
  return NULL;
}

char *
cs_health_schemes_dup_names (void)
{
  GString *names = g_string_new (NULL);

  for (guint i = 0; i < G_N_ELEMENTS (schemes); i++)
    g_string_append_printf (names, "%s%s://", i > 0 ? ", " : "", schemes[i].name);
  return g_string_free (names, FALSE);
}
