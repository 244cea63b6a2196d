/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <getopt.h>
#include <glib/gi18n-lib.h>
#include <stdio.h>
#include <string.h>

#include "compat-attribute.h"
#include "compat-nodes.h"

/* Stands in for the tools of Pacemaker that resource agents call, under the name it is called by. What a cluster of this version can answer it
 * answers in the tools' own words; the rest fails and says so: an agent must not believe something that is not so.
 *
 * Source: the calls in resource-agents 4.12; the tools' manual pages of Pacemaker 2.1. */

/* Pacemaker's exit codes */
enum
{
  EXIT_OK = 0,
  EXIT_ERROR = 1,
  EXIT_UNIMPLEMENTED = 3,
  EXIT_USAGE_ERROR = 64,
  EXIT_NO_SUCH = 105,
};

/* What was asked for, in whichever tool's options */
typedef struct
{
  const char *tool;
  const char *node;
  const char *name;
  const char *value;
  const char *fallback;
  const char *lifetime;
  const char *type;
  const char *resource; /* of a promotion score */
  gboolean is_promotion;
  gboolean is_query;
  gboolean is_delete;
  gboolean is_quiet;
  gboolean is_all_nodes;
} Request;

static const char *
get_own_node (void)
{
  const char *node = g_getenv ("CLUSTER_NODE");

  return node != NULL ? node : g_get_host_name ();
}

static int
refuse (const Request *request,
        const char    *what)
{
  fprintf (stderr, _("%s: %s is not supported by Cluster Server's replacement for this Pacemaker tool\n"), request->tool, what);
  return EXIT_UNIMPLEMENTED;
}

/* Returns: (transfer full) (nullable): as compat_nodes_list(); the error is printed */
static GPtrArray *
list_nodes (const Request *request)
{
  g_autoptr(GError) error = NULL;
  GPtrArray *nodes = compat_nodes_list (get_own_node (), &error);

  if (nodes == NULL)
    fprintf (stderr, _("%s: cannot list the cluster nodes: %s\n"), request->tool, error->message);
  return nodes;
}

/* Only what lasts until the next boot, on this node */
static gboolean
is_kept (const Request *request)
{
  if (g_strcmp0 (request->lifetime, "forever") == 0 || g_strcmp0 (request->type, "crm_config") == 0 || g_strcmp0 (request->type, "nodes") == 0)
    return request->lifetime != NULL && g_str_equal (request->lifetime, "reboot");
  return TRUE;
}

static int
print_value (const Request *request,
             const char    *node,
             const char    *value)
{
  if (g_str_equal (request->tool, "attrd_updater"))
    printf ("name=\"%s\" host=\"%s\" value=\"%s\"\n", request->name, node, value);
  else if (request->is_quiet)
    printf ("%s\n", value);
  else
    printf ("scope=status  name=%s value=%s\n", request->name, value);
  return EXIT_OK;
}

static int
query_node (const Request *request,
            const char    *node)
{
  g_autofree char *value = is_kept (request) ? compat_attribute_get (g_getenv ("CLUSTER_RUN_DIR"), node, request->name) : NULL;

  if (value != NULL)
    return print_value (request, node, value);
  if (request->fallback != NULL)
    return print_value (request, node, request->fallback);
  return EXIT_NO_SUCH;
}

static int
query (const Request *request)
{
  g_autoptr(GPtrArray) nodes = request->is_all_nodes ? list_nodes (request) : NULL;
  int result;

  /* Each node keeps its own attributes, so "not set" could be wrong for another one. */
  if (request->is_all_nodes ? nodes == NULL || nodes->len > 1 : !g_str_equal (request->node, get_own_node ()))
    return refuse (request, _("an attribute of another node"));
  result = query_node (request, get_own_node ());
  if (result != EXIT_OK && !request->is_quiet)
    fprintf (stderr, _("%s: attribute '%s' is not set\n"), request->tool, request->name);
  return result;
}

static int
change (const Request *request)
{
  g_autoptr(GError) error = NULL;

  if (!is_kept (request))
    return refuse (request, _("an attribute that persists across reboots"));
  if (!g_str_equal (request->node, get_own_node ()))
    return refuse (request, _("an attribute of another node"));
  if (compat_attribute_set (g_getenv ("CLUSTER_RUN_DIR"), request->node, request->name, request->is_delete ? NULL : request->value, &error))
    return EXIT_OK;
  fprintf (stderr, "%s: %s\n", request->tool, error->message);
  return EXIT_ERROR;
}

static int
run_attribute_tool (Request *request)
{
  g_autofree char *score_name = NULL;

  if (request->is_promotion)
    {
      const char *resource = request->resource != NULL ? request->resource : g_getenv ("OCF_RESOURCE_INSTANCE");

      score_name = resource != NULL ? g_strconcat ("master-", resource, NULL) : NULL;
      request->name = score_name;
    }
  if (request->name == NULL || *request->name == '\0')
    {
      fprintf (stderr, _("%s: no attribute name given; use -n NAME\n"), request->tool);
      return EXIT_USAGE_ERROR;
    }
  if (request->node == NULL)
    request->node = get_own_node ();
  if (request->is_delete || request->value != NULL)
    return change (request);
  return query (request);
}

static const struct option long_options[] = {
  { "node", required_argument, NULL, 'N' },
  { "uname", required_argument, NULL, 'N' },
  { "name", required_argument, NULL, 'n' },
  { "attr-name", required_argument, NULL, 'n' },
  { "update", required_argument, NULL, 'v' },
  { "attr-value", required_argument, NULL, 'v' },
  { "query", no_argument, NULL, 'G' },
  { "get-value", no_argument, NULL, 'G' },
  { "delete", no_argument, NULL, 'D' },
  { "delete-attr", no_argument, NULL, 'D' },
  { "lifetime", required_argument, NULL, 'l' },
  { "type", required_argument, NULL, 't' },
  { "set-name", required_argument, NULL, 's' },
  { "set", required_argument, NULL, 's' },
  { "quiet", no_argument, NULL, 'q' },
  { "default", required_argument, NULL, 'd' },
  { "delay", required_argument, NULL, 'y' },
  { "all", no_argument, NULL, 'A' },
  { "promotion", optional_argument, NULL, 'p' },
  { "private", no_argument, NULL, 'P' },
  { "verbose", no_argument, NULL, 'V' },
  { NULL },
};

/* Where each option is kept, in crm_attribute's letters */
static const struct
{
  int option;
  gboolean is_flag;
  gsize offset;
} places[] = {
  { 'A', TRUE, G_STRUCT_OFFSET (Request, is_all_nodes) },
  { 'D', TRUE, G_STRUCT_OFFSET (Request, is_delete) },
  { 'G', TRUE, G_STRUCT_OFFSET (Request, is_query) },
  { 'N', FALSE, G_STRUCT_OFFSET (Request, node) },
  { 'd', FALSE, G_STRUCT_OFFSET (Request, fallback) },
  { 'l', FALSE, G_STRUCT_OFFSET (Request, lifetime) },
  { 'n', FALSE, G_STRUCT_OFFSET (Request, name) },
  { 'q', TRUE, G_STRUCT_OFFSET (Request, is_quiet) },
  { 't', FALSE, G_STRUCT_OFFSET (Request, type) },
  { 'v', FALSE, G_STRUCT_OFFSET (Request, value) },
};

/* Where a value is stored, when, and whether it is shown: no difference here */
static const char accepted[] = "syPV";

/* Returns: whether the option is known */
static gboolean
take_option (Request *request,
             int      option)
{
  for (gsize i = 0; i < G_N_ELEMENTS (places); i++)
    if (places[i].option == option)
      {
        if (places[i].is_flag)
          G_STRUCT_MEMBER (gboolean, request, places[i].offset) = TRUE;
        else
          G_STRUCT_MEMBER (const char *, request, places[i].offset) = optarg;
        return TRUE;
      }
  return option > 0 && strchr (accepted, option) != NULL;
}

/* attrd_updater's letters, in crm_attribute's */
static int
translate_attrd (int option)
{
  static const char pairs[][2] = { { 'U', 'v' }, { 'B', 'v' }, { 'Q', 'G' }, { 'd', 'y' }, { 'S', 's' }, { 'p', 'P' } };

  for (gsize i = 0; i < G_N_ELEMENTS (pairs); i++)
    if (pairs[i][0] == option)
      return pairs[i][1];
  return option;
}

static int
run_crm_attribute (Request  *request,
                   int       argc,
                   char    **argv)
{
  int option;

  while ((option = getopt_long (argc, argv, "N:U:n:v:GDl:t:s:qQd:pV", long_options, NULL)) != -1)
    if (option == 'p')
      {
        request->is_promotion = TRUE;
        request->resource = optarg;
        if (optarg == NULL && optind < argc && argv[optind][0] != '-')
          request->resource = argv[optind++];
      }
    else if (!take_option (request, option == 'U' ? 'N' : option == 'Q' ? 'q' : option))
      return EXIT_USAGE_ERROR;
  return run_attribute_tool (request);
}

static int
run_crm_master (Request  *request,
                int       argc,
                char    **argv)
{
  int option;

  request->is_promotion = TRUE;
  while ((option = getopt_long (argc, argv, "N:U:v:GDl:r:qQV", long_options, NULL)) != -1)
    if (option == 'r')
      request->resource = optarg;
    else if (!take_option (request, option == 'U' ? 'N' : option == 'Q' ? 'q' : option))
      return EXIT_USAGE_ERROR;
  return run_attribute_tool (request);
}

static int
run_attrd_updater (Request  *request,
                   int       argc,
                   char    **argv)
{
  int option;

  while ((option = getopt_long (argc, argv, "N:n:v:U:B:QDAd:S:s:pqV", long_options, NULL)) != -1)
    if (!take_option (request, translate_attrd (option)))
      return EXIT_USAGE_ERROR;
  return run_attribute_tool (request);
}

/* @option: `l`: all nodes; `p`: the names of the members; `i`: the id of this node */
static int
print_nodes (const Request *request,
             int            option)
{
  g_autoptr(GPtrArray) nodes = list_nodes (request);
  const char *separator = "";

  if (nodes == NULL)
    return EXIT_UNIMPLEMENTED;
  for (guint i = 0; i < nodes->len; i++)
    {
      const CompatNode *node = nodes->pdata[i];

      if (option == 'l')
        printf ("%" G_GUINT64_FORMAT " %s %s\n", node->id, node->name, node->is_member ? "member" : "lost");
      else if (option == 'i' && node->is_local)
        printf ("%" G_GUINT64_FORMAT "\n", node->id);
      else if (option == 'p' && node->is_member)
        {
          printf ("%s%s", separator, node->name);
          separator = " ";
        }
    }
  if (option == 'p')
    putchar ('\n');
  return EXIT_OK;
}

static int
run_crm_node (Request  *request,
              int       argc,
              char    **argv)
{
  static const struct option options[] = {
    { "name", no_argument, NULL, 'n' },    { "list", no_argument, NULL, 'l' },    { "partition", no_argument, NULL, 'p' },
    { "cluster-id", no_argument, NULL, 'i' }, { "quorum", no_argument, NULL, 'q' }, { NULL },
  };
  const char *node = get_own_node ();
  int option = -1;

  /* The last one counts, as in `crm_node -l -p`. */
  for (int next; option != '?' && (next = getopt_long (argc, argv, "nlpiq", options, NULL)) != -1;)
    option = next;
  switch (option)
    {
    case 'n':
      printf ("%s\n", node);
      return EXIT_OK;
    case 'i':
    case 'l':
    case 'p':
      return print_nodes (request, option);
    /* A resource is only started where there is quorum. */
    case 'q':
      printf ("1\n");
      return EXIT_OK;
    default:
      return refuse (request, _("this operation"));
    }
}

static int
run_unanswered (Request  *request,
                int       argc,
                char    **argv)
{
  return refuse (request, _("this command"));
}

static const struct
{
  const char *name;
  int (*run) (Request *request, int argc, char **argv);
} tools[] = {
  { "attrd_updater", run_attrd_updater },
  { "cibadmin", run_unanswered },
  { "crm_attribute", run_crm_attribute },
  { "crm_master", run_crm_master },
  { "crm_mon", run_unanswered },
  { "crm_node", run_crm_node },
  { "crm_resource", run_unanswered },
};

int
main (int    argc,
      char **argv)
{
  g_autofree char *name = g_path_get_basename (argv[0]);
  Request request = { .tool = name };

  for (gsize i = 0; i < G_N_ELEMENTS (tools); i++)
    if (g_str_equal (tools[i].name, name))
      return tools[i].run (&request, argc, argv);
  fprintf (stderr, _("%s: this program must be called by the name of a Pacemaker tool\n"), name);
  return EXIT_USAGE_ERROR;
}
