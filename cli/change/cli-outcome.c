/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <inttypes.h>
#include <string.h>

#include "cli-instances.h"
#include "cli-json.h"
#include "cli-outcome.h"
#include "cli-plan.h"
#include "cli-state.h"

/* Methods after which the state of the object says what people want to know, and the state that they lead to. */
static const struct
{
  const char *method;
  const char *state;
} run_time[] = {
  { "Online", "online" },
  { "Offline", "offline" },
  { "Pause", "paused" },
  { "Resume", "up" },
  { "Stop", "stopped" },
  { "Start", "up" },
  { "Restart", NULL },
  { "Move", NULL },
  { "Promote", NULL },
  { "Fail", NULL },
  { "TestFailover", NULL },
  { "ConfirmOffline", NULL },
};

/* What the user is told after any other method has succeeded. */
static const struct
{
  const char *method;
  const char *text;
} summaries[] = {
  { "AddCheckpoint", N_("checkpoint added") },
  { "AddDependency", N_("dependency added") },
  { "AddNetwork", N_("network added") },
  { "AddNode", N_("node added") },
  { "AddPossibleOwner", N_("possible owner added") },
  { "CancelOperation", N_("operation canceled") },
  { "CancelRequest", N_("request canceled") },
  { "ConfirmDown", N_("confirmed as powered off") },
  { "Delete", N_("deleted") },
  { "DeleteAttribute", N_("attribute deleted") },
  { "Evict", N_("evicted") },
  { "Fence", N_("fenced") },
  { "ForceQuorum", N_("quorum forced") },
  { "Hold", N_("put on hold") },
  { "Import", N_("configuration applied") },
  { "MoveToGroup", N_("moved to the group") },
  { "RaiseProtocolLevel", N_("protocol level raised") },
  { "Rebalance", N_("load rebalanced") },
  { "Release", N_("hold released") },
  { "Remove", N_("removed") },
  { "RemoveCheckpoint", N_("checkpoint removed") },
  { "RemoveDependency", N_("dependency removed") },
  { "RemovePossibleOwner", N_("possible owner removed") },
  { "Rename", N_("renamed") },
  { "ResetFailures", N_("failure count reset") },
  { "ResetProperties", N_("defaults restored") },
  { "ClearFailures", N_("failed starts cleared") },
  { "AcknowledgeProblem", N_("problem acknowledged") },
  { "UnacknowledgeProblem", N_("acknowledgement ended") },
  { "Restore", N_("backup restored") },
  { "RotateKey", N_("key replaced") },
  { "SetAddresses", N_("addresses changed on this node. Every node needs the same command") },
  { "Set", N_("value set") },
  { "SetAttribute", N_("attribute set") },
  { "SetDependencyExpression", N_("dependencies set") },
  { "SetFenceLevels", N_("fence levels set") },
  { "SetMaintenance", N_("maintenance mode changed") },
  { "SetPreferredOwners", N_("preferred owners set") },
  { "SetPrivateProperties", N_("properties changed") },
  { "SetProperties", N_("properties changed") },
  { "SetVotes", N_("votes set") },
  { "SetWitness", N_("witness changed") },
  { "Test", N_("test passed") },
  { "Transact", N_("transaction committed") },
  { "Undo", N_("change undone") },
};

static const char *
summarize (const CliCall *call)
{
  for (guint i = 0; i < G_N_ELEMENTS (summaries); i++)
    if (g_str_equal (summaries[i].method, call->method))
      return _(summaries[i].text);
  return _("done");
}

/**
 * cli_outcome_new:
 * @call: (transfer none): a call; lives longer than the outcome
 *
 * Returns: (transfer full): an outcome in which nothing has happened yet
 */
CliOutcome *
cli_outcome_new (CliCall *call)
{
  CliOutcome *self = g_new0 (CliOutcome, 1);

  self->call = call;
  return self;
}

/**
 * cli_outcome_free:
 * @self: an outcome
 *
 * Frees it.
 */
void
cli_outcome_free (CliOutcome *self)
{
  g_free (self->job);
  g_clear_pointer (&self->result, g_variant_unref);
  g_clear_error (&self->error);
  g_free (self);
}

/**
 * cli_outcome_print_error:
 * @self: an outcome
 * @context: a context
 *
 * Tells the error of one call of several.
 */
void
cli_outcome_print_error (const CliOutcome *self,
                         CliContext       *context)
{
  if (self->error == NULL)
    return;
  cli_context_set_subject (context, self->call->reference);
  if (cli_context_is_json (context))
    cli_json_print_error (context, self->error);
  else
    cli_terminal_print (&context->err, CLI_COLOUR_ERROR, "%s: %s\n", self->call->reference, self->error->message);
}

static int
find_run_time (const char *method)
{
  for (guint i = 0; i < G_N_ELEMENTS (run_time); i++)
    if (g_str_equal (run_time[i].method, method))
      return (int) i;
  return -1;
}

/* Whether the object was already in the state that the call leads to. */
static gboolean
was_already (const CliOutcome *self,
             CliContext       *context)
{
  CliModel *model = cli_context_peek_model (context);
  const CliObject *object = model != NULL ? cli_model_get (model, self->call->path) : NULL;
  int i = find_run_time (self->call->method);
  gboolean is_changed = !self->call->is_needless;

  if (self->result != NULL)
    g_variant_lookup (self->result, "changed", "b", &is_changed);
  if (!is_changed)
    return TRUE;
  /* A group that is online but fails its health check is tried again, and may move. */
  return i >= 0 && run_time[i].state != NULL && g_str_equal (self->call->state, run_time[i].state)
         && (object == NULL || g_strcmp0 (self->call->owner, cli_object_get_string (object, "OwnerNode")) == 0);
}

static char *
get_operation (const CliOutcome *self)
{
  return g_str_equal (self->job, "/") ? NULL : g_strdup (strrchr (self->job, '/') + 1);
}

static void
print_state (const CliOutcome *self,
             CliContext       *context,
             CliModel         *model)
{
  const CliObject *object = cli_model_get (model, self->call->path);
  const char *state = object != NULL ? cli_object_get_string (object, "State") : "";
  const CliObject *node = object != NULL ? cli_model_get (model, cli_object_get_string (object, "OwnerNode")) : NULL;
  const CliState *look = cli_state_find (state);
  g_autofree char *clean = cli_terminal_clean (&context->out, self->call->reference);

    g_autofree char *instances = object != NULL ? cli_instances_describe (model, object) : NULL;
  g_autofree char *places = instances != NULL ? cli_terminal_clean (&context->out, instances) : NULL;

  if (was_already (self, context))
    cli_terminal_print (&context->out, CLI_COLOUR_NONE, _("%s is already %s\n"), clean, state);
  else if (object == NULL)
    cli_terminal_print (&context->out, CLI_COLOUR_NONE, "%s: %s\n", clean, summarize (self->call));
  else if (places != NULL && *places != '\0' && g_str_equal (state, "online"))
    cli_terminal_print (&context->out, look->colour, _("%s %s is %s on %s\n"), cli_state_mark (look, &context->out), clean, state, places);
  else if (node == NULL || !g_str_equal (state, "online"))
    cli_terminal_print (&context->out, look->colour, _("%s %s is %s\n"), cli_state_mark (look, &context->out), clean,
                        state);
  else
    cli_terminal_print (&context->out, look->colour, _("%s %s is %s on %s\n"), cli_state_mark (look, &context->out),
                        clean, state,
                        cli_object_get_name (node));
}

static void
print_message (const CliOutcome *self,
               CliContext       *context,
               const char       *message)
{
  g_autofree char *text = g_strdup_printf ("%s: %s", self->call->reference, message);
  g_autofree char *clean = cli_terminal_clean (&context->out, text);

  cli_terminal_print (&context->out, CLI_COLOUR_NONE, "%s\n", clean);
}

static void
print_result (const CliOutcome *self,
              CliContext       *context)
{
  g_autofree char *made = NULL;
  g_autofree char *clean = cli_terminal_clean (&context->out, self->call->reference);
  const char *path = "/", *file = NULL, *token = NULL, *message = NULL;
  guint64 revision = 0;

  g_variant_lookup (self->result, "object", "&o", &path);
  g_variant_lookup (self->result, "path", "&s", &file);
  g_variant_lookup (self->result, "revision", "t", &revision);
  g_variant_lookup (self->result, "token", "&s", &token);
  if (g_variant_lookup (self->result, "message", "&s", &message))
    print_message (self, context, message);
  else if (token != NULL)
    cli_terminal_print (&context->out, CLI_COLOUR_NONE, "%s\n", token);
  else if (file != NULL)
    cli_terminal_print (&context->out, CLI_COLOUR_NONE, "%s\n", file);
  else if (g_str_has_prefix (self->call->method, "Create"))
    {
      made = cli_model_describe (cli_context_peek_model (context), path);
      cli_terminal_print (&context->out, CLI_COLOUR_NONE, _("%s created\n"), made);
    }
  else if (g_str_equal (self->call->method, "Delete") && !g_str_equal (self->call->kind->noun, "database"))
    cli_terminal_print (&context->out, CLI_COLOUR_NONE, _("%s deleted\n"), clean);
  else if (was_already (self, context))
    cli_terminal_print (&context->out, CLI_COLOUR_NONE, _("%s: nothing to change\n"), clean);
  else if (g_variant_lookup (self->result, "summary", "&s", &message))
    {
      made = cli_terminal_clean (&context->out, message);
      cli_terminal_print (&context->out, CLI_COLOUR_NONE, _("%s (revision %" PRIu64 ")\n"), made, revision);
    }
  else if (revision != 0)
    cli_terminal_print (&context->out, CLI_COLOUR_NONE, _("%s: %s (revision %" PRIu64 ")\n"), clean,
                        summarize (self->call), revision);
  else
    cli_terminal_print (&context->out, CLI_COLOUR_NONE, "%s: %s\n", clean, summarize (self->call));
}

/* Returns: (nullable): what each node found, if the call was a probe that has succeeded */
static char *
read_probe_results (const CliOutcome *self,
                    CliContext       *context)
{
  CliModel *model = cli_context_peek_model (context);
  g_autoptr(GVariant) result = NULL;
  const CliObject *job;
  char *message = NULL;

  if (!g_str_equal (self->call->method, "Probe") || self->error != NULL || context->options->no_wait)
    return NULL;
  cli_model_refresh (model, context->connection, self->job);
  job = cli_model_get (model, self->job);
  result = job != NULL ? g_variant_lookup_value (job->properties, "Result", G_VARIANT_TYPE_VARDICT) : NULL;
  if (result != NULL)
    g_variant_lookup (result, "message", "s", &message);
  return message;
}

static void
print_text (const CliOutcome *self,
            CliContext       *context)
{
  g_autofree char *clean = cli_terminal_clean (&context->out, self->call->reference);
  g_autofree char *operation = get_operation (self), *results = read_probe_results (self, context);
  g_autofree const char **warnings = NULL;

  if (self->result != NULL)
    {
      cli_plan_print_notes (&context->out, self->result);
      g_variant_lookup (self->result, "warnings", "^a&s", &warnings);
    }
  for (guint i = 0; warnings != NULL && warnings[i] != NULL; i++)
    {
      g_autofree char *warning = cli_terminal_clean (&context->err, warnings[i]);

      cli_terminal_print (&context->err, CLI_COLOUR_WARNING, "%s\n", warning);
    }
  if (self->call->is_needless && g_str_has_prefix (self->call->method, "Create"))
    cli_terminal_print (&context->out, CLI_COLOUR_NONE, _("%s already exists; nothing was changed\n"), clean);
  else if (self->call->is_needless && g_str_equal (self->call->path, "/"))
    cli_terminal_print (&context->out, CLI_COLOUR_NONE, _("%s does not exist; nothing was changed\n"), clean);
  else if (self->call->is_needless)
    cli_terminal_print (&context->out, CLI_COLOUR_NONE, _("%s: nothing to change\n"), clean);
  else if (context->options->no_wait && operation != NULL)
    cli_terminal_print (&context->out, CLI_COLOUR_NONE, "%s\n", operation);
  else if (results != NULL)
    print_message (self, context, results);
  else if (find_run_time (self->call->method) >= 0)
    print_state (self, context, cli_context_peek_model (context));
  else
    print_result (self, context);
}

static JsonObject *
make_json (const CliOutcome *self,
           CliContext       *context)
{
  CliModel *model = cli_context_peek_model (context);
  JsonObject *json = json_object_new (), *made = NULL;
  g_autofree char *operation = self->job != NULL ? get_operation (self) : NULL, *results = read_probe_results (self, context);
  const CliObject *object = cli_model_get (model, self->call->path);
  const char *path = "/";
  GVariantIter iter;
  const char *name;
  GVariant *value;

  json_object_set_string_member (json, "object", self->call->reference);
  json_object_set_string_member (json, "method", self->call->method);
  json_object_set_boolean_member (json, "done", self->error == NULL
                                  && (operation == NULL || !context->options->no_wait));
  json_object_set_boolean_member (json, "already", self->error == NULL && was_already (self, context));
  json_object_set_boolean_member (json, "changed", self->error == NULL && !was_already (self, context));
  if (operation != NULL)
    json_object_set_string_member (json, "operation", operation);
  else
    json_object_set_null_member (json, "operation");
  if (object != NULL && *cli_object_get_string (object, "State") != '\0')
    json_object_set_string_member (json, "state", cli_object_get_string (object, "State"));
  else
    json_object_set_null_member (json, "state");
  if (results != NULL)
    json_object_set_string_member (json, "message", results);
  json_object_set_null_member (json, "revision");
  if (self->result != NULL)
    {
      g_variant_iter_init (&iter, self->result);
      while (g_variant_iter_loop (&iter, "{&sv}", &name, &value))
        if (!g_str_equal (name, "object"))
          cli_json_add (json, model, name, value);
      g_variant_lookup (self->result, "object", "&o", &path);
    }
  made = cli_json_reference (model, path);
  if (made != NULL)
    json_object_set_object_member (json, "made", made);
  else
    json_object_set_null_member (json, "made");
  json_object_set_string_member (json, "error", self->error != NULL ? self->error->message : "");
  if (self->error == NULL)
    json_object_set_null_member (json, "error");
  return json;
}

static void
report_json (GPtrArray  *outcomes,
             CliContext *context)
{
  JsonObject *document = cli_json_document ("change");
  JsonArray *items = json_array_new ();

  for (guint i = 0; i < outcomes->len; i++)
    json_array_add_object_element (items, make_json (outcomes->pdata[i], context));
  json_object_set_array_member (document, "items", items);
  if (context->warnings != NULL)
    cli_json_add (document, cli_context_peek_model (context), "warnings",
                  g_variant_new_strv ((const char *const *) context->warnings->pdata, context->warnings->len));
  cli_json_print (context, document);
}

/* Reads again what a call changed or made; what it only named keeps its name. */
static void
refresh (const CliOutcome *self,
         CliContext       *context)
{
  CliModel *model = cli_context_peek_model (context);
  const char *path = "/";

  if (find_run_time (self->call->method) >= 0)
    cli_model_refresh (model, context->connection, self->call->path);
  if (self->result != NULL && g_variant_lookup (self->result, "object", "&o", &path))
    cli_model_refresh (model, context->connection, path);
}

/**
 * cli_outcome_report:
 * @outcomes: (element-type CliOutcome): what became of each call
 * @context: a context
 *
 * Tells what was done; as text not what was refused, which is told where talk goes. Waits, for the new state of the objects.
 */
void
cli_outcome_report (GPtrArray  *outcomes,
                    CliContext *context)
{
  gboolean done = FALSE;

  for (guint i = 0; i < outcomes->len; i++)
    {
      CliOutcome *outcome = outcomes->pdata[i];

      done |= outcome->error == NULL;
      if (!context->options->no_wait && outcome->result != NULL)
        refresh (outcome, context);
    }
  if (cli_context_is_json (context))
    {
      if (done || outcomes->len != 1)
        report_json (outcomes, context);
      return;
    }
  for (guint i = 0; i < outcomes->len; i++)
    if (((CliOutcome *) outcomes->pdata[i])->error == NULL)
      print_text (outcomes->pdata[i], context);
}
