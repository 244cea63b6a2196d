/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <getopt.h>
#include <glib/gi18n-lib.h>
#include <stdio.h>

#include "cluster-error.h"
#include "compat-service.h"
#include "compat-status.h"
#include "compat-tools.h"

/* crm_node, crm_mon, crm_resource and cibadmin. */

#define UTILIZATION_READ_S 3

static const char *
word (gboolean value)
{
  return value ? "true" : "false";
}

/* @option: `l`: all nodes; `p`: the names of the members; `i`: the id of this node */
static void
print_nodes (CompatStatus *status, int option)
{
  const char *separator = "";

  for (guint i = 0; i < status->nodes->len; i++)
    {
      const CompatNode *node = status->nodes->pdata[i];

      if (option == 'l')
        printf ("%" G_GUINT64_FORMAT " %s %s\n", node->id, node->name, node->is_member ? "member" : "lost");
      else if (option == 'i' && g_str_equal (node->name, compat_get_node ()))
        printf ("%" G_GUINT64_FORMAT "\n", node->id);
      else if (option == 'p' && node->is_member)
        {
          printf ("%s%s", separator, node->name);
          separator = " ";
        }
    }
  if (option == 'p')
    putchar ('\n');
}

int
compat_crm_node (int argc, char **argv)
{
  static const struct option options[] = {
    { "name", no_argument, NULL, 'n' },      { "list", no_argument, NULL, 'l' },
    { "partition", no_argument, NULL, 'p' }, { "cluster-id", no_argument, NULL, 'i' },
    { "quorum", no_argument, NULL, 'q' },    { NULL },
  };
  g_autoptr (CompatStatus) status = NULL;
  g_autoptr (GError) error = NULL;
  int option = -1;

  /* The last one counts, as in `crm_node -l -p`. */
  for (int next; option != '?' && (next = getopt_long (argc, argv, "nlpiq", options, NULL)) != -1;)
    option = next;
  if (option == -1 || option == '?')
    return compat_refuse (_ ("this operation"));
  if (option == 'n')
    {
      puts (compat_get_node ());
      return COMPAT_OK;
    }
  status = compat_status_read (NULL, &error);
  if (status == NULL)
    return compat_fail (error);
  if (option == 'q')
    puts (status->has_quorum ? "1" : "0");
  else
    print_nodes (status, option);
  return COMPAT_OK;
}

/* Agents search single lines with regular expressions, so the order of the XML attributes is Pacemaker's. */
static void
print_xml (CompatStatus *status, const char *resource)
{
  printf ("<pacemaker-result api-version=\"2.25\" request=\"crm_mon\">\n"
          "  <!-- Cluster Server lists only the instances of the calling agent. -->\n"
          "  <summary>\n    <current_dc present=\"%s\" with_quorum=\"%s\"/>\n  </summary>\n  <nodes>\n",
          word (status->has_quorum), word (status->has_quorum));
  for (guint i = 0; i < status->nodes->len; i++)
    {
      const CompatNode *node = status->nodes->pdata[i];
      g_autofree char *name = g_markup_escape_text (node->name, -1);

      printf ("    <node name=\"%s\" id=\"%" G_GUINT64_FORMAT "\" online=\"%s\" standby=\"%s\" pending=\"%s\" "
              "unclean=\"%s\" type=\"member\"/>\n",
              name, node->id, word (node->is_member),
              word (g_str_equal (node->state, "paused") || g_str_equal (node->state, "stopped")),
              word (g_str_equal (node->state, "joining")), word (g_str_equal (node->state, "unclean")));
    }
  printf ("  </nodes>\n  <resources>\n");
  for (guint i = 0; i < status->instances->len; i++)
    {
      const CompatInstance *instance = &g_array_index (status->instances, CompatInstance, i);
      g_autofree char *id = g_markup_escape_text (resource, -1),
                      *name = g_markup_escape_text (instance->node->name, -1);

      printf ("    <resource id=\"%s\" resource_agent=\"ocf\" role=\"%s\" active=\"true\" orphaned=\"false\" "
              "managed=\"true\" failed=\"%s\" nodes_running_on=\"1\">\n"
              "      <node name=\"%s\" id=\"%" G_GUINT64_FORMAT "\" cached=\"true\"/>\n    </resource>\n",
              id, instance->role, word (instance->has_failed), name, instance->node->id);
    }
  printf ("  </resources>\n  <status code=\"0\" message=\"OK\"/>\n</pacemaker-result>\n");
}

int
compat_crm_mon (int argc, char **argv)
{
  static const struct option options[] = {
    { "one-shot", no_argument, NULL, '1' },
    { "inactive", no_argument, NULL, 'r' },
    { "as-xml", no_argument, NULL, 'X' },
    { "output-as", required_argument, NULL, 'O' },
    { NULL },
  };
  const char *resource = g_getenv ("OCF_RESOURCE_INSTANCE");
  g_autoptr (CompatStatus) status = NULL;
  g_autoptr (GError) error = NULL;
  gboolean is_xml = FALSE;
  int option;

  while ((option = getopt_long (argc, argv, "1rX", options, NULL)) != -1 && option != '?')
    is_xml |= option == 'X' || (option == 'O' && g_str_equal (optarg, "xml"));
  if (option == '?' || !is_xml)
    return compat_refuse (_ ("any output except --output-as=xml"));
  status = compat_status_read (resource, &error);
  if (status == NULL)
    return compat_fail (error);
  print_xml (status, resource);
  return COMPAT_OK;
}

/* DRBD's agent looks for the word Master. */
static int
locate (const char *resource, gboolean is_quiet)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (CompatStatus) status = compat_status_read (resource, &error);

  if (status == NULL)
    return compat_fail (error);
  for (guint i = 0; i < status->instances->len; i++)
    {
      const CompatInstance *instance = &g_array_index (status->instances, CompatInstance, i);

      if (is_quiet)
        puts (instance->node->name);
      else
        printf ("resource %s is running on: %s%s\n", resource, instance->node->name,
                g_str_equal (instance->role, "Promoted") ? " Master" : "");
    }
  if (status->instances->len == 0 && !is_quiet)
    fprintf (stderr, "resource %s is NOT running\n", resource);
  return COMPAT_OK;
}

/* pgsql bans a replica whose data is newer than the new primary's, until an operator has repaired it. */
static int
ban (const char *resource, const char *node)
{
  g_autoptr (GError) error = NULL;
  g_autofree char *path = compat_service_find ("resource", compat_get_resource_name (resource), &error);
  g_autofree char *node_path = path != NULL ? compat_service_find ("node", node, &error) : NULL;
  g_autoptr (GVariant) reply = NULL;

  if (node_path == NULL)
    return compat_fail (error);
  reply = compat_service_call (
    path, "org.cluster.Resource", "RemovePossibleOwner",
    g_variant_new_parsed ("(%o, {'reason': <%s>})", node_path, _ ("banned by the resource agent")), &error);
  return reply != NULL || g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND) ? COMPAT_OK
                                                                                          : compat_fail (error);
}

/* The meta attributes of the calling agent's resource are in its environment. */
static int
print_meta (const char *name)
{
  g_autofree char *variable = g_strdelimit (g_strconcat ("OCF_RESKEY_CRM_meta_", name, NULL), "-", '_');
  const char *value = g_getenv (variable);

  if (value == NULL)
    {
      fprintf (stderr, _ ("%s: attribute '%s' is not set\n"), g_get_prgname (), name);
      return COMPAT_NO_SUCH;
    }
  puts (value);
  return COMPAT_OK;
}

/* VirtualDomain looks for these words, and then leaves its utilization alone. */
static void
give_up_cb (int signal_number)
{
  static const char message[] = "crm_resource: not connected\n";

  _exit (write (STDERR_FILENO, message, sizeof message - 1) > 0 ? COMPAT_NOT_CONNECTED : COMPAT_ERROR);
}

/* Utilization is the resource's ReportedDemands. Without @value, this prints the entry. VirtualDomain reads it several
 * times in every health check, which must not time out because the cluster service is absent or hangs. */
static int
access_utilization (const char *resource, const char *name, const char *value)
{
  g_autofree char *valid = g_utf8_make_valid (compat_get_resource_name (resource), -1), *path = NULL;
  g_autoptr (GVariant) found = NULL, reply = NULL, demands = NULL;
  g_autoptr (GError) error = NULL;

  if (!g_str_is_ascii (name) || (value != NULL && !g_str_is_ascii (value)))
    return compat_refuse (_ ("this operation"));
  signal (SIGALRM, give_up_cb);
  alarm (value == NULL ? UTILIZATION_READ_S : 0);
  found = compat_service_call_once (COMPAT_CLUSTER_PATH, COMPAT_CLUSTER, "Find",
                                    g_variant_new ("(ss)", "resource", valid), &error);
  if (found == NULL)
    return compat_fail (error);
  g_variant_get (found, "(o)", &path);
  if (value != NULL)
    reply = compat_service_call_once (path, "org.cluster.Resource", "ReportDemands",
                                      g_variant_new_parsed ("({%s: %s}, @a{sv} {})", name, value), &error);
  else
    reply = compat_service_get_all (path, "org.cluster.Resource", &error);
  alarm (0);
  if (reply == NULL || value != NULL)
    return reply != NULL ? COMPAT_OK : compat_fail (error);
  if (!g_variant_lookup (reply, "ReportedDemands", "@a{ss}", &demands)
      || !g_variant_lookup (demands, name, "&s", &value))
    return COMPAT_NO_SUCH;
  puts (value);
  return COMPAT_OK;
}

int
compat_crm_resource (int argc, char **argv)
{
  static const struct option options[] = {
    { "resource", required_argument, NULL, 'r' },
    { "node", required_argument, NULL, 'N' },
    { "locate", no_argument, NULL, 'W' },
    { "ban", no_argument, NULL, 'B' },
    { "meta", no_argument, NULL, 'm' },
    { "get-parameter", required_argument, NULL, 'g' },
    { "quiet", no_argument, NULL, 'Q' },
    { "utilization", no_argument, NULL, 'z' },
    { "set-parameter", required_argument, NULL, 'p' },
    { "parameter-value", required_argument, NULL, 'v' },
    { "delete-parameter", required_argument, NULL, 'd' },
    { NULL },
  };
  const char *given[128] = { NULL };
  int option;

  opterr = 0;
  while ((option = getopt_long (argc, argv, "r:N:WBmg:Qzp:v:d:", options, NULL)) != -1)
    given[option] = optarg != NULL ? optarg : "";
  if (given['?'] != NULL || given['r'] == NULL)
    return compat_refuse (_ ("this operation"));
  if (given['W'] != NULL)
    return locate (given['r'], given['Q'] != NULL);
  if (given['B'] != NULL && given['N'] != NULL)
    return ban (given['r'], given['N']);
  if (given['z'] != NULL && given['p'] != NULL && given['v'] != NULL)
    return access_utilization (given['r'], given['p'], given['v']);
  if (given['z'] != NULL && given['d'] != NULL)
    return access_utilization (given['r'], given['d'], "0");
  if (given['z'] != NULL && given['g'] != NULL)
    return access_utilization (given['r'], given['g'], NULL);
  if (given['m'] != NULL && given['g'] != NULL && g_strcmp0 (given['r'], g_getenv ("OCF_RESOURCE_INSTANCE")) == 0)
    return print_meta (given['g']);
  return compat_refuse (_ ("this operation"));
}

/* The agents' library only passes this output to crm_mon, which does not read it. */
int
compat_cibadmin (int argc, char **argv)
{
  if (argc != 2 || !(g_str_equal (argv[1], "-Q") || g_str_equal (argv[1], "--query")))
    return compat_refuse (_ ("this operation"));
  puts ("<cib validate-with=\"none\"><!-- Cluster Server has no CIB. --></cib>");
  return COMPAT_OK;
}
