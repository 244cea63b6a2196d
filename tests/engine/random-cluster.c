/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-clone.h"
#include "random-cluster.h"

/* Builds a healthy cluster, and then constrains and damages it at random. */

#define SETTLE_MS 15000

const char *const random_groups[] = { "a", "b", "c", "d", "db", "fs", "cache" };

typedef struct
{
  GRand *random;
  TeamNode *node;
  const char *group;
  char group_object[32], node_object[32], resource[32];
} Step;

static guint
draw (Step *step, guint below)
{
  return g_rand_int_range (step->random, 0, (gint32) below);
}

#define PICK(step, choices) ((choices)[draw ((step), G_N_ELEMENTS (choices))])

/* The cluster may refuse the call. */
static void
attempt (const char *object, const char *method, const char *arguments)
{
  team_note (team, "step: %s %s %s", object, method, arguments != NULL ? arguments : "");
  team_do (team, 1, object, method, arguments != NULL ? g_variant_new_parsed (arguments) : NULL, NULL);
}

static gboolean
has_roles (const char *group)
{
  return cs_group_is_promotable (team_group (team, 1, group));
}

static void
move_group (Step *step)
{
  team_note (team, "step: move %s to %s", step->group, step->node->name);
  team_do (team, 1, step->group_object, has_roles (step->group) ? "Promote" : "Move",
           team_path (team, step->node->name), NULL);
}

/* The cluster cannot know of a broken standby before it has tried it. */
static void
break_standby (Step *step)
{
  if (cs_group_is_clone (team_group (team, 1, step->group)) || *team_runs_on (team, step->resource) == '\0'
      || g_str_equal (team_owner (team, step->group), step->node->name))
    return;
  team_note (team, "step: break %s on %s", step->group, step->node->name);
  team_break (step->node->number, step->resource);
  if (team_do (team, 1, step->group_object, "Move", team_path (team, step->node->name), NULL) != -1)
    g_hash_table_remove (step->node->broken, step->resource);
}

static void
suspend (Step *step)
{
  if (draw (step, 2) == 0)
    attempt (step->node_object, draw (step, 2) == 0 ? "Pause" : "Stop", NULL);
  else if (draw (step, 2) == 0)
    attempt (step->group_object, "Hold", NULL);
  else
    attempt (step->group_object, "SetMaintenance", "(true,)");
}

static void
configure (Step *step)
{
  static const char *const values[] = {
    "({'Priority': <uint32 0>},)",
    "({'Priority': <uint32 1000>},)",
    "({'Priority': <uint32 3000>},)",
    "({'ColdStart': <'never'>, 'FailoverThreshold': <uint32 0>},)",
    "({'PlacementRules': <['require #uname != n1']>},)",
    "({'PlacementRules': <['require #uname != n2']>},)",
  };

  attempt (step->group_object, "SetProperties", PICK (step, values));
}

static void
prefer (Step *step)
{
  g_autofree char *owners = g_strdup_printf ("([objectpath '/org/cluster/node/%u'],)", step->node->number);
  g_autofree char *rule = g_strdup_printf ("({'PlacementRules': <['prefer 10 #uname == %s']>},)", step->node->name);

  if (draw (step, 2) == 0)
    attempt (step->group_object, "SetPreferredOwners", owners);
  else
    attempt (step->group_object, "SetProperties", rule);
}

static void
separate (Step *step)
{
  const char *values =
    draw (step, 4) > 0 ? "({'AntiAffinity': <['x']>, 'EnforceAntiAffinity': <true>},)" : "({'AntiAffinity': <['x']>},)";

  attempt (step->group_object, "SetProperties", values);
  attempt ("group:a", "SetProperties", values);
}

static int
link_groups (const char *dependent, const char *provider, const char *options)
{
  team_note (team, "step: %s depends on %s %s", dependent, provider, options != NULL ? options : "");
  return team_depend (dependent, provider, options);
}

static void
depend (Step *step)
{
  static const char *const on_any[] = { NULL, SAME_NODE, SAME_NODE, OPTIONAL, "{'prefer-node': <true>}" };
  static const char *const on_primary[] = {
    "{'primary': <true>}",
    "{'same-node': <true>, 'primary': <true>}",
    "{'same-node': <true>, 'primary': <true>, 'follow-only': <true>}",
  };
  const char *dependent = random_groups[draw (step, draw (step, 4) > 0 ? RANDOM_N_PLAIN : RANDOM_N_GROUPS)];

  link_groups (dependent, step->group,
               has_roles (step->group) && draw (step, 3) > 0 ? PICK (step, on_primary) : PICK (step, on_any));
}

static void
tie_primaries (Step *step)
{
  link_groups ("fs", "db", "{'same-node': <true>, 'primary': <true>, 'for-primary': <true>}");
}

/* The dependent keeps running when the provider is taken offline. */
static void
depend_to_start (Step *step)
{
  if (link_groups (random_groups[draw (step, RANDOM_N_GROUPS)], step->group, "{'start-only': <true>}") != -1
      || draw (step, 3) == 0)
    return;
  team_run (team, 1000);
  attempt (step->group_object, "Offline", NULL);
}

/* The groups fit where they are. */
static void
limit_room (Step *step)
{
  guint used[TEAM_MAX] = { 0 };

  for (guint i = 0; i < RANDOM_N_PLAIN; i++)
    {
      guint gib = 1 + draw (step, 4);
      const char *owner = team_owner (team, random_groups[i]);
      g_autofree char *object = g_strconcat ("group:", random_groups[i], NULL);
      g_autofree char *values =
        g_strdup_printf ("({'Demands': <{'memory': '%uG'}>, 'Priority': <@u %u>},)", gib, 1000 * (1 + draw (step, 3)));

      attempt (object, "SetProperties", values);
      if (*owner != '\0')
        used[owner[1] - '1'] += gib;
    }
  for (guint i = 0; i < team->n_nodes; i++)
    {
      g_autofree char *object = g_strconcat ("node:", team->nodes[i].name, NULL);
      g_autofree char *values = g_strdup_printf ("({'Capacity': <{'memory': '%uG'}>},)", used[i] + draw (step, 6));

      attempt (object, "SetProperties", values);
    }
}

/* At least two possible owners remain. */
static void
restrict_owners (Step *step)
{
  g_autofree char *object = g_strconcat ("resource:", step->resource, NULL);

  if (step->node->number <= 2)
    return;
  team_note (team, "step: %s may not run on %s", step->group, step->node->name);
  team_do (team, 1, object, "RemovePossibleOwner", team_path (team, step->node->name), NULL);
}

static void
set_score (Step *step)
{
  static const char *const scores[] = { "-1", "-1", "5", "20" };
  const char *resource = draw (step, 2) == 0 ? "db-0" : "fs-0", *score = PICK (step, scores);

  team_note (team, "step: score %s of %s on %s", score, resource, step->node->name);
  team_score (step->node->name, resource, score);
}

static void
break_fencing (Step *step)
{
  g_autofree char *device = cs_model_find (team->nodes[0].model, CS_OBJECT_FENCE_DEVICE, "switch");

  if (device == NULL || draw (step, 2) == 0)
    {
      attempt (step->node_object, "SetFenceLevels", "(@aas [],)");
      return;
    }
  team->fence = FENCE_FAILS;
  team_do (team, 1, "fence-device:switch", "Test", team_path (team, step->node->name), NULL);
}

static void
begin (Step *step)
{
  g_clear_pointer (&team, team_free);
  team = team_new (2 + draw (step, 3));
  team->trace = g_getenv ("TEAM_TRACE") != NULL ? g_string_new (NULL) : NULL;
  team->has_probes = TRUE;
  team->watchdog_ms = draw (step, 2) * 5000;
  team->fence_boot_ms = team->reboot_ms = 0;
  team_start_all (team);
  if (draw (step, 5) > 0)
    team_add_fencing ();
  team_online ("pinned", 1);
  team_allow_only ("pinned-0", team_owner (team, "pinned"), NULL);
  for (guint i = 0; i < RANDOM_N_PLAIN; i++)
    team_place (random_groups[i], 1, team->nodes[i % team->n_nodes].name);
  team_clone ("db", draw (step, 2) * 2, 1);
  team_clone ("fs", 0, 1);
  team_clone ("cache", draw (step, 3), 0);
  for (guint i = 0; i < team->n_nodes; i++)
    {
      team_score (team->nodes[i].name, "db-0", "10");
      team_score (team->nodes[i].name, "fs-0", "10");
    }
  for (guint i = 0; i < RANDOM_N_GROUPS; i++)
    ck_assert_fine (team_ask (random_groups[i], "Online"));
  team_run (team, 2000);
}

/* Replaces the global team. Odd seeds get few changes, so that many clusters stay healthy, and every
 * tenth gets very many. */
void
random_cluster_build (guint seed)
{
  static void (*const moves[]) (Step *) = {
    move_group,      break_standby, suspend,    configure,       configure, prefer,
    separate,        separate,      depend,     depend,          depend,    tie_primaries,
    depend_to_start, limit_room,    limit_room, restrict_owners, set_score, break_fencing,
  };
  g_autoptr (GRand) random = g_rand_new_with_seed (seed);
  Step step = { random };

  begin (&step);
  for (guint count = 1 + draw (&step, seed % 2 != 0 ? 3 : seed % 10 != 8 ? 10 : 30); count > 0; count--)
    {
      step.node = &team->nodes[draw (&step, team->n_nodes)];
      step.group = random_groups[draw (&step, RANDOM_N_GROUPS)];
      g_snprintf (step.group_object, sizeof step.group_object, "group:%s", step.group);
      g_snprintf (step.node_object, sizeof step.node_object, "node:%s", step.node->name);
      g_snprintf (step.resource, sizeof step.resource, "%s-0", step.group);
      PICK (&step, moves) (&step);
      team_run (team, 3000);
    }
  team_run (team, SETTLE_MS);
}
