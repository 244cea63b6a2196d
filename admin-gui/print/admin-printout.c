/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-column.h"
#include "admin-dependency-view.h"
#include "admin-drawing.h"
#include "admin-event-words.h"
#include "admin-fact.h"
#include "admin-listing.h"
#include "admin-moment.h"
#include "admin-overview.h"
#include "admin-printout.h"
#include "admin-problems.h"
#include "admin-revision.h"
#include "admin-table.h"
#include "admin-value.h"

/* What is seen of a page, on paper: a picture of dependencies as such, everything else as plain tables. Above it stands what it is, below it when that was so. */

#define FONT "Sans 9"
#define TITLE_FONT "Sans Bold 14"
#define HEAD 30.0
#define FOOT 20.0

struct _AdminPrintout
{
  char *title;             /* (owned) */
  char *time;              /* (owned) */
  AdminPicture *picture;   /* (owned) (nullable) */
  AdminDrawing *drawing;   /* (owned) (nullable) */
  AdminListing *listing;   /* (owned) */
  PangoContext *context;   /* (owned) (nullable) */
  double width;
  double height;
};

/* ---- what there is ---- */

static GtkWidget *
find_view (GtkWidget *root)
{
  if (!gtk_widget_get_mapped (root))
    return NULL;
  if (ADMIN_IS_TABLE (root) || ADMIN_IS_DEPENDENCY_VIEW (root) || ADMIN_IS_OVERVIEW (root) || GTK_IS_LIST_VIEW (root))
    return root;
  for (GtkWidget *child = gtk_widget_get_first_child (root); child != NULL; child = gtk_widget_get_next_sibling (child))
    {
      GtkWidget *found = find_view (child);

      if (found != NULL)
        return found;
    }
  return NULL;
}

/* Takes the cells. */
static void
add_row (GPtrArray *rows,
         char      *first,
         char      *second,
         char      *third)
{
  char **cells = g_new0 (char *, 4);

  cells[0] = first;
  cells[1] = second;
  cells[2] = third;
  g_ptr_array_add (rows, cells);
}

static GPtrArray *
new_rows (const char *first,
          const char *second,
          const char *third)
{
  GPtrArray *rows = g_ptr_array_new_with_free_func ((GDestroyNotify) g_strfreev);

  add_row (rows, g_strdup (first), g_strdup (second), g_strdup (third));
  return rows;
}

static void
add_overview (AdminPrintout *self,
              ClusterClient *client)
{
  g_autoptr(GPtrArray) problems = admin_problems_list (client);
  GPtrArray *rows = new_rows (_("State"), _("Problem"), _("Details"));

  for (guint i = 0; i < problems->len; i++)
    {
      AdminRemark *problem = problems->pdata[i];

      add_row (rows, g_strdup (admin_state_get_word (admin_remark_get_state (problem))), g_strdup (admin_remark_get_title (problem)),
               g_strdup (admin_remark_get_text (problem) != NULL ? admin_remark_get_text (problem) : ""));
    }
  admin_listing_add (self->listing, _("Problems"), rows);
  admin_listing_add (self->listing, _("Nodes"), admin_column_list_texts (CLUSTER_TYPE_NODE, cluster_client_get_nodes (client), NULL));
  admin_listing_add (self->listing, _("Groups"), admin_column_list_texts (CLUSTER_TYPE_GROUP, cluster_client_get_groups (client), NULL));
}

/* Events or revisions, as many as were loaded. */
static void
add_past (AdminPrintout *self,
          GListModel    *items)
{
  GPtrArray *rows = new_rows (_("Time"), _("Description"), _("Severity or Author"));

  for (guint i = 0; i < g_list_model_get_n_items (items); i++)
    {
      g_autoptr(GObject) item = g_list_model_get_item (items, i);

      if (CLUSTER_IS_EVENT (item))
        add_row (rows, admin_moment_format (cluster_event_get_time_us (CLUSTER_EVENT (item))), admin_event_dup_text (CLUSTER_EVENT (item)),
                 g_strdup (admin_state_get_word (admin_state_find (cluster_event_get_severity (CLUSTER_EVENT (item))))));
      else if (ADMIN_IS_REVISION (item))
        add_row (rows, admin_moment_format (admin_revision_get_time_us (ADMIN_REVISION (item))), g_strdup (admin_revision_get_summary (ADMIN_REVISION (item))),
                 admin_revision_dup_origin (ADMIN_REVISION (item)));
    }
  admin_listing_add (self->listing, NULL, rows);
}

static void
add_facts (AdminPrintout *self,
           ClusterObject *object)
{
  const char *interface = cluster_object_get_interface (object);
  GPtrArray *rows = new_rows (_("Property"), _("Value"), NULL);

  for (const AdminFact *fact = admin_fact_next (interface, NULL); fact != NULL; fact = admin_fact_next (interface, fact))
    {
      g_autofree char *value = admin_value_of (object, fact->property);

      if (value != NULL && !admin_value_is_nothing (value))
        add_row (rows, g_strdup (admin_fact_get_title (fact)), g_steal_pointer (&value), NULL);
    }
  admin_listing_add (self->listing, NULL, rows);
}

/**
 * admin_printout_new:
 * @page: a page that is seen
 * @title: what it is about
 *
 * Returns: (transfer full): what of it can be read now, for paper
 */
AdminPrintout *
admin_printout_new (AdminPage  *page,
                    const char *title)
{
  AdminPrintout *self = g_new0 (AdminPrintout, 1);
  GtkWidget *view = find_view (GTK_WIDGET (page));
  ClusterObject *object = admin_page_get_object (page);

  self->title = g_strdup (title);
  self->time = admin_moment_format ((guint64) g_get_real_time ());
  self->listing = admin_listing_new ();
  if (ADMIN_IS_DEPENDENCY_VIEW (view))
    self->picture = g_object_ref (admin_dependency_view_get_picture (ADMIN_DEPENDENCY_VIEW (view)));
  else if (ADMIN_IS_TABLE (view))
    admin_listing_add (self->listing, NULL, admin_table_list_texts (ADMIN_TABLE (view)));
  else if (ADMIN_IS_OVERVIEW (view))
    add_overview (self, admin_page_get_client (page));
  else if (view != NULL)
    add_past (self, G_LIST_MODEL (gtk_list_view_get_model (GTK_LIST_VIEW (view))));
  else if (object != NULL)
    add_facts (self, object);
  return self;
}

void
admin_printout_free (AdminPrintout *self)
{
  g_free (self->title);
  g_free (self->time);
  g_clear_object (&self->picture);
  g_clear_pointer (&self->drawing, admin_drawing_free);
  admin_listing_free (self->listing);
  g_clear_object (&self->context);
  g_free (self);
}

/* ---- where it is, and how it looks ---- */

/**
 * admin_printout_begin:
 * @self: a printout
 * @context: (transfer full): of what is drawn on, in points
 * @width: how much room there is on each page
 * @height: the same
 *
 * Begins to arrange it.
 */
void
admin_printout_begin (AdminPrintout *self,
                      PangoContext  *context,
                      double         width,
                      double         height)
{
  pango_context_set_base_dir (context, gtk_widget_get_default_direction () == GTK_TEXT_DIR_RTL ? PANGO_DIRECTION_RTL : PANGO_DIRECTION_LTR);
  g_clear_object (&self->context);
  self->context = context;
  self->width = width;
  self->height = height;
  g_clear_pointer (&self->drawing, admin_drawing_free);
  if (self->picture != NULL)
    self->drawing = admin_drawing_new (self->picture, context, width);
  admin_listing_begin (self->listing, g_object_ref (context), width, height - HEAD - FOOT);
}

/**
 * admin_printout_arrange:
 * @self: a printout that was begun
 *
 * Arranges some more of it.
 *
 * Returns: whether all is arranged
 */
gboolean
admin_printout_arrange (AdminPrintout *self)
{
  return admin_listing_arrange (self->listing);
}

guint
admin_printout_get_n_pages (AdminPrintout *self)
{
  return admin_listing_get_n_pages (self->listing);
}

static void
draw_text (AdminPrintout *self,
           cairo_t       *cairo,
           const char    *text,
           const char    *font_name,
           gboolean       is_at_end,
           double         y)
{
  g_autoptr(PangoLayout) layout = pango_layout_new (self->context);
  g_autoptr(PangoFontDescription) font = pango_font_description_from_string (font_name);

  pango_layout_set_font_description (layout, font);
  pango_layout_set_width (layout, (int) (self->width * PANGO_SCALE));
  pango_layout_set_ellipsize (layout, PANGO_ELLIPSIZE_END);
  pango_layout_set_text (layout, text, -1);
  /* Pango turns that round for a text that is read in the other direction than the page. */
  pango_layout_set_alignment (layout, (pango_layout_get_direction (layout, 0) == PANGO_DIRECTION_RTL) != is_at_end ? PANGO_ALIGN_RIGHT : PANGO_ALIGN_LEFT);
  cairo_move_to (cairo, 0, y);
  pango_cairo_show_layout (cairo, layout);
}

/* As large as on the screen, or as there is room. */
static void
draw_picture (AdminPrintout *self,
              cairo_t       *cairo)
{
  double width, height, scale;

  admin_drawing_get_size (self->drawing, &width, &height);
  scale = MIN (0.75, MIN (self->width / width, (self->height - HEAD - FOOT) / height));
  cairo_translate (cairo, (self->width - width * scale) / 2, 0);
  cairo_scale (cairo, scale, scale);
  admin_drawing_draw (self->drawing, cairo);
}

/**
 * admin_printout_draw_page:
 * @self: a printout that is arranged
 * @cairo: where to draw, in points
 * @page: which page, from 0
 *
 * Draws a page.
 */
void
admin_printout_draw_page (AdminPrintout *self,
                          cairo_t       *cairo,
                          guint          page)
{
  /* Translators: at the foot of a page: its number, and how many there are */
  g_autofree char *number = g_strdup_printf (_("%u of %u"), page + 1, admin_printout_get_n_pages (self));

  cairo_set_source_rgb (cairo, 0, 0, 0);
  draw_text (self, cairo, self->title, TITLE_FONT, FALSE, 0);
  draw_text (self, cairo, self->time, FONT, FALSE, self->height - FOOT / 2);
  draw_text (self, cairo, number, FONT, TRUE, self->height - FOOT / 2);
  cairo_save (cairo);
  cairo_translate (cairo, 0, HEAD);
  if (self->drawing != NULL)
    draw_picture (self, cairo);
  else
    admin_listing_draw_page (self->listing, cairo, page);
  cairo_restore (cairo);
}
