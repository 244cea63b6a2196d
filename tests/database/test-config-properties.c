/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <string.h>

#include "cs-config-read.h"
#include "cs-config-write.h"
#include "cs-exposure.h"
#include "cs-migrate.h"

/* Exports every property of every kind of object, and applies the file to another cluster. In both clusters, the
 * property is in turn unset, set to its default, and set to another value. */

enum
{
  UNSET,
  DEFAULT,
  OTHER,
  N_STATES
};

static CsModel *
make_model (const char *key, GVariant *value)
{
  static const char *const keys[][2] = {
    { "/cluster/Name", "'demo'" },
    { "/nodes/1/Name", "'A'" },
    { "/nodes/1/Addresses", "['192.0.2.1']" },
    { "/groups/1/Name", "'web'" },
    { "/groups/2/Name", "'db'" },
    { "/alerts/1/Name", "'ops'" },
    { "/fence-devices/1/Name", "'switch'" },
    { "/fence-devices/1/Agent", "'fence_apc'" },
    { "/resources/1/Name", "'a'" },
    { "/resources/1/Type", "'app'" },
    { "/resources/1/Group", "'1'" },
    { "/resources/2/Name", "'b'" },
    { "/resources/2/Type", "'app'" },
    { "/resources/2/Group", "'1'" },
  };
  g_autoptr (GVariant) type = g_variant_ref_sink (g_variant_new_parsed (
    "{'Name': <'app'>, 'Traits': <{'SafeWithoutFencing': 'true'}>, 'Properties': <["
    "('WaitMs', 'u', <uint32 5000>, int64 0, int64 0, '', 'ms', uint32 0, ''), ('Mode', 's', <'a'>, 0, 0, 'a|b', '', 0, ''),"
    "('Flag', 'b', <true>, 0, 0, '', '', 0, ''), ('Map', 'a{ss}', <@a{ss} {}>, 0, 0, '', '', 0, '')]>}"));
  CsModel *model = cs_model_new ("1");

  for (guint i = 0; i < G_N_ELEMENTS (keys); i++)
    cs_tree_set (cs_model_get_tree (model), keys[i][0], g_variant_new_parsed (keys[i][1]), 1);
  if (value != NULL)
    cs_tree_set (cs_model_get_tree (model), key, value, 1);
  cs_model_load (model, 1);
  cs_model_describe_type (model, type);
  return model;
}

static CsConfigSource
get_source (CsModel *model)
{
  return (CsConfigSource){ model, cs_model_get_tree (model), cs_exposure_is_exported, model, TRUE };
}

static GVariant *
make_other (const ClusterPropertySpec *spec, GVariant *fallback)
{
  /* By name, and then by type. */
  static const char *const samples[][2] = {
    { "DependsOn", "{'2': 'same-node'}" },
    { "DependencyExpression", "'2'" },
    { "s", "'some text'" },
    { "as", "['1']" },
    { "aas", "[['1']]" },
    { "a{ss}", "{'key': '1'}" },
    { "t", "uint64 60000" },
    { "(ii)", "(22, 6)" },
  };
  g_auto (GStrv) choices = g_strsplit (spec->choices != NULL ? spec->choices : "", "|", -1);

  if (choices[0] != NULL)
    return g_variant_new_string (choices[g_str_equal (choices[0], g_variant_get_string (fallback, NULL))]);
  if (g_str_equal (spec->type, "b"))
    return g_variant_new_boolean (!g_variant_get_boolean (fallback));
  if (g_str_equal (spec->type, "u"))
    return g_variant_new_uint32 (g_variant_get_uint32 (fallback) + 1);
  for (guint i = 0; i < G_N_ELEMENTS (samples); i++)
    if (g_str_equal (samples[i][0], spec->name) || g_str_equal (samples[i][0], spec->type))
      return g_variant_new_parsed (samples[i][1]);
  g_error ("there is no sample for %s", spec->name);
}

/* Returns what @key holds in a cluster that had @before, after it has applied the export of one that has @exported. */
static GVariant *
carry (guint format, const char *key, GVariant *exported, GVariant *before)
{
  g_autoptr (CsModel) first = make_model (key, exported), second = make_model (key, before);
  CsConfigSource source = get_source (first), target = get_source (second);
  g_autofree char *text = cs_config_write (&source, format, NULL);
  g_autoptr (GPtrArray) warnings = g_ptr_array_new_with_free_func (g_free);
  g_autoptr (CsTree) lines = cs_tree_new ();
  CsConfigImport import = { FALSE, "seed", lines, warnings };
  g_autoptr (GError) error = NULL;
  g_autoptr (CsTransaction) change = cs_config_read (&target, text, &import, &error);
  GVariant *after;

  ck_assert_msg (change != NULL, "%s: %s", key, error != NULL ? error->message : "");
  ck_assert_msg (exported != before || change->changes->len == 0, "%s: the cluster's own export changes it", key);
  cs_applied_free (cs_transaction_apply (change, target.tree, 2, 1));
  after = cs_tree_lookup (target.tree, key, NULL);
  return after != NULL ? g_variant_ref (after) : NULL;
}

/* Whether a file must also preserve that the property is set. */
static gboolean
is_exact (guint format, const ClusterPropertySpec *spec, guint before)
{
  if (format == 2)
    return before != DEFAULT
           && g_regex_match_simple ("^(RestartThreshold|PendingTimeout|HealthCheck.)", spec->name, 0, 0);
  return !g_regex_match_simple ("(''|\\[\\]|\\{\\})$", spec->fallback, 0, 0)
         && !g_regex_match_simple ("OnLeaseLost|OnStopFailure|SafeWithoutFencing", spec->name, 0, 0);
}

static void
check_property (guint format, const char *key, const ClusterPropertySpec *spec)
{
  g_autoptr (GVariant) fallback = g_variant_parse (G_VARIANT_TYPE (spec->type), spec->fallback, NULL, NULL, NULL);
  g_autoptr (GVariant) other = g_variant_ref_sink (make_other (spec, fallback));
  const CsChangedDefault *changed =
    g_str_has_prefix (key, "/cluster/") ? cs_migrate_find_default (CS_OBJECT_CLUSTER, NULL, spec->name) : NULL;
  g_autoptr (GVariant) unset = g_variant_ref_sink (changed != NULL ? g_variant_new_string (changed->former) : fallback);
  GVariant *values[N_STATES] = { NULL, fallback, other };

  for (guint wanted = 0; wanted < N_STATES; wanted++)
    for (guint before = 0; before < N_STATES; before++)
      {
        g_autoptr (GVariant) after = carry (format, key, values[wanted], values[before]);

        ck_assert_msg (g_variant_equal (after != NULL ? after : unset, wanted == UNSET ? unset : values[wanted])
                         && (!is_exact (format, spec, before) || (after == NULL) == (wanted == UNSET)),
                       "%s: state %u does not replace state %u", key, wanted, before);
      }
}

static const char *
get_id (CsModel *model, CsObjectKind kind)
{
  g_autoptr (GPtrArray) interfaces = cs_model_list (model, CS_OBJECT_NETWORK_INTERFACE);
  g_autoptr (GPtrArray) networks = cs_model_list (model, CS_OBJECT_NETWORK);

  if (kind == CS_OBJECT_NETWORK)
    return ((CsNetwork *) networks->pdata[0])->id;
  if (kind == CS_OBJECT_NETWORK_INTERFACE)
    return ((CsNetworkInterface *) interfaces->pdata[0])->id;
  return kind == CS_OBJECT_CLUSTER ? "" : kind == CS_OBJECT_RESOURCE_TYPE ? "app" : "1";
}

START_TEST (every_property_survives_export_and_apply)
{
  /* No export shows these. */
  static const char *const secrets[] = { "Webhook", "Headers", "RoutingKey", NULL };
  g_autoptr (CsModel) model = make_model (NULL, NULL);
  CsConfigSource source = get_source (model);
  guint count = 0;

  for (const CsConfigKind *kind = cs_config_kinds; kind->word != NULL; kind++)
    for (const ClusterPropertySpec *spec = cs_model_get_table (model, kind->kind)->specs; spec->name != NULL; spec++)
      {
        g_autofree char *key = cs_config_kind_build_key (kind, get_id (model, kind->kind), spec->name);

        /* The keys of make_model() cannot be unset, and every file has them. */
        if (g_strv_contains (secrets, spec->name) || cs_tree_lookup (source.tree, key, NULL) != NULL
            || ((spec->flags & (CS_PROPERTY_READ_ONLY | CS_PROPERTY_HIDDEN)) != 0
                && !cs_config_has_property (&source, kind, spec)))
          continue;
        check_property (_i, key, spec);
        count++;
      }
  ck_assert_uint_gt (count, 100);
  for (const ClusterPropertySpec *spec = cs_model_get_type_by_name (model, "app")->specs; spec->name != NULL; spec++)
    {
      g_autofree char *key = g_strconcat ("/resources/1/private/", spec->name, NULL);

      check_property (_i, key, spec);
    }
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("config-properties");
  TCase *formats = tcase_create ("formats");
  SRunner *runner = srunner_create (suite);
  int n_failed;

  tcase_set_timeout (formats, 120);
  tcase_add_loop_test (formats, every_property_survives_export_and_apply, 2, 4);
  suite_add_tcase (suite, formats);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed > 0;
}
