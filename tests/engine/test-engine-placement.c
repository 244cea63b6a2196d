/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-engine.h"
#include "cs-placement.h"
#include "team-check.h"

/* Who gets a group: given nodes, a group and where it comes from; expected: the node and the rule. */

typedef struct
{
  const char *what;
  const char *nodes;      /* one letter for each, from n1 on: u up, d down, p paused, s stopped, w hosts nothing, m without the module */
  const char *preferred;  /* numbers */
  const char *possible;   /* numbers; "": all */
  const char *crowded;    /* numbers of nodes with a group that shares a word */
  const char *loads;      /* one digit for each node: groups that are online there */
  const char *failed;     /* numbers of nodes where it failed within the period */
  CsPlaceCase which;
  const char *from;       /* number, or "" */
  const char *node;       /* number, or "": none is possible; "?": any that is */
  const char *rule;
} Row;

static const Row rows[] = {
  /* Microsoft's example: A to F joined in that order; preferred A, C, E; so the list is A C E B D F */
  { "a failure on the second of the list", "uuuuuu", "135", "", "", "", "", CS_PLACE_FAILURE, "3", "5", "PreferredOwners" },
  { "a failure on the last preferred one", "uuuuuu", "135", "", "", "", "", CS_PLACE_FAILURE, "5", "2", "PreferredOwners" },
  { "a failure at the end of the list", "uuuuuu", "135", "", "", "", "", CS_PLACE_FAILURE, "6", "1", "PreferredOwners" },
  { "a failure, the next is down", "uuuudu", "135", "", "", "", "", CS_PLACE_FAILURE, "3", "2", "PreferredOwners" },
  { "a failure without a list", "uuu", "", "", "", "", "", CS_PLACE_FAILURE, "2", "3", "NextNode" },
  { "a failure without a list, round", "uuu", "", "", "", "", "", CS_PLACE_FAILURE, "3", "1", "NextNode" },
  { "a failure, it failed on the next one", "uuu", "", "", "", "", "2", CS_PLACE_FAILURE, "1", "3", "NextNode" },
  { "a failure, it failed everywhere", "uuu", "", "", "", "", "23", CS_PLACE_FAILURE, "1", "", NULL },
  { "a failure of a cluster of one", "u", "", "", "", "", "", CS_PLACE_FAILURE, "1", "", NULL },
  { "node loss goes down the list", "uuuuuu", "135", "", "", "", "", CS_PLACE_NODE_LOSS, "1", "3", "PreferredOwners" },
  { "node loss without a list: the fewest groups", "duuu", "", "", "", "0312", "", CS_PLACE_NODE_LOSS, "1", "3", "FewestGroups" },
  { "node loss, a node where it just failed is the last resort", "duu", "", "", "", "034", "2", CS_PLACE_NODE_LOSS, "1", "3", "NoObstacle" },
  { "node loss, a node where it just failed is not barred", "duu", "", "", "", "034", "23", CS_PLACE_NODE_LOSS, "1", "2", "FewestGroups" },
  { "the best: the top of the list", "uuu", "32", "", "", "", "", CS_PLACE_BEST, "1", "3", "PreferredOwners" },
  { "the best: not where it is", "uuu", "32", "", "", "", "", CS_PLACE_BEST, "3", "2", "PreferredOwners" },
  { "the best: no preferred one is up", "uduu", "2", "", "", "0021", "", CS_PLACE_BEST, "1", "4", "FewestGroups" },
  { "the best: none but its own", "uddd", "", "", "", "", "", CS_PLACE_BEST, "1", "", NULL },
  { "a start: the first preferred one", "uuu", "2", "", "", "", "", CS_PLACE_START, "3", "2", "PreferredOwners" },
  { "a start: who had it last", "uuu", "", "", "", "110", "", CS_PLACE_START, "1", "1", "LastOwner" },
  { "a start: who had it last is gone", "duu", "", "", "", "021", "", CS_PLACE_START, "1", "3", "FewestGroups" },
  { "a start of what nobody had", "uu", "", "", "", "10", "", CS_PLACE_START, "", "2", "FewestGroups" },
  { "paused, stopped and witness nodes get nothing", "upswu", "234", "", "", "", "", CS_PLACE_BEST, "1", "5", "FewestGroups" },
  { "nobody who could", "upsw", "", "", "", "", "", CS_PLACE_BEST, "1", "", NULL },
  { "only possible owners", "uuu", "2", "13", "", "", "", CS_PLACE_BEST, "1", "3", "FewestGroups" },
  { "only where the module is", "umu", "2", "", "", "", "", CS_PLACE_BEST, "1", "3", "FewestGroups" },
  { "apart from those with a word in common", "uuu", "", "", "2", "005", "", CS_PLACE_BEST, "1", "3", "FewestGroups" },
  { "also against the list", "uuu", "23", "", "2", "", "", CS_PLACE_FAILURE, "1", "3", "PreferredOwners" },
  { "together when there is no other", "uud", "", "", "2", "", "", CS_PLACE_BEST, "1", "2", "FewestGroups" },
  { "the same load: any, but always the same", "uuuu", "", "", "", "1111", "", CS_PLACE_NODE_LOSS, "1", "?", "FewestGroups" },
};

static void
put (CsTree     *tree,
     const char *folder,
     const char *id,
     const char *property,
     GVariant   *value)
{
  g_autofree char *key = g_strdup_printf ("/%s/%s/%s", folder, id, property);

  cs_tree_set (tree, key, value, 1);
}

static GVariant *
numbers (const char *text)
{
  GVariantBuilder builder;

  g_variant_builder_init (&builder, G_VARIANT_TYPE_STRING_ARRAY);
  for (; *text != '\0'; text++)
    g_variant_builder_add_value (&builder, g_variant_new_take_string (g_strdup_printf ("%c", *text)));
  return g_variant_builder_end (&builder);
}

static void
put_node (CsTree        *tree,
          CsMembership  *membership,
          guint          number,
          char           kind)
{
  g_autofree char *id = g_strdup_printf ("%u", number), *name = g_strdup_printf ("n%u", number);
  CsMember *member;

  put (tree, "nodes", id, "Name", g_variant_new_string (name));
  put (tree, "nodes", id, "Membership", g_variant_new_string (kind == 'd' ? CS_MEMBERSHIP_DOWN : CS_MEMBERSHIP_UP));
  put (tree, "nodes", id, "Incarnation", g_variant_new_uint64 (1));
  if (kind == 'p')
    put (tree, "nodes", id, "Paused", g_variant_new_boolean (TRUE));
  if (kind == 's')
    put (tree, "nodes", id, "Stopped", g_variant_new_boolean (TRUE));
  if (kind == 'd')
    return;
  member = cs_member_new (id);
  member->incarnation = 1;
  member->can_host = kind != 'w';
  member->is_synced = TRUE;
  member->types = g_strsplit (kind == 'm' ? "other" : "app", " ", -1);
  g_ptr_array_add (membership->members, member);
}

static void
put_others (CsTree     *tree,
            const Row  *row)
{
  for (guint i = 0; row->crowded[i] != '\0'; i++)
    {
      g_autofree char *id = g_strdup_printf ("crowd%u", i);

      put (tree, "groups", id, "Name", g_variant_new_string (id));
      put (tree, "groups", id, "Owner", g_variant_new_take_string (g_strdup_printf ("%c", row->crowded[i])));
      put (tree, "groups", id, "AntiAffinity", g_variant_new_parsed ("['db']"));
    }
  for (guint i = 0; row->loads[i] != '\0'; i++)
    for (guint j = 0; j < (guint) (row->loads[i] - '0'); j++)
      {
        g_autofree char *id = g_strdup_printf ("load%u-%u", i, j);

        put (tree, "groups", id, "Name", g_variant_new_string (id));
        put (tree, "groups", id, "Owner", g_variant_new_take_string (g_strdup_printf ("%u", i + 1)));
        put (tree, "groups", id, "PersistentState", g_variant_new_boolean (TRUE));
      }
}

static void
put_group (CsTree        *tree,
           const Row     *row,
           const CsClock *now)
{
  GVariantBuilder failovers;

  put (tree, "groups", "g", "Name", g_variant_new_string ("g"));
  put (tree, "groups", "g", "Owner", g_variant_new_string (row->from));
  put (tree, "groups", "g", "PreferredOwners", numbers (row->preferred));
  put (tree, "groups", "g", "AntiAffinity", g_variant_new_parsed ("['db']"));
  g_variant_builder_init (&failovers, G_VARIANT_TYPE ("a(xsb)"));
  for (guint i = 0; row->failed[i] != '\0'; i++)
    {
      g_autofree char *node = g_strdup_printf ("%c", row->failed[i]);

      g_variant_builder_add (&failovers, "(xsb)", now->wall_us - 1000, node, TRUE);
    }
  put (tree, "groups", "g", "Failovers", g_variant_builder_end (&failovers));
  put (tree, "resources", "r", "Name", g_variant_new_string ("r"));
  put (tree, "resources", "r", "Type", g_variant_new_string ("app"));
  put (tree, "resources", "r", "Group", g_variant_new_string ("g"));
  put (tree, "resources", "r", "PossibleOwners", numbers (row->possible));
}

/* The same on every node: @local is whose engine is asked. */
static char *
choose (const Row   *row,
        const char  *local,
        char       **rule)
{
  const CsClock now = { G_USEC_PER_SEC, G_GINT64_CONSTANT (1700000000000000) };
  g_autoptr(CsModel) model = cs_model_new (local);
  g_autoptr(CsEngine) engine = cs_engine_new (model);
  g_autoptr(CsMembership) membership = cs_membership_new ();
  g_autoptr(CsPlacement) placement = NULL;
  g_auto(CsPlace) place = { NULL };

  for (guint i = 0; row->nodes[i] != '\0'; i++)
    put_node (cs_model_get_tree (model), membership, i + 1, row->nodes[i]);
  put_group (cs_model_get_tree (model), row, &now);
  put_others (cs_model_get_tree (model), row);
  cs_model_load (model, 1);
  cs_engine_set_membership (engine, membership, &now);
  placement = cs_placement_new (engine, NULL);
  cs_placement_choose (placement, cs_model_get_group (model, "g"), row->which, row->from, &place);
  ck_assert_msg ((place.node == NULL) == (place.why_not != NULL), "%s: no reason is given", row->what);
  *rule = g_strdup (place.node != NULL ? place.rule : NULL);
  return g_strdup (place.node != NULL ? place.node->id : "");
}

START_TEST (the_node_that_the_rules_name_is_chosen)
{
  const Row *row = &rows[_i];
  g_autofree char *rule = NULL, *node = choose (row, "1", &rule), *other_rule = NULL, *other = choose (row, "2", &other_rule);

  ck_assert_msg (g_str_equal (row->node, "?") ? *node != '\0' : g_str_equal (node, row->node), "%s: “%s” in place of “%s”", row->what, node, row->node);
  ck_assert_msg (g_strcmp0 (rule, row->rule) == 0, "%s: by %s in place of %s", row->what, rule, row->rule);
  ck_assert_msg (g_str_equal (node, other), "%s: another node chooses “%s” in place of “%s”", row->what, other, node);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("engine-placement");
  TCase *cases = tcase_create ("rows");
  SRunner *runner;
  int failed;

  tcase_add_loop_test (cases, the_node_that_the_rules_name_is_chosen, 0, G_N_ELEMENTS (rows));
  suite_add_tcase (suite, cases);
  runner = srunner_create (suite);
  srunner_run_all (runner, CK_ENV);
  failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
