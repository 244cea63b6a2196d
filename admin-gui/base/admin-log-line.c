/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "admin-log-line.h"
#include "admin-value.h"

/* A line of a log has the form "TIME PROGRAM: MESSAGE". */

#define USER_AGENT "cluster-health-check"

/* Returns 0 unless @line begins with a time. */
gint64
admin_log_line_get_time (const char *line)
{
  g_autofree char *stamp = g_strndup (line, strcspn (line, " "));
  g_autoptr (GDateTime) time = g_date_time_new_from_iso8601 (stamp, NULL);

  return time != NULL ? g_date_time_to_unix (time) * G_USEC_PER_SEC + g_date_time_get_microsecond (time) : 0;
}

static void
append_escaped (GString *pattern, const char *before, const char *text, gsize length)
{
  g_autofree char *escaped = g_regex_escape_string (text, (int) length);

  g_string_append_printf (pattern, "%s%s", before, escaped);
}

/*
 * Returns a pattern for the lines that @health_check leaves in an access log. Some logs, such as HAProxy's, lack the
 * User-Agent. There, a check is a request for its path from a node: from the loopback address, or from one of
 * @addresses.
 */
GRegex *
admin_log_line_match_checks (const char *health_check, const char *const *addresses)
{
  g_autoptr (GString) pattern = g_string_new (USER_AGENT);

  if (g_str_has_prefix (health_check, "http://") || g_str_has_prefix (health_check, "https://"))
    {
      const char *authority = strstr (health_check, "//") + 2, *path = authority + strcspn (authority, "/?#");

      g_string_append (pattern, "|^\\S+ \\S+: (::ffff:)?(127\\.0\\.0\\.1|::1");
      for (guint i = 0; addresses[i] != NULL; i++)
        append_escaped (pattern, "|", addresses[i], strcspn (addresses[i], "/"));
      append_escaped (pattern, *path == '/' ? ")(:\\d+)? .*\"GET " : ")(:\\d+)? .*\"GET /", path, strcspn (path, "#"));
      g_string_append (pattern, " HTTP/1\\.1\"(?! \\d+ \\S+ \")");
    }
  return g_regex_new (pattern->str, G_REGEX_OPTIMIZE, 0, NULL);
}

/* The same for the check of @resource, with the addresses of its group. The other nodes check it from outside. */
GRegex *
admin_log_line_match_checks_of (ClusterObject *resource)
{
  ClusterClient *client = cluster_object_get_client (resource);
  GListModel *interfaces = client != NULL ? cluster_client_get_network_interfaces (client) : NULL;
  ClusterGroup *group = cluster_resource_object_get_group (CLUSTER_RESOURCE_OBJECT (resource));
  g_autoptr (GPtrArray) members = group != NULL ? admin_value_list_objects (CLUSTER_OBJECT (group), "Resources") : NULL;
  g_autoptr (GPtrArray) addresses = g_ptr_array_new_with_free_func (g_free);
  g_autoptr (GVariant) check = cluster_object_get_value (resource, "HealthCheck");

  for (guint i = 0; members != NULL && i < members->len; i++)
    {
      g_autoptr (GVariant) parameters = cluster_object_get_value (members->pdata[i], "PrivateProperties");
      char *address;

      if (parameters != NULL && g_variant_lookup (parameters, "Address", "s", &address))
        g_ptr_array_add (addresses, address);
    }
  for (guint i = 0; interfaces != NULL && i < g_list_model_get_n_items (interfaces); i++)
    {
      g_autoptr (ClusterObject) interface = g_list_model_get_item (interfaces, i);
      g_autoptr (GVariant) address = cluster_object_get_value (interface, "Address");

      if (address != NULL)
        g_ptr_array_add (addresses, g_variant_dup_string (address, NULL));
    }
  g_ptr_array_add (addresses, NULL);
  return admin_log_line_match_checks (check != NULL ? g_variant_get_string (check, NULL) : "",
                                      (const char *const *) addresses->pdata);
}
