/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "cluster-run.h"
#include "cluster-text-order.h"
#include "name-query.h"

/* Columns of a record as dig(1) prints it: name, TTL, class, type, data */
#define COLUMN_TYPE 3
#define COLUMN_DATA 4

/* The exit code of a wrapper or of the dynamic linker if a part of the program is missing */
#define EXIT_NOT_FOUND 127

/* The time for one try. dig makes two tries for each of at most two questions. */
static guint
get_try_seconds (const NameOptions *options)
{
  return MAX (options->timeout_ms / 2000, 1);
}

/* Runs dig(1), and kills it if it outlasts its own limits. Returns: (transfer full): what it printed until then */
static char *
dig (const NameOptions  *options,
     const char *const  *arguments,
     GCancellable       *cancellable,
     GError            **error)
{
  guint limit_ms = (4 * get_try_seconds (options) + 2) * 1000;
  g_autofree char *try_limit = g_strdup_printf ("+time=%u", get_try_seconds (options));
  g_autoptr(GStrvBuilder) builder = g_strv_builder_new ();
  g_auto(ClusterRunResult) result = { 0 };
  g_autoptr(GError) problem = NULL;
  g_auto(GStrv) argv = NULL;

  g_strv_builder_add_many (builder, "dig", "-r", "+tries=2", try_limit, NULL);
  g_strv_builder_addv (builder, (const char **) arguments);
  argv = g_strv_builder_end (builder);
  cluster_run (&(ClusterRun) { .argv = (const char *const *) argv, .cancellable = cancellable }, limit_ms, &result, &problem);
  if (result.exit_code == EXIT_NOT_FOUND || g_error_matches (problem, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND))
    {
      g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND, problem->message);
      g_prefix_error (error, _("cannot query DNS; install bind9-dnsutils: "));
    }
  else if (result.has_started && !g_error_matches (problem, G_IO_ERROR, G_IO_ERROR_CANCELLED))
    return g_strconcat (result.output, result.errors, NULL);
  else
    g_propagate_error (error, g_steal_pointer (&problem));
  return NULL;
}

static char **
split_columns (const char *line)
{
  g_auto(GStrv) words = g_strsplit_set (line, " \t", -1);
  g_autoptr(GPtrArray) columns = g_ptr_array_new_with_free_func (g_free);

  for (guint i = 0; words[i] != NULL; i++)
    if (*words[i] != '\0')
      g_ptr_array_add (columns, g_strdup (words[i]));
  g_ptr_array_add (columns, NULL);
  return (char **) g_ptr_array_free (g_steal_pointer (&columns), FALSE);
}

/* @values: (element-type utf8): what the records of that type have as data is added */
static void
collect (const char *output,
         const char *type,
         GPtrArray  *values)
{
  g_auto(GStrv) lines = g_strsplit (output, "\n", -1);

  for (guint i = 0; lines[i] != NULL; i++)
    {
      g_auto(GStrv) columns = lines[i][0] != ';' ? split_columns (lines[i]) : NULL;

      if (columns != NULL && g_strv_length (columns) > COLUMN_DATA && g_str_equal (columns[COLUMN_TYPE], type))
        g_ptr_array_add (values, g_strdup (columns[COLUMN_DATA]));
    }
}

/* The server that the zone names as its primary: what others answer may be old. Returns: (transfer full): as `@server` */
static char *
find_server (const NameOptions  *options,
             GCancellable       *cancellable,
             GError            **error)
{
  const char *argv[] = { "+noall", "+answer", "+authority", "-q", options->name, "-t", "SOA", NULL };
  g_autoptr(GPtrArray) servers = g_ptr_array_new_with_free_func (g_free);
  g_autofree char *output = NULL;

  if (options->server != NULL)
    return g_strconcat ("@", options->server, NULL);
  output = dig (options, argv, cancellable, error);
  if (output == NULL)
    return NULL;
  collect (output, "SOA", servers);
  if (servers->len > 0)
    return g_strconcat ("@", (char *) servers->pdata[0], NULL);
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_TIMED_OUT, _("cannot find the primary DNS server for '%s'; set Server"), options->name);
  return NULL;
}

/* Whether both questions were answered by yes or no, and not by silence or trouble */
static gboolean
check_answers (const NameOptions  *options,
               const char         *output,
               GError            **error)
{
  guint n_answers = 0;

  for (const char *at = output; (at = strstr (at, "status: ")) != NULL; at += strlen ("status: "))
    {
      const char *status = at + strlen ("status: ");

      if (!g_str_has_prefix (status, "NOERROR,") && !g_str_has_prefix (status, "NXDOMAIN,"))
        {
          g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_TIMED_OUT, _("the DNS query for '%s' failed with %.*s"), options->name,
                       (int) strcspn (status, ", \n"), status);
          return FALSE;
        }
      n_answers++;
    }
  if (n_answers >= 2)
    return TRUE;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_TIMED_OUT, _("the DNS server did not respond to the query for '%s'"), options->name);
  return FALSE;
}

/**
 * name_query_addresses:
 * @options: properties of a resource that is published in DNS
 * @cancellable: (nullable): ends it early
 * @error: %CLUSTER_ERROR_TIMED_OUT: nobody knows at the moment; others when it could not be asked
 *
 * Asks the primary server of the zone, not a cache, what the name leads to. Takes at most 2 * TimeoutMs + 2 s, twice that when Server is not set.
 *
 * Returns: (transfer full): IPv4 and IPv6 addresses, sorted; empty when the name leads nowhere; %NULL with @error
 */
char **
name_query_addresses (const NameOptions  *options,
                      GCancellable       *cancellable,
                      GError            **error)
{
  g_autofree char *server = find_server (options, cancellable, error);
  g_autofree char *port = g_strdup_printf ("%u", options->port);
  g_autoptr(GPtrArray) addresses = g_ptr_array_new_with_free_func (g_free);
  const char *argv[] = { server, "-p", port, "+noall", "+comments", "+answer", "-q", options->name, "-t", "A", "-q", options->name, "-t", "AAAA", NULL };
  g_autofree char *output = server != NULL ? dig (options, argv, cancellable, error) : NULL;

  if (output == NULL || !check_answers (options, output, error))
    return NULL;
  collect (output, "A", addresses);
  collect (output, "AAAA", addresses);
  g_ptr_array_sort (addresses, cluster_text_order);
  g_ptr_array_add (addresses, NULL);
  return (char **) g_ptr_array_free (g_steal_pointer (&addresses), FALSE);
}

/**
 * name_query_is_same:
 * @options: properties
 * @addresses: what the name leads to
 *
 * Returns: whether it leads where it should, and nowhere else
 */
gboolean
name_query_is_same (const NameOptions  *options,
                    char              **addresses)
{
  return g_strv_equal ((const char *const *) options->addresses, (const char *const *) addresses);
}
