/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-alert-body.h"
#include "cs-alert-http.h"
#include "cs-alert-incident.h"
#include "cs-alert.h"

/* Prepares the request to a webhook, and interprets the answer. */

#define STATUS_TOO_MANY_REQUESTS 429
/* Shorter parts of a URL or header are ordinary words. */
#define TOKEN_LENGTH_MIN 9

static void
add_tokens (GPtrArray *secrets, const char *text)
{
  g_auto (GStrv) words = g_strsplit_set (text, "/&= ", -1);

  g_ptr_array_add (secrets, g_strdup (text));
  for (guint i = 0; words[i] != NULL; i++)
    if (strlen (words[i]) >= TOKEN_LENGTH_MIN)
      g_ptr_array_add (secrets, g_strdup (words[i]));
}

/* Some servers never ask for credentials, and others would get the event twice. */
static void
add_credentials (const CsAlertSoup *soup, SoupMessage *message, const char *header, GUri *uri, GPtrArray *secrets)
{
  g_autofree char *escaped = NULL, *plain = NULL, *value = NULL;
  char *encoded;

  if (g_uri_get_user (uri) == NULL)
    return;
  escaped = g_strconcat (g_uri_get_user (uri), ":", g_uri_get_password (uri), NULL);
  plain = g_uri_unescape_string (escaped, NULL);
  if (plain == NULL)
    return;
  encoded = g_base64_encode ((const guchar *) plain, strlen (plain));
  value = g_strconcat ("Basic ", encoded, NULL);
  soup->message_headers_replace (soup->message_get_request_headers (message), header, value);
  g_ptr_array_add (secrets, encoded);
  g_ptr_array_add (secrets, g_strdup (strchr (plain, ':') + 1));
}

/* Returns: (nullable): the variable PREFIX_proxy, in lower or else in upper case */
static const char *
get_proxy_variable (GVariant *variables, const char *prefix)
{
  g_autofree char *lower = g_strconcat (prefix, "_proxy", NULL), *upper = g_ascii_strup (lower, -1);
  const char *value = "";

  if (variables != NULL && !g_variant_lookup (variables, lower, "&s", &value))
    g_variant_lookup (variables, upper, "&s", &value);
  return *value != '\0' ? value : NULL;
}

/* Returns: (nullable): the proxy for @target, as the user wrote it */
static const char *
choose_proxy (GVariant *variables, GUri *target)
{
  const char *proxy = get_proxy_variable (variables, g_uri_get_scheme (target));
  const char *exceptions = get_proxy_variable (variables, "no");
  g_auto (GStrv) hosts = g_regex_split_simple ("[,\\s]+", exceptions != NULL ? exceptions : "", 0, 0);
  g_autoptr (GProxyResolver) matcher = g_simple_proxy_resolver_new ("matched://", hosts);
  g_autofree char *url = g_uri_to_string (target);
  g_auto (GStrv) routes = g_proxy_resolver_lookup (matcher, url, NULL, NULL);

  if (g_strv_contains ((const char *const *) hosts, "*") || (routes != NULL && g_strcmp0 (routes[0], "direct://") == 0))
    return NULL;
  return proxy != NULL ? proxy : get_proxy_variable (variables, "all");
}

/* As in curl, the default scheme is http. GIO always lets a SOCKS 5 proxy resolve names. */
static GUri *
parse_proxy (const char *written)
{
  g_autoptr (GString) url = g_string_new (written);

  if (strstr (written, "://") == NULL)
    g_string_prepend (url, "http://");
  g_string_replace (url, "socks5h://", "socks5://", 1);
  return cs_alert_parse_url (url->str);
}

/* RFC 9110, section 10.2.3: a number of seconds, or a date on the server's clock. */
static guint
read_retry_after_s (const CsAlertSoup *soup, SoupMessageHeaders *headers, const char *text)
{
  const char *date = soup->message_headers_get_one (headers, "Date");
  g_autoptr (GDateTime) until = soup->date_time_new_from_http_string (text);
  g_autoptr (GDateTime) now = date != NULL ? soup->date_time_new_from_http_string (date) : NULL;
  gint64 seconds = g_ascii_strtoll (text, NULL, 10);

  if (until != NULL)
    seconds =
      g_date_time_to_unix (until) - (now != NULL ? g_date_time_to_unix (now) : g_get_real_time () / G_USEC_PER_SEC);
  return (guint) CLAMP (seconds, 0, CS_ALERT_PAUSE_MAX_S);
}

/* A redirect would turn the POST into a GET, or send the event to another host. */
SoupMessage *
cs_alert_http_new_message (const CsAlertSoup *soup, GVariant *request, GPtrArray *secrets, GError **error)
{
  g_autoptr (GUri) uri = cs_alert_parse_url (cs_alert_get_text (request, "Webhook"));
  char *json = cs_alert_body_new (request, cs_alert_get_text (request, "Format"));
  g_autoptr (GBytes) body = g_bytes_new_take (json, strlen (json));
  g_autofree char *url = uri != NULL ? g_uri_to_string_partial (uri, G_URI_HIDE_USERINFO) : NULL;
  SoupMessage *message = url != NULL ? soup->message_new ("POST", url) : NULL;
  g_autoptr (GVariantIter) headers = NULL;
  const char *name, *value;

  if (message == NULL)
    {
      g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                           _ ("the URL of the webhook is not set"));
      return NULL;
    }
  soup->message_add_flags (message, SOUP_MESSAGE_NO_REDIRECT);
  soup->message_disable_feature (message, soup->auth_manager_get_type ());
  soup->message_set_request_body_from_bytes (message, "application/json", body);
  soup->message_headers_replace (soup->message_get_request_headers (message), "User-Agent",
                                 "cluster-server/" PACKAGE_VERSION);
  add_credentials (soup, message, "Authorization", uri, secrets);
  add_tokens (secrets, g_uri_get_path (uri));
  if (g_uri_get_query (uri) != NULL)
    add_tokens (secrets, g_uri_get_query (uri));
  g_variant_lookup (request, "Headers", "a{ss}", &headers);
  while (headers != NULL && g_variant_iter_next (headers, "{&s&s}", &name, &value))
    {
      soup->message_headers_replace (soup->message_get_request_headers (message), name, value);
      add_tokens (secrets, value);
    }
  return message;
}

/* @variables: (nullable): Environment. A proxy that cannot be used is an error, so that it is never bypassed. */
SoupSession *
cs_alert_http_new_session (const CsAlertSoup *soup,
                           SoupMessage *message,
                           GVariant *variables,
                           GPtrArray *secrets,
                           GError **error)
{
  GUri *target = soup->message_get_uri (message);
  const char *written = choose_proxy (variables, target);
  g_autoptr (GUri) proxy = written != NULL ? parse_proxy (written) : NULL;
  g_autofree char *url = proxy != NULL ? g_uri_to_string (proxy) : NULL;
  g_autoptr (GProxyResolver) resolver = url != NULL ? g_simple_proxy_resolver_new (url, NULL) : NULL;

  if (written != NULL && proxy == NULL)
    {
      g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                           _ ("the proxy in Environment is not valid; use the form http://HOST:PORT"));
      return NULL;
    }
  /* Only an HTTP proxy that forwards plain HTTP reads this header. In a tunnel it would reach the receiver. */
  if (proxy != NULL && g_str_equal (g_uri_get_scheme (proxy), "http")
      && g_str_equal (g_uri_get_scheme (target), "http"))
    add_credentials (soup, message, "Proxy-Authorization", proxy, secrets);
  return soup->session_new_with_options ("proxy-resolver", resolver, "timeout", 0, NULL);
}

CsAlertResult
cs_alert_http_get_result (const CsAlertSoup *soup, SoupMessage *message)
{
  SoupMessageHeaders *headers = soup->message_get_response_headers (message);
  const char *retry_after = soup->message_headers_get_one (headers, "Retry-After");
  guint status = soup->message_get_status (message);

  if (SOUP_STATUS_IS_SUCCESSFUL (status))
    return CS_ALERT_DELIVERED;
  if (status == SOUP_STATUS_BAD_REQUEST || status == SOUP_STATUS_REQUEST_ENTITY_TOO_LARGE
      || status == SOUP_STATUS_UNPROCESSABLE_ENTITY)
    return CS_ALERT_REJECTED;
  if (retry_after != NULL)
    return CS_ALERT_THROTTLED + read_retry_after_s (soup, headers, retry_after);
  return status == STATUS_TOO_MANY_REQUESTS ? CS_ALERT_THROTTLED : CS_ALERT_FAILED;
}

const char *
cs_alert_http_get_phrase (const CsAlertSoup *soup, guint status)
{
  return status == STATUS_TOO_MANY_REQUESTS ? "Too Many Requests" : soup->status_get_phrase (status);
}
