/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-listing.h"

/*
 * Plain tables on paper, in points: a heading, the titles of the columns on each page, and rows that are never broken. There may be thousands of rows, so that
 * they are measured some at a time, and only those of a page are kept as it is drawn.
 */

#define FONT "Sans 9"
#define GAP 8.0
#define LINE_GAP 3.0
#define STEP 200

typedef struct
{
  char *heading;     /* (owned) (nullable) */
  GPtrArray *rows;   /* (owned) (element-type GStrv): first the titles */
  double *widths;    /* (owned) (nullable): of the columns */
} Table;

typedef struct
{
  guint table;
  guint row;         /* 0: the titles */
  gboolean is_heading;
  guint page;
  double y;
} Line;

struct _AdminListing
{
  GArray *tables;          /* (owned) (element-type Table) */
  GArray *lines;           /* (owned) (element-type Line): as far as they are placed */
  PangoContext *context;   /* (owned) (nullable) */
  double width;
  double height;
  guint table;             /* what is placed next */
  guint row;
  guint page;
  double y;
};

static void
table_clear (gpointer data)
{
  Table *table = data;

  g_free (table->heading);
  g_ptr_array_unref (table->rows);
  g_free (table->widths);
}

/**
 * admin_listing_new:
 *
 * Returns: (transfer full): an empty one
 */
AdminListing *
admin_listing_new (void)
{
  AdminListing *self = g_new0 (AdminListing, 1);

  self->tables = g_array_new (FALSE, FALSE, sizeof (Table));
  self->lines = g_array_new (FALSE, FALSE, sizeof (Line));
  g_array_set_clear_func (self->tables, table_clear);
  return self;
}

void
admin_listing_free (AdminListing *self)
{
  g_array_unref (self->tables);
  g_array_unref (self->lines);
  g_clear_object (&self->context);
  g_free (self);
}

/**
 * admin_listing_add:
 * @self: a listing
 * @heading: (nullable): what stands above the table
 * @rows: (transfer full) (element-type GStrv): the titles of the columns, then the rows, all equally long; without a row nothing is added
 *
 * Adds a table.
 */
void
admin_listing_add (AdminListing *self,
                   const char   *heading,
                   GPtrArray    *rows)
{
  Table table = { g_strdup (heading), rows, NULL };

  if (rows->len > 1)
    g_array_append_val (self->tables, table);
  else
    table_clear (&table);
}

/* ---- where all is ---- */

static PangoLayout *
new_text (AdminListing *self,
          const char   *text,
          double        width,
          gboolean      is_strong)
{
  PangoLayout *layout = pango_layout_new (self->context);
  g_autoptr(PangoFontDescription) font = pango_font_description_from_string (FONT);

  pango_font_description_set_weight (font, is_strong ? PANGO_WEIGHT_BOLD : PANGO_WEIGHT_NORMAL);
  pango_layout_set_font_description (layout, font);
  pango_layout_set_wrap (layout, PANGO_WRAP_WORD_CHAR);
  pango_layout_set_width (layout, width > 0 ? (int) (width * PANGO_SCALE) : -1);
  pango_layout_set_text (layout, text, -1);
  /* Pango turns that round for a text that is read in the other direction than the page: so all begin where the page is read from. */
  pango_layout_set_alignment (layout, pango_layout_get_direction (layout, 0) == PANGO_DIRECTION_RTL ? PANGO_ALIGN_RIGHT : PANGO_ALIGN_LEFT);
  return layout;
}

static double
measure (AdminListing *self,
         const char   *text,
         double        width,
         gboolean      is_strong,
         double       *height)
{
  g_autoptr(PangoLayout) layout = new_text (self, text, width, is_strong);
  int own_width, own_height;

  pango_layout_get_size (layout, &own_width, &own_height);
  if (height != NULL)
    *height = MAX (*height, (double) own_height / PANGO_SCALE);
  return (double) own_width / PANGO_SCALE;
}

/* What is narrow stays; the others share what is left. */
static void
squeeze (double *widths,
         guint   n_columns,
         double  room)
{
  g_autofree gboolean *is_narrow = g_new0 (gboolean, n_columns);
  guint n_wide = n_columns;
  gboolean is_done = FALSE;

  while (!is_done && n_wide > 0)
    {
      double share = room / n_wide;

      is_done = TRUE;
      for (guint i = 0; i < n_columns; i++)
        if (!is_narrow[i] && widths[i] <= share)
          {
            is_narrow[i] = TRUE;
            is_done = FALSE;
            room -= widths[i];
            n_wide--;
          }
    }
  for (guint i = 0; i < n_columns; i++)
    if (!is_narrow[i])
      widths[i] = room / n_wide;
}

/* As wide as the first rows ask, if there is room. */
static void
choose_widths (AdminListing *self,
               Table        *table)
{
  guint n_columns = g_strv_length (table->rows->pdata[0]);

  table->widths = g_new0 (double, n_columns);
  for (guint column = 0; column < n_columns; column++)
    for (guint row = 0; row < MIN (table->rows->len, STEP); row++)
      table->widths[column] = MAX (table->widths[column], measure (self, ((char **) table->rows->pdata[row])[column], 0, row == 0, NULL) + 1);
  squeeze (table->widths, n_columns, self->width - GAP * (n_columns - 1));
}

static double
get_height (AdminListing *self,
            const Line   *line)
{
  Table *table = &g_array_index (self->tables, Table, line->table);
  char **cells = table->rows->pdata[line->row];
  double height = 0;

  if (line->is_heading)
    {
      measure (self, table->heading, self->width, TRUE, &height);
      return height + GAP;
    }
  for (guint i = 0; cells[i] != NULL; i++)
    measure (self, cells[i], table->widths[i], line->row == 0, &height);
  return height + LINE_GAP;
}

static void
place (AdminListing *self,
       Line          line)
{
  double height = get_height (self, &line);

  line.page = self->page;
  line.y = self->y;
  g_array_append_val (self->lines, line);
  self->y += height;
}

/* Neither a heading nor titles end a page. */
static void
place_next (AdminListing *self)
{
  Table *table = &g_array_index (self->tables, Table, self->table);
  Line heading = { self->table, 0, TRUE, 0, 0 }, titles = { self->table, 0, FALSE, 0, 0 }, line = { self->table, self->row, FALSE, 0, 0 };
  double height;

  if (table->widths == NULL)
    choose_widths (self, table);
  height = get_height (self, &line);
  if (self->row == 1)
    {
      self->y += self->y > 0 ? 2 * GAP : 0;
      height += get_height (self, &titles) + (table->heading != NULL ? get_height (self, &heading) : 0);
    }
  if (self->y > 0 && self->y + height > self->height)
    {
      self->page++;
      self->y = 0;
    }
  if (self->row == 1 && table->heading != NULL)
    place (self, heading);
  if (self->row == 1 || self->y == 0)
    place (self, titles);
  place (self, line);
  self->row++;
  if (self->row == table->rows->len)
    {
      self->table++;
      self->row = 1;
    }
}

/**
 * admin_listing_begin:
 * @self: a listing
 * @context: (transfer full): of what is drawn on, in points; its direction is that of the tables
 * @width: how much room there is on each page
 * @height: the same
 *
 * Begins to arrange it.
 */
void
admin_listing_begin (AdminListing *self,
                     PangoContext *context,
                     double        width,
                     double        height)
{
  g_clear_object (&self->context);
  self->context = context;
  self->width = width;
  self->height = height;
  self->table = self->page = 0;
  self->row = 1;
  self->y = 0;
  g_array_set_size (self->lines, 0);
}

/**
 * admin_listing_arrange:
 * @self: a listing that was begun
 *
 * Arranges some more rows.
 *
 * Returns: whether all are arranged
 */
gboolean
admin_listing_arrange (AdminListing *self)
{
  for (guint i = 0; i < STEP && self->table < self->tables->len; i++)
    place_next (self);
  return self->table >= self->tables->len;
}

/**
 * admin_listing_get_n_pages:
 * @self: a listing that is arranged
 *
 * Returns: how many pages there are, at least one
 */
guint
admin_listing_get_n_pages (AdminListing *self)
{
  return self->page + 1;
}

/* ---- drawing ---- */

static void
draw_line (AdminListing *self,
           cairo_t      *cairo,
           const Line   *line)
{
  gboolean is_mirrored = pango_context_get_base_dir (self->context) == PANGO_DIRECTION_RTL;
  Table *table = &g_array_index (self->tables, Table, line->table);
  char *heading[] = { table->heading, NULL }, **cells = line->is_heading ? heading : table->rows->pdata[line->row];
  double x = 0;

  for (guint i = 0; cells[i] != NULL; i++)
    {
      double width = line->is_heading ? self->width : table->widths[i];
      g_autoptr(PangoLayout) layout = new_text (self, cells[i], width, line->row == 0);

      cairo_move_to (cairo, is_mirrored ? self->width - x - width : x, line->y);
      pango_cairo_show_layout (cairo, layout);
      x += width + GAP;
    }
  if (line->is_heading)
    return;
  cairo_set_line_width (cairo, line->row == 0 ? 0.8 : 0.2);
  cairo_move_to (cairo, 0, line->y + get_height (self, line) - LINE_GAP / 2);
  cairo_rel_line_to (cairo, self->width, 0);
  cairo_stroke (cairo);
}

/**
 * admin_listing_draw_page:
 * @self: a listing that is arranged
 * @cairo: where to draw
 * @page: which page, from 0
 *
 * Draws a page.
 */
void
admin_listing_draw_page (AdminListing *self,
                         cairo_t      *cairo,
                         guint         page)
{
  cairo_set_source_rgb (cairo, 0, 0, 0);
  for (guint i = 0; i < self->lines->len; i++)
    if (g_array_index (self->lines, Line, i).page == page)
      draw_line (self, cairo, &g_array_index (self->lines, Line, i));
}
