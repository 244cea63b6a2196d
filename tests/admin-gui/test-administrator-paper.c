/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gstdio.h>
#include <string.h>

#include "acting-fixture.h"
#include "admin-dependency-view.h"
#include "admin-drawing.h"
#include "admin-printer.h"

/* What the demo shows is exported and printed, into files. */

static GtkWidget *
find_child (GtkWidget *root,
            GType      type)
{
  GtkWidget *found = g_type_is_a (G_OBJECT_TYPE (root), type) ? root : NULL;

  for (GtkWidget *child = gtk_widget_get_first_child (root); child != NULL && found == NULL; child = gtk_widget_get_next_sibling (child))
    found = find_child (child, type);
  return found;
}

/* For people who want to see it, too. */
static void
keep (GBytes     *content,
      const char *name)
{
  const char *folder = g_getenv ("ADMIN_PICTURES");
  g_autofree char *file = folder != NULL ? g_build_filename (folder, name, NULL) : NULL;

  if (file != NULL)
    ck_assert (g_file_set_contents (file, g_bytes_get_data (content, NULL), (gssize) g_bytes_get_size (content), NULL));
}

static guint32
read_number (const guint8 *data)
{
  return (guint32) data[0] << 24 | (guint32) data[1] << 16 | (guint32) data[2] << 8 | data[3];
}

START_TEST (pixels_have_the_size)
{
  g_autoptr(AdminPicture) picture = admin_picture_new (find (CLUSTER_TYPE_GROUP, "database"));
  PangoContext *context = pango_font_map_create_context (pango_cairo_font_map_get_default ());
  g_autoptr(AdminDrawing) drawing = admin_drawing_new (picture, context, 0);
  g_autoptr(GBytes) content = admin_drawing_export (picture, FALSE, "png");
  const guint8 *data = g_bytes_get_data (content, NULL);
  double width, height;

  keep (content, "paper.png");
  admin_drawing_get_size (drawing, &width, &height);
  g_object_unref (context);
  ck_assert_uint_gt (g_bytes_get_size (content), 24);
  ck_assert_mem_eq (data, "\x89PNG", 4);
  ck_assert_uint_eq (read_number (data + 16), (guint32) width * 2);
  ck_assert_uint_eq (read_number (data + 20), (guint32) height * 2);
}
END_TEST

static void
text_cb (GMarkupParseContext  *context,
         const char           *text,
         gsize                 length,
         gpointer              user_data,
         GError              **error)
{
  if (g_str_equal (g_markup_parse_context_get_element (context), "text"))
    g_string_append_printf (user_data, "%.*s;", (int) length, text);
}

/* The words are text: people search for them. */
START_TEST (vectors_can_be_read)
{
  const GMarkupParser parser = { .text = text_cb };
  g_autoptr(AdminPicture) picture = admin_picture_new (find (CLUSTER_TYPE_GROUP, "database"));

  for (gboolean is_right_to_left = FALSE; is_right_to_left <= TRUE; is_right_to_left++)
    {
      g_autoptr(GBytes) content = admin_drawing_export (picture, is_right_to_left, "svg");
      g_autoptr(GString) words = g_string_new (NULL);
      g_autoptr(GMarkupParseContext) context = g_markup_parse_context_new (&parser, 0, words, NULL);
      g_autoptr(GError) error = NULL;

      keep (content, is_right_to_left ? "paper-rtl.svg" : "paper.svg");
      ck_assert_msg (g_markup_parse_context_parse (context, g_bytes_get_data (content, NULL), (gssize) g_bytes_get_size (content), &error)
                     && g_markup_parse_context_end_parse (context, &error), "%s", error != NULL ? error->message : "");
      ck_assert (strstr (words->str, "database-server;") != NULL);
      ck_assert (strstr (words->str, "or;") != NULL);
    }
}
END_TEST

START_TEST (documents_begin_right)
{
  g_autoptr(AdminPicture) picture = admin_picture_new (find (CLUSTER_TYPE_GROUP, "database"));
  g_autoptr(GBytes) content = admin_drawing_export (picture, FALSE, "pdf");

  keep (content, "paper.pdf");
  ck_assert_uint_gt (g_bytes_get_size (content), 1000);
  ck_assert_mem_eq (g_bytes_get_data (content, NULL), "%PDF-", 5);
}
END_TEST

/* Prints the page that is shown, and returns how many sheets that took. */
static int
print (const char *name)
{
  g_autofree char *folder = g_dir_make_tmp ("paper-XXXXXX", NULL), *file = g_build_filename (folder, name, NULL), *data = NULL;
  g_autoptr(GtkPrintOperation) operation = admin_printer_new_operation (admin_window_get_context (window));
  g_autoptr(GError) error = NULL;
  g_autoptr(GBytes) content = NULL;
  gsize length;
  int n_pages;

  gtk_print_operation_set_allow_async (operation, FALSE);
  gtk_print_operation_set_export_filename (operation, file);
  ck_assert_int_eq (gtk_print_operation_run (operation, GTK_PRINT_OPERATION_ACTION_EXPORT, GTK_WINDOW (window), &error), GTK_PRINT_OPERATION_RESULT_APPLY);
  g_object_get (operation, "n-pages", &n_pages, NULL);
  ck_assert (g_file_get_contents (file, &data, &length, NULL));
  ck_assert_mem_eq (data, "%PDF-", 5);
  content = g_bytes_new (data, length);
  keep (content, name);
  g_unlink (file);
  g_rmdir (folder);
  return n_pages;
}

START_TEST (what_is_shown_is_printed)
{
  GtkWidget *view;

  gtk_test_widget_wait_for_draw (GTK_WIDGET (window));
  ck_assert_int_eq (print ("print-overview.pdf"), 1);
  admin_window_show (window, admin_window_get_connection (window), "resources");
  gtk_test_widget_wait_for_draw (GTK_WIDGET (window));
  ck_assert_int_eq (print ("print-list.pdf"), 1);
  select_object (find (CLUSTER_TYPE_GROUP, "database"));
  view = find_child (GTK_WIDGET (window), ADMIN_TYPE_DEPENDENCY_VIEW);
  adw_view_stack_set_visible_child (ADW_VIEW_STACK (gtk_widget_get_ancestor (view, ADW_TYPE_VIEW_STACK)), view);
  gtk_test_widget_wait_for_draw (GTK_WIDGET (window));
  ck_assert_int_eq (print ("print-picture.pdf"), 1);
}
END_TEST

static Suite *
paper_suite (void)
{
  Suite *suite = suite_create ("paper");
  TCase *tcase = tcase_create ("demo");

  tcase_add_test (tcase, pixels_have_the_size);
  tcase_add_test (tcase, vectors_can_be_read);
  tcase_add_test (tcase, documents_begin_right);
  tcase_add_test (tcase, what_is_shown_is_printed);
  tcase_set_timeout (tcase, 120);
  suite_add_tcase (suite, tcase);
  return suite;
}

int
main (int    argc,
      char **argv)
{
  return acting_run_demo (paper_suite (), argv[1]);
}
