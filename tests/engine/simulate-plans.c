/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-recovery-state.h"
#include "cs-run.h"
#include "plan-check.h"
#include "story.h"

/*
 * Random changes to a cluster of one to four nodes, with faults between them. Each change is
 * planned and then made, and must stop, start and move exactly what the plan said.
 */

#define N_GROUPS 3
#define N_RESOURCES 3
#define N_STEPS 60

/* Longer than any move. */
#define SETTLE_MS 3000
/* Longer than the rate limit of early retries, and than the time after which an outage is over. */
#define RETRY_MS 32000

enum
{
  HONEST,
  UNPLANNED_FAILURE, /* a deliberate fault: a resource restarts while a change is made */
  N_MUTATIONS,
};

typedef struct
{
  Team *team;
  GRand *rand;
  guint mutation;
} Simulation;

static guint
draw (Simulation *self, guint below)
{
  return g_rand_int_range (self->rand, 0, (gint32) below);
}

#define PICK(self, array) ((array)[draw (self, G_N_ELEMENTS (array))])

static TeamNode *
some_node (Simulation *self)
{
  return &self->team->nodes[draw (self, self->team->n_nodes)];
}

static char *
some_object (Simulation *self, const char *kind)
{
  guint group = draw (self, N_GROUPS);

  if (g_str_equal (kind, "node"))
    return g_strdup_printf ("node:%s", some_node (self)->name);
  if (g_str_equal (kind, "group"))
    return g_strdup_printf ("group:g%u", group);
  return g_strdup_printf ("resource:g%u-%u", group, draw (self, N_RESOURCES));
}

static void
fail_if_running (Simulation *self, const char *name)
{
  const char *node = team_runs_on (self->team, name);

  if (*node != '\0')
    team_fail (self->team, node[1] - '0', name);
}

static gboolean
is_retry_within (Team *team, guint ms)
{
  TeamNode *leader = &team->nodes[team->leader - 1];
  g_autoptr (GPtrArray) resources = cs_model_list (leader->model, CS_OBJECT_RESOURCE);

  for (guint i = 0; i < resources->len; i++)
    {
      gint64 retry_us = cs_retry_get_time (resources->pdata[i]);

      if (retry_us != 0 && retry_us < team->now.steady_us + (gint64) ms * 1000)
        return TRUE;
    }
  return FALSE;
}

static void
change (Simulation *self, const char *object, const char *method, GVariant *arguments, const char *option)
{
  g_autoptr (GVariant) owned = arguments != NULL ? g_variant_ref_sink (arguments) : NULL;
  g_autofree char *options = g_strdup_printf ("{'confirm': <'test'>%s}", option);
  g_autofree char *plan_options = g_strdup_printf ("{'confirm': <'test'>, 'plan': <true>%s}", option);
  g_autofree char *printed = owned != NULL ? g_variant_print (owned, FALSE) : g_strdup ("");
  TeamNode *node = some_node (self);
  guint number = node->engine != NULL ? node->number : self->team->leader;
  g_autoptr (PlanCheck) check = NULL;

  /* A retry that was due anyway is no effect of the change. */
  while (is_retry_within (self->team, 2 * RETRY_MS))
    team_run (self->team, 3 * RETRY_MS);
  team_note (self->team, "CHANGE %s %s %s%s", object, method, printed, option);
  check = plan_check_begin (self->team, number, object, method, owned, plan_options);
  if (check == NULL)
    return;
  if (team_do (self->team, number, object, method, owned, options) != -1)
    team_violate (self->team, "a planned change is refused: %s", team_last_error (self->team));
  if (self->mutation == UNPLANNED_FAILURE)
    fail_if_running (self, "g0-2");
  team_run (self->team, SETTLE_MS);
  if (is_retry_within (self->team, RETRY_MS))
    team_run (self->team, RETRY_MS);
  plan_check_end (check);
}

static void
change_some (Simulation *self, const char *kind, const char *method, GVariant *arguments)
{
  g_autofree char *object = some_object (self, kind);

  change (self, object, method, arguments, "");
}

static void
call_group (Simulation *self)
{
  static const char *const methods[] = { "Online", "Online", "Online", "Offline", "Hold", "Release", "Release" };

  change_some (self, "group", PICK (self, methods), NULL);
}

static void
move_group (Simulation *self)
{
  const char *method = draw (self, 4) == 0 ? "TestFailover" : "Move";
  const char *node = draw (self, 3) == 0 ? "" : some_node (self)->name;

  change_some (self, "group", method, team_path (self->team, node));
}

static void
configure_group (Simulation *self)
{
  static const char *const values[] = {
    "({'AutoFailback': <true>},)",          "({'AutoFailback': <true>},)",    "({'AutoFailback': <false>},)",
    "({'AntiAffinity': <['a']>},)",         "({'AntiAffinity': <@as []>},)",  "({'FailoverThreshold': <uint32 0>},)",
    "({'FailoverThreshold': <uint32 2>},)", "({'Priority': <uint32 3000>},)", "({'Priority': <uint32 0>},)",
  };

  change_some (self, "group", "SetProperties", g_variant_new_parsed (PICK (self, values)));
}

static void
prefer (Simulation *self)
{
  guint count = MIN (draw (self, 3), self->team->n_nodes);
  guint first = draw (self, self->team->n_nodes);
  GVariantBuilder paths;

  g_variant_builder_init (&paths, G_VARIANT_TYPE ("ao"));
  for (guint i = 0; i < count; i++)
    {
      g_autofree char *path = cs_path_build (CS_OBJECT_NODE, self->team->nodes[(first + i) % self->team->n_nodes].id);

      g_variant_builder_add (&paths, "o", path);
    }
  change_some (self, "group", "SetPreferredOwners", g_variant_new ("(ao)", &paths));
}

static void
call_resource (Simulation *self)
{
  static const char *const methods[] = { "Online", "Online", "Offline", "Restart", "Fail", "Fail", "ResetFailures" };
  const char *method = PICK (self, methods);

  if (g_str_equal (method, "Fail"))
    team_run (self->team, RETRY_MS); /* so that a back-off is short enough to be waited for */
  change_some (self, "resource", method, NULL);
}

static void
configure_resource (Simulation *self)
{
  static const char *const values[] = {
    "({'RestartAction': <'none'>},)",      "({'RestartAction': <'restart'>},)", "({'RestartAction': <'failover'>},)",
    "({'RestartThreshold': <uint32 0>},)", "({'Description': <'changed'>},)",
  };

  if (draw (self, 4) == 0)
    change_some (self, "resource", "SetMaintenance", g_variant_new ("(b)", draw (self, 3) == 0));
  else
    change_some (self, "resource", "SetProperties", g_variant_new_parsed (PICK (self, values)));
}

static void
change_owners (Simulation *self)
{
  const char *method = draw (self, 3) == 0 ? "RemovePossibleOwner" : "AddPossibleOwner";

  change_some (self, "resource", method, team_path (self->team, some_node (self)->name));
}

static void
change_dependencies (Simulation *self)
{
  guint group = draw (self, N_GROUPS);
  g_autofree char *object = g_strdup_printf ("resource:g%u-2", group);
  g_autofree char *either = g_strdup_printf ("(g%u-0 | g%u-1)", group, group);
  g_autofree char *one = g_strdup_printf ("g%u-%u", group, draw (self, 2));
  const char *const expressions[] = { either, one, "" };

  change (self, object, "SetDependencyExpression", g_variant_new ("(s)", PICK (self, expressions)), "");
}

static void
change_group (Simulation *self)
{
  g_autofree char *name = g_strdup_printf ("g%u", draw (self, N_GROUPS));
  CsGroup *group = team_group (self->team, self->team->leader, name);

  change_some (self, "resource", "MoveToGroup", g_variant_new ("(o)", group->path));
}

static void
link_groups (Simulation *self)
{
  static const char *const options[] = { "", "", ", 'same-node': <true>", ", 'same-node': <true>",
                                         ", 'optional': <true>" };
  guint dependent = 1 + draw (self, N_GROUPS - 1);
  g_autofree char *object = g_strdup_printf ("group:g%u", dependent),
                  *name = g_strdup_printf ("g%u", draw (self, dependent));
  GVariant *provider = g_variant_new ("(o)", team_group (self->team, self->team->leader, name)->path);

  if (draw (self, 5) == 0)
    change (self, object, "RemoveDependency", provider, "");
  else
    change (self, object, "AddDependency", provider, PICK (self, options));
}

static void
call_node (Simulation *self)
{
  static const char *const calls[][2] = {
    { "Pause", "" },
    { "Pause", ", 'drain': <true>" },
    { "Resume", "" },
    { "Resume", ", 'failback': <'none'>" },
    { "Resume", ", 'failback': <'immediately'>" },
    { "Stop", "" },
    { "Start", "" },
    { "Start", "" },
  };
  const char *const *call = PICK (self, calls);
  g_autofree char *object = some_object (self, "node");

  change (self, object, call[0], NULL, call[1]);
}

/* The resource fails on every node until its back-off is long. Then it could start again. */
static void
break_for_a_while (Simulation *self)
{
  g_autofree char *name = g_strdup_printf ("g%u-1", draw (self, N_GROUPS));

  team_note (self->team, "FAULT %s is broken", name);
  for (guint i = 0; i < self->team->n_nodes; i++)
    g_hash_table_add (self->team->nodes[i].broken, g_strdup (name));
  fail_if_running (self, name);
  team_run (self->team, 400 * 1000);
  for (guint i = 0; i < self->team->n_nodes; i++)
    g_hash_table_remove_all (self->team->nodes[i].broken);
  team_run (self->team, SETTLE_MS);
}

static void
lose_node (Simulation *self)
{
  TeamNode *node = some_node (self);
  g_autofree char *object = g_strconcat ("node:", node->name, NULL);

  if (self->team->n_nodes < 3)
    return;
  team_power_off (self->team, node->number);
  team_run (self->team, SETTLE_MS);
  change (self, object, "ConfirmDown", NULL, "");
  team_power_on (self->team, node->number);
  team_run (self->team, SETTLE_MS);
}

static void (*const steps[]) (Simulation *self) = {
  call_group,         call_group,    call_group,    move_group,         move_group,        configure_group,
  configure_group,    prefer,        prefer,        call_resource,      call_resource,     call_resource,
  configure_resource, change_owners, change_owners, configure_resource, change_group,      change_dependencies,
  call_node,          call_node,     call_node,     call_node,          break_for_a_while, lose_node,
};

static char *
run (const Story *story, guint64 *hash, char **trace)
{
  g_autoptr (Team) team = team_new (1 + story->seed % 4);
  g_autoptr (GRand) rand = g_rand_new_with_seed (0);
  Simulation self = { team, rand, story->mutation };

  team->trace = trace != NULL ? g_string_new (NULL) : NULL;
  team_start_all (team);
  for (guint i = 0; i < N_GROUPS; i++)
    {
      g_autofree char *name = g_strdup_printf ("g%u", i);
      g_autofree char *object = g_strconcat ("group:", name, NULL);

      team_make (team, name, N_RESOURCES);
      team_do (team, 1, object, "Online", NULL, NULL);
    }
  team_run (team, SETTLE_MS);
  for (guint i = 0; i < story->steps && team->violation == NULL; i++)
    {
      if (story->skips != NULL && g_hash_table_contains (story->skips, GUINT_TO_POINTER (i)))
        continue;
      g_rand_set_seed (rand, (guint32) (story->seed * 1000003 + i));
      if (story->seed % 5 % 2 == 1 && i % 10 == 0)
        link_groups (&self);
      else
        PICK (&self, steps) (&self);
      plan_check_reasons (team);
    }
  if (hash != NULL)
    *hash = team->hash;
  if (trace != NULL)
    *trace = g_strdup (team->trace->str);
  return g_steal_pointer (&team->violation);
}

int
main (int argc, char **argv)
{
  /* Each once showed a fault. */
  static const guint64 known_seeds[] = { 1016, 1022, 1032, 1033, 1050, 1075, 1136,
                                         1168, 1238, 1246, 1262, 1341, 1481, 2034 };
  const StoryKind kind = { run, N_STEPS, N_MUTATIONS, 5, known_seeds, G_N_ELEMENTS (known_seeds) };

  return story_main (&kind, argc, argv);
}
