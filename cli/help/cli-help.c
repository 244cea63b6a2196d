/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cli-cluster-settings.h"
#include "cli-contract.h"
#include "cli-help.h"
#include "cli-json.h"

#define INDENT 28

/* A task for which there are several verbs. The help teaches one command, and lists the others as rarely needed. */
typedef struct
{
  const char *command;
  const char *help;
  const char *others[5];
} Task;

static const Task tasks[] = {
  { "maintenance on [GROUP]", N_("Suspend recovery while you work by hand. To end it, use “maintenance off”."),
    { "group hold", "group release", "resource maintenance" } },
  { "node drain NODE", N_("Move all groups off a node. To use the node again, use “node resume”."),
    { "pause", "node pause", "node stop", "node start" } },
  { "online GROUP", N_("Clear a failure and start the group again, after you have repaired the cause."),
    { "group clear", "resource reset" } },
};

/* Returns: (nullable): the task, if @verb is not the usual way to do it */
static const Task *
find_usual_way (const CliVerb *verb)
{
  g_autofree char *words = verb->noun != NULL ? g_strjoin (" ", verb->noun, verb->name, NULL) : g_strdup (verb->name);

  for (gsize i = 0; i < G_N_ELEMENTS (tasks); i++)
    if (g_strv_contains (tasks[i].others, words))
      return &tasks[i];
  return NULL;
}

/* Text in lines that fit, each but the first after @indent columns. */
static void
print_wrapped (CliContext *context,
               int         indent,
               const char *text)
{
  g_auto(GStrv) words = g_strsplit (text, " ", -1);
  int width = MAX (cli_terminal_get_width (&context->out), indent + 20), used = indent;

  for (guint i = 0; words[i] != NULL; i++)
    {
      int length = cli_terminal_measure (words[i]);

      if (used > indent && used + 1 + length > width)
        {
          cli_terminal_print (&context->out, CLI_COLOUR_NONE, "\n%*s", indent, "");
          used = indent;
        }
      cli_terminal_print (&context->out, CLI_COLOUR_NONE, "%s%s", used > indent ? " " : "", words[i]);
      used += length + (used > indent ? 1 : 0);
    }
  cli_terminal_print (&context->out, CLI_COLOUR_NONE, "\n");
}

static void
print_item (CliContext *context,
            const char *name,
            const char *text)
{
  int room = INDENT - 2 - cli_terminal_measure (name);

  cli_terminal_print (&context->out, CLI_COLOUR_NONE, "  %s", name);
  if (room < 2)
    cli_terminal_print (&context->out, CLI_COLOUR_NONE, "\n%*s", INDENT, "");
  else
    cli_terminal_print (&context->out, CLI_COLOUR_NONE, "%*s", room, "");
  print_wrapped (context, INDENT, text);
}

static void
print_options (CliContext *context,
               guint64     bits)
{
  g_autoptr(GArray) options = cli_options_list (bits);

  for (guint i = 0; i < options->len; i++)
    {
      const CliOptionHelp *option = &g_array_index (options, CliOptionHelp, i);
      gboolean joined = option->argument != NULL && *option->argument == '[';
      g_autofree char *name = option->argument != NULL ? g_strdup_printf ("%s%s%s", option->name, joined ? "" : "=",
                                                                          option->argument) : g_strdup (option->name);

      print_item (context, name, option->help);
    }
}

static void
print_verbs (CliContext    *context,
             const CliNoun *noun,
             gboolean       rare)
{
  gboolean needs_heading = rare;

  for (const CliVerb *verb = noun->verbs; verb->name != NULL; verb++)
    {
      g_autofree char *usage = cli_verb_get_usage (verb);

      if ((find_usual_way (verb) != NULL) != rare)
        continue;
      if (needs_heading)
        cli_terminal_print (&context->out, CLI_COLOUR_BOLD, "\n%s\n", _("Rarely needed"));
      needs_heading = FALSE;
      print_item (context, usage, _(verb->help));
    }
}

/* The properties that `set` and `create` of a kind take, with what the contract says of each. */
static void
print_properties (CliContext    *context,
                  const CliKind *kind)
{
  GDBusInterfaceInfo *interface = cli_contract_get_interface (kind);
  g_autoptr(GPtrArray) settings = cli_cluster_settings_list ();

  cli_terminal_print (&context->out, CLI_COLOUR_BOLD, _("\n"
                                                        "Properties (%s)\n"), kind->noun);
  for (guint i = 0; interface->properties[i] != NULL; i++)
    {
      const GDBusPropertyInfo *property = interface->properties[i];
      g_autofree char *doc = NULL;

      if (!cli_contract_is_settable (property))
        continue;
      doc = cli_contract_get_doc (kind, property->name);
      print_item (context, property->name, doc != NULL ? doc : "");
    }
  for (guint i = 0; kind->id == CLUSTER_KIND_CLUSTER && i < settings->len; i++)
    {
      const ClusterSetting *setting = settings->pdata[i];
      g_autofree char *help = cli_cluster_settings_describe (setting);

      print_item (context, setting->name, help);
    }
}

/**
 * cli_help_print_verb:
 * @context: a context
 * @verb: a verb
 *
 * Explains a verb: examples first.
 */
void
cli_help_print_verb (CliContext    *context,
                     const CliVerb *verb)
{
  g_autofree char *usage = cli_verb_get_usage (verb);
  g_auto(GStrv) examples = verb->examples != NULL ? g_strsplit (verb->examples, "\n", -1) : NULL;
  const CliKind *kind = verb->noun != NULL ? cluster_kind_find (verb->noun) : NULL;
  const Task *task = find_usual_way (verb);

  cli_terminal_print (&context->out, CLI_COLOUR_BOLD, _("Examples\n"));
  for (guint i = 0; examples != NULL && examples[i] != NULL; i++)
    cli_terminal_print (&context->out, CLI_COLOUR_NONE, "  cluster %s\n", examples[i]);
  cli_terminal_print (&context->out, CLI_COLOUR_BOLD, _("\nUsage\n"));
  cli_terminal_print (&context->out, CLI_COLOUR_NONE, _("  cluster %s [OPTION…]\n\n"), usage);
  print_wrapped (context, 0, _(verb->help));
  if (verb->call != NULL)
    cli_terminal_print (&context->out, CLI_COLOUR_DIM, _("D-Bus method: org.cluster.%s%s\n"),
                        strchr (verb->call, '.') != NULL ? "" : "Group.", verb->call);
  if (task != NULL)
    {
      cli_terminal_print (&context->out, CLI_COLOUR_BOLD, "\n%s\n", _("The usual way"));
      print_item (context, task->command, _(task->help));
    }
  if ((verb->options & ~CLI_OPTION_NAME_NEEDED) != 0)
    {
      cli_terminal_print (&context->out, CLI_COLOUR_BOLD, _("\nOptions\n"));
      print_options (context, verb->options);
    }
  cli_terminal_print (&context->out, CLI_COLOUR_BOLD, _("\n"
                                                        "Global options\n"));
  print_options (context, 0);
  if (kind != NULL && (g_str_equal (verb->name, "set") || g_str_equal (verb->name, "create"))
      && !g_str_equal (verb->noun, "setup")
      && !g_str_equal (verb->noun, "database"))
    print_properties (context, kind);
}

static void
print_all (CliContext *context)
{
  print_wrapped (context, 0, _("Manage a high-availability cluster. Cluster Server restarts failed applications and fails them over to other nodes."));
  cli_terminal_print (&context->out, CLI_COLOUR_NONE, "\n");
  cli_terminal_print (&context->out, CLI_COLOUR_NONE,
                      _("Usage: cluster [NOUN] VERB [NAME…] [PROPERTY=VALUE…] [OPTION…]\n"));
  cli_terminal_print (&context->out, CLI_COLOUR_BOLD, "\n%s\n", _("Maintenance and repair"));
  for (gsize i = 0; i < G_N_ELEMENTS (tasks); i++)
    print_item (context, tasks[i].command, _(tasks[i].help));
  for (const CliNoun *noun = context->nouns; noun->verbs != NULL; noun++)
    {
      if (noun->name == NULL)
        {
          cli_terminal_print (&context->out, CLI_COLOUR_BOLD, "\n%s\n", _(noun->help));
          print_verbs (context, noun, FALSE);
          cli_terminal_print (&context->out, CLI_COLOUR_BOLD,
                              _("\n"
                                "Nouns (run “cluster help NOUN” to list their verbs)\n"));
        }
      else
        print_item (context, noun->name, _(noun->help));
    }
  cli_terminal_print (&context->out, CLI_COLOUR_BOLD, _("\n"
                                                        "Global options (run “cluster help VERB” for the options of a "
                                                        "verb)\n"));
  print_options (context, 0);
}

static void
print_json (CliContext    *context,
            const CliNoun *only)
{
  JsonObject *document = cli_json_document ("verb-list");
  JsonArray *items = json_array_new ();

  for (const CliNoun *noun = context->nouns; noun->verbs != NULL; noun++)
    for (const CliVerb *verb = noun->verbs; verb->name != NULL && (only == NULL || only == noun); verb++)
      {
        g_autofree char *usage = cli_verb_get_usage (verb);
        g_auto(GStrv) lines = g_strsplit (verb->examples, "\n", -1);
        JsonArray *examples = json_array_new ();
        JsonObject *item = json_object_new ();

        json_object_set_string_member (item, "noun", verb->noun != NULL ? verb->noun : "");
        json_object_set_string_member (item, "verb", verb->name);
        json_object_set_string_member (item, "usage", usage);
        json_object_set_string_member (item, "help", _(verb->help));
        json_object_set_string_member (item, "call", verb->call != NULL ? verb->call : "");
        for (guint i = 0; lines[i] != NULL; i++)
          json_array_add_string_element (examples, lines[i]);
        json_object_set_array_member (item, "examples", examples);
        json_array_add_object_element (items, item);
      }
  json_object_set_array_member (document, "items", items);
  cli_json_print (context, document);
}

/**
 * cli_help_run:
 * @command: a command: nothing, a noun, a verb, or both
 * @error: %CLI_EXIT_USAGE when there is no such noun or verb
 *
 * Explains the command, a noun or a verb.
 *
 * Returns: the exit code
 */
CliExit
cli_help_run (CliCommand  *command,
              GError     **error)
{
  CliContext *context = command->context;
  const char *first = command->words[0], *second = first != NULL ? command->words[1] : NULL;
  const CliNoun *noun = first != NULL ? cli_noun_find (context->nouns, first, TRUE) : NULL;
  const CliVerb *verb = NULL;

  if (first != NULL)
    verb = noun != NULL && second != NULL ? cli_verb_find (noun, second,
                                                           TRUE) : noun == NULL ? cli_verb_find (context->nouns, first,
                                                                                                 TRUE) : NULL;
  if (verb == NULL && (second != NULL || (first != NULL && noun == NULL)))
    {
      g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE, _("Unknown command “%s”. To list the commands, run: cluster "
                                                            "help"),
                   second != NULL ? second : first);
      return CLI_EXIT_USAGE;
    }
  if (cli_context_is_json (context))
    print_json (context, noun);
  else if (verb != NULL)
    cli_help_print_verb (context, verb);
  else if (noun != NULL)
    {
      cli_terminal_print (&context->out, CLI_COLOUR_BOLD, "%s: %s\n", noun->name, _(noun->help));
      print_verbs (context, noun, FALSE);
      print_verbs (context, noun, TRUE);
    }
  else
    print_all (context);
  return CLI_EXIT_DONE;
}
