/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <libintl.h>
#include <locale.h>
#include <string.h>

#include "admin-remedy-list.h"
#include "client-fixture.h"
#include "cluster-catalog.h"
#include "cluster-format.h"
#include "cluster-plain-advice.h"
#include "cluster-translate.h"

/* Every message that advises a command gives the same remedies in all languages.
 * usage: test-administrator-remedies CATALOG_DIRECTORY LANGUAGE... */

#define CLUSTER "/org/cluster/Cluster"
#define GROUP "/org/cluster/group/00000000000000a1"
#define RESOURCE "/org/cluster/resource/00000000000000b1"

static char **languages;

static void
speak (const char *language)
{
  g_setenv ("LANGUAGE", language, TRUE);
  textdomain ("messages"); /* makes gettext forget its translations */
}

/* The group and the resource are both named "7", which also fits where a format expects a number. */
static char *
fill (const char *format)
{
  static const char *const arguments[CLUSTER_FORMAT_ARGUMENTS_MAX] = { "7", "7", "7", "7", "7", "7", "7", "7", "7" };

  return cluster_format_fill (format, arguments, G_N_ELEMENTS (arguments));
}

/* Returns the English formats of the present language's catalog that advise a command. */
static GPtrArray *
list_formats (void)
{
  ClusterCatalog *catalog = cluster_catalog_open ();
  GPtrArray *formats = g_ptr_array_new_with_free_func (g_free);
  const char *plural;

  ck_assert_ptr_nonnull (catalog);
  for (guint i = 0; i < cluster_catalog_get_size (catalog); i++)
    if (strstr (cluster_catalog_get (catalog, i, &plural), ": cluster ") != NULL)
      g_ptr_array_add (formats, g_strdup (cluster_catalog_get (catalog, i, &plural)));
  cluster_catalog_free (catalog);
  ck_assert_uint_gt (formats->len, 200);
  return formats;
}

static void
set (const char *path, const char *interface, GVariant *values)
{
  fixture_tell ("Set", g_variant_new ("(ss@a{sv})", path, interface, values));
}

static void
set_problems (const GPtrArray *formats)
{
  GVariantBuilder problems = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("aa{sv}"));

  for (guint i = 0; i < formats->len; i++)
    {
      g_autofree char *details = fill (formats->pdata[i]);

      g_variant_builder_add_parsed (&problems,
                                    "{'kind': <'resource-degraded'>, 'object': <@o '" RESOURCE "'>, 'details': <%s>,"
                                    " 'remedies': <[{'action': <'explain'>, 'object': <@o '" RESOURCE "'>}]>}",
                                    details);
    }
  set (CLUSTER, "org.cluster.Cluster", g_variant_new_parsed ("{'Problems': <%*>}", g_variant_builder_end (&problems)));
}

/* Returns a line for each problem: its remedies, the recommended one first. */
static char **
list_remedies (const char *language, guint *n_translated)
{
  g_autoptr (GStrvBuilder) lines = g_strv_builder_new ();
  g_autoptr (ClusterClient) client = NULL;
  g_autoptr (GPtrArray) problems = NULL;

  speak (language);
  client = fixture_connect ();
  problems = cluster_client_list_problems (client);
  for (guint i = 0; i < problems->len; i++)
    {
      g_autoptr (GPtrArray) remedies =
        admin_remedy_list (problems->pdata[i], cluster_client_get_object (client, RESOURCE), NULL, NULL);
      g_autoptr (GString) line = g_string_new (NULL);

      for (guint j = 0; j < remedies->len; j++)
        g_variant_print_string (remedies->pdata[j], line, FALSE);
      g_strv_builder_add (lines, line->str);
      *n_translated += !g_str_is_ascii (cluster_problem_get_details (problems->pdata[i]))
                       && strstr (cluster_problem_get_details (problems->pdata[i]), "“7”") == NULL;
    }
  return g_strv_builder_end (lines);
}

START_TEST (remedies_are_equal_in_all_languages)
{
  g_autoptr (GPtrArray) formats = NULL;
  g_auto (GStrv) english = NULL, translated = NULL;
  guint n_foreign_in_english = 0, n_foreign = 0, n_growths = 0;

  speak (languages[_i]);
  formats = list_formats ();
  set (GROUP, "org.cluster.Group", g_variant_new_parsed ("{'Name': <'7'>, 'Resources': <[@o '" RESOURCE "']>}"));
  set (RESOURCE, "org.cluster.Resource", g_variant_new_parsed ("{'Name': <'7'>, 'Type': <'replicated-volume'>}"));
  set_problems (formats);
  english = list_remedies ("en", &n_foreign_in_english);
  translated = list_remedies (languages[_i], &n_foreign);
  ck_assert_uint_eq (g_strv_length (translated), formats->len);
  ck_assert_uint_gt (n_foreign, n_foreign_in_english + 20);
  for (guint i = 0; i < formats->len; i++)
    {
      ck_assert_msg (g_str_equal (english[i], translated[i]), "%s: “%s” has %s instead of %s", languages[_i],
                     (char *) formats->pdata[i], translated[i], english[i]);
      n_growths += strstr (english[i], "'grow-volume'") != NULL;
    }
  ck_assert_uint_gt (n_growths, 0);
}
END_TEST

START_TEST (a_service_of_0_5_gives_settings_only_in_the_command)
{
  g_autoptr (ClusterClient) client = NULL;
  g_autoptr (GPtrArray) problems = NULL;
  g_autoptr (GVariant) remedy = NULL;
  g_autofree const char **settings = NULL;

  set (CLUSTER, "org.cluster.Cluster",
       g_variant_new_parsed ("{'Problems': <[{'remedies': <[{'action': <'properties'>, 'command': <%s>}]>}]>}",
                             "cluster resource set site HealthCheck='http://a/?b c'"));
  client = fixture_connect ();
  problems = cluster_client_list_problems (client);
  remedy = g_variant_get_child_value (cluster_problem_get_remedies (problems->pdata[0]), 0);
  ck_assert (g_variant_lookup (remedy, "settings", "^a&s", &settings));
  ck_assert (g_strv_equal (settings, (const char *[]){ "HealthCheck=http://a/?b c", NULL }));
}
END_TEST

static char *
describe_logs (const char *message)
{
  g_autoptr (GPtrArray) advised = cluster_plain_advice_list (message);
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < advised->len; i++)
    {
      const ClusterAdvice *advice = advised->pdata[i];

      if (g_strcmp0 (advice->remedy.action, "log") == 0)
        g_string_append_printf (text, "%s/%s ", advice->name, advice->remedy.node != NULL ? advice->remedy.node : "");
    }
  return g_string_free (text, FALSE);
}

/* An error has no fields, and arrives translated. */
START_TEST (an_error_offers_its_log_in_all_languages)
{
  g_autoptr (GPtrArray) formats = NULL;
  guint n_logs = 0;

  speak (languages[_i]);
  formats = list_formats ();
  for (guint i = 0; i < formats->len; i++)
    {
      g_autofree char *english = fill (formats->pdata[i]), *translated = cluster_translate_text (english);
      g_autofree char *expected = describe_logs (english), *found = describe_logs (translated);

      ck_assert_msg (g_str_equal (found, expected), "“%s” offers “%s” instead of “%s”", translated, found, expected);
      n_logs += *expected != '\0';
    }
  ck_assert_uint_ge (n_logs, 3);
}
END_TEST

/* A translation may order its clauses differently, but the cause must stay. */
START_TEST (only_the_advice_is_removed_in_all_languages)
{
  g_autoptr (GPtrArray) formats = NULL;

  speak (languages[_i]);
  formats = list_formats ();
  for (guint i = 0; i < formats->len; i++)
    {
      g_autofree char *english = fill (formats->pdata[i]), *cause = cluster_plain_advice_remove (english);
      g_autofree char *translated = fill (g_dgettext (GETTEXT_PACKAGE, formats->pdata[i]));
      g_autofree char *kept = cluster_plain_advice_remove (translated);
      g_autoptr (GPtrArray) left = cluster_plain_advice_list (kept);

      ck_assert_msg (left->len == 0 && (*kept != '\0' || *cause == '\0'), "“%s” is left of “%s”", kept, translated);
    }
}
END_TEST

START_TEST (an_option_gets_the_label_of_its_control)
{
  static const char *const cases[][2] = {
    { "Use --size.", "Use “Size”." },
    { "Use --size=20G, or less", "Use “Size: 20G”, or less" },
    { "mit --size=GRÖSSE", "mit “Size: GRÖSSE”" },
    { "用--size=20G指定", "用“Size: 20G”指定" },
    { "--size=", "“Size”=" },
    { "No option", "No option" },
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autofree char *text = cluster_plain_advice_rename_option (cases[i][0], "--size", "Size");

      ck_assert_str_eq (text, cases[i][1]);
    }
}
END_TEST

int
main (int argc, char **argv)
{
  Suite *suite = suite_create ("administrator-remedies");
  TCase *tcase = fixture_add_case (suite, "languages"), *texts = tcase_create ("texts");

  setlocale (LC_ALL, "");
  g_type_class_unref (g_type_class_ref (CLUSTER_TYPE_CLIENT)); /* binds the domain to the installed catalogs, once */
  bindtextdomain (GETTEXT_PACKAGE, argv[1]);
  languages = argv + 2;
  tcase_set_timeout (tcase, 120);
  tcase_add_loop_test (tcase, remedies_are_equal_in_all_languages, 0, argc - 2);
  tcase_add_test (tcase, a_service_of_0_5_gives_settings_only_in_the_command);
  tcase_set_timeout (texts, 120);
  tcase_add_loop_test (texts, an_error_offers_its_log_in_all_languages, 0, argc - 2);
  tcase_add_loop_test (texts, only_the_advice_is_removed_in_all_languages, 0, argc - 2);
  tcase_add_test (texts, an_option_gets_the_label_of_its_control);
  suite_add_tcase (suite, texts);
  return fixture_run (suite);
}
