/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cli-config.h"
#include "cli-contract.h"
#include "cli-export.h"
#include "cli-json.h"
#include "cli-script.h"
#include "cluster-plain-value.h"

/* `cluster config commands`: the commands that recreate the configuration in an empty cluster with the same nodes. */

typedef struct
{
  CliModel *model;
  GVariantDict *tree; /* the keys that are set */
  GPtrArray *nodes; /* (element-type CliObject) */
  CliScript *script;
  const CliObject *object; /* the one that is being written */
  const char *folder; /* where objects of its kind are in @tree */
} Writer;

typedef void (*WriteObject) (Writer *self);

static GVariant *
get_stored (Writer *self, const char *section, const char *property)
{
  const char *id = cluster_kind_is_single (self->object->kind) ? "" : cli_object_get_id (self->object);
  g_autofree char *key = NULL;

  if (g_str_equal (self->object->kind->noun, "type"))
    id = cli_object_get_name (self->object);
  key = g_strconcat (self->folder, id, "/", section, property, NULL);
  return g_variant_dict_lookup_value (self->tree, key, NULL);
}

/* Starts `cluster NOUN VERB NAME`. */
static void
begin (Writer *self, const char *verb)
{
  cli_script_begin (self->script, self->object->kind->noun, verb);
  if (!cluster_kind_is_single (self->object->kind))
    cli_script_add_word (self->script, cli_object_get_name (self->object));
}

/* Writes `cluster NOUN VERB NAME WORD`. */
static void
write_command (Writer *self, const char *verb, const char *word)
{
  begin (self, verb);
  if (word != NULL)
    cli_script_add_word (self->script, word);
  cli_script_end (self->script, TRUE);
}

/* Returns whether it added a word. An empty string cannot be given on the command line, where it means the default. */
static gboolean
add_assignment (Writer *self, const char *name, const char *unit, GVariant *value)
{
  g_autofree char *text = cluster_plain_value_format (name, unit, value), *word = g_strconcat (name, "=", text, NULL);

  if (*text != '\0')
    cli_script_add_word (self->script, word);
  return *text != '\0';
}

static gboolean
add_common (Writer *self)
{
  g_autoptr(GVariant) settings = cli_object_get (self->object, "Settings");
  gboolean has_added = FALSE;

  for (GDBusPropertyInfo **property = cli_contract_get_interface (self->object->kind)->properties; *property != NULL; property++)
    {
      g_autoptr(GVariant) value = cli_contract_is_settable (*property) ? get_stored (self, "", (*property)->name) : NULL;

      if (value != NULL && g_variant_is_of_type (value, G_VARIANT_TYPE ((*property)->signature)))
        has_added |= add_assignment (self, (*property)->name, NULL, value);
    }
  for (gsize i = 0; settings != NULL && i < g_variant_n_children (settings); i++)
    {
      g_autoptr(GVariant) value = NULL;
      const char *name;

      g_variant_get_child (settings, i, "{&sv}", &name, NULL);
      value = get_stored (self, "", name);
      if (value != NULL)
        has_added |= add_assignment (self, name, NULL, value);
    }
  return has_added;
}

static GVariant *
find_declared (const CliObject *type, const char *name)
{
  g_autoptr(GVariant) all = type != NULL ? cli_object_get (type, "Properties") : NULL;

  for (gsize i = 0; all != NULL && i < g_variant_n_children (all); i++)
    {
      g_autoptr(GVariant) declared = g_variant_get_child_value (all, i);
      const char *declared_name = "";

      if (g_variant_lookup (declared, "name", "&s", &declared_name) && g_str_equal (declared_name, name))
        return g_steal_pointer (&declared);
    }
  return NULL;
}

/* Whether NAME=VALUE gives an undeclared private property this value. */
static gboolean
is_expressible (Writer *self, const char *name, GVariant *value)
{
  const char *text = g_variant_is_of_type (value, G_VARIANT_TYPE_STRING) ? g_variant_get_string (value, NULL) : NULL;

  if (text == NULL || strchr (name, '=') != NULL)
    return FALSE;
  return !g_str_equal (self->object->kind->noun, "fence") || (*text != '@' && !g_str_equal (text, "-") && !g_str_equal (text, "?"));
}

/* The service shows a secret as a boolean that says whether it is set. */
static gboolean
add_one_private (Writer *self, const CliObject *type, const char *name, GVariant *shown)
{
  g_autoptr(GVariant) stored = get_stored (self, "private/", name), declared = find_declared (type, name);
  g_autofree char *reference = cli_object_get_reference (self->object), *text = NULL;
  const char *unit = NULL, *signature = stored != NULL ? g_variant_get_type_string (stored) : "s";

  if (declared != NULL)
    {
      g_variant_lookup (declared, "unit", "&s", &unit);
      g_variant_lookup (declared, "type", "&s", &signature);
    }
  if (g_variant_is_of_type (shown, G_VARIANT_TYPE_BOOLEAN) && !g_str_equal (signature, "b"))
    {
      if (!g_variant_get_boolean (shown))
        return FALSE;
      text = g_strconcat (name, "=@FILE", NULL);
      cli_script_add_word (self->script, text);
      return TRUE;
    }
  if (stored == NULL)
    return FALSE;
  if (declared != NULL || is_expressible (self, name, stored))
    return add_assignment (self, name, unit, stored);
  text = g_strdup_printf (_("The private property %s of %s cannot be set by a command. “cluster config export” includes it."), name, reference);
  cli_script_add_comment (self->script, text);
  return FALSE;
}

/* @is_plain: add those that need no --private, instead of those that do */
static gboolean
add_private (Writer *self, gboolean is_plain)
{
  const char *noun = self->object->kind->noun;
  const CliObject *type = g_str_equal (noun, "resource") ? cli_model_get_type (self->model, self->object) : NULL;
  g_autoptr(GVariant) values = cli_object_get (self->object, "PrivateProperties");
  gboolean has_added = FALSE;

  for (gsize i = 0; values != NULL && i < g_variant_n_children (values); i++)
    {
      g_autoptr(GVariant) value = NULL;
      const char *name;

      g_variant_get_child (values, i, "{&sv}", &name, &value);
      if (is_plain == ((type != NULL || g_str_equal (noun, "fence")) && cli_contract_find_property (self->object->kind, name) == NULL))
        has_added |= add_one_private (self, type, name, value);
    }
  return has_added;
}

static void
write_private (Writer *self)
{
  begin (self, "set");
  cli_script_add_option (self->script, "private", NULL);
  cli_script_end (self->script, add_private (self, FALSE));
}

/* For an object that exists without a command. */
static void
write_settings (Writer *self)
{
  g_autoptr(GVariant) policy = get_stored (self, "", "FencingPolicy"), on_stop_failure = get_stored (self, "", "OnStopFailure");
  g_autoptr(GVariant) on_lease_lost = get_stored (self, "", "OnLeaseLost");

  /* A missing key stands for the default of an earlier release. */
  if (self->object->kind->id == CLUSTER_KIND_CLUSTER && on_stop_failure == NULL)
    write_command (self, "set", "OnStopFailure=block");
  if (self->object->kind->id == CLUSTER_KIND_CLUSTER && on_lease_lost == NULL)
    write_command (self, "set", "OnLeaseLost=terminate");
  begin (self, "set");
  if (policy != NULL && g_variant_is_of_type (policy, G_VARIANT_TYPE_STRING) && g_str_equal (g_variant_get_string (policy, NULL), "none"))
    cli_script_add_option (self->script, "confirm", cli_object_get_name (self->object));
  cli_script_end (self->script, add_common (self));
  write_private (self);
}

/* Ends a `create` command. */
static void
end_creation (Writer *self)
{
  add_common (self);
  add_private (self, TRUE);
  cli_script_end (self->script, TRUE);
  write_private (self);
}

/* A network or an interface is addressed by its id, which does not depend on an earlier rename. */
static void
write_network (Writer *self)
{
  g_autoptr(GVariant) name = get_stored (self, "", "Name");

  cli_script_begin (self->script, self->object->kind->noun, "rename");
  cli_script_add_word (self->script, cli_object_get_id (self->object));
  cli_script_add_word (self->script, cli_object_get_name (self->object));
  cli_script_end (self->script, name != NULL);
  write_settings (self);
}

static void
write_fence_device (Writer *self)
{
  begin (self, "create");
  cli_script_add_option (self->script, "agent", cli_object_get_string (self->object, "Agent"));
  end_creation (self);
}

static void
write_alert (Writer *self)
{
  begin (self, "create");
  end_creation (self);
}

static void
write_node (Writer *self)
{
  g_autoptr(GVariant) levels = cli_object_get (self->object, "FenceLevels"), votes = get_stored (self, "", "Votes");
  g_autofree char *number = votes != NULL ? g_variant_print (votes, FALSE) : NULL;

  write_settings (self);
  begin (self, "fence-levels");
  for (gsize i = 0; levels != NULL && i < g_variant_n_children (levels); i++)
    {
      g_auto(GStrv) devices = NULL;
      g_autofree char *word = NULL;

      g_variant_get_child (levels, i, "^as", &devices);
      word = g_strjoinv (",", devices);
      cli_script_add_word (self->script, word);
    }
  cli_script_end (self->script, levels != NULL && g_variant_n_children (levels) > 0);
  if (number == NULL || g_str_equal (number, "1"))
    return;
  cli_script_begin (self->script, "quorum", "votes");
  cli_script_add_word (self->script, cli_object_get_name (self->object));
  cli_script_add_word (self->script, number);
  cli_script_end (self->script, TRUE);
}

static void
write_witness (Writer *self)
{
  g_autoptr(GVariant) witness = cli_object_get (self->object, "Witness");
  gboolean is_server = witness != NULL && g_variant_lookup (witness, "host", "&s", NULL);
  g_autoptr(GVariant) path = witness != NULL ? g_variant_lookup_value (witness, is_server ? "host" : "path", G_VARIANT_TYPE_STRING) : NULL;

  begin (self, "witness");
  cli_script_add_word (self->script, is_server ? "server" : "disk");
  cli_script_end (self->script, path != NULL && add_assignment (self, is_server ? "Host" : "Path", NULL, path));
}

static void
write_type (Writer *self)
{
  g_autoptr(GVariant) module = get_stored (self, "", "Module");

  if (module != NULL && g_variant_is_of_type (module, G_VARIANT_TYPE_STRING))
    {
      begin (self, "create");
      cli_script_add_option (self->script, "module", g_variant_get_string (module, NULL));
      cli_script_add_option (self->script, "if-not-exists", NULL);
      cli_script_end (self->script, TRUE);
    }
  write_settings (self);
}

static const char *
get_name (Writer *self, const char *path)
{
  const CliObject *object = cli_model_get (self->model, path);

  return object != NULL ? cli_object_get_name (object) : path;
}

static void
write_group (Writer *self)
{
  g_autofree const char **owners = NULL;

  begin (self, "create");
  end_creation (self);
  g_variant_lookup (self->object->properties, "PreferredOwners", "^a&o", &owners);
  begin (self, "owners");
  for (guint i = 0; owners != NULL && owners[i] != NULL; i++)
    cli_script_add_word (self->script, get_name (self, owners[i]));
  cli_script_end (self->script, owners != NULL && owners[0] != NULL);
}

/* A new resource may run on every node, so the other nodes are removed. */
static void
write_possible_owners (Writer *self, const char *const *owners)
{
  gboolean has_removed = FALSE;

  begin (self, "remove-owner");
  for (guint i = 0; i < self->nodes->len; i++)
    {
      const CliObject *node = self->nodes->pdata[i];

      if (g_strv_contains (owners, node->path))
        continue;
      cli_script_add_word (self->script, cli_object_get_name (node));
      has_removed = TRUE;
    }
  cli_script_end (self->script, has_removed);
  /* A list of all present nodes differs from no list: it excludes the nodes that join later. */
  if (!has_removed && owners[1] != NULL)
    {
      write_command (self, "remove-owner", get_name (self, owners[0]));
      write_command (self, "add-owner", get_name (self, owners[0]));
    }
}

/* A new resource gets SafeWithoutFencing=auto if its type has that trait. A missing key stands for “no”. */
static void
write_default_safety (Writer *self)
{
  const CliObject *type = cli_model_get_type (self->model, self->object);
  g_autoptr(GVariant) traits = type != NULL ? cli_object_get (type, "Traits") : NULL, stored = get_stored (self, "", "SafeWithoutFencing");

  if (stored == NULL && traits != NULL && g_variant_lookup (traits, "SafeWithoutFencing", "&s", NULL))
    write_command (self, "set", "SafeWithoutFencing=no");
}

static void
write_resource (Writer *self)
{
  g_autofree const char **owners = NULL, **checkpoints = NULL;

  begin (self, "create");
  cli_script_add_option (self->script, "group", get_name (self, cli_object_get_string (self->object, "Group")));
  cli_script_add_option (self->script, "type", cli_object_get_string (self->object, "Type"));
  end_creation (self);
  write_default_safety (self);
  if (g_variant_lookup (self->object->properties, "PossibleOwners", "^a&o", &owners) && owners[0] != NULL)
    write_possible_owners (self, owners);
  g_variant_lookup (self->object->properties, "Checkpoints", "^a&s", &checkpoints);
  for (guint i = 0; checkpoints != NULL && checkpoints[i] != NULL; i++)
    write_command (self, "add-checkpoint", checkpoints[i]);
}

static void
write_dependencies (Writer *self)
{
  const char *expression = cli_object_get_string (self->object, "DependencyExpression");

  if (*expression != '\0')
    write_command (self, "set-dependencies", expression);
}

static void
write_providers (Writer *self)
{
  g_autoptr(GVariant) providers = cli_object_get (self->object, "DependsOn");

  for (gsize i = 0; providers != NULL && i < g_variant_n_children (providers); i++)
    {
      g_auto(GStrv) options = NULL;
      const char *path, *words;

      g_variant_get_child (providers, i, "{&o&s}", &path, &words);
      options = g_strsplit (words, " ", -1);
      begin (self, "depend");
      cli_script_add_word (self->script, get_name (self, path));
      for (guint j = 0; options[j] != NULL; j++)
        if (!g_str_equal (options[j], "anywhere"))
          cli_script_add_option (self->script, options[j], NULL);
      cli_script_end (self->script, TRUE);
    }
}

static void
write_desired_state (Writer *self)
{
  const char *state = cli_object_get_string (self->object, "PersistentState");

  if (cli_object_get_boolean (self->object, "PersistentState"))
    state = "online";
  if (g_str_equal (state, "online") || g_str_equal (state, "offline"))
    write_command (self, state, NULL);
}

/* In this order, each command finds the objects that it refers to. */
static const struct
{
  const char *noun;
  const char *folder;
  WriteObject write;
} steps[] = {
  { "cluster", "/cluster", write_settings },
  { "network", "/networks/", write_network },
  { "interface", "/interfaces/", write_network },
  { "fence", "/fence-devices/", write_fence_device },
  { "alert", "/alerts/", write_alert },
  { "node", "/nodes/", write_node },
  { "quorum", "/witness", write_witness },
  { "type", "/types/", write_type },
  { "group", "/groups/", write_group },
  { "resource", "/resources/", write_resource },
  { "resource", "/resources/", write_dependencies },
  { "group", "/groups/", write_providers },
  { "group", "/groups/", write_desired_state },
  { "resource", "/resources/", write_desired_state },
};

static void
print_lines (CliContext *context, GPtrArray *lines)
{
  JsonObject *document;
  JsonArray *items;

  if (!cli_context_is_json (context))
    {
      for (guint i = 0; i < lines->len; i++)
        fprintf (context->out.file, "%s\n", (const char *) lines->pdata[i]);
      return;
    }
  document = cli_json_document ("command-list");
  items = json_array_new ();
  for (guint i = 0; i < lines->len; i++)
    {
      JsonObject *item = json_object_new ();

      json_object_set_string_member (item, "command", lines->pdata[i]);
      json_array_add_object_element (items, item);
    }
  json_object_set_array_member (document, "items", items);
  cli_json_print (context, document);
}

/**
 * cli_config_run_commands:
 * @command: a command
 * @error: as the service answers
 *
 * Writes the `cluster` commands that would make this configuration again in an empty cluster.
 *
 * Returns: the exit code
 */
CliExit
cli_config_run_commands (CliCommand *command, GError **error)
{
  CliContext *context = command->context;
  g_autoptr(CliScript) script = cli_script_new ();
  g_autoptr(GVariant) reply = NULL;
  g_autoptr(GVariantDict) tree = NULL;
  g_autoptr(GPtrArray) nodes = NULL;
  Writer self = { .model = cli_context_get_model (context, error), .script = script };
  const char *text;

  if (self.model == NULL)
    return CLI_EXIT_GENERAL;
  reply = cli_context_call (context, "/org/cluster/Cluster", "Cluster", "Export", g_variant_new ("(a{sv})", NULL), "(s)", error);
  if (reply == NULL)
    return CLI_EXIT_GENERAL;
  g_variant_get (reply, "(&s)", &text);
  self.tree = tree = cli_export_read_keys (text);
  self.nodes = nodes = cli_model_list (self.model, cluster_kind_find ("node"));
  for (guint i = 0; i < G_N_ELEMENTS (steps); i++)
    {
      g_autoptr(GPtrArray) objects = cli_model_list (self.model, cluster_kind_find (steps[i].noun));

      self.folder = steps[i].folder;
      for (guint j = 0; j < objects->len; j++)
        {
          self.object = objects->pdata[j];
          steps[i].write (&self);
        }
    }
  print_lines (context, cli_script_get_lines (script));
  return CLI_EXIT_DONE;
}
