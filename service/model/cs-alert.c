/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cluster-event-kinds.h"
#include "cluster-spelling.h"
#include "cs-alert.h"
#include "cs-path.h"
#include "cs-secret.h"

#define SETTINGS_BYTES_MAX (32 * 1024)
#define MAIL_BYTES_MAX 254
#define FILTER_FAULTS_MAX 10
#define ALPHANUMERIC G_CSET_A_2_Z G_CSET_a_2_z G_CSET_DIGITS

static const char *
get (CsAlert *self, guint property)
{
  return cs_properties_get_string (&self->properties, property);
}

static gboolean
consists_of (const char *text, const char *characters)
{
  return *text != '\0' && text[strspn (text, characters)] == '\0';
}

/* Returns: (nullable): the URL, if it is one that a webhook can use */
static GUri *
parse_webhook (const char *url)
{
  g_autoptr (GUri) uri = cs_alert_parse_url (url);

  if (uri == NULL)
    return NULL;
  if (!g_str_equal (g_uri_get_scheme (uri), "http") && !g_str_equal (g_uri_get_scheme (uri), "https"))
    return NULL;
  return g_steal_pointer (&uri);
}

/* sendmail takes other forms as an option, a file or a command. */
static gboolean
is_address_or_empty (const char *address)
{
  const char *at = strchr (address, '@');

  return *address == '\0'
         || (consists_of (address, ALPHANUMERIC "._+='-@") && strchr ("-@", *address) == NULL
             && strlen (address) <= MAIL_BYTES_MAX && at == strrchr (address, '@') && (at == NULL || at[1] != '\0'));
}

/* Returns: (transfer full) (nullable): why @written, an entry of Kinds, selects no event */
static char *
describe_unmatched_kind (CsAlert *self, const char *written)
{
  const char *ascending = cs_alert_specs[CS_ALERT_SEVERITY].choices, *name = get (self, CS_ALERT_NAME);
  const char *highest = cluster_event_kinds_get_severity (written);
  ClusterSuggestion suggestion = { written };

  if (highest != NULL && strstr (ascending, highest) >= strstr (ascending, get (self, CS_ALERT_SEVERITY)))
    return NULL;
  if (highest != NULL)
    return g_strdup_printf (_ ("Alert “%s” never sends %s events, because their severity is below %s. Set Severity=%s"),
                            name, written, get (self, CS_ALERT_SEVERITY), highest);
  for (const ClusterEventKind *kind = cluster_event_kinds; kind->name != NULL; kind++)
    cluster_suggestion_consider (&suggestion, kind->name);
  if (suggestion.best != NULL)
    return g_strdup_printf (_ ("Alert “%s” selects the unknown event kind “%s”. Did you mean “%s”?"), name, written,
                            suggestion.best);
  return g_strdup_printf (_ ("Alert “%s” selects the unknown event kind “%s”"), name, written);
}

/* The following return why the property is invalid, or NULL. A placeholder comes from an export of another cluster, and
 * Validate reports it. */

static const char *
find_program_fault (CsAlert *self)
{
  const char *path = get (self, CS_ALERT_PROGRAM);

  return *path == '\0' || *path == '/' || g_str_equal (path, CS_SECRET_PLACEHOLDER)
           ? NULL
           : _ ("Program must be an absolute path");
}

static const char *
find_webhook_fault (CsAlert *self)
{
  const char *url = get (self, CS_ALERT_WEBHOOK);
  g_autoptr (GUri) uri = parse_webhook (url);

  if (*url == '\0' || uri != NULL || g_str_equal (url, CS_SECRET_PLACEHOLDER))
    return NULL;
  return _ ("Webhook must be an http:// or https:// URL without blanks");
}

static const char *
find_mail_fault (CsAlert *self)
{
  return is_address_or_empty (get (self, CS_ALERT_MAIL))
           ? NULL
           : _ ("Mail must be one plain address, such as ops@example.org");
}

static const char *
find_sender_fault (CsAlert *self)
{
  return is_address_or_empty (get (self, CS_ALERT_MAIL_FROM))
           ? NULL
           : _ ("MailFrom must be one plain address, such as cluster@example.org");
}

static const char *
find_format_fault (CsAlert *self)
{
  if (!cs_alert_has_format (self, "json") && *get (self, CS_ALERT_WEBHOOK) == '\0')
    return _ ("Format applies only to a webhook");
  if (cs_alert_has_format (self, "pagerduty") && *get (self, CS_ALERT_ROUTING_KEY) == '\0')
    return _ ("The format pagerduty needs the integration key in RoutingKey");
  return NULL;
}

static const char *
find_headers_fault (CsAlert *self)
{
  const char *name, *value;
  GVariantIter iter;

  g_variant_iter_init (&iter, cs_properties_get (&self->properties, CS_ALERT_HEADERS));
  while (g_variant_iter_next (&iter, "{&s&s}", &name, &value))
    if (!consists_of (name, ALPHANUMERIC "_-.") || strpbrk (value, "\r\n") != NULL)
      return _ ("Each entry of Headers must be one line of the form NAME=VALUE, such as X-Api-Key=abc");
    else if (g_ascii_strcasecmp (name, "Content-Length") == 0 || g_ascii_strcasecmp (name, "Transfer-Encoding") == 0)
      return _ ("Headers cannot set Content-Length or Transfer-Encoding");
  return NULL;
}

static const char *
find_kinds_fault (CsAlert *self)
{
  g_autofree const char **kinds = cs_properties_get_strv (&self->properties, CS_ALERT_KINDS);

  for (guint i = 0; kinds[i] != NULL; i++)
    if (!consists_of (kinds[i], G_CSET_a_2_z G_CSET_DIGITS "-"))
      return _ ("Kinds must list event kinds in lower case, such as failover or node-lost");
  return NULL;
}

static const char *
find_environment_fault (CsAlert *self)
{
  const char *name;
  GVariantIter iter;

  g_variant_iter_init (&iter, cs_properties_get (&self->properties, CS_ALERT_ENVIRONMENT));
  while (g_variant_iter_next (&iter, "{&s&s}", &name, NULL))
    if (!consists_of (name, ALPHANUMERIC "_-."))
      return _ ("The names in Environment may contain only letters, digits, “_”, “-” and “.”");
  return NULL;
}

static const char *
find_method_fault (CsAlert *self)
{
  guint count = 0;

  for (guint i = CS_ALERT_PROGRAM; i <= CS_ALERT_MAIL; i++)
    count += *get (self, i) != '\0' ? 1 : 0;
  return count == 1 ? NULL : _ ("Exactly one of Program, Webhook and Mail must be set");
}

static const char *
find_size_fault (CsAlert *self)
{
  gsize size = 0;

  for (guint i = 0; i < self->properties.count; i++)
    size += g_variant_get_size (cs_properties_get (&self->properties, i));
  return size <= SETTINGS_BYTES_MAX ? NULL : _ ("The properties exceed the limit of 32 KiB");
}

CsAlert *
cs_alert_new (const char *id, const CsPropertyTable *table)
{
  CsAlert *self = g_new0 (CsAlert, 1);

  self->id = g_strdup (id);
  self->path = cs_path_build (CS_OBJECT_ALERT, id);
  self->private_properties = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) g_variant_unref);
  cs_properties_init (&self->properties, table);
  return self;
}

void
cs_alert_free (CsAlert *self)
{
  g_free (self->id);
  g_free (self->path);
  g_hash_table_unref (self->private_properties);
  cs_properties_clear (&self->properties);
  g_free (self);
}

const char *
cs_alert_get_name (CsAlert *self)
{
  return get (self, CS_ALERT_NAME);
}

/* Returns: `program`, `webhook` or `mail` */
const char *
cs_alert_get_method (CsAlert *self)
{
  if (*get (self, CS_ALERT_PROGRAM) != '\0')
    return "program";
  return *get (self, CS_ALERT_WEBHOOK) != '\0' ? "webhook" : "mail";
}

/* Returns: (transfer full): where events go. Of a URL, only the scheme, host and port are shown. */
char *
cs_alert_describe_target (CsAlert *self)
{
  g_autoptr (GUri) uri = parse_webhook (get (self, CS_ALERT_WEBHOOK));
  g_autoptr (GVariant) program = cs_secret_show_common (&self->properties, CS_ALERT_PROGRAM);

  if (uri == NULL)
    return g_strconcat (g_variant_get_string (program, NULL), get (self, CS_ALERT_MAIL), NULL);
  /* With an unescaped slash in the password, a part of the password is taken for the host. */
  if (g_uri_get_user (uri) != NULL && strchr (g_uri_get_path (uri), '@') != NULL)
    return g_strdup (CS_SECRET_PLACEHOLDER);
  return g_uri_join (G_URI_FLAGS_ENCODED, g_uri_get_scheme (uri), NULL, g_uri_get_host (uri), g_uri_get_port (uri), "",
                     NULL, NULL);
}

/* Returns: (transfer none) (nullable): `a{sv}` */
GVariant *
cs_alert_get_last_delivery (CsAlert *self, CsTree *tree)
{
  g_autofree char *key = g_strconcat (CS_DELIVERIES_FOLDER, self->id, "/Last", NULL);
  GVariant *last = cs_tree_lookup (tree, key, NULL);

  return last != NULL && g_variant_is_of_type (last, G_VARIANT_TYPE_VARDICT) ? last : NULL;
}

/* Returns: `disabled`, or `unknown`, `ready` or `failed` by the last delivery */
const char *
cs_alert_get_state (CsAlert *self, CsTree *tree)
{
  GVariant *last = cs_alert_get_last_delivery (self, tree);
  gboolean is_ok;

  if (!cs_properties_get_boolean (&self->properties, CS_ALERT_ENABLED))
    return "disabled";
  if (last == NULL || !g_variant_lookup (last, "ok", "b", &is_ok))
    return "unknown";
  return is_ok ? "ready" : "failed";
}

/* Checks what the property table cannot express. On an error, @property is the one at fault. */
gboolean
cs_alert_check (CsAlert *self, guint *property, GError **error)
{
  static const struct
  {
    guint property;
    const char *(*find_fault) (CsAlert *self);
  } checks[] = {
    { CS_ALERT_NAME, find_size_fault },       { CS_ALERT_NAME, find_method_fault },
    { CS_ALERT_PROGRAM, find_program_fault }, { CS_ALERT_WEBHOOK, find_webhook_fault },
    { CS_ALERT_MAIL, find_mail_fault },       { CS_ALERT_MAIL_FROM, find_sender_fault },
    { CS_ALERT_FORMAT, find_format_fault },   { CS_ALERT_HEADERS, find_headers_fault },
    { CS_ALERT_KINDS, find_kinds_fault },     { CS_ALERT_ENVIRONMENT, find_environment_fault },
  };

  for (guint i = 0; i < G_N_ELEMENTS (checks); i++)
    {
      const char *fault = checks[i].find_fault (self);

      if (fault == NULL)
        continue;
      *property = checks[i].property;
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _ ("Alert “%s” is not valid: %s"),
                   cs_alert_get_name (self), fault);
      return FALSE;
    }
  return TRUE;
}

gboolean
cs_alert_has_format (CsAlert *self, const char *format)
{
  return g_str_equal (get (self, CS_ALERT_FORMAT), format);
}

/* Whether the alert is enabled, and its receiver keeps an incident for each problem. */
gboolean
cs_alert_follows_problems (CsAlert *self)
{
  return cs_properties_get_boolean (&self->properties, CS_ALERT_ENABLED)
         && (cs_alert_has_format (self, "pagerduty") || cs_alert_has_format (self, "alertmanager"));
}

/* Returns: (transfer full): a message for each entry of Kinds that selects no event. These are only warnings, because
 * the configuration may come from another release. */
GPtrArray *
cs_alert_list_filter_faults (CsAlert *self)
{
  g_autofree const char **kinds = cs_properties_get_strv (&self->properties, CS_ALERT_KINDS);
  GPtrArray *faults = g_ptr_array_new_with_free_func (g_free);

  for (guint i = 0; kinds[i] != NULL && faults->len < FILTER_FAULTS_MAX; i++)
    {
      char *fault = describe_unmatched_kind (self, kinds[i]);

      if (fault != NULL)
        g_ptr_array_add (faults, fault);
    }
  return faults;
}

/* Returns: (nullable): a URL with a host, still encoded. As in browsers, the last `@` before the path ends the
 * password. */
GUri *
cs_alert_parse_url (const char *url)
{
  const char *slashes = strstr (url, "://"), *authority = slashes != NULL ? slashes + strlen ("://") : url;
  const char *at = memrchr (authority, '@', strcspn (authority, "/?#"));
  g_autoptr (GString) escaped = g_string_new_len (url, at != NULL ? at - url : 0);
  g_autoptr (GUri) uri = NULL;

  g_string_replace (escaped, "@", "%40", 0);
  g_string_append (escaped, at != NULL ? at : url);
  uri = g_uri_parse (escaped->str, G_URI_FLAGS_ENCODED | G_URI_FLAGS_HAS_PASSWORD, NULL);
  if (uri == NULL || g_uri_get_host (uri) == NULL || *g_uri_get_host (uri) == '\0' || strpbrk (url, " \t\r\n") != NULL)
    return NULL;
  return g_steal_pointer (&uri);
}
