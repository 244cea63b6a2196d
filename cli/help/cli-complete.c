/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/time.h>
#include <unistd.h>

#include "cli-cluster-settings.h"
#include "cli-complete.h"
#include "cli-contract.h"
#include "cli-snapshot.h"
#include "cluster-template-list.h"

/* Nobody waits longer for a key; where ssh has to log in first, a little. */
#define BUDGET_MS 150
#define REMOTE_BUDGET_MS 1000

/* What the shell completes itself. */
#define FILES ":files"
#define HOSTS ":hosts"

/* Options whose argument is a word of a list or the name of an object. */
static const struct
{
  const char *option;
  const char *words; /* (nullable) */
  const char *nouns; /* (nullable) */
} values[] = {
  { "--json", "pretty,short,lines", NULL },
  { "--color", "auto,always,never", NULL },
  { "--failback", "none,immediately,policy", NULL },
  { "--severity", "info,notice,warning,error,critical", NULL },
  { "--output", "name,wide", NULL },
  { "-o", "name,wide", NULL },
  { "--reboot", "needed,always,never", NULL },
  { "--node", NULL, "node" },
  { "--fence", NULL, "node" },
  { "--log", NULL, "node" },
  { "--group", NULL, "group" },
  { "--type", NULL, "type" },
};

typedef struct
{
  CliContext *context;
  const char *current;   /* the word that is being typed */
  GPtrArray *words;      /* (element-type char*) those before, without options */
  const CliNoun *noun;
  const CliVerb *verb;
  guint position;        /* of the current word among the verb's arguments */
} Completion;

static void
offer (Completion *self,
       const char *prefix,
       const char *candidate)
{
  g_autofree char *whole = g_strconcat (prefix, candidate, NULL);

  if (g_str_has_prefix (whole, self->current))
    fprintf (self->context->out.file, "%s\n", whole);
}

static void
offer_words (Completion *self,
             const char *prefix,
             const char *list)
{
  g_auto(GStrv) words = g_strsplit_set (list, ",|", -1);

  for (guint i = 0; words[i] != NULL; i++)
    offer (self, prefix, words[i]);
}

/* Names of objects; with the kind before as soon as somebody types one. */
static void
offer_objects (Completion *self,
               const char *prefix,
               const char *nouns)
{
  CliModel *model = cli_context_get_model (self->context, NULL);
  g_auto(GStrv) kinds = g_strsplit (nouns, ",", -1);
  gboolean with_kind = strchr (self->current, '/') != NULL;

  for (guint i = 0; model != NULL && kinds[i] != NULL; i++)
    {
      g_autoptr(GPtrArray) objects = cli_model_list (model, cluster_kind_find (kinds[i]));

      for (guint j = 0; j < objects->len; j++)
        {
          g_autofree char *reference = cli_object_get_reference (objects->pdata[j]);

          offer (self, prefix, with_kind ? reference : cli_object_get_name (objects->pdata[j]));
        }
    }
}

static void
offer_connections (Completion *self,
                   const char *prefix)
{
  g_autoptr(GPtrArray) saved = cluster_remote_list_saved (NULL);

  for (guint i = 0; saved != NULL && i < saved->len; i++)
    offer (self, prefix, cluster_remote_get_name (saved->pdata[i]));
}

static void
offer_templates (Completion *self,
                 const char *prefix)
{
  g_autoptr(GPtrArray) templates = cluster_template_list (NULL);

  for (guint i = 0; i < templates->len; i++)
    offer (self, prefix, ((ClusterTemplate *) templates->pdata[i])->id);
}

static gboolean
offer_option_value (Completion *self,
                    const char *option,
                    const char *prefix)
{
  if (g_str_equal (option, "--connection") || g_str_equal (option, "-C"))
    {
      offer_connections (self, prefix);
      return TRUE;
    }
  if (g_str_equal (option, "--template"))
    {
      offer_templates (self, prefix);
      return TRUE;
    }
  if (g_str_equal (option, "--host") || g_str_equal (option, "-H"))
    {
      fprintf (self->context->out.file, "%s\n", HOSTS);
      return TRUE;
    }
  for (guint i = 0; i < G_N_ELEMENTS (values); i++)
    if (g_str_equal (values[i].option, option))
      {
        if (values[i].words != NULL)
          offer_words (self, prefix, values[i].words);
        else
          offer_objects (self, prefix, values[i].nouns);
        return TRUE;
      }
  return FALSE;
}

static void
offer_options (Completion *self,
               guint64     bits)
{
  g_autoptr(GArray) options = cli_options_list (bits);

  for (guint i = 0; i < options->len; i++)
    {
      const CliOptionHelp *option = &g_array_index (options, CliOptionHelp, i);
      const char *name = strstr (option->name, "--");
      g_autofree char *open = option->argument != NULL && *option->argument != '[' ? g_strconcat (name, "=",
                                                                                                  NULL) : g_strdup (name);

      offer (self, "", open);
    }
}

/* The type of the resource that the command line is about. */
static const CliObject *
find_type (Completion *self,
           CliModel   *model)
{
  const CliObject *resource;

  if (g_strcmp0 (self->verb->noun, "resource") != 0)
    return NULL;
  if (self->context->options->type != NULL)
    return cli_model_find (model, "type", self->context->options->type, NULL);
  resource = self->words->len > 2 ? cli_model_find (model, "resource", self->words->pdata[2], NULL) : NULL;
  return cli_model_get_type (model, resource);
}

static void
offer_declared (Completion *self,
                const char *name)
{
  CliModel *model = cli_context_get_model (self->context, NULL);
  const CliObject *type = model != NULL ? find_type (self, model) : NULL;
  g_autoptr(GVariant) all = type != NULL ? cli_object_get (type, "Properties") : NULL;

  for (gsize i = 0; all != NULL && i < g_variant_n_children (all); i++)
    {
      g_autoptr(GVariant) declared = g_variant_get_child_value (all, i);
      g_autoptr(GVariant) choices = g_variant_lookup_value (declared, "choices", G_VARIANT_TYPE_STRING_ARRAY);
      g_autofree const char **words = choices != NULL ? g_variant_get_strv (choices, NULL) : NULL;
      const char *own = "", *signature = "";
      g_autofree char *assignment = NULL;

      g_variant_lookup (declared, "name", "&s", &own);
      g_variant_lookup (declared, "type", "&s", &signature);
      assignment = g_strconcat (own, "=", NULL);
      if (name == NULL)
        offer (self, "", assignment);
      else if (g_str_equal (own, name))
        {
          offer_words (self, assignment, g_str_equal (signature, "b") ? "yes,no" : "");
          for (guint j = 0; words != NULL && words[j] != NULL; j++)
            offer (self, assignment, words[j]);
        }
    }
}

/* NAME= first, then the value where there are few. */
static void
offer_properties (Completion *self)
{
  g_autoptr(GPtrArray) settings = cli_cluster_settings_list ();
  const char *equals = strchr (self->current, '=');
  g_autofree char *name = equals != NULL ? g_strndup (self->current, equals - self->current) : NULL;
  const CliKind *kind = self->verb->noun != NULL ? cluster_kind_find (self->verb->noun) : NULL;
  GDBusInterfaceInfo *interface = kind != NULL ? cli_contract_get_interface (kind) : NULL;

  for (guint i = 0; interface != NULL && interface->properties[i] != NULL; i++)
    {
      const GDBusPropertyInfo *property = interface->properties[i];
      g_autofree char *assignment = g_strconcat (property->name, "=", NULL);

      if (!cli_contract_is_settable (property))
        continue;
      if (name == NULL)
        offer (self, "", assignment);
      else if (g_str_equal (property->name, name) && g_str_equal (property->signature, "b"))
        offer_words (self, assignment, "yes,no");
    }
  for (guint i = 0; name == NULL && kind == &cluster_kinds[CLUSTER_KIND_CLUSTER] && i < settings->len; i++)
    offer (self, ((const ClusterSetting *) settings->pdata[i])->name, "=");
  fflush (self->context->out.file);
  offer_declared (self, name);
}

static void
offer_argument (Completion        *self,
                const CliArgument *argument)
{
  switch (argument->form)
    {
    case CLI_ARGUMENT_SELF:
    case CLI_ARGUMENT_OBJECT:
      offer_objects (self, "", argument->nouns);
      break;
    case CLI_ARGUMENT_CHOICE:
    case CLI_ARGUMENT_SWITCH:
      offer_words (self, "", argument->nouns);
      break;
    case CLI_ARGUMENT_CONNECTION:
      offer_connections (self, "");
      break;
    case CLI_ARGUMENT_TEMPLATE:
      offer_templates (self, "");
      break;
    case CLI_ARGUMENT_FILE:
      fprintf (self->context->out.file, "%s\n", FILES);
      break;
    case CLI_ARGUMENT_PROPERTY:
      offer_properties (self);
      break;
    default:
      break;
    }
}

/* A snapshot can be looked at only. */
static gboolean
can_follow (Completion    *self,
            const CliVerb *verb)
{
  return self->context->snapshot == NULL || cli_snapshot_can_run (verb);
}

static void
offer_verbs (Completion    *self,
             const CliVerb *verbs)
{
  for (const CliVerb *verb = verbs; verb->name != NULL; verb++)
    if (can_follow (self, verb))
      offer (self, "", verb->name);
}

static void
offer_nouns (Completion *self)
{
  offer_verbs (self, self->context->nouns[0].verbs);
  for (const CliNoun *noun = self->context->nouns + 1; noun->verbs != NULL; noun++)
    {
      const CliVerb *verb = noun->verbs;

      while (verb->name != NULL && !can_follow (self, verb))
        verb++;
      if (verb->name != NULL)
        offer (self, "", noun->name);
    }
}

static void
offer_next (Completion *self)
{
  const CliArgument *argument;

  if (*self->current == '-')
    {
      offer_options (self, 0);
      if (self->verb != NULL)
        offer_options (self, self->verb->options);
      return;
    }
  if (self->words->len == 0)
    {
      offer_nouns (self);
      return;
    }
  if (self->verb == NULL && self->noun != NULL && self->words->len == 1)
    offer_verbs (self, self->noun->verbs);
  if (self->verb == NULL)
    return;
  argument = cli_verb_get_argument (self->verb, self->position);
  if (argument != NULL)
    offer_argument (self, argument);
}

/* Which verb the words say. */
static void
find_verb (Completion *self)
{
  self->verb = NULL;
  self->noun = NULL;
  if (self->words->len == 0)
    return;
  self->verb = cli_verb_find (self->context->nouns, self->words->pdata[0], FALSE);
  self->position = self->words->len - 1;
  if (self->verb != NULL)
    return;
  self->noun = cli_noun_find (self->context->nouns, self->words->pdata[0], FALSE);
  if (self->noun != NULL && self->words->len > 1)
    {
      self->verb = cli_verb_find (self->noun, self->words->pdata[1], FALSE);
      self->position = self->words->len - 2;
    }
}

/* Sorts the words before the current one: options go to the context, the rest says which verb it is. */
static void
understand (Completion  *self,
            char       **before)
{
  g_auto(GStrv) all = g_strdupv (before);

  /* An option that is not finished, or not known, must not keep the rest from being understood. */
  cli_options_parse (self->context->options, &all, NULL);
  for (guint i = 1; all[i] != NULL; i++)
    if (*all[i] != '-')
      g_ptr_array_add (self->words, g_strdup (all[i]));
  find_verb (self);
}

/* Behind `snapshot show FILE` begins another command, about the cluster in the file. */
static void
enter_snapshot (Completion *self)
{
  const CliArgument *argument = self->verb != NULL ? cli_verb_get_argument (self->verb, self->position) : NULL;
  guint count;

  if (argument == NULL || argument->form != CLI_ARGUMENT_COMMAND)
    return;
  count = self->words->len - self->position + (guint) (argument - self->verb->arguments);
  self->context->snapshot = cluster_snapshot_read (self->words->pdata[count - 1], NULL);
  g_ptr_array_remove_range (self->words, 0, count);
  find_verb (self);
}

static void
over_budget (int number)
{
  _exit (CLI_EXIT_DONE);
}

/* How long it may take; CLUSTER_COMPLETION_MS is for slow machines. */
static int
begin_budget (gboolean is_remote)
{
  const char *text = g_getenv ("CLUSTER_COMPLETION_MS");
  int budget_ms = text != NULL ? (int) CLAMP (g_ascii_strtoull (text, NULL, 10), 1, 60000) : is_remote ? REMOTE_BUDGET_MS : BUDGET_MS;
  struct itimerval timer = { .it_value = { budget_ms / 1000, budget_ms % 1000 * 1000 } };

  signal (SIGALRM, over_budget);
  setitimer (ITIMER_REAL, &timer, NULL);
  return budget_ms;
}

/* What a person typed of a word, perhaps with a quote that is still open. */
static char *
unquote (const char *typed)
{
  g_autofree char *closed = NULL;
  char *plain = g_shell_unquote (typed, NULL);

  if (plain == NULL && (*typed == '\'' || *typed == '"'))
    {
      closed = g_strdup_printf ("%s%c", typed, *typed);
      plain = g_shell_unquote (closed, NULL);
    }
  return plain != NULL ? plain : g_strdup (typed);
}

/**
 * cli_complete_run:
 * @context: a context
 * @words: the place of the word that is being typed, then the words of the command line, the program first
 *
 * Writes what the word could become, a line each, and never asks for a password; after 150 ms it ends with what it has.
 *
 * Returns: the exit code
 */
CliExit
cli_complete_run (CliContext  *context,
                  char       **words)
{
  guint64 place = words[0] != NULL ? g_ascii_strtoull (words[0], NULL, 10) : 0;
  guint count = words[0] != NULL ? g_strv_length (words) - 1 : 0;
  g_autoptr(GPtrArray) plain = g_ptr_array_new_with_free_func (g_free);
  g_autoptr(GStrvBuilder) before = g_strv_builder_new ();
  g_auto(GStrv) list = NULL;
  g_autofree char *current = NULL, *option = NULL;
  Completion self = { context, NULL, plain };
  const char *equals;

  if (place < 1 || place > count)
    return CLI_EXIT_USAGE;
  for (guint i = 0; i < place; i++)
    {
      g_autofree char *word = unquote (words[1 + i]);

      g_strv_builder_add (before, word);
    }
  list = g_strv_builder_end (before);
  self.current = current = place < count ? unquote (words[1 + place]) : g_strdup ("");
  understand (&self, list);
  context->budget_ms = begin_budget (context->options->host != NULL || context->options->connection != NULL);
  enter_snapshot (&self);
  equals = *current == '-' ? strchr (current, '=') : NULL;
  if (equals != NULL)
    {
      g_autofree char *prefix = g_strndup (current, equals + 1 - current);

      option = g_strndup (current, equals - current);
      offer_option_value (&self, option, prefix);
    }
  else if (!offer_option_value (&self, list[place - 1], ""))
    offer_next (&self);
  fflush (context->out.file);
  return CLI_EXIT_DONE;
}
