/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>

#include "admin-change.h"
#include "admin-clauses.h"
#include "admin-form.h"
#include "admin-policy.h"
#include "admin-field-text.h"
#include "cluster-duration.h"
#include "cluster-expression.h"

#define TYPE_TABLE \
  "[{'name': <'Address'>, 'type': <'s'>, 'minimum': <@x 0>, 'maximum': <@x 0>, 'flags': <['required', 'restart-needed']>, 'description': <'Its address'>}," \
  " {'name': <'QueryTimeoutMs'>, 'type': <'u'>, 'default': <@u 10000>, 'minimum': <@x 1000>, 'maximum': <@x 600000>, 'unit': <'ms'>}," \
  " {'name': <'Publish'>, 'type': <'s'>, 'default': <'dns'>, 'choices': <['dns', 'mdns']>}," \
  " {'name': <'Password'>, 'type': <'s'>, 'flags': <['secret']>}," \
  " {'name': <'Environment'>, 'type': <'as'>, 'default': <@as []>}," \
  " {'name': <'Shape'>, 'type': <'(ds)'>}," \
  " {'name': <'FromTheFuture'>, 'type': <'?'>}]"

static GVariant *
make (const char *text)
{
  return g_variant_parse (NULL, text, NULL, NULL, NULL);
}

static void
put (AdminForm  *form,
     const char *path,
     const char *values)
{
  g_autoptr(GVariant) made = make (values);

  admin_form_put (form, path, made);
}

static AdminForm *
make_resource (void)
{
  g_autoptr(GVariant) table = make (TYPE_TABLE);
  AdminForm *form = admin_form_new ("resource", table, "Service");

  put (form, "/org/cluster/resource/1", "{'Name': <'web'>, 'Revision': <@t 7>, 'RestartThreshold': <@u 3>, "
                                        "'PossibleOwners': <@as []>, 'PrivateProperties': <{'Address': <'192.0.2.1'>, 'Password': <true>}>}");
  return form;
}

static GHashTable *
make_nodes (void)
{
  GHashTable *nodes = g_hash_table_new (g_str_hash, g_str_equal);

  g_hash_table_insert (nodes, (gpointer) "A", (gpointer) "/org/cluster/node/1");
  g_hash_table_insert (nodes, (gpointer) "B", (gpointer) "/org/cluster/node/2");
  g_hash_table_insert (nodes, (gpointer) "C", (gpointer) "/org/cluster/node/3");
  return nodes;
}

static void
expect_command (AdminForm  *form,
                const char *expected)
{
  g_autoptr(GHashTable) nodes = make_nodes ();
  g_autofree char *command = admin_change_list_command (form, nodes);

  ck_assert_str_eq (command, expected);
}

static void
expect_change (AdminForm  *form,
               guint       index,
               const char *expected)
{
  g_autoptr(GHashTable) nodes = make_nodes ();
  g_autoptr(GPtrArray) changes = admin_change_list (form, nodes, NULL);
  const AdminChange *change;
  g_autofree char *arguments = NULL, *text = NULL;

  ck_assert_uint_gt (changes->len, index);
  change = changes->pdata[index];
  arguments = g_variant_print (change->arguments, FALSE);
  text = g_strdup_printf ("%s%s", change->method, arguments);
  ck_assert_str_eq (text, expected);
}

START_TEST (spans)
{
  static const struct { const char *text; guint64 ms; const char *exact; } good[] = {
    { "10 s", 10000, "10 s" }, { "1h30min", 5400000, "1 h 30 min" }, { "1.5 s", 1500, "1 s 500 ms" }, { "1,5 s", 1500, "1 s 500 ms" },
    { "0", 0, "0 s" }, { "250 ms", 250, "250 ms" }, { "2 D", 172800000, "2 d" }, { " 7 min ", 420000, "7 min" },
  };
  static const char *const bad[] = { "", "10", "s", "10 parsecs", "-1 s", "0x10 s", "1.2.3 s", "1 s 5", "0.0001 ms", "9e300 d", "99999999999999999999 d",
                                     "1,500 s", "60.000 ms" };
  guint64 ms;

  for (guint i = 0; i < G_N_ELEMENTS (good); i++)
    {
      g_autofree char *exact = NULL;

      ck_assert_msg (cluster_duration_parse_entry (good[i].text, &ms), "%s", good[i].text);
      ck_assert_uint_eq (ms, good[i].ms);
      exact = cluster_duration_format_spaced (ms);
      ck_assert_str_eq (exact, good[i].exact);
    }
  for (guint i = 0; i < G_N_ELEMENTS (bad); i++)
    ck_assert_msg (!cluster_duration_parse_entry (bad[i], &ms), "%s", bad[i]);
}
END_TEST

START_TEST (labels)
{
  static const char *const pairs[][2] = {
    { "StopTimeoutMs", "Stop timeout" }, { "Address", "Address" }, { "DNSServer", "DNS server" }, { "KeyFile", "Key file" }, { "Ms", "Ms" },
    { "UseTLS", "Use TLS" }, { "CatchUpLimitMb", "Catch up limit (MiB)" },
  };

  for (guint i = 0; i < G_N_ELEMENTS (pairs); i++)
    {
      g_autofree char *label = admin_field_make_label (pairs[i][0]);

      ck_assert_str_eq (label, pairs[i][1]);
    }
}
END_TEST

/* Whatever stands in an entry, read again, is the value it came from. */
START_TEST (texts_give_values_back)
{
  static const struct { const char *type, *unit, *value, *text, *word; } cases[] = {
    { "s", "", "'a b'", "a b", "a b" },
    { "b", "", "true", "yes", "yes" },
    { "u", "", "uint32 17", "17", "17" },
    { "i", "", "-3", "-3", "-3" },
    { "u", "ms", "uint32 4294967295", "never", "never" },
    { "t", "s", "uint64 90", "1 min 30 s", "1min30s" },
    { "as", "", "['A=1, 2', 'B']", "A=1, 2\nB", "A=1\\, 2, B" },
    { "as", "", "['[::1]']", "['[::1]']", "['[::1]']" },
    { "as", "", "['a\\nb', '']", "['a\\nb', '']", NULL },
    { "(ii)", "h", "(22, 6)", "22-6", "22-6" },
    { "a{ss}", "", "{'n': '3'}", "{'n': '3'}", "n=3" },
    { "(ds)", "", "(1.5, 'x')", "(1.5, 'x')", "(1.5, 'x')" },
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr(GVariant) value = g_variant_parse (G_VARIANT_TYPE (cases[i].type), cases[i].value, NULL, NULL, NULL), again = NULL;
      g_autoptr(AdminField) field = admin_field_new_undeclared ("P", value, ADMIN_ROAD_PRIVATE, "");
      g_autofree char *text = NULL, *word = NULL, *problem = NULL;

      g_free (field->unit);
      field->unit = g_strdup (cases[i].unit);
      admin_field_choose_form (field);
      text = admin_field_format (field, value);
      word = admin_field_quote (field, value);
      ck_assert_str_eq (text, cases[i].text);
      if (cases[i].word != NULL)
        ck_assert_str_eq (word, cases[i].word);
      ck_assert (admin_field_parse (field, text, &again, &problem));
      ck_assert_msg (g_variant_equal (value, again), "%s", text);
    }
}
END_TEST

START_TEST (declared_properties)
{
  g_autoptr(AdminForm) form = make_resource ();
  const AdminField *field = admin_property_get_field (admin_form_find (form, "QueryTimeoutMs"));
  g_autofree char *range = admin_field_list_range (field);

  ck_assert_str_eq (field->label, "Query timeout");
  ck_assert_str_eq (field->section, "Service");
  ck_assert_str_eq (range, "1 s to 10 min");
  ck_assert_str_eq (admin_property_get_text (admin_form_find (form, "QueryTimeoutMs")), "10 s");
  ck_assert (admin_property_is_default (admin_form_find (form, "QueryTimeoutMs")));
  ck_assert (!admin_property_is_default (admin_form_find (form, "Address")));
  ck_assert_int_eq (admin_property_get_field (admin_form_find (form, "Publish"))->form, ADMIN_FIELD_CHOICE);
  ck_assert_int_eq (admin_property_get_field (admin_form_find (form, "Shape"))->form, ADMIN_FIELD_OTHER);
  ck_assert_ptr_null (admin_form_find (form, "FromTheFuture"));
  ck_assert_uint_eq (admin_form_count_edited (form), 0);
  admin_property_set_text (admin_form_find (form, "RestartThreshold"), "010");
  expect_command (form, "cluster resource set web RestartThreshold=10");
}
END_TEST

START_TEST (problems_are_sentences)
{
  static const char *const cases[][3] = {
    { "QueryTimeoutMs", "11 min", "“11 min” is not a duration in the range 1 s to 10 min. Include a unit, for example 10 s or 5 min." },
    { "QueryTimeoutMs", "10", "“10” is not a duration in the range 1 s to 10 min. Include a unit, for example 10 s or 5 min." },
    { "RestartThreshold", "-1", "“-1” is not a whole number or is too large." },
    { "RestartThreshold", "4294967296", "“4294967296” is not a whole number or is too large." },
    { "Address", "", "“Address” is required." },
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr(AdminForm) form = make_resource ();
      AdminProperty *property = admin_form_find (form, cases[i][0]);

      admin_property_set_text (property, cases[i][1]);
      ck_assert_ptr_eq (admin_form_find_problem (form), property);
      ck_assert_str_eq (admin_property_get_problem (property), cases[i][2]);
      expect_command (form, "");
      admin_form_reset (form);
      ck_assert_ptr_null (admin_form_find_problem (form));
    }
}
END_TEST

START_TEST (changes_and_their_command)
{
  g_autoptr(AdminForm) form = make_resource ();

  admin_property_set_text (admin_form_find (form, "QueryTimeoutMs"), "20 s");
  expect_change (form, 0, "SetPrivateProperties({'QueryTimeoutMs': <uint32 20000>},)");
  admin_property_set_text (admin_form_find (form, "Password"), "open sesame");
  admin_property_set_text (admin_form_find (form, "RestartThreshold"), "5");
  admin_property_set_text (admin_form_find (form, "PossibleOwners"), "A\nC");
  admin_property_set_text (admin_form_find (form, "DependencyExpression"), "disk & ip");
  admin_property_set_text (admin_form_find (form, "Name"), "web server");
  ck_assert_uint_eq (admin_form_count_edited (form), 6);
  expect_change (form, 0, "SetProperties({'RestartThreshold': <uint32 5>},)");
  expect_command (form, "cluster resource set web QueryTimeoutMs=20s 'Password=?' RestartThreshold=5\n"
                        "cluster resource rename web 'web server'\n"
                        "cluster resource set-dependencies web 'disk & ip'\n"
                        "cluster resource remove-owner web B");
  admin_form_settle (form);
  ck_assert_uint_eq (admin_form_count_edited (form), 0);
  ck_assert_str_eq (admin_property_get_text (admin_form_find (form, "QueryTimeoutMs")), "20 s");
  ck_assert_str_eq (admin_property_get_text (admin_form_find (form, "Password")), "");
}
END_TEST

START_TEST (what_means_the_same_is_no_change)
{
  g_autoptr(AdminForm) form = make_resource ();

  admin_property_set_text (admin_form_find (form, "QueryTimeoutMs"), "10000 ms");
  admin_property_set_text (admin_form_find (form, "RestartThreshold"), "");
  ck_assert_uint_eq (admin_form_count_edited (form), 0);
  admin_property_set_text (admin_form_find (form, "RestartThreshold"), "4");
  admin_form_settle (form);
  admin_property_set_default (admin_form_find (form, "RestartThreshold"));
  expect_change (form, 0, "ResetProperties(['RestartThreshold'],)");
  expect_command (form, "cluster resource set web RestartThreshold=");
}
END_TEST

START_TEST (somebody_else_changes_it)
{
  g_autoptr(AdminForm) form = make_resource ();
  AdminProperty *property = admin_form_find (form, "RestartThreshold"), *other = admin_form_find (form, "RestartPeriodMs");

  admin_property_set_text (property, "5");
  put (form, "/org/cluster/resource/1", "{'Name': <'web'>, 'Revision': <@t 8>, 'RestartThreshold': <@u 3>, 'RestartPeriodMs': <@u 1000>}");
  ck_assert_str_eq (admin_property_get_text (other), "1 s");
  ck_assert_ptr_null (admin_form_find_dispute (form));
  put (form, "/org/cluster/resource/1", "{'Name': <'web'>, 'Revision': <@t 9>, 'RestartThreshold': <@u 7>, 'RestartPeriodMs': <@u 1000>}");
  ck_assert_ptr_eq (admin_form_find_dispute (form), property);
  ck_assert_str_eq (admin_property_get_text (property), "5");
  ck_assert_uint_eq (admin_form_get_revision (form, 0), 9);
  admin_property_keep (property);
  ck_assert_ptr_null (admin_form_find_dispute (form));
  ck_assert (admin_property_is_edited (property));
  admin_property_reset (property);
  ck_assert_str_eq (admin_property_get_text (property), "7");

  /* the same that was written here: nothing is left to do */
  admin_property_set_text (property, "6");
  put (form, "/org/cluster/resource/1", "{'Name': <'web'>, 'Revision': <@t 10>, 'RestartThreshold': <@u 6>, 'RestartPeriodMs': <@u 1000>}");
  ck_assert_ptr_null (admin_form_find_dispute (form));
  ck_assert_uint_eq (admin_form_count_edited (form), 0);
}
END_TEST

START_TEST (several_objects)
{
  g_autoptr(AdminForm) form = admin_form_new ("group", NULL, "");
  AdminProperty *priority;

  put (form, "/org/cluster/group/1", "{'Name': <'SQL'>, 'Priority': <@u 2000>, 'AutoFailback': <true>}");
  put (form, "/org/cluster/group/2", "{'Name': <'Files'>, 'Priority': <@u 3000>, 'AutoFailback': <true>}");
  priority = admin_form_find (form, "Priority");
  ck_assert_ptr_null (admin_form_find (form, "Name"));
  ck_assert (admin_property_is_mixed (priority));
  ck_assert (!admin_property_is_mixed (admin_form_find (form, "AutoFailback")));
  ck_assert_str_eq (admin_property_get_text (priority), "");
  ck_assert_uint_eq (admin_form_count_edited (form), 0);
  admin_property_set_text (priority, "3000");
  expect_command (form, "cluster group set SQL Priority=3000");
  admin_property_set_text (priority, "1000");
  expect_command (form, "cluster group set SQL Priority=1000\ncluster group set Files Priority=1000");
}
END_TEST

START_TEST (what_nobody_declares)
{
  g_autoptr(AdminForm) form = admin_form_new ("cluster", NULL, "");

  put (form, "/org/cluster/Cluster", "{'Name': <'Finance'>, 'Settings': <{'EventsKept': <@u 500>, 'Shields': <(1, 'up')>}>, "
                                     "'PrivateProperties': <{'Rack': <'7'>}>}");
  ck_assert_str_eq (admin_property_get_text (admin_form_find (form, "EventsKept")), "500");
  ck_assert_str_eq (admin_property_get_text (admin_form_find (form, "Shields")), "(1, 'up')");
  admin_property_set_text (admin_form_find (form, "Shields"), "(1, down)");
  ck_assert_ptr_nonnull (admin_form_find_problem (form));
  admin_property_set_text (admin_form_find (form, "Shields"), "(2, 'down')");
  admin_property_set_text (admin_form_find (form, "Rack"), "8");
  expect_command (form, "cluster cluster set 'Shields=(2, '\\''down'\\'')'\ncluster cluster set --private Rack=8");
}
END_TEST

/* A list of lines and the expression the service has mean the same; a wrong one comes back as it was. */
START_TEST (clauses)
{
  static const struct { const char *expression, *lines, *joined; } cases[] = {
    { "", "", "" },
    { "disk", "disk", "disk" },
    { "a | b", "a | b", "a | b" },
    { "disk & (ip1 | ip2) and log", "disk;ip1 | ip2;log", "disk & (ip1 | ip2) & log" },
    { "\"R & D\" & (\"and\" or b)", "\"R & D\";\"and\" or b", "\"R & D\" & (\"and\" or b)" },
    { "android & sandy", "android;sandy", "android & sandy" },
    { "(a) & (b | c", "a;(b | c", "a & (b | c" },
    { "a & & b", "a;b", "a & b" },
    { "(a | b) | (c | d)", "(a | b) | (c | d)", "(a | b) | (c | d)" },
    { "\"open", "\"open", "\"open" },
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_auto(GStrv) split = admin_clauses_split (cases[i].expression);
      g_autofree char *lines = g_strjoinv (";", split), *joined = admin_clauses_join ((const char *const *) split);

      ck_assert_str_eq (lines, cases[i].lines);
      ck_assert_str_eq (joined, cases[i].joined);
    }
}
END_TEST

START_TEST (quoted_names)
{
  static const char *const names[][2] = { { "web", "web" }, { "my disk", "\"my disk\"" }, { "or", "\"or\"" }, { "a\"b\\", "\"a\\\"b\\\\\"" } };

  for (guint i = 0; i < G_N_ELEMENTS (names); i++)
    {
      g_autofree char *quoted = cluster_expression_quote (names[i][0]);

      ck_assert_str_eq (quoted, names[i][1]);
    }
}
END_TEST

START_TEST (what_is_kept_back)
{
  g_autoptr(AdminForm) form = admin_form_new ("fence", NULL, "");

  put (form, "/org/cluster/fence_device/1", "{'Name': <'ipmi'>, 'PrivateProperties': <{'ip': <'192.0.2.9'>, 'password': <true>}>}");
  ck_assert_str_eq (admin_property_get_text (admin_form_find (form, "ip")), "192.0.2.9");
  ck_assert_str_eq (admin_property_get_text (admin_form_find (form, "password")), "");
  ck_assert_uint_eq (admin_form_count_edited (form), 0);
  admin_property_set_text (admin_form_find (form, "password"), "s3cret");
  expect_change (form, 0, "SetPrivateProperties({'password': <'s3cret'>},)");
  expect_command (form, "cluster fence set ipmi --private 'password=?'");
  admin_property_set_text (admin_form_find (form, "password"), "");
  ck_assert_uint_eq (admin_form_count_edited (form), 0);
}
END_TEST

START_TEST (what_an_agent_declares)
{
  g_autoptr(GVariant) declared = g_variant_ref_sink (g_variant_new_parsed (
    "[{'name': <'region'>, 'type': <'s'>, 'flags': <['required']>}, {'name': <'ssh'>, 'type': <'b'>}, {'name': <'ipport'>, 'type': <'i'>}]"));
  g_autoptr(AdminForm) form = admin_form_new ("fence", declared, "");

  put (form, "/org/cluster/fence_device/1", "{'Name': <'pdu'>, 'PrivateProperties': <{'ssh': <'On'>, 'ipport': <'22'>}>}");
  ck_assert_ptr_null (admin_form_find (form, "lanplus"));
  ck_assert (!(admin_property_get_field (admin_form_find (form, "region"))->flags & ADMIN_FIELD_ADVANCED));
  ck_assert (admin_property_get_field (admin_form_find (form, "ssh"))->flags & ADMIN_FIELD_ADVANCED);
  ck_assert_str_eq (admin_property_get_text (admin_form_find (form, "ssh")), "yes");
  ck_assert_str_eq (admin_property_get_text (admin_form_find (form, "ipport")), "22");
  admin_property_set_text (admin_form_find (form, "ipport"), "2222");
  expect_command (form, "cluster fence set pdu --private ipport=2222");
}
END_TEST

START_TEST (owners)
{
  g_autoptr(AdminForm) form = admin_form_new ("group", NULL, "");

  put (form, "/org/cluster/group/1", "{'Name': <'SQL'>, 'PreferredOwners': <['A', 'B']>}");
  admin_property_set_text (admin_form_find (form, "PreferredOwners"), "B\nA");
  expect_change (form, 0, "SetPreferredOwners(['/org/cluster/node/2', '/org/cluster/node/1'],)");
  expect_command (form, "cluster group owners SQL B A");
  admin_property_set_text (admin_form_find (form, "PreferredOwners"), "");
  expect_command (form, "cluster group owners SQL");
}
END_TEST

START_TEST (what_is_still_to_be_made)
{
  g_autoptr(GVariant) table = make (TYPE_TABLE), written = NULL, private = NULL;
  g_autoptr(AdminForm) form = admin_form_new_draft ("resource", table, "Service"), other = admin_form_new_draft ("resource", table, "Service");
  g_autoptr(GHashTable) nodes = make_nodes ();
  const char *const options[] = { "--group=it's", "--type=service", NULL };
  g_autofree char *command = NULL, *dashed = NULL, *address = NULL;

  ck_assert_str_eq (admin_property_get_field (admin_form_find_gap (form))->name, "Address");
  admin_property_set_text (admin_form_find (form, "Address"), "192.0.2.1");
  ck_assert_str_eq (admin_property_get_field (admin_form_find_gap (form))->name, "Name");
  admin_property_set_text (admin_form_find (form, "Name"), "a b");
  ck_assert_ptr_null (admin_form_find_gap (form));
  ck_assert_str_eq (admin_form_get_name (form, 0), "a b");
  admin_property_set_text (admin_form_find (form, "Password"), "s3cret");
  admin_property_set_text (admin_form_find (form, "QueryTimeoutMs"), "no time");
  admin_property_set_text (admin_form_find (form, "Shape"), "(1.5, 'x')");
  admin_property_set_text (admin_form_find (form, "PossibleOwners"), "A\nB");
  private = g_variant_ref_sink (admin_form_get_private (form));
  ck_assert (g_variant_lookup (private, "Address", "s", &address) && g_str_equal (address, "192.0.2.1"));

  /* right or wrong, but no secret */
  written = g_variant_ref_sink (admin_form_save (form));
  admin_form_restore (other, written);
  ck_assert_str_eq (admin_property_get_text (admin_form_find (other, "QueryTimeoutMs")), "no time");
  ck_assert_str_eq (admin_property_get_text (admin_form_find (other, "Shape")), "(1.5, 'x')");
  ck_assert_str_eq (admin_property_get_text (admin_form_find (other, "Password")), "");

  admin_property_set_text (admin_form_find (other, "QueryTimeoutMs"), "5 s");
  command = admin_change_list_creation (other, nodes, options);
  ck_assert_str_eq (command, "cluster resource create 'a b' '--group=it'\\''s' --type=service Address=192.0.2.1 QueryTimeoutMs=5s 'Shape=(1.5, '\\''x'\\'')'\n"
                             "cluster resource remove-owner 'a b' C");

  /* a name that begins like an option */
  admin_property_set_text (admin_form_find (other, "Name"), "-x");
  admin_property_set_text (admin_form_find (other, "Shape"), "");
  dashed = admin_change_list_creation (other, nodes, options);
  ck_assert_str_eq (dashed, "cluster resource create '--group=it'\\''s' --type=service -- -x Address=192.0.2.1 QueryTimeoutMs=5s\n"
                            "cluster resource remove-owner -- -x C");
}
END_TEST

START_TEST (policies_in_words)
{
  g_autoptr(AdminForm) form = admin_form_new_draft ("group", NULL, "");
  g_autofree char *first = admin_policy_describe (form), *second = NULL;

  ck_assert_str_eq (first, "The cluster selects the best node for the group. If restarts do not help, the group fails over to a node where it has not failed in the last 6 hours. "
                           "Automatic failback is off. When the cluster starts, the group starts if it was online before.");
  admin_property_set_text (admin_form_find (form, "PreferredOwners"), "B\nA");
  admin_property_set_text (admin_form_find (form, "FailoverThreshold"), "2");
  admin_property_set_text (admin_form_find (form, "AutoFailback"), "yes");
  admin_property_set_text (admin_form_find (form, "FailbackWindow"), "22-6");
  admin_property_set_text (admin_form_find (form, "Priority"), "0");
  second = admin_policy_describe (form);
  ck_assert_str_eq (second, "The group runs on B if possible, otherwise on the first available of: A. If restarts do not help, the group fails over. For 2 failovers "
                            "in 6 hours, it may return immediately to a node where it failed. The group fails back between 22:00 and 6:59 when a preferred owner "
                            "is up again. When the cluster starts, the group stays offline until you bring it online.");
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("administrator-form");
  TCase *tcase = tcase_create ("form");
  SRunner *runner;
  int n_failed;

  tcase_add_test (tcase, spans);
  tcase_add_test (tcase, labels);
  tcase_add_test (tcase, texts_give_values_back);
  tcase_add_test (tcase, declared_properties);
  tcase_add_test (tcase, problems_are_sentences);
  tcase_add_test (tcase, changes_and_their_command);
  tcase_add_test (tcase, what_means_the_same_is_no_change);
  tcase_add_test (tcase, somebody_else_changes_it);
  tcase_add_test (tcase, several_objects);
  tcase_add_test (tcase, what_nobody_declares);
  tcase_add_test (tcase, what_is_kept_back);
  tcase_add_test (tcase, what_an_agent_declares);
  tcase_add_test (tcase, owners);
  tcase_add_test (tcase, what_is_still_to_be_made);
  tcase_add_test (tcase, policies_in_words);
  tcase_add_test (tcase, clauses);
  tcase_add_test (tcase, quoted_names);
  suite_add_tcase (suite, tcase);
  runner = srunner_create (suite);
  srunner_run_all (runner, CK_NORMAL);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
