/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gstdio.h>
#include <libintl.h>
#include <locale.h>

#include "client-fixture.h"
#include "cluster-translate.h"

/* Clients translate the service's English messages with their own catalog. */

static const char *const messages[][2] = {
  { "Group “web” is online on node “n1”.", "Auf Knoten „n1“ ist Gruppe „web“ online." },
  { "“db” is not running: automatic restart is off (RestartAction=none).",
    "„db“ läuft nicht: der automatische Neustart ist aus (RestartAction=none)." },
  { "“db”: failed 4 times within 1h 30min (restart limit: 3); fix the cause, then run: cluster resource online db",
    "“db”: in 1h 30min 4-mal ausgefallen (Grenze: 3); beheben Sie die Ursache, dann: cluster resource online db" },
  { "failed 1 time within 15min (restart limit: 0)", "in 15min einmal ausgefallen (Grenze: 0)" },
  { "Fix the cause, then run: cluster resource online db",
    "Beheben Sie die Ursache, dann: cluster resource online db" },
  { "the disk is 99% full", "die Platte ist zu 99 % voll" },
  { "revision 18446744073709551615 is gone", "Revision 18446744073709551615 ist weg" },
  { "failed", "ausgefallen" },
  { "checking the plug of node “n1”: that is too long ago", "beim Prüfen von Knoten „n1“: das ist zu lange her" },
  /* Names are neither translated nor used as formats. */
  { "fix the cause, then run: cluster resource online failed",
    "beheben Sie die Ursache, dann: cluster resource online failed" },
  { "“that is too long ago” is not running: %n%s %1$s.", "„that is too long ago“ läuft nicht: %n%s %1$s." },
  /* Unknown text, and text with a faulty translation, stays as it is. */
  { "“db” is not running: a failure is not answered.", "„db“ läuft nicht: a failure is not answered." },
  { "loss of link", "loss of link" },
  { "too few arguments for x", "too few arguments for x" },
  { "an unsafe conversion for x", "an unsafe conversion for x" },
  { "", "" },
};

START_TEST (a_message_is_translated)
{
  g_autofree char *text = cluster_translate_text (messages[_i][0]);

  ck_assert_str_eq (text, messages[_i][1]);
}
END_TEST

START_TEST (a_text_of_many_parts_does_not_spoil_the_next)
{
  g_autoptr (ClusterTranslator) translator = cluster_translator_new ();
  g_autoptr (GString) text = g_string_new (NULL);
  g_autofree char *first = NULL, *second = NULL;

  for (guint i = 0; i < 400; i++)
    g_string_append_printf (text, "a %u; ", i);
  g_string_append (text, "that is too long ago");
  first = cluster_translator_translate (translator, text->str);
  ck_assert (g_str_has_prefix (first, "a 0; a 1; "));
  second = cluster_translator_translate (translator, "a 399; that is too long ago");
  ck_assert_str_eq (second, "a 399; das ist zu lange her");
}
END_TEST

START_TEST (only_messages_are_translated)
{
  g_autoptr (GVariant) value = g_variant_ref_sink (
    g_variant_new_parsed ("{'Reason': <'failed'>, 'State': <'failed'>, 'Description': <'failed'>, 'reason': <'failed'>,"
                          " 'PrivateProperties': <{'message': <'failed'>}>, 'steps': <[{'message': <'failed'>}]>}"));
  g_autoptr (GVariant) translated = cluster_translate_value (value);
  g_autofree char *text = g_variant_print (translated, FALSE);

  ck_assert_str_eq (text,
                    "{'Reason': <'ausgefallen'>, 'State': <'failed'>, 'Description': <'failed'>, 'reason': <'failed'>,"
                    " 'PrivateProperties': <{'message': <'failed'>}>, 'steps': <[{'message': <'ausgefallen'>}]>}");
}
END_TEST

START_TEST (an_outage_has_texts_and_keywords)
{
  g_autoptr (GVariant) value = g_variant_ref_sink (
    g_variant_new_parsed ("{'cause': <'failed'>, 'cause-text': <'failed'>, 'ended-text': <'failed'>}"));
  g_autoptr (GVariant) translated = cluster_translate_value (value);
  g_autofree char *text = g_variant_print (translated, FALSE);

  ck_assert_str_eq (text, "{'cause': <'failed'>, 'cause-text': <'ausgefallen'>, 'ended-text': <'ausgefallen'>}");
}
END_TEST

START_TEST (libcluster_translates_replies_and_errors)
{
  g_autoptr (ClusterClient) client = fixture_connect ();
  ClusterObject *group = CLUSTER_OBJECT (cluster_client_find_group (client, "web"));
  g_autoptr (GVariant) reply = cluster_object_query_sync (group, "Explain", NULL, NULL, NULL, NULL);
  g_autofree char *text = g_variant_print (reply, FALSE);
  g_autoptr (GError) error = NULL;

  ck_assert_str_eq (text, "({'text': <'weil'>},)");
  ck_assert_ptr_null (cluster_object_query_sync (
    group, "Explain", NULL, g_variant_new_parsed ("{'reason': <'fail:org.cluster.Error.Resync:that is too long ago'>}"),
    NULL, &error));
  ck_assert (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_RESYNC));
  ck_assert_str_eq (error->message, "das ist zu lange her");
}
END_TEST

static int
run_suite (void)
{
  Suite *suite = suite_create ("client-translate");
  TCase *text = tcase_create ("text");

  tcase_set_timeout (text, FIXTURE_LIMIT_S);
  tcase_add_loop_test (text, a_message_is_translated, 0, G_N_ELEMENTS (messages));
  tcase_add_test (text, an_outage_has_texts_and_keywords);
  tcase_add_test (text, a_text_of_many_parts_does_not_spoil_the_next);
  tcase_add_test (text, only_messages_are_translated);
  suite_add_tcase (suite, text);
  tcase_add_test (fixture_add_case (suite, "client"), libcluster_translates_replies_and_errors);
  return fixture_run (suite);
}

int
main (void)
{
  g_autofree char *root = g_dir_make_tmp ("cluster-catalog-XXXXXX", NULL);
  g_autofree char *language = g_build_filename (root, "de", NULL);
  g_autofree char *folder = g_build_filename (language, "LC_MESSAGES", NULL);
  g_autofree char *catalog = g_build_filename (folder, GETTEXT_PACKAGE ".mo", NULL);
  const char *command[] = { "msgfmt", "-o", catalog, g_getenv ("TINY_CATALOG"), NULL };
  int status = 1;

  g_mkdir_with_parents (folder, 0700);
  g_setenv ("LANGUAGE", "de", TRUE);
  if (g_spawn_sync (NULL, (char **) command, NULL, G_SPAWN_SEARCH_PATH, NULL, NULL, NULL, NULL, NULL, NULL)
      && setlocale (LC_ALL, "") != NULL)
    {
      /* The class binds the installed catalog. */
      g_type_class_unref (g_type_class_ref (CLUSTER_TYPE_CLIENT));
      bindtextdomain (GETTEXT_PACKAGE, root);
      status = run_suite ();
    }
  g_remove (catalog);
  g_rmdir (folder);
  g_rmdir (language);
  g_rmdir (root);
  return status;
}
