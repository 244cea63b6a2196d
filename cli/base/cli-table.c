/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cli-table.h"

#define GAP 2

typedef struct
{
  char *text;
  CliColour colour;
} Cell;

struct _CliTable
{
  guint n_columns;
  GArray *cells; /* (element-type Cell) row by row; the first row is the legend */
};

static void
clear_cell (gpointer data)
{
  g_free (((Cell *) data)->text);
}

/**
 * cli_table_new:
 * @n_columns: how many columns it has
 *
 * Returns: (transfer full): a table without rows; the first row that is added is its legend
 */
CliTable *
cli_table_new (guint n_columns)
{
  CliTable *self = g_new0 (CliTable, 1);

  self->n_columns = n_columns;
  self->cells = g_array_new (FALSE, TRUE, sizeof (Cell));
  g_array_set_clear_func (self->cells, clear_cell);
  return self;
}

/**
 * cli_table_free:
 * @self: a table
 *
 * Frees it.
 */
void
cli_table_free (CliTable *self)
{
  g_array_unref (self->cells);
  g_free (self);
}

/**
 * cli_table_add:
 * @self: a table
 * @text: the next cell, row by row; empty is shown as `-`
 * @colour: its colour
 *
 * Adds a cell.
 */
void
cli_table_add (CliTable   *self,
               const char *text,
               CliColour   colour)
{
  Cell cell = { g_strdup (*text != '\0' ? text : "-"), colour };

  g_array_append_val (self->cells, cell);
}

static int *
measure (CliTable          *self,
         const CliTerminal *terminal,
         gboolean           legend)
{
  int *widths = g_new0 (int, self->n_columns);

  for (guint i = 0; i < self->cells->len; i++)
    {
      Cell *cell = &g_array_index (self->cells, Cell, i);
      char *clean = cli_terminal_clean (terminal, cell->text);

      g_free (cell->text);
      cell->text = clean;
      if (legend || i >= self->n_columns)
        widths[i % self->n_columns] = MAX (widths[i % self->n_columns], cli_terminal_measure (clean));
    }
  return widths;
}

static void
print_row (CliTable          *self,
           const CliTerminal *terminal,
           const int         *widths,
           guint              row,
           int                indent)
{
  int used = indent;

  for (guint column = 0; column < self->n_columns; column++)
    {
      const Cell *cell = &g_array_index (self->cells, Cell, row * self->n_columns + column);
      gboolean last = column + 1 == self->n_columns;
      int room = cli_terminal_get_width (terminal) - used;
      g_autofree char *text = last && terminal->is_terminal && room > 8 ? cli_terminal_cut (terminal, cell->text, room)
                                                                        : g_strdup (cell->text);
      int padding = last ? 0 : widths[column] - cli_terminal_measure (text) + GAP;

      cli_terminal_print (terminal, row == 0 ? CLI_COLOUR_BOLD : cell->colour, "%s", text);
      cli_terminal_print (terminal, CLI_COLOUR_NONE, "%*s", padding, "");
      used += widths[column] + GAP;
    }
  cli_terminal_print (terminal, CLI_COLOUR_NONE, "\n");
}

/**
 * cli_table_print:
 * @self: a table
 * @terminal: where to
 * @indent: what each line begins with
 * @legend: whether the first row, the legend, is shown
 *
 * Writes the table. On a terminal the last column is cut to what fits.
 */
void
cli_table_print (CliTable          *self,
                 const CliTerminal *terminal,
                 const char        *indent,
                 gboolean           legend)
{
  g_autofree int *widths = measure (self, terminal, legend);

  for (guint row = legend ? 0 : 1; row < self->cells->len / self->n_columns; row++)
    {
      cli_terminal_print (terminal, CLI_COLOUR_NONE, "%s", indent);
      print_row (self, terminal, widths, row, cli_terminal_measure (indent));
    }
}

/* Adds @cells, which end with NULL, without their control characters. An empty one is shown as a dash. */
void
cli_table_add_cells (CliTable          *self,
                     const CliTerminal *terminal,
                     const char *const *cells,
                     CliColour          colour)
{
  for (; *cells != NULL; cells++)
    {
      g_autofree char *clean = cli_terminal_clean (terminal, **cells != '\0' ? *cells : "-");

      cli_table_add (self, clean, colour);
    }
}
