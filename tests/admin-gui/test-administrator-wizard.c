/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>
#include <string.h>

#include "admin-drafts.h"
#include "admin-wizard.h"

/* What all wizards have, with one that asks for a name and then notes what it should do. */

#define KEY "test of the wizard / with any letters: ü"

#define TEST_TYPE_PAGE (test_page_get_type ())
G_DECLARE_FINAL_TYPE (TestPage, test_page, TEST, PAGE, AdminWizardPage)

struct _TestPage
{
  AdminWizardPage parent_instance;

  GtkWidget *entry;
  GTask *check; /* (nullable): waits for the test */
};

G_DEFINE_FINAL_TYPE (TestPage, test_page, ADMIN_TYPE_WIZARD_PAGE)

static void
test_page_check_async (AdminWizardPage     *page,
                       GCancellable        *cancellable,
                       GAsyncReadyCallback  callback,
                       gpointer             user_data)
{
  TEST_PAGE (page)->check = g_task_new (page, cancellable, callback, user_data);
}

static gboolean
test_page_check_finish (AdminWizardPage  *page,
                        GAsyncResult     *result,
                        GError          **error)
{
  return g_task_propagate_boolean (G_TASK (result), error);
}

static void
test_page_class_init (TestPageClass *klass)
{
  ADMIN_WIZARD_PAGE_CLASS (klass)->check_async = test_page_check_async;
  ADMIN_WIZARD_PAGE_CLASS (klass)->check_finish = test_page_check_finish;
}

static void
typed_cb (TestPage *self)
{
  admin_wizard_page_changed (ADMIN_WIZARD_PAGE (self), *gtk_editable_get_text (GTK_EDITABLE (self->entry)) != '\0');
}

static void
test_page_init (TestPage *self)
{
  GtkWidget *group = adw_preferences_group_new ();

  self->entry = adw_entry_row_new ();
  adw_preferences_group_add (ADW_PREFERENCES_GROUP (group), self->entry);
  adw_preferences_page_add (ADW_PREFERENCES_PAGE (self), ADW_PREFERENCES_GROUP (group));
  g_signal_connect_object (self->entry, "changed", G_CALLBACK (typed_cb), self, G_CONNECT_SWAPPED);
  typed_cb (self);
}

#define TEST_TYPE_WIZARD (test_wizard_get_type ())
G_DECLARE_FINAL_TYPE (TestWizard, test_wizard, TEST, WIZARD, AdminWizard)

struct _TestWizard
{
  AdminWizard parent_instance;

  TestPage *first;
  AdminWizardPage *second;
  AdminWizardPage *review;
  const char *verb;
};

G_DEFINE_FINAL_TYPE (TestWizard, test_wizard, ADMIN_TYPE_WIZARD)

static GVariant *
test_wizard_save (AdminWizard *wizard)
{
  return g_variant_new_string (gtk_editable_get_text (GTK_EDITABLE (TEST_WIZARD (wizard)->first->entry)));
}

static void
test_wizard_restore (AdminWizard *wizard,
                     GVariant    *draft)
{
  gtk_editable_set_text (GTK_EDITABLE (TEST_WIZARD (wizard)->first->entry), g_variant_get_string (draft, NULL));
}

static void
test_wizard_finish (AdminWizard *wizard,
                    const char  *verb)
{
  TEST_WIZARD (wizard)->verb = g_intern_string (verb);
  admin_wizard_show_work (wizard, "working");
}

static void
test_wizard_class_init (TestWizardClass *klass)
{
  ADMIN_WIZARD_CLASS (klass)->save = test_wizard_save;
  ADMIN_WIZARD_CLASS (klass)->restore = test_wizard_restore;
  ADMIN_WIZARD_CLASS (klass)->finish = test_wizard_finish;
}

static void
test_wizard_init (TestWizard *self)
{
  AdminWizard *wizard = ADMIN_WIZARD (self);

  self->first = g_object_new (TEST_TYPE_PAGE, "title", "First", NULL);
  self->second = admin_wizard_page_new ("Second");
  self->review = admin_wizard_page_new ("Review");
  admin_wizard_insert_page (wizard, ADMIN_WIZARD_PAGE (self->first), NULL);
  admin_wizard_insert_page (wizard, self->review, NULL);
  admin_wizard_insert_page (wizard, self->second, self->review);
  admin_wizard_add_verb (wizard, "create", "_Create");
  admin_wizard_add_verb (wizard, "both", "Create and _Start");
}

static TestWizard *
open_wizard (void)
{
  TestWizard *self = g_object_new (TEST_TYPE_WIZARD, "title", "Test", NULL);

  admin_wizard_start (ADMIN_WIZARD (self), KEY);
  gtk_window_present (GTK_WINDOW (self));
  return self;
}

static GtkWidget *
find_button (GtkWidget  *widget,
             const char *label)
{
  GtkWidget *found = NULL;

  if (GTK_IS_BUTTON (widget) && gtk_widget_get_mapped (widget) && g_strcmp0 (gtk_button_get_label (GTK_BUTTON (widget)), label) == 0)
    return widget;
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL && found == NULL; child = gtk_widget_get_next_sibling (child))
    found = find_button (child, label);
  return found;
}

static void
press (TestWizard *wizard,
       const char *label)
{
  GtkWidget *button;

  while ((button = find_button (GTK_WIDGET (wizard), label)) == NULL || !gtk_widget_get_sensitive (button))
    g_main_context_iteration (NULL, TRUE);
  g_signal_emit_by_name (button, "clicked");
}

static void
type (TestWizard *wizard,
      const char *text)
{
  gtk_editable_set_text (GTK_EDITABLE (wizard->first->entry), text);
}

static void
answer (TestWizard *wizard,
        const char *problem)
{
  g_autoptr(GTask) check = g_steal_pointer (&wizard->first->check);

  ck_assert_ptr_nonnull (check);
  if (problem != NULL)
    g_task_return_new_error (check, G_IO_ERROR, G_IO_ERROR_FAILED, "%s", problem);
  else
    g_task_return_boolean (check, TRUE);
  while (!g_task_get_completed (check))
    g_main_context_iteration (NULL, TRUE);
}

static gboolean
can_go_on (TestWizard *wizard)
{
  GtkWidget *button = find_button (GTK_WIDGET (wizard), "_Next");

  return button != NULL && gtk_widget_get_sensitive (button);
}

START_TEST (test_leads_to_the_end)
{
  TestWizard *wizard = open_wizard ();
  AdminWizard *base = ADMIN_WIZARD (wizard);

  while (!gtk_widget_get_mapped (wizard->first->entry))
    g_main_context_iteration (NULL, TRUE);
  ck_assert (!can_go_on (wizard));
  type (wizard, "a");
  press (wizard, "_Next");
  ck_assert_ptr_eq (admin_wizard_get_page (base), wizard->first);
  answer (wizard, NULL);
  ck_assert_ptr_eq (admin_wizard_get_page (base), wizard->second);
  gtk_widget_activate_action (GTK_WIDGET (wizard), "wizard.back", NULL);
  ck_assert_ptr_eq (admin_wizard_get_page (base), wizard->first);
  press (wizard, "_Next");
  answer (wizard, "n2 does not know it");
  ck_assert_ptr_eq (admin_wizard_get_page (base), wizard->first);
  press (wizard, "Continue An_yway");
  press (wizard, "_Next");
  ck_assert_ptr_eq (admin_wizard_get_page (base), wizard->review);
  press (wizard, "Create and _Start");
  ck_assert_str_eq (wizard->verb, "both");
  admin_wizard_show_problem (base, "refused");
  press (wizard, "_Create");
  admin_wizard_done (base);
  ck_assert_ptr_null (admin_drafts_load (admin_drafts_get_default (), KEY));
}
END_TEST

/* Who does not wait is told all the same. */
START_TEST (test_hidden_while_it_works)
{
  TestWizard *wizard = open_wizard ();
  GtkWidget *widget = GTK_WIDGET (wizard);

  type (wizard, "a");
  press (wizard, "_Next");
  answer (wizard, NULL);
  press (wizard, "_Next");
  press (wizard, "_Create");
  press (wizard, "_Hide");
  ck_assert (!gtk_widget_get_visible (widget));
  ck_assert_ptr_eq (admin_wizard_find (KEY), wizard);
  admin_wizard_show_problem (ADMIN_WIZARD (wizard), "refused");
  ck_assert (gtk_widget_get_visible (widget));
  press (wizard, "_Create");
  gtk_window_close (GTK_WINDOW (wizard));
  admin_wizard_done (ADMIN_WIZARD (wizard));
  ck_assert_ptr_null (admin_wizard_find (KEY));
}
END_TEST

/* An answer about what is not there any more leads nowhere. */
START_TEST (test_late_answer)
{
  TestWizard *wizard = open_wizard ();

  type (wizard, "a");
  press (wizard, "_Next");
  type (wizard, "b");
  answer (wizard, NULL);
  ck_assert_ptr_eq (admin_wizard_get_page (ADMIN_WIZARD (wizard)), wizard->first);
  admin_wizard_done (ADMIN_WIZARD (wizard));
}
END_TEST

START_TEST (test_draft)
{
  TestWizard *wizard = open_wizard ();
  g_autofree char *text = g_strnfill (1000, 'x');

  ck_assert_ptr_eq (admin_wizard_find (KEY), wizard);
  type (wizard, text);
  gtk_window_close (GTK_WINDOW (wizard));
  while (admin_wizard_find (KEY) != NULL)
    g_main_context_iteration (NULL, TRUE);

  wizard = open_wizard ();
  press (wizard, "_Continue Draft");
  ck_assert_str_eq (gtk_editable_get_text (GTK_EDITABLE (wizard->first->entry)), text);
  gtk_window_close (GTK_WINDOW (wizard));

  wizard = open_wizard ();
  press (wizard, "_Start Over");
  ck_assert_str_eq (gtk_editable_get_text (GTK_EDITABLE (wizard->first->entry)), "");
  ck_assert_ptr_null (admin_drafts_load (admin_drafts_get_default (), KEY));
  admin_wizard_done (ADMIN_WIZARD (wizard));
}
END_TEST

/* From one run of the program to the next. */
START_TEST (test_draft_on_disk)
{
  g_autofree char *folder = g_dir_make_tmp ("drafts.XXXXXX", NULL), *file = NULL;
  AdminDrafts *drafts = admin_drafts_new (folder);
  g_autoptr(GVariant) value = g_variant_ref_sink (g_variant_new_parsed ("{'name': <'ü \"\\n'>, 'count': <@t 5>}")), read = NULL;
  g_autoptr(GDir) dir = NULL;

  g_object_add_weak_pointer (G_OBJECT (drafts), (gpointer *) &drafts);
  admin_drafts_save (drafts, "a", value);
  admin_drafts_save (drafts, "b", value);
  admin_drafts_forget (drafts, "b");
  while ((dir = g_dir_open (folder, 0, NULL)) == NULL || (file = g_strdup (g_dir_read_name (dir))) == NULL || strchr (file, '.') != NULL)
    {
      g_clear_pointer (&dir, g_dir_close);
      g_clear_pointer (&file, g_free);
      g_main_context_iteration (NULL, TRUE);
    }
  g_object_unref (drafts);
  while (drafts != NULL)
    g_main_context_iteration (NULL, TRUE);

  drafts = admin_drafts_new (folder);
  read = admin_drafts_load (drafts, "a");
  ck_assert_ptr_nonnull (read);
  ck_assert (g_variant_equal (read, value));
  ck_assert_ptr_null (admin_drafts_load (drafts, "b"));
  admin_drafts_forget (drafts, "a");
  ck_assert_ptr_null (admin_drafts_load (drafts, "a"));
  g_object_unref (drafts);
}
END_TEST

START_TEST (test_draft_during_write)
{
  g_autofree char *parent = g_dir_make_tmp ("drafts.XXXXXX", NULL), *folder = g_build_filename (parent, "new", NULL);
  AdminDrafts *drafts = admin_drafts_new (folder);
  g_autoptr(GVariant) read = NULL;

  admin_drafts_save (drafts, "a", g_variant_new_uint32 (7));
  while (!g_file_test (folder, G_FILE_TEST_IS_DIR))
    g_main_context_iteration (NULL, TRUE);
  read = admin_drafts_load (drafts, "a");
  ck_assert (read != NULL && g_variant_get_uint32 (read) == 7);

  admin_drafts_forget (drafts, "a");
  /* The write holds a reference until it ends. The pause lets its thread get ahead of the main loop. */
  while (G_OBJECT (drafts)->ref_count > 1)
    {
      g_usleep (50 * G_TIME_SPAN_MILLISECOND);
      ck_assert_ptr_null (admin_drafts_load (drafts, "a"));
      g_main_context_iteration (NULL, TRUE);
    }
  ck_assert_ptr_null (admin_drafts_load (drafts, "a"));
  g_object_unref (drafts);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("wizard");
  TCase *tcase = tcase_create ("wizard");
  SRunner *runner = srunner_create (suite);
  int n_failed;

  adw_init ();
  tcase_set_timeout (tcase, 20);
  tcase_add_test (tcase, test_leads_to_the_end);
  tcase_add_test (tcase, test_hidden_while_it_works);
  tcase_add_test (tcase, test_late_answer);
  tcase_add_test (tcase, test_draft);
  tcase_add_test (tcase, test_draft_on_disk);
  tcase_add_test (tcase, test_draft_during_write);
  suite_add_tcase (suite, tcase);
  /* One display, and so one process. */
  srunner_set_fork_status (runner, CK_NOFORK);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
