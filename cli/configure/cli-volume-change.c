/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cli-adopt-output.h"
#include "cli-adopt-progress.h"
#include "cli-change.h"
#include "cli-json.h"
#include "cli-volume.h"
#include "cluster-error.h"
#include "cluster-volume-change.h"
#include "cluster-volume-record.h"

/* The verbs of `cluster volume` that change something. They set properties, and send control verbs to the module. */

#define GROWTH_WAIT (300 * G_TIME_SPAN_SECOND)
#define GROWTH_PAUSE_US 500000

static gpointer
find_node (gpointer model, const char *name)
{
  return (gpointer) cli_model_lookup (model, cluster_kind_find ("node"), name);
}

static gpointer
get_object (gpointer model, const char *path)
{
  return (gpointer) cli_model_get (model, path);
}

static const char *
get_path (gpointer object)
{
  return ((CliObject *) object)->path;
}

static GVariant *
get_value (gpointer object, const char *property)
{
  return cli_object_get (object, property);
}

#define SOURCE(context) (&(ClusterVolumeSource){ (context)->model, find_node, get_object, get_path, get_value })

/* @node may be NULL. @input is floating. */
static GVariant *
control (CliContext *context,
         const CliObject *object,
         const CliObject *node,
         const char *verb,
         GVariant *input,
         GError **error)
{
  g_auto (GVariantDict) options = G_VARIANT_DICT_INIT (NULL);
  g_autoptr (GVariant) reply = NULL;

  g_variant_dict_insert (&options, "timeout-ms", "u", CLUSTER_VOLUME_CONTROL_TIMEOUT_MS);
  if (node != NULL)
    g_variant_dict_insert (&options, "node", "o", node->path);
  reply =
    cli_context_call (context, object->path, object->kind->name, "Control",
                      g_variant_new ("(s@a{sv}@a{sv})", verb, input, g_variant_dict_end (&options)), "(a{sv})", error);
  return reply != NULL ? g_variant_get_child_value (reply, 0) : NULL;
}

static GVariant *
control_type (CliContext *context, const CliObject *node, const char *verb, GVariant *input, GError **error)
{
  g_autoptr (GVariant) owned = g_variant_ref_sink (input);
  g_autoptr (GPtrArray) types = cli_model_list (context->model, cluster_kind_find ("type"));

  for (guint i = 0; i < types->len; i++)
    if (cli_volume_is_type (types->pdata[i]))
      return control (context, types->pdata[i], node, verb, owned, error);
  g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND,
                       _ ("No module on this node provides replicated volumes"));
  return NULL;
}

/* Sends @verb to the type on @node. A problem in the reply is an error. */
static GVariant *
ask_node (CliContext *context, const CliObject *node, const char *verb, GVariant *input, GError **error)
{
  g_autoptr (GVariant) output = control_type (context, node, verb, input, error);
  g_autofree char *problem =
    output != NULL ? cluster_volume_describe_problem (cli_object_get_name (node), output) : NULL;

  if (problem == NULL)
    return g_steal_pointer (&output);
  g_set_error_literal (error, CLI_EXIT_ERROR, CLI_EXIT_REFUSED, problem);
  return NULL;
}

/* Says what a node's pool file will take from its file system. */
static void
print_reservation (CliContext *context, const CliObject *node, GVariant *output)
{
  const char *reservation = cli_adopt_get_text (output, "reservation");
  g_autofree char *line = g_strdup_printf (_ ("%s (on %s)"), reservation, cli_object_get_name (node));
  g_autofree char *clean = cli_terminal_clean (&context->out, line);

  if (*reservation != '\0' && !cli_context_is_json (context))
    cli_terminal_print (&context->out, CLI_COLOUR_NONE, "%s\n", clean);
}

/* Sends the calls that change nothing, and removes them from @calls. */
static gboolean
run_checks (CliContext *context, GPtrArray *calls, GError **error)
{
  g_autoptr (GVariant) output = NULL;

  while (((ClusterVolumeCall *) calls->pdata[0])->phase < CLUSTER_VOLUME_CHANGE)
    {
      const ClusterVolumeCall *call = calls->pdata[0];
      g_autoptr (GVariant) previous = g_steal_pointer (&output);

      if (call->phase == CLUSTER_VOLUME_ASK)
        output = control_type (context, call->object, call->verb, call->arguments, NULL);
      else
        output = ask_node (context, call->object, call->verb, cluster_volume_complete_input (call->arguments, previous),
                           error);
      if (output == NULL && call->phase == CLUSTER_VOLUME_CHECK)
        return FALSE;
      if (call->phase == CLUSTER_VOLUME_CHECK)
        print_reservation (context, call->object, output);
      g_ptr_array_remove_index (calls, 0);
    }
  return TRUE;
}

static const CliObject *
find_resource (CliContext *context, const char *name, GError **error)
{
  g_autoptr (GVariant) volume = cli_volume_find (context, name, error);

  if (volume == NULL)
    return NULL;
  if (*cli_adopt_get_text (volume, "resource") != '\0')
    return cli_model_find_exactly (context->model, "resource", cli_adopt_get_text (volume, "resource"), error);
  g_set_error (
    error, CLI_EXIT_ERROR, CLI_EXIT_REFUSED,
    _ ("No group uses the volume “%s”. First create a group of that name with --set=storage-type=replicated"), name);
  return NULL;
}

static CliExit
report (CliContext *context, const char *message)
{
  g_autofree char *clean = cli_terminal_clean (&context->out, message);
  JsonObject *document;

  if (!cli_context_is_json (context))
    {
      cli_terminal_print (&context->out, CLI_COLOUR_NONE, "%s\n", clean);
      return CLI_EXIT_DONE;
    }
  document = cli_json_document ("volume-change");
  json_object_set_string_member (document, "message", message);
  cli_json_print (context, document);
  return CLI_EXIT_DONE;
}

static CliExit
run_call (CliCommand *command, CliCall *call, GError **error)
{
  g_autoptr (GPtrArray) calls = g_ptr_array_new_with_free_func ((GDestroyNotify) cli_call_free);

  g_ptr_array_add (calls, call);
  return cli_change_run (command, calls, TRUE, error);
}

CliExit
cli_volume_run_pool (CliCommand *command, GError **error)
{
  CliModel *model = cli_context_get_model (command->context, error);
  const CliObject *node = model != NULL ? cli_model_find (model, "node", command->words[0], error) : NULL;
  g_autoptr (GPtrArray) calls = NULL;
  g_autofree char *reference = NULL;
  const ClusterVolumeCall *change;

  if (node == NULL)
    return CLI_EXIT_GENERAL;
  calls = cluster_volume_list_pool_calls (SOURCE (command->context), (gpointer) node, command->words[1]);
  if (!run_checks (command->context, calls, error))
    return CLI_EXIT_GENERAL;
  change = calls->pdata[0];
  reference = cli_object_get_reference (node);
  return run_call (
    command,
    cli_call_new (cluster_kind_find ("cluster"), "/org/cluster/Cluster", reference, change->method, change->arguments),
    error);
}

/* Returns the module's last answer. The time limit begins again with each sign of progress. */
static GVariant *
follow_growth (CliContext *context, const char *name, const ClusterVolumeCall *call, char **shown, GError **error)
{
  g_autoptr (GVariant) before = NULL;

  for (gint64 end = G_MAXINT64; g_get_monotonic_time () < end; g_usleep (GROWTH_PAUSE_US))
    {
      const CliObject *resource = find_resource (context, name, error);
      g_autoptr (GVariant) output =
        resource != NULL ? control (context, resource, NULL, call->verb, call->arguments, error) : NULL;
      gboolean is_growing = FALSE;
      guint percent = 100;
      const char *step;

      if (output == NULL || !g_variant_lookup (output, "growing", "b", &is_growing) || !is_growing)
        return g_steal_pointer (&output);
      g_variant_lookup (output, "percent", "u", &percent);
      if (g_variant_lookup (output, "step", "&s", &step))
        cli_adopt_show_progress (context, step, (int) MIN (percent, 100), shown);
      if (before == NULL || !g_variant_equal (before, output))
        end = g_get_monotonic_time () + GROWTH_WAIT;
      g_clear_pointer (&before, g_variant_unref);
      before = g_steal_pointer (&output);
    }
  g_set_error_literal (error, CLI_EXIT_ERROR, CLI_EXIT_RUNNING,
                       _ ("The volume has not reached its new size yet. For the reason, run: cluster problems"));
  return NULL;
}

static CliExit
await_growth (CliContext *context, const char *name, const ClusterVolumeCall *call, GError **error)
{
  g_autofree char *shown = NULL;
  g_autoptr (GVariant) output = follow_growth (context, name, call, &shown, error);

  cli_adopt_show_progress (context, NULL, -1, &shown);
  if (output == NULL)
    return CLI_EXIT_GENERAL;
  return cli_context_is_json (context) ? CLI_EXIT_DONE : report (context, cli_adopt_get_text (output, "message"));
}

CliExit
cli_volume_run_grow (CliCommand *command, GError **error)
{
  CliContext *context = command->context;
  const CliObject *resource = find_resource (context, command->words[0], error);
  g_autoptr (GPtrArray) calls = NULL;
  const ClusterVolumeCall *change;
  CliExit code;

  if (resource == NULL)
    return CLI_EXIT_GENERAL;
  calls = cluster_volume_list_growth_calls (SOURCE (context), (gpointer) resource, command->words[1]);
  if (!run_checks (context, calls, error))
    return CLI_EXIT_GENERAL;
  change = calls->pdata[0];
  code = run_call (command, cli_call_new_for_object (resource, change->method, change->arguments), error);
  if (code != CLI_EXIT_DONE || calls->len == 1 || context->options->plan || context->options->no_wait)
    return code;
  return await_growth (context, command->words[0], calls->pdata[1], error);
}

/* Sends @calls, which are all for the resource, and reports what its module has said. */
static CliExit
run_changes (CliContext *context, const GPtrArray *calls, GError **error)
{
  g_autoptr (GVariant) no_options = g_variant_ref_sink (g_variant_new ("a{sv}", NULL));
  g_autofree char *message = NULL;

  for (guint i = 0; i < calls->len; i++)
    {
      const ClusterVolumeCall *call = calls->pdata[i];
      g_autoptr (GVariant) reply = NULL;

      if (call->verb != NULL)
        reply = control (context, call->object, NULL, call->verb, call->arguments, error);
      else
        reply = cli_context_call (context, get_path (call->object), "Resource", call->method,
                                  cli_call_join (call->arguments, no_options), "(oa{sv})", error);
      if (reply == NULL)
        return CLI_EXIT_GENERAL;
      if (call->verb != NULL && message == NULL)
        message = g_strdup (cli_adopt_get_text (reply, "message"));
    }
  return report (context, message);
}

CliExit
cli_volume_run_replace (CliCommand *command, GError **error)
{
  CliContext *context = command->context;
  const char *old = command->words[1], *new = command->words[2] != NULL ? command->words[2] : old;
  const CliObject *resource = find_resource (context, command->words[0], error);
  const CliObject *node = resource != NULL ? cli_model_find_exactly (context->model, "node", new, error) : NULL;
  g_autofree char *record = node != NULL ? cli_volume_dup_record (context, resource, error) : NULL;
  g_autofree char *question = g_strdup_printf (
    _ ("Give up the copy of “%s” on node “%s”? The volume has one copy until the new one is complete."),
    command->words[0], old);
  g_autoptr (GPtrArray) calls = NULL;

  if (record != NULL)
    calls = cluster_volume_list_replacement_calls (SOURCE (context), (gpointer) resource, record, old, (gpointer) node,
                                                   NULL, error);
  if (calls == NULL || !run_checks (context, calls, error) || !cli_context_ask (context, question, error))
    return CLI_EXIT_GENERAL;
  return run_changes (context, calls, error);
}

CliExit
cli_volume_run_verify (CliCommand *command, GError **error)
{
  const CliObject *resource = find_resource (command->context, command->words[0], error);
  g_autoptr (GVariant) output =
    resource != NULL ? control (command->context, resource, NULL, "verify", g_variant_new ("a{sv}", NULL), error)
                     : NULL;

  return output != NULL ? report (command->context, cli_adopt_get_text (output, "message")) : CLI_EXIT_GENERAL;
}

CliExit
cli_volume_run_use (CliCommand *command, GError **error)
{
  CliContext *context = command->context;
  const CliObject *resource = find_resource (command->context, command->words[0], error);
  const CliObject *node =
    resource != NULL ? cli_model_find_exactly (context->model, "node", command->words[1], error) : NULL;
  g_autofree char *question =
    g_strdup_printf (_ ("Continue “%s” with the copy on node “%s”? Data that only the other copy has is lost."),
                     command->words[0], command->words[1]);
  g_autoptr (GVariant) output = NULL;

  if (node != NULL && cli_context_ask (context, question, error))
    output = control (context, resource, node, "use",
                      g_variant_new_parsed ("{'node': <%s>}", cli_object_get_name (node)), error);
  return output != NULL ? report (context, cli_adopt_get_text (output, "message")) : CLI_EXIT_GENERAL;
}

/* A logical volume that is about to be destroyed. */
typedef struct
{
  const CliObject *node;
  const char *path; /* interned */
} Stored;

/* Adds what @node stores of the volume @name, except for a copy that a group has. @volume may be NULL. */
static gboolean
find_stored (CliContext *context,
             const CliObject *node,
             const char *name,
             GVariant *volume,
             GArray *found,
             GError **error)
{
  g_autoptr (GVariant) output = ask_node (context, node, "list-stored", g_variant_new ("a{sv}", NULL), error);
  g_autoptr (GPtrArray) entries = output != NULL ? cli_adopt_get_list (output, "volumes") : NULL;
  g_autoptr (GPtrArray) copies =
    volume != NULL && *cli_adopt_get_text (volume, "resource") != '\0' ? cli_adopt_get_list (volume, "copies") : NULL;
  /* Without a full record, as after a restore, any node may have the group's data. */
  gboolean is_needed =
    copies != NULL && (copies->len < 2 || cli_volume_lookup (copies, "node", cli_object_get_name (node)) != NULL);

  for (guint i = 0; entries != NULL && i < entries->len; i++)
    {
      Stored stored = { node, g_intern_string (cli_adopt_get_text (entries->pdata[i], "path")) };
      gboolean is_replaced = FALSE, is_in_use = FALSE;

      g_variant_lookup (entries->pdata[i], "replaced", "b", &is_replaced);
      g_variant_lookup (entries->pdata[i], "in-use", "b", &is_in_use);
      if (!g_str_equal (cli_adopt_get_text (entries->pdata[i], "id"), name) || (is_needed && !is_replaced))
        continue;
      if (is_in_use)
        {
          g_set_error (
            error, CLI_EXIT_ERROR, CLI_EXIT_REFUSED,
            _ ("%s is in use on node “%s”, so nothing was deleted. Unmount it, or name another node with --node"),
            stored.path, cli_object_get_name (node));
          return FALSE;
        }
      g_array_append_val (found, stored);
    }
  return output != NULL;
}

static gboolean
destroy (CliContext *context, const GArray *found, GError **error)
{
  g_autoptr (GString) list = g_string_new (NULL);
  g_autofree char *question = NULL;
  const Stored *stored = (const Stored *) (gconstpointer) found->data;

  for (guint i = 0; i < found->len; i++)
    g_string_append_printf (list, "%s%s:%s", i > 0 ? ", " : "", cli_object_get_name (stored[i].node), stored[i].path);
  question = g_strdup_printf (_ ("Destroy all data in %s?"), list->str);
  if (found->len > 0 && !cli_context_ask (context, question, error))
    return FALSE;
  for (guint i = 0; i < found->len; i++)
    {
      g_autoptr (GVariant) output = ask_node (context, stored[i].node, "delete-stored",
                                              g_variant_new_parsed ("{'path': <%s>}", stored[i].path), error);

      if (output == NULL)
        return FALSE;
    }
  return TRUE;
}

static gboolean
delete_attribute (CliContext *context, const char *name, GError **error)
{
  g_autoptr (GError) cause = NULL;
  g_autoptr (GVariant) reply = cli_context_call (context, "/org/cluster/Cluster", "Cluster", "DeleteAttribute",
                                                 g_variant_new ("(ssa{sv})", "", name, NULL), "(oa{sv})", &cause);

  if (reply != NULL || cli_exit_from_error (cause) == CLI_EXIT_NOT_FOUND)
    return TRUE;
  g_propagate_error (error, g_steal_pointer (&cause));
  return FALSE;
}

static gboolean
forget (CliContext *context, GVariant *volume, GError **error)
{
  g_autofree char *record = g_strconcat (CLUSTER_VOLUME_RECORD_PREFIX, cli_adopt_get_text (volume, "name"), NULL),
                  *claim = NULL;
  guint port = 0;

  g_variant_lookup (volume, "port", "u", &port);
  claim = g_strdup_printf (CLUSTER_VOLUME_PORT_PREFIX "%u", port);
  return delete_attribute (context, record, error) && delete_attribute (context, claim, error);
}

CliExit
cli_volume_run_delete (CliCommand *command, GError **error)
{
  CliContext *context = command->context;
  const char *name = command->words[0], *only = context->options->node;
  g_autoptr (GPtrArray) volumes = cli_volume_list (context, error), nodes = NULL;
  g_autoptr (GArray) found = g_array_new (FALSE, FALSE, sizeof (Stored));
  GVariant *volume = volumes != NULL ? cli_volume_lookup (volumes, "name", name) : NULL;
  const char *group = volume != NULL ? cli_adopt_get_text (volume, "group") : "";
  gboolean forgets = volume != NULL && *group == '\0' && only == NULL;
  g_autofree char *message = NULL;

  if (volumes == NULL || (only != NULL && cli_model_find_exactly (context->model, "node", only, error) == NULL))
    return CLI_EXIT_GENERAL;
  nodes = cli_model_list (context->model, cluster_kind_find ("node"));
  for (guint i = 0; i < nodes->len; i++)
    if ((only == NULL || g_str_equal (only, cli_object_get_name (nodes->pdata[i])))
        && !find_stored (context, nodes->pdata[i], name, volume, found, error))
      return CLI_EXIT_GENERAL;
  if (found->len == 0 && *group != '\0')
    g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_REFUSED, _ ("Group “%s” uses this volume. Delete the group first"),
                 group);
  else if (found->len == 0 && !forgets)
    g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_NOT_FOUND,
                 _ ("There is no volume “%s”. To list the volumes, run: cluster volume list"), name);
  else if (destroy (context, found, error) && (!forgets || forget (context, volume, error)))
    message = g_strdup_printf (ngettext ("Deleted %u copy of “%s”.", "Deleted %u copies of “%s”.", found->len),
                               found->len, name);
  return message != NULL ? report (context, message) : CLI_EXIT_GENERAL;
}
