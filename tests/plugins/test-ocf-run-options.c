/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>

#include "ocf-run-options.h"

/* Each mount is written as SOURCE>DESTINATION, with "-" for no source and "!" if it is read-only. */
static const char *const cases[][2] = {
  { "", "" },
  { " -p 80:80\t--volumes-from other --volume-driver=x ", "" },
  { "-v /a:/b -v/c:/d/:ro,z --volume=name:/e -itv /f:/g:O", "/a>/b /c>/d! name>/e /f>/g! " },
  { "-v /a --volume /b:ro -v=/c:/d", ">/a >/b! /c>/d " },
  { "--mount type=bind,src=/a,dst=/b,readonly --mount=source=n,target=/c,ro=false", "/a>/b! n>/c " },
  { "--mount type=volume,destination=/a --mount type=tmpfs,dst=/b --tmpfs /c:size=1m", ">/a ->/b ->/c " },
  { "-p 1 -v", "" },
  { "--volume= --mount=", ">/ >/ " },
};

START_TEST (mounts_are_found_in_every_spelling)
{
  g_auto (GStrv) words = ocf_run_options_split (cases[_i][0]);
  g_autoptr (GArray) mounts = ocf_run_options_list_mounts (words);
  g_autoptr (GString) text = g_string_new (NULL);

  for (guint i = 0; i < mounts->len; i++)
    {
      const OcfRunMount *mount = &g_array_index (mounts, OcfRunMount, i);

      g_string_append_printf (text, "%s>%s%s ", mount->source != NULL ? mount->source : "-", mount->destination,
                              mount->is_read_only ? "!" : "");
    }
  ck_assert_str_eq (text->str, cases[_i][1]);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("options of containers");
  TCase *all = tcase_create ("all");
  SRunner *runner = srunner_create (suite);
  int failed;

  tcase_add_loop_test (all, mounts_are_found_in_every_spelling, 0, G_N_ELEMENTS (cases));
  suite_add_tcase (suite, all);
  srunner_run_all (runner, CK_ENV);
  failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
