/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-card-grid.h"

/* Lays out cards in equal columns that fill the width. Each row is as high as its highest card. */

#define SPACING 12
#define KEY "admin-card-ems"

static GPtrArray *
list_cards (GtkWidget *container)
{
  GPtrArray *cards = g_ptr_array_new ();

  for (GtkWidget *card = gtk_widget_get_first_child (container); card != NULL;
       card = gtk_widget_get_next_sibling (card))
    if (gtk_widget_should_layout (card))
      g_ptr_array_add (cards, card);
  return cards;
}

static int
get_min_width (GPtrArray *cards)
{
  int widest = 0;

  for (guint i = 0; i < cards->len; i++)
    {
      int width;

      gtk_widget_measure (cards->pdata[i], GTK_ORIENTATION_HORIZONTAL, -1, &width, NULL, NULL, NULL);
      widest = MAX (widest, width);
    }
  return widest;
}

/* The rows are filled evenly: five cards that do not fit side by side become three and two. */
static int
count_columns (GtkWidget *container, GPtrArray *cards, int width)
{
  const PangoFontDescription *font = pango_context_get_font_description (gtk_widget_get_pango_context (container));
  int wanted = GPOINTER_TO_INT (g_object_get_data (G_OBJECT (container), KEY)) * pango_font_description_get_size (font)
               / PANGO_SCALE;
  int n_cards = MAX ((int) cards->len, 1);
  int most = CLAMP ((width + SPACING) / (MAX (wanted, get_min_width (cards)) + SPACING), 1, n_cards);
  int n_rows = (n_cards + most - 1) / most;

  return (n_cards + n_rows - 1) / n_rows;
}

/* Returns the height of all rows. */
static int
lay_out (GtkWidget *container, GPtrArray *cards, int width, gboolean is_final)
{
  int n_columns = count_columns (container, cards, width), n_cards = (int) cards->len, y = 0;
  int card_width = MAX ((width + SPACING) / n_columns - SPACING, get_min_width (cards));

  for (int first = 0; first < n_cards; first += n_columns)
    {
      int end = MIN (first + n_columns, n_cards), row_height = 0;

      for (int i = first; i < end; i++)
        {
          int height;

          gtk_widget_measure (cards->pdata[i], GTK_ORIENTATION_VERTICAL, card_width, NULL, &height, NULL, NULL);
          row_height = MAX (row_height, height);
        }
      for (int i = first; is_final && i < end; i++)
        {
          GtkAllocation place = { (i - first) * (width + SPACING) / n_columns, y, card_width, row_height };

          if (gtk_widget_get_direction (container) == GTK_TEXT_DIR_RTL)
            place.x = width - place.x - card_width;
          gtk_widget_size_allocate (cards->pdata[i], &place, -1);
        }
      y += row_height + SPACING;
    }
  return MAX (y - SPACING, 0);
}

static GtkSizeRequestMode
get_request_mode (GtkWidget *container)
{
  return GTK_SIZE_REQUEST_HEIGHT_FOR_WIDTH;
}

static void
measure (GtkWidget *container,
         GtkOrientation orientation,
         int for_size,
         int *minimum,
         int *natural,
         int *minimum_baseline,
         int *natural_baseline)
{
  g_autoptr (GPtrArray) cards = list_cards (container);

  if (orientation == GTK_ORIENTATION_HORIZONTAL)
    *minimum = *natural = get_min_width (cards);
  else
    *minimum = *natural = lay_out (container, cards, for_size >= 0 ? for_size : G_MAXINT16, FALSE);
}

static void
allocate (GtkWidget *container, int width, int height, int baseline)
{
  g_autoptr (GPtrArray) cards = list_cards (container);

  lay_out (container, cards, width, TRUE);
}

/* @card_ems is the narrowest column, as a multiple of the font size. */
void
admin_card_grid_attach (GtkWidget *container, int card_ems)
{
  g_object_set_data (G_OBJECT (container), KEY, GINT_TO_POINTER (card_ems));
  gtk_widget_set_layout_manager (container, gtk_custom_layout_new (get_request_mode, measure, allocate));
}
