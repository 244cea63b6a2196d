/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>

#include "admin-field-text.h"
#include "admin-field.h"
#include "cs-model.h"

/* What the Administrator knows of the common properties is what the service makes of them. */

static const struct { const char *kind; const ClusterPropertySpec *specs; } kinds[] = {
  { "cluster", cs_cluster_specs }, { "node", cs_node_specs }, { "group", cs_group_specs }, { "resource", cs_resource_specs },
  { "type", cs_resource_type_specs }, { "network", cs_network_specs }, { "interface", cs_network_interface_specs }, { "fence", cs_fence_device_specs },
  { "alert", cs_alert_specs },
};

static const AdminField *
find_field (GPtrArray  *fields,
            const char *name)
{
  for (guint i = 0; i < fields->len; i++)
    if (g_str_equal (((AdminField *) fields->pdata[i])->name, name))
      return fields->pdata[i];
  return NULL;
}

static void
compare (const AdminField          *field,
         const ClusterPropertySpec *spec,
         const char                *kind)
{
  g_autofree char *choices = g_strjoinv ("|", field->choices);

  ck_assert_msg (g_str_equal (field->type, spec->type), "%s %s: type", kind, spec->name);
  ck_assert_msg (field->minimum == spec->min && field->maximum == spec->max, "%s %s: bounds", kind, spec->name);
  ck_assert_msg (g_str_equal (choices, spec->choices != NULL ? spec->choices : ""), "%s %s: choices", kind, spec->name);
  ck_assert_msg (g_str_equal (field->unit, spec->unit != NULL ? spec->unit : ""), "%s %s: unit", kind, spec->name);
  /* Labels that do not match the choices in number are replaced by the choices. */
  ck_assert_msg (spec->choices == NULL || !g_strv_equal ((const char **) field->choice_labels, (const char **) field->choices), "%s %s: labels", kind, spec->name);
  /* of a type the bus tells what holds, whoever said it: its default cannot be told from it */
  if (field->fallback != NULL)
    {
      g_autoptr(GVariant) fallback = g_variant_parse (G_VARIANT_TYPE (spec->type), spec->fallback, NULL, NULL, NULL);

      ck_assert_msg (g_variant_equal (field->fallback, fallback), "%s %s: default", kind, spec->name);
    }
  else
    ck_assert_str_eq (kind, "type");
}

START_TEST (what_the_service_has)
{
  g_autoptr(GPtrArray) fields = admin_field_list_common (kinds[_i].kind);
  guint n_common = 0, n_specs = 0;

  for (const ClusterPropertySpec *spec = kinds[_i].specs; spec->name != NULL; spec++)
    {
      const AdminField *field = find_field (fields, spec->name);

      if (spec->flags & (CS_PROPERTY_READ_ONLY | CS_PROPERTY_HIDDEN))
        continue;
      ck_assert_msg (field != NULL, "%s %s is not in admin-field-table.c", kinds[_i].kind, spec->name);
      compare (field, spec, kinds[_i].kind);
      n_specs++;
    }
  for (guint i = 0; i < fields->len; i++)
    n_common += ((AdminField *) fields->pdata[i])->road == ADMIN_ROAD_COMMON;
  ck_assert_uint_eq (n_common, n_specs);
}
END_TEST

/* An attribute that a NAME=VALUE line cannot express must survive an edit of the others. */
START_TEST (tables_are_lines)
{
  static const char *const tables[] = { "{'site': 'a=b', 'rack': ''}", "{'note': 'two\\nlines'}", "{'{odd': 'x'}", "{'a=b': 'x'}" };
  g_autoptr(GPtrArray) fields = admin_field_list_common ("node");
  const AdminField *field = find_field (fields, "Attributes");
  g_autoptr(GVariant) table = g_variant_parse (NULL, tables[_i], NULL, NULL, NULL), parsed = NULL, wrong = NULL;
  g_autofree char *text = admin_field_format (field, table), *problem = NULL;

  ck_assert (_i > 0 || g_str_equal (text, "site=a=b\nrack="));
  ck_assert (admin_field_parse (field, text, &parsed, &problem) && g_variant_equal (parsed, table));
  ck_assert (!admin_field_parse (field, "site=east\nwest", &wrong, &problem));
  ck_assert_str_eq (problem, "“west” is not of the form NAME=VALUE.");
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("administrator-fields");
  TCase *tcase = tcase_create ("fields");
  SRunner *runner;
  int n_failed;

  tcase_add_loop_test (tcase, what_the_service_has, 0, G_N_ELEMENTS (kinds));
  tcase_add_loop_test (tcase, tables_are_lines, 0, 4);
  suite_add_tcase (suite, tcase);
  runner = srunner_create (suite);
  srunner_run_all (runner, CK_NORMAL);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
