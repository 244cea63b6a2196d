/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <inttypes.h>
#include <string.h>

#include "cli-figures.h"
#include "cli-instances.h"
#include "cli-overview.h"
#include "cli-problems.h"
#include "cli-state.h"
#include "cli-steps.h"
#include "cli-time.h"
#include "cli-value.h"
#include "cluster-problem-list.h"

static void
line (const CliOverview *self,
      const char        *indent,
      const char        *state,
      const char        *name,
      const char        *rest)
{
  const CliTerminal *out = &self->context->out;
  const CliState *look = cli_state_find (state);
  g_autofree char *clean_name = cli_terminal_clean (out, name), *clean_rest = cli_terminal_clean (out, rest);
  int padding = MAX (24 - cli_terminal_measure (clean_name), 1);

  cli_terminal_print (out, CLI_COLOUR_NONE, "%s", indent);
  cli_terminal_print (out, look->colour, "%s ", cli_state_mark (look, out));
  cli_terminal_print (out, CLI_COLOUR_NONE, "%s%*s", clean_name, padding, "");
  cli_terminal_print (out, look->colour, "%s", state);
  cli_terminal_print (out, CLI_COLOUR_NONE, "%s%s\n", *clean_rest != '\0' ? "  " : "", clean_rest);
}

/* ` until 18:00`, ` by anna`, ` "disk swap"` of a hold or failure record. */
static void
append_details (GString  *text,
                GVariant *record)
{
  const char *by = "", *reason = "";
  guint64 until_us = 0;

  g_variant_lookup (record, "by", "&s", &by);
  g_variant_lookup (record, "reason", "&s", &reason);
  g_variant_lookup (record, "until", "t", &until_us);
  if (*by != '\0')
    g_string_append_printf (text, _(" by %s"), by);
  if (*reason != '\0')
    g_string_append_printf (text, " “%s”", reason);
  if (until_us != 0)
    {
      g_autofree char *time = cli_time_format ((gint64) until_us, g_get_real_time ());

      g_string_append_printf (text, _(" until %s"), time);
    }
}

static void
append_maintenance (GString         *text,
                    const CliObject *object)
{
  g_autoptr(GVariant) record = g_variant_ref_sink (g_variant_new_parsed ("{'reason': <%s>, 'until': <%t>}", cli_object_get_string (object, "MaintenanceReason"),
                                                                         cli_object_get_number (object, "MaintenanceUntil")));

  append_details (text, record);
}

static void
append_migration (GString         *text,
                  CliModel        *model,
                  const CliObject *group)
{
  g_autoptr(GVariant) migration = cli_object_get (group, "Migration");
  const char *state, *target;

  if (migration != NULL && g_variant_lookup (migration, "state", "&s", &state) && g_variant_lookup (migration, "target", "&o", &target)
      && cli_model_get (model, target) != NULL)
    g_string_append_printf (g_string_append (text, "  "), _("live migration to %s: %s"), cli_object_get_name (cli_model_get (model, target)), state);
}

static void
append_protection (GString           *text,
                   const CliOverview *self,
                   const CliObject   *group)
{
  const char *words = cli_outlook_describe_failover (self->outlook, group);

  if (words != NULL)
    g_string_append_printf (text, "%s%s", text->len > 0 ? "  " : "", words);
}

/* Whether @group runs without quorum, here or elsewhere. No problem then gives its reason. */
static gboolean
is_noteworthy (const CliObject *group)
{
  const char *state = cli_object_get_string (group, "State");

  return *cli_object_get_string (group, "Reason") != '\0' && !cli_object_get_boolean (group, "Clone")
         && (g_str_equal (state, "online") || (g_str_equal (state, "unknown") && cli_object_get_boolean (group, "FailoverWithoutQuorum")));
}

static char *
describe_group (const CliOverview *self,
                const CliObject   *group)
{
  GString *text = g_string_new (NULL);
  const char *owner = cli_object_get_string (group, "OwnerNode");
  g_autoptr(GVariant) hold = cli_object_get (group, "Hold");
  g_autofree char *instances = cli_instances_describe (self->model, group);

  if (*instances != '\0')
    g_string_append_printf (text, _("clone on %s"), instances);
  else if (*owner != '\0' && !g_str_equal (owner, "/"))
    {
      const CliObject *node = cli_model_get (self->model, owner);

      g_string_append_printf (text, _("on %s"), node != NULL ? cli_object_get_name (node) : owner);
    }
  append_migration (text, self->model, group);
  if (cli_object_get_boolean (group, "InMaintenance"))
    {
      g_string_append (text, _("  maintenance"));
      append_maintenance (text, group);
    }
  if (hold != NULL && g_variant_n_children (hold) > 0)
    {
      g_string_append (text, _("  on hold"));
      append_details (text, hold);
    }
  else if (is_noteworthy (group))
    g_string_append_printf (text, "  %s", cli_object_get_string (group, "Reason"));
  else if (!cli_object_get_boolean (group, "InMaintenance"))
    append_protection (text, self, group);
  return g_string_free (text, FALSE);
}

static char *
describe_resource (const CliOverview *self,
                   const CliObject   *resource,
                   gboolean           is_passing)
{
  GString *text = g_string_new (cli_object_get_string (resource, "Type"));

  if (is_passing && g_ascii_strncasecmp (cli_object_get_string (resource, "HealthCheck"), "tcp://", strlen ("tcp://")) == 0)
    g_string_append (text, _("  only the port is checked"));
  else if (is_passing)
    g_string_append (text, _("  check passing"));
  else if (g_str_equal (cli_object_get_string (resource, "State"), "online") && cli_figures_lacks_check (resource))
    g_string_append (text, _("  no health check"));
  if (cli_object_get_boolean (resource, "PrimaryOnly"))
    g_string_append (text, _("  primary only"));
  if (cli_object_get_boolean (resource, "Maintenance"))
    {
      g_string_append (text, _("  maintenance"));
      append_maintenance (text, resource);
    }
  return g_string_free (text, FALSE);
}

static char *
describe_node (const CliOverview *self,
               const CliObject   *node)
{
  const char *drain = cli_object_get_string (node, "Drain");
  g_autoptr(GVariant) information = cli_object_get (node, "StatusInformation");
  g_autofree char *words = information != NULL ? cli_value_format (self->model, "StatusInformation",
                                                                   information) : g_strdup ("");
  gboolean is_local = g_str_equal (cli_object_get_string (cli_model_get_single (self->model, "cluster"), "LocalNode"), node->path);
  gboolean is_remote = self->context->connection != NULL && self->context->connection->remote != NULL;
  const char *local = !is_local || self->context->snapshot != NULL ? "" : is_remote ? _("connected") : _("this machine");

  return g_strdup_printf ("%s%s%s%s%s", local, *drain != '\0' && !g_str_equal (drain, "none") ? "  " : "",
                          g_str_equal (drain, "none") ? "" : g_str_equal (drain, "failed") ? _("drain failed") : drain, *words != '\0' ? "  " : "", words);
}

static gboolean
name_matches (const CliOverview *self,
              const CliObject   *object)
{
  g_autofree char *name = NULL, *filter = NULL;

  if (self->filter == NULL || *self->filter == '\0')
    return TRUE;
  name = g_utf8_casefold (cli_object_get_name (object), -1);
  filter = g_utf8_casefold (self->filter, -1);
  return strstr (name, filter) != NULL;
}

static GPtrArray *
list_resources (const CliOverview *self,
                const CliObject   *group)
{
  GPtrArray *all = g_hash_table_lookup (self->members, group->path);
  GPtrArray *chosen = g_ptr_array_new ();

  for (guint i = 0; all != NULL && i < all->len; i++)
    {
      const CliObject *resource = all->pdata[i];

      if (self->problems && !cli_problems_concern (self->troubled, resource))
        continue;
      if (name_matches (self, resource) || name_matches (self, group))
        g_ptr_array_add (chosen, (gpointer) resource);
    }
  return chosen;
}

/* The resources of each group, sorted. */
static GHashTable *
make_members (CliModel *model)
{
  g_autoptr(GPtrArray) resources = cli_model_list (model, cluster_kind_find ("resource"));
  GHashTable *members = g_hash_table_new_full (g_str_hash, g_str_equal, NULL, (GDestroyNotify) g_ptr_array_unref);

  for (guint i = 0; i < resources->len; i++)
    {
      const char *group = cli_object_get_string (resources->pdata[i], "Group");
      GPtrArray *list = g_hash_table_lookup (members, group);

      if (list == NULL)
        {
          list = g_ptr_array_new ();
          g_hash_table_insert (members, (gpointer) group, list);
        }
      g_ptr_array_add (list, resources->pdata[i]);
    }
  return members;
}

static void
print_notes (const CliOverview  *self,
             const char         *indent,
             CliColour           colour,
             char              **notes)
{
  for (guint i = 0; notes[i] != NULL; i++)
    {
      g_autofree char *clean = cli_terminal_clean (&self->context->out, notes[i]);

      cli_terminal_print (&self->context->out, colour, "%s    %s\n", indent, clean);
    }
}

static void
print_group (const CliOverview *self,
             const CliObject   *group,
             const char        *indent)
{
  g_autoptr(GPtrArray) resources = list_resources (self, group);
  g_autofree char *text = describe_group (self, group), *deeper = g_strconcat (indent, "  ", NULL);
  const char *state = cli_outlook_get_state (self->outlook, group);

  if (resources->len == 0 && (!name_matches (self, group) || (self->problems && !cli_problems_concern (self->troubled, group))))
    return;
  line (self, indent, state, cli_object_get_name (group), text);
  for (guint i = 0; i < resources->len; i++)
    {
      const CliObject *resource = resources->pdata[i];
      gboolean is_passing;
      g_auto(GStrv) checks = cli_figures_describe_checks (self->model, resource, &is_passing);
      g_autofree char *rest = describe_resource (self, resource, is_passing);
      g_auto(GStrv) figures = cli_figures_describe (self->model, resource);

      line (self, deeper, cli_object_get_string (resource, "State"), cli_object_get_name (resource), rest);
      if (!is_passing)
        print_notes (self, deeper, CLI_COLOUR_NONE, checks);
      print_notes (self, deeper, CLI_COLOUR_DIM, figures);
    }
}

/* A clone is on each node that has an instance. */
static gboolean
is_on_node (const CliObject *group,
            const char      *node)
{
  if (cli_instances_have_node (group, NULL))
    return cli_instances_have_node (group, node);
  return g_str_equal (cli_object_get_string (group, "OwnerNode"), node);
}

static void
print_groups (const CliOverview *self,
              const char        *owner,
              const char        *indent)
{
  g_autoptr(GPtrArray) groups = cli_model_list (self->model, cluster_kind_find ("group"));

  for (guint i = 0; i < groups->len; i++)
    if (owner == NULL || is_on_node (groups->pdata[i], owner))
      print_group (self, groups->pdata[i], indent);
}

static void
print_nodes (const CliOverview *self)
{
  g_autoptr(GPtrArray) nodes = cli_model_list (self->model, cluster_kind_find ("node"));

  cli_terminal_print (&self->context->out, CLI_COLOUR_BOLD, _("Nodes\n"));
  for (guint i = 0; i < nodes->len; i++)
    {
      const CliObject *node = nodes->pdata[i];
      g_autofree char *text = describe_node (self, node);

      if (!self->problems || cli_problems_concern (self->troubled, node) || self->by_node)
        line (self, "  ", cli_state_get_shown (node, cli_object_get_string (node, "State")), cli_object_get_name (node), text);
      if (self->by_node)
        print_groups (self, node->path, "    ");
    }
}

/* The last that a node hears of an eviction is that it is in the list of nodes no more. */
static gboolean
was_evicted (CliModel        *model,
             const CliObject *cluster)
{
  const char *here = cli_object_get_string (cluster, "LocalNode");

  return g_str_has_prefix (here, "/org/cluster/node/") && cli_model_get (model, here) == NULL;
}

static void
print_head (const CliOverview *self,
            const CliObject   *cluster)
{
  const CliTerminal *out = &self->context->out;
  const CliObject *quorum = cli_model_get_single (self->model, "quorum"), *database = cli_model_get_single (self->model,
                                                                                                            "database");
  g_autofree char *name = cli_terminal_clean (out, cli_object_get_name (cluster));
  g_autoptr(GPtrArray) nodes = cli_model_list (self->model, cluster_kind_find ("node"));
  gboolean quorate = quorum != NULL && cli_object_get_boolean (quorum, "Quorate");

  cli_terminal_print (out, CLI_COLOUR_BOLD, "%s", name);
  cli_terminal_print (out, CLI_COLOUR_NONE, "  ");
  cli_terminal_print (out, quorate ? CLI_COLOUR_SUCCESS : CLI_COLOUR_ERROR, "%s", quorate
                      ? _("quorum") : _("no quorum"));
  if (quorum != NULL && cli_object_get_number (quorum, "ExpectedVotes") > 0) /* unknown while Corosync is stopped */
    cli_terminal_print (out, CLI_COLOUR_NONE, _(" (%" PRIu64 " of %" PRIu64 " votes)"),
                        cli_object_get_number (quorum, "Votes"),
                        cli_object_get_number (quorum, "ExpectedVotes"));
  /* A node alone has nobody to be protected from. Without quorum, a failure to fence cannot be recorded. */
  if (nodes->len > 1 && quorate)
    cli_terminal_print (out, CLI_COLOUR_NONE, "  %s", cli_object_get_string (cluster, "FencingState"));
  if (database != NULL)
    cli_terminal_print (out, CLI_COLOUR_NONE, _("  revision %" PRIu64),
                        cli_object_get_number (database, "Revision"));
  if (self->context->snapshot != NULL)
    {
      g_autofree char *time = cli_time_format ((gint64) self->context->snapshot->time_us, g_get_real_time ());

      /* Translators: a time */
      cli_terminal_print (out, CLI_COLOUR_WARNING, _("  snapshot from %s"), time);
    }
  cli_terminal_print (out, CLI_COLOUR_NONE, "\n");
  if (was_evicted (self->model, cluster))
    cli_terminal_print (out, CLI_COLOUR_WARNING,
                        _("This node was evicted, so the status below is out of date. To reset this machine, run: "
                          "cluster setup remove --confirm=%s\n"), name);
  else if (cli_object_get_boolean (cluster, "Stale"))
    cli_terminal_print (out, CLI_COLOUR_WARNING, _("This node is not in sync with the cluster. The status below may be "
                                                   "out of date.\n"));
}

static void
print_maintenance (const CliOverview *self,
                   const CliObject   *object)
{
  const CliTerminal *out = &self->context->out;
  g_autoptr(GString) details = NULL;
  g_autofree char *text = NULL, *clean = NULL, *word = NULL;

  if (!cli_object_get_boolean (object, "Maintenance"))
    return;
  details = g_string_new (NULL);
  append_maintenance (details, object);
  word = g_shell_quote (cli_object_get_name (object));
  if (object->kind->id == CLUSTER_KIND_CLUSTER)
    text = g_strdup_printf (_("MAINTENANCE MODE%s: no resource is started, stopped or failed over. To end it, run: cluster maintenance off"), details->str);
  else
    text = g_strdup_printf (_("MAINTENANCE MODE%s: group “%s” is not started, stopped or failed over. To end it, run: cluster maintenance off %s"),
                            details->str, cli_object_get_name (object), word);
  clean = cli_terminal_clean (out, text);
  cli_terminal_print (out, CLI_COLOUR_WARNING, "%s\n", clean);
}

/* Only its groups will show whether a new cluster needs fencing. Returns whether that problem was listed. */
static gboolean
remove_premature (const CliOverview *self,
                  GPtrArray         *problems)
{
  g_autoptr(GPtrArray) resources = cli_model_list (self->model, cluster_kind_find ("resource"));
  guint before = problems->len;

  for (guint i = before; resources->len == 0 && i-- > 0;)
    if (g_str_has_prefix (cluster_problem_field (problems->pdata[i], "id"), "no-fencing")
        || g_str_has_prefix (cluster_problem_field (problems->pdata[i], "caused-by"), "no-fencing"))
      g_ptr_array_remove_index (problems, i);
  return problems->len < before;
}

static void
print_problems (const CliOverview *self)
{
  g_autoptr(GPtrArray) problems = cli_model_list_problems (self->model);
  g_autoptr(GPtrArray) nodes = cli_model_list (self->model, cluster_kind_find ("node"));

  if (self->is_new && remove_premature (self, problems))
    cli_terminal_print (&self->context->out, CLI_COLOUR_NONE,
                        nodes->len == 2 ? _("Virtual IP addresses and load balancers can now fail over. Replicated PostgreSQL and services on replicated volumes need a third node or a witness, and other groups need fencing.\n")
                                        : _("Virtual IP addresses, load balancers, replicated PostgreSQL and services on replicated volumes can now fail over. Other groups need fencing.\n"));
  if (self->is_new && nodes->len == 1)
    cli_terminal_print (&self->context->out, CLI_COLOUR_NONE,
                        _("Failover needs more nodes. Without fencing, virtual IP addresses and load balancers need two. Replicated PostgreSQL and services on replicated volumes need three.\n"
                          "Other groups need fencing. Add a device with “cluster fence create DEVICE --agent=AGENT”, "
                          "then assign it with “cluster node fence-levels NODE DEVICE”. Two nodes with watchdogs can use a witness instead: "
                          "“cluster quorum witness server Host=HOST”.\n"));
  if (problems->len > 0 || self->problems)
    cli_problems_print (self->context, problems, FALSE);
}

/**
 * cli_overview_print:
 * @self: an overview
 *
 * Writes it: problems first, then nodes, then groups with their resources, holds and maintenance with reason and end.
 */
void
cli_overview_print (CliOverview *self)
{
  const CliObject *cluster = cli_model_get_single (self->model, "cluster");
  g_autoptr(GHashTable) members = make_members (self->model);
  g_autoptr(GPtrArray) groups = cli_model_list (self->model, cluster_kind_find ("group"));
  g_autoptr(GHashTable) troubled = cli_problems_collect_paths (self->model);
  g_autoptr(CliOutlook) outlook = cluster != NULL ? cli_outlook_new (self->context, self->model) : NULL;

  self->members = members;
  self->troubled = troubled;
  self->outlook = outlook;
  if (cluster == NULL)
    {
      cli_terminal_print (&self->context->out, CLI_COLOUR_WARNING,
                          _("This machine is not in a cluster. To create one, run “cluster create NAME”. To join one, "
                            "run “cluster join HOST”.\n"));
      return;
    }
  print_head (self, cluster);
  cli_steps_print_banner (&self->context->out, cluster, "LastDrill", "drill");
  cli_steps_print_banner (&self->context->out, cluster, "LastUpdate", "update");
  print_maintenance (self, cluster);
  for (guint i = 0; i < groups->len; i++)
    print_maintenance (self, groups->pdata[i]);
  print_problems (self);
  print_nodes (self);
  if (self->by_node)
    {
      cli_terminal_print (&self->context->out, CLI_COLOUR_BOLD, _("Unassigned groups\n"));
      print_groups (self, "/", "  ");
    }
  else
    {
      cli_terminal_print (&self->context->out, CLI_COLOUR_BOLD, _("Groups\n"));
      print_groups (self, NULL, "  ");
    }
}
