/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cluster-shell.h"
#include "service-inspect-parts.h"

/* Finds a unit's ConfigurationTest. */

#define COMMANDS_TYPE G_VARIANT_TYPE ("a(sasbttttuii)")

/* The same as in data/templates. */
static const char *const known_tests[][2] = {
  { "apache2.service", "apache2ctl -t" },
  { "caddy.service", "caddy adapt --config /etc/caddy/Caddyfile" },
  { "cups.service", "cupsd -t" },
  { "haproxy.service", "haproxy -c -f /etc/haproxy/haproxy.cfg" },
  { "httpd.service", "httpd -t" },
  { "kea-dhcp4-server.service", "env KEA_LOCKFILE_DIR=none kea-dhcp4 -t /etc/kea/kea-dhcp4.conf" },
  { "lighttpd.service", "lighttpd -t -f /etc/lighttpd/lighttpd.conf" },
  { "mariadb.service", "mysqld --help --verbose --datadir=/nonexistent" },
  { "nginx.service", "nginx -t -q" },
  { "smbd.service", "testparm -s" },
};

/* The test runs as root and outside the unit, also on standbys, so a command that needs these settings is of no use. */
static gboolean
has_own_context (GVariant *settings)
{
  static const char *const keys[] = { "User", "RootDirectory", "RootImage", "WorkingDirectory", "RuntimeDirectory" };

  for (guint i = 0; i < G_N_ELEMENTS (keys); i++)
    {
      g_autoptr (GVariant) value = g_variant_lookup_value (settings, keys[i], NULL);

      if (value != NULL && g_variant_get_size (value) > 1)
        return TRUE;
    }
  return FALSE;
}

/* For other programs than the @server, and with a value, -t has other meanings. */
static gboolean
is_check (const char *program, const char *const *words, const char *server)
{
  gboolean is_found = g_regex_match_simple ("check-?conf[^/]*$", program, 0, 0);

  for (guint i = 1; words[0] != NULL && words[i] != NULL; i++)
    {
      if (strchr (words[i], '$') != NULL)
        return FALSE;
      is_found |= g_regex_match_simple ("^(--)?(config-?test|(check|test)-?config)$", words[i], 0, 0);
      is_found |= g_str_equal (program, server) && g_regex_match_simple ("^(-tt?|--test|--check)$", words[i], 0, 0)
                  && (words[i + 1] == NULL || *words[i + 1] == '-');
    }
  return is_found;
}

static char *
find_check (GVariant *settings, const char *key, const char *server)
{
  g_autoptr (GVariant) commands = g_variant_lookup_value (settings, key, COMMANDS_TYPE);

  for (gsize i = 0; commands != NULL && i < g_variant_n_children (commands); i++)
    {
      g_autoptr (GVariant) command = g_variant_get_child_value (commands, i);
      g_autofree const char **words = NULL;
      const char *program;
      gboolean may_fail;
      GString *line;

      g_variant_get_child (command, 0, "&s", &program);
      g_variant_get_child (command, 1, "^a&s", &words);
      g_variant_get_child (command, 2, "b", &may_fail);
      if (may_fail || !is_check (program, words, server))
        continue;
      line = g_string_new (NULL);
      for (guint j = 0; words[j] != NULL; j++)
        cluster_shell_append (line, j == 0 ? program : words[j]);
      return g_strchug (g_string_free (line, FALSE));
    }
  return NULL;
}

/* Returns: (nullable): the templates' test for @unit, or else a check among the commands in its @settings */
char *
service_inspect_find_test (const char *unit, GVariant *settings)
{
  g_autoptr (GVariant) starts = g_variant_lookup_value (settings, "ExecStart", COMMANDS_TYPE), start = NULL;
  const char *server;
  char *test;

  for (guint i = 0; i < G_N_ELEMENTS (known_tests); i++)
    if (g_str_equal (unit, known_tests[i][0]))
      return g_strdup (known_tests[i][1]);
  if (starts == NULL || g_variant_n_children (starts) == 0 || has_own_context (settings))
    return NULL;
  start = g_variant_get_child_value (starts, 0);
  g_variant_get_child (start, 0, "&s", &server);
  test = find_check (settings, "ExecStartPre", server);
  return test != NULL ? test : find_check (settings, "ExecReload", server);
}
