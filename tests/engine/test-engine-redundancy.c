/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <locale.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include "cs-clone.h"
#include "random-cluster.h"

/*
 * Every forecast of a node's loss must equal what then happens. Each seed builds a random cluster. For each node, a
 * copy of this process asks what-if, Explain and the problems, powers the node off, and looks at the simulated
 * monitors. In particular, an empty list of problems promises that every group comes back without an operator.
 *
 * CLUSTER_SIMULATION_SEEDS is the number of seeds, and CLUSTER_SIMULATION_SEED runs a single one. With TEAM_TRACE, a
 * disagreement prints the trace.
 */

/* The longest wait is that of one of two nodes with a failed group: it fences after three turns of 15 s. */
#define RECOVERY_MS 55000

typedef struct
{
  guint seed;
  TeamNode *victim;
  guint asked; /* the number of the node that answers */
  GString *faults;
} Trial;

/* What the copies of the process report. */
typedef struct
{
  gboolean is_down[RANDOM_N_GROUPS]; /* the group ran, and does not after the loss of some node */
  gboolean has_outage[TEAM_MAX];     /* the same for some group after the loss of this node */
} Outages;

/* Asks the simulated monitors, not the engines. Returns the names of the nodes that serve @group, with blanks. */
static char *
list_serving (const char *group)
{
  g_autofree char *resource = g_strconcat (group, "-0", NULL);
  const CsGroup *defined = team_group (team, team->nodes[0].engine != NULL ? 1 : 2, group);

  if (!cs_group_is_clone (defined))
    return g_strdup (team_runs_on (team, resource));
  return cs_group_is_promotable (defined) ? team_list_primaries (team, resource) : team_list_instances (team, resource);
}

static GVariant *
ask (const Trial *trial, const char *object, const char *method, GVariant *arguments)
{
  ck_assert_fine (team_do (team, trial->asked, object, method, arguments, NULL));
  return g_variant_get_child_value (team->result, 0);
}

/* Returns the node on which @group runs according to the @answer of what-if, or "". */
static const char *
read_what_if (const Trial *trial, GVariant *answer, const char *group)
{
  g_autoptr (GVariant) places = g_variant_lookup_value (answer, "groups", G_VARIANT_TYPE ("a{oo}"));
  const char *path;

  if (!g_variant_lookup (places, team_group (team, trial->asked, group)->path, "&o", &path))
    return "";
  return team->nodes[g_ascii_strtoull (strrchr (path, '/') + 1, NULL, 10) - 1].name;
}

/* Returns the node that Explain names for @group if the victim fails, "" for none, or NULL if it says nothing of that.
 */
static char *
ask_explain (const Trial *trial, const char *group)
{
  g_autofree char *object = g_strconcat ("group:", group, NULL);
  g_autofree char *pattern = g_strdup_printf (
    "If “%s” fails, (?:“%s” (?:moves to|is tried on) “(n\\d)”|“(n\\d)” is promoted)?", trial->victim->name, group);
  g_autoptr (GVariant) answer = ask (trial, object, "Explain", NULL);
  g_autoptr (GRegex) regex = g_regex_new (pattern, 0, 0, NULL);
  g_autoptr (GMatchInfo) match = NULL;
  const char *text = "";

  g_variant_lookup (answer, "text", "&s", &text);
  return g_regex_match (regex, text, 0, &match) ? g_match_info_expand_references (match, "\\1\\2", NULL) : NULL;
}

/* @name is nullable. */
static gboolean
has_problem (const char *problems, const char *kind, const char *name)
{
  g_autofree char *pattern =
    g_strdup_printf ("(^|[ >])%s%s%s\\b", kind, name != NULL ? ":" : "", name != NULL ? name : "");

  return g_regex_match_simple (pattern, problems, 0, 0);
}

static gboolean
names_group (const char *problems, const char *group)
{
  return has_problem (problems, "no-(standby|replica)", group);
}

/* The other problems say what would happen after an operator has cleared these. */
static gboolean
needs_operator (const char *problems)
{
  return has_problem (problems, "(group-held|maintenance|no-fencing|fencing-failed|quorum-at-risk)", NULL);
}

/* A forecast only doubts a standby whose last start has failed, so the trial repairs it. Otherwise it stays broken. */
static void
repair_standbys (const char *problems)
{
  for (guint i = 0; i < RANDOM_N_PLAIN && *problems != '\0'; i++)
    for (guint j = 0; j < team->n_nodes; j++)
      {
        g_autofree char *resource = g_strconcat (random_groups[i], "-0", NULL);

        if (!g_str_equal (team_owner (team, random_groups[i]), team->nodes[j].name))
          g_hash_table_remove (team->nodes[j].broken, resource);
      }
}

/* @foretold is NULL if @source has said nothing. A clone may serve on further nodes. */
static void
compare (Trial *trial, const char *source, const char *group, const char *foretold, const char *serving)
{
  if (foretold != NULL && (*foretold == '\0' ? *serving != '\0' : strstr (serving, foretold) == NULL))
    g_string_append_printf (trial->faults, "  %s has %s on [%s], but it is on [%s]\n", source, group, foretold,
                            serving);
}

static void
lose_node (Trial *trial, Outages *outages)
{
  g_autoptr (GVariant) what_if =
    ask (trial, "quorum", "WhatIfDown",
         g_variant_new_parsed ("([%o],)", cs_model_get_node (trial->victim->model, trial->victim->id)->path));
  g_autofree char *problems = team_list_problems (trial->asked);
  g_autoptr (GPtrArray) explained = g_ptr_array_new_with_free_func (g_free);
  const char *foretold[RANDOM_N_GROUPS], *text = "";
  gboolean ran[RANDOM_N_GROUPS];

  for (guint i = 0; i < RANDOM_N_GROUPS; i++)
    {
      CsGroup *group = team_group (team, trial->asked, random_groups[i]);
      g_autofree char *serving = list_serving (random_groups[i]);

      ran[i] = *serving != '\0' && cs_group_is_desired (group);
      team_note (team, "before: %s is on [%s], %s: %s", random_groups[i], serving,
                 cs_group_state_to_string (group->state), group->reason != NULL ? group->reason : "");
      foretold[i] = read_what_if (trial, what_if, random_groups[i]);
      g_ptr_array_add (explained, ran[i] ? ask_explain (trial, random_groups[i]) : NULL);
      if (ran[i] && !g_str_equal (random_groups[i], "cache") && g_str_equal (serving, trial->victim->name))
        ck_assert_ptr_nonnull (explained->pdata[i]);
    }
  repair_standbys (problems);
  team_power_off (team, trial->victim->number);
  team_run (team, RECOVERY_MS);
  for (guint i = 0; i < RANDOM_N_GROUPS; i++)
    {
      g_autofree char *serving = list_serving (random_groups[i]);

      compare (trial, "what-if", random_groups[i], foretold[i], serving);
      compare (trial, "Explain", random_groups[i], explained->pdata[i], serving);
      if (*serving != '\0' || (!ran[i] && *problems != '\0'))
        continue;
      if (!ran[i]
          && !cs_group_is_desired (team_group (team, trial->victim->number % team->n_nodes + 1, random_groups[i])))
        continue;
      outages->is_down[i] = outages->has_outage[trial->victim->number - 1] = TRUE;
      if (!names_group (problems, random_groups[i]) && !has_problem (problems, "no-room", trial->victim->name)
          && !needs_operator (problems))
        g_string_append_printf (trial->faults, "  no problem foretold the outage of %s\n", random_groups[i]);
    }
  if (team->violation != NULL)
    g_string_append_printf (trial->faults, "  %s\n", team->violation);
  g_variant_lookup (what_if, "text", "&s", &text);
  if (trial->faults->len > 0)
    g_printerr ("%sseed %u without %s:\n%s  what-if: %s\n  problems: %s\n", team->trace != NULL ? team->trace->str : "",
                trial->seed, trial->victim->name, trial->faults->str, text, problems);
}

static void
trace_event_cb (TeamNode *author, GVariant *event)
{
  const char *message = "";

  g_variant_lookup (event, "message", "&s", &message);
  team_note (team, "event: %s", message);
}

/* A copy of the process is much cheaper than building the cluster again. */
static gboolean
agrees (guint seed, TeamNode *victim, Outages *outages)
{
  pid_t child = fork ();
  int status;

  if (child == 0)
    {
      Trial trial = { seed, victim, 1 + (seed / 2 + 2 * victim->number) % team->n_nodes, g_string_new (NULL) };

      team->on_event = trace_event_cb;
      lose_node (&trial, outages);
      _exit (trial.faults->len > 0 ? EXIT_FAILURE : EXIT_SUCCESS);
    }
  ck_assert_int_gt (child, 0);
  ck_assert_int_eq (waitpid (child, &status, 0), child);
  return status == 0;
}

static guint
count_false_alarms (guint seed, const char *problems, const Outages *outages)
{
  guint count = 0;

  for (guint i = 0; i < RANDOM_N_GROUPS; i++)
    count += names_group (problems, random_groups[i]) && !outages->is_down[i];
  for (guint i = 0; i < team->n_nodes; i++)
    count += has_problem (problems, "no-room", team->nodes[i].name) && !outages->has_outage[i];
  if (count == 0 || needs_operator (problems))
    return 0;
  g_printerr ("%sseed %u has a problem that foretells no outage: %s\n", team->trace != NULL ? team->trace->str : "",
              seed, problems);
  return count;
}

/* Returns the number of disagreements. @n_healthy counts the clusters without a problem. */
static guint
try_seed (guint seed, guint *n_healthy)
{
  Outages *outages = mmap (NULL, sizeof *outages, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  g_autofree char *problems = NULL;
  guint count = 0;

  ck_assert_ptr_ne (outages, MAP_FAILED);
  random_cluster_build (seed);
  for (guint i = 0; i < team->n_nodes; i++)
    count += agrees (seed, &team->nodes[i], outages) ? 0 : 1;
  problems = team_list_problems (1);
  count += count_false_alarms (seed, problems, outages);
  *n_healthy += *problems == '\0';
  munmap (outages, sizeof *outages);
  return count;
}

static guint
read_number (const char *variable, guint fallback)
{
  return g_getenv (variable) != NULL ? g_ascii_strtoull (g_getenv (variable), NULL, 10) : fallback;
}

START_TEST (every_forecast_comes_true)
{
  guint only = read_number ("CLUSTER_SIMULATION_SEED", 0), n_healthy = 0, n_faults = 0;
  guint last = only != 0 ? only : read_number ("CLUSTER_SIMULATION_SEEDS", 40);

  for (guint seed = MAX (only, 1); seed <= last; seed++)
    n_faults += try_seed (seed, &n_healthy);
  g_printerr ("%u seeds looked healthy\n", n_healthy);
  ck_assert_uint_eq (n_faults, 0);
  ck_assert_msg (only != 0 || (n_healthy > last / 5 && n_healthy < last), "the seeds lack healthy or damaged clusters");
}
END_TEST

START_TEST (seeds_that_once_disagreed)
{
  static const guint seeds[] = { 38,  52,  156,  160,  166,  256,  502,  668,  742,  778,  816,
                                 962, 990, 1090, 1110, 1158, 1318, 1424, 1648, 1718, 1788, 2488 };
  guint n_healthy = 0;

  for (guint i = 0; i < G_N_ELEMENTS (seeds) && g_getenv ("CLUSTER_SIMULATION_SEED") == NULL; i++)
    ck_assert_uint_eq (try_seed (seeds[i], &n_healthy), 0);
}
END_TEST

int
main (void)
{
  const TTest *tests[] = { every_forecast_comes_true, seeds_that_once_disagreed };

  setlocale (LC_CTYPE, "");
  return team_check_run ("redundancy", tests, G_N_ELEMENTS (tests));
}
