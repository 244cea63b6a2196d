/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <glib/gstdio.h>
#include <stdlib.h>

#include "cli-platform.h"

/* What `cluster create` says about the machine. */

/* @script replaces systemd-detect-virt. If it is NULL, that program is not installed. */
static char *
describe (const char *script, const char *host)
{
  g_autofree char *folder = g_dir_make_tmp ("cli-platform-XXXXXX", NULL);
  g_autofree char *program = g_build_filename (folder, "systemd-detect-virt", NULL);
  g_autofree char *content = g_strconcat ("#!/bin/sh\n", script, NULL);
  CliOptions options = { .host = (char *) host };
  CliContext context = { .options = &options };
  char *text = NULL;
  size_t size;

  if (script != NULL)
    ck_assert (g_file_set_contents_full (program, content, -1, G_FILE_SET_CONTENTS_NONE, 0700, NULL));
  g_setenv ("PATH", folder, TRUE);
  context.out.file = open_memstream (&text, &size);
  cli_platform_describe (&context);
  fclose (context.out.file);
  g_unlink (program);
  g_rmdir (folder);
  return text;
}

START_TEST (a_virtual_machine_is_named_with_its_settings)
{
  g_autofree char *text = describe ("[ \"$1\" = --vm ] && echo kvm", NULL);

  ck_assert (g_str_has_prefix (text, "This is a virtual machine (kvm)."));
  ck_assert_ptr_nonnull (strstr (text, "cluster cluster set Detection=relaxed\n"));
  ck_assert_ptr_nonnull (strstr (text, "cluster cluster set Detection=cloud\n"));
}
END_TEST

START_TEST (nothing_is_said_about_other_machines)
{
  g_autofree char *physical = describe ("echo none; exit 1", NULL);
  g_autofree char *unknown = describe (NULL, NULL);
  g_autofree char *remote = describe ("echo kvm", "n2");

  ck_assert_str_eq (physical, "");
  ck_assert_str_eq (unknown, "");
  ck_assert_str_eq (remote, "");
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("cli-platform");
  TCase *tcase = tcase_create ("platform");
  SRunner *runner;
  int failed;

  tcase_add_test (tcase, a_virtual_machine_is_named_with_its_settings);
  tcase_add_test (tcase, nothing_is_said_about_other_machines);
  suite_add_tcase (suite, tcase);
  runner = srunner_create (suite);
  srunner_run_all (runner, CK_ENV);
  failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
