/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cluster-excerpt.h"
#include "cluster-secret.h"
#include "cs-kind.h"
#include "cs-password.h"
#include "cs-secret.h"
#include "gate-fixture.h"

#define BYTES(text) text, sizeof (text) - 1

static void
assert_text (GVariant *owned, const char *expected)
{
  g_autoptr (GVariant) value = owned;
  g_autofree char *text = value != NULL ? g_variant_print (value, FALSE) : g_strdup ("hidden");

  ck_assert_str_eq (text, expected);
}

static void
assert_shown (CsTree *tree, const char *key, const char *expected)
{
  assert_text (cs_secret_show_in_export (tree, key, cs_tree_lookup (tree, key, NULL), TRUE), expected);
}

START_TEST (passwords_are_recognized_by_name)
{
  static const char *const secret[] = { "password",   "replication_passwd", "monpassword", "test_pass", "erlang_cookie",
                                        "PGPASSWORD", "MYSQL_PWD",          "api-key",     "dbpass",    "rootpw" };
  static const char *const plain[] = {
    "user", "erlang_cookie_file", "check_passwd_use_empty", "smb_passdb_backend", "keyfile", "bypass", "PWD"
  };
  CsSecretRules rules = { .guesses = TRUE, .shows_private = TRUE };

  for (guint i = 0; i < G_N_ELEMENTS (secret) + G_N_ELEMENTS (plain); i++)
    {
      gboolean is_secret = i < G_N_ELEMENTS (secret);
      const char *name = is_secret ? secret[i] : plain[i - G_N_ELEMENTS (secret)];
      g_autoptr (GVariant) value = g_variant_ref_sink (g_variant_new_parsed ("{%s: 'x'}", name)),
                           shown = cs_secret_mask (&rules, "Parameters", value);

      ck_assert_msg (cs_secret_has_placeholder (shown) == is_secret, "%s", name);
    }
}
END_TEST

START_TEST (only_harmless_values_are_shown)
{
  /* property, value, as a viewer sees it, a program's output, as a viewer sees it */
  static const char *const rows[][5] = {
    { "Environment", "['STRIPE_KEY=Tr0ub4dor', 'DEBUG=1', 'NONE=', 'A=secret:a']",
      "['STRIPE_KEY=(secret)', 'DEBUG=(secret)', 'NONE=', 'A=secret:a']", "1: bad Tr0ub4dor", "1: bad ***" },
    { "Parameters", "{'image': 'nginx:stable', 'run_opts': '-e \"A=Tr0ub 4dor\" --env=B=Hunter2=='}",
      "{'image': 'nginx:stable', 'run_opts': '(secret)'}",
      "nginx:stable Tr0ub 4dor Hunter2==", "nginx:stable *** ***" },
    { "Parameters", "{'pin': '123456', 'port': '5432', 'pull': 'Yes', 'datadir': '/srv/db', 'profile': 'Tr0ub4dor'}",
      "{'pin': '(secret)', 'port': '5432', 'pull': 'Yes', 'datadir': '/srv/db', 'profile': '(secret)'}",
      "/srv/db 123456", "/srv/db ***" },
    { "Environment", "['PIN=4711', 'MODE=app']", "['PIN=(secret)', 'MODE=(secret)']",
      "4711: PIN=4711 47110 application app", "***: PIN=*** 47110 application ***" },
    { "Parameters", "{'host': 'db?k=Tr0ub4dor'}", "{'host': '(secret)'}", "Tr0ub4dor", "***" },
    { "CommandLine", "'/usr/bin/env A=Tr0ub4dor shop'", "'(secret)'", "shop: Tr0ub4dor", "shop: ***" },
    { "CommandLine", "'podman run -e A=Tr0ub4dor shop'", "'(secret)'", "Tr0ub4dor", "***" },
    { "CommandLine", "'shop -e --mode=production'", "'shop -e --mode=production'", "production", "production" },
  };
  CsSecretRules viewer = { .guesses = TRUE }, administrator = { .guesses = TRUE, .shows_private = TRUE };

  for (guint i = 0; i < G_N_ELEMENTS (rows); i++)
    {
      g_autoptr (GVariant) value = g_variant_parse (NULL, rows[i][1], NULL, NULL, NULL);
      g_autoptr (GVariant) exported = cs_secret_mask (&administrator, rows[i][0], value);
      g_autoptr (GVariant) shown = cs_secret_mask (&viewer, rows[i][0], value), kept = cs_secret_unmask (shown, value);
      g_autoptr (GPtrArray) texts = g_ptr_array_new_with_free_func (g_free);
      g_autofree char *scrubbed = NULL;

      assert_text (g_variant_ref (shown), rows[i][2]);
      ck_assert (g_variant_equal (exported, value) && g_variant_equal (kept, value));
      cs_secret_collect (&viewer, NULL, rows[i][0], value, texts);
      scrubbed = cs_secret_scrub (rows[i][3], texts);
      ck_assert_str_eq (scrubbed, rows[i][4]);
    }
}
END_TEST

START_TEST (passwords_are_recognized_inside_values)
{
  g_autoptr (CsTree) tree =
    gate_tree_new ("[/resources/r/private]\nOptions = 'user=a,password=b'\nOther = 'ro,bypass=1'\n"
                   "Words = ['ftp://a:b@host/?c=d', 'e']\n"
                   "Environment = ['DB=postgres://a:b@host/db', 'WEB=http://host:80/a@b', 'SSH=ssh://a@host:22']\n");

  assert_shown (tree, "/resources/r/private/Options", "'(secret)'");
  assert_shown (tree, "/resources/r/private/Words", "hidden");
  assert_shown (tree, "/resources/r/private/Other", "'ro,bypass=1'");
  assert_shown (tree, "/resources/r/private/Environment",
                "['DB=(secret)', 'WEB=http://host:80/a@b', 'SSH=ssh://a@host:22']");
}
END_TEST

START_TEST (passwords_are_found_anywhere)
{
  static const char *const rows[][2] = {
    { "app --database postgres://shop:s3@db/shop -v", "s3" },
    { "Redis-Sentinel://:a/b@c@host:26379", "a/b@c" },
    { "http://a:80/ amqp://me@site:one two@mq", "one two" },
    { "jdbc:postgresql://db:5432/x?user=a&password=s3&ssl=1", "s3" },
    { "host=db password = 's 3' port=1", "s 3" },
    { "Server=db;Pwd=s3;", "s3" },
    { "ro,username=a%s3,vers=3", "s3" },
    { "java -Ddb.password=s3 --api-key k4", "s3|k4" },
    { "{\"password\": \"s3\"}", "s3" },
    { "me:s3@proxy:3128 me:k4@tcp(db)/x", "s3|k4" },
    { "curl -u me:s3 -H 'Authorization: Bearer k4'", "s3|k4" },
    { "/usr/bin/mysql -ps3", "s3" },
    { "podman run -u 1000:1000 -p80:80 app:1@sha256:12ab", "" },
    { "app --password-file=/a --no-password db --password --url http://h:80 --mail a@b", "" },
    { "http://[::1]:80/a@b force user = %U password=", "" },
  };

  for (guint i = 0; i < G_N_ELEMENTS (rows); i++)
    {
      g_autoptr (GPtrArray) found = g_ptr_array_new_with_free_func (g_free);
      g_autofree char *joined = NULL;

      ck_assert_msg (cs_password_find (rows[i][0], found) == (*rows[i][1] != '\0'), "%s", rows[i][0]);
      g_ptr_array_add (found, NULL);
      joined = g_strjoinv ("|", (char **) found->pdata);
      ck_assert_str_eq (joined, rows[i][1]);
    }
}
END_TEST

START_TEST (marked_values_are_masked)
{
  g_autoptr (CsTree) tree = gate_tree_new (
    "[/resources/r]\nSecretProperties = ['options', 'Pin', 'dsn']\n[/resources/r/private]\nOptions = 'a'\nPin = 1234\n"
    "Parameters = {'dsn': 'b', 'user': 'c', 'passwd': 'secret:db'}\nEnvironment = ['DSN=d=e', 'LANG=C']\n");

  assert_shown (tree, "/resources/r/private/Options", "'(secret)'");
  assert_shown (tree, "/resources/r/private/Pin", "hidden");
  assert_shown (tree, "/resources/r/private/Parameters", "{'dsn': '(secret)', 'user': 'c', 'passwd': 'secret:db'}");
  assert_shown (tree, "/resources/r/private/Environment", "['DSN=(secret)', 'LANG=C']");
}
END_TEST

START_TEST (placeholders_keep_the_stored_value)
{
  g_autoptr (GVariant) stored = g_variant_parse (NULL, "['A=old', 'B=old']", NULL, NULL, NULL);
  g_autoptr (GVariant) given = g_variant_parse (NULL, "['B=new', 'A=(secret)', 'C=(secret)']", NULL, NULL, NULL);

  assert_text (cs_secret_unmask (given, stored), "['B=new', 'A=old', 'C=(secret)']");
}
END_TEST

START_TEST (overlapping_secrets_are_scrubbed)
{
  g_autoptr (GPtrArray) texts = g_ptr_array_new ();
  g_autofree char *scrubbed = NULL;

  g_ptr_array_add (texts, (gpointer) "abc");
  g_ptr_array_add (texts, (gpointer) "abcdef\nsecond");
  scrubbed = cs_secret_scrub ("-p abcdef and second", texts);
  ck_assert_str_eq (scrubbed, "-p *** and ***");
}
END_TEST

START_TEST (a_very_long_password_is_hidden_whole)
{
  g_autoptr (GString) output = g_string_new ("password 'x");
  g_autofree char *scrubbed = NULL;

  for (guint i = 0; i < 2000; i++)
    g_string_append (output, "ü");
  scrubbed = cs_secret_scrub (g_string_append (output, "\nnext")->str, NULL);
  ck_assert_str_eq (scrubbed, "password '***\nnext");
}
END_TEST

START_TEST (output_has_no_recognizable_password)
{
  static const char *const rows[][2] = {
    { "cannot connect to postgres://shop:shop@db/shop", "cannot connect to postgres://shop:***@db/shop" },
    { "host=db password=s3 port=1\nDB_TOKEN=k4", "host=db password=*** port=1\nDB_TOKEN=***" },
    { "db_password: s3\n{'api_key': 'k 4', 'a': 1}", "db_password: ***\n{'api_key': '***', 'a': 1}" },
    { "ALTER ROLE a PASSWORD 's 3'; IDENTIFIED BY 'k4'", "ALTER ROLE a PASSWORD '***'; IDENTIFIED BY '***'" },
    { "> Authorization: Basic czM=\r\n", "> Authorization: Basic ***\r\n" },
    { "password='s3\nnext line", "password='***\nnext line" },
    { "known: p@ss/1, p%40ss%2F1, a b!", "known: ***, ***, ***" },
    { "[\"Odd\\\"Qu\\\\x\"]", "[\"***\"]" },
    { "Access denied for user 'a'@'b' (using password: YES)", NULL },
    { "cannot read the password: Permission denied", NULL },
    { "/etc/passwd: busy\nunexpected token 'fi'\ninvalid token: expired", NULL },
    { "set password=@FILE, 'password=?', passwd=secret:db or password = (secret)", NULL },
  };
  g_autoptr (GPtrArray) known = g_ptr_array_new ();

  g_ptr_array_add (known, (gpointer) "p@ss/1");
  g_ptr_array_add (known, (gpointer) "a%20b%21");
  g_ptr_array_add (known, (gpointer) "Odd\"Qu\\x");
  for (guint i = 0; i < G_N_ELEMENTS (rows); i++)
    {
      g_autofree char *once = cs_secret_scrub (rows[i][0], known), *twice = cs_secret_scrub (once, NULL);

      ck_assert_str_eq (once, rows[i][rows[i][1] != NULL]);
      ck_assert_str_eq (twice, once);
    }
}
END_TEST

START_TEST (a_cut_is_marked)
{
  static const char *const rows[][3] = {
    { "12345678", "12345678", "12345678" },
    { "123456789", "12345…", "1234567…" },
    { "äääää", "ää…", "äääää" },
    { "123456\377", "12345…", "123456\357\277\275" },
  };

  for (guint i = 0; i < G_N_ELEMENTS (rows); i++)
    {
      g_autofree char *bytes = cluster_excerpt_bytes (rows[i][0], 8);
      g_autofree char *characters = cluster_excerpt_characters (rows[i][0], 8);

      ck_assert_str_eq (bytes, rows[i][1]);
      ck_assert_str_eq (characters, rows[i][2]);
    }
}
END_TEST

START_TEST (files_are_read_as_editors_save_them)
{
  static const struct
  {
    const char *data;
    gsize length;
    const char *secret;
  } cases[] = {
    { BYTES ("a b"), "a b" },
    { BYTES ("\xef\xbb\xbfxy\r\n"), "xy" },
    { BYTES (" xy \n\n"), "xy" },
    { BYTES ("x\r\ny\r\n"), "x\ny" },
    { BYTES ("\xff\xfex\0y\0\r\0\n\0"), "xy" },
    { BYTES ("\xfe\xff\0x\0y"), "xy" },
    { BYTES ("caf\xe9\n"), "caf\xe9" },
    { BYTES ("+/v8x"), "+/v8x" },
    { BYTES ("Lo\xa7\x94"), "Lo\xa7\x94" },
    { BYTES (""), NULL },
    { BYTES ("\xef\xbb\xbf\r\n"), NULL },
    { BYTES ("x\0y"), NULL },
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autofree char *secret = cluster_secret_decode (cases[i].data, cases[i].length, NULL, NULL);

      ck_assert_pstr_eq (secret, cases[i].secret);
    }
}
END_TEST

static gboolean
is_free_text (const ClusterPropertySpec *spec)
{
  return strchr (spec->type, 's') != NULL && spec->choices == NULL
         && (spec->flags & (CS_PROPERTY_READ_ONLY | CS_PROPERTY_HIDDEN)) == 0;
}

START_TEST (every_text_says_whether_it_holds_secrets)
{
  for (CsObjectKind kind = 0; kind < CS_N_OBJECT_KINDS; kind++)
    for (const ClusterPropertySpec *spec = cs_common_specs[kind]; spec != NULL && spec->name != NULL; spec++)
      {
        g_autofree char *words = g_strconcat (spec->name, " ", spec->description, NULL);
        gboolean is_guarded = (spec->flags & CS_PROPERTY_GUARDED) != 0;

        ck_assert_msg (is_free_text (spec) == (is_guarded || (spec->flags & CS_PROPERTY_PLAIN) != 0),
                       "%s: free text, and nothing else, is PLAIN, GUARDED, COMMAND or SECRET", spec->name);
        ck_assert_msg (!is_free_text (spec) || is_guarded
                         || !g_regex_match_simple ("(?i)command|url|program|\\bscript|password|token", words, 0, 0),
                       "%s holds a command or a URL, so it cannot be PLAIN", spec->name);
        /* The bus masks the common properties of these kinds by the rules of a resource. */
        ck_assert_msg (!is_guarded || kind == CS_OBJECT_RESOURCE || kind == CS_OBJECT_ALERT,
                       "%s: check that the bus and the messages of its kind hide secrets", spec->name);
      }
}
END_TEST

START_TEST (every_guarded_property_hides_a_password)
{
  g_autoptr (CsTree) tree = cs_tree_new ();
  guint count = 0;

  for (CsObjectKind kind = 0; kind < CS_N_OBJECT_KINDS; kind++)
    for (const ClusterPropertySpec *spec = cs_common_specs[kind]; spec != NULL && spec->name != NULL; spec++)
      if ((spec->flags & CS_PROPERTY_GUARDED) != 0)
        {
          g_autofree char *key = g_strconcat (cs_kinds[kind].folder, "a/", spec->name, NULL);
          gboolean is_string = g_str_equal (spec->type, "s");
          g_autoptr (GVariant) value = g_variant_ref_sink (
            g_variant_new_parsed (is_string ? "'http://h/?token=s3'" : "{'a': 'http://h/?token=s3'}"));

          for (gboolean is_past = FALSE; is_past <= TRUE; is_past++)
            assert_text (cs_secret_show (tree, key, value, is_past), is_string ? "'(secret)'" : "{'a': '(secret)'}");
          count++;
        }
  ck_assert_uint_ge (count, 9);
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    passwords_are_recognized_inside_values,
    only_harmless_values_are_shown,
    passwords_are_found_anywhere,
    passwords_are_recognized_by_name,
    marked_values_are_masked,
    placeholders_keep_the_stored_value,
    overlapping_secrets_are_scrubbed,
    a_very_long_password_is_hidden_whole,
    output_has_no_recognizable_password,
    a_cut_is_marked,
    every_text_says_whether_it_holds_secrets,
    every_guarded_property_hides_a_password,
    files_are_read_as_editors_save_them,
  };

  return gate_check_run ("secrets", tests, G_N_ELEMENTS (tests));
}
