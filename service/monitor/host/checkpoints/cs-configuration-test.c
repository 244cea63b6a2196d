/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <gio/gunixmounts.h>
#include <glib/gi18n-lib.h>
#include <string.h>
#include <sys/wait.h>

#include "cluster-command.h"
#include "cluster-excerpt.h"
#include "cluster-resource-private.h"
#include "cluster-run.h"
#include "cs-configuration-test.h"
#include "cs-redaction.h"
#include "cs-secret.h"

#define TEST_LIMIT_MS 30000
#define LINES_SHOWN 4
#define CHARACTERS_SHOWN 600
/* A line that reports an error, or names a place in a file. */
#define FAULT_PATTERN                                                                                                  \
  "\\b(alert|emerg|crit|fatal|err(or)?|fail\\w*|invalid|unknown|unexpected|cannot|line \\d+)\\b|/\\S+:\\d+"

/* Returns @output without the lines that the server itself marks as harmless, unless nothing else is left. */
static char *
drop_notices (const char *output)
{
  g_autoptr (GRegex) notice =
    g_regex_new ("^.*(\\[(note|notice|warn|warning)\\]| INFO ).*$", G_REGEX_MULTILINE | G_REGEX_CASELESS, 0, NULL);
  g_autofree char *valid = g_utf8_make_valid (output, -1);
  g_autofree char *rest = g_regex_replace_literal (notice, valid, -1, 0, "", 0, NULL);

  return rest != NULL && *g_strstrip (rest) != '\0' ? g_steal_pointer (&rest) : g_steal_pointer (&valid);
}

/* Joins the first error, the line after it, and the verdict at the end. Later errors often only follow from the first.
 */
static char *
summarize (const char *output)
{
  g_autoptr (GRegex) fault = g_regex_new (FAULT_PATTERN, G_REGEX_CASELESS, 0, NULL);
  g_autofree char *stripped = g_strstrip (g_strdup (output));
  g_auto (GStrv) lines = g_regex_split_simple ("[ \\t\\r]*+\\n\\s*", stripped, 0, 0);
  g_autoptr (GString) text = g_string_new (NULL);
  guint count = g_strv_length (lines), first = 0;

  while (first + LINES_SHOWN < count && !g_regex_match (fault, lines[first], 0, NULL))
    first++;
  if (first > 0)
    g_string_append (text, CLUSTER_EXCERPT_MARK);
  for (guint i = first; i < count; i++)
    {
      gboolean is_shown = i < first + LINES_SHOWN / 2 || i + LINES_SHOWN / 2 >= count;

      if (is_shown || i == first + LINES_SHOWN / 2)
        g_string_append_printf (text, "%s%s", text->len > 0 ? "; " : "", is_shown ? lines[i] : CLUSTER_EXCERPT_MARK);
    }
  return cluster_excerpt_characters (text->str, CHARACTERS_SHOWN);
}

static gboolean
mentions (const char *output, const char *word)
{
  for (const char *at = strstr (output, word); at != NULL; at = strstr (at + 1, word))
    {
      char next = at[strlen (word)];

      if ((at == output || !g_ascii_isalnum (at[-1])) && !g_ascii_isalnum (next) && next != '-' && next != '_')
        return TRUE;
    }
  return FALSE;
}

/* Whether the test has failed on a virtual IP address of the group. The second phrase is Kea's. */
static gboolean
misses_address (GVariant *config, const char *output)
{
  g_autofree const char **addresses = NULL;

  if (strstr (output, "Cannot assign requested address") == NULL && strstr (output, "doesn't have address") == NULL)
    return FALSE;
  /* The address may be an OCF agent's, or belong to another group. */
  if (!g_variant_lookup (config, "GroupAddresses", "^a&s", &addresses) || addresses[0] == NULL)
    return TRUE;
  for (guint i = 0; addresses[i] != NULL; i++)
    if (*addresses[i] != '\0' && mentions (output, addresses[i]))
      return TRUE;
  return FALSE;
}

/* Whether the test has failed on a file system of the group that is not mounted here. */
static gboolean
misses_disk (GVariant *config, const char *output)
{
  g_autofree const char **mount_points = NULL;

  g_variant_lookup (config, "MountPoints", "^a&s", &mount_points);
  for (guint i = 0; mount_points != NULL && mount_points[i] != NULL; i++)
    if (mentions (output, mount_points[i]))
      {
        g_autoptr (GUnixMountEntry) mount = g_unix_mount_at (mount_points[i], NULL);

        if (mount == NULL)
          return TRUE;
      }
  return FALSE;
}

static CsConfigurationResult
run (ClusterResource *resource, GVariant *config, char **argv, GCancellable *cancellable, char **message)
{
  const ClusterRun test = { .argv = (const char *const *) argv,
                            .resource = resource,
                            .has_own_tree = TRUE,
                            .output = CLUSTER_RUN_OUTPUT_TAIL,
                            .accepts_any_status = TRUE,
                            .cancellable = cancellable };
  g_auto (ClusterRunResult) result = { 0 };
  g_autoptr (GError) error = NULL;
  g_autofree char *end = NULL, *summary = NULL, *text = NULL, *scrubbed = NULL, *shown = NULL;

  if (!cluster_run (&test, TEST_LIMIT_MS, &result, &error))
    {
      *message =
        result.has_started ? g_strdup (error->message) : g_strdup_printf ("'%.256s': %s", argv[0], error->message);
      return CS_CONFIGURATION_UNKNOWN;
    }
  if (result.status == 0)
    return CS_CONFIGURATION_PASSED;
  text = drop_notices (*g_strstrip (result.errors) != '\0' ? result.errors : result.output);
  end = cluster_run_describe_end (result.status);
  scrubbed = cluster_resource_scrub (resource, text);
  shown = cs_redaction_dup_output (scrubbed);
  summary = summarize (shown);
  *message = g_strdup_printf ("'%.256s' %s%s%s", argv[0], end, *summary != '\0' ? ": " : "", summary);
  if (misses_address (config, text) || misses_disk (config, text))
    return CS_CONFIGURATION_DEFERRED;
  return WIFEXITED (result.status) ? CS_CONFIGURATION_REJECTED : CS_CONFIGURATION_UNKNOWN;
}

/**
 * cs_configuration_test:
 * @resource: gives the names in the command's environment, and hides its secrets in @message
 * @config: the resource's configuration from an order
 * @cancellable: (nullable): ends the test, whose result is then unknown
 * @message: (out): the cause of a rejection or of an unknown result; otherwise %NULL
 *
 * Runs ConfigurationTest on this node's files. Blocks for up to 30 s, so call it on a worker thread.
 */
CsConfigurationResult
cs_configuration_test (ClusterResource *resource, GVariant *config, GCancellable *cancellable, char **message)
{
  g_autofree char *said = NULL;
  g_autoptr (GError) error = NULL;
  g_auto (GStrv) argv = NULL;
  const char *command = NULL;
  CsConfigurationResult result;

  *message = NULL;
  if (config != NULL)
    g_variant_lookup (config, "ConfigurationTest", "&s", &command);
  if (g_strcmp0 (command, CS_SECRET_PLACEHOLDER) == 0)
    {
      *message = g_strdup_printf (
        _ ("The secret %s is not set, because exports do not contain secrets. Set it with “cluster resource set”"),
        "ConfigurationTest");
      return CS_CONFIGURATION_UNKNOWN;
    }
  if (!cluster_command_parse ("ConfigurationTest", command, &argv, &error))
    {
      *message = g_strdup (error->message);
      return CS_CONFIGURATION_UNKNOWN;
    }
  if (argv == NULL)
    return CS_CONFIGURATION_UNTESTED;
  result = run (resource, config, argv, cancellable, &said);
  if (said != NULL)
    *message = cluster_resource_scrub (resource, said);
  return result;
}
