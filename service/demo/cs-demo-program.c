/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <ftw.h>
#include <gio/gio.h>
#include <glib-unix.h>
#include <glib/gi18n-lib.h>
#include <glib/gstdio.h>
#include <libintl.h>
#include <locale.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cluster-error.h"
#include "cs-demo-bus.h"
#include "cs-demo-cluster.h"
#include "cs-demo-content.h"
#include "cs-demo-mishaps.h"
#include "cs-demo-outages.h"
#include "cs-demo-shared.h"
#include "cs-demo-visitors.h"

/* cluster-demo: a whole cluster to look at and play with, on a bus of its own. */

#define LOOK_MS 50
#define SETTLE_MS 60000
#define SETTLE_RESOURCE_MS 100 /* more for each resource that was asked for */
#define RESOURCES_MAX 100000
#define GROUPS_MAX 10000
#define SHARED_IDLE_S 600
#define QUICK 10 /* percent */

typedef struct
{
  CsDemoOptions options;
  int n_nodes;
  int n_resources;
  int n_groups;
  int seed;
  int idle_s;
  char *address_file;
  gboolean is_shared;
  gboolean is_quiet;
  gboolean is_verbose;
  gboolean show_version;

  GMainLoop *loop;
  char *folder;
  CsDemoBus *bus;
  CsDemoCluster *cluster;
  CsDemoMishaps *mishaps;    /* (nullable) */
  CsDemoVisitors *visitors;  /* (nullable) */
  CsDemoShared *shared;      /* (nullable) */
  gint64 started_us;
  int status;
} Program;

static gboolean
quit_cb (gpointer user_data)
{
  Program *program = user_data;

  g_main_loop_quit (program->loop);
  return G_SOURCE_CONTINUE;
}

/* `off NAME` pulls the power of a machine, `on NAME` gives it back: so tests have an accident when they want one. */
static void
obey (Program    *program,
      const char *line)
{
  g_auto(GStrv) words = g_strsplit (line, " ", 2);

  if (program->cluster != NULL && g_strv_length (words) == 2)
    cs_demo_cluster_switch (program->cluster, words[0], words[1]);
}

static gboolean
input_cb (int           fd,
          GIOCondition  condition,
          gpointer      user_data)
{
  Program *program = user_data;
  char text[256];
  gssize length = read (fd, text, sizeof text - 1);
  g_auto(GStrv) lines = NULL;

  if (length <= 0)
    {
      g_main_loop_quit (program->loop);
      return G_SOURCE_REMOVE;
    }
  text[length] = '\0';
  lines = g_strsplit (text, "\n", -1);
  for (guint i = 0; lines[i] != NULL; i++)
    obey (program, lines[i]);
  return G_SOURCE_CONTINUE;
}

/* Whoever holds the other end of standard input wants the demo for as long. /dev/null is nobody. */
static void
follow_input (Program *program)
{
  struct stat info;

  if (fstat (STDIN_FILENO, &info) == 0 && (S_ISFIFO (info.st_mode) || S_ISSOCK (info.st_mode)))
    g_unix_fd_add (STDIN_FILENO, G_IO_IN | G_IO_HUP | G_IO_ERR, input_cb, program);
}

/* Whoever started it need not wait for it: nobody hears it any more. */
static void
go_on_alone (void)
{
  int nobody = open ("/dev/null", O_RDWR | O_CLOEXEC);

  dup2 (nobody, STDOUT_FILENO);
  dup2 (nobody, STDERR_FILENO);
  close (nobody);
}

/* Nobody is there any more, or the cluster was shut down. */
static void
ended_cb (gpointer user_data)
{
  quit_cb (user_data);
}

/* From now on others can come. */
static gboolean
await_visitors (Program  *program,
                GError  **error)
{
  if (program->idle_s > 0)
    program->visitors = cs_demo_visitors_new (cs_demo_bus_get_address (program->bus), program->idle_s, ended_cb, program, error);
  return program->idle_s == 0 || program->visitors != NULL;
}

static void
tell_address (Program *program)
{
  g_autofree char *line = g_strconcat (cs_demo_bus_get_address (program->bus), "\n", NULL);
  g_autoptr(GError) error = NULL;

  if (!await_visitors (program, &error) || (program->address_file != NULL && !g_file_set_contents (program->address_file, line, -1, &error)) ||
      (program->shared != NULL && !cs_demo_shared_set_address (program->shared, line, &error)))
    {
      g_printerr ("cluster-demo: %s\n", error->message);
      program->status = EXIT_FAILURE;
      g_main_loop_quit (program->loop);
      return;
    }
  fputs (line, stdout);
  fflush (stdout);
  if (program->shared != NULL)
    go_on_alone ();
}

static gboolean
is_ready (Program *program)
{
  GPtrArray *machines = cs_demo_cluster_get_machines (program->cluster);

  for (guint i = 0; i < machines->len; i++)
    if (cs_demo_machine_get_service (machines->pdata[i]) != NULL && !cs_demo_outages_can_add (cs_demo_machine_get_service (machines->pdata[i])))
      return FALSE;
  return cs_demo_cluster_is_settled (program->cluster);
}

static void
add_outages (Program *program)
{
  GPtrArray *machines = cs_demo_cluster_get_machines (program->cluster);
  gint64 now_us = g_get_real_time ();

  for (guint i = 0; i < machines->len; i++)
    if (cs_demo_machine_get_service (machines->pdata[i]) != NULL)
      cs_demo_outages_add (cs_demo_machine_get_service (machines->pdata[i]), now_us);
}

static gboolean
settle_cb (gpointer user_data)
{
  Program *program = user_data;
  gint64 limit_us = program->started_us + (SETTLE_MS + (gint64) cs_demo_options_get_load (&program->options) * SETTLE_RESOURCE_MS) * G_TIME_SPAN_MILLISECOND;

  if ((!is_ready (program) || cs_demo_cluster_grow (program->cluster)) && g_get_monotonic_time () < limit_us)
    return G_SOURCE_CONTINUE;
  if (!program->is_quiet)
    cs_demo_cluster_set_pace (program->cluster, 100);
  add_outages (program);
  tell_address (program);
  return G_SOURCE_REMOVE;
}

static int
remove_entry (const char        *path,
              const struct stat *info,
              int                kind,
              struct FTW        *where)
{
  return remove (path);
}

/* What happens in a demo is no news for whoever started it. */
static GLogWriterOutput
write_log (GLogLevelFlags   level,
           const GLogField *fields,
           gsize            n_fields,
           gpointer         user_data)
{
  const Program *program = user_data;

  GLogLevelFlags shown = G_LOG_LEVEL_ERROR | G_LOG_LEVEL_CRITICAL;

  if (program->is_verbose)
    shown |= G_LOG_LEVEL_WARNING | G_LOG_LEVEL_MESSAGE; /* what is below goes to standard output, where the address is awaited */
  if ((level & shown) == 0)
    return G_LOG_WRITER_HANDLED;
  return g_log_writer_standard_streams (level, fields, n_fields, user_data);
}

static gboolean
make_cluster (Program  *program,
              GError  **error)
{
  g_autofree char *template = g_build_filename (g_get_tmp_dir (), "cluster-demo.XXXXXX", NULL);

  program->folder = g_strdup (g_mkdtemp (template));
  if (program->folder == NULL)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("Cannot create a directory in %s: %s"), g_get_tmp_dir (), g_strerror (errno));
      return FALSE;
    }
  g_setenv ("XDG_DATA_HOME", program->folder, TRUE); /* libgda keeps a list of data sources below it */
  program->bus = cs_demo_bus_new (program->folder, error);
  if (program->bus == NULL)
    return FALSE;
  program->cluster = cs_demo_cluster_new (&program->options, program->folder, cs_demo_bus_get_address (program->bus), error);
  if (program->cluster == NULL)
    return FALSE;
  cs_demo_cluster_set_pace (program->cluster, QUICK); /* nobody waits for what is only there to begin with */
  if (!program->is_quiet)
    program->mishaps = cs_demo_mishaps_new (program->cluster);
  return TRUE;
}

/* It runs already, or is this process from now on. */
static gboolean
share (Program   *program,
       gboolean  *is_there,
       GError   **error)
{
  g_autofree char *address = NULL;

  program->shared = cs_demo_shared_new (error);
  if (program->shared == NULL)
    return FALSE;
  *is_there = !cs_demo_shared_is_first (program->shared);
  if (!*is_there)
    {
      setsid (); /* Ctrl-C is meant for somebody else */
      return TRUE;
    }
  address = cs_demo_shared_await (program->shared, error);
  if (address != NULL)
    puts (address);
  return address != NULL;
}

static gboolean
run (Program  *program,
     GError  **error)
{
  gboolean is_there = FALSE;

  if (program->is_shared && !share (program, &is_there, error))
    return FALSE;
  if (is_there)
    return TRUE;
  if (!make_cluster (program, error))
    return FALSE;
  program->started_us = g_get_monotonic_time ();
  g_timeout_add (LOOK_MS, settle_cb, program);
  g_unix_signal_add (SIGTERM, quit_cb, program);
  g_unix_signal_add (SIGINT, quit_cb, program);
  g_unix_signal_add (SIGHUP, quit_cb, program);
  if (program->shared == NULL)
    follow_input (program);
  g_main_loop_run (program->loop);
  return TRUE;
}

static gboolean
check_options (Program  *program,
               GError  **error)
{
  if (program->n_nodes < 1 || program->n_nodes > CS_DEMO_NODES_MAX)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("--nodes must be between 1 and %d"), CS_DEMO_NODES_MAX);
  else if (program->n_resources < 0 || program->n_resources > RESOURCES_MAX)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("--resources must be at most %d"), RESOURCES_MAX);
  else if (program->n_groups < 0 || program->n_groups > GROUPS_MAX)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("--groups must be between 0 and %d"), GROUPS_MAX);
  else if (program->idle_s < 0)
    g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("--idle must be a number of seconds"));
  else
    {
      if (program->is_shared && program->idle_s == 0)
        program->idle_s = SHARED_IDLE_S;
      program->options = (CsDemoOptions) { program->n_nodes, program->n_resources, program->n_groups, program->seed, ended_cb, program };
      return TRUE;
    }
  return FALSE;
}

static gboolean
parse_options (Program   *program,
               int       *argc,
               char    ***argv,
               GError   **error)
{
  const GOptionEntry entries[] = {
    { "nodes", 0, 0, G_OPTION_ARG_INT, &program->n_nodes, N_("Number of nodes (default: 3)"), N_("N") },
    { "resources", 0, 0, G_OPTION_ARG_INT, &program->n_resources, N_("Minimum number of resources"), N_("N") },
    { "groups", 0, 0, G_OPTION_ARG_INT, &program->n_groups, N_("Minimum number of groups"), N_("N") },
    { "quiet", 0, 0, G_OPTION_ARG_NONE, &program->is_quiet, N_("Disable random failures, and start and stop resources quickly"), NULL },
    { "seed", 0, 0, G_OPTION_ARG_INT, &program->seed, N_("Random seed, for reproducible runs"), N_("N") },
    { "address", 0, 0, G_OPTION_ARG_FILENAME, &program->address_file, N_("Also write the bus address to this file"), N_("FILE") },
    { "idle", 0, 0, G_OPTION_ARG_INT, &program->idle_s, N_("Exit after no client has been connected for this long"), N_("SECONDS") },
    { "shared", 0, 0, G_OPTION_ARG_NONE, &program->is_shared, N_("Print the address of your shared demo, starting it if necessary"), NULL },
    { "verbose", 0, 0, G_OPTION_ARG_NONE, &program->is_verbose, N_("Show the log of the cluster services"), NULL },
    { "version", 0, 0, G_OPTION_ARG_NONE, &program->show_version, N_("Show the version"), NULL },
    { NULL },
  };
  g_autoptr(GOptionContext) context = g_option_context_new (NULL);

  g_option_context_set_summary (context, _("Runs a demo cluster: the real cluster service on simulated machines.\n"
                                           "Prints its bus address when it is ready, and exits when standard input is closed."));
  g_option_context_add_main_entries (context, entries, GETTEXT_PACKAGE);
  if (!g_option_context_parse (context, argc, argv, error))
    return FALSE;
  if (*argc == 1)
    return check_options (program, error);
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("Unknown argument “%s”. To list the options, run: cluster-demo --help"), (*argv)[1]);
  return FALSE;
}

static void
program_clear (Program *program)
{
  g_clear_pointer (&program->mishaps, cs_demo_mishaps_free);
  g_clear_pointer (&program->cluster, cs_demo_cluster_free);
  g_clear_pointer (&program->visitors, cs_demo_visitors_free);
  g_clear_pointer (&program->bus, cs_demo_bus_free);
  if (program->folder != NULL)
    nftw (program->folder, remove_entry, 16, FTW_DEPTH | FTW_PHYS);
  g_clear_pointer (&program->shared, cs_demo_shared_free);
  g_free (program->folder);
  g_free (program->address_file);
  g_main_loop_unref (program->loop);
}

int
main (int    argc,
      char **argv)
{
  Program program = { .n_nodes = 3, .seed = 1, .loop = g_main_loop_new (NULL, FALSE) };
  g_autoptr(GError) error = NULL;

  setlocale (LC_ALL, "");
  bindtextdomain (GETTEXT_PACKAGE, CLUSTER_LOCALE_DIR);
  bind_textdomain_codeset (GETTEXT_PACKAGE, "UTF-8");
  textdomain (GETTEXT_PACKAGE);
  g_set_prgname ("cluster-demo");
  g_log_set_writer_func (write_log, &program, NULL);
  if (!parse_options (&program, &argc, &argv, &error))
    program.status = 2;
  else if (program.show_version)
    g_print ("cluster-demo %s\n", PACKAGE_VERSION);
  else
    {
      /* Messages leave this process in English, and each client translates them. */
      setlocale (LC_MESSAGES, "C");
      if (!run (&program, &error))
        program.status = EXIT_FAILURE;
    }
  if (error != NULL)
    g_printerr ("cluster-demo: %s\n", error->message);
  program_clear (&program);
  return program.status;
}
