/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <arpa/inet.h>
#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "cluster-text-order.h"
#include "name-options.h"

/* RFC 1035 */
#define NAME_MAX_BYTES 253
#define LABEL_MAX_BYTES 63

static const char *const names[] = { "HostName", "Zone", "Server", "Port", "Addresses", "Publish", "KeyFile", "GssTsig", "Keytab", "Ttl",
                                     "ConflictCheck", "RemoveAtOffline", "TimeoutMs", NULL };

/* Returns: (transfer full) (nullable): %NULL for an empty text too */
static char *
dup_text (GVariant   *properties,
          const char *name)
{
  g_autofree char *text = NULL;

  if (g_variant_lookup (properties, name, "s", &text) && *g_strstrip (text) != '\0')
    return g_steal_pointer (&text);
  return NULL;
}

static void
read_number (GVariant   *properties,
             const char *name,
             guint      *number)
{
  guint32 value;

  if (g_variant_lookup (properties, name, "u", &value))
    *number = value;
}

static gboolean
fail (const char  **wrong,
      const char   *property,
      GError      **error,
      const char   *format,
      ...) G_GNUC_PRINTF (4, 5);

static gboolean
fail (const char  **wrong,
      const char   *property,
      GError      **error,
      const char   *format,
      ...)
{
  g_autofree char *message = NULL;
  va_list arguments;

  va_start (arguments, format);
  message = g_strdup_vprintf (format, arguments);
  va_end (arguments);
  *wrong = property;
  g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, message);
  return FALSE;
}

/* A name of a host: labels of letters, digits and hyphens, none at either end */
static gboolean
is_host_name (const char *name)
{
  g_auto(GStrv) labels = g_strsplit (name, ".", -1);

  if (*name == '\0' || strlen (name) > NAME_MAX_BYTES)
    return FALSE;
  for (guint i = 0; labels[i] != NULL; i++)
    {
      gsize length = strlen (labels[i]);

      if (length == 0 || length > LABEL_MAX_BYTES || labels[i][0] == '-' || labels[i][length - 1] == '-')
        return FALSE;
      for (const char *at = labels[i]; *at != '\0'; at++)
        if (!g_ascii_isalnum (*at) && *at != '-')
          return FALSE;
    }
  return TRUE;
}

static void
remove_last_dot (char *name)
{
  if (name != NULL && g_str_has_suffix (name, "."))
    name[strlen (name) - 1] = '\0';
}

/* Zones may have labels that hosts may not. */
static gboolean
is_zone_name (const char *zone)
{
  return strlen (zone) <= NAME_MAX_BYTES && zone[0] != '.'
         && strspn (zone, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_./") == strlen (zone);
}

static char *
build_full_name (const char *name,
                 const char *zone)
{
  g_autofree char *suffix = g_strdup_printf (".%s", zone != NULL ? zone : "");
  gsize length = strlen (name);

  if (zone == NULL || g_ascii_strcasecmp (name, zone) == 0
      || (length > strlen (suffix) && g_ascii_strcasecmp (name + length - strlen (suffix), suffix) == 0))
    return g_strdup (name);
  return g_strconcat (name, suffix, NULL);
}

static gboolean
take_name (NameOptions  *options,
           GVariant     *properties,
           const char  **wrong,
           GError      **error)
{
  g_autofree char *name = dup_text (properties, "HostName");
  g_autofree char *publish = dup_text (properties, "Publish");
  gboolean is_in_dns = publish == NULL || !g_str_equal (publish, "mdns");
  gboolean is_local = publish != NULL && !g_str_equal (publish, "dns");

  options->zone = dup_text (properties, "Zone");
  remove_last_dot (name);
  remove_last_dot (options->zone);
  if (name == NULL)
    return fail (wrong, "HostName", error, _("HostName is empty; set it to a name such as web or web.example.org"));
  if (!is_host_name (name))
    return fail (wrong, "HostName", error, _("'%.256s' is not a valid host name; use letters, digits and '-'"), name);
  if (options->zone != NULL && !is_zone_name (options->zone))
    return fail (wrong, "Zone", error, _("'%.256s' is not a valid zone name; use a name such as example.org"), options->zone);
  if (publish != NULL && !g_str_equal (publish, "dns") && !g_str_equal (publish, "mdns") && !g_str_equal (publish, "both"))
    return fail (wrong, "Publish", error, _("Publish '%.64s' is not valid; use one of %s"), publish, NAME_PUBLISH);
  if (is_in_dns)
    options->name = build_full_name (name, options->zone);
  if (is_in_dns && (strchr (options->name, '.') == NULL || strlen (options->name) > NAME_MAX_BYTES))
    return fail (wrong, "Zone", error, _("'%.256s' is not a fully qualified name; set Zone, or include the domain in the name"), options->name);
  if (is_local)
    options->local_name = g_strdup_printf ("%.*s.local", (int) strcspn (name, "."), name);
  return TRUE;
}

static gboolean
take_addresses (NameOptions  *options,
                GVariant     *properties,
                const char  **wrong,
                GError      **error)
{
  g_auto(GStrv) texts = NULL;
  g_autoptr(GPtrArray) addresses = g_ptr_array_new_with_free_func (g_free);

  g_variant_lookup (properties, "Addresses", "^as", &texts);
  for (guint i = 0; texts != NULL && texts[i] != NULL; i++)
    {
      int family = strchr (texts[i], ':') != NULL ? AF_INET6 : AF_INET;
      guint8 bytes[16];
      char text[INET6_ADDRSTRLEN];

      if (inet_pton (family, texts[i], bytes) != 1)
        return fail (wrong, "Addresses", error, _("'%.64s' is not a valid IPv4 or IPv6 address; use a form such as 192.0.2.7 or 2001:db8::7"), texts[i]);
      inet_ntop (family, bytes, text, sizeof text);
      if (!g_ptr_array_find_with_equal_func (addresses, text, g_str_equal, NULL)) /* DNS has each once */
        g_ptr_array_add (addresses, g_strdup (text));
    }
  if (addresses->len == 0)
    return fail (wrong, "Addresses", error, _("Addresses is empty; set it to the virtual IP addresses that the name should resolve to"));
  g_ptr_array_sort (addresses, cluster_text_order);
  g_ptr_array_add (addresses, NULL);
  options->addresses = (char **) g_ptr_array_free (g_steal_pointer (&addresses), FALSE);
  return TRUE;
}

static gboolean
take_server (NameOptions  *options,
             GVariant     *properties,
             const char  **wrong,
             GError      **error)
{
  guint8 bytes[16];

  options->server = dup_text (properties, "Server");
  options->key_file = dup_text (properties, "KeyFile");
  options->keytab = dup_text (properties, "Keytab");
  g_variant_lookup (properties, "GssTsig", "b", &options->is_gss);
  remove_last_dot (options->server);
  if (options->server != NULL && !is_host_name (options->server) && inet_pton (AF_INET6, options->server, bytes) != 1)
    return fail (wrong, "Server", error, _("Server '%.256s' is not a valid host name or IP address"), options->server);
  if (options->port == 0 || options->port > G_MAXUINT16)
    return fail (wrong, "Port", error, _("Port %u is not between 1 and 65535"), options->port);
  if (options->key_file != NULL && !g_path_is_absolute (options->key_file))
    return fail (wrong, "KeyFile", error, _("KeyFile '%.256s' is not an absolute path"), options->key_file);
  if (options->key_file != NULL && options->is_gss)
    return fail (wrong, "KeyFile", error, _("KeyFile and GssTsig cannot be used together; unset one of them"));
  if (options->keytab != NULL && !g_path_is_absolute (options->keytab))
    return fail (wrong, "Keytab", error, _("Keytab '%.256s' is not an absolute path"), options->keytab);
  return TRUE;
}

/**
 * name_options_parse:
 * @properties: `a{sv}`
 * @property: (out) (optional): the property that is wrong
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT: a property is wrong on every node
 *
 * Returns: (transfer full): what the properties mean, or %NULL with @error
 */
NameOptions *
name_options_parse (GVariant    *properties,
                    const char **property,
                    GError     **error)
{
  g_autoptr(NameOptions) options = g_new0 (NameOptions, 1);
  const char *wrong = NULL;

  options->port = 53;
  options->ttl = NAME_TTL;
  options->timeout_ms = NAME_TIMEOUT_MS;
  options->is_checked = TRUE;
  options->is_removed = TRUE;
  read_number (properties, "Port", &options->port);
  read_number (properties, "Ttl", &options->ttl);
  read_number (properties, "TimeoutMs", &options->timeout_ms);
  g_variant_lookup (properties, "ConflictCheck", "b", &options->is_checked);
  g_variant_lookup (properties, "RemoveAtOffline", "b", &options->is_removed);
  if (take_name (options, properties, &wrong, error) && take_addresses (options, properties, &wrong, error)
      && take_server (options, properties, &wrong, error))
    return g_steal_pointer (&options);
  if (property != NULL)
    *property = wrong;
  return NULL;
}

/**
 * name_options_read:
 * @resource: a resource
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT: a property is wrong on every node
 *
 * Returns: (transfer full): its properties, or %NULL with @error
 */
NameOptions *
name_options_read (ClusterResource  *resource,
                   GError          **error)
{
  GVariantDict dict;
  g_autoptr(GVariant) properties = NULL;

  g_variant_dict_init (&dict, NULL);
  for (guint i = 0; names[i] != NULL; i++)
    {
      g_autoptr(GVariant) value = cluster_resource_get_property (resource, names[i]);

      if (value != NULL)
        g_variant_dict_insert_value (&dict, names[i], value);
    }
  properties = g_variant_ref_sink (g_variant_dict_end (&dict));
  return name_options_parse (properties, NULL, error);
}

gboolean
name_options_is_ipv6 (const char *address)
{
  return strchr (address, ':') != NULL;
}

/**
 * name_options_free:
 * @options: (transfer full): options
 *
 * Frees @options.
 */
void
name_options_free (NameOptions *options)
{
  g_free (options->name);
  g_free (options->local_name);
  g_free (options->zone);
  g_free (options->server);
  g_strfreev (options->addresses);
  g_free (options->key_file);
  g_free (options->keytab);
  g_free (options);
}
