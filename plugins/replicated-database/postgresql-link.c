/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <glib/gi18n-lib.h>
#include <poll.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "cluster-error.h"
#include "postgresql-link.h"

/* The C library's seteuid() changes all threads of the monitor. The system call changes only this one. */
static gboolean
set_thread_user (uid_t uid)
{
#ifdef SYS_setresuid32
  return syscall (SYS_setresuid32, -1, uid, -1) == 0;
#else
  return syscall (SYS_setresuid, -1, uid, -1) == 0;
#endif
}

static void
ignore_notice (void *data, const char *message)
{
}

static void
set_error (const char *message, GError **error)
{
  g_autofree char *text = g_utf8_make_valid (message, -1);

  g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, g_strstrip (g_strdelimit (text, "\n\t", ' ')));
}

/* libpq reveals the SQLSTATE of a refused connection only in its verbose message. */
static void
set_connection_error (PGconn *connection, GError **error)
{
  const char *message = PQerrorMessage (connection);
  g_autofree char *line = g_utf8_make_valid (message, (gssize) strcspn (message, "\n"));
  int code = CLUSTER_ERROR_FAILED;

  if (strstr (message, " 53300: ") != NULL)
    code = CLUSTER_ERROR_BUSY;
  else if (PQconnectionNeedsPassword (connection) || strstr (message, " 28000: ") != NULL
           || strstr (message, " 28P01: ") != NULL)
    code = CLUSTER_ERROR_NOT_AUTHORIZED;
  else if (strstr (message, " 57P03: ") != NULL || !g_regex_match_simple (":  [0-9A-Z]{5}: ", line, 0, 0))
    code = CLUSTER_ERROR_NOT_READY;
  g_set_error_literal (error, CLUSTER_ERROR, code, line);
}

static gboolean
await (PGconn *connection, short events, gint64 deadline, GCancellable *cancellable, GError **error)
{
  struct pollfd fds[] = {
    { .fd = PQsocket (connection), .events = events },
    { .fd = g_cancellable_get_fd (cancellable), .events = POLLIN },
  };
  int count;

  do
    count = poll (fds, G_N_ELEMENTS (fds), (int) CLAMP ((deadline - g_get_monotonic_time ()) / 1000, 0, G_MAXINT));
  while (count < 0 && errno == EINTR);
  g_cancellable_release_fd (cancellable);
  if (g_cancellable_set_error_if_cancelled (cancellable, error))
    return FALSE;
  if (count <= 0)
    g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_TIMED_OUT, _ ("PostgreSQL does not respond"));
  return count > 0;
}

PGconn *
postgresql_link_open (const char *conninfo, uid_t uid, guint timeout_ms, GCancellable *cancellable, GError **error)
{
  gint64 deadline = g_get_monotonic_time () + timeout_ms * G_TIME_SPAN_MILLISECOND;
  PostgresPollingStatusType status = PGRES_POLLING_WRITING;
  g_autoptr (PGconn) connection = NULL;
  uid_t own = geteuid ();

  if (uid != own && !set_thread_user (uid))
    {
      set_error (g_strerror (errno), error);
      return NULL;
    }
  connection = PQconnectStart (conninfo);
  if (uid != own && !set_thread_user (own))
    g_error ("Cannot restore the user ID: %s", g_strerror (errno));
  PQsetNoticeProcessor (connection, ignore_notice, NULL);
  PQsetErrorVerbosity (connection, PQERRORS_VERBOSE);
  while (PQstatus (connection) != CONNECTION_BAD && status != PGRES_POLLING_FAILED)
    {
      if (!await (connection, status == PGRES_POLLING_READING ? POLLIN : POLLOUT, deadline, cancellable, error))
        return NULL;
      status = PQconnectPoll (connection);
      if (status == PGRES_POLLING_OK)
        {
          PQsetErrorVerbosity (connection, PQERRORS_DEFAULT);
          return g_steal_pointer (&connection);
        }
    }
  set_connection_error (connection, error);
  return NULL;
}

PGresult *
postgresql_link_query (PGconn *connection, const char *sql, guint timeout_ms, GCancellable *cancellable, GError **error)
{
  gint64 deadline = g_get_monotonic_time () + timeout_ms * G_TIME_SPAN_MILLISECOND;
  g_autoptr (PGresult) last = NULL;
  gboolean is_well = PQsendQuery (connection, sql);

  while (is_well)
    {
      PGresult *result;

      if (PQisBusy (connection))
        {
          if (!await (connection, POLLIN, deadline, cancellable, error))
            return NULL;
          is_well = PQconsumeInput (connection);
          continue;
        }
      result = PQgetResult (connection);
      if (result == NULL)
        return g_steal_pointer (&last);
      PQclear (last);
      last = result;
      is_well = PQresultStatus (last) == PGRES_TUPLES_OK || PQresultStatus (last) == PGRES_COMMAND_OK;
    }
  set_error (PQerrorMessage (connection), error);
  return NULL;
}

gboolean
postgresql_link_is_true (const PGresult *result, int row, int column)
{
  return g_strcmp0 (PQgetvalue (result, row, column), "t") == 0;
}

guint64
postgresql_link_get_number (const PGresult *result, int row, int column)
{
  return g_ascii_strtoull (PQgetvalue (result, row, column), NULL, 10);
}
