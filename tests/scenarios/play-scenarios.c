/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <locale.h>
#include <stdlib.h>

#include "cs-config-read.h"
#include "cs-exposure.h"
#include "cs-gate.h"
#include "scenario-events.h"
#include "scenario-transcript.h"

/* Plays scenarios through the real engine and compares their transcripts. See README.md. */

#define WATCHDOGS "with-watchdogs"
#define CHECKS "with-checks"
#define WITNESS "with-witness"
#define WATCHDOG_MS 5000
#define FENCE_MS 500
/* Long enough for the first probes. The odd part keeps events away from the heartbeats. */
#define SETTLE_MS 10250

static char *
read_file (const char *folder, const char *name, GError **error)
{
  g_autofree char *path = g_build_filename (folder, name, NULL);
  char *text = NULL;

  g_file_get_contents (path, &text, NULL, error);
  return text;
}

static void
answer_cb (CsRequest *request, GVariant *result, const GError *error, gpointer user_data)
{
  if (error != NULL)
    g_propagate_error (user_data, g_error_copy (error));
}

/* Uses the parser and the validation of `cluster config apply`. */
static gboolean
apply_config (TeamNode *node, const char *text, GError **error)
{
  g_autoptr (GPtrArray) warnings = g_ptr_array_new_with_free_func (g_free);
  g_autoptr (CsTree) lines = cs_tree_new ();
  CsConfigSource source = { node->model, cs_model_get_tree (node->model), cs_exposure_is_exported, node->model, TRUE };
  CsConfigImport import = { TRUE, "scenario", lines, warnings };
  g_autoptr (CsTransaction) change = cs_config_read (&source, text, &import, error);
  g_autoptr (CsRequest) request = NULL;

  if (change == NULL)
    return FALSE;
  request = cs_request_new (CS_OBJECT_CLUSTER, "", "org.cluster.Cluster", "Import", g_variant_new ("(s)", text),
                            g_variant_new_parsed ("{'confirm': <'test'>}"), answer_cb, error);
  request->lines = g_steal_pointer (&lines);
  if (!cs_gate_admit (node->engine, request, change))
    return FALSE;
  cs_request_return (request, g_variant_new ("()"));
  team_commit (node, &(CsAction){ .transaction = g_steal_pointer (&change) });
  return TRUE;
}

static Team *
boot (const char *config, const char *const *events, GError **error)
{
  g_auto (GStrv) sections = g_strsplit (config, "\n[node ", -1);
  g_autoptr (Team) team = team_new (CLAMP (g_strv_length (sections) - 1, 1, TEAM_MAX));

  team->has_probes = team->hears_machines = TRUE;
  team->has_guests = strstr (config, "guest") != NULL;
  team->steps = g_string_new (NULL); /* turns on the rule about primaries */
  team->watchdog_ms = g_strv_contains (events, WATCHDOGS) ? WATCHDOG_MS : 0;
  team->has_witness = g_strv_contains (events, WITNESS);
  team->has_checks = g_strv_contains (events, CHECKS);
  team->fence_ms = FENCE_MS;
  team->reboot_ms = 0;
  team_add_type (team, "{'Name': <'volume'>, 'Module': <'/v.so'>, 'CanProbe': <true>, 'CanPromote': <true>, 'Traits': "
                       "<{'DirectoriesProperty': 'Directories', 'Mounts': 'true', 'SafeWithoutFencing': 'true'}>}");
  team_start_all (team);
  if (!apply_config (&team->nodes[0], config, error))
    return NULL;
  team_run (team, SETTLE_MS);
  return g_steal_pointer (&team);
}

/* Returns the transcript. */
static char *
play (const char *folder, GError **error)
{
  g_autofree char *config = read_file (folder, "cluster.conf", error);
  g_autofree char *events = config != NULL ? read_file (folder, "events", error) : NULL;
  g_auto (GStrv) lines = events != NULL ? g_strsplit (events, "\n", -1) : NULL;
  g_autoptr (Team) team = lines != NULL ? boot (config, (const char *const *) lines, error) : NULL;
  g_autofree char *transcript = NULL;

  if (team == NULL)
    return NULL;
  scenario_transcript_begin (team);
  for (guint i = 0; lines[i] != NULL && team->violation == NULL; i++)
    if (*lines[i] != '\0' && *lines[i] != '#' && !g_str_equal (lines[i], WATCHDOGS) && !g_str_equal (lines[i], WITNESS)
        && !g_str_equal (lines[i], CHECKS) && !scenario_events_play (team, lines[i]))
      team_violate (team, "events:%u: cannot play “%s”", i + 1, lines[i]);
  transcript = scenario_transcript_end (team);
  if (team->violation == NULL)
    return g_steal_pointer (&transcript);
  g_set_error (error, G_IO_ERROR, G_IO_ERROR_FAILED, "%s, after:\n%s", team->violation, transcript);
  return NULL;
}

static gboolean
compare (const char *path, const char *transcript, GError **error)
{
  g_autoptr (GSubprocess) diff =
    g_subprocess_new (G_SUBPROCESS_FLAGS_STDIN_PIPE, error, "diff", "-uN", path, "-", NULL);

  if (diff == NULL || !g_subprocess_communicate_utf8 (diff, transcript, NULL, NULL, NULL, error))
    return FALSE;
  if (g_subprocess_get_successful (diff))
    return TRUE;
  g_set_error (error, G_IO_ERROR, G_IO_ERROR_FAILED, "the transcript differs; if that is intended, use --write");
  return FALSE;
}

static gboolean
check (const char *folder, gboolean writes)
{
  g_autoptr (GError) error = NULL;
  g_autofree char *path = g_build_filename (folder, "transcript", NULL);
  g_autofree char *transcript = play (folder, &error);

  if (transcript != NULL
      && (writes ? g_file_set_contents (path, transcript, -1, &error) : compare (path, transcript, &error)))
    return TRUE;
  g_printerr ("%s: %s\n", folder, error->message);
  return FALSE;
}

int
main (int argc, char **argv)
{
  gboolean writes = argc == 3 && g_str_equal (argv[1], "--write");
  g_autoptr (GDir) dir = argc == 2 || writes ? g_dir_open (argv[argc - 1], 0, NULL) : NULL;
  guint n_played = 0, n_failed = 0;
  const char *name;

  setlocale (LC_CTYPE, "");
  if (dir == NULL)
    {
      g_printerr ("usage: play-scenarios [--write] FOLDER_OF_SCENARIOS\n");
      return EXIT_FAILURE;
    }
  while ((name = g_dir_read_name (dir)) != NULL)
    {
      g_autofree char *folder = g_build_filename (argv[argc - 1], name, NULL);

      if (!g_file_test (folder, G_FILE_TEST_IS_DIR))
        continue;
      g_print ("%s\n", name);
      n_played++;
      n_failed += check (folder, writes) ? 0 : 1;
    }
  g_print ("%u scenarios, %u failed\n", n_played, n_failed);
  return n_played > 0 && n_failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
