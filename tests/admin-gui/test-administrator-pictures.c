/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <stdlib.h>

#include "acting-fixture.h"
#include "admin-section.h"
#include "admin-settings.h"
#include "window-size.h"

/*
 * Draws every page and looks at it as far as a program can: it has its size, something is on it, it is as light as it should be, and each label has the room
 * that it needs. Pictures with a complaint are saved; with ADMIN_PICTURES set, all are.
 *
 *   test-administrator-pictures NAME WIDTH FOLDER [rtl]
 */

#define HEIGHT 720
#define MIN_WIDTH 360
#define MAX_FRAMES 20
#define MIN_COLOURS 16 /* a page without anything has a few */

static const char *variant, *folder;
static int width;
static guint n_complaints;

/* ---- labels ---- */

/* What is around it shows only a part of its width, and cannot be scrolled. */
static GtkWidget *
find_clipper (GtkWidget *widget)
{
  for (GtkWidget *around = gtk_widget_get_parent (widget); around != NULL; around = gtk_widget_get_parent (around))
    {
      GtkPolicyType policy = GTK_POLICY_NEVER;
      graphene_rect_t bounds;

      if (GTK_IS_SCROLLED_WINDOW (around))
        gtk_scrolled_window_get_policy (GTK_SCROLLED_WINDOW (around), &policy, NULL);
      if (policy != GTK_POLICY_NEVER)
        return NULL;
      /* What scrolls may show a part of it; around that is who knows whether it does. */
      if (gtk_widget_get_overflow (around) == GTK_OVERFLOW_HIDDEN && !GTK_IS_SCROLLABLE (around) && gtk_widget_compute_bounds (widget, around, &bounds)
          && (bounds.origin.x < -1 || bounds.origin.x + bounds.size.width > gtk_widget_get_width (around) + 1))
        return around;
    }
  return NULL;
}

static void
check_label (GtkWidget *label,
             GPtrArray *complaints)
{
  int min_width, min_height, room = gtk_widget_get_allocated_width (label) + gtk_widget_get_margin_start (label) + gtk_widget_get_margin_end (label);
  GtkWidget *clipper = find_clipper (label);
  const char *text = gtk_label_get_text (GTK_LABEL (label));

  gtk_widget_measure (label, GTK_ORIENTATION_HORIZONTAL, -1, &min_width, NULL, NULL, NULL);
  gtk_widget_measure (label, GTK_ORIENTATION_VERTICAL, room, &min_height, NULL, NULL, NULL);
  if (room < min_width)
    g_ptr_array_add (complaints, g_strdup_printf ("“%s” needs %d pixels and has %d", text, min_width, room));
  else if (gtk_widget_get_allocated_height (label) + gtk_widget_get_margin_top (label) + gtk_widget_get_margin_bottom (label) < min_height)
    g_ptr_array_add (complaints, g_strdup_printf ("“%s” has not the height that it needs", text));
  else if (clipper != NULL)
    g_ptr_array_add (complaints, g_strdup_printf ("“%s” is cut off by its %s", text, G_OBJECT_TYPE_NAME (clipper)));
}

static void
check_labels (GtkWidget *widget,
              GPtrArray *complaints)
{
  if (!gtk_widget_get_mapped (widget) || gtk_widget_get_width (widget) == 0)
    return;
  if (GTK_IS_LABEL (widget) && *gtk_label_get_text (GTK_LABEL (widget)) != '\0')
    check_label (widget, complaints);
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL; child = gtk_widget_get_next_sibling (child))
    check_labels (child, complaints);
}

/* ---- widths ---- */

static int
get_min_width (GtkWidget *widget)
{
  int min_width;

  gtk_widget_measure (widget, GTK_ORIENTATION_HORIZONTAL, -1, &min_width, NULL, NULL, NULL);
  return min_width;
}

/* The innermost that needs more room than the narrowest window has. */
static GtkWidget *
find_wide (GtkWidget *widget)
{
  if (!gtk_widget_get_visible (widget) || get_min_width (widget) <= MIN_WIDTH)
    return NULL;
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL; child = gtk_widget_get_next_sibling (child))
    {
      GtkWidget *found = find_wide (child);

      if (found != NULL)
        return found;
    }
  return widget;
}

static void
check_width (GtkWidget *shown,
             GPtrArray *complaints)
{
  GtkWidget *wide = find_wide (shown);
  GString *text;

  if (gtk_widget_get_width (shown) > width)
    g_ptr_array_add (complaints, g_strdup_printf ("it is %d pixels wide, not %d", gtk_widget_get_width (shown), width));
  if (wide == NULL)
    return;
  text = g_string_new (NULL);
  g_string_printf (text, "it cannot have %d pixels: %d are needed by", MIN_WIDTH, get_min_width (wide));
  for (; wide != NULL && wide != shown; wide = gtk_widget_get_parent (wide))
    g_string_append_printf (text, " %s", G_OBJECT_TYPE_NAME (wide));
  g_ptr_array_add (complaints, g_string_free (text, FALSE));
}

/* ---- colours ---- */

static void
check_colours (GdkTexture *texture,
               GPtrArray  *complaints)
{
  int n_pixels = gdk_texture_get_width (texture) * gdk_texture_get_height (texture);
  g_autofree guint32 *pixels = g_new (guint32, n_pixels);
  g_autoptr(GHashTable) colours = g_hash_table_new (NULL, NULL);
  gboolean is_dark = adw_style_manager_get_dark (adw_style_manager_get_default ());
  guint64 light = 0;

  gdk_texture_download (texture, (guchar *) pixels, gdk_texture_get_width (texture) * sizeof *pixels);
  for (int i = 0; i < n_pixels; i++)
    {
      if (g_hash_table_size (colours) < MIN_COLOURS)
        g_hash_table_add (colours, GUINT_TO_POINTER (pixels[i]));
      light += (pixels[i] >> 8) & 0xff; /* green, of which brightness has the most */
    }
  if (g_hash_table_size (colours) < MIN_COLOURS)
    g_ptr_array_add (complaints, g_strdup_printf ("it is blank: %u colours", g_hash_table_size (colours)));
  if ((light / n_pixels < 128) != is_dark)
    g_ptr_array_add (complaints, g_strdup_printf ("it is %s", is_dark ? "light" : "dark"));
}

/* ---- pages ---- */

/* Returns: (nullable): nothing when an answer of the service has changed it since the last frame */
static GdkTexture *
draw (GtkWidget *shown)
{
  g_autoptr(GdkPaintable) paintable = NULL;
  GtkSnapshot *snapshot = gtk_snapshot_new ();
  GskRenderNode *node;
  GdkTexture *texture;

  paintable = gtk_widget_paintable_new (shown);
  gdk_paintable_snapshot (paintable, snapshot, gtk_widget_get_width (shown), gtk_widget_get_height (shown));
  node = gtk_snapshot_free_to_node (snapshot);
  if (node == NULL)
    return NULL;
  texture = gsk_renderer_render_texture (gtk_native_get_renderer (GTK_NATIVE (shown)), node,
                                         &GRAPHENE_RECT_INIT (0, 0, gtk_widget_get_width (shown), gtk_widget_get_height (shown)));
  gsk_render_node_unref (node);
  return texture;
}

static void
look_at (GtkWidget  *shown,
         const char *name)
{
  g_autofree char *file = g_strdup_printf ("%s/%s-%s.png", folder, variant, name), *all = NULL;
  g_autoptr(GPtrArray) complaints = g_ptr_array_new_with_free_func (g_free);
  g_autoptr(GdkTexture) texture = NULL;

  /* The first frame after a change is not yet as it will be. */
  for (guint i = 0; i < 3; i++)
    gtk_test_widget_wait_for_draw (shown);
  for (guint i = 0; i < MAX_FRAMES && (texture = draw (shown)) == NULL; i++)
    gtk_test_widget_wait_for_draw (shown);
  ck_assert_ptr_nonnull (texture);
  check_width (shown, complaints);
  check_colours (texture, complaints);
  check_labels (shown, complaints);
  if (complaints->len > 0 || g_getenv ("ADMIN_PICTURES") != NULL)
    ck_assert_msg (gdk_texture_save_to_png (texture, file), "%s cannot be written", file);
  if (complaints->len == 0)
    return;
  n_complaints += complaints->len;
  g_ptr_array_add (complaints, NULL);
  all = g_strjoinv ("\n  ", (char **) complaints->pdata);
  g_printerr ("%s:\n  %s\n", file, all);
}

static GtkWidget *
find_type (GtkWidget *widget,
           GType      type)
{
  if (!gtk_widget_get_mapped (widget) || g_type_is_a (G_OBJECT_TYPE (widget), type))
    return gtk_widget_get_mapped (widget) ? widget : NULL;
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL; child = gtk_widget_get_next_sibling (child))
    {
      GtkWidget *found = find_type (child, type);

      if (found != NULL)
        return found;
    }
  return NULL;
}

/* A narrow window has the page behind the side pane. Returns: (nullable): its views */
static GtkWidget *
turn_to_page (void)
{
  GtkWidget *leaflet = find_type (GTK_WIDGET (window), ADW_TYPE_LEAFLET);

  adw_leaflet_navigate (ADW_LEAFLET (leaflet), ADW_NAVIGATION_DIRECTION_FORWARD);
  return find_type (GTK_WIDGET (window), ADW_TYPE_VIEW_STACK);
}

/* Each view of the page that is shown. */
static void
look_at_page (const char *name)
{
  GtkWidget *stack = turn_to_page ();
  g_autoptr(GtkSelectionModel) views = stack != NULL ? adw_view_stack_get_pages (ADW_VIEW_STACK (stack)) : NULL;

  for (guint i = 0; i < (views != NULL ? g_list_model_get_n_items (G_LIST_MODEL (views)) : 1); i++)
    {
      g_autofree char *view = i > 0 ? g_strdup_printf ("%s-%u", name, i) : g_strdup (name);

      if (views != NULL)
        gtk_selection_model_select_item (views, i, TRUE);
      look_at (GTK_WIDGET (window), view);
    }
}

START_TEST (pages_are_whole)
{
  AdminConnection *connection = admin_window_get_connection (window);
  GListModel *sections = admin_connection_get_sections (connection);

  select_object (CLUSTER_OBJECT (cluster_client_get_cluster (get_client ())));
  look_at_page ("overview");
  for (guint i = 0; i < g_list_model_get_n_items (sections); i++)
    {
      g_autoptr(AdminSection) section = g_list_model_get_item (sections, i);
      GListModel *objects = admin_section_get_objects (section);
      g_autoptr(ClusterObject) first = objects != NULL ? g_list_model_get_item (objects, 0) : NULL;
      g_autofree char *name = g_strconcat (admin_section_get_name (section), "-one", NULL);

      admin_window_show (window, connection, admin_section_get_name (section));
      look_at_page (admin_section_get_name (section));
      if (first == NULL)
        continue;
      select_object (first);
      look_at_page (name);
    }
  ck_assert_msg (n_complaints == 0, "%u complaints, see above", n_complaints);
}
END_TEST

/* What opens above the main window. */
START_TEST (windows_are_whole)
{
  static const char *const actions[] = { "move", "take-offline", "new-resource", "rename" };

  n_complaints = 0;
  select_object (find (CLUSTER_TYPE_GROUP, "web-shop"));
  for (guint i = 0; i < G_N_ELEMENTS (actions); i++)
    {
      act (actions[i]);
      wait_for (get_question () != NULL);
      window_size_set (GTK_WINDOW (get_question ()), MIN (width, 600), HEIGHT);
      look_at (get_question (), actions[i]);
      gtk_window_destroy (GTK_WINDOW (get_question ()));
      wait_for (get_question () == NULL);
    }
  ck_assert_msg (n_complaints == 0, "%u complaints, see above", n_complaints);
}
END_TEST

START_TEST (panes_are_whole)
{
  n_complaints = 0;
  select_object (find (CLUSTER_TYPE_GROUP, "builds"));
  act ("explain");
  wait_for (find_widget (GTK_WIDGET (window), "GtkLabel", "Estimated move time") != NULL);
  look_at (GTK_WIDGET (window), "inspector");
  act ("inspector");
  act ("bring-online");
  act ("operations");
  act ("problems-only");
  wait_for (find_widget (GTK_WIDGET (window), "GtkLabel", "Bring Online: builds") != NULL);
  look_at (GTK_WIDGET (window), "operations");
  ck_assert_msg (n_complaints == 0, "%u complaints, see above", n_complaints);
}
END_TEST

START_TEST (it_has_the_width_that_is_asked)
{
  window_size_set (GTK_WINDOW (window), width, HEIGHT);
}
END_TEST

int
main (int    argc,
      char **argv)
{
  Suite *suite = suite_create ("pictures");
  TCase *tcase = tcase_create (argv[1]);

  variant = argv[1];
  width = atoi (argv[2]);
  folder = argv[3];
  gtk_init ();
  /* The group "builds" fails again. This session has no notification service, GLib would warn about that, and warnings are fatal here. */
  g_settings_set_boolean (admin_settings_get (), "notify-failures", FALSE);
  g_settings_set_boolean (admin_settings_get (), "notify-operations", FALSE);
  if (argc > 4)
    gtk_widget_set_default_direction (GTK_TEXT_DIR_RTL);
  tcase_add_test (tcase, it_has_the_width_that_is_asked);
  tcase_add_test (tcase, pages_are_whole);
  tcase_add_test (tcase, windows_are_whole);
  tcase_add_test (tcase, panes_are_whole);
  tcase_set_timeout (tcase, 120);
  suite_add_tcase (suite, tcase);
  return acting_run (suite);
}
