/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>

#include "share-definition.h"

static GVariant *
parse (const char *text)
{
  return g_variant_parse (G_VARIANT_TYPE_VARDICT, text, NULL, NULL, NULL);
}

START_TEST (a_share_becomes_one_section)
{
  g_autoptr (GVariant) properties =
    parse ("{'ShareName': <'Büro 2'>, 'Path': <'/srv/a b;#c'>, 'Remark': <'100% [done]'>, 'ReadOnly': <false>,"
           " 'Browseable': <true>, 'MaxUsers': <uint32 5>, 'ValidUsers': <['anna', '@CORP\\\\Domain Users']>,"
           " 'Options': <{'create mask': '0640'}>}");
  g_autoptr (GVariant) problems = share_definition_find_problems (properties);
  g_autofree char *section = share_definition_format (properties);

  ck_assert_uint_eq (g_variant_n_children (problems), 0);
  ck_assert_str_eq (
    section,
    "[Büro 2]\n  path = /srv/a b;#c\n  available = yes\n  comment = 100% [done]\n  read only = no\n  browseable = yes\n"
    "  max connections = 5\n  valid users = \"anna\" \"@CORP\\Domain Users\"\n  create mask = 0640\n");
}
END_TEST

static const char *const misread[][2] = {
  { "ShareName", "''" },
  { "ShareName", "'a]b'" },
  { "ShareName", "'*'" },
  { "ShareName", "'--debuglevel'" },
  { "ShareName", "'Global'" },
  { "ShareName", "'a\\nb'" },
  { "Path", "'srv'" },
  { "Path", "'/srv/%U'" },
  { "Path", "'/srv/a  b'" },
  { "Path", "'/srv\\\\'" },
  { "Remark", "'one\\n[two]'" },
  { "Remark", "'continued\\\\ '" },
  { "ValidUsers", "['a\" \"b']" },
  { "ValidUsers", "['']" },
  { "Options", "{'In Clude': '/etc/other'}" },
  { "Options", "{'[other]': 'x'}" },
  { "Options", "{'hosts allow': 'a\\rb'}" },
};

START_TEST (text_that_samba_would_misread_is_refused)
{
  g_autofree char *text = g_strdup_printf ("{'%s': <%s>}", misread[_i][0], misread[_i][1]);
  g_autoptr (GVariant) properties = parse (text), problems = share_definition_find_problems (properties), first = NULL;
  const char *property = NULL;

  ck_assert_msg (g_variant_n_children (problems) == 1, "%s", text);
  first = g_variant_get_child_value (problems, 0);
  g_variant_lookup (first, "property", "&s", &property);
  ck_assert_str_eq (property, misread[_i][0]);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("share definition");
  TCase *all = tcase_create ("all");
  SRunner *runner = srunner_create (suite);
  int failed;

  tcase_add_test (all, a_share_becomes_one_section);
  tcase_add_loop_test (all, text_that_samba_would_misread_is_refused, 0, G_N_ELEMENTS (misread));
  suite_add_tcase (suite, all);
  srunner_run_all (runner, CK_ENV);
  failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
