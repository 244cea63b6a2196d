/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>
#include <string.h>

#include "cs-rule-syntax.h"

static const struct
{
  const char *rule;
  gboolean excludes;
  int score;
} valid[] = {
  { "require pingd > 9", FALSE, 0 },
  { "require pingd>=10.5", TRUE, 0 },
  { "REQUIRE pingd gte 10 AND pingd lte 10.0", FALSE, 0 },
  { "require pingd < INFINITY and pingd > -INFINITY", FALSE, 0 },
  { "require site > dallas", FALSE, 0 },
  { "require site == 'east coast'", FALSE, 0 },
  { "require \"or\" = and", FALSE, 0 },
  { "require missing != 1", FALSE, 0 },
  { "require missing < 1", TRUE, 0 },
  { "forbid not defined missing", TRUE, 0 },
  { "forbid defined site or defined missing and pingd = 0", TRUE, 0 },
  { "forbid (defined site or defined missing) and pingd = 0", FALSE, 0 },
  { "prefer pingd = 10", FALSE, CS_RULE_DEFAULT_WEIGHT },
  { "prefer pingd = 11 weight 7", FALSE, 0 },
  { "avoid not (pingd = 11) weight 1000000", FALSE, -1000000 },
  { "prefer highest pingd", FALSE, 10 },
  { "prefer highest site", FALSE, 0 },
};

static const char *const invalid[][2] = {
  { "", "expected require" },
  { "pingd > 0", "at “pingd > 0”" },
  { "require", "incomplete" },
  { "require pingd", "expected one of" },
  { "require pingd => 1", "at “=> 1”" },
  { "require pingd >", "expected a value" },
  { "require site = east coast", "at “coast”" },
  { "require site = 'east", "closing quote" },
  { "require (a = 1", "closing parenthesis" },
  { "require a = 1)", "end of the rule" },
  { "require a = 1 weight 5", "end of the rule" },
  { "require #kind = cluster", "name of an attribute" },
  { "prefer a = 1 weight 0", "weight" },
  { "prefer highest", "name of an attribute" },
  { "forbid ((((((((((((((((((((((((((((((((((a = 1", "nested" },
};

static const char *
look_up_cb (const char *name, gpointer user_data)
{
  static const char *const values[][2] = { { "pingd", "10" }, { "site", "east coast" }, { "or", "and" } };

  for (guint i = 0; i < G_N_ELEMENTS (values); i++)
    if (g_str_equal (name, values[i][0]))
      return values[i][1];
  return NULL;
}

START_TEST (valid_rules_are_evaluated)
{
  CsRuleResult result;

  ck_assert (cs_rule_evaluate (valid[_i].rule, look_up_cb, NULL, &result, NULL));
  ck_assert_int_eq (result.excludes, valid[_i].excludes);
  ck_assert_int_eq (result.score, valid[_i].score);
}
END_TEST

START_TEST (invalid_rules_are_explained)
{
  g_autoptr (GError) error = NULL;
  CsRuleResult result;

  ck_assert (!cs_rule_evaluate (invalid[_i][0], look_up_cb, NULL, &result, &error));
  ck_assert_msg (strstr (error->message, invalid[_i][1]) != NULL, "%s", error->message);
}
END_TEST

START_TEST (the_length_is_limited)
{
  g_autofree char *value = g_strnfill (CS_RULE_BYTES_MAX - strlen ("forbid a = "), 'x');
  g_autofree char *longest = g_strconcat ("forbid a = ", value, NULL), *too_long = g_strconcat (longest, "x", NULL);
  CsRuleResult result;

  ck_assert (cs_rule_evaluate (longest, NULL, NULL, &result, NULL));
  ck_assert (!cs_rule_evaluate (too_long, NULL, NULL, &result, NULL));
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("rule-syntax");
  TCase *tcase = tcase_create ("rule-syntax");
  SRunner *runner = srunner_create (suite);
  int n_failed;

  tcase_add_loop_test (tcase, valid_rules_are_evaluated, 0, G_N_ELEMENTS (valid));
  tcase_add_loop_test (tcase, invalid_rules_are_explained, 0, G_N_ELEMENTS (invalid));
  tcase_add_test (tcase, the_length_is_limited);
  suite_add_tcase (suite, tcase);
  srunner_set_fork_status (runner, CK_NOFORK);
  srunner_run_all (runner, CK_NORMAL);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
