/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <errno.h>
#include <glib/gstdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cs-checkpoint-files.h"

/* Files that follow a resource. Two nodes are two folders: what was read in one is written in the other. */

static char *place;

static char *
path_of (const char *name)
{
  return g_build_filename (place, name, NULL);
}

static void
write_text (const char *name,
            const char *text,
            guint       mode)
{
  g_autofree char *path = path_of (name);

  ck_assert (g_file_set_contents (path, text, -1, NULL));
  ck_assert_int_eq (g_chmod (path, mode), 0);
}

static char *
read_text (const char *name)
{
  g_autofree char *path = path_of (name);
  char *text = NULL;

  g_file_get_contents (path, &text, NULL, NULL);
  return text;
}

#define ck_assert_text(name, expected)           \
  do                                             \
    {                                            \
      g_autofree char *text = read_text (name);  \
      ck_assert_ptr_nonnull (text);              \
      ck_assert_str_eq (text, expected);         \
    }                                            \
  while (0)

static void
make_place (void)
{
  g_autofree char *here = g_get_current_dir ();

  place = g_build_filename (here, "checkpoints-XXXXXX", NULL);
  ck_assert_ptr_nonnull (g_mkdtemp (place));
}

static void
remove_place (void)
{
  g_autofree char *command = g_strdup_printf ("rm -rf '%s'", place);

  ck_assert_int_eq (system (command), 0);
  g_free (place);
}

START_TEST (a_folder_becomes_what_it_was_elsewhere)
{
  g_autofree char *here = path_of ("here"), *below = path_of ("here/below"), *there = path_of ("missing/there"), *way = path_of ("missing"), *copied = path_of ("missing/there/below/b");
  g_autoptr(GVariant) files = NULL;
  g_autoptr(GError) error = NULL;
  struct stat info;

  g_mkdir (here, 0755);
  g_mkdir (below, 0750);
  write_text ("here/a", "first", 0644);
  write_text ("here/below/b", "secret", 0600);
  files = cs_checkpoint_files_read (here, &error);
  ck_assert_msg (files != NULL, "%s", error != NULL ? error->message : "");
  ck_assert_uint_eq (g_variant_n_children (files), 4);
  ck_assert (cs_checkpoint_files_write (there, files, &error));
  ck_assert_text ("missing/there/below/b", "secret");
  ck_assert_int_eq (stat (copied, &info), 0);
  ck_assert_uint_eq (info.st_mode & 07777, 0600);

  write_text ("missing/there/rest", "of another time", 0644);
  write_text ("missing/there/a", "old", 0644);
  ck_assert (cs_checkpoint_files_write (there, files, &error));
  ck_assert_text ("missing/there/a", "first");
  ck_assert_ptr_null (read_text ("missing/there/rest"));
  ck_assert_int_eq (stat (way, &info), 0);
}
END_TEST

START_TEST (what_others_could_redirect_is_refused)
{
  g_autofree char *open = path_of ("open"), *file = path_of ("open/file"), *link = path_of ("link"), *through = path_of ("link/file");
  g_autoptr(GError) writable = NULL, linked = NULL;

  g_mkdir (open, 0755);
  write_text ("open/file", "x", 0644);
  g_chmod (open, 0777);
  ck_assert_ptr_null (cs_checkpoint_files_read (file, &writable));
  ck_assert_ptr_nonnull (strstr (writable->message, "chmod go-w"));
  g_chmod (open, 0755);
  ck_assert_int_eq (symlink (open, link), 0);
  ck_assert_ptr_null (cs_checkpoint_files_read (through, &linked));
}
END_TEST

START_TEST (links_are_stored_and_never_followed)
{
  g_autofree char *here = path_of ("here"), *there = path_of ("there"), *outside = path_of ("outside"), *target = NULL;
  g_autofree char *link = path_of ("here/link"), *copied = path_of ("there/link"), *below = path_of ("here/below"), *trap = path_of ("there/below");
  g_autofree char *file_trap = path_of ("there/file");
  g_autoptr(GVariant) files = NULL, read_back = NULL;

  g_mkdir (here, 0755);
  g_mkdir (there, 0755);
  g_mkdir (outside, 0755);
  g_mkdir (below, 0755);
  g_mkdir (copied, 0755);
  write_text ("there/link/old", "a directory becomes a link", 0644);
  write_text ("there/.file.swp", "an open editor", 0644);
  write_text ("outside/a", "untouched", 0644);
  write_text ("here/below/a", "inside", 0644);
  write_text ("here/file", "inside", 0644);
  ck_assert_int_eq (symlink ("../outside", link), 0);
  ck_assert_int_eq (symlink (outside, trap), 0);
  ck_assert_int_eq (symlink ("../outside/a", file_trap), 0);
  files = cs_checkpoint_files_read (here, NULL);
  ck_assert (cs_checkpoint_files_write (there, files, NULL));
  read_back = cs_checkpoint_files_read (there, NULL);
  ck_assert (g_variant_equal (files, read_back));
  target = g_file_read_link (copied, NULL);
  ck_assert_str_eq (target, "../outside");
  ck_assert_text ("outside/a", "untouched");
  ck_assert_text ("there/.file.swp", "an open editor");
}
END_TEST

START_TEST (an_edit_after_the_read_is_not_overwritten)
{
  g_autofree char *path = path_of ("conf");
  g_autoptr(GVariant) wanted = NULL, present = NULL;

  write_text ("conf", "wanted", 0644);
  wanted = cs_checkpoint_files_read (path, NULL);
  write_text ("conf", "present", 0644);
  present = cs_checkpoint_files_read (path, NULL);
  write_text ("conf", "edited", 0644);
  ck_assert (!cs_checkpoint_files_update (path, present, wanted, NULL));
  ck_assert_text ("conf", "edited");
}
END_TEST

START_TEST (a_name_cannot_leave_the_checkpoint)
{
  static const char *const names[] = { "../x", "link/x", "/x", "a//x", "a/..", "link", "" };
  g_autofree char *there = path_of ("there");

  for (guint i = 0; i < G_N_ELEMENTS (names); i++)
    {
      g_autoptr(GVariant) files = g_variant_ref_sink (g_variant_new_parsed (
        "@a(sussay) [('', 040755, '0', '0', []), ('a', 040755, '0', '0', []), ('link', 0120777, '0', '0', [46, 46]), (%s, 0100644, '0', '0', [])]", names[i]));

      ck_assert_msg (!cs_checkpoint_files_write (there, files, NULL), "%s", names[i]);
      ck_assert (!g_file_test (there, G_FILE_TEST_EXISTS));
    }
}
END_TEST

START_TEST (what_is_too_large_is_refused)
{
  g_autofree char *path = path_of ("large");
  g_autofree char *text = g_strnfill (CS_CHECKPOINT_BYTES_MAX + 1, 'x');
  g_autoptr(GError) error = NULL;

  write_text ("large", text, 0644);
  ck_assert_ptr_null (cs_checkpoint_files_read (path, &error));
  ck_assert_ptr_nonnull (strstr (error->message, "16 MiB"));
}
END_TEST

/* Every folder down to here must be safe, as on a node. */
static gboolean
is_place_safe (void)
{
  g_autofree char *here = g_get_current_dir (), *file = g_build_filename (here, "x", NULL);
  g_autoptr(GError) error = NULL;
  g_autofree char *text = cs_checkpoint_files_look (file, &error);

  return text != NULL || strstr (error->message, g_strerror (ENOENT)) != NULL;
}

int
main (void)
{
  const TTest *const tests[] = { a_folder_becomes_what_it_was_elsewhere, what_others_could_redirect_is_refused, what_is_too_large_is_refused,
                                 links_are_stored_and_never_followed, a_name_cannot_leave_the_checkpoint,
                                 an_edit_after_the_read_is_not_overwritten };
  Suite *suite;
  TCase *tcase;
  SRunner *runner;
  int failed;

  if (!is_place_safe ())
    {
      g_print ("a folder above the build is open to others\n");
      return 77;
    }
  suite = suite_create ("checkpoints");
  tcase = tcase_create ("checkpoints");
  tcase_add_checked_fixture (tcase, make_place, remove_place);
  for (guint i = 0; i < G_N_ELEMENTS (tests); i++)
    tcase_add_test (tcase, tests[i]);
  suite_add_tcase (suite, tcase);
  runner = srunner_create (suite);
  srunner_run_all (runner, CK_NORMAL);
  failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
