/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <gio/gio.h>
#include <stdlib.h>
#include <string.h>

#include "cs-fence-device.h"
#include "cs-fence-plan.h"

/* Levels of fence devices: what is asked of whom, in which order. */

typedef struct
{
  GString *said;
  const char *broken; /* what fails: `off:pdu-1 on:ipmi` */
} Bench;

static gboolean
call (const char  *operation,
      GVariant    *device,
      gpointer     user_data,
      GError     **error)
{
  Bench *bench = user_data;
  const char *name;
  g_autofree char *word = NULL;

  g_variant_get_child (device, 0, "&s", &name);
  word = g_strdup_printf ("%s:%s", operation, name);
  g_string_append_printf (bench->said, "%s%s", bench->said->len > 0 ? " " : "", word);
  if (strstr (bench->broken, word) == NULL)
    return TRUE;
  g_set_error (error, G_IO_ERROR, G_IO_ERROR_FAILED, "broken");
  return FALSE;
}

/* `ipmi|pdu-1,pdu-2!`: two levels; `!`: stays off. */
static GVariant *
levels_of (const char *text)
{
  g_auto(GStrv) levels = g_strsplit (text, "|", -1);
  GVariantBuilder builder;

  g_variant_builder_init (&builder, G_VARIANT_TYPE (CS_FENCE_LEVELS_TYPE));
  for (guint i = 0; levels[i] != NULL; i++)
    {
      g_auto(GStrv) devices = g_strsplit (levels[i], ",", -1);

      g_variant_builder_open (&builder, G_VARIANT_TYPE (&CS_FENCE_LEVELS_TYPE[1]));
      for (guint j = 0; devices[j] != NULL; j++)
        {
          gboolean stays_off = g_str_has_suffix (devices[j], "!");

          devices[j][strcspn (devices[j], "!")] = '\0';
          g_variant_builder_add (&builder, "(ssssu@a{ss})", devices[j], "fence_x", "1", stays_off ? "off" : "reboot", 0, g_variant_new_array (G_VARIANT_TYPE ("{ss}"), NULL, 0));
        }
      g_variant_builder_close (&builder);
    }
  return g_variant_ref_sink (g_variant_builder_end (&builder));
}

static const struct
{
  const char *verb, *levels, *broken;
  gboolean ok;
  const char *said, *device, *message;
} rows[] = {
  { "fence", "ipmi", "", TRUE, "off:ipmi on:ipmi", "ipmi", "" },
  { "fence", "ipmi!", "", TRUE, "off:ipmi", "ipmi", "" },
  { "fence", "ipmi|pdu", "", TRUE, "off:ipmi on:ipmi", "ipmi", "" },
  { "fence", "ipmi|pdu", "off:ipmi", TRUE, "off:ipmi off:pdu on:pdu", "pdu", "ipmi: broken" },
  { "fence", "pdu-1,pdu-2", "", TRUE, "off:pdu-1 off:pdu-2 on:pdu-1 on:pdu-2", "pdu-1, pdu-2", "" },
  { "fence", "pdu-1,pdu-2", "off:pdu-2", FALSE, "off:pdu-1 off:pdu-2", "pdu-1, pdu-2", "pdu-2: broken" },
  { "fence", "pdu-1,pdu-2|ipmi", "off:pdu-1", TRUE, "off:pdu-1 off:ipmi on:ipmi", "ipmi", "pdu-1: broken" },
  { "fence", "pdu-1,pdu-2|ipmi", "off:pdu-2", TRUE, "off:pdu-1 off:pdu-2 off:ipmi on:pdu-1 on:ipmi", "ipmi", "pdu-2: broken" },
  { "fence", "ipmi|pdu", "off:ipmi off:pdu", FALSE, "off:ipmi off:pdu", "pdu", "ipmi: broken; pdu: broken" },
  { "fence", "ipmi", "on:ipmi", TRUE, "off:ipmi on:ipmi", "ipmi", "" },
  { "status", "ipmi", "", TRUE, "status:ipmi", "ipmi", "" },
  { "monitor", "ipmi", "monitor:ipmi", FALSE, "monitor:ipmi", "ipmi", "broken" },
};

START_TEST (levels_are_tried_in_order)
{
  Bench bench = { g_string_new (NULL), rows[_i].broken };
  g_autoptr(GVariant) levels = levels_of (rows[_i].levels);
  g_autofree char *device = NULL, *message = NULL;
  g_autoptr(GPtrArray) obeyed = g_ptr_array_new_with_free_func ((GDestroyNotify) g_variant_unref);
  int done = cs_fence_plan_run (rows[_i].verb, levels, call, &bench, obeyed, NULL, &device, &message);

  ck_assert_int_eq (done >= 0, rows[_i].ok);
  ck_assert_ptr_null (strstr (bench.said->str, "on:")); /* nobody waits for that */
  if (done >= 0 && g_str_equal (rows[_i].verb, "fence"))
    {
      g_autofree char *problem = cs_fence_plan_switch_on (obeyed, call, &bench);

      ck_assert_str_eq (problem, strstr (rows[_i].broken, "on:") != NULL ? "ipmi: broken" : "");
    }
  ck_assert_str_eq (bench.said->str, rows[_i].said);
  ck_assert_str_eq (device, rows[_i].device);
  ck_assert_str_eq (message, rows[_i].message);
  g_string_free (bench.said, TRUE);
}
END_TEST

START_TEST (failed_devices_of_all_levels_are_listed)
{
  Bench bench = { g_string_new (NULL), "off:pdu-2 off:ipmi" };
  g_autoptr(GVariant) levels = levels_of ("pdu-1,pdu-2|ipmi|disk");
  g_autoptr(GPtrArray) failed = g_ptr_array_new_with_free_func (g_free);
  g_autofree char *device = NULL, *message = NULL;

  ck_assert_int_eq (cs_fence_plan_run ("fence", levels, call, &bench, NULL, failed, &device, &message), 2);
  ck_assert_uint_eq (failed->len, 2);
  ck_assert_str_eq (failed->pdata[0], "pdu-2");
  ck_assert_str_eq (failed->pdata[1], "ipmi");
  g_string_free (bench.said, TRUE);
}
END_TEST

START_TEST (nothing_cannot_be_done)
{
  Bench bench = { g_string_new (NULL), "" };
  g_autoptr(GVariant) levels = g_variant_ref_sink (g_variant_new_array (G_VARIANT_TYPE (&CS_FENCE_LEVELS_TYPE[1]), NULL, 0));
  g_autofree char *device = NULL, *message = NULL;

  ck_assert_int_eq (cs_fence_plan_run ("fence", levels, call, &bench, NULL, NULL, &device, &message), -1);
  ck_assert_str_ne (message, "");
  g_string_free (bench.said, TRUE);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("fencing-plan");
  TCase *tcase = tcase_create ("plan");
  SRunner *runner;
  int n_failed;

  tcase_add_loop_test (tcase, levels_are_tried_in_order, 0, G_N_ELEMENTS (rows));
  tcase_add_test (tcase, failed_devices_of_all_levels_are_listed);
  tcase_add_test (tcase, nothing_cannot_be_done);
  suite_add_tcase (suite, tcase);
  runner = srunner_create (suite);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
