/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cli-change.h"
#include "cli-contract.h"
#include "cli-declared.h"
#include "cli-event-kinds.h"
#include "cli-hints.h"
#include "cli-json.h"
#include "cli-secrets.h"
#include "cli-settings.h"
#include "cli-value.h"
#include "cluster-plain-value.h"
#include "cluster-spelling.h"

/**
 * cli_settings_free:
 * @self: settings
 *
 * Frees them.
 */
void
cli_settings_free (CliSettings *self)
{
  g_hash_table_unref (self->common);
  g_hash_table_unref (self->private);
  g_ptr_array_unref (self->reset);
  g_free (self);
}

/* Returns whether an earlier word has asked for the default of @name, and withdraws that. */
static gboolean
withdraw_reset (CliSettings *self,
                const char  *name)
{
  guint place;

  if (!g_ptr_array_find_with_equal_func (self->reset, name, g_str_equal, &place))
    return FALSE;
  g_ptr_array_remove_index (self->reset, place);
  return TRUE;
}

/* Sets @name in @values, or resets it if @text is NULL. Of several words for one property, the last counts. */
static gboolean
take_value (CliSettings  *self,
            CliContext   *context,
            GHashTable   *values,
            const char   *name,
            const char   *type,
            const char   *unit,
            const char   *text,
            GError      **error)
{
  GVariant *earlier = g_hash_table_lookup (values, name);
  GVariant *value = text != NULL ? cli_value_parse (name, type, unit, text, error) : NULL;
  g_autofree char *warning = g_strdup_printf (_("%s is given more than once, and only the last value is used."), name);

  if (text != NULL && value == NULL)
    return FALSE;
  if (earlier != NULL && (value == NULL || !g_variant_equal (earlier, value)))
    cli_context_warn (context, warning);
  withdraw_reset (self, name);
  g_hash_table_remove (values, name);
  if (value != NULL)
    g_hash_table_insert (values, g_strdup (name), value);
  else
    g_ptr_array_add (self->reset, g_strdup (name));
  return TRUE;
}

/* Sets or resets one property that the type of the resource declares. */
static gboolean
take_declared (CliSettings  *self,
               CliContext   *context,
               GVariant     *declared,
               const char   *text,
               GError      **error)
{
  const char *name = "", *type = "s", *unit = NULL;
  g_autofree char *secret = NULL, *trimmed = NULL;

  g_variant_lookup (declared, "name", "&s", &name);
  g_variant_lookup (declared, "type", "&s", &type);
  g_variant_lookup (declared, "unit", "&s", &unit);
  if (*text == '\0')
    text = NULL;
  else if (cli_declared_has_flag (declared, "secret"))
    {
      secret = cli_value_read_secret (context, name, text, error);
      if (secret == NULL)
        return FALSE;
      text = secret;
    }
  else
    text = trimmed = cluster_spelling_trim (text);
  return take_value (self, context, self->private, name, type, unit, text, error);
}

/* A private property that nobody declares keeps the type it has; a new one is a string. */
static gboolean
take_free (CliSettings      *self,
           CliContext       *context,
           const CliObject  *object,
           const char       *name,
           const char       *text,
           GError          **error)
{
  g_autoptr(GVariant) known = object != NULL ? cli_object_get (object, "PrivateProperties") : NULL;
  g_autoptr(GVariant) before = known != NULL ? g_variant_lookup_value (known, name, NULL) : NULL;

  return take_value (self, context, self->private, name, before != NULL ? g_variant_get_type_string (before) : "s", NULL,
                     *text != '\0' ? text : NULL, error);
}

/* A fence agent takes text, whatever is shown of the value before. `?` asks for it, `-` and `@FILE` read it. */
static gboolean
take_parameter (CliSettings  *self,
                CliContext   *context,
                const char   *name,
                const char   *text,
                GError      **error)
{
  g_autofree char *value = g_str_equal (text, "?") || g_str_equal (text, "-") || *text == '@' ? cli_value_read_secret (context, name, text, error) : g_strdup (text);

  return value != NULL && take_free (self, context, NULL, name, value, error);
}

/* The type of a common property: from the contract, or of the cluster from its settings; %NULL when there is no such property. */
static char *
find_common (const CliKind   *kind,
             const CliObject *object,
             const char      *written,
             char           **name)
{
  GDBusPropertyInfo *property = cli_contract_find_property (kind, written);
  g_autoptr(GVariant) settings = object != NULL ? cli_object_get (object, "Settings") : NULL;
  GVariantIter iter;
  const char *key;
  GVariant *value;

  if (property != NULL)
    {
      *name = g_strdup (property->name);
      return g_strdup (property->signature);
    }
  if (settings == NULL)
    return NULL;
  g_variant_iter_init (&iter, settings);
  while (g_variant_iter_next (&iter, "{&sv}", &key, &value))
    {
      g_autoptr(GVariant) owned = value;

      if (!cli_contract_names_match (key, written))
        continue;
      *name = g_strdup (key);
      return g_strdup (g_variant_get_type_string (owned));
    }
  return NULL;
}

/* `delay` is also a parameter of fence agents, where a number means seconds. */
static gboolean
is_agent_delay (const CliKind *kind,
                const char    *written,
                const char    *text)
{
  return g_str_equal (kind->noun, "fence") && g_str_equal (written, "delay") && strpbrk (text, "0123456789") != NULL && text[strspn (text, "0123456789. ")] == '\0';
}

static gboolean
take_word (CliSettings      *self,
           CliContext       *context,
           const CliKind    *kind,
           const CliObject  *object,
           const CliObject  *type,
           const char       *word,
           GError          **error)
{
  const char *equals = strchr (word, '=');
  g_autofree char *written = equals != NULL ? g_strstrip (g_strndup (word, equals - word)) : NULL, *name = NULL, *signature = NULL;
  g_autoptr(GVariant) declared = NULL, dictionary = NULL;

  if (equals == NULL || equals == word)
    {
      g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE, _("“%s” is not in the form NAME=VALUE"), word);
      return FALSE;
    }
  declared = cli_declared_find (type, written);
  if (!context->options->private)
    signature = find_common (kind, object, written, &name);
  if (signature != NULL && equals[1] != '\0' && !cli_hints_check_settable (kind, object, name, signature, error))
    return FALSE;
  if (signature != NULL && is_agent_delay (kind, written, equals + 1))
    {
      g_autofree char *number = g_strstrip (g_strdup (equals + 1)), *seconds = g_strconcat (number, "s", NULL);

      return take_value (self, context, self->common, name, signature, NULL, seconds, error);
    }
  if (signature != NULL)
    return cli_hints_check_unit (context, name, written, equals + 1, error)
           && take_value (self, context, self->common, name, signature, NULL, equals[1] != '\0' ? equals + 1 : NULL, error);
  if (declared != NULL && g_variant_lookup (declared, "name", "s", &name))
    return cli_hints_check_unit (context, name, written, equals + 1, error) && take_declared (self, context, declared, equals + 1, error);
  dictionary = context->options->private ? NULL : cli_declared_find_dictionary (type, written);
  if (dictionary != NULL)
    {
      g_variant_lookup (dictionary, "name", "s", &name);
      cli_declared_set_entry (context, self->private, withdraw_reset (self, name) ? NULL : object, dictionary, strchr (written, '.') + 1, equals + 1);
      return TRUE;
    }
  if (g_str_equal (kind->noun, "fence"))
    return take_parameter (self, context, written, equals + 1, error);
  if (context->options->private)
    return take_free (self, context, object, written, equals + 1, error);
  if (type != NULL)
    g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE,
                 _("This %s (type %s) has no property “%s”. To list the properties, run “cluster type show %s” and "
                   "“cluster help %s set”"),
                 kind->noun, cli_object_get_name (type), written, cli_object_get_name (type), kind->noun);
  else
    g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE,
                 _("This %s has no property “%s”. To set a private property, add --private. To list the properties, run "
                   "“cluster help %s set”"),
                 kind->noun, written, kind->noun);
  cli_hints_suggest_property (kind, object, type, written, error);
  return FALSE;
}

/**
 * cli_settings_parse:
 * @context: a context
 * @kind: the kind of the object
 * @object: (nullable): the object; %NULL while it is being made
 * @type: (nullable): the resource type, of a resource
 * @words: NAME=VALUE each; NAME= gives the default back
 * @error: %CLI_EXIT_USAGE
 *
 * Finds out what each name means: a common property of its kind, else one that the resource type declares. With --private all are private.
 *
 * Returns: (transfer full): the settings
 */
CliSettings *
cli_settings_parse (CliContext       *context,
                    const CliKind    *kind,
                    const CliObject  *object,
                    const CliObject  *type,
                    char            **words,
                    GError          **error)
{
  g_autoptr(CliSettings) self = g_new0 (CliSettings, 1);
  g_autoptr(GVariant) prefix_length = cli_declared_find (type, "PrefixLength");
  g_autoptr(CliSecrets) secrets = cli_secrets_new (context, kind, object, words);

  self->common = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) g_variant_unref);
  self->private = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) g_variant_unref);
  self->reset = g_ptr_array_new_with_free_func (g_free);
  for (guint i = 0; words[i] != NULL; i++)
    {
      g_autofree char *word = cli_secrets_read_word (secrets, type, words[i], error);

      if (word == NULL || !take_word (self, context, kind, object, type, word, error))
        return NULL;
    }
  if (!cli_secrets_read_entries (secrets, self->common, error) || !cli_secrets_read_entries (secrets, self->private, error))
    return NULL;
  if (kind->id == CLUSTER_KIND_ALERT && !cli_event_kinds_check_list (context, g_hash_table_lookup (self->common, "Kinds"), error))
    return NULL;
  if (prefix_length != NULL && !cluster_plain_value_split_address (self->private, error))
    {
      cli_exit_make_usage_error (error);
      return NULL;
    }
  return g_steal_pointer (&self);
}

/**
 * cli_settings_to_variant:
 * @values: (element-type char* GVariant): names and values
 *
 * Returns: (transfer floating): them as a{sv}
 */
GVariant *
cli_settings_to_variant (GHashTable *values)
{
  GVariantBuilder builder;
  GHashTableIter iter;
  const char *name;
  GVariant *value;

  g_variant_builder_init (&builder, G_VARIANT_TYPE_VARDICT);
  g_hash_table_iter_init (&iter, values);
  while (g_hash_table_iter_next (&iter, (gpointer *) &name, (gpointer *) &value))
    g_variant_builder_add (&builder, "{sv}", name, value);
  return g_variant_builder_end (&builder);
}

/* The object that the verb is about and, of a resource, its type. */
static const CliObject *
find_target (CliCommand       *command,
             const CliObject **type,
             char           ***words,
             GError          **error)
{
  CliModel *model = cli_context_open_model (command->context, error);
  const CliObject *object;

  *type = NULL;
  *words = command->words;
  if (model == NULL)
    return NULL;
  if (command->verb->arguments[0].form != CLI_ARGUMENT_SELF)
    {
      object = cli_model_get_single (model, command->verb->noun);
      if (object == NULL)
        g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_NOT_FOUND, _("This machine is not in a cluster. To create one, "
                                                                  "run: cluster create NAME"));
      return object;
    }
  object = cli_call_find_object (command, &command->verb->arguments[0], command->words[0], error);
  *words = command->words + 1;
  if (object != NULL && g_str_equal (object->kind->noun, "resource"))
    *type = cli_model_get_type (model, object);
  return object;
}

/* Replaces @calls by one call of SetProperties that makes all their changes in one transaction. */
static void
join_calls (GPtrArray       *calls,
            const CliObject *object,
            CliSettings     *settings)
{
  CliCall *call = cli_call_new_for_object (object, "SetProperties", g_variant_new ("(@a{sv})", cli_settings_to_variant (settings->common)));

  call->options = g_variant_ref_sink (g_variant_new_parsed ("{'private': <%@a{sv}>, 'reset': <%@as>}", cli_settings_to_variant (settings->private),
                                                            g_variant_new_strv ((const char *const *) settings->reset->pdata, settings->reset->len)));
  g_ptr_array_set_size (calls, 0);
  g_ptr_array_add (calls, call);
}

/**
 * cli_settings_run_set:
 * @command: a command: an object, unless there is one only, and NAME=VALUE words
 * @error: as cli_settings_parse() and cli_change_run()
 *
 * Changes common and private properties, and resets others, all or nothing.
 *
 * Returns: the exit code
 */
CliExit
cli_settings_run_set (CliCommand  *command,
                      GError     **error)
{
  g_autoptr(GPtrArray) calls = g_ptr_array_new_with_free_func ((GDestroyNotify) cli_call_free);
  g_autoptr(CliSettings) settings = NULL;
  const CliObject *type, *object;
  char **words;

  object = find_target (command, &type, &words, error);
  if (object == NULL)
    return CLI_EXIT_NOT_FOUND;
  settings = cli_settings_parse (command->context, object->kind, object, type, words, error);
  if (settings == NULL)
    return CLI_EXIT_USAGE;
  if (g_hash_table_size (settings->common) > 0)
    g_ptr_array_add (calls, cli_call_new_for_object (object, "SetProperties",
                                                     g_variant_new ("(@a{sv})",
                                                                    cli_settings_to_variant (settings->common))));
  if (g_hash_table_size (settings->private) > 0)
    g_ptr_array_add (calls, cli_call_new_for_object (object, "SetPrivateProperties",
                                                     g_variant_new ("(@a{sv})",
                                                                    cli_settings_to_variant (settings->private))));
  if (settings->reset->len > 0)
    g_ptr_array_add (calls, cli_call_new_for_object (object, "ResetProperties",
                                                     g_variant_new ("(@as)",
                                                                    g_variant_new_strv ((const char *const *) settings->reset->pdata, settings->reset->len))));
  if (calls->len > 1)
    join_calls (calls, object, settings);
  return cli_change_run (command, calls, TRUE, error);
}

/**
 * cli_settings_run_check:
 * @command: a command: a resource and NAME=VALUE words
 * @error: as cli_settings_parse()
 *
 * Has the resource's module check private properties without setting them.
 *
 * Returns: the exit code; %CLI_EXIT_REFUSED when there are problems
 */
CliExit
cli_settings_run_check (CliCommand  *command,
                        GError     **error)
{
  CliContext *context = command->context;
  g_autoptr(CliSettings) settings = NULL;
  g_autoptr(GVariant) reply = NULL, problems = NULL;
  const CliObject *type, *object;
  char **words;

  object = find_target (command, &type, &words, error);
  if (object == NULL)
    return CLI_EXIT_NOT_FOUND;
  settings = cli_settings_parse (context, object->kind, object, type, words, error);
  if (settings == NULL)
    return CLI_EXIT_USAGE;
  reply = cli_context_call (context, object->path, "Resource", "ValidatePrivateProperties",
                            g_variant_new ("(@a{sv})", cli_settings_to_variant (settings->private)), "(aa{sv})", error);
  if (reply == NULL)
    return CLI_EXIT_GENERAL;
  problems = g_variant_get_child_value (reply, 0);
  if (cli_context_is_json (context))
    {
      JsonObject *document = cli_json_document ("problems");

      cli_json_add (document, context->model, "items", problems);
      cli_json_print (context, document);
    }
  for (gsize i = 0; !cli_context_is_json (context) && i < g_variant_n_children (problems); i++)
    {
      g_autoptr(GVariant) problem = g_variant_get_child_value (problems, i);
      const char *name = "", *what = "", *advice = "";

      g_variant_lookup (problem, "property", "&s", &name);
      g_variant_lookup (problem, "what", "&s", &what);
      g_variant_lookup (problem, "advice", "&s", &advice);
      cli_terminal_print (&context->out, CLI_COLOUR_WARNING, "%s: %s %s\n", name, what, advice);
    }
  if (!cli_context_is_json (context) && g_variant_n_children (problems) == 0)
    cli_terminal_print (&context->out, CLI_COLOUR_NONE, _("No problems found.\n"));
  return g_variant_n_children (problems) > 0 ? CLI_EXIT_REFUSED : CLI_EXIT_DONE;
}
