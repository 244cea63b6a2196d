/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-health-dns.h"
#include "cs-health-url.h"

/* The check dns://. Source: RFC 1035, section 4.1. */

#define QUERY_ID 0x63 /* both bytes; each request has a socket of its own */
#define HEADER_SIZE 12
#define NAME_LENGTH_MAX 253
#define FLAG_RESPONSE 0x80
#define FLAG_RECURSE 0x01
#define CODE_MASK 0x0f
#define CODE_SERVFAIL 2
#define TYPE_A 1
#define TYPE_TXT 16
#define CLASS_INTERNET 1
#define CLASS_CHAOS 3
#define CLASS_HESIOD 4

gboolean
cs_health_is_dns_name (const char *name)
{
  return strlen (name) <= NAME_LENGTH_MAX && g_regex_match_simple ("^([-_a-zA-Z0-9]{1,63}(\\.|$))+$", name, 0, 0);
}

/* With an empty @name, it asks for the server's version. A server answers or refuses that without asking another. */
static void
append_query (const char *name, GString *request)
{
  gboolean has_name = *name != '\0';
  const char header[HEADER_SIZE] = { QUERY_ID, QUERY_ID, has_name ? FLAG_RECURSE : 0, [5] = 1 /* question */ };
  const char end[] = { 0, 0, has_name ? TYPE_A : TYPE_TXT, 0, has_name ? CLASS_INTERNET : CLASS_CHAOS };
  g_auto (GStrv) labels = g_strsplit (has_name ? name : "version.bind", ".", -1);

  g_string_append_len (request, header, sizeof header);
  for (guint i = 0; labels[i] != NULL && *labels[i] != '\0'; i++)
    g_string_append_printf (request, "%c%s", (char) strlen (labels[i]), labels[i]);
  g_string_append_len (request, end, sizeof end);
}

void
cs_health_ask_dns (const CsHealthUrl *url, GString *request)
{
  append_query (url->path + 1, request);
}

void
cs_health_poke_dns (const CsHealthUrl *url, GString *request)
{
  append_query ("", request);
}

/* BIND silently drops more than three CHAOS queries a second from one network. It refuses a class for which it has no
 * view before it applies any rate limit. A forwarder might pass that class on, so the two take turns. */
void
cs_health_rephrase_dns (GString *request)
{
  char *class = &request->str[request->len - 1];

  if (*class != CLASS_INTERNET)
    *class = *class == CLASS_CHAOS ? CLASS_HESIOD : CLASS_CHAOS;
}

CsHealthAnswer
cs_health_judge_dns (const CsHealthUrl *url, const GString *reply, gboolean is_end, char **message)
{
  static const char *const codes[] = { "NOERROR", "FORMERR", "SERVFAIL", "NXDOMAIN", "NOTIMP", "REFUSED" };
  const guint8 *header = (const guint8 *) reply->str;
  guint code;

  if (reply->len < HEADER_SIZE)
    return CS_ANSWER_PENDING;
  if (header[0] != QUERY_ID || header[1] != QUERY_ID || !(header[2] & FLAG_RESPONSE))
    {
      *message = g_strdup_printf (_ ("the reply is not %s"), "DNS");
      return CS_ANSWER_MISSED;
    }
  code = header[3] & CODE_MASK;
  if (code == 0 || url->path[1] == '\0')
    return CS_ANSWER_PASSED;
  *message = code < G_N_ELEMENTS (codes) ? g_strdup (codes[code]) : g_strdup_printf ("RCODE %u", code);
  /* A restart does not bring back the servers that a resolver asks, and it empties the cache. */
  return code == CODE_SERVFAIL ? CS_ANSWER_CLOSED : CS_ANSWER_MISSED;
}
