/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <glob.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cluster-error.h"
#include "cluster-process-cgroup.h"
#include "cluster-process-prepare.h"
#include "cluster-resource-health.h"
#include "cluster-run.h"
#include "replica-file.h"
#include "site-confinement.h"
#include "site-filter.h"
#include "site-network.h"
#include "site-sandbox.h"
#include "site-units.h"
#include "tunnel-rules.h"

#define SHOW_LIMIT_MS 300000
#define UNIT_DIRECTORY "/run/systemd/system/"
#define POLL_MS 1
#define LISTEN_WAIT (30 * G_TIME_SPAN_SECOND)
/* Begins the last part of the unit's file, which a hand-back replaces. */
#define OWNER_MARK "\n# The owner\n"
#define START_SCRIPT                                                                                                   \
  "systemctl start --job-mode=ignore-dependencies -- \"$0\" && exec systemctl show -P MainPID -- \"$0\""

static char *
find_value (const char *text, const char *pattern)
{
  g_autoptr (GRegex) regex = g_regex_new (pattern, G_REGEX_RAW | G_REGEX_MULTILINE, 0, NULL);
  g_autoptr (GMatchInfo) match = NULL;

  return g_regex_match (regex, text, 0, &match) ? g_match_info_fetch (match, 1) : g_strdup ("");
}

static gboolean
has_limits (const char *slice)
{
  g_autofree char *pattern = g_strdup_printf ("/{etc,run}/systemd/system{,.control}/%s{,.d/*.conf}", slice);
  glob_t found = { 0 };
  gboolean is_found = glob (pattern, GLOB_BRACE | GLOB_NOESCAPE, NULL, &found) == 0;

  globfree (&found);
  return is_found;
}

static SiteSandbox *
read_service (const char *unit, const char *user, GError **error)
{
  const char *const *argv = CLUSTER_ARGV ("systemctl", "show", "--property=FragmentPath,DropInPaths,Slice", "--", unit);
  g_autofree char *output =
    cluster_run_for_output (&(ClusterRun){ .argv = argv, .accepts_any_status = TRUE }, SHOW_LIMIT_MS, error);
  g_autofree char *fragment = NULL, *drop_ins = NULL, *slice = NULL;
  g_autoptr (GStrvBuilder) builder = g_strv_builder_new ();
  g_auto (GStrv) others = NULL, files = NULL;
  SiteSandbox *sandbox;

  if (output == NULL)
    return NULL;
  if (strstr (output, "FragmentPath=") == NULL)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY, _ ("systemd does not show the settings of %s"), unit);
      return NULL;
    }
  fragment = find_value (output, "^FragmentPath=(.*)");
  drop_ins = find_value (output, "^DropInPaths=(.*)");
  slice = find_value (output, "^Slice=(.*)");
  /* A unit that was masked after the takeover still has the package's file. */
  if (*fragment != '\0' && !g_file_test (fragment, G_FILE_TEST_IS_REGULAR))
    {
      g_autofree char *name = find_value (unit, "^([^@]*@|.*?(?=\\.service$)|.*)");

      g_free (fragment);
      fragment = g_strdup_printf ("/lib/systemd/system/%s.service", name);
    }
  g_strv_builder_add (builder, fragment);
  if (g_shell_parse_argv (drop_ins, NULL, &others, NULL))
    g_strv_builder_addv (builder, (const char **) others);
  files = g_strv_builder_end (builder);
  sandbox = site_sandbox_read ((const char *const *) files, user);
  if (*slice != '\0' && (sandbox->kept->len > 0 || has_limits (slice)))
    g_string_append_printf (sandbox->kept, "Slice=%s\n", slice);
  return sandbox;
}

static char *
describe_refusal (const char *unit, const SiteSandbox *sandbox)
{
  return g_strdup_printf (
    _ ("A replicated server cannot run with these settings of %s: %s. To remove them, run: systemctl edit %s"), unit,
    sandbox->refused->str, unit);
}

/* It has the instance name of the distribution's service, which the settings may use. */
static char *
dup_name (ReplicaServer *server)
{
  g_autofree char *instance = find_value (server->unit, "(@.*?)(\\.service)?$");

  return g_strdup_printf ("cluster-resource-%s%s.service", cluster_resource_get_id (server->resource), instance);
}

static char *
dup_path (ReplicaServer *server)
{
  g_autofree char *name = dup_name (server);

  return g_strconcat (UNIT_DIRECTORY, name, NULL);
}

/* Empty if the monitor has no unit. */
static char *
dup_monitor (void)
{
  g_autofree char *text = NULL;

  return find_value (g_file_get_contents ("/proc/self/cgroup", &text, NULL, NULL) ? text : "",
                     "/(cluster-resource-monitor@[^/\\n]+\\.service)");
}

/* A site that denies addresses has not thought of the other nodes. */
static void
append_nodes (ReplicaServer *server, GString *text)
{
  g_auto (GStrv) nodes = cluster_resource_dup_nodes (server->resource, CLUSTER_NODES_ALL);

  for (guint i = 0; strstr (server->restrictions, "IPAddressDeny=") != NULL && nodes[i] != NULL; i++)
    {
      g_auto (GStrv) addresses = cluster_resource_dup_node_addresses (server->resource, nodes[i]);

      for (guint j = 0; addresses[j] != NULL; j++)
        {
          g_autofree char *line = g_strdup_printf ("IPAddressAllow=%s\n", addresses[j]);

          if (g_hostname_is_ip_address (addresses[j]) && strstr (text->str, line) == NULL)
            g_string_append (text, line);
        }
    }
}

/* Like the monitor, the unit stops after the cluster service, and is then killed: a second copy may be about to start.
 */
static char *
format_unit (ReplicaServer *server, const ClusterProcessOptions *options, const char *secrets)
{
  g_autofree char *monitor = dup_monitor (), *program = g_strconcat (":", options->argv[0], NULL);
  g_autoptr (GString) directory = g_string_new (server->directory);
  GString *text = g_string_new (NULL);

  g_string_printf (text,
                   "# Generated by Cluster Server from %s.\n[Unit]\nDescription=Replicated database server\n"
                   "CollectMode=inactive-or-failed\nStartLimitIntervalSec=0\n[Service]\n%s"
                   "Type=exec\nUser=%s\nOOMPolicy=continue\nRuntimeDirectoryPreserve=yes\nSyslogIdentifier=%s\n"
                   "StandardInput=file:%s.input\nStandardOutput=journal\nEnvironmentFile=%s.environment\nExecStart=",
                   server->unit, server->restrictions, server->user, server->user, secrets, secrets);
  site_units_append_word (text, program);
  for (guint i = 1; options->argv[i] != NULL; i++)
    site_units_append_word (text, options->argv[i]);
  g_string_replace (directory, "%", "%%", 0);
  if (strpbrk (directory->str, "\"\\\n") == NULL)
    g_string_append_printf (text, "\nReadWritePaths=\"%s\"", directory->str);
  g_string_append_c (text, '\n');
  if (strstr (server->restrictions, "IPAddressDeny=") != NULL)
    g_string_append (text, "IPAddressAllow=127.0.0.1\nIPAddressAllow=" TUNNEL_SUBNET "\n");
  append_nodes (server, text);
  g_string_append_printf (text,
                          OWNER_MARK "KillSignal=SIGKILL\nSuccessExitStatus=SIGKILL\nTimeoutStopSec=10\n[Unit]\n"
                                     "DefaultDependencies=no\nRefuseManualStop=yes\nBindsTo=%s\nAfter=%s\n"
                                     "Before=clusterd.service cluster-shutdown.service\n",
                          monitor, monitor);
  return g_string_free (text, FALSE);
}

static char *
format_environment (ReplicaServer *server, const ClusterProcessOptions *options, GError **error)
{
  g_autoptr (ClusterProcessUser) user = cluster_process_prepare_user (server->user, error);
  g_auto (ClusterProcessEnvironment) environment = { 0 };
  GString *text;

  if (user == NULL || !cluster_process_prepare_environment (&environment, server->resource, user, options, error))
    return NULL;
  text = g_string_new (NULL);
  for (char **entry = (char **) environment.entries->pdata; *entry != NULL; entry++)
    {
      const char *value = strchr (*entry, '=') + 1;

      g_string_append_c (g_string_append_len (text, *entry, value - *entry), '"');
      for (const char *c = value; *c != '\0'; c++)
        g_string_append_printf (text, strchr ("\"\\`$", *c) != NULL ? "\\%c" : "%c", *c);
      g_string_append (text, "\"\n");
    }
  return g_string_free (text, FALSE);
}

static gboolean
write_file (const char *path, const char *text, int mode, GError **error)
{
  return g_file_set_contents_full (path, text, -1, G_FILE_SET_CONTENTS_CONSISTENT, mode, error);
}

/* systemd goes on with a start that the resource has given up. */
static void
kill_unit (ReplicaServer *server, const char *name)
{
  const ClusterRun run = { .argv = CLUSTER_ARGV ("systemctl", "kill", "--signal=KILL", "--", name),
                           .resource = server->resource };

  cluster_run (&run, REPLICA_LOCAL_TIMEOUT_MS, NULL, NULL);
}

/* systemd forgets a unit that has stopped, and reads the file at the next start. The input and the environment may have
 * secrets, so they are in a directory of root, and only during the start. */
static gboolean
start_unit (ReplicaServer *server, const ClusterProcessOptions *options, GError **error)
{
  g_autofree char *name = dup_name (server), *path = dup_path (server), *pid = NULL;
  g_autofree char *input = g_strconcat (server->run_directory, ".input", NULL);
  g_autofree char *variables = g_strconcat (server->run_directory, ".environment", NULL);
  g_autofree char *unit = format_unit (server, options, server->run_directory);
  g_autofree char *environment = format_environment (server, options, error);

  cluster_resource_add_log_unit (server->resource, name);
  if (environment != NULL && write_file (path, unit, 0644, error) && write_file (variables, environment, 0600, error)
      && write_file (input, options->input != NULL ? options->input : "", 0600, error))
    pid = replica_server_run (server, NULL, CLUSTER_ARGV ("sh", "-c", START_SCRIPT, name), NULL, error);
  unlink (input);
  unlink (variables);
  if (pid == NULL)
    {
      kill_unit (server, name);
      return FALSE;
    }
  if (cluster_process_cgroup_add_unit (cluster_resource_get_id (server->resource), name, (int) strtol (pid, NULL, 10)))
    server->process = cluster_process_adopt (server->resource, (int) strtol (pid, NULL, 10), NULL);
  if (server->process == NULL)
    g_set_error (
      error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
      _ ("The database server has exited. It has the restrictions of %s. For the cause, run: journalctl -u %s"),
      server->unit, name);
  return server->process != NULL;
}

/* Returns the number of listening sockets, or -1 if they cannot be filtered. */
static int
filter (ReplicaServer *server)
{
  g_auto (GStrv) list = site_network_list_addresses (server->resource, (const char *const *) server->served);
  const char *const *addresses = (const char *const *) list;
  g_autoptr (GError) error = NULL;
  int count = site_filter_apply (cluster_process_get_pid (server->process), cluster_process_get_pidfd (server->process),
                                 addresses, &error);

  if (!cluster_process_is_running (server->process))
    return -1;
  if (g_strv_contains (addresses, "0.0.0.0") && g_strv_contains (addresses, "::"))
    g_clear_error (&error);
  g_prefix_error_literal (
    &error,
    _ (
      "The server can be reached at every address of this node, so close its port with a firewall. The cluster cannot filter its sockets: "));
  cluster_resource_set_degraded (server->resource, "unfiltered", error != NULL ? error->message : NULL, NULL);
  return count;
}

/* Replaces the part of the unit's file that begins with OWNER_MARK, and adds missing nodes before it. */
static void
amend_unit (ReplicaServer *server, const char *owner)
{
  g_autofree char *path = dup_path (server), *old = NULL;
  const char *mark = g_file_get_contents (path, &old, NULL, NULL) ? g_strrstr (old, OWNER_MARK) : NULL;
  g_autoptr (GString) text = mark != NULL ? g_string_new_len (old, mark - old) : NULL;

  if (text == NULL)
    return;
  append_nodes (server, text);
  g_string_append (text, owner != NULL ? owner : mark);
  if (!g_str_equal (text->str, old) && write_file (path, text->str, 0644, NULL))
    replica_server_call (server, NULL, CLUSTER_ARGV ("systemctl", "daemon-reload"), NULL);
}

gboolean
site_confinement_load (ReplicaServer *server, GError **error)
{
  g_autofree char *monitor = dup_monitor (), *refusal = NULL;
  g_autoptr (SiteSandbox) sandbox = NULL;

  if (server->unit == NULL || *monitor == '\0' || cluster_process_cgroup_get_kind () == CLUSTER_PROCESS_CGROUP_NONE)
    return TRUE;
  sandbox = read_service (server->unit, server->user, error);
  if (sandbox == NULL)
    return FALSE;
  g_free (server->restrictions);
  server->restrictions = sandbox->kept->len > 0 ? g_strdup (sandbox->kept->str) : NULL;
  if (sandbox->refused->len == 0)
    return TRUE;
  refusal = describe_refusal (server->unit, sandbox);
  /* A copy that the cluster already has must not miss a failover. */
  if (replica_file_exists (server->directory, REPLICA_MARKER_FILE))
    {
      cluster_resource_set_degraded (server->resource, "unit-settings", refusal, NULL);
      return TRUE;
    }
  g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, refusal);
  return FALSE;
}

gboolean
site_confinement_spawn (ReplicaServer *server, ClusterProcessOptions options, GError **error)
{
  gint64 deadline = g_get_monotonic_time () + LISTEN_WAIT;
  int count = 0, before;

  if (!(server->restrictions != NULL ? start_unit (server, &options, error)
                                     : replica_server_spawn (server, options, error)))
    return FALSE;
  /* The server opens its sockets one after the other. */
  do
    {
      before = count;
      count = filter (server);
    }
  while (count >= 0 && (count == 0 || count != before) && g_get_monotonic_time () < deadline
         && replica_server_pause (server, POLL_MS, NULL));
  return TRUE;
}

void
site_confinement_update (ReplicaServer *server)
{
  if (server->process != NULL)
    filter (server);
  if (server->restrictions != NULL && strstr (server->restrictions, "IPAddressDeny=") != NULL)
    amend_unit (server, NULL);
}

void
site_confinement_release (ReplicaServer *server)
{
  g_autofree char *owner = g_strdup_printf (OWNER_MARK "KillMode=mixed\nKillSignal=%d\nTimeoutStopSec=1h\n[Unit]\n"
                                                       "After=network.target local-fs.target remote-fs.target\n",
                                            server->driver->stop_signal);

  if (server->restrictions == NULL)
    return;
  amend_unit (server, owner);
  cluster_process_cgroup_remove_unit (cluster_resource_get_id (server->resource));
}

void
site_confinement_describe (const char *unit, const char *user, SiteNotes *notes)
{
  g_autoptr (SiteSandbox) sandbox = *unit != '\0' ? read_service (unit, user, NULL) : NULL;
  g_autofree char *refusal = sandbox != NULL && sandbox->refused->len > 0 ? describe_refusal (unit, sandbox) : NULL;

  if (sandbox == NULL)
    return;
  if (refusal != NULL)
    site_notes_add (notes->warnings, "%s", refusal);
  else if (strstr (sandbox->kept->str, "IPAddressDeny=") != NULL)
    site_notes_add (notes->notes,
                    _ ("The server keeps the restrictions of %s. IPAddressAllow gets the nodes, but no clients."),
                    unit);
  else if (sandbox->kept->len > 0)
    site_notes_add (notes->notes, _ ("The server keeps the restrictions of %s."), unit);
  if (sandbox->dropped->len > 0)
    site_notes_add (notes->warnings, _ ("The cluster starts the server itself, so these commands of %s do not run: %s"),
                    unit, sandbox->dropped->str);
}
