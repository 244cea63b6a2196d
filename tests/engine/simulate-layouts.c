/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-anti-affinity.h"
#include "cs-clone.h"
#include "cs-due.h"
#include "story.h"
#include "team.h"

/*
 * Random faults, rules, scores and moves in a cluster of three or four nodes with these groups:
 *
 *   db          a promotable clone
 *   app, cron   need the primary of db on their node; cron is follow-only for some seeds
 *   vip         prefers the node of that primary
 *   fs, web     a clone with FenceOnFailure, and a group that needs any of its instances
 *   prod, test  enforced rivals, of which test has the lower priority; for some seeds, it is also a rival of db
 *
 * The team fails a run with two primaries or two copies. From time to time, the faults are repaired while the rules and
 * scores stay. Without a further request, the cluster must then run what it can, and come to rest.
 */

#define N_STEPS 48
#define STEPS_PER_ROUND 12
#define MINUTE_MS 60000
#define PICK(self, array) ((array)[draw (self, G_N_ELEMENTS (array))])

enum
{
  HONEST,
  NO_PULL, /* deliberate faults: each leaves out one setting */
  NO_PRIORITY,
  NO_PREFERENCE,
  N_MUTATIONS,
};

/* The groups that a rule can ban from a node. */
enum
{
  APP,
  CRON,
  PROD,
  TEST,
  N_BANNED,
};

static const char *const groups[] = { "app", "cron", "prod", "test", "db", "vip", "web", "fs" };

typedef struct
{
  Team *team;
  GRand *rand;
  const Story *story;
  gboolean is_banned[TEAM_MAX][N_BANNED];
  gboolean is_unpromotable[TEAM_MAX];
} Simulation;

static guint
draw (Simulation *self, guint below)
{
  return g_rand_int_range (self->rand, 0, (gint32) below);
}

static TeamNode *
some_node (Simulation *self)
{
  return &self->team->nodes[draw (self, self->team->n_nodes)];
}

/* Returns whether the call succeeded. Without @name, the object is the cluster. */
static gboolean
call (Simulation *self,
      const char *kind,
      const char *name,
      const char *method,
      GVariant *arguments,
      const char *options)
{
  g_autoptr (GVariant) owned = arguments != NULL ? g_variant_ref_sink (arguments) : NULL;
  g_autofree char *object = g_strjoin (":", kind, name, NULL);
  g_autofree char *printed = owned != NULL ? g_variant_print (owned, FALSE) : g_strdup ("");

  team_note (self->team, "CHANGE %s %s %s", object, method, printed);
  return self->team->leader != 0 && team_do (self->team, self->team->leader, object, method, owned, options) == -1;
}

static gboolean
set_attribute (Simulation *self, TeamNode *node, const char *name, const char *value)
{
  return call (self, "cluster", NULL, "SetAttribute", g_variant_new ("(sss)", node->name, name, value), NULL);
}

static void
ban (Simulation *self)
{
  TeamNode *node = some_node (self);
  guint group = draw (self, N_BANNED);
  gboolean *is_banned = &self->is_banned[node->number - 1][group];

  if (set_attribute (self, node, groups[group], *is_banned ? "allowed" : "banned"))
    *is_banned = !*is_banned;
}

static void
change_score (Simulation *self)
{
  static const char *const scores[] = { "-1", "5", "10", "10", "100" };
  const char *score = PICK (self, scores);
  TeamNode *node = some_node (self);

  if (set_attribute (self, node, "master-db", score))
    self->is_unpromotable[node->number - 1] = *score == '-';
}

static void
move_group (Simulation *self)
{
  const char *group = PICK (self, groups);

  if (!g_str_equal (group, "vip"))
    call (self, "group", group, "Move", team_path (self->team, some_node (self)->name), NULL);
}

static void
prefer_node (Simulation *self)
{
  const char *group = PICK (self, groups);
  g_autofree char *path = cs_path_build (CS_OBJECT_NODE, some_node (self)->id);

  call (self, "group", group, "SetPreferredOwners", g_variant_new_parsed ("([%o],)", path), NULL);
  call (self, "group", group, "SetProperties", g_variant_new_parsed ("({'AutoFailback': <%b>},)", draw (self, 4) > 0),
        NULL);
}

static void
interrupt_group (Simulation *self)
{
  const char *group = PICK (self, groups);
  gboolean is_hold = draw (self, 2) == 0;

  call (self, "group", group, is_hold ? "Hold" : "Offline", NULL, NULL);
  ban (self);
  team_run (self->team, draw (self, 1000));
  call (self, "group", group, is_hold ? "Release" : "Online", NULL, NULL);
}

static void
drain_or_resume (Simulation *self)
{
  const char *node = some_node (self)->name;

  if (draw (self, 2) == 0)
    call (self, "node", node, "Pause", NULL, "{'drain': <true>}");
  else
    call (self, "node", node, "Resume", NULL, "{'failback': <'immediately'>}");
}

static MonitorState
get_state (TeamNode *node, const char *name)
{
  CsResource *resource = team_resource (node->team, MAX (node->team->leader, 1), name);
  TeamMonitor *monitor = g_hash_table_lookup (node->monitors, cs_resource_get_part_on (resource, node->id)->id);

  return monitor != NULL ? monitor->state : MONITOR_DOWN;
}

static void
break_resource (Simulation *self)
{
  static const char *const names[] = { "app", "app", "cron", "db", "prod" };
  const char *name = PICK (self, names);
  TeamNode *node = some_node (self);

  team_note (self->team, "FAULT %s is broken on %s", name, node->name);
  g_hash_table_add (node->broken, g_strdup (name));
  if (get_state (node, name) == MONITOR_UP)
    team_fail (self->team, node->number, name);
}

static void
break_promotion (Simulation *self)
{
  TeamNode *node = some_node (self);

  team_note (self->team, "FAULT %s cannot be promoted", node->name);
  node->promotion = draw (self, 2) == 0 ? PROMOTION_IS_REFUSED : PROMOTION_BREAKS;
}

/* One node at a time, so that the cluster keeps quorum. */
static void
lose_node (Simulation *self)
{
  Team *team = self->team;
  TeamNode *node = some_node (self);
  gboolean is_failure = draw (self, 2) == 0 && get_state (node, "fs") == MONITOR_UP
                        && team_group (team, node->number, "fs")->state == CS_GROUP_ONLINE;

  if (is_failure)
    team_fail (team, node->number, "fs");
  else
    team_disconnect (team, node->number);
  team_run (team, 20000);
  if (is_failure && node->is_on)
    team_violate (team, "%s is not fenced after the failure of fs", node->name);
  if (!node->is_connected)
    team_reconnect (team, node->number);
  if (!node->is_on)
    team_power_on (team, node->number);
  team_run (team, 1000);
}

static void
restart_service (Simulation *self)
{
  TeamNode *node = some_node (self);

  team_kill_service (self->team, node->number);
  team_start_service (self->team, node->number);
  team_run (self->team, 2000);
}

static void (*const steps[]) (Simulation *self) = {
  ban,
  ban,
  ban,
  ban,
  change_score,
  change_score,
  move_group,
  move_group,
  prefer_node,
  prefer_node,
  interrupt_group,
  drain_or_resume,
  drain_or_resume,
  break_resource,
  break_resource,
  break_promotion,
  lose_node,
  restart_service,
};

static gboolean
is_db_a_rival (const Simulation *self)
{
  return self->story->seed % 3 == 0;
}

static gboolean
does_cron_pull (const Simulation *self)
{
  return self->story->seed % 4 < 2 && self->story->mutation != NO_PULL;
}

static void
check_order_cb (TeamNode *node, const CsOrder *order)
{
  const char *name;
  gboolean is_rival = cs_anti_affinity_is_tagged (team_group (node->team, node->number, "db")->primaries->pdata[0]),
           is_primary = team_roles_count (node, "db") > 0;

  if (order->kind == CS_ORDER_PROMOTE && is_rival && get_state (node, "test") != MONITOR_DOWN)
    team_violate (node->team, "%s is promoted beside test", node->name);
  if (order->kind != CS_ORDER_ONLINE || !g_variant_lookup (order->config, "Name", "&s", &name))
    return;
  if ((g_str_equal (name, "prod") && get_state (node, "test") != MONITOR_DOWN)
      || (g_str_equal (name, "test") && (get_state (node, "prod") != MONITOR_DOWN || (is_rival && is_primary))))
    team_violate (node->team, "%s starts beside its rival on %s", name, node->name);
  if (g_str_equal (name, "app") && !is_primary)
    team_violate (node->team, "app starts without the primary on %s", node->name);
  if (g_str_equal (name, "web") && get_state (node, "fs") == MONITOR_STARTING)
    team_violate (node->team, "web starts before fs on %s", node->name);
}

static void
note_event_cb (TeamNode *author, GVariant *event)
{
  const char *message;

  if (g_variant_lookup (event, "rule", "&s", NULL) && g_variant_lookup (event, "message", "&s", &message))
    team_note (author->team, "EVENT %s", message);
}

static void
expect (Simulation *self, const char *name, gboolean can_run, const TeamNode *node)
{
  CsGroup *group = team_group (self->team, node->number, name);

  if (can_run && cs_group_is_desired (group) && *team_runs_on (self->team, name) == '\0')
    team_violate (self->team, "%s is down, although %s could run it: %s", name, node->name,
                  group->reason != NULL ? group->reason : cs_group_state_to_string (group->state));
}

static void
check_placement (Simulation *self)
{
  Team *team = self->team;
  g_autofree char *primary = team_list_primaries (team, "db");

  for (guint i = 0; i < team->n_nodes; i++)
    {
      TeamNode *node = &team->nodes[i];
      const gboolean *is_banned = self->is_banned[i];
      gboolean suits_all = !self->is_unpromotable[i] && !is_banned[APP] && !(does_cron_pull (self) && is_banned[CRON]);
      gboolean is_primary = g_str_equal (primary, node->name);

      if (!self->is_unpromotable[i] && *primary == '\0')
        team_violate (team, "db has no primary, although %s could be promoted", node->name);
      if (is_primary && get_state (node, "vip") != MONITOR_UP)
        team_violate (team, "vip is not with the primary on %s", node->name);
      expect (self, "app", suits_all || (is_primary && !is_banned[APP]), node);
      expect (self, "cron", (suits_all && does_cron_pull (self)) || (is_primary && !is_banned[CRON]), node);
      expect (self, "prod", !is_banned[PROD], node);
      expect (self, "test",
              !is_banned[TEST] && get_state (node, "prod") == MONITOR_DOWN && !(is_db_a_rival (self) && is_primary),
              node);
      expect (self, "vip", TRUE, node);
      expect (self, "web", TRUE, node);
    }
}

static guint
count_starts (const Team *team)
{
  guint count = 0;

  for (guint i = 0; i < team->n_nodes; i++)
    count += team->nodes[i].orders[CS_ORDER_ONLINE] + team->nodes[i].orders[CS_ORDER_PROMOTE];
  return count;
}

static void
come_to_rest (Simulation *self)
{
  Team *team = self->team;
  guint starts;

  for (guint i = 0; i < team->n_nodes; i++)
    {
      g_hash_table_remove_all (team->nodes[i].broken);
      team->nodes[i].promotion = PROMOTION_WORKS;
      if (cs_properties_get_boolean (
            &cs_model_get_node (team->nodes[team->leader - 1].model, team->nodes[i].id)->properties, CS_NODE_PAUSED))
        call (self, "node", team->nodes[i].name, "Resume", NULL, NULL);
    }
  team_run (team, 1000);
  /* Online is refused while no node can run the group. */
  for (guint i = 0; i < G_N_ELEMENTS (groups); i++)
    if (!cs_group_is_desired (team_group (team, team->leader, groups[i])))
      call (self, "group", groups[i], "Online", NULL, NULL);
  team_run (team, 4 * MINUTE_MS);
  check_placement (self);
  starts = count_starts (team);
  /* A decision that only this brings about was missed before. */
  for (guint i = 0; i < team->n_nodes; i++)
    {
      cs_engine_look (team->nodes[i].engine, &team->now);
      cs_due_mark_all (team->nodes[i].engine);
    }
  team_run (team, MINUTE_MS);
  if (count_starts (team) != starts)
    team_violate (team, "the cluster is not at rest");
}

/* The group has one resource of the same name. */
static void
create (Simulation *self, const char *name, const char *settings, const char *provider, const char *options)
{
  g_autofree char *text = g_strdup_printf (
    "('%s', {'FailoverPeriodMs': <@t 60000>, 'PlacementRules': <['forbid %s = banned']>%s})", name, name, settings);

  g_assert_true (call (self, "cluster", NULL, "CreateGroup", g_variant_new_parsed (text), NULL));
  g_assert_true (call (
    self, "group", name, "CreateResource",
    g_variant_new_parsed ("(%s, 'app', {'FenceOnFailure': <%b>, 'RetryPeriodOnFailureMs': <@u 60000>}, @a{sv} {})",
                          name, g_str_equal (name, "fs")),
    NULL));
  if (provider != NULL)
    g_assert_true (call (self, "group", name, "AddDependency",
                         g_variant_new ("(o)", team_group (self->team, 1, provider)->path), options));
}

static void
begin (Simulation *self)
{
  const char *pulls = "{'same-node': <true>, 'primary': <true>}";
  const char *follows = "{'same-node': <true>, 'primary': <true>, 'follow-only': <true>}";
  guint mutation = self->story->mutation;
  Team *team = self->team;

  team->fence_ms = 500;
  team->has_probes = self->story->seed % 5 == 0;
  team_start_all (team);
  call (self, "cluster", NULL, "CreateFenceDevice", g_variant_new_parsed ("('switch', 'fence_apc', @a{sv} {})"), NULL);
  create (self, "db",
          is_db_a_rival (self) ? ", 'Clone': <true>, 'PrimaryCount': <@u 1>, 'AntiAffinity': <['b']>"
                               : ", 'Clone': <true>, 'PrimaryCount': <@u 1>",
          NULL, NULL);
  create (self, "fs", ", 'Clone': <true>", NULL, NULL);
  create (self, "app", "", "db", mutation == NO_PULL ? follows : pulls);
  create (self, "cron", "", "db", does_cron_pull (self) ? pulls : follows);
  create (self, "vip", "", mutation == NO_PREFERENCE ? NULL : "db",
          "{'primary': <true>, 'optional': <true>, 'prefer-node': <true>}");
  create (self, "web", "", "fs", NULL);
  create (self, "prod",
          mutation == NO_PRIORITY ? ", 'AntiAffinity': <['a']>, 'Priority': <@u 1>" : ", 'AntiAffinity': <['a']>", NULL,
          NULL);
  create (self, "test", ", 'AntiAffinity': <['a', 'b']>, 'EnforceAntiAffinity': <true>, 'Priority': <@u 1000>", NULL,
          NULL);
  team_run (team, 100);
  team->on_event = note_event_cb;
  team->on_order = check_order_cb;
  for (guint i = 0; i < team->n_nodes; i++)
    {
      call (self, "node", team->nodes[i].name, "SetFenceLevels", g_variant_new_parsed ("([['switch']],)"), NULL);
      set_attribute (self, &team->nodes[i], "master-db", "10");
      ban (self);
    }
  for (guint i = 0; i < G_N_ELEMENTS (groups); i++)
    call (self, "group", groups[i], "Online", NULL, NULL);
  team_run (team, 3000);
}

static char *
run (const Story *story, guint64 *hash, char **trace)
{
  g_autoptr (Team) team = team_new (story->seed % 7 == 0 ? 4 : 3);
  g_autoptr (GRand) rand = g_rand_new_with_seed ((guint32) story->seed);
  Simulation self = { .team = team, .rand = rand, .story = story };

  team->trace = trace != NULL ? g_string_new (NULL) : NULL;
  team->steps = g_string_new (NULL);
  begin (&self);
  for (guint i = 0; i < story->steps && team->violation == NULL; i++)
    {
      team->chaos = story->seed * 1000003 + i;
      g_rand_set_seed (rand, (guint32) team->chaos);
      if (story->skips == NULL || !g_hash_table_contains (story->skips, GUINT_TO_POINTER (i)))
        {
          PICK (&self, steps) (&self);
          team_run (team, draw (&self, draw (&self, 3) == 0 ? 5000 : 200));
        }
      if ((i + 1) % STEPS_PER_ROUND == 0 && team->violation == NULL)
        come_to_rest (&self);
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
  static const guint64 known_seeds[] = { 20, 50 }; /* each once showed a fault */
  const StoryKind kind = { run, N_STEPS, N_MUTATIONS, 20, known_seeds, G_N_ELEMENTS (known_seeds) };

  return story_main (&kind, argc, argv);
}
