/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <unistd.h>

#include "cluster-demo-address.h"
#include "cli-context.h"
#include "cli-exit.h"
#include "cli-recorded.h"
#include "cli-time.h"

/**
 * cli_context_clear:
 * @self: a context
 *
 * Frees what it holds.
 */
void
cli_context_clear (CliContext *self)
{
  g_clear_pointer (&self->model, cli_model_free);
  g_clear_pointer (&self->connection, cli_connection_free);
  g_clear_pointer (&self->snapshot, cluster_snapshot_free);
  g_clear_pointer (&self->options, cli_options_free);
  g_clear_pointer (&self->subject, g_free);
  g_clear_pointer (&self->warnings, g_ptr_array_unref);
}

static CliConnection *
connect_to_demo (GError **error)
{
  g_autoptr(GError) problem = NULL;
  g_autofree char *address = cluster_demo_find_address (&problem);

  if (address != NULL)
    return cli_connection_open (address, error);
  g_set_error_literal (error, CLI_EXIT_ERROR, CLI_EXIT_UNREACHABLE, problem->message);
  return NULL;
}

/* What was given wins over the environment. FALSE: not as it was given; no @remote: this machine. */
static gboolean
choose_remote (CliContext     *self,
               ClusterRemote **remote,
               GError        **error)
{
  const CliOptions *options = self->options;
  const char *name = options->connection;

  if ((options->host != NULL) + (options->connection != NULL) + (options->bus_address != NULL) + options->demo > 1)
    {
      g_set_error_literal (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE, _("Use only one of --host, --connection, --demo and "
                                                                    "--bus-address"));
      return FALSE;
    }
  if (options->host != NULL)
    {
      g_auto(GStrv) hosts = g_strsplit (options->host, ",", -1);

      if (hosts[0] == NULL || g_strv_contains ((const char *const *) hosts, ""))
        {
          g_set_error_literal (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE, _("--host requires a host name"));
          return FALSE;
        }
      *remote = cluster_remote_new ((const char *const *) hosts);
      return TRUE;
    }
  if (name == NULL && options->bus_address == NULL && !options->demo)
    name = g_getenv ("CLUSTER_CONNECTION");
  if (name != NULL && *name != '\0')
    *remote = cluster_remote_new_saved (name, error);
  return name == NULL || *name == '\0' || *remote != NULL;
}

/**
 * cli_context_connect:
 * @self: a context
 * @error: %CLI_EXIT_UNREACHABLE; %CLI_EXIT_USAGE for a wrong --timeout; %CLI_EXIT_REFUSED when the cluster is in a file;
 *   %CLUSTER_ERROR_NOT_FOUND for a connection that is not saved
 *
 * Connects on the first call.
 *
 * Returns: (nullable) (transfer none): the connection
 */
CliConnection *
cli_context_connect (CliContext  *self,
                     GError     **error)
{
  gint64 timeout_us = (gint64) CLI_CALL_TIMEOUT_MS * 1000;
  g_autoptr(ClusterRemote) remote = NULL;

  if (self->connection != NULL)
    return self->connection;
  if (self->snapshot != NULL)
    {
      g_set_error_literal (error, CLI_EXIT_ERROR, CLI_EXIT_REFUSED, _("A snapshot does not contain this information. "
                                                                      "Run the command on the live cluster"));
      return NULL;
    }
  if (self->options->timeout != NULL
      && !cli_time_parse_duration (self->options->timeout, G_USEC_PER_SEC, &timeout_us, error))
    return NULL;
  if (!choose_remote (self, &remote, error))
    return NULL;
  if (remote != NULL)
    {
      cluster_remote_set_interactive (remote, self->budget_ms == 0);
      self->connection = cli_connection_open_remote (remote, error);
    }
  else
    self->connection = self->options->demo ? connect_to_demo (error) : cli_connection_open (self->options->bus_address, error);
  if (self->connection == NULL)
    return NULL;
  self->connection->timeout_ms = self->budget_ms != 0 ? self->budget_ms : (int) CLAMP (timeout_us / 1000, 1, G_MAXINT);
  self->connection->may_ask = self->budget_ms == 0;
  return self->connection;
}

/**
 * cli_context_connect_again:
 * @self: a context whose connection was lost
 * @error: %CLI_EXIT_UNREACHABLE: no other node answers, or the service of this machine is gone
 *
 * Goes to another node of the cluster, when it is on other machines. Forgets the objects.
 *
 * Returns: whether one answers
 */
gboolean
cli_context_connect_again (CliContext  *self,
                           GError     **error)
{
  g_autoptr(ClusterRemote) remote = g_steal_pointer (&self->connection->remote);
  int timeout_ms = self->connection->timeout_ms;

  cli_context_forget (self);
  if (remote == NULL)
    {
      g_set_error_literal (error, CLI_EXIT_ERROR, CLI_EXIT_UNREACHABLE, _("The connection to the cluster service was "
                                                                          "lost. To check the service, run: systemctl "
                                                                          "status clusterd"));
      return FALSE;
    }
  cli_terminal_print (&self->err, CLI_COLOUR_WARNING, _("Lost the connection to %s\n"), cluster_remote_get_host (remote));
  g_clear_pointer (&self->connection, cli_connection_free);
  self->connection = cli_connection_open_remote (remote, error);
  if (self->connection != NULL)
    self->connection->timeout_ms = timeout_ms;
  return self->connection != NULL;
}

/**
 * cli_context_learn_addresses:
 * @self: a context that is connected
 * @model: the objects
 *
 * Remembers where the other nodes are, for when the one that was named is dead; a saved connection keeps it.
 */
void
cli_context_learn_addresses (CliContext *self,
                             CliModel   *model)
{
  ClusterRemote *remote = self->connection->remote;
  g_autoptr(GPtrArray) interfaces = NULL;
  g_autoptr(GPtrArray) addresses = NULL;
  g_autoptr(GError) error = NULL;

  if (remote == NULL)
    return;
  interfaces = cli_model_list (model, cluster_kind_find ("interface"));
  addresses = g_ptr_array_new ();
  for (guint i = 0; i < interfaces->len; i++)
    g_ptr_array_add (addresses, (gpointer) cli_object_get_string (interfaces->pdata[i], "Address"));
  g_ptr_array_add (addresses, NULL);
  if (addresses->len > 1 && !cluster_remote_learn_addresses (remote, (const char *const *) addresses->pdata, &error))
    cli_terminal_print (&self->err, CLI_COLOUR_WARNING, "%s\n", error->message);
}

/**
 * cli_context_get_model:
 * @self: a context
 * @error: as cli_model_load()
 *
 * Reads all objects on the first call.
 *
 * Returns: (nullable) (transfer none): the objects
 */
CliModel *
cli_context_get_model (CliContext  *self,
                       GError     **error)
{
  if (self->model == NULL && self->snapshot != NULL)
    self->model = cli_model_new_from_objects (self->snapshot->objects);
  if (self->model != NULL)
    return cli_model_complete (self->model, error) ? self->model : NULL;
  if (cli_context_connect (self, error) == NULL)
    return NULL;
  self->model = cli_model_load (self->connection, error);
  if (self->model != NULL)
    cli_context_learn_addresses (self, self->model);
  return self->model;
}

/**
 * cli_context_open_model:
 * @self: a context
 * @error: as cli_model_open()
 *
 * For commands about a few objects, which are read on demand.
 *
 * Returns: (nullable) (transfer none): the objects
 */
CliModel *
cli_context_open_model (CliContext  *self,
                        GError     **error)
{
  if (self->model == NULL && self->snapshot != NULL)
    return cli_context_get_model (self, error);
  if (self->model == NULL && cli_context_connect (self, error) != NULL)
    self->model = cli_model_open (self->connection, error);
  return self->model;
}

/**
 * cli_context_peek_model:
 * @self: a context
 *
 * Returns: (transfer none): the objects, or a model without objects if they were not read
 */
CliModel *
cli_context_peek_model (CliContext *self)
{
  if (self->model == NULL)
    self->model = cli_model_new ();
  return self->model;
}

/**
 * cli_context_forget:
 * @self: a context
 *
 * Makes the next cli_context_get_model() read again.
 */
void
cli_context_forget (CliContext *self)
{
  g_clear_pointer (&self->model, cli_model_free);
}

/**
 * cli_context_set_subject:
 * @self: a context
 * @subject: (nullable): an object as `group/SQL`
 *
 * Says what is being worked on, for a message that may come.
 */
void
cli_context_set_subject (CliContext *self,
                         const char *subject)
{
  g_free (self->subject);
  self->subject = g_strdup (subject);
}

/**
 * cli_context_call:
 * @self: a context
 * @path: an object
 * @interface: its interface after `org.cluster.`
 * @method: a method
 * @parameters: (nullable): all its arguments
 * @reply_type: type of the answer
 * @error: as cli_connection_call()
 *
 * Connects if needed, and calls. Waits. When the cluster is in a file, the file answers.
 *
 * Returns: (transfer full): the answer
 */
GVariant *
cli_context_call (CliContext  *self,
                  const char  *path,
                  const char  *interface,
                  const char  *method,
                  GVariant    *parameters,
                  const char  *reply_type,
                  GError     **error)
{
  g_autofree char *full = g_strconcat ("org.cluster.", interface, NULL);
  g_autoptr(GVariant) taken = parameters != NULL ? g_variant_ref_sink (parameters) : NULL;

  if (self->snapshot != NULL)
    {
      g_autoptr(GVariant) answer = cli_recorded_answer (self->snapshot, full, method, taken);

      if (answer != NULL)
        return g_steal_pointer (&answer);
    }
  if (cli_context_connect (self, error) == NULL)
    return NULL;
  return cli_connection_call (self->connection, path, full, method, taken, reply_type, error);
}

/**
 * cli_context_is_json:
 * @self: a context
 *
 * Returns: whether the output is JSON
 */
gboolean
cli_context_is_json (CliContext *self)
{
  return self->options->json_form != CLI_JSON_NONE;
}

/**
 * cli_context_warn:
 * @self: a context
 * @message: a warning about the command line
 *
 * Prints the warning on standard error. In JSON it becomes part of the `change` document instead.
 */
void
cli_context_warn (CliContext *self,
                  const char *message)
{
  g_autofree char *clean = cli_terminal_clean (&self->err, message);

  if (self->warnings == NULL)
    self->warnings = g_ptr_array_new_with_free_func (g_free);
  g_ptr_array_add (self->warnings, g_strdup (message));
  if (!cli_context_is_json (self))
    cli_terminal_print (&self->err, CLI_COLOUR_WARNING, _("Warning: %s\n"), clean);
}

/**
 * cli_context_may_ask:
 * @self: a context
 *
 * Returns: whether somebody is there to answer a question
 */
gboolean
cli_context_may_ask (CliContext *self)
{
  return isatty (STDIN_FILENO) && self->err.is_terminal && !cli_context_is_json (self);
}

/**
 * cli_context_ask:
 * @self: a context
 * @question: what will happen, ending in a question mark
 * @error: %CLI_EXIT_CONFIRMATION when the answer is no, or nobody can be asked
 *
 * Asks a yes-or-no question, unless --yes or --plan was given. Waits for a person.
 *
 * Returns: whether the answer is yes
 */
gboolean
cli_context_ask (CliContext  *self,
                 const char  *question,
                 GError     **error)
{
  char answer[16] = "";

  if (self->options->yes || self->options->plan)
    return TRUE;
  if (!cli_context_may_ask (self))
    {
      g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_CONFIRMATION, _("%s To confirm without a prompt, repeat the command "
                                                                   "with --yes"),
                   question);
      return FALSE;
    }
  cli_terminal_print (&self->err, CLI_COLOUR_WARNING, "%s [y/N] ", question);
  fflush (self->err.file);
  if (fgets (answer, sizeof answer, stdin) != NULL && (answer[0] == 'y' || answer[0] == 'Y'))
    return TRUE;
  g_set_error_literal (error, CLI_EXIT_ERROR, CLI_EXIT_CONFIRMATION, _("Canceled. Nothing was changed"));
  return FALSE;
}
