/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-engine.h"
#include "cs-level.h"
#include "cs-limits.h"
#include "cs-text.h"
#include "cs-value.h"
#include "gate-fixture.h"

#define STORED                                                                                                                        \
  "[/cluster]\nName = 'lab'\n[/nodes/1]\nName = 'a'\nFenceLevels = [['f']]\n[/groups/g]\nName = 'web'\n[/types/t]\nModule = 't.so'\n" \
  "[/resources/r]\nName = 'r'\nType = 't'\nGroup = 'g'\n[/fence-devices/f]\nName = 'bmc'\nAgent = 'fence_ipmilan'\n"

static CsModel *model;
static CsEngine *engine;
static char *refusal;
static guint needed;

static void
begin (const char *stored)
{
  g_clear_pointer (&engine, cs_engine_free);
  g_clear_object (&model);
  model = cs_model_new ("1");
  gate_tree_fill (cs_model_get_tree (model), stored);
  cs_model_load (model, 1);
  engine = cs_engine_new (model);
}

static void
answer_cb (CsRequest *request, GVariant *result, const GError *error, gpointer user_data)
{
  refusal = error != NULL ? g_strdup (error->message) : NULL;
  needed = request->needed;
}

static CsRequest *
new_request (const char *method, const char *options)
{
  g_clear_pointer (&refusal, g_free);
  return cs_request_new (CS_OBJECT_CLUSTER, "", "org.cluster.Cluster", method, g_variant_new ("()"),
                         options != NULL ? g_variant_new_parsed (options) : NULL, answer_cb, NULL);
}

static gboolean
submit (CsRequest *request, CsTransaction *change)
{
  g_autoptr (CsApplied) applied = NULL;

  if (!cs_gate_admit (engine, request, change))
    return FALSE;
  applied = cs_transaction_apply (change, cs_model_get_tree (model), cs_model_get_revision (model) + 1, 0);
  cs_model_applied (model, applied);
  cs_request_return (request, NULL);
  return TRUE;
}

static gboolean
import_as (guint unchecked, const char *options, const char *sections)
{
  g_autofree char *text = g_strconcat ("format = 1\n", sections, NULL);
  g_autoptr (CsRequest) request = new_request ("Import", options);
  g_autoptr (GError) error = NULL;
  g_autoptr (CsTransaction) change =
    cs_text_import (cs_model_get_tree (model), model, text, TRUE, NULL, NULL, &request->lines, &error);

  request->unchecked = unchecked;
  if (change == NULL)
    cs_request_return_error (request, error);
  return change != NULL && submit (request, change);
}

/* Changes one key with @method. A NULL @value deletes the key and all below it. */
static gboolean
change_with (const char *method, const char *options, const char *key, GVariant *value)
{
  g_autoptr (CsRequest) request = new_request (method, options);
  g_autoptr (CsTransaction) change = cs_transaction_new ();

  if (value != NULL)
    cs_transaction_set (change, key, value);
  else
    cs_transaction_delete_tree (change, key);
  return submit (request, change);
}

static GVariant *
nest (const char *open, const char *close, guint levels)
{
  g_autoptr (GString) text = g_string_new ("1");

  for (guint i = 0; i < levels; i++)
    g_string_append (g_string_prepend (text, open), close);
  return g_variant_parse (NULL, text->str, NULL, NULL, NULL);
}

START_TEST (import_names_the_bad_line)
{
  static const char *const cases[][2] = {
    { "[/groups/g]\nPriority = 'high'", "cannot parse" },
    { "[/groups/g]\nPriority = 5000", "between" },
    { "[/groups/g]\npriority = 1", "closest name is Priority" },
    { "[/groups/g]\nName = 'a/b'", "“/”" },
    { "[/groups/h]\nName = 'web'", "already in use" },
    { "[/groups/typo]\nPriority = 1", "no group with the ID" },
    { "[/groups/..]\nName = 'x'", "not a valid ID" },
    { "[/group/g]\nPriority = 1", "not a configuration key" },
    { "[/groups/g]\nPreferredOwners = ['1', 'a']", "listed twice" },
    { "[/groups/g]\nMovingTo = '1'", "maintained by the cluster service" },
    { "[/groups/g/private]\nv = just 1", "cannot carry" },
    { "[/resources/r]\nType = 'other'", "Resource type “other” does not exist" },
    { "[/resources/r]\nGroup = 'other'", "does not exist" },
    { "[/resources/r]\nDependencyExpression = 'r'", "“r”" },
    { "[/resources/r]\nCheckpoints = ['relative']", "relative" },
    { "[/resources/s]\nName = 's'", "is missing the required property Type" },
    { "[/nodes/1]\nFenceLevels = [['other']]", "no fence_device" },
    { "[/fence-devices/f]\nAgent = '../bin/sh'", "fence agent" },
    { "[/fence-devices/f]\nAction = 'on'", "one of" },
    { "[/fence-devices/f]\nPlugs = {'typo': '1'}", "match no node" },
    { "[/networks/5]\nMetric = 1", "no network" },
  };

  begin (STORED);
  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      ck_assert_msg (!import_as (0, NULL, cases[i][0]), "accepted: %s", cases[i][0]);
      ck_assert_msg (g_str_has_prefix (refusal, "Line 3 ") && strstr (refusal, cases[i][1]) != NULL, "%s: %s",
                     cases[i][0], refusal);
    }
}
END_TEST

START_TEST (import_refuses_look_alike_names)
{
  begin (STORED "[/groups/h]\nName = 'caf\\u00e9'\n");
  ck_assert (!import_as (0, NULL, "[/groups/i]\nName = 'cafe\\u0301'"));
  ck_assert (import_as (0, NULL, "[/groups/h]\nName = 'cafe\\u0301'"));
}
END_TEST

START_TEST (import_can_mark_secrets)
{
  begin (STORED);
  ck_assert (import_as (0, NULL, "[/groups/g]\nSecretProperties = ['pin']"));
  ck_assert (import_as (0, NULL, "[/groups/g]\nSecretProperties = ['key']"));
  gate_assert_value (cs_model_get_tree (model), "/names/secret/groups/g", "['pin', 'key']");
}
END_TEST

static gboolean
set (const char *key, const char *value)
{
  return change_with ("SetProperties", NULL, key, g_variant_new_parsed (value));
}

START_TEST (a_mark_must_have_an_effect)
{
  begin (STORED "[/resources/r/private]\nParameters = {'users': 'a'}\n");
  ck_assert (set ("/resources/r/SecretProperties", "['healthcheck', 'Users', 'pin']"));
  ck_assert (!set ("/resources/r/SecretProperties", "['Description']"));
  ck_assert_ptr_nonnull (strstr (refusal, "cannot hide Description"));
  ck_assert (!set ("/resources/r/SecretProperties", "['configuration-test']"));
  ck_assert_ptr_nonnull (strstr (refusal, "Did you mean “ConfigurationTest”"));
  ck_assert (!set ("/fence-devices/f/SecretProperties", "['Plugs']"));
  ck_assert (import_as (0, NULL, "[/resources/r]\nSecretProperties = ['Packages']"));
  ck_assert (set ("/resources/r/SecretProperties", "['Packages', 'OutsideCheck']"));
}
END_TEST

START_TEST (a_probe_port_belongs_to_nothing_else)
{
  static const char *const users[] = {
    "[/resources/r]\nHealthCheck = 'http://:80/'",
    "[/resources/r]\nHealthCheck = 'http://shop.test/up'",
    "[/resources/r]\nHealthCheck = \"sh -c 'nc -z localhost 25 && curl http://localhost/'\"",
    "[/resources/r]\nOutsideCheck = 'tcp://:80'",
    "[/resources/r/private]\nCheckCommand = 'redis-cli -p 80 ping'",
    "[/resources/r/private]\nPort = uint32 80",
    "[/resources/r]\nProbePort = uint32 80",
  };

  for (guint i = 0; i < G_N_ELEMENTS (users); i++)
    {
      g_autofree char *stored = g_strconcat (STORED, users[i], NULL);
      g_autofree char *both = g_strconcat ("[/groups/g]\nProbePort = uint32 80\n", users[i], NULL);

      begin (STORED);
      ck_assert_msg (!import_as (0, NULL, both) && strstr (refusal, " 80") != NULL, "%s: %s", users[i], refusal);
      begin (stored);
      ck_assert_msg (!set ("/groups/g/ProbePort", "uint32 80") && strstr (refusal, "“r”") != NULL, "%s", users[i]);
      ck_assert (set ("/groups/g/ProbePort", "uint32 8008"));
    }
  ck_assert (!set ("/resources/r/HealthCheck", "'http://:8008/'"));
  ck_assert_ptr_nonnull (strstr (refusal, "the ProbePort of “web”"));
}
END_TEST

START_TEST (a_stored_probe_port_of_a_server_is_reported)
{
  g_autoptr (GVariant) findings = NULL;
  g_autofree char *text = NULL;

  begin (STORED "[/resources/r]\nHealthCheck = 'http://:80/'\nProbePort = uint32 80\n");
  findings = cs_gate_audit (engine);
  text = g_variant_print (findings, FALSE);
  ck_assert_ptr_nonnull (strstr (text, "cluster resource set r ProbePort=0"));
  ck_assert (set ("/resources/r/ProbePort", "uint32 0"));
}
END_TEST

START_TEST (import_uses_declared_types)
{
  begin (STORED);
  ck_assert (import_as (0, NULL, "[/groups/g]\nPriority = 0100\nFailoverPeriodMs = 5\nAntiAffinity = []"));
  gate_assert_value (cs_model_get_tree (model), "/groups/g/Priority", "uint32 100");
  gate_assert_value (cs_model_get_tree (model), "/groups/g/FailoverPeriodMs", "uint64 5");
  gate_assert_value (cs_model_get_tree (model), "/groups/g/AntiAffinity", "@as []");
}
END_TEST

START_TEST (import_needs_the_rights_of_its_changes)
{
  static const struct
  {
    const char *text;
    guint rights;
  } cases[] = {
    { "[/groups/g]\nPriority = 1", 0 },
    { "[/groups/g]\nPersistentState = true", CS_RIGHT_OPERATE },
    { "[/groups/h]\nName = 'h'\nPersistentState = true", CS_RIGHT_OPERATE },
    { "[/fence-devices/f/private]\nip = '192.0.2.1'", CS_RIGHT_ADMINISTER },
    { "[/nodes/1]\nFenceLevels = []", CS_RIGHT_ADMINISTER },
    { "[/applications/x]\ny = 1", CS_RIGHT_DATABASE },
    { "[/cluster]\nFencingPolicy = 'none'", CS_RIGHT_FORCE },
  };

  begin (STORED);
  ck_assert (!import_as (0, NULL, "[/cluster]\nFencingPolicy = 'none'"));
  ck_assert_ptr_nonnull (strstr (refusal, "--confirm=lab"));
  ck_assert (!change_with ("Undo", NULL, "/cluster/FencingPolicy", g_variant_new_string ("none")));
  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      ck_assert_int_eq (import_as (G_MAXUINT, "{'confirm': <'lab'>}", cases[i].text), cases[i].rights == 0);
      ck_assert_uint_eq (needed, cases[i].rights);
      ck_assert (import_as (~cases[i].rights, "{'confirm': <'lab'>}", cases[i].text));
    }
}
END_TEST

START_TEST (required_keys_cannot_be_deleted)
{
  begin (STORED);
  ck_assert (!change_with ("Undo", NULL, "/cluster/Name", NULL));
  ck_assert (!change_with ("Undo", NULL, "/resources/r/Type", NULL));
  ck_assert (!change_with ("Undo", NULL, "/fence-devices/f", NULL));
  ck_assert (change_with ("Undo", NULL, "/nodes/1/FenceLevels", NULL));
  ck_assert (change_with ("Undo", NULL, "/fence-devices/f", NULL));
}
END_TEST

static void
describe_disks (void)
{
  g_autoptr (GVariant) type =
    g_variant_ref_sink (g_variant_new_parsed ("{'Name': <'physical-disk'>, 'Traits': <{'DiskProperty': 'Path'}>}"));

  cs_model_describe_type (model, type);
}

START_TEST (a_disk_in_use_keeps_its_name)
{
  begin (STORED "[/resources/d]\nName = 'old'\nType = 'physical-disk'\nGroup = 'g'\n"
                "[/resources/r/private]\nDevice = '/dev/cluster/old'\n");
  describe_disks ();
  ck_assert (!import_as (0, NULL, "[/resources/d]\nName = 'new'"));
  ck_assert_msg (g_str_has_prefix (refusal, "Line 3 ") && strstr (refusal, "/dev/cluster/old") != NULL, "%s", refusal);
  ck_assert (import_as (0, NULL, "[/resources/d]\nName = 'new'\n[/resources/r/private]\nDevice = '/dev/cluster/new'"));
  ck_assert (!change_with ("Undo", NULL, "/resources/d/Name", g_variant_new_string ("old")));
  ck_assert (!change_with ("Restore", NULL, "/resources/d/Name", g_variant_new_string ("old")));
}
END_TEST

START_TEST (a_disk_name_may_pass_to_another_disk)
{
  begin (STORED "[/resources/d]\nName = 'data'\nType = 'physical-disk'\nGroup = 'g'\n"
                "[/resources/e]\nName = 'spare'\nType = 'physical-disk'\nGroup = 'g'\n"
                "[/resources/r/private]\nDevice = '/dev/cluster/data'\n");
  describe_disks ();
  ck_assert_msg (import_as (0, NULL, "[/resources/d]\nName = 'retired'\n[/resources/e]\nName = 'data'"), "%s", refusal);
}
END_TEST

START_TEST (undoing_a_node_rename_keeps_its_plugs)
{
  begin (STORED "[/fence-devices/f]\nPlugs = {'a': '4'}\n");
  ck_assert (!change_with ("Undo", NULL, "/nodes/1/Name", g_variant_new_string ("b")));
  ck_assert_ptr_nonnull (strstr (refusal, "cluster node rename 'a' 'b'"));
  ck_assert (change_with ("Undo", NULL, "/fence-devices/f/Plugs", g_variant_new_parsed ("{'a': 'b'}")));
  ck_assert (change_with ("Undo", NULL, "/nodes/1/Name", g_variant_new_string ("b")));
}
END_TEST

START_TEST (an_old_cluster_refuses_level_7_values_from_every_source)
{
  static const char *const methods[] = { "Import", "Undo", "Restore" };
  const char *key = "/resources/r/HealthCheck";

  begin (STORED);
  cs_level_set (model, CS_LEVEL_OLDEST);
  for (guint i = 0; i < G_N_ELEMENTS (methods); i++)
    {
      ck_assert (!change_with (methods[i], NULL, key, g_variant_new_string ("none")));
      ck_assert_msg (strstr (refusal, "cluster cluster raise-level") != NULL, "%s: %s", methods[i], refusal);
      ck_assert (change_with (methods[i], NULL, key, g_variant_new_string ("tcp://:80")));
    }
  cs_level_set (model, CS_LEVEL_7);
  ck_assert (change_with ("Undo", NULL, key, g_variant_new_string ("none")));
}
END_TEST

START_TEST (a_type_in_use_stays_registered)
{
  begin (STORED);
  ck_assert (!change_with ("Import", NULL, "/types/t", NULL));
  ck_assert_ptr_nonnull (strstr (refusal, "resource “r” uses it"));
  ck_assert (change_with ("Import", NULL, "/resources/r", NULL));
  ck_assert (change_with ("Import", NULL, "/types/t", NULL));
}
END_TEST

START_TEST (only_dbus_values_are_sendable)
{
  static const char *const shapes[][2] = { { "[", "]" }, { "(", ",)" }, { "<", ">" } };
  static const char *const foreign[] = { "()", "[<just 1>]", "@amu []", "handle 0", "{1, 2}", "signature '()'" };

  for (guint i = 0; i < G_N_ELEMENTS (shapes); i++)
    {
      g_autoptr (GVariant) deepest = nest (shapes[i][0], shapes[i][1], CS_LIMIT_VALUE_DEPTH);
      g_autoptr (GVariant) deeper = nest (shapes[i][0], shapes[i][1], CS_LIMIT_VALUE_DEPTH + 1);

      ck_assert (cs_value_is_sendable (deepest));
      ck_assert (!cs_value_is_sendable (deeper));
    }
  for (guint i = 0; i < G_N_ELEMENTS (foreign); i++)
    {
      g_autoptr (GVariant) value = g_variant_parse (NULL, foreign[i], NULL, NULL, NULL);

      ck_assert_msg (!cs_value_is_sendable (value), "%s", foreign[i]);
    }
}
END_TEST

START_TEST (stored_bad_values_are_reported_and_removable)
{
  g_autoptr (GVariant) before = NULL, after = NULL;

  begin (STORED "[/groups/g]\nPriority = 100\nTypo = 1\nPreferredOwners = ['9']\n[/groups/g/private]\nv = just 1\n");
  before = cs_gate_audit (engine);
  ck_assert_uint_eq (g_variant_n_children (before), 4);
  ck_assert_uint_eq (g_hash_table_size (cs_model_get_group (model, "g")->private_properties), 0);
  ck_assert (import_as (0, NULL, "[/groups/g]\nPriority = 100\nTypo = 1\nPreferredOwners = []"));
  ck_assert (change_with ("Undo", NULL, "/groups/g/Typo", NULL));
  ck_assert (change_with ("ResetProperties", NULL, "/groups/g/private/v", NULL));
  after = cs_gate_audit (engine);
  ck_assert_uint_eq (g_variant_n_children (after), 0);
}
END_TEST

START_TEST (a_refused_fence_agent_stays_in_the_configuration)
{
  begin (STORED);
  ck_assert (!import_as (0, NULL, "[/fence-devices/f]\nAgent = 'fence_rcd_serial'"));
  ck_assert (!change_with ("Restore", NULL, "/fence-devices/f/Agent", g_variant_new_string ("../sh")));
  ck_assert (change_with ("Restore", NULL, "/fence-devices/f/Agent", g_variant_new_string ("fence_rcd_serial")));
  ck_assert (import_as (0, NULL, "[/fence-devices/f]\nName = 'cable'\nAgent = 'fence_rcd_serial'"));
}
END_TEST

START_TEST (restore_can_skip_invalid_values)
{
  begin (STORED "[/groups/g]\nPriority = uint32 7\n");
  ck_assert (!change_with ("Restore", NULL, "/groups/g/Priority", g_variant_new_int32 (1)));
  ck_assert_ptr_nonnull (strstr (refusal, "--skip-invalid"));
  ck_assert (change_with ("Restore", "{'skip-invalid': <true>}", "/groups/g/Priority", g_variant_new_int32 (1)));
  gate_assert_value (cs_model_get_tree (model), "/groups/g/Priority", "absent");
}
END_TEST

static void
store_many (const char *folder, const char *property, guint count, gsize size)
{
  g_autoptr (GVariant) value = g_variant_ref_sink (g_variant_new_take_string (g_strnfill (size, 'x')));

  for (guint i = 0; i < count; i++)
    {
      g_autofree char *key = g_strdup_printf ("%s/n%u/%s", folder, i, property);

      cs_tree_set (cs_model_get_tree (model), key, value, 1);
    }
}

START_TEST (limits_stop_growth_only)
{
  begin (STORED);
  ck_assert (!change_with ("SetPrivateProperties", NULL, "/cluster/private/a",
                           g_variant_new_take_string (g_strnfill (CS_LIMIT_PRIVATE_BYTES, 'x'))));
  store_many ("/groups", "Name", CS_LIMIT_GROUPS - 2, 1);
  ck_assert (change_with ("CreateGroup", NULL, "/groups/last/Name", g_variant_new_string ("last")));
  ck_assert (!change_with ("CreateGroup", NULL, "/groups/more/Name", g_variant_new_string ("more")));
  ck_assert_ptr_nonnull (strstr (refusal, "number of groups"));

  store_many ("/groups", "Description", CS_LIMIT_CONFIGURATION_BYTES / CS_MIB + 2, CS_MIB - 1);
  ck_assert (!change_with ("SetProperties", NULL, "/groups/g/Description", g_variant_new_string ("more")));
  ck_assert (change_with ("Offline", NULL, "/groups/g/PersistentState", g_variant_new_boolean (FALSE)));
  ck_assert (change_with ("SetProperties", NULL, "/groups/n0/Description", g_variant_new_string ("less")));

  store_many ("/applications/big", "v", CS_LIMIT_APPLICATION_BYTES / CS_MIB, CS_MIB - 1);
  ck_assert (!change_with ("Set", NULL, "/applications/other/v", g_variant_new_string ("more")));
  ck_assert (change_with ("Delete", NULL, "/applications/big", NULL));
  ck_assert (change_with ("Set", NULL, "/applications/other/v", g_variant_new_string ("more")));
}
END_TEST

START_TEST (all_objects_must_fit_one_list)
{
  begin (STORED);
  store_many ("/groups", "Name", CS_LIMIT_GROUPS - 1, 1);
  store_many ("/resources", "Name", CS_LIMIT_RESOURCES - 1, 1);
  ck_assert (!change_with ("SetProperties", NULL, "/groups/g/Description",
                           g_variant_new_take_string (g_strnfill (CS_MIB - 1, 'x'))));
  ck_assert_ptr_nonnull (strstr (refusal, "object list"));
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    import_names_the_bad_line,
    import_refuses_look_alike_names,
    import_can_mark_secrets,
    a_mark_must_have_an_effect,
    a_probe_port_belongs_to_nothing_else,
    a_stored_probe_port_of_a_server_is_reported,
    import_uses_declared_types,
    import_needs_the_rights_of_its_changes,
    required_keys_cannot_be_deleted,
    a_disk_in_use_keeps_its_name,
    a_disk_name_may_pass_to_another_disk,
    undoing_a_node_rename_keeps_its_plugs,
    an_old_cluster_refuses_level_7_values_from_every_source,
    a_type_in_use_stays_registered,
    only_dbus_values_are_sendable,
    stored_bad_values_are_reported_and_removable,
    a_refused_fence_agent_stays_in_the_configuration,
    restore_can_skip_invalid_values,
    limits_stop_growth_only,
    all_objects_must_fit_one_list,
  };

  return gate_check_run ("gate", tests, G_N_ELEMENTS (tests));
}
