/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-clone.h"
#include "cs-commit.h"
#include "outside-fixture.h"

OutsideNetwork net;

typedef struct
{
  guint64 incarnation, ticket;
  GVariant *output;
} Answer;

static gboolean
is_in (guint set, guint number)
{
  return (set & (1U << number)) != 0;
}

static gboolean
reaches (guint from, guint to)
{
  return to != 0 && team->nodes[to - 1].is_on && !is_in (net.dead, from) && !is_in (net.dead, to);
}

static guint
find_holder (const char *address)
{
  guint number = (guint) g_ascii_strtoull (strrchr (address, '.') + 1, NULL, 10);

  if (number > team->n_nodes)
    address = cs_group_get_shown_owner (team_group (team, team->leader, net.group));
  return number <= team->n_nodes ? number : (guint) g_ascii_strtoull (address, NULL, 10);
}

static GVariant *
observe_path (guint number, GVariant *input)
{
  g_autofree char *own = g_strdup_printf ("10.0.0.%u", number);
  guint level = is_in (net.dead | net.no_gateway, number) ? CS_GATEWAY_SILENT : CS_GATEWAY_ANSWERS;
  const char *peer = "";

  if (is_in (net.unnumbered, number))
    return g_variant_new_parsed ("{'own-address': <''>}");
  g_variant_lookup (input, "peer", "&s", &peer);
  return g_variant_new_parsed (
    "{'own-address': <%s>, 'gateway': <'10.0.0.254'>, 'gateway-level': <%u>, 'peer-answers': <%b>}", own,
    net.has_gateway ? level : CS_GATEWAY_NO_ROUTE, *peer != '\0' && reaches (number, find_holder (peer)));
}

static CsRequestResult
observe_request (guint number, GVariant *input)
{
  gboolean is_port_only;
  const char *address;
  guint holder;

  g_variant_lookup (input, "address", "&s", &address);
  g_variant_lookup (input, "port-only", "b", &is_port_only);
  holder = find_holder (address);
  if (!reaches (number, holder) || is_in (net.closed, holder) || is_in (net.muzzled, number))
    return CS_REQUEST_BLOCKED;
  return is_port_only ? CS_REQUEST_RESET : net.answer;
}

static void
answer_free (gpointer data)
{
  g_variant_unref (((Answer *) data)->output);
  g_free (data);
}

static void
answer_cb (Team *self, TeamNode *node, gpointer data)
{
  const Answer *answer = data;

  if (node->engine != NULL && node->incarnation == answer->incarnation)
    cs_engine_observed (node->engine, answer->ticket, answer->output, &self->now);
}

static void
observe_cb (CsAction *action, gpointer user_data)
{
  TeamNode *node = user_data;
  Answer answer = { node->incarnation, action->ticket };
  CsRequestResult result = CS_REQUEST_PASSED;
  g_autoptr (GVariant) input = NULL;
  const char *verb;

  net.n_observations++;
  g_variant_get (action->status, "(&s&s@a{sv})", NULL, &verb, &input);
  if (g_str_equal (verb, CS_OBSERVE_REQUEST))
    result = observe_request (node->number, input);
  answer.output = g_variant_ref_sink (g_str_equal (verb, CS_OBSERVE_PATH)
                                        ? observe_path (node->number, input)
                                        : g_variant_new_parsed ("{'result': <%u>, 'message': <'no answer'>}", result));
  team_later (team, result == CS_REQUEST_BLOCKED ? 1500 : 5, node, answer_cb, g_memdup2 (&answer, sizeof answer),
              answer_free);
}

static void
event_cb (TeamNode *author, GVariant *event)
{
  const char *kind = "";

  g_variant_lookup (event, "kind", "&s", &kind);
  net.n_moves += g_str_equal (kind, "failover");
}

/* All nodes learn what node @number says about its interface. */
static void
tell_links (guint number)
{
  g_autoptr (GVariant) links = NULL;
  GVariantBuilder heard;

  g_variant_builder_init (&heard, G_VARIANT_TYPE ("a(uu)"));
  for (guint other = 1; other <= team->n_nodes; other++)
    if (other != number && reaches (number, other))
      g_variant_builder_add (&heard, "(uu)", other, 100);
  links = g_variant_ref_sink (
    g_variant_new_parsed ("[(@u 0, '10.0.0.1', @u 24, 'eth0', 'up', %@a(uu))]", g_variant_builder_end (&heard)));
  for (guint i = 0; i < team->n_nodes; i++)
    if (team->nodes[i].engine != NULL)
      {
        cs_model_set_links (team->nodes[i].model, team->nodes[number - 1].id,
                            team->nodes[number - 1].is_on ? links : NULL);
        team_flush (&team->nodes[i]);
      }
}

/* The nodes notice it one after another. */
void
outside_kill_ports (guint dead)
{
  net.dead = dead;
  for (guint number = 1; number <= team->n_nodes && net.has_links; number++)
    {
      tell_links (number);
      team_run (team, 400);
    }
}

static void
give_addresses (void)
{
  CsTransaction *change = cs_transaction_new ();

  for (guint i = 0; i < team->n_nodes; i++)
    {
      g_autofree char *key = g_strdup_printf ("/nodes/%u/Addresses", i + 1),
                      *own = g_strdup_printf ("10.0.0.%u", i + 1);

      cs_transaction_set (change, key, g_variant_new_parsed ("[%s]", own));
    }
  cs_engine_commit_own (team->nodes[0].engine, change, NULL, "");
  team_flush (&team->nodes[0]);
  team_run (team, 500);
  outside_kill_ports (0);
}

void
outside_begin (guint n_nodes, gboolean has_links, gboolean has_gateway)
{
  g_clear_pointer (&team, team_free);
  team = team_new (n_nodes);
  memset (&net, 0, sizeof net);
  net.host = *team_get_loop (&team->nodes[0]).host;
  net.host.observe = observe_cb;
  net.has_links = has_links;
  net.has_gateway = has_gateway;
  net.answer = CS_REQUEST_PASSED;
  net.group = "web";
  team->host = &net.host;
  team->on_event = event_cb;
  team->has_probes = TRUE;
  team_add_type (team, "{'Name': <'vip'>, 'Module': <'/v.so'>, 'Class': <'network'>, "
                       "'Properties': <[('Address', 's', <''>, int64 0, int64 0, '', '', uint32 0, 'Address'), "
                       "('CheckCommand', 's', <''>, int64 0, int64 0, '', '', uint32 0, 'Check')]>}");
  for (guint i = 0; i < n_nodes; i++)
    {
      g_strfreev (team->nodes[i].types);
      team->nodes[i].types = g_strsplit ("app vip", " ", -1);
    }
  team_start_all (team);
  team_add_fencing ();
  if (has_links)
    give_addresses ();
}

void
outside_add_address (const char *name, const char *address, const char *common)
{
  g_autofree char *group = g_strconcat ("group:", net.group, NULL);

  ck_assert_fine (team_do (
    team, 1, group, "CreateResource",
    g_variant_new_parsed ("(%s, 'vip', %@a{sv}, {'Address': <%s>})", name, g_variant_new_parsed (common), address),
    NULL));
}

void
outside_start_web (const char *settings)
{
  team_make (team, "web", 1);
  outside_add_address ("vip", "10.0.0.80", "@a{sv} {}");
  ck_assert_fine (team_do (team, 1, "resource:web-0", "SetDependencyExpression", g_variant_new ("(s)", "vip"), NULL));
  if (settings != NULL)
    team_set ("resource:web-0", settings);
  ck_assert_fine (team_ask ("web", "Online"));
  team_run (team, 20000);
  ck_assert_owner ("web", "n1");
}

void
outside_expect (guint ms, const char *owner, guint n_moves, const char *problems)
{
  g_autofree char *found = NULL;

  team_run (team, ms);
  found = team_list_problems (team->leader);
  ck_assert_str_eq (team_owner (team, net.group), owner);
  ck_assert_uint_eq (net.n_moves, n_moves);
  if (problems != NULL)
    ck_assert_str_eq (
      g_str_has_prefix (found, "quorum-at-risk") ? g_strchug (found + strlen ("quorum-at-risk")) : found, problems);
}
