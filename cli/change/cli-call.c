/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cli-call.h"
#include "cli-contract.h"
#include "cli-time.h"
#include "cli-value.h"
#include "cluster-spelling.h"

/**
 * cli_call_new:
 * @kind: kind of the object
 * @path: its path
 * @reference: it for people
 * @method: a changing method
 * @arguments: (nullable): a tuple, without the options; a floating reference is taken
 *
 * Returns: (transfer full): the call
 */
CliCall *
cli_call_new (const CliKind *kind,
              const char    *path,
              const char    *reference,
              const char    *method,
              GVariant      *arguments)
{
  CliCall *self = g_new0 (CliCall, 1);

  self->kind = kind;
  self->path = g_strdup (path);
  self->reference = g_strdup (reference);
  self->method = g_strdup (method);
  self->arguments = g_variant_ref_sink (arguments != NULL ? arguments : g_variant_new ("()"));
  self->state = g_strdup ("");
  return self;
}

/**
 * cli_call_new_for_object:
 * @object: an object
 * @method: a changing method
 * @arguments: (nullable): as for cli_call_new()
 *
 * Returns: (transfer full): the call
 */
CliCall *
cli_call_new_for_object (const CliObject *object,
                         const char      *method,
                         GVariant        *arguments)
{
  g_autofree char *reference = cli_object_get_reference (object);
  CliCall *self = cli_call_new (object->kind, object->path, reference, method, arguments);

  g_free (self->state);
  self->state = g_strdup (cli_object_get_string (object, "State"));
  self->owner = g_strdup (cli_object_get_string (object, "OwnerNode"));
  return self;
}

/**
 * cli_call_free:
 * @self: a call
 *
 * Frees it.
 */
void
cli_call_free (CliCall *self)
{
  g_free (self->path);
  g_free (self->reference);
  g_free (self->method);
  g_free (self->state);
  g_free (self->owner);
  g_variant_unref (self->arguments);
  g_clear_pointer (&self->options, g_variant_unref);
  g_free (self);
}

/**
 * cli_call_find_object:
 * @command: a command
 * @argument: which argument it is
 * @word: what was written
 * @error: as cli_model_find()
 *
 * Returns: (nullable) (transfer none): the object that is meant
 */
const CliObject *
cli_call_find_object (CliCommand         *command,
                      const CliArgument  *argument,
                      const char         *word,
                      GError            **error)
{
  CliModel *model = cli_context_open_model (command->context, error);

  if (model == NULL)
    return NULL;
  if (command->verb->question != NULL || (command->verb->options & CLI_OPTION_IF_EXISTS) != 0)
    return cli_model_find_exactly (model, argument->nouns, word, error);
  return cli_model_find (model, argument->nouns, word, error);
}

/* The paths of all words from @position on, as `ao`. */
static GVariant *
make_paths (CliCommand         *command,
            const CliArgument  *argument,
            guint               position,
            GError            **error)
{
  g_auto(GVariantBuilder) builder = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE_OBJECT_PATH_ARRAY);

  for (guint i = position; command->words[i] != NULL; i++)
    {
      const CliObject *object = cli_call_find_object (command, argument, command->words[i], error);

      if (object == NULL)
        return NULL;
      g_variant_builder_add (&builder, "o", object->path);
    }
  return g_variant_ref_sink (g_variant_builder_end (&builder));
}

/* What stands for an argument that was left out. */
static GVariant *
make_absent (const char *type)
{
  if (g_str_equal (type, "o"))
    return g_variant_ref_sink (g_variant_new_object_path ("/"));
  if (g_str_equal (type, "s"))
    return g_variant_ref_sink (g_variant_new_string (""));
  return g_variant_ref_sink (g_variant_new_array (G_VARIANT_TYPE (type + 1), NULL, 0));
}

/* One argument of a method, from the word at @position. */
static GVariant *
make_argument (CliCommand         *command,
               const CliArgument  *argument,
               guint               position,
               const char         *type,
               GError            **error)
{
  const char *word = position < g_strv_length (command->words) ? command->words[position] : NULL;
  const CliObject *object;

  if (word == NULL)
    return make_absent (type);
  if (g_str_equal (type, "ao"))
    return make_paths (command, argument, position, error);
  if (g_str_equal (type, "as"))
    return g_variant_ref_sink (g_variant_new_strv ((const char *const *) command->words + position, -1));
  if (argument->form == CLI_ARGUMENT_OBJECT)
    {
      object = cli_call_find_object (command, argument, word, error);
      return object != NULL ? g_variant_ref_sink (g_variant_new_object_path (object->path)) : NULL;
    }
  if (argument->form == CLI_ARGUMENT_CHOICE)
    {
      g_autofree char *choice = cluster_spelling_find_choice (argument->nouns, word);

      if (choice != NULL)
        return cli_value_parse (argument->label, type, NULL, choice, error);
      g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE, _("%s must be one of %s, not “%s”"), argument->label, argument->nouns, word);
      return NULL;
    }
  return cli_value_parse (argument->label, type, NULL, word, error);
}

/* A method's arguments but for the options; the words of the verb in their order. */
static GVariant *
make_arguments (CliCommand       *command,
                GDBusMethodInfo  *method,
                guint             position,
                GError          **error)
{
  g_auto(GVariantBuilder) builder = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE_TUPLE);

  for (guint i = 0; method->in_args != NULL && method->in_args[i] != NULL; i++)
    {
      g_autoptr(GVariant) value = NULL;

      if (g_str_equal (method->in_args[i]->name, "options"))
        break;
      value = make_argument (command, cli_verb_get_argument (command->verb, position), position,
                             method->in_args[i]->signature, error);
      if (value == NULL)
        return NULL;
      g_variant_builder_add_value (&builder, value);
      position++;
    }
  return g_variant_builder_end (&builder);
}

/* The method of the verb for an object of @kind; %NULL when that kind has none. */
static GDBusMethodInfo *
find_method (CliCommand     *command,
             const CliKind  *kind,
             GError        **error)
{
  const char *dot = strchr (command->verb->call, '.');
  GDBusMethodInfo *method = cli_contract_get_method (kind, dot != NULL ? dot + 1 : command->verb->call);

  if (method == NULL)
    g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE, _("“%s” does not apply to %s objects"), command->verb->name,
                 kind->noun);
  return method;
}

/* With --if-exists, adds a needless call if @word names no object. */
static gboolean
skip_missing (CliCommand        *command,
              const CliArgument *argument,
              const char        *word,
              GPtrArray         *calls)
{
  const CliKind *kind = command->context->options->if_exists ? cluster_kind_find (argument->nouns) : NULL;
  CliModel *model = kind != NULL ? cli_context_open_model (command->context, NULL) : NULL;
  g_autofree char *prefix = NULL, *reference = NULL;
  CliCall *call;

  if (model == NULL)
    return FALSE;
  prefix = g_strconcat (kind->noun, "/", NULL);
  word += g_str_has_prefix (word, prefix) ? strlen (prefix) : 0;
  if (strchr (word, '/') != NULL || !cli_model_lacks (model, kind, word))
    return FALSE;
  reference = g_strconcat (prefix, word, NULL);
  call = cli_call_new (kind, "/", reference, strchr (command->verb->call, '.') + 1, NULL);
  call->is_needless = TRUE;
  g_ptr_array_add (calls, call);
  return TRUE;
}

/* Adds the calls for one object: one, or one a word where the last argument may be repeated and the method takes one at a time. */
static gboolean
add_calls (CliCommand       *command,
           const CliObject  *object,
           guint             position,
           GPtrArray        *calls,
           GError          **error)
{
  GDBusMethodInfo *method = find_method (command, object->kind, error);
  const CliArgument *argument = cli_verb_get_argument (command->verb, position);
  gboolean repeat;

  if (method == NULL)
    return FALSE;
  if (command->context->options->best && command->words[position] != NULL)
    {
      g_set_error_literal (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE, _("Give either a node or --best, not both"));
      return FALSE;
    }
  repeat = argument != NULL && (argument->flags & CLI_ARGUMENT_MANY) != 0 && g_str_equal (method->in_args[0]->signature,
                                                                                          "o");
  do
    {
      GVariant *arguments;

      if (repeat && skip_missing (command, argument, command->words[position], calls))
        {
          position++;
          continue;
        }
      arguments = make_arguments (command, method, position, error);
      if (arguments == NULL)
        return FALSE;
      g_ptr_array_add (calls, cli_call_new_for_object (object, method->name, arguments));
      position++;
    }
  while (repeat && command->words[position] != NULL);
  return TRUE;
}

/* The only object of the verb's interface, for verbs that name none. */
static gboolean
add_single_call (CliCommand  *command,
                 GPtrArray   *calls,
                 GError     **error)
{
  g_auto(GStrv) parts = g_strsplit (command->verb->call, ".", 2);
  const CliKind *kind = cluster_kinds;
  GDBusMethodInfo *method;
  GVariant *arguments;

  while (!g_str_equal (kind->name, parts[0]))
    kind++;
  method = find_method (command, kind, error);
  arguments = method != NULL ? make_arguments (command, method, 0, error) : NULL;
  if (arguments == NULL)
    return FALSE;
  g_ptr_array_add (calls, cli_call_new (kind, kind->path, kind->noun, parts[1], arguments));
  return TRUE;
}

/* A verb that takes any number of objects, and is given none, means all of them. */
static gboolean
add_calls_for_all (CliCommand  *command,
                   GPtrArray   *calls,
                   GError     **error)
{
  CliModel *model = cli_context_get_model (command->context, error);
  g_autoptr(GPtrArray) objects = model != NULL ? cli_model_list (model, cluster_kind_find (command->verb->noun)) : NULL;

  for (guint i = 0; objects != NULL && i < objects->len; i++)
    if (!add_calls (command, objects->pdata[i], 0, calls, error))
      return FALSE;
  return objects != NULL;
}

/**
 * cli_call_build:
 * @command: a command whose verb names its method
 * @error: %CLI_EXIT_USAGE, %CLI_EXIT_NOT_FOUND
 *
 * Makes the calls that a command stands for, from the table of verbs and the contract. Changes nothing.
 *
 * Returns: (transfer full) (element-type CliCall): the calls
 */
GPtrArray *
cli_call_build (CliCommand  *command,
                GError     **error)
{
  g_autoptr(GPtrArray) calls = g_ptr_array_new_with_free_func ((GDestroyNotify) cli_call_free);
  const CliArgument *self = command->verb->arguments;
  gboolean many = (self->flags & CLI_ARGUMENT_MANY) != 0;

  if (self->form != CLI_ARGUMENT_SELF)
    return add_single_call (command, calls, error) ? g_steal_pointer (&calls) : NULL;
  if (many && command->words[0] == NULL)
    return add_calls_for_all (command, calls, error) ? g_steal_pointer (&calls) : NULL;
  for (guint i = 0; command->words[i] != NULL && (many || i == 0); i++)
    {
      const CliObject *object;

      if (skip_missing (command, self, command->words[i], calls))
        continue;
      object = cli_call_find_object (command, self, command->words[i], error);
      if (object == NULL || !add_calls (command, object, many ? g_strv_length (command->words) : 1, calls, error))
        return NULL;
    }
  return g_steal_pointer (&calls);
}

static gboolean
add_number (GVariantDict  *dict,
            const char    *name,
            const char    *text,
            GError       **error)
{
  g_autoptr(GVariant) value = NULL;

  if (text == NULL)
    return TRUE;
  value = cli_value_parse (name, "t", NULL, text, error);
  if (value != NULL)
    g_variant_dict_insert_value (dict, name, value);
  return value != NULL;
}

static void
add_switch (GVariantDict *dict,
            const char   *name,
            gboolean      on)
{
  if (on)
    g_variant_dict_insert (dict, name, "b", TRUE);
}

static void
add_text (GVariantDict *dict,
          const char   *name,
          const char   *text)
{
  if (text != NULL)
    g_variant_dict_insert (dict, name, "s", text);
}

/**
 * cli_call_make_options:
 * @command: a command
 * @error: %CLI_EXIT_USAGE
 *
 * Returns: (transfer full): the options of the command line that a changing method takes, a{sv}; not `plan`
 */
GVariant *
cli_call_make_options (CliCommand  *command,
                       GError     **error)
{
  const CliOptions *options = command->context->options;
  g_auto(GVariantDict) dict = G_VARIANT_DICT_INIT (NULL);
  gint64 until_us, timeout_us;

  add_text (&dict, "reason", options->reason);
  add_text (&dict, "request-id", options->request_id);
  add_text (&dict, "confirm", options->confirm);
  add_text (&dict, "failback", options->failback);
  add_switch (&dict, "cold", options->cold);
  add_switch (&dict, "watchdog", options->watchdog);
  add_switch (&dict, "drain", options->drain || g_str_equal (command->verb->name, "drain"));
  add_switch (&dict, "destroy", options->destroy);
  add_switch (&dict, "keep-running", options->keep_running);
  add_switch (&dict, "same-node", options->same_node);
  add_switch (&dict, "primary", options->primary);
  add_switch (&dict, "optional", options->optional);
  add_switch (&dict, "start-only", options->start_only);
  add_switch (&dict, "for-primary", options->for_primary);
  add_switch (&dict, "follow-only", options->follow_only);
  add_switch (&dict, "prefer-node", options->prefer_node);
  add_switch (&dict, "merge", options->merge);
  add_switch (&dict, "skip-invalid", options->skip_invalid);
  add_switch (&dict, "recursive", options->recursive);
  if (options->node != NULL && (g_str_equal (command->verb->name, "confirm-offline") || g_str_equal (command->verb->name, "clear")))
    {
      const CliObject *node = cli_model_find (command->context->model, "node", options->node, error);

      if (node == NULL)
        return NULL;
      g_variant_dict_insert (&dict, "node", "o", node->path);
    }
  if (options->from != NULL)
    {
      const CliObject *node = cli_model_find (command->context->model, "node", options->from, error);

      if (node == NULL)
        return NULL;
      g_variant_dict_insert (&dict, "from", "o", node->path);
    }
  if (!add_number (&dict, "expect-revision", options->expect_revision, error))
    return NULL;
  if (options->timeout != NULL)
    {
      if (!cli_time_parse_duration (options->timeout, G_USEC_PER_SEC, &timeout_us, error))
        return NULL;
      g_variant_dict_insert (&dict, "timeout-ms", "u", (guint) CLAMP (timeout_us / 1000, 1, G_MAXUINT32));
    }
  if (options->until != NULL)
    {
      if (!cli_time_parse (options->until, g_get_real_time (), TRUE, &until_us, error))
        return NULL;
      if (until_us < g_get_real_time ())
        cli_context_warn (command->context, _("The time in --until has passed, so the change ends at once."));
      g_variant_dict_insert (&dict, "until", "t", (guint64) MAX (until_us, 1));
    }
  return g_variant_ref_sink (g_variant_dict_end (&dict));
}

/**
 * cli_call_join:
 * @arguments: a tuple
 * @options: a{sv}
 *
 * Returns: (transfer floating): the tuple with the options at its end
 */
GVariant *
cli_call_join (GVariant *arguments,
               GVariant *options)
{
  GVariantBuilder builder;

  g_variant_builder_init (&builder, G_VARIANT_TYPE_TUPLE);
  for (gsize i = 0; i < g_variant_n_children (arguments); i++)
    {
      g_autoptr(GVariant) child = g_variant_get_child_value (arguments, i);

      g_variant_builder_add_value (&builder, child);
    }
  g_variant_builder_add_value (&builder, options);
  return g_variant_builder_end (&builder);
}

/**
 * cli_call_get_parameters:
 * @self: a call
 * @options: the options of the command line, a{sv}; a floating reference is taken
 *
 * Returns: (transfer floating): its arguments, followed by @options together with its own
 */
GVariant *
cli_call_get_parameters (const CliCall *self,
                         GVariant      *options)
{
  g_autoptr(GVariant) given = g_variant_ref_sink (options);
  g_auto(GVariantDict) all = G_VARIANT_DICT_INIT (given);

  for (gsize i = 0; self->options != NULL && i < g_variant_n_children (self->options); i++)
    {
      g_autoptr(GVariant) value = NULL;
      const char *name;

      g_variant_get_child (self->options, i, "{&sv}", &name, &value);
      g_variant_dict_insert_value (&all, name, value);
    }
  return cli_call_join (self->arguments, g_variant_dict_end (&all));
}
