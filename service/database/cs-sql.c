/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <stdarg.h>
#include <string.h>

#include <glib/gi18n-lib.h>

#include "cs-sql-private.h"

G_DEFINE_QUARK (cs-sql-error-quark, cs_sql_error)
G_DEFINE_AUTOPTR_CLEANUP_FUNC (GdaStatement, g_object_unref)

static GType
type_of_letter (char letter)
{
  return letter == 'i' ? G_TYPE_INT64 : letter == 's' ? G_TYPE_STRING : GDA_TYPE_BINARY;
}

/* libgda tells no code; SQLite's own text is what there is. */
gboolean
cs_sql_fail (CsSql   *self,
             GError  *cause,
             GError **error)
{
  const char *text = cause != NULL ? cause->message : _("no reason given");

  if (strstr (text, "database or disk is full") != NULL)
    g_set_error (error, CS_SQL_ERROR, CS_SQL_ERROR_FULL, _("the disk that holds %s is full; free some space"), self->path);
  else if (strstr (text, "malformed") != NULL || strstr (text, "not a database") != NULL || strstr (text, "no such table") != NULL
           || strstr (text, "no such column") != NULL)
    g_set_error (error, CS_SQL_ERROR, CS_SQL_ERROR_DAMAGED, _("%s is damaged: %s"), self->path, text);
  else
    g_set_error (error, CS_SQL_ERROR, CS_SQL_ERROR_FAILED, _("cannot use %s: %s; check the disk and the file's permissions"),
                 self->path, text);
  g_clear_error (&cause);
  return FALSE;
}

/* Of the parameter with that number. Nobody is asked whether it may change, or told that it did: those signals cost more than the row. */
GdaHolder *
cs_sql_find_holder (GdaSet *set,
                    guint   number)
{
  g_autofree char *name = g_strdup_printf ("p%u", number);
  GdaHolder *holder = gda_set_get_holder (set, name);

  g_return_val_if_fail (holder != NULL, NULL);
  g_object_set (holder, "validate-changes", FALSE, NULL);
  g_signal_handlers_block_matched (holder, G_SIGNAL_MATCH_DATA, 0, 0, NULL, NULL, set);
  return holder;
}

/* The next of the arguments as a value. */
GValue *
cs_sql_take_value (char     letter,
                   va_list *arguments)
{
  GValue *value;

  if (letter == 'i')
    {
      value = gda_value_new (G_TYPE_INT64);
      g_value_set_int64 (value, va_arg (*arguments, gint64));
    }
  else if (letter == 's')
    {
      const char *text = va_arg (*arguments, const char *);

      value = gda_value_new (G_TYPE_STRING);
      g_value_set_string (value, text != NULL ? text : "");
    }
  else
    {
      gsize size;
      gconstpointer data = g_bytes_get_data (va_arg (*arguments, GBytes *), &size);

      value = gda_value_new_binary (data, size);
    }
  return value;
}

static gboolean
set_parameters (CsSql          *self,
                CsSqlPrepared  *prepared,
                const char     *letters,
                va_list        *arguments,
                GError        **error)
{
  for (guint i = 0; letters[i] != '\0'; i++)
    {
      GError *cause = NULL;

      if (!gda_holder_take_value (prepared->holders[i], cs_sql_take_value (letters[i], arguments), &cause))
        return cs_sql_fail (self, cause, error);
    }
  return TRUE;
}

static CsSqlPrepared *
cs_sql_prepare (CsSql           *self,
                CsSqlStatement   number,
                GError         **error)
{
  CsSqlPrepared *prepared = &self->prepared[number];
  const CsSqlText *text = &cs_sql_table[number];
  GError *cause = NULL;

  if (prepared->statement != NULL)
    return prepared;
  prepared->statement = gda_sql_parser_parse_string (self->parser, text->text, NULL, &cause);
  if (prepared->statement == NULL || !gda_statement_get_parameters (prepared->statement, &prepared->set, &cause))
    {
      cs_sql_fail (self, cause, error);
      return NULL;
    }
  for (guint i = 0; text->parameters[i] != '\0'; i++)
    prepared->holders[i] = cs_sql_find_holder (prepared->set, i);
  for (guint i = 0; text->columns[i] != '\0'; i++)
    prepared->columns[i] = type_of_letter (text->columns[i]);
  prepared->columns[strlen (text->columns)] = G_TYPE_NONE;
  return prepared;
}

static void
unprepare (CsSqlPrepared *prepared)
{
  g_clear_object (&prepared->set);
  g_clear_object (&prepared->statement);
}

gboolean
cs_sql_run_set (CsSql         *self,
                GdaStatement  *statement,
                GdaSet        *set,
                GError       **error)
{
  GError *cause = NULL;

  /* -2: done, the number of rows is not known */
  if (gda_connection_statement_execute_non_select (self->connection, statement, set, NULL, &cause) == -1)
    return cs_sql_fail (self, cause, error);
  return TRUE;
}

/**
 * cs_sql_execute:
 * @self: a connection
 * @statement: one that gives no rows
 * @error: a #CsSqlError
 * @...: its parameters: gint64, const char *, GBytes *
 *
 * Executes a statement. Waits for the disk.
 *
 * Returns: whether it was done
 */
gboolean
cs_sql_execute (CsSql           *self,
                CsSqlStatement   statement,
                GError         **error,
                ...)
{
  CsSqlPrepared *prepared = cs_sql_prepare (self, statement, error);
  gboolean ok;
  va_list arguments;

  if (prepared == NULL)
    return FALSE;
  va_start (arguments, error);
  ok = set_parameters (self, prepared, cs_sql_table[statement].parameters, &arguments, error);
  va_end (arguments);
  if (!ok)
    return FALSE;
  return cs_sql_run_set (self, prepared->statement, prepared->set, error);
}

/* Reads to the end at once, so that no read transaction stays open; below 0 is an error that is told in no other way. */
static CsRows *
read_rows (CsSql         *self,
           GdaDataModel  *model,
           GError       **error)
{
  int count = gda_data_model_get_n_rows (model);

  if (count >= 0)
    return cs_rows_new (model, count);
  g_object_unref (model);
  cs_sql_fail (self, NULL, error);
  return NULL;
}

/**
 * cs_sql_query:
 * @self: a connection
 * @statement: one that gives rows
 * @error: a #CsSqlError
 * @...: its parameters: gint64, const char *, GBytes *
 *
 * Reads rows. Waits for the disk.
 *
 * Returns: (transfer full): the rows, or %NULL
 */
CsRows *
cs_sql_query (CsSql           *self,
              CsSqlStatement   statement,
              GError         **error,
              ...)
{
  CsSqlPrepared *prepared = cs_sql_prepare (self, statement, error);
  GdaDataModel *model;
  GError *cause = NULL;
  gboolean ok;
  va_list arguments;

  if (prepared == NULL)
    return NULL;
  va_start (arguments, error);
  ok = set_parameters (self, prepared, cs_sql_table[statement].parameters, &arguments, error);
  va_end (arguments);
  if (!ok)
    return NULL;
  model = gda_connection_statement_execute_select_full (self->connection, prepared->statement, prepared->set,
                                                        GDA_STATEMENT_MODEL_RANDOM_ACCESS, prepared->columns, &cause);
  if (model == NULL)
    {
      cs_sql_fail (self, cause, error);
      return NULL;
    }
  return read_rows (self, model, error);
}

static GdaStatement *
parse_once (CsSql       *self,
            const char  *text,
            GError     **error)
{
  GError *cause = NULL;
  GdaStatement *statement = gda_sql_parser_parse_string (self->parser, text, NULL, &cause);

  if (statement == NULL)
    cs_sql_fail (self, cause, error);
  return statement;
}

/**
 * cs_sql_pragma:
 * @self: a connection
 * @text: a pragma that answers
 * @error: a #CsSqlError
 *
 * Sets or asks something of SQLite. For what is done a few times in a process: each costs some memory.
 *
 * Returns: (transfer full): its answer, the rows in lines; %NULL with @error
 */
char *
cs_sql_pragma (CsSql       *self,
               const char  *text,
               GError     **error)
{
  g_autoptr(GdaStatement) statement = parse_once (self, text, error);
  g_autoptr(GString) answer = g_string_new (NULL);
  g_autoptr(CsRows) rows = NULL;
  GType types[] = { G_TYPE_STRING, G_TYPE_NONE };
  GdaDataModel *model;
  GError *cause = NULL;

  if (statement == NULL)
    return NULL;
  model = gda_connection_statement_execute_select_full (self->connection, statement, NULL, GDA_STATEMENT_MODEL_RANDOM_ACCESS, types, &cause);
  g_signal_emit_by_name (statement, "reset"); /* takes it out of the connection's cache */
  if (model == NULL)
    {
      cs_sql_fail (self, cause, error);
      return NULL;
    }
  rows = read_rows (self, model, error);
  if (rows == NULL)
    return NULL;
  for (guint i = 0; i < cs_rows_get_count (rows); i++)
    g_string_append_printf (answer, "%s%s", i > 0 ? "\n" : "", cs_rows_get_string (rows, i, 0));
  return g_string_free (g_steal_pointer (&answer), FALSE);
}

/**
 * cs_sql_run:
 * @self: a connection
 * @text: a statement without parameters and rows
 * @error: a #CsSqlError
 *
 * Runs what is run a few times in a process.
 *
 * Returns: whether it was done
 */
gboolean
cs_sql_run (CsSql       *self,
            const char  *text,
            GError     **error)
{
  g_autoptr(GdaStatement) statement = parse_once (self, text, error);
  GError *cause = NULL;
  int count;

  if (statement == NULL)
    return FALSE;
  count = gda_connection_statement_execute_non_select (self->connection, statement, NULL, NULL, &cause);
  g_signal_emit_by_name (statement, "reset");
  return count != -1 || cs_sql_fail (self, cause, error);
}

static gboolean
expect_pragma (CsSql       *self,
               const char  *set,
               const char  *ask,
               const char  *expected,
               GError     **error)
{
  g_autoptr(GError) cause = NULL;
  g_autofree char *answer = NULL;

  g_free (cs_sql_pragma (self, set, &cause));
  answer = cs_sql_pragma (self, ask, error);
  if (answer == NULL)
    return FALSE;
  if (g_str_equal (answer, expected))
    return TRUE;
  if (cause != NULL)
    {
      g_propagate_error (error, g_steal_pointer (&cause));
      return FALSE;
    }
  g_set_error (error, CS_SQL_ERROR, CS_SQL_ERROR_FAILED,
               _("The cluster database %s cannot be protected against power loss: “%s” returned “%s” instead of “%s”. Move it to a local file system"),
               self->path, ask, answer, expected);
  return FALSE;
}

/* In a test build a test may take the safety away, to show that it would notice. */
static gboolean
make_durable (CsSql   *self,
              GError **error)
{
#if CLUSTER_TEST_BUILD
  if (g_strcmp0 (g_getenv ("CL_TEST_SYNCHRONOUS"), "off") == 0)
    return expect_pragma (self, "PRAGMA synchronous=OFF", "PRAGMA synchronous", "0", error);
#endif
  return expect_pragma (self, "PRAGMA synchronous=FULL", "PRAGMA synchronous", "2", error);
}

/* Once a process: libgda complains about a second time. */
static void
prepare_library (void)
{
  static gsize once = 0;

  if (!g_once_init_enter (&once))
    return;
  gda_init ();
  g_once_init_leave (&once, 1);
}

/**
 * cs_sql_open:
 * @path: of the file, which exists (empty: a new database) and ends in `.db`
 * @error: a #CsSqlError
 *
 * Opens a database so that what is committed is on the disk: write-ahead log, and a sync at each commit. Both are read back.
 *
 * Returns: (transfer full): a connection, or %NULL
 */
CsSql *
cs_sql_open (const char  *path,
             GError     **error)
{
  g_autoptr(CsSql) self = g_new0 (CsSql, 1);
  g_autofree char *directory = g_path_get_dirname (path);
  g_autofree char *name = g_path_get_basename (path);
  g_autofree char *encoded_directory = gda_rfc1738_encode (directory);
  g_autofree char *encoded_name = NULL;
  g_autofree char *source = NULL;
  GError *cause = NULL;

  prepare_library ();
  self->path = g_strdup (path);
  g_return_val_if_fail (g_str_has_suffix (name, ".db"), NULL);
  name[strlen (name) - 3] = '\0'; /* libgda puts it back */
  encoded_name = gda_rfc1738_encode (name);
  source = g_strdup_printf ("DB_DIR=%s;DB_NAME=%s;EXTRA_FUNCTIONS=FALSE;REGEXP=FALSE;EXTRA_COLLATIONS=FALSE",
                            encoded_directory, encoded_name);
  self->connection = gda_connection_open_from_string ("SQLite", source, NULL, GDA_CONNECTION_OPTIONS_NONE, &cause);
  if (self->connection == NULL)
    {
      cs_sql_fail (self, cause, error);
      return NULL;
    }
  self->parser = gda_connection_create_parser (self->connection);
  if (!expect_pragma (self, "PRAGMA busy_timeout=5000", "PRAGMA busy_timeout", "5000", error)
      || !expect_pragma (self, "PRAGMA journal_mode=WAL", "PRAGMA journal_mode", "wal", error)
      || !make_durable (self, error)
      || !expect_pragma (self, "PRAGMA wal_autocheckpoint=1000", "PRAGMA wal_autocheckpoint", "1000", error))
    return NULL;
  return g_steal_pointer (&self);
}

/**
 * cs_sql_close:
 * @self: (transfer full): a connection
 *
 * Closes it.
 */
void
cs_sql_close (CsSql *self)
{
  for (guint i = 0; i < CS_N_SQL; i++)
    {
      unprepare (&self->prepared[i]);
      g_clear_pointer (&self->waiting[i], cs_sql_waiting_free);
    }
  g_clear_object (&self->parser);
  if (self->connection != NULL)
    gda_connection_close (self->connection);
  g_clear_object (&self->connection);
  g_free (self->path);
  g_free (self);
}

/**
 * cs_sql_box:
 * @value: a value
 *
 * Returns: (transfer full): its bytes with its type, little endian, never empty
 */
GBytes *
cs_sql_box (GVariant *value)
{
  g_autoptr(GVariant) box = g_variant_ref_sink (g_variant_new_variant (value));

  if (G_BYTE_ORDER == G_BIG_ENDIAN)
    {
      g_autoptr(GVariant) native = g_steal_pointer (&box);

      box = g_variant_byteswap (native);
    }
  return g_variant_get_data_as_bytes (box);
}
