/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>

#include "cli-columns.h"
#include "cli-contract.h"
#include "cli-exit.h"
#include "cli-json.h"
#include "cli-table.h"
#include "cli-value.h"
#include "cluster-plain-value.h"

START_TEST (values_are_understood)
{
  static const struct { const char *name; const char *type; const char *unit; const char *text; const char *value; } cases[] = {
    { "A", "s", NULL, "10s", "'10s'" }, { "A", "b", NULL, "yes", "true" }, { "A", "b", NULL, "OFF", "false" }, { "A",
                                                                                                                 "u", NULL, "12", "12" },
    { "A", "u", NULL, "never", "4294967295" }, { "AMs", "u", NULL, "10s", "10000" }, { "AMs", "t", NULL, "6h",
                                                                                       "21600000" },
    { "A", "u", "s", "2min", "120" }, { "A", "u", "ms", "2min", "120000" }, { "AMs", "u", NULL, "17", "17" }, { "A",
                                                                                                                "i", NULL, "-3", "-3" },
    { "A", "as", NULL, "a,b\\,c", "['a', 'b,c']" }, { "A", "as", NULL, "", "[]" }, { "A", "as", NULL, "['x']",
                                                                                     "['x']" },
    { "A", "(ii)", NULL, "22-6", "(22, 6)" }, { "A", "(ii)", NULL, "none", "(-1, -1)" }, { "A", "d", NULL, "1.5",
                                                                                           "1.5" },
    { "A", "a{sv}", NULL, "{'a': <1>}", "{'a': <1>}" },
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr(GError) error = NULL;
      g_autoptr(GVariant) value = cli_value_parse (cases[i].name, cases[i].type, cases[i].unit, cases[i].text, &error);
      g_autofree char *printed = NULL;

      ck_assert_msg (value != NULL, "%s: %s", cases[i].text, error != NULL ? error->message : "");
      ck_assert_str_eq (g_variant_get_type_string (value), cases[i].type);
      printed = g_variant_print (value, FALSE);
      ck_assert_str_eq (printed, cases[i].value);
    }
}
END_TEST

START_TEST (other_words_are_no_values)
{
  static const struct { const char *type; const char *text; } cases[] = {
    { "b", "maybe" }, { "u", "-1" }, { "u", "4294967296" }, { "u", "" }, { "u", "1 2" }, { "(ii)", "22" }, { "zz",
                                                                                                             "1" }, { "*", "1" }, { "", "1" },
    { "a{sv}", "{" }, { "s", "\xff" }, { "y", "256" }, { "as", "['x'" },
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr(GError) error = NULL;
      g_autoptr(GVariant) value = cli_value_parse ("A", cases[i].type, NULL, cases[i].text, &error);

      ck_assert_msg (value == NULL, "%s as %s", cases[i].text, cases[i].type);
      ck_assert (g_error_matches (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE));
    }
}
END_TEST

START_TEST (what_is_shown_can_be_written)
{
  static const struct { const char *name; const char *type; const char *value; } cases[] = {
    { "AMs", "u", "90061" }, { "AMs", "u", "4294967295" }, { "AMs", "t", "21600000" }, { "A", "u",
                                                                                         "4294967295" }, { "A", "b",
                                                                                                           "true" },
    { "A", "(ii)", "(-1, -1)" }, { "A", "(ii)", "(22, 6)" }, { "A", "as", "['a,b', 'c\"d']" }, { "A", "as",
                                                                                                 "@as []" }, { "A", "s",
                                                                                                               "'it\\'s'" }, { "A", "i", "-7" },
    { "A", "ay", "b'x'" },
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr(GVariant) value = g_variant_parse (G_VARIANT_TYPE (cases[i].type), cases[i].value, NULL, NULL, NULL);
      g_autoptr(GVariant) again = NULL;
      g_autofree char *text = cluster_plain_value_format (cases[i].name, NULL, value);

      again = cli_value_parse (cases[i].name, cases[i].type, NULL, text, NULL);
      ck_assert_msg (again != NULL && g_variant_equal (value, again), "%s: %s", cases[i].value, text);
    }
}
END_TEST

START_TEST (names_of_properties_are_understood)
{
  ck_assert (cli_contract_names_match ("FailoverPeriodMs", "failover-period"));
  ck_assert (cli_contract_names_match ("FailoverPeriodMs", "FailoverPeriodMs"));
  ck_assert (cli_contract_names_match ("FailoverPeriodMs", "failover_period_ms"));
  ck_assert (!cli_contract_names_match ("FailoverPeriodMs", "failover"));
  ck_assert (!cli_contract_names_match ("Name", ""));
}
END_TEST

START_TEST (the_contract_is_compiled_in)
{
  for (const CliKind *kind = cluster_kinds; kind->noun != NULL; kind++)
    {
      g_autofree char *columns = g_strconcat (cli_columns[kind->id].normal, ",", cli_columns[kind->id].wide, NULL);
      g_auto(GStrv) names = g_strsplit (columns, ",", -1);

      ck_assert_ptr_nonnull (cli_contract_get_interface (kind));
      for (guint i = 0; names[i] != NULL; i++)
        ck_assert_msg (*names[i] == '\0' || g_str_equal (names[i], "Id")
                       || cli_contract_find_property (kind, names[i]) != NULL, "%s has no %s", kind->noun, names[i]);
      for (guint i = 0; kind->name != NULL && cli_contract_get_interface (kind)->properties[i] != NULL; i++)
        {
          g_autofree char *doc = cli_contract_get_doc (kind, cli_contract_get_interface (kind)->properties[i]->name);

          ck_assert_msg (doc != NULL && *doc != '\0', "%s", cli_contract_get_interface (kind)->properties[i]->name);
        }
    }
}
END_TEST

START_TEST (json_keys_are_stable)
{
  static const struct { const char *name; const char *key; } cases[] = {
    { "FailoverPeriodMs", "failover_period_ms" }, { "duration-ms", "duration_ms" }, { "Id", "id" }, { "name",
                                                                                                      "name" }, { "IsAlivePollIntervalMs", "is_alive_poll_interval_ms" },
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autofree char *key = cli_json_make_key (cases[i].name);

      ck_assert_str_eq (key, cases[i].key);
    }
}
END_TEST

START_TEST (any_value_is_valid_json)
{
  static const char *const cases[] = {
    "nan", "@t 18446744073709551615", "'\\u0000x'", "[byte 0xff]", "{1: 'a'}", "(1, 'a', [<2>])", "@mi nothing", "objectpath '/'", "-9223372036854775808", "@a{sv} {}",
    "{'a\"\\n': <'\\u001b'>}",
  };
  g_autoptr(CliModel) model = cli_model_new ();

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr(GVariant) value = g_variant_parse (g_str_equal (cases[i], "nan")
                                                   ? G_VARIANT_TYPE_DOUBLE : g_str_has_prefix (cases[i],
                                                                                               "-9") ? G_VARIANT_TYPE_INT64 : NULL,
                                                   cases[i], NULL, NULL, NULL);
      g_autoptr(JsonNode) node = NULL, again = NULL;
      g_autofree char *text = NULL;

      if (value == NULL)
        continue; /* GVariant has no such text: a string with a zero in it */
      node = cli_json_from_variant (model, NULL, value);
      text = json_to_string (node, FALSE);
      again = json_from_string (text, NULL);
      ck_assert_msg (again != NULL, "%s: %s", cases[i], text);
    }
}
END_TEST

START_TEST (text_is_cut_where_people_would)
{
  CliTerminal terminal = { .has_unicode = TRUE };
  g_autofree char *clean = cli_terminal_clean (&terminal, "a\033[31m\nb\xff");
  g_autofree char *cut = cli_terminal_cut (&terminal, "日本語テキスト", 7);

  ck_assert_ptr_null (strchr (clean, '\033'));
  ck_assert_ptr_null (strchr (clean, '\n'));
  ck_assert (g_utf8_validate (clean, -1, NULL));
  ck_assert_str_eq (cut, "日本語…");
  ck_assert_int_eq (cli_terminal_measure ("日本語"), 6);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("cli-value");
  TCase *tcase = tcase_create ("value");
  SRunner *runner;
  int failed;

  tcase_add_test (tcase, values_are_understood);
  tcase_add_test (tcase, other_words_are_no_values);
  tcase_add_test (tcase, what_is_shown_can_be_written);
  tcase_add_test (tcase, names_of_properties_are_understood);
  tcase_add_test (tcase, the_contract_is_compiled_in);
  tcase_add_test (tcase, json_keys_are_stable);
  tcase_add_test (tcase, any_value_is_valid_json);
  tcase_add_test (tcase, text_is_cut_where_people_would);
  suite_add_tcase (suite, tcase);
  runner = srunner_create (suite);
  srunner_run_all (runner, CK_ENV);
  failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
