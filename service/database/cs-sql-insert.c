/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <stdarg.h>
#include <string.h>

#include "cs-sql-private.h"

/* Rows that are inserted several at once. */

G_STATIC_ASSERT (CS_SQL_ROWS == 1 << (CS_SQL_BATCH_SIZES - 1));

static void
drop_values (CsSqlWaiting *waiting)
{
  while (waiting->n_values > 0)
    if (waiting->values[--waiting->n_values] != NULL)
      gda_value_free (waiting->values[waiting->n_values]);
}

void
cs_sql_waiting_free (CsSqlWaiting *waiting)
{
  drop_values (waiting);
  for (guint i = 0; i < CS_SQL_BATCH_SIZES; i++)
    {
      g_clear_object (&waiting->batches[i].set);
      g_clear_object (&waiting->batches[i].statement);
    }
  g_free (waiting);
}

/* The statement for one row, extended to @n_rows. */
static char *
make_text (const CsSqlText *one,
           guint            n_rows)
{
  const char *values = strstr (one->text, "VALUES ");
  GString *text = g_string_new_len (one->text, values - one->text);
  guint n = 0;

  g_string_append (text, "VALUES ");
  for (guint row = 0; row < n_rows; row++)
    {
      g_string_append (text, row > 0 ? ", (" : "(");
      for (const char *letter = one->parameters; *letter != '\0'; letter++)
        g_string_append_printf (text, "%s##p%u::%s", letter > one->parameters ? ", " : "", n++,
                                *letter == 'i' ? "gint64" : *letter == 's' ? "string" : "binary");
      g_string_append_c (text, ')');
    }
  return g_string_free (text, FALSE);
}

static gboolean
prepare_rows (CsSql            *self,
              CsSqlBatch       *batch,
              const CsSqlText  *one,
              guint             n_rows,
              GError          **error)
{
  g_autofree char *text = make_text (one, n_rows);
  GError *cause = NULL;

  batch->statement = gda_sql_parser_parse_string (self->parser, text, NULL, &cause);
  if (batch->statement == NULL || !gda_statement_get_parameters (batch->statement, &batch->set, &cause))
    return cs_sql_fail (self, cause, error);
  for (guint i = 0; i < n_rows * strlen (one->parameters); i++)
    batch->holders[i] = cs_sql_find_holder (batch->set, i);
  return TRUE;
}

static gboolean
give (CsSql       *self,
      GdaHolder  **holders,
      GValue     **values,
      guint        count,
      GError     **error)
{
  for (guint i = 0; i < count; i++)
    {
      GError *cause = NULL;

      if (!gda_holder_take_value (holders[i], g_steal_pointer (&values[i]), &cause))
        return cs_sql_fail (self, cause, error);
    }
  return TRUE;
}

/* Inserts the waiting rows in order, with one statement for each bit of their number. */
static gboolean
insert_waiting (CsSql           *self,
                CsSqlStatement   statement,
                GError         **error)
{
  CsSqlWaiting *waiting = self->waiting[statement];
  guint width = strlen (cs_sql_table[statement].parameters);
  GValue **values = waiting->values;

  for (guint i = 0; i < CS_SQL_BATCH_SIZES; i++)
    {
      CsSqlBatch *batch = &waiting->batches[i];
      guint n_rows = (waiting->n_values / width) & (1u << i);

      if (n_rows == 0)
        continue;
      if ((batch->statement == NULL && !prepare_rows (self, batch, &cs_sql_table[statement], n_rows, error))
          || !give (self, batch->holders, values, n_rows * width, error)
          || !cs_sql_run_set (self, batch->statement, batch->set, error))
        {
          drop_values (waiting);
          return FALSE;
        }
      values += n_rows * width;
    }
  waiting->n_values = 0;
  return TRUE;
}

/* Returns: whether so many rows of one table take a single statement, which is atomic without a transaction */
gboolean
cs_sql_insert_is_atomic (guint n_rows)
{
  return n_rows > 0 && n_rows <= CS_SQL_ROWS && (n_rows & (n_rows - 1)) == 0;
}

/**
 * cs_sql_insert:
 * @self: a connection
 * @statement: one that inserts one row of values
 * @error: a #CsSqlError
 * @...: its parameters: gint64, const char *, GBytes *
 *
 * Inserts a row, with this call or with cs_sql_insert_rest(). Waits for the disk.
 *
 * Returns: whether all is well so far
 */
gboolean
cs_sql_insert (CsSql           *self,
               CsSqlStatement   statement,
               GError         **error,
               ...)
{
  const char *letters = cs_sql_table[statement].parameters;
  CsSqlWaiting *waiting = self->waiting[statement];
  va_list arguments;

  if (waiting == NULL)
    waiting = self->waiting[statement] = g_new0 (CsSqlWaiting, 1);
  va_start (arguments, error);
  for (guint i = 0; letters[i] != '\0'; i++)
    waiting->values[waiting->n_values++] = cs_sql_take_value (letters[i], &arguments);
  va_end (arguments);
  return waiting->n_values < CS_SQL_ROWS * strlen (letters) || insert_waiting (self, statement, error);
}

/**
 * cs_sql_insert_rest:
 * @self: a connection
 * @error: a #CsSqlError
 *
 * Inserts what cs_sql_insert() has left. To be called before the end of the transaction. Waits for the disk.
 *
 * Returns: whether it was done
 */
gboolean
cs_sql_insert_rest (CsSql   *self,
                    GError **error)
{
  for (guint i = 0; i < CS_N_SQL; i++)
    if (self->waiting[i] != NULL && self->waiting[i]->n_values > 0 && !insert_waiting (self, i, error))
      return FALSE;
  return TRUE;
}

/**
 * cs_sql_insert_nothing:
 * @self: a connection
 *
 * Forgets what cs_sql_insert() has left: the transaction is rolled back.
 */
void
cs_sql_insert_nothing (CsSql *self)
{
  for (guint i = 0; i < CS_N_SQL; i++)
    if (self->waiting[i] != NULL)
      drop_values (self->waiting[i]);
}
