/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "sim-links.h"

/* Dependencies between the groups a, b and c in a quarter of the stories, dependencies of a on the clone d in half
 * of the stories that have it, and the rules about them. The rules look only at the monitors and the configuration,
 * never at what the engines record for each other. */

static const char *const groups[SIM_GROUPS] = { "a", "b", "c" };

/* The clone of sim-clones.c, and its promotable resource. */
#define CLONE "d"
#define DATABASE "d1"

gboolean
sim_links_are_used (const SimStory *story)
{
  return story->seed % 8 == 0 || story->seed % 8 == 5;
}

/* Returns: (nullable): the words of the dependency. A group depends only on earlier ones, and b always depends on a. */
static const char *
get_link (const SimStory *story, guint dependent, guint provider)
{
  static const char *const kinds[] = { "anywhere",           "same-node", "anywhere", "anywhere optional",
                                       "same-node optional", NULL,        NULL };
  SimRandom random = { story->seed * 41 + dependent * 7 + provider };

  if (!sim_links_are_used (story) || provider >= dependent)
    return NULL;
  return kinds[sim_random_draw (&random, dependent == 1 ? 4 : G_N_ELEMENTS (kinds))];
}

/* Returns: (nullable): the words of the dependency of a on the clone */
static const char *
get_clone_link (const SimStory *story)
{
  static const char *const kinds[] = { "same-node primary", "anywhere primary", "same-node", "same-node primary",
                                       "anywhere" };

  return story->seed % 16 == 15 ? kinds[story->seed / 16 % G_N_ELEMENTS (kinds)] : NULL;
}

static gboolean
has_word (const char *link, const char *word)
{
  return link != NULL && strstr (link, word) != NULL;
}

static gboolean
is_mandatory (const char *link)
{
  return link != NULL && !has_word (link, "optional");
}

/* Whether a and c must never share a node. */
static gboolean
has_rivals (const SimStory *story)
{
  return story->seed % 16 == 5 && story->n_nodes > 2 && !has_word (get_link (story, 2, 0), "same-node")
         && !has_word (get_link (story, 2, 1), "same-node");
}

static void
set (CsTransaction *transaction, guint group, const char *property, GVariant *value)
{
  g_autofree char *key = g_strdup_printf ("/groups/%s/%s", groups[group], property);

  cs_transaction_set (transaction, key, value);
}

void
sim_links_add (const SimStory *story, CsTransaction *transaction)
{
  for (guint i = 1; i < SIM_GROUPS && sim_links_are_used (story); i++)
    {
      GVariantBuilder links;

      g_variant_builder_init (&links, G_VARIANT_TYPE ("a{ss}"));
      for (guint j = 0; j < i; j++)
        if (get_link (story, i, j) != NULL)
          g_variant_builder_add (&links, "{ss}", groups[j], get_link (story, i, j));
      set (transaction, i, "DependsOn", g_variant_builder_end (&links));
    }
  if (get_clone_link (story) != NULL)
    set (transaction, 0, "DependsOn", g_variant_new_parsed ("{%s: %s}", CLONE, get_clone_link (story)));
  if (!has_rivals (story))
    return;
  set (transaction, 0, "AntiAffinity", g_variant_new_parsed ("['x']"));
  set (transaction, 2, "AntiAffinity", g_variant_new_parsed ("['x']"));
  set (transaction, 2, "EnforceAntiAffinity", g_variant_new_boolean (TRUE));
}

/* Counts the resources of the group that are in one of @states, a set of bits, on the node. */
static guint
count (Sim *sim, guint32 node, guint group, guint states)
{
  SimMachine *machine = sim->nodes[node].machine;
  guint found = 0;

  for (char digit = '1'; digit <= '2' && machine != NULL; digit++)
    {
      const char id[] = { *groups[group], digit, '\0' };
      TeamMonitor *monitor = g_hash_table_lookup (machine->host->monitors, id);

      found += monitor != NULL && (states & 1U << monitor->state) != 0 ? 1 : 0;
    }
  return found;
}

static gboolean
is_live (Sim *sim, guint32 node, guint group)
{
  return count (sim, node, group, 1U << MONITOR_STARTING | 1U << MONITOR_UP) > 0;
}

/*
 * News of a provider's failure takes time, so it need not be up at the moment when a dependent starts. But it must have
 * been up, on the right node, at some time since the dependent was last stopped.
 */
static void
check_start (Sim *sim, guint group, guint32 node)
{
  SimLinkState *state = &sim->links[group];
  const char *on_clone = group == 0 ? get_clone_link (sim->story) : NULL;

  if (state->is_excused && state->node == node)
    return;
  if (on_clone != NULL
      && sim->links[SIM_GROUPS].up_at[has_word (on_clone, "same-node") ? node : 0] <= state->stopped_at)
    sim_violate (sim, "group a starts on %u before its provider %s (%s)", node, CLONE, on_clone);
  for (guint i = 0; i < group; i++)
    {
      const char *link = get_link (sim->story, group, i);

      if (is_mandatory (link) && sim->links[i].up_at[has_word (link, "same-node") ? node : 0] <= state->stopped_at)
        sim_violate (sim, "group %s starts on %u before its provider %s", groups[group], node, groups[i]);
      sim->counts[SIM_COUNT_DEPENDENT_STARTED] += is_mandatory (link) ? 1 : 0;
    }
}

/* Notes where the clone is what a needs it to be. */
static void
look_at_clone (Sim *sim, const char *link)
{
  for (guint32 node = 1; node <= sim->n_nodes; node++)
    {
      SimMachine *machine = sim->nodes[node].machine;
      const TeamMonitor *monitor = machine != NULL ? team_find_instance (machine->host, DATABASE) : NULL;

      if (monitor != NULL && monitor->state == MONITOR_UP
          && (!has_word (link, "primary") || monitor->role == CS_ROLE_PRIMARY))
        sim->links[SIM_GROUPS].up_at[0] = sim->links[SIM_GROUPS].up_at[node] = sim->now + 1;
    }
}

/* After every step that can have started or stopped something. */
void
sim_links_check (Sim *sim)
{
  const char *on_clone = get_clone_link (sim->story);

  if (on_clone != NULL)
    look_at_clone (sim, on_clone);
  for (guint i = 0; i < SIM_GROUPS && (on_clone != NULL || sim_links_are_used (sim->story)); i++)
    {
      SimLinkState *state = &sim->links[i];
      guint32 live_on = 0;

      for (guint32 node = 1; node <= sim->n_nodes; node++)
        {
          if (count (sim, node, i, 1U << MONITOR_UP) == 2)
            state->up_at[0] = state->up_at[node] = sim->now + 1;
          live_on = is_live (sim, node, i) ? node : live_on;
        }
      if (live_on != 0 && (!state->is_live || state->node != live_on))
        check_start (sim, i, live_on);
      if (live_on == 0 && state->is_live)
        state->stopped_at = sim->now;
      if (live_on != 0 && (state->node != live_on || (state->up_at[0] > sim->now && state->excused_at < sim->now)))
        state->is_excused = FALSE;
      state->is_live = live_on != 0;
      state->node = live_on != 0 ? live_on : state->node;
      if (i == 2 && live_on != 0 && has_rivals (sim->story) && is_live (sim, live_on, 0))
        sim_violate (sim, "groups a and c share node %u", live_on);
    }
}

/* A resource of the group fails. Its restart in place is no new start of the group. */
void
sim_links_excuse (Sim *sim, guint group)
{
  sim->links[group].is_excused = TRUE;
  sim->links[group].excused_at = sim->now;
}

/* Whether the group and all its mandatory providers are to be online. */
gboolean
sim_links_allow (Sim *sim, CsModel *model, guint group)
{
  if (group == 0 && get_clone_link (sim->story) != NULL
      && !cs_properties_get_boolean (&cs_model_get_group (model, CLONE)->properties, CS_GROUP_PERSISTENT_STATE))
    return FALSE;
  for (guint i = 0; i < group; i++)
    if (is_mandatory (get_link (sim->story, group, i)) && !sim_links_allow (sim, model, i))
      return FALSE;
  return cs_properties_get_boolean (&cs_model_get_group (model, groups[group])->properties, CS_GROUP_PERSISTENT_STATE);
}

/* Returns: (transfer full) (nullable): which tied groups are apart in the end */
char *
sim_links_find_unrest (Sim *sim, CsModel *model)
{
  for (guint i = 1; i < SIM_GROUPS; i++)
    for (guint j = 0; j < i; j++)
      if (has_word (get_link (sim->story, i, j), "same-node") && sim_links_allow (sim, model, i)
          && !g_str_equal (cs_group_get_owner (cs_model_get_group (model, groups[i])),
                           cs_group_get_owner (cs_model_get_group (model, groups[j]))))
        return g_strdup_printf ("groups %s and %s are apart in the end", groups[i], groups[j]);
  return NULL;
}
