/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>
#include <unistd.h>

#include "cli-exit.h"
#include "cli-options.h"
#include "cluster-spelling.h"

typedef struct
{
  const char *name;
  char letter;
  gsize offset;         /* in CliOptions: a char* if there is an argument, else a gboolean */
  guint64 bit;          /* 0: every verb takes it */
  const char *argument; /* (nullable): in brackets when it may be left out */
  const char *help;
  gboolean is_list;     /* may be given several times: a char** */
} Option;

#define AT(member) G_STRUCT_OFFSET (CliOptions, member)

static const Option options[] = {
  { "host", 'H', AT (host), 0, N_("HOST,…"),
    N_("Connect over ssh to HOST or USER@HOST. With several hosts, use the first that responds") },
  { "connection", 'C', AT (connection), 0, N_("NAME"),
    N_("Use a connection saved with “cluster connection add” (default: CLUSTER_CONNECTION)") },
  { "bus-address", 0, AT (bus_address), 0, N_("ADDRESS"),
    N_("Connect to this D-Bus address instead of the system bus (default: CLUSTER_BUS_ADDRESS)") },
  { "demo", 0, AT (demo), 0, NULL, N_("Use a simulated cluster. It starts on demand and stops after 10 minutes without "
                                      "use") },
  { "json", 0, AT (json), 0, N_("[=pretty|short|lines]"), N_("Print results and errors as JSON; see cluster-json(5)") },
  { "output", 'o', AT (output), 0, N_("name|wide|FIELD,…"), N_("Select the columns of a list") },
  { "get", 'g', AT (get), 0, N_("FIELD,…"), N_("Print only the values of these fields, one object per line") },
  { "no-legend", 0, AT (no_legend), 0, NULL, N_("Do not print column headings") },
  { "color", 0, AT (color), 0, N_("auto|always|never"), N_("When to use color") },
  { "timeout", 0, AT (timeout), 0, N_("TIME"),
    N_("Time limit for the service to respond and to commit a change") },
  { "help", 'h', AT (help), 0, NULL, N_("Show help for the command") },
  { "version", 0, AT (version), 0, NULL, N_("Show the version") },
  { "plan", 0, AT (plan), CLI_OPTION_PLAN, NULL,
    N_("Show what would happen without changing anything. Exit with 5 if the change would be refused") },
  { "dry-run", 0, AT (plan), CLI_OPTION_PLAN, NULL, N_("Same as --plan") },
  { "if-exists", 0, AT (if_exists), CLI_OPTION_IF_EXISTS, NULL, N_("Succeed without a change if the object does not "
                                                                   "exist") },
  { "if-not-exists", 0, AT (if_not_exists), CLI_OPTION_IF_NOT_EXISTS, NULL, N_("Succeed without a change if the object "
                                                                               "already exists") },
  { "format", 0, AT (format), CLI_OPTION_FORMAT, N_("1|2|3"), N_("Format 1 (default) lists database keys. Formats 2 and 3 use "
                                                               "names and plain values") },
  { "wait", 0, AT (wait), CLI_OPTION_WAIT, N_("[=TIME]"),
    N_("Wait for the operation to finish (default), for at most TIME") },
  { "no-wait", 0, AT (no_wait), CLI_OPTION_WAIT, NULL, N_("Print the operation's number and do not wait") },
  { "yes", 'y', AT (yes), CLI_OPTION_YES, NULL, N_("Answer yes to confirmation prompts") },
  { "confirm", 0, AT (confirm), CLI_OPTION_CONFIRM, N_("NAME"),
    N_("Confirm a dangerous action by giving the cluster name") },
  { "reason", 0, AT (reason), CLI_OPTION_REASON, N_("TEXT"), N_("Record a reason, which the event log and the status "
                                                                "show") },
  { "expect-revision", 0, AT (expect_revision), CLI_OPTION_EXPECT_REVISION, N_("N"),
    N_("Refuse the change if the object was modified after revision N") },
  { "request-id", 0, AT (request_id), CLI_OPTION_REQUEST_ID, N_("TEXT"),
    N_("Identify the request, so that it runs only once even if it is repeated") },
  { "strict", 0, AT (strict), CLI_OPTION_STRICT, NULL, N_("Treat warnings as errors") },
  { "until", 0, AT (until), CLI_OPTION_UNTIL, N_("TIME"), N_("End time, such as 18:00, 2h or “2026-01-31 18:00”") },
  { "since", 0, AT (since), CLI_OPTION_SINCE, N_("TIME"), N_("Start time, such as 10:30, 2h (ago) or “2026-01-31 18:00”") },
  { "limit", 'n', AT (limit), CLI_OPTION_LIMIT, N_("N"), N_("Show at most N entries") },
  { "cold", 0, AT (cold), CLI_OPTION_COLD, NULL, N_("Stop and start guests instead of migrating them live") },
  { "drain", 0, AT (drain), CLI_OPTION_DRAIN, NULL, N_("Also move the node's groups to other nodes") },
  { "failback", 0, AT (failback), CLI_OPTION_FAILBACK, N_("none|immediately|policy"),
    N_("Whether drained groups fail back to the node") },
  { "destroy", 0, AT (destroy), CLI_OPTION_DESTROY, NULL, N_("Also delete the group's resources, which must be offline") },
  { "keep-running", 0, AT (keep_running), CLI_OPTION_DESTROY, NULL, N_("Also delete the group's resources, but leave them running outside the cluster") },
  { "same-node", 0, AT (same_node), CLI_OPTION_DEPENDENCY, NULL, N_("Run the group on the same node as the provider") },
  { "primary", 0, AT (primary), CLI_OPTION_DEPENDENCY | CLI_OPTION_ADOPT, NULL, N_("Depend on the primary of a clone") },
  { "optional", 0, AT (optional), CLI_OPTION_DEPENDENCY, NULL, N_("Only order starts and stops; the group also runs without the provider") },
  { "start-only", 0, AT (start_only), CLI_OPTION_DEPENDENCY, NULL, N_("Require the provider only to start; keep running when it stops") },
  { "for-primary", 0, AT (for_primary), CLI_OPTION_DEPENDENCY, NULL, N_("Apply the dependency to the clone's primary instead of its instances") },
  { "follow-only", 0, AT (follow_only), CLI_OPTION_DEPENDENCY, NULL, N_("With --primary and --same-node: never move the primary for this group") },
  { "prefer-node", 0, AT (prefer_node), CLI_OPTION_DEPENDENCY, NULL, N_("Run on the provider's node if possible") },
  { "from", 0, AT (from), CLI_OPTION_FROM, N_("NODE"), N_("The node that has the right files (default: the owner)") },
  { "node", 0, AT (node), CLI_OPTION_NODE, N_("NODE"), N_("The node to act on") },
  { "group", 0, AT (group), CLI_OPTION_GROUP, N_("GROUP"), N_("The group of the new resource") },
  { "type", 0, AT (type), CLI_OPTION_TYPE, N_("TYPE"), N_("The type of the new resource") },
  { "private", 0, AT (private), CLI_OPTION_PRIVATE, NULL, N_("Treat all given properties as private properties") },
  { "follow", 'f', AT (follow), CLI_OPTION_FOLLOW, NULL, N_("Keep running and print new entries as they occur") },
  { "severity", 0, AT (severity), CLI_OPTION_SEVERITY, N_("info|notice|warning|error|critical"),
    N_("Only events of this severity or higher") },
  { "kind", 0, AT (event_kind), CLI_OPTION_EVENT_KIND, N_("KIND"), N_("Only events of this kind") },
  { "after", 0, AT (after), CLI_OPTION_AFTER, N_("N"), N_("Show only entries with a number above N") },
  { "decision", 0, AT (decision), CLI_OPTION_DECISION, N_("N"), N_("Explain the decision recorded in event N") },
  { "verbose", 0, AT (verbose), CLI_OPTION_VERBOSE, NULL, N_("Also show the details and the last decision") },
  { "at", 0, AT (at), CLI_OPTION_AT | CLI_OPTION_BACKUP, N_("TIME"), N_("Show the cluster as it was at this time") },
  { "problems", 0, AT (problems), CLI_OPTION_PROBLEMS, NULL, N_("Show only objects that have a problem") },
  { "skip-invalid", 0, AT (skip_invalid), CLI_OPTION_SKIP_INVALID, NULL, N_("Skip invalid values instead of refusing "
                                                                            "the backup") },
  { "merge", 0, AT (merge), CLI_OPTION_MERGE, NULL, N_("Keep objects and settings that are not in the file") },
  { "native", 0, AT (native), CLI_OPTION_NATIVE, NULL, N_("Use the built-in types instead of IPaddr2 and Filesystem where they do the same") },
  { "recursive", 'r', AT (recursive), CLI_OPTION_RECURSIVE, NULL, N_("Include all subkeys") },
  { "values", 0, AT (values), CLI_OPTION_VALUES, NULL, N_("Show values as well as keys") },
  { "linearizable", 0, AT (linearizable), CLI_OPTION_LINEARIZABLE, NULL,
    N_("Include every change that the cluster has committed, even if this node is behind") },
  { "lifetime", 0, AT (lifetime), CLI_OPTION_LIFETIME, N_("permanent|reboot|private"),
    N_("How long the attribute is kept (default: permanent)") },
  { "delay", 0, AT (delay), CLI_OPTION_LIFETIME, N_("TIME"), N_("Let placement rules see the new value only after TIME") },
  { "signature", 0, AT (signature), CLI_OPTION_SIGNATURE, N_("TYPE"),
    N_("Parse the value as GVariant text of this D-Bus type (default: a plain string)") },
  { "priority", 0, AT (priority), CLI_OPTION_PRIORITY, N_("0…7"), N_("Show only messages of this syslog priority or "
                                                                     "more severe (0 is the most severe)") },
  { "best", 0, AT (best), CLI_OPTION_BEST, NULL, N_("Let the cluster choose the node") },
  { "agent", 0, AT (agent), CLI_OPTION_AGENT, N_("AGENT"), N_("The fence agent that controls the device") },
  { "program", 0, AT (program), CLI_OPTION_ALERT, N_("PATH"), N_("Run this program for each event") },
  { "webhook", 0, AT (webhook), CLI_OPTION_ALERT, N_("URL"), N_("Post each event to this URL. @FILE reads the URL from a file, and ? prompts for it") },
  { "mail", 0, AT (mail), CLI_OPTION_ALERT, N_("ADDRESS"), N_("Mail each event to this address") },
  { "module", 0, AT (module), CLI_OPTION_MODULE, N_("FILE"), N_("The module's file name in the resource type directory") },
  { "address", 0, AT (address), CLI_OPTION_ADDRESS | CLI_OPTION_RESTORE, N_("ADDRESS"),
    N_("The node's IP address for cluster traffic. Repeat for each network, in the same order on all nodes"), TRUE },
  { "token", 0, AT (token), CLI_OPTION_TOKEN, N_("TOKEN"), N_("The join token itself, which other users can then see. "
                                                              "Use --token-file instead") },
  { "token-file", 0, AT (token_file), CLI_OPTION_TOKEN, N_("FILE"), N_("Read the join token that “cluster node add” has printed from this file") },
  { "replace", 0, AT (replace), CLI_OPTION_REPLACE, NULL, N_("Move aside the files of a previous cluster on this "
                                                             "machine") },
  { "clock", 0, AT (clock), CLI_OPTION_CLOCK, N_("MICROSECONDS"), N_("The new node's clock, for a compatibility check. "
                                                                     "Set by “cluster join”") },
  { "speaks", 0, AT (speaks), CLI_OPTION_CLOCK, N_("LEVEL/VERSION"), N_("The new node's protocol level and version, for "
                                                                        "a compatibility check. Set by “cluster join”") },
  { "clone", 0, AT (clone), CLI_OPTION_CLONE | CLI_OPTION_ADOPT, N_("[=COUNT]"), N_("Run the group on every eligible node, or on COUNT nodes") },
  { "primaries", 0, AT (primaries), CLI_OPTION_CLONE, N_("N"), N_("Promote N instances of the clone to primary") },
  { "data", 0, AT (data), CLI_OPTION_ADOPT, N_("replicated|local|none|DIRECTORY"),
    N_("Let each node keep its own data, copy it to a replicated volume, or move the shared disk that is mounted on DIRECTORY. Can be repeated"), TRUE },
  { "size", 0, AT (size), CLI_OPTION_VOLUME | CLI_OPTION_BACKUP_SET, N_("SIZE"), N_("The size of a new replicated volume, such as 20G; by default, it follows from the data") },
  { "second-node", 0, AT (second_node), CLI_OPTION_VOLUME, N_("NODE"), N_("The node for the second copy of that volume") },
  { "check", 0, AT (check), CLI_OPTION_ADOPT, N_("CHECK"), N_("Use this URL or command as the first unit's health check, or “none”") },
  { "with", 0, AT (with), CLI_OPTION_ADOPT, N_("GROUP"), N_("Run on the node of this group or, with --primary, of its primary") },
  { "harmless-copies", 0, AT (harmless_copies), CLI_OPTION_ADOPT, NULL, N_("Two copies may run at once, so fail over without fencing") },
  { "copy-configuration", 0, AT (copy_configuration), CLI_OPTION_ADOPT, NULL, N_("Copy the configuration to the other nodes") },
  { "guests", 0, AT (guests), CLI_OPTION_GUESTS, NULL, N_("Adopt the libvirt guests of all nodes, running or not") },
  { "template", 0, AT (template), CLI_OPTION_TEMPLATE, N_("TEMPLATE"), N_("Create the group's resources from a "
                                                                          "template; see “cluster template list”") },
  { "set", 0, AT (set), CLI_OPTION_TEMPLATE, N_("QUESTION=ANSWER"), N_("Answer a question of the template. Repeat for "
                                                                       "each question"), TRUE },
  { "fence", 0, AT (fence), CLI_OPTION_FENCE, N_("NODE"), N_("Drain this node and really fence it") },
  { "watchdog", 0, AT (watchdog), CLI_OPTION_FENCE, NULL, N_("With --fence: let the node's watchdog reset it instead") },
  { "command", 0, AT (command), CLI_OPTION_UPDATE | CLI_OPTION_BACKUP_SET, N_("COMMAND"), N_("Run this shell command, or the one in @FILE, as root instead of upgrading with apt") },
  { "command-timeout", 0, AT (command_timeout), CLI_OPTION_UPDATE, N_("TIME"), N_("Time limit for the command on each node") },
  { "reboot", 0, AT (reboot), CLI_OPTION_UPDATE, N_("needed|always|never"), N_("When to reboot a node after the command (default: needed)") },
  { "reboot-timeout", 0, AT (reboot_timeout), CLI_OPTION_UPDATE, N_("TIME"), N_("Time limit for a node to rejoin after its reboot") },
  { "allow-downtime", 0, AT (allow_downtime), CLI_OPTION_DOWNTIME, NULL,
    N_("Accept that groups stop if they cannot move, and that guests restart if they cannot migrate live") },
  { "status", 0, AT (status), CLI_OPTION_SEQUENCE, NULL, N_("Follow the current run, or show the result of the last one") },
  { "cancel", 0, AT (cancel), CLI_OPTION_SEQUENCE, NULL, N_("Stop the current run at the next safe point") },
  { "log", 0, AT (log), CLI_OPTION_UPDATE_LOG, N_("NODE"), N_("Print the output of the last update command on this node") },
  { "repository", 0, AT (repository), CLI_OPTION_REPOSITORY, N_("REPOSITORY"), N_("The restic repository, such as sftp:vault:/backups/wiki") },
  { "password", 0, AT (password), CLI_OPTION_REPOSITORY, N_("@FILE|-|?"), N_("Read the repository's password from a file, from standard input, or from a prompt") },
  { "env", 0, AT (env), CLI_OPTION_REPOSITORY, N_("NAME=VALUE"), N_("A variable for restic, such as a key for S3. NAME=@FILE reads it from a file. Can be repeated"), TRUE },
  { "schedule", 0, AT (schedule), CLI_OPTION_BACKUP_SET, N_("TIME"), N_("When to make a backup: a systemd calendar event, or “never”") },
  { "keep", 0, AT (keep), CLI_OPTION_BACKUP_SET, N_("all|daily=N,…"), N_("Which backups to keep; “all” suits an append-only repository") },
  { "path", 0, AT (path), CLI_OPTION_BACKUP_SET, N_("PATH"), N_("A further file or directory to save. Can be repeated"), TRUE },
  { "external", 0, AT (external), CLI_OPTION_BACKUP_SET, NULL, N_("Another tool makes the backups of this group") },
  { "id", 0, AT (id), CLI_OPTION_BACKUP, N_("ID"), N_("Use the backup with this ID") },
  { "to", 0, AT (to), CLI_OPTION_RESTORE, N_("DIRECTORY"), N_("Restore files into this directory, instead of the whole group") },
};

/* What an option means for a verb that takes the options @bit */
static const struct
{
  const char *name;
  guint64 bit;
  const char *help;
} meanings[] = {
  { "address", CLI_OPTION_GUESTS | CLI_OPTION_RESTORE, N_("A virtual IP address for the clients, with an optional /PREFIX. Can be repeated") },
  { "at", CLI_OPTION_BACKUP, N_("Use the last backup until this time, such as yesterday or 2026-01-31") },
  { "command", CLI_OPTION_BACKUP_SET, N_("Shell command that makes the backups from the snapshot, instead of restic") },
  { "size", CLI_OPTION_BACKUP_SET, N_("Room for the changes during a backup, such as 5G; if empty, a fifth of the volume") },
};

/**
 * cli_options_new:
 *
 * Returns: (transfer full): options none of which was given
 */
CliOptions *
cli_options_new (void)
{
  return g_new0 (CliOptions, 1);
}

/**
 * cli_options_free:
 * @self: options
 *
 * Frees them.
 */
void
cli_options_free (CliOptions *self)
{
  for (guint i = 0; i < G_N_ELEMENTS (options); i++)
    if (options[i].is_list)
      g_strfreev (*(char ***) G_STRUCT_MEMBER_P (self, options[i].offset));
    else if (options[i].argument != NULL)
      g_free (*(char **) G_STRUCT_MEMBER_P (self, options[i].offset));
  g_free (self);
}

/* GOption takes the next word as the argument of `--json` or `--wait`; only what follows a `=` is meant. */
static void
close_open_options (char **arguments)
{
  for (; *arguments != NULL && !g_str_equal (*arguments, "--"); arguments++)
    if (g_str_equal (*arguments, "--json") || g_str_equal (*arguments, "--wait") || g_str_equal (*arguments, "--clone"))
      {
        char *closed = g_strconcat (*arguments, "=", NULL);

        g_free (*arguments);
        *arguments = closed;
      }
}

/* GOption leaves the `--` there when something that looks like an option follows. */
static void
drop_separator (char **arguments)
{
  while (*arguments != NULL && !g_str_equal (*arguments, "--"))
    arguments++;
  if (*arguments == NULL)
    return;
  g_free (*arguments);
  do
    arguments[0] = arguments[1];
  while (*arguments++ != NULL);
}

static gboolean
parse_json_form (CliOptions  *self,
                 GError     **error)
{
  static const char *const forms[] = { "", "pretty", "short", "lines" };

  if (self->json == NULL)
    return TRUE;
  if (*self->json == '\0')
    {
      self->json_form = isatty (STDOUT_FILENO) ? CLI_JSON_PRETTY : CLI_JSON_SHORT;
      return TRUE;
    }
  for (guint i = CLI_JSON_PRETTY; i <= CLI_JSON_LINES; i++)
    if (g_str_equal (self->json, forms[i]))
      self->json_form = i;
  if (self->json_form != CLI_JSON_NONE)
    return TRUE;
  self->json_form = CLI_JSON_SHORT;
  g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE, _("--json must be pretty, short or lines, not “%s”"), self->json);
  return FALSE;
}

static gboolean
is_given (CliOptions   *self,
          const Option *option)
{
  gpointer member = G_STRUCT_MEMBER_P (self, option->offset);

  return option->argument != NULL ? *(char **) member != NULL : *(gboolean *) member;
}

static void
note_given (CliOptions *self)
{
  for (guint i = 0; i < G_N_ELEMENTS (options); i++)
    if (is_given (self, &options[i]))
      self->given |= options[i].bit;
}

/* Adds a hint for the first option that is not in the table. */
static void
suggest_option (char   **arguments,
                GError **error)
{
  for (; *arguments != NULL && !g_str_equal (*arguments, "--"); arguments++)
    {
      g_autofree char *written = g_strndup (*arguments, strcspn (*arguments, "=")), *best = NULL;
      ClusterSuggestion suggestion = { written };
      gboolean is_known = !g_str_has_prefix (written, "--");

      for (guint i = 0; !is_known && i < G_N_ELEMENTS (options); i++)
        {
          is_known = g_str_equal (written + 2, options[i].name);
          cluster_suggestion_consider (&suggestion, options[i].name);
        }
      if (is_known)
        continue;
      suggestion.best = best = suggestion.best != NULL ? g_strconcat ("--", suggestion.best, NULL) : NULL;
      cluster_suggestion_add_to_error (&suggestion, error);
      return;
    }
}

/* Where the help lists the choices of an option, they are accepted in any letter case. */
static void
normalize_choices (CliOptions *self)
{
  for (guint i = 0; i < G_N_ELEMENTS (options); i++)
    {
      char **given = G_STRUCT_MEMBER_P (self, options[i].offset);
      g_autofree char *choices = NULL;
      char *choice;

      /* The argument of --output may also be the field "Name", which is not the choice "name". */
      if (options[i].argument == NULL || strchr (options[i].argument, '|') == NULL || given == &self->output || *given == NULL || **given == '\0')
        continue;
      choices = g_strdelimit (g_strdup (options[i].argument), "[=]", '|');
      choice = cluster_spelling_find_choice (choices, *given);
      if (choice != NULL)
        {
          g_free (*given);
          *given = choice;
        }
    }
}

/* A repeated option overrides the earlier one. For these, the user means both, and one would be lost. */
static gboolean
check_not_repeated (char   **arguments,
                    GError **error)
{
  static const char *const single[] = { "--command", "--fence", "--kind", "--mail", "--node", "--program", "--webhook" };
  const char *given[G_N_ELEMENTS (single)] = { NULL };

  for (; *arguments != NULL && !g_str_equal (*arguments, "--"); arguments++)
    for (guint i = 0; i < G_N_ELEMENTS (single); i++)
      {
        const char *rest = g_str_has_prefix (*arguments, single[i]) ? *arguments + strlen (single[i]) : "-";
        const char *value = *rest == '=' ? rest + 1 : *rest == '\0' ? arguments[1] : NULL;

        if (value != NULL && given[i] != NULL && !g_str_equal (value, given[i]))
          {
            g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE, _("%s can be given only once"), single[i]);
            return FALSE;
          }
        if (value != NULL)
          given[i] = value;
      }
  return TRUE;
}

/**
 * cli_options_parse:
 * @self: options none of which was given
 * @arguments: (inout): the words of the command line, the program first; what is left are those that are no options
 * @error: %G_OPTION_ERROR, %CLI_EXIT_USAGE
 *
 * Returns: whether all options are known
 */
gboolean
cli_options_parse (CliOptions   *self,
                   char       ***arguments,
                   GError      **error)
{
  g_autoptr(GOptionContext) context = g_option_context_new (NULL);
  g_autofree GOptionEntry *entries = g_new0 (GOptionEntry, G_N_ELEMENTS (options) + 1);
  g_auto(GStrv) written = g_strdupv (*arguments);
  gboolean parsed;

  for (guint i = 0; i < G_N_ELEMENTS (options); i++)
    {
      entries[i].long_name = options[i].name;
      entries[i].short_name = options[i].letter;
      entries[i].arg = options[i].is_list ? G_OPTION_ARG_STRING_ARRAY : options[i].argument != NULL ? G_OPTION_ARG_STRING : G_OPTION_ARG_NONE;
      entries[i].arg_data = G_STRUCT_MEMBER_P (self, options[i].offset);
    }
  close_open_options (*arguments);
  g_option_context_set_help_enabled (context, FALSE);
  g_option_context_add_main_entries (context, entries, NULL);
  parsed = g_option_context_parse_strv (context, arguments, error) && check_not_repeated (written, error);
  if (!parsed && error != NULL && g_error_matches (*error, G_OPTION_ERROR, G_OPTION_ERROR_UNKNOWN_OPTION))
    suggest_option (*arguments, error);
  note_given (self);
  normalize_choices (self);
  drop_separator (*arguments);
  if (!parsed)
    {
      /* Even a wrong command line is answered in the form that was asked for. */
      parse_json_form (self, NULL);
      return FALSE;
    }
  return parse_json_form (self, error);
}

/**
 * cli_options_check:
 * @self: options
 * @allowed: the CLI_OPTION_* that the verb takes
 * @verb: the verb, for the message
 * @error: %CLI_EXIT_USAGE; it names the first option that the verb does not take
 *
 * Returns: whether all that were given are allowed
 */
gboolean
cli_options_check (CliOptions  *self,
                   guint64      allowed,
                   const char  *verb,
                   GError     **error)
{
  for (guint i = 0; i < G_N_ELEMENTS (options); i++)
    if ((self->given & options[i].bit) != 0 && (options[i].bit & allowed) == 0 && is_given (self, &options[i]))
      {
        g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE, _("“%s” does not accept --%s. To list its options, run: "
                                                              "cluster help %s"), verb,
                     options[i].name, verb);
        return FALSE;
      }
  if (self->no_wait && self->wait != NULL)
    {
      g_set_error_literal (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE, _("--wait and --no-wait cannot be used together"));
      return FALSE;
    }
  return TRUE;
}

static void
clear_help (gpointer data)
{
  g_free (((CliOptionHelp *) data)->name);
}

/**
 * cli_options_list:
 * @bits: CLI_OPTION_*; 0 gives those that every verb takes
 *
 * Returns: (transfer full) (element-type CliOptionHelp): these options for people
 */
GArray *
cli_options_list (guint64 bits)
{
  GArray *list = g_array_new (FALSE, TRUE, sizeof (CliOptionHelp));

  g_array_set_clear_func (list, clear_help);
  for (guint i = 0; i < G_N_ELEMENTS (options); i++)
    {
      CliOptionHelp help = { 0 };

      if (bits == 0 ? options[i].bit != 0 : (options[i].bit & bits) == 0)
        continue;
      help.name = options[i].letter != 0 ? g_strdup_printf ("-%c, --%s", options[i].letter, options[i].name)
                                         : g_strdup_printf ("--%s", options[i].name);
      help.argument = options[i].argument != NULL ? _(options[i].argument) : NULL;
      help.help = _(options[i].help);
      /* The list of all options has the first meaning. */
      for (guint j = 0; j < G_N_ELEMENTS (meanings) && (bits & CLI_OPTION_TOKEN) == 0; j++)
        if ((bits & meanings[j].bit) != 0 && g_str_equal (options[i].name, meanings[j].name))
          help.help = _(meanings[j].help);
      g_array_append_val (list, help);
    }
  return list;
}
