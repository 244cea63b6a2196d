/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <stdarg.h>
#include <string.h>

#include "cs-sql-private.h"

/* Rows that are inserted several at once. */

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
  g_clear_object (&waiting->set);
  g_clear_object (&waiting->statement);
  g_free (waiting);
}

/* The statement for one row, with as many rows as may wait. */
static char *
make_text (const CsSqlText *one)
{
  const char *values = strstr (one->text, "VALUES ");
  GString *text = g_string_new_len (one->text, values - one->text);
  guint n = 0;

  g_string_append (text, "VALUES ");
  for (guint row = 0; row < CS_SQL_ROWS; row++)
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
              CsSqlWaiting     *waiting,
              const CsSqlText  *one,
              GError          **error)
{
  g_autofree char *text = make_text (one);
  GError *cause = NULL;

  waiting->statement = gda_sql_parser_parse_string (self->parser, text, NULL, &cause);
  if (waiting->statement == NULL || !gda_statement_get_parameters (waiting->statement, &waiting->set, &cause))
    return cs_sql_fail (self, cause, error);
  for (guint i = 0; i < CS_SQL_ROWS * strlen (one->parameters); i++)
    waiting->holders[i] = cs_sql_find_holder (waiting->set, i);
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
  if (waiting->n_values < CS_SQL_ROWS * strlen (letters))
    return TRUE;
  waiting->n_values = 0;
  return (waiting->statement != NULL || prepare_rows (self, waiting, &cs_sql_table[statement], error))
         && give (self, waiting->holders, waiting->values, CS_SQL_ROWS * strlen (letters), error)
         && cs_sql_run_set (self, waiting->statement, waiting->set, error);
}

/* One after the other. */
static gboolean
insert_each (CsSql           *self,
             CsSqlStatement   statement,
             GError         **error)
{
  CsSqlWaiting *waiting = self->waiting[statement];
  CsSqlPrepared *prepared = cs_sql_prepare (self, statement, error);
  guint width = strlen (cs_sql_table[statement].parameters);

  for (guint i = 0; i < waiting->n_values; i += width)
    if (prepared == NULL || !give (self, prepared->holders, waiting->values + i, width, error)
        || !cs_sql_run_set (self, prepared->statement, prepared->set, error))
      return FALSE;
  waiting->n_values = 0;
  return TRUE;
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
    if (self->waiting[i] != NULL && self->waiting[i]->n_values > 0 && !insert_each (self, i, error))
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
