/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-recovery-policy.h"
#include "cs-recovery-state.h"
#include "team-clones.h"
#include "team-links.h"

/* Compares the answers of cs_recovery_choose() for all inputs with a transcript. After an intended change, run:
 *
 *     test-engine-recovery-policy --write tests/engine/recovery-policy.transcript
 */

#define HEADING                                                                                                        \
  "# The answers of cs_recovery_choose(), as a decision tree. An input that makes no difference is left out.\n"        \
  "# test-engine-recovery-policy.c writes this file.\n"
#define VALUES_MAX CS_N_EVIDENCE

/* In the order of the tree. */
typedef enum
{
  EVIDENCE,
  IS_RUNNING,
  IS_SHARED,
  RESTART_ACTION,
  IS_START,
  FENCE_ON_FAILURE,
  HEALTH_CHECK,
  KIND,
  IS_FORBIDDEN,
  RESTART_THRESHOLD,
  FAILURES,
  STEP,
  HAS_FALLBACK,
  CAN_MOVE,
  HAS_MOVED,
  N_INPUTS
} Input;

static const struct
{
  const char *name;
  const char *values[VALUES_MAX + 1];
} inputs[N_INPUTS] = {
  [EVIDENCE] = { "evidence",
                 { "none", "hung", "busy", "closed", "errors", "flaky", "not-listening", "outdated", "storage",
                   "demanded", "dead", "unfit-node", "misconfigured", "barred", "stuck", "unreachable", "disconnected",
                   "no-link" } },
  [IS_RUNNING] = { "is_running", { "no", "yes" } },
  [IS_SHARED] = { "is_shared", { "no", "yes" } },
  [RESTART_ACTION] = { "RestartAction", { "none", "restart", "failover" } },
  [IS_START] = { "is_start", { "no", "yes" } },
  [FENCE_ON_FAILURE] = { "FenceOnFailure", { "no", "yes" } },
  [HEALTH_CHECK] = { "HealthCheck", { "unset", "set" } },
  [KIND] = { "kind", { "plain", "instance", "promotable" } },
  [IS_FORBIDDEN] = { "is_forbidden", { "no", "yes" } },
  /* The default of 3 and the 3 failures of a checkpoint's fallback lie between these numbers. */
  [RESTART_THRESHOLD] = { "RestartThreshold", { "unset", "4" } },
  [FAILURES] = { "failures", { "3", "4", "5" } },
  [STEP] = { "step",
             { "idle", "reporting", "stopping-to-restart", "stopping-to-leave", "restarting", "leaving", "waiting",
               "kept" } },
  [HAS_FALLBACK] = { "has_fallback", { "no", "yes" } },
  [CAN_MOVE] = { "can_move", { "no", "yes" } },
  [HAS_MOVED] = { "has_moved", { "no", "yes" } },
};

static const char *transcript_path;
static gboolean is_writing;

static guint
count_values (Input input)
{
  return g_strv_length ((char **) inputs[input].values);
}

static guint
get_number (Input input, const guint *choice)
{
  return (guint) g_ascii_strtoull (inputs[input].values[choice[input]], NULL, 10);
}

/* @value is floating, or NULL. */
static void
set (CsResource *resource, guint property, GVariant *value)
{
  g_clear_pointer (&resource->properties.values[property], g_variant_unref);
  resource->properties.values[property] = value != NULL ? g_variant_ref_sink (value) : NULL;
}

static void
configure (CsResource *resource, const guint *choice)
{
  set (resource, CS_RESOURCE_RESTART_ACTION,
       g_variant_new_string (inputs[RESTART_ACTION].values[choice[RESTART_ACTION]]));
  set (resource, CS_RESOURCE_FENCE_ON_FAILURE, g_variant_new_boolean (choice[FENCE_ON_FAILURE] != 0));
  set (resource, CS_RESOURCE_HEALTH_CHECK, choice[HEALTH_CHECK] != 0 ? g_variant_new_string ("tcp://:80") : NULL);
  set (resource, CS_RESOURCE_RESTART_THRESHOLD,
       choice[RESTART_THRESHOLD] != 0 ? g_variant_new_uint32 (get_number (RESTART_THRESHOLD, choice)) : NULL);
}

static guint8
choose (CsResource *resource, const guint *choice)
{
  CsRecoveryCase facts = {
    .step = choice[STEP],
    .evidence = choice[EVIDENCE],
    .failures = get_number (FAILURES, choice),
    .is_running = choice[IS_RUNNING] != 0,
    .is_start = choice[IS_START] != 0,
    .is_shared = choice[IS_SHARED] != 0,
    .is_forbidden = choice[IS_FORBIDDEN] != 0,
    .can_move = choice[CAN_MOVE] != 0,
    .has_moved = choice[HAS_MOVED] != 0,
    .has_fallback = choice[HAS_FALLBACK] != 0,
  };

  return cs_recovery_choose (resource, &facts);
}

/* Appends the answer for each combination of the inputs from @input on. */
static void
collect (GByteArray *answers, CsResource **kinds, guint *choice, Input input)
{
  guint8 answer;

  if (input == RESTART_THRESHOLD + 1)
    configure (kinds[choice[KIND]], choice);
  if (input < N_INPUTS)
    {
      for (choice[input] = 0; inputs[input].values[choice[input]] != NULL; choice[input]++)
        collect (answers, kinds, choice, input + 1);
      return;
    }
  answer = choose (kinds[choice[KIND]], choice);
  g_byte_array_append (answers, &answer, 1);
}

/* Returns the bits of those of the @count parts of @answers that are equal to the part @value. */
static guint
find_alike (const guint8 *answers, gsize part_size, guint count, guint value)
{
  guint alike = 0;

  for (guint other = 0; other < count; other++)
    if (memcmp (answers + other * part_size, answers + value * part_size, part_size) == 0)
      alike |= 1u << other;
  return alike;
}

static void
write_tree (GString *text, const guint8 *answers, gsize size, Input input, int depth)
{
  guint count, written = 0;

  if (input == N_INPUTS)
    {
      g_string_append_printf (text, " -> %s", cs_recovery_step_to_string (*answers));
      return;
    }
  count = count_values (input);
  size /= count;
  if (find_alike (answers, size, count, 0) == (1u << count) - 1)
    {
      write_tree (text, answers, size, input + 1, depth);
      return;
    }
  for (guint value = 0; value < count; value++)
    {
      guint alike = find_alike (answers, size, count, value);

      if ((written & alike) != 0)
        continue;
      written |= alike;
      g_string_append_printf (text, "\n%*s%s:", 2 * depth, "", inputs[input].name);
      for (guint other = value; other < count; other++)
        if ((alike & (1u << other)) != 0)
          g_string_append_printf (text, " %s", inputs[input].values[other]);
      write_tree (text, answers + value * size, size, input + 1, depth + 1);
    }
}

static CsResource *
get_instance (const char *name)
{
  return cs_model_get_resource (team->nodes[0].model, team_find_instance (&team->nodes[0], name)->id);
}

static GByteArray *
collect_all (void)
{
  GByteArray *answers = g_byte_array_new ();
  guint choice[N_INPUTS];

  team_clones_begin (2);
  team_online ("web", 1);
  team_clone ("proxy", 2, 0);
  team_clone ("db", 2, 1);
  ck_assert_fine (team_ask ("proxy", "Online"));
  ck_assert_fine (team_ask ("db", "Online"));
  team_run (team, 5000);
  collect (answers,
           (CsResource *[]){ team_resource (team, 1, "web-0"), get_instance ("proxy-0"), get_instance ("db-0") },
           choice, 0);
  return answers;
}

START_TEST (the_answers_are_those_of_the_transcript)
{
  g_autoptr (GByteArray) answers = collect_all ();
  g_autoptr (GString) text = g_string_new (HEADING);
  g_autofree char *recorded = NULL;

  ck_assert_uint_eq (count_values (EVIDENCE), CS_N_EVIDENCE);
  ck_assert_uint_eq (count_values (STEP), CS_N_RECOVERY_STEPS);
  write_tree (text, answers->data, answers->len, 0, 0);
  g_string_append_c (text, '\n');
  if (is_writing)
    ck_assert (g_file_set_contents (transcript_path, text->str, -1, NULL));
  ck_assert (g_file_get_contents (transcript_path, &recorded, NULL, NULL));
  ck_assert_msg (g_str_equal (text->str, recorded),
                 "The policy has changed. To see how, run this program with --write %s, and then git diff",
                 transcript_path);
}
END_TEST

int
main (int argc, char **argv)
{
  const TTest *tests[] = { the_answers_are_those_of_the_transcript };

  is_writing = argc == 3 && g_str_equal (argv[1], "--write");
  transcript_path = argv[argc - 1];
  if (argc != 2 && !is_writing)
    {
      g_printerr ("Usage: %s [--write] TRANSCRIPT\n", argv[0]);
      return EXIT_FAILURE;
    }
  return team_check_run ("engine-recovery-policy", tests, G_N_ELEMENTS (tests));
}
