/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <libxml/parser.h>

#include "cluster-run.h"
#include "pcmk-fence-agent.h"

#define METADATA_LIMIT_MS 20000

/* Returns: the names of the parameters, separated by blanks; empty if the agent cannot be asked on this machine */
static char *
read_parameters (const char *agent)
{
  g_autofree char *path = g_strconcat ("/usr/sbin/", agent, NULL);
  const ClusterRun run = { .argv = CLUSTER_ARGV (path, "-o", "metadata"),
                           .output = CLUSTER_RUN_OUTPUT_BYTES,
                           .accepts_any_status = TRUE };
  g_auto (ClusterRunResult) result = { 0 };
  GString *names = g_string_new (NULL);
  xmlDoc *metadata = NULL;

  if (g_regex_match_simple ("^fence_\\w+\\z", agent, G_REGEX_RAW, 0) && g_file_test (path, G_FILE_TEST_IS_EXECUTABLE)
      && cluster_run (&run, METADATA_LIMIT_MS, &result, NULL))
    metadata = xmlReadMemory (result.output, (int) result.output_size, NULL, NULL,
                              XML_PARSE_NONET | XML_PARSE_NOERROR | XML_PARSE_NOWARNING);
  PCMK_FOREACH (parameter, pcmk_xml_first (xmlDocGetRootElement (metadata), "parameters"), "parameter")
  {
    if (pcmk_xml_get (parameter, "name") != NULL)
      g_string_append_printf (names, "%s ", pcmk_xml_get (parameter, "name"));
  }
  xmlFreeDoc (metadata);
  return g_string_free (names, FALSE);
}

/**
 * pcmk_fence_agent_lacks:
 * @self: a conversion
 * @agent: a fence agent, such as fence_ipmilan
 * @parameter: a name
 *
 * Agents ignore a parameter that they do not know, so old configurations have some. `config apply` would refuse them.
 *
 * Returns: whether the agent is installed on this machine and does not have the parameter
 */
gboolean
pcmk_fence_agent_lacks (PcmkConversion *self, const char *agent, const char *parameter)
{
  const char *names;

  if ((self->flags & PCMK_CONVERT_ASK_MACHINE) == 0)
    return FALSE;
  if (!g_hash_table_contains (self->fence_parameters, agent))
    g_hash_table_insert (self->fence_parameters, g_strdup (agent), read_parameters (agent));
  names = g_hash_table_lookup (self->fence_parameters, agent);
  return *names != '\0' && !pcmk_text_is (parameter, names);
}
