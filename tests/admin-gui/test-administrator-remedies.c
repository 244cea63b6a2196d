/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <libintl.h>
#include <locale.h>
#include <string.h>

#include "admin-adoption.h"
#include "admin-remedy-list.h"
#include "client-fixture.h"
#include "cluster-catalog.h"
#include "cluster-format.h"
#include "cluster-remedy.h"
#include "volume-type.h"

/* A problem has the same remedies in all languages, whatever its message advises.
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
                                    " 'remedies': <[{'action': <'explain'>, 'object': <@o '" RESOURCE "'>},"
                                    " {'action': <'grow-volume'>, 'object': <@o '" RESOURCE "'>}]>}",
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
  fixture_tell ("Add", g_variant_new ("(ss@a{sv})", VOLUME_TYPE_PATH, "org.cluster.ResourceType",
                                      g_variant_new_parsed (VOLUME_TYPE_VALUES)));
  set (GROUP, "org.cluster.Group", g_variant_new_parsed ("{'Name': <'7'>, 'Resources': <[@o '" RESOURCE "']>}"));
  set (RESOURCE, "org.cluster.Resource", g_variant_new_parsed ("{'Name': <'7'>, 'Type': <'mirror'>}"));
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
  ck_assert_uint_eq (n_growths, formats->len);
}
END_TEST

START_TEST (fields_give_one_command_in_all_languages)
{
  static const char *const cases[][2] = {
    { "{'action': <'properties'>, 'settings': <['A=b c']>}", "cluster resource set 'my site' 'A=b c'" },
    { "{'action': <'accept'>, 'path': <'/a. b'>}", "cluster resource accept 'my site' '/a. b'" },
    { "{'action': <'control'>, 'control': <'go'>, 'node': <'b'>}", "cluster resource control 'my site' go --node=b" },
    { "{'action': <'control'>, 'control': <'go'>}", "cluster resource control 'my site' go" },
    { "{'action': <'grow-volume'>, 'node': <'b'>}", "cluster volume grow web SIZE" },
    { "{'action': <'use-copy'>}", "cluster volume use web NODE" },
    { "{'action': <'replace-copy'>, 'node': <'b'>}", "cluster volume replace web b" },
    { "{'action': <'control'>, 'control': <'--force'>}", NULL },
    { "{'action': <'accept'>}", NULL },
    { "{'action': <'evict'>}", NULL },
  };

  speak (languages[_i]);
  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr (GVariant) fields = g_variant_ref_sink (g_variant_new_parsed (cases[i][0]));
      g_autoptr (GVariant) remedy = cluster_remedy_complete (fields, RESOURCE, "my site", "web");
      const char *command = NULL;

      if (remedy != NULL)
        ck_assert (g_variant_lookup (remedy, "command", "&s", &command));
      ck_assert_pstr_eq (command, cases[i][1]);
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
      g_autofree char *text = admin_adoption_rename_option (cases[i][0], "--size", "Size");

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
  tcase_add_loop_test (texts, fields_give_one_command_in_all_languages, 0, argc - 2);
  tcase_add_test (texts, an_option_gets_the_label_of_its_control);
  suite_add_tcase (suite, texts);
  return fixture_run (suite);
}
